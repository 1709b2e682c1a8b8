package org.corelink.job.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.NodeView;
import org.corelink.gossip.NodeId;
import org.corelink.job.JobRecord.GpuUse;
import org.corelink.job.JobState;
import org.corelink.job.WorkerActivity;
import org.corelink.job.cluster.Job.GpuKey;
import org.corelink.job.cluster.Job.JobGpu;
import org.corelink.job.cluster.JobStatus.Progress;
import org.corelink.node.usage.ServedModel;
import org.jspecify.annotations.Nullable;

/** Follows whether one running job makes progress. One thread. */
final class ProgressWatch {
    /** Checkpoints and evaluations take minutes. */
    private static final Duration NO_PROGRESS = Duration.ofMinutes(10);

    private final WaitingGpus waiting;
    private @Nullable Stall stall;
    private boolean wasStalled;
    private boolean hasRecovered;

    /** The last sample in which it worked, or may have. */
    private @Nullable Instant lastProgress;

    private boolean looksHung;

    /** What survives a restart of the server. */
    record Saved(WaitingGpus.Saved waiting, @Nullable Stall stall) {}

    ProgressWatch() {
        waiting = new WaitingGpus();
    }

    ProgressWatch(Saved saved) {
        waiting = new WaitingGpus(saved.waiting);
        stall = saved.stall;
        wasStalled = stall != null;
    }

    Saved save() {
        return new Saved(waiting.save(), stall);
    }

    boolean isNew() {
        return lastProgress == null;
    }

    /** Called every ten seconds. */
    void sample(Job job, Map<NodeId, NodeView> nodes, Moment now) {
        List<JobGpu> seen = job.gpus().stream()
                .filter(_ -> !job.options().isShared())
                .filter(gpu -> !gpu.processes().isEmpty() && gpu.utilization() != null)
                .toList();
        if (!seen.isEmpty()) {
            waiting.update(seen, usedGpus(job), now);
        }
        updateStall(job, seen, nodes);
        wasStalled |= stall != null;
        hasRecovered =
                wasStalled && stall == null && (hasRecovered || seen.stream().anyMatch(waiting::isWorking));
        boolean isQuiet = !seen.isEmpty() && !job.isSuspended() && seen.stream().allMatch(this::isQuiet);
        lastProgress = isQuiet && lastProgress != null ? lastProgress : now.time();
        looksHung = isQuiet
                && !waitsForRequests(job, nodes)
                && (seen.stream().anyMatch(waiting::isWaiting)
                        || seen.stream().allMatch(gpu -> gpu.activity() == WorkerActivity.ASLEEP));
    }

    private boolean isQuiet(JobGpu gpu) {
        return waiting.isWaiting(gpu)
                || (WorkerActivity.isIdle(gpu.utilization()) && gpu.activity() != WorkerActivity.PROGRESSING);
    }

    /** Notebooks and model servers are idle by design. */
    private static boolean waitsForRequests(Job job, Map<NodeId, NodeView> nodes) {
        return job.program().endsWith(".ipynb")
                || job.program().startsWith("ipykernel")
                || job.gpus().stream().anyMatch(gpu -> {
                    NodeView node = nodes.get(gpu.key().node());
                    return node != null
                            && ServedModel.of(node.state()).stream()
                                    .anyMatch(model -> model.placement()
                                            .gpus()
                                            .contains(gpu.key().gpu()));
                });
    }

    private static int usedGpus(Job job) {
        return (int) job.parts().stream()
                .flatMap(part -> part.record().gpus().stream()
                        .filter(GpuUse::wasUsed)
                        .map(gpu -> new GpuKey(part.node(), gpu.index())))
                .distinct()
                .count();
    }

    /** Waiting GPUs only count as a stall if something is wrong on one of the job's GPUs or nodes. A server waits in the same way. */
    private void updateStall(Job job, List<JobGpu> seen, Map<NodeId, NodeView> nodes) {
        Stall before = stall;
        Instant since = before == null ? waiting.since() : before.since();
        if (since == null) {
            return;
        }
        List<Suspect> found = new Suspects(job, waiting, since, nodes).find();
        if (before == null) {
            List<JobGpu> gpus = seen.stream().filter(waiting::isWaiting).toList();
            stall = found.isEmpty() || gpus.isEmpty() ? null : new Stall(since, gpus, found, 0);
            return;
        }
        List<JobGpu> working = seen.stream().filter(waiting::isWorking).toList();
        // The rank that the others wait for can be busy, so it takes more than half.
        boolean isWorking = 2L * working.size()
                        > seen.stream().filter(gpu -> !gpu.isShared()).count()
                && working.stream()
                        .anyMatch(gpu -> before.waiting().stream()
                                .anyMatch(each -> each.key().equals(gpu.key())));
        Stall next = before.after(isWorking, found, nodes);
        stall = next.hasProgress() ? null : next;
    }

    private static boolean stillRuns(JobGpu waited, Job job) {
        return job.gpus().stream()
                .anyMatch(gpu ->
                        gpu.key().equals(waited.key()) && !Collections.disjoint(gpu.processes(), waited.processes()));
    }

    JobStatus status(Job job, boolean isOnline, Instant now) {
        stall = stall != null && stall.waiting().stream().anyMatch(gpu -> stillRuns(gpu, job)) ? stall : null;
        int count = (int) job.gpus().stream().filter(waiting::isWaiting).count();
        if (stall != null) {
            Progress progress = new Progress(
                    stall.since(), null, Math.max(count, stall.waiting().size()), usedGpus(job), false);
            return new JobStatus(job, JobState.STALLED, progress, stall.suspects(), null, false);
        }
        boolean isKnown = isOnline && !(waiting.isUnexplained() && job.utilization() != null);
        boolean isLong = looksHung && lastProgress != null && !lastProgress.isAfter(now.minus(NO_PROGRESS));
        return new JobStatus(
                job,
                isKnown ? JobState.RUNNING : JobState.UNKNOWN,
                new Progress(null, isKnown && isLong ? lastProgress : null, count, usedGpus(job), hasRecovered),
                List.of(),
                null,
                false);
    }
}
