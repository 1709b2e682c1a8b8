package org.corelink.job.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.health.Problem;
import org.corelink.gossip.NodeId;
import org.corelink.job.JobRecord.GpuUse;
import org.corelink.job.cluster.Job.GpuKey;
import org.corelink.job.cluster.Job.JobGpu;
import org.corelink.job.cluster.Suspect.Rank;
import org.corelink.node.Detail;
import org.jspecify.annotations.Nullable;

/**
 * Finds the likely causes of a stall, at most one for each GPU that the job has had.
 *
 * @param since when its GPUs began to wait
 */
record Suspects(Job job, WaitingGpus waiting, Instant since, Map<NodeId, NodeView> nodes) {
    private static final Set<String> FAILURES = Set.of("gpu-lost", "xid");

    /** Whatever happened earlier than this before the GPUs began to wait didn't cause it. */
    private static final Duration BEFORE_STALL = Duration.ofMinutes(2);

    /** The most likely cause first. All GPUs of a node that is down are a single suspect. */
    List<Suspect> find() {
        return job.parts().stream()
                .flatMap(part ->
                        part.record().gpus().stream().filter(GpuUse::wasUsed).flatMap(gpu -> of(part, gpu).stream()))
                .sorted(Comparator.comparing(Suspect::rank)
                        .thenComparing(Suspect::host)
                        .thenComparing(Suspect::gpu, Comparator.nullsFirst(Comparator.naturalOrder())))
                .distinct()
                .toList();
    }

    private Optional<Suspect> of(JobPart part, GpuUse gpu) {
        NodeView node = nodes.get(part.node());
        if (node == null || !node.isAlive()) {
            return offline(part, node);
        }
        Optional<Problem> failure = node.problems().stream()
                .filter(problem -> FAILURES.contains(problem.key())
                        && problem.gpu() != null
                        && problem.concerns(gpu.index())
                        && (problem.since() == null || isRecent(problem.since())))
                .findFirst();
        if (failure.isPresent()) {
            Problem problem = failure.get();
            return Optional.of(suspect(
                    Rank.GPU_FAILED,
                    part,
                    gpu,
                    new Detail.GpuProblem(problem.key(), problem.detail(), problem.errors()),
                    problem.since()));
        }
        Optional<JobGpu> present = job.gpus().stream()
                .filter(each -> each.key().equals(new GpuKey(part.node(), gpu.index()))
                        && !each.processes().isEmpty())
                .findFirst();
        if (present.isEmpty()) {
            return Optional.ofNullable(gpu.left()).filter(this::isRecent).map(left -> exit(part, gpu, left));
        }
        return present.filter(waiting::isStuck)
                .map(_ -> suspect(Rank.DIFFERENT, part, gpu, new Detail.IdleGpu(), null));
    }

    private static Suspect exit(JobPart part, GpuUse gpu, Instant left) {
        return part.record().processes().exits().reversed().stream()
                .filter(exit -> exit.gpu() == gpu.index() && exit.time().isAfter(left.minus(BEFORE_STALL)))
                .findFirst()
                .map(exit -> Suspect.of(part, exit))
                .orElseGet(() -> suspect(Rank.PROCESS_ENDED, part, gpu, new Detail.ProcessExit(null), left));
    }

    /** A node that was still seen long after the GPUs began to wait is not the cause. */
    private Optional<Suspect> offline(JobPart part, @Nullable NodeView node) {
        boolean coincides = isRecent(part.lastOnline()) && part.lastOnline().isBefore(since.plus(BEFORE_STALL));
        return coincides
                ? Optional.of(new Suspect(
                        Rank.NODE_DOWN,
                        part.node(),
                        part.host(),
                        null,
                        new Detail.NodeOffline(),
                        node == null ? null : node.since()))
                : Optional.empty();
    }

    private boolean isRecent(Instant time) {
        return !time.isBefore(since.minus(BEFORE_STALL));
    }

    private static Suspect suspect(Rank rank, JobPart part, GpuUse gpu, Detail cause, @Nullable Instant since) {
        return new Suspect(rank, part.node(), part.host(), gpu.index(), cause, since);
    }
}
