package org.corelink.job.run;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Row;
import org.corelink.job.JobRecord;
import org.corelink.job.RunPeriod;
import org.corelink.job.WaitReason;
import org.corelink.job.cluster.GpuPause;
import org.corelink.job.queue.GpuSearch;
import org.corelink.job.queue.NodeQueue;
import org.corelink.job.queue.PendingReboot;
import org.corelink.job.slurm.SlurmNode;
import org.corelink.node.NodeMetric;
import org.corelink.node.gpu.Availability;
import org.corelink.node.gpu.Availability.Reason;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.reservation.Plan;
import org.corelink.node.reservation.PlanReading;
import org.corelink.node.reservation.Reservation;
import org.corelink.shared.Impure;
import org.jspecify.annotations.Nullable;

/** How well a node suits the next job of one kind. Jobs are added as they are placed, so a sweep only needs one look at each node. */
@Impure
final class NodeLoad {
    /** A node that Slurm manages, that is about to reboot, or whose GPUs are paused, is the last resort. */
    static final Comparator<NodeLoad> BY_FITNESS = Comparator.comparing((NodeLoad load) -> load.size >= load.job.gpus)
            .thenComparing(load -> !load.isOfSlurm)
            .thenComparing(load -> !load.isRebooting);

    /** The best has the most free GPUs to spare, or else the shortest queue for its size. */
    static final Comparator<NodeLoad> BY_LOAD = Comparator.comparing((NodeLoad load) -> load.joins && load.spare >= 0)
            .thenComparing(load -> load.spare >= load.contested)
            .thenComparingDouble(load -> load.spare >= 0 ? load.spare : (double) load.spare / Math.max(1, load.size))
            .thenComparing(load -> load.node.self());

    /** Waiting for a shorter reservation is like waiting for a job. */
    private static final Duration LONG_RESERVATION = Duration.ofHours(6);

    private final NodeView node;
    private final Job job;
    private final boolean isOfSlurm;
    private final boolean isRebooting;
    private final SharedLoad shared = new SharedLoad();
    private final boolean canShare;
    private final long size;
    private final long free;
    private final long room;

    /** The free GPUs on which the job would run into an ordinary reservation. */
    private final long contested;

    /** The GPUs that other jobs will take first. */
    private long backlog;

    /** What stays free after those and the job, or is missing for them. */
    private long spare;

    /** Whether the job needs no further GPU. */
    private boolean joins;

    /** {@code waitsHere} is true if it's already queued on this node. */
    record Job(
            GpuSearch search, int gpus, int share, @Nullable Duration timeLimit, String sweep, boolean waitsHere) {}

    /** {@code open} has the node's unfinished jobs of {@code corelink run}. */
    NodeLoad(NodeView node, Job job, List<JobRecord> open, List<GpuPause> pauses, Instant now) {
        this.node = node;
        this.job = job;
        GpuSearch search = job.search;
        isOfSlurm = SlurmNode.of(node).isPresent();
        isRebooting = PendingReboot.isOn(node);
        List<Gpu> gpus = node.state().gpus();
        List<Gpu> paused = paused(pauses, node, search, job.sweep, now);
        List<Gpu> matching = gpus.stream()
                .filter(gpu -> search.couldMatch(node, gpu) && !paused.contains(gpu))
                .toList();
        // Records usually arrive before heartbeats do.
        Set<Integer> taken = open.stream()
                .flatMap(each -> each.gpus().stream())
                .map(JobRecord.GpuUse::index)
                .collect(Collectors.toSet());
        RunPeriod period = RunPeriod.of(search.user(), now, job.timeLimit);
        List<Plan> plans = PlanReading.of(node.state()).plans();
        List<Integer> blocked = gpus.stream()
                .map(Gpu::index)
                .filter(gpu -> period.blocker(plans, gpu).isPresent())
                .toList();
        List<Gpu> freeGpus = matching.stream()
                .filter(gpu -> !blocked.contains(gpu.index()))
                .filter(gpu -> !taken.contains(gpu.index()) || gpu.parts().size() > 1)
                .flatMap(gpu -> gpu.parts().stream())
                .filter(gpu -> isFreeFor(search.user(), node, gpu))
                .toList();
        free = freeGpus.size();
        contested = freeGpus.stream()
                .filter(gpu -> period.firstConflict(plans, List.of(gpu.index())).isPresent())
                .count();
        long reserved = matching.stream()
                .filter(gpu -> blocked.contains(gpu.index()) || isLongReserved(search.user(), node, gpu, now))
                .mapToLong(gpu -> gpu.parts().size())
                .sum();
        size = search.possible(node) - paused.size() - reserved;
        // A heartbeat can also be the first to show that a queued job has started.
        long started = node.state().host().reservations().reservations().stream()
                .filter(each -> each.scheduler() == Reservation.Scheduler.CORELINK)
                .flatMap(each -> each.gpus().stream())
                .filter(gpu -> !taken.contains(gpu))
                .count();
        List<JobRecord> queued = open.stream().filter(JobRecord::isQueued).toList();
        backlog = gpusAhead(node, queued, blocked.isEmpty()) - started;
        long own = queued.stream()
                .filter(each -> each.labels().user().equals(search.user()))
                .count();
        room = NodeQueue.room(Math.max(queued.size(), waiting(node)), own);
        canShare = gpus.stream().anyMatch(gpu -> gpu.inventory().canBeShared());
        for (JobRecord each : open) {
            if (canShare && Collections.disjoint(each.givenGpus(), blocked) && !isHeldBack(each)) {
                shared.add(each.labels().user(), each.labels().options().share(), each.givenGpus());
            }
        }
        update();
    }

    /** The number of queued jobs in its last heartbeat. */
    static long waiting(NodeView node) {
        return Math.round(Objects.requireNonNullElse(node.state().value(NodeMetric.WAITING), 0.0));
    }

    /** A job passes those that wait for {@code --max-running}, and if it {@code fits}, those that wait for a firm reservation. */
    private static long gpusAhead(NodeView node, List<JobRecord> queued, boolean fits) {
        long listed = 0;
        long ahead = 0;
        for (JobRecord each : queued) {
            WaitReason reason = each.findings().waiting();
            boolean isPassed = isHeldBack(each) || (fits && reason != null && reason.isFirmReservation());
            listed += each.labels().requestedGpus();
            ahead += isPassed ? 0 : each.labels().requestedGpus();
        }
        // In a large cluster, this node has only some of another one's queued jobs. The others are taken to be like the
        // newest.
        boolean areHeldBack = queued.stream()
                .max(Comparator.comparingLong(JobRecord::number))
                .filter(NodeLoad::isHeldBack)
                .isPresent();
        return ahead + (areHeldBack ? 0 : Math.max(0, waiting(node) - listed));
    }

    private static boolean isHeldBack(JobRecord job) {
        WaitReason reason = job.findings().waiting();
        return job.isQueued() && reason != null && reason.kind() == WaitReason.Kind.MAX_RUNNING;
    }

    NodeView node() {
        return node;
    }

    /** How many more of the user's jobs its queue takes. */
    long room() {
        return room;
    }

    /** How many such jobs it can run at a time. */
    long capacity() {
        return size / job.gpus * (canShare ? job.share : 1);
    }

    /** Counts a job that is on its way to the node. */
    void add(String user, int gpus, int share) {
        backlog += gpus;
        if (canShare) {
            shared.add(user, share, List.of());
        }
        update();
    }

    void addJob() {
        add(job.search.user(), job.gpus, job.share);
    }

    private void update() {
        joins = shared.hasRoom(job.search.user(), job.share);
        boolean isCounted = joins || (job.waitsHere && node.self());
        spare = free - Math.max(0, backlog - shared.passengers()) - (isCounted ? 0 : job.gpus);
    }

    /** Whether somebody else has reserved it for many more hours. How long a job will run is anybody's guess. */
    private static boolean isLongReserved(String user, NodeView node, Gpu gpu, Instant now) {
        return new Row(node, gpu)
                .reservations().stream()
                        .filter(each -> !each.job()
                                && !each.isUnidentified()
                                && !each.user().equals(user))
                        .anyMatch(each -> each.end() == null || each.end().isAfter(now.plus(LONG_RESERVATION)));
    }

    /** The node's GPUs that could match, but are paused for the sweep. */
    static List<Gpu> paused(List<GpuPause> pauses, NodeView node, GpuSearch search, String sweep, Instant now) {
        List<Integer> indexes = GpuPause.gpus(pauses, search.user(), sweep, node.id(), now);
        return node.state().gpus().stream()
                .filter(gpu -> indexes.contains(gpu.index()))
                .filter(gpu -> search.couldMatch(node, gpu))
                .toList();
    }

    /** As the node's queue will see it, within a minute. */
    private static boolean isFreeFor(String user, NodeView node, Gpu gpu) {
        boolean isOwn = new Row(node, gpu)
                .reservations().stream().allMatch(each -> each.user().equals(user));
        Availability availability = node.availability(gpu).without(Reason.RECENT_USE);
        return (isOwn ? availability.without(Reason.RESERVED) : availability).isFree();
    }
}
