package org.corelink.job.kill;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.corelink.job.RunPeriod;
import org.corelink.job.cluster.Job;
import org.corelink.node.linux.RunningProcess;
import org.corelink.shared.Impure;

/**
 * Remembers which jobs got SIGTERM, so that another kill or a time limit doesn't interrupt their saving. Many programs exit immediately on a
 * second signal, without their checkpoint. Thread-safe.
 */
@Impure
final class SentSigterms {
    private static final Duration KEPT = Duration.ofDays(1);

    private record Sent(long nanos, List<RunningProcess> processes) {}

    private final Map<String, Sent> byJob = new HashMap<>();

    /**
     * How long ago a job got the SIGTERM that still stands for another; empty if it needs one. A signal stands for the grace period, but not
     * for a GPU process that has started since. At the time limit, it also stands for a job that has left its GPUs and started other programs,
     * which then have until the limit's SIGKILL.
     *
     * @param isJob whether an ID is the job's
     */
    synchronized Optional<Duration> find(Predicate<String> isJob, KillPlan plan, boolean hasExpired, long nowNanos) {
        for (Map.Entry<String, Sent> entry : byJob.entrySet()) {
            Sent sent = entry.getValue();
            if (!isJob.test(entry.getKey()) || !sent.processes.containsAll(plan.workers())) {
                continue;
            }
            Duration age = Duration.ofNanos(nowNanos - sent.nanos);
            boolean isCleaningUp = plan.workers().isEmpty() && !sent.processes.containsAll(plan.processes());
            if (age.compareTo(RunPeriod.GRACE) <= 0 || (hasExpired && isCleaningUp)) {
                return Optional.of(age);
            }
        }
        return Optional.empty();
    }

    /** Returns what {@link #find} does, and adds the job if that is empty. */
    synchronized Optional<Duration> addUnlessSent(Job job, KillPlan plan, boolean hasExpired, long nowNanos) {
        Optional<Duration> earlier = find(job::hasId, plan, hasExpired, nowNanos);
        if (earlier.isEmpty()) {
            add(job.id(), plan.processes(), nowNanos);
        }
        return earlier;
    }

    synchronized void add(String job, List<RunningProcess> processes, long nowNanos) {
        byJob.values().removeIf(sent -> nowNanos - sent.nanos > KEPT.toNanos());
        if (!processes.isEmpty()) {
            byJob.put(job, new Sent(nowNanos, processes));
        }
    }

    /** Allows another try after a signal that couldn't be sent. */
    synchronized void remove(String job) {
        byJob.remove(job);
    }
}
