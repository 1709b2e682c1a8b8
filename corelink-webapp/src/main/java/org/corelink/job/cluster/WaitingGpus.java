package org.corelink.job.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.job.WorkerActivity;
import org.corelink.job.cluster.Job.GpuKey;
import org.corelink.job.cluster.Job.JobGpu;
import org.jspecify.annotations.Nullable;

/**
 * Tells from power and utilization whether a job's GPUs are waiting for each other. Only observed time counts, so a gap in the samples
 * neither completes a period nor restarts it. One thread.
 */
final class WaitingGpus {
    /** A GPU that waits in a collective operation reports full utilization, and hardly uses its memory. */
    private static final int WAITING_PERCENT = 95;

    private static final int POLLING_PERCENT = 5;

    /** A waiting GPU's utilization can dip a little, which is no progress. */
    private static final int PROGRESS_PERCENT = 80;

    /**
     * A waiting GPU draws less than this share of the power that the job drew at work. A kernel that polls memory keeps the clocks up and
     * nearly all units idle; real work at full utilization rarely varies by half. Not measured on a real GPU yet.
     */
    private static final double WAITING_SHARE = 0.5;

    /** Without a sustained baseline, the GPU must also draw less than this share of its power limit. */
    private static final double LIMIT_SHARE = 0.4;

    /** The period of the baseline, and how long GPUs must wait. Checkpoints take minutes. */
    static final Duration WINDOW = Duration.ofMinutes(5);

    /** How long a GPU must be idle if its process is asleep. PyTorch's NCCL timeout is 10 minutes. */
    private static final Duration HUNG = Duration.ofMinutes(6);

    /** The same if its process can't be read, and may be busy with something else. */
    private static final Duration STUCK = Duration.ofMinutes(30);

    private static final Duration MAX_STEP = Duration.ofMinutes(1);
    private static final Duration UNEXPLAINED = Duration.ofMinutes(1);

    /** Of this many GPUs, one may do something else while the job is stalled. */
    private static final int FEW = 8;

    private final Deque<Sample> samples = new ArrayDeque<>();

    /** For each GPU that has worked: the time since it last did. */
    private final Map<GpuKey, Duration> sinceWork = new HashMap<>();

    private double sustainedWatts;
    private double peakWatts;
    private @Nullable Instant since;
    private Duration waited = Duration.ZERO;

    private Duration unexplained = Duration.ZERO;

    private @Nullable Long updatedNanos;

    private record Sample(long nanos, double watts) {}

    /** What survives a restart of the server. */
    record Saved(
            double sustainedWatts,
            double peakWatts,
            @Nullable Instant since,
            Duration waited,
            Map<GpuKey, Duration> sinceWork) {}

    WaitingGpus() {}

    WaitingGpus(Saved saved) {
        sustainedWatts = saved.sustainedWatts;
        peakWatts = saved.peakWatts;
        since = saved.since;
        waited = saved.waited;
        sinceWork.putAll(saved.sinceWork);
    }

    Saved save() {
        return new Saved(sustainedWatts, peakWatts, since, waited, Map.copyOf(sinceWork));
    }

    /** {@code all} is the number of GPUs that the job has had, including those it has lost. */
    void update(List<JobGpu> gpus, int all, Moment now) {
        Duration gap = updatedNanos == null ? Duration.ZERO : Duration.ofNanos(now.nanos() - updatedNanos);
        Duration step = gap.compareTo(MAX_STEP) > 0 ? MAX_STEP : gap;
        // A job that has only ever been seen like this is never shown as running.
        unexplained = updatedNanos == null ? UNEXPLAINED : unexplained;
        updatedNanos = now.nanos();
        if (!step.equals(gap)) {
            samples.clear();
        }
        updateBaseline(Job.mean(gpus.stream().map(JobGpu::watts)), now.nanos());
        for (JobGpu gpu : gpus) {
            if (isWaiting(gpu) || WorkerActivity.isIdle(gpu.utilization())) {
                sinceWork.computeIfPresent(gpu.key(), (_, time) -> time.plus(step));
            } else if (gpu.utilization() != null) {
                sinceWork.put(gpu.key(), Duration.ZERO);
            }
        }
        // When a whole node hangs, many GPUs are idle.
        boolean isWaiting = all > 1
                && (nearlyAll(gpus, this::isWaiting)
                        || (gpus.stream().anyMatch(this::isWaiting)
                                && gpus.stream()
                                        .allMatch(gpu -> isWaiting(gpu) || WorkerActivity.isIdle(gpu.utilization()))));
        waited = isWaiting && since != null ? waited.plus(step) : Duration.ZERO;
        since = !isWaiting ? null : since == null ? now.time() : since;
        boolean looksHung = !isWaiting && all > 1 && nearlyAll(gpus, WaitingGpus::isPollingAtLowPower);
        unexplained = looksHung ? unexplained.plus(step) : Duration.ZERO;
    }

    private void updateBaseline(@Nullable Integer watts, long nanos) {
        if (watts != null) {
            peakWatts = Math.max(peakWatts, watts);
            samples.add(new Sample(nanos, watts));
        }
        while (!samples.isEmpty() && nanos - samples.getFirst().nanos > WINDOW.toNanos()) {
            sustainedWatts = Math.max(
                    sustainedWatts,
                    samples.stream().mapToDouble(Sample::watts).average().orElse(0));
            samples.removeFirst();
        }
    }

    private static boolean nearlyAll(List<JobGpu> gpus, Predicate<JobGpu> condition) {
        long count = gpus.stream().filter(condition).count();
        return count > 0 && count >= gpus.size() - Math.max(1, gpus.size() / FEW);
    }

    boolean isWaiting(JobGpu gpu) {
        return isPolling(gpu, WAITING_PERCENT)
                && (drawsLess(gpu, WAITING_SHARE * sustainedWatts)
                        || (drawsLess(gpu, WAITING_SHARE * peakWatts) && isPollingAtLowPower(gpu)));
    }

    private static boolean isPolling(JobGpu gpu, int minPercent) {
        Integer percent = gpu.utilization();
        Integer memory = gpu.memoryUtilization();
        return !gpu.isShared()
                && percent != null
                && percent >= minPercent
                && (memory == null || memory <= POLLING_PERCENT);
    }

    private static boolean isPollingAtLowPower(JobGpu gpu) {
        Integer limit = gpu.powerLimit();
        return isPolling(gpu, WAITING_PERCENT) && limit != null && drawsLess(gpu, LIMIT_SHARE * limit);
    }

    private static boolean drawsLess(JobGpu gpu, double limit) {
        Integer watts = gpu.watts();
        return watts != null && watts < limit;
    }

    /** Whether its readings prove that the job computes on it. Unknown values and another job's load prove nothing. */
    boolean isWorking(JobGpu gpu) {
        return !gpu.isShared()
                && gpu.utilization() != null
                && gpu.watts() != null
                && !WorkerActivity.isIdle(gpu.utilization())
                && !(isPolling(gpu, PROGRESS_PERCENT) && drawsLess(gpu, WAITING_SHARE * peakWatts));
    }

    /** Whether the GPU has been idle for long, and its processes show no sign of other work. */
    boolean isStuck(JobGpu gpu) {
        Duration idle = WorkerActivity.isIdle(gpu.utilization())
                ? sinceWork.getOrDefault(gpu.key(), Duration.ZERO)
                : Duration.ZERO;
        return switch (gpu.activity()) {
            case ASLEEP -> idle.compareTo(HUNG) >= 0;
            case UNKNOWN -> idle.compareTo(STUCK) >= 0;
            case PROGRESSING, COMPUTING -> false;
        };
    }

    /** Whether the GPUs look like those of a hung job, but were never seen working, so there is nothing to compare with. */
    boolean isUnexplained() {
        return unexplained.compareTo(UNEXPLAINED) >= 0;
    }

    /** Since when the GPUs have been waiting, which alone is no evidence of a stall; null if they work or have only just begun to wait. */
    @Nullable
    Instant since() {
        return waited.compareTo(WINDOW) >= 0 ? since : null;
    }
}
