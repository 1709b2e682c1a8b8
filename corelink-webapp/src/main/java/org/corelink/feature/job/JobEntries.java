package org.corelink.feature.job;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.feature.job.Job.JobGpu;
import org.corelink.feature.job.JobEntry.Metrics;
import org.corelink.feature.job.JobEntry.Place;
import org.corelink.feature.job.JobEntry.QueueSlot;
import org.corelink.feature.job.JobEntry.State;
import org.corelink.feature.reservation.NodeBookings;
import org.corelink.gossip.NodeId;
import org.corelink.node.reservation.Reservation;
import org.corelink.web.NodePage;
import org.jspecify.annotations.Nullable;

/** Turns jobs, queues and reservations into rows of the job list. */
final class JobEntries {
    private static final long BYTES_PER_MIB = 1 << 20;

    private final ClusterView view;
    private final Map<NodeId, NodeView> nodes;
    private final Instant now;

    JobEntries(ClusterView view, Instant now) {
        this.view = view;
        this.nodes = view.byId();
        this.now = now;
    }

    JobEntry of(JobStatus status) {
        Job job = status.job();
        boolean isOver = status.state().isOver();
        JobUsage usage = isOver ? JobUsage.UNKNOWN : JobUsage.of(view, job);
        // The last values of an unreachable node say nothing about the present.
        boolean isCurrent = !isOver && job.gpus().stream().allMatch(this::isAlive);
        return new JobEntry(
                job.id(),
                State.valueOf(status.state().name()),
                job.user(),
                job.isUserGuessed(),
                job.program(),
                JobRow.link(job),
                places(job),
                job.gpus().size(),
                job.start(),
                status.end(),
                isCurrent
                        ? new Metrics(job.utilization(), gpuMemory(job), usage.cpuCores(), usage.ramBytes())
                        : Metrics.NONE,
                detail(status, usage),
                null,
                status);
    }

    private boolean isAlive(JobGpu gpu) {
        NodeView node = nodes.get(gpu.key().node());
        return node != null && node.isAlive();
    }

    private static List<Place> places(Job job) {
        Map<NodeId, Place> places = new LinkedHashMap<>();
        for (JobGpu gpu : job.gpus()) {
            places.computeIfAbsent(gpu.key().node(), node -> new Place(node, gpu.host(), new ArrayList<>()))
                    .gpus()
                    .add(gpu.key().gpu());
        }
        return List.copyOf(places.values());
    }

    /** The memory of the job's own processes; null unless all of them report it. */
    private static @Nullable Long gpuMemory(Job job) {
        long mebibytes = 0;
        for (JobGpu gpu : job.gpus()) {
            if (gpu.memoryMiB() == null) {
                return null;
            }
            mebibytes += gpu.memoryMiB();
        }
        return mebibytes * BYTES_PER_MIB;
    }

    private static String detail(JobStatus status, JobUsage usage) {
        Optional<String> cause = status.suspects().stream()
                .findFirst()
                .map(suspect -> "Likely cause: " + suspect.evidence() + " (" + suspect.place() + ").");
        String exit = status.exitText().isEmpty() ? "" : "Result: " + status.exitText() + ".";
        return switch (status.state()) {
            case RUNNING -> usage.hasCause() ? usage.diagnosis() : "";
            case STALLED -> cause.orElse("");
            case UNKNOWN -> status.unknownReason();
            case FAILED -> exit.isEmpty() ? cause.orElse("") : exit;
            case FINISHED, STOPPED -> exit;
        };
    }

    /** The queue and the reservations of a node. */
    Stream<JobEntry> bookings(NodeView node) {
        Stream<JobEntry> held = node.state().host().reservations().reservations().stream()
                .filter(each -> each.isCurrent(now) && !each.isUnidentified() && !isListedAsJob(node, each))
                .map(each -> reserved(node, each, null));
        Stream<JobEntry> planned =
                NodeBookings.planned(node).stream().map(each -> reserved(node, each.reservation(), each.start()));
        return Stream.of(NodeBookings.queue(node).stream().map(each -> queued(node, each)), held, planned)
                .flatMap(entries -> entries);
    }

    /** A scheduler's allocation gets a row of its own only while no process uses its GPUs. */
    private static boolean isListedAsJob(NodeView node, Reservation reservation) {
        return reservation.job()
                && node.state().gpus().stream()
                        .filter(gpu -> reservation.gpus().contains(gpu.index()))
                        .anyMatch(gpu -> gpu.reading().jobs().findAny().isPresent());
    }

    private static JobEntry reserved(NodeView node, Reservation reservation, @Nullable Instant start) {
        Place place = new Place(node.id(), node.name(), reservation.gpus());
        String id = String.join(
                "/", "reserved", node.id().value(), place.gpuList(), reservation.user(), Objects.toString(start, ""));
        return new JobEntry(
                id,
                reservation.job() ? State.ALLOCATED : State.RESERVED,
                reservation.user(),
                false,
                reservation.purpose(),
                link(node),
                List.of(place),
                place.gpus().size(),
                start,
                reservation.end(),
                Metrics.NONE,
                switch (reservation.scheduler()) {
                    case NONE, UNKNOWN -> "";
                    case CORELINK -> "Held by corelink run.";
                    case SLURM -> "Held by Slurm.";
                    case KUBERNETES -> "Held by Kubernetes.";
                },
                null,
                null);
    }

    private JobEntry queued(NodeView node, NodeBookings.Queued queued) {
        return new JobEntry(
                "queued/" + node.id() + "/" + queued.position(),
                State.QUEUED,
                queued.user(),
                false,
                queued.program(),
                link(node),
                List.of(new Place(node.id(), node.name(), List.of())),
                queued.gpus(),
                queued.waited() == null ? null : now.minus(queued.waited()),
                null,
                Metrics.NONE,
                queued.program().isEmpty() ? "The node didn't send details." : "",
                new QueueSlot(queued.position(), queued.count()),
                null);
    }

    private static String link(NodeView node) {
        return NodePage.address(node.id()) + "#reservations";
    }
}
