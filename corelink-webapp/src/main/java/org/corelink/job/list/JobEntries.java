package org.corelink.job.list;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.health.DetailText;
import org.corelink.gossip.NodeId;
import org.corelink.job.JobFindings;
import org.corelink.job.JobRecord;
import org.corelink.job.JobState;
import org.corelink.job.OwnOrder;
import org.corelink.job.QueueOrder;
import org.corelink.job.WaitReason;
import org.corelink.job.cluster.GpuPause;
import org.corelink.job.cluster.Job;
import org.corelink.job.cluster.Job.JobGpu;
import org.corelink.job.cluster.JobPart;
import org.corelink.job.cluster.JobStatus;
import org.corelink.job.cluster.RecordHead;
import org.corelink.job.list.JobEntry.Allocation;
import org.corelink.job.list.JobEntry.Facts;
import org.corelink.job.list.JobEntry.Metrics;
import org.corelink.job.list.JobEntry.Place;
import org.corelink.job.list.JobEntry.QueueSlot;
import org.corelink.job.list.JobEntry.State;
import org.corelink.job.reservation.NodeBookings;
import org.corelink.job.slurm.SlurmLookup;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.reservation.Reservation;
import org.corelink.ui.page.node.NodePage;
import org.jspecify.annotations.Nullable;

/** Turns jobs, queues and reservations into rows of the job list. */
public final class JobEntries {
    private static final long BYTES_PER_MIB = 1 << 20;

    private final ClusterView view;
    private final Map<NodeId, NodeView> nodes;
    private final Instant now;

    public JobEntries(ClusterView view, Instant now) {
        this.view = view;
        this.nodes = view.byId();
        this.now = now;
    }

    /** The rows of jobs. Queued ones get their positions on their nodes. */
    Stream<JobEntry> of(List<JobStatus> jobs, List<GpuPause> pauses) {
        Map<String, QueueSlot> slots = new HashMap<>();
        jobs.stream()
                .filter(status -> status.state() == JobState.QUEUED)
                .map(JobStatus::job)
                .sorted(Comparator.comparing(Job::submitted)
                        .thenComparingLong(
                                job -> job.parts().getFirst().record().number()))
                .collect(Collectors.groupingBy(job -> job.parts().getFirst().node()))
                .forEach((node, queued) -> {
                    int position = 0;
                    for (Job job : inTurn(node, queued, jobs)) {
                        slots.put(job.id(), new QueueSlot(++position, 1));
                    }
                });
        return jobs.stream().map(status -> of(status, slots.get(status.job().id()), pauses));
    }

    private List<Job> inTurn(NodeId node, List<Job> queued, List<JobStatus> jobs) {
        List<JobRecord> started = jobs.stream()
                .flatMap(status -> status.job().parts().stream())
                .filter(part -> part.node().equals(node))
                .map(JobPart::record)
                .filter(record -> record.start() != null)
                .sorted(Comparator.comparing(JobRecord::begin))
                .toList();
        Map<String, Integer> held = started.stream()
                .filter(record -> !record.isOver())
                .flatMap(record -> record.gpus().stream()
                        .map(gpu -> Map.entry(
                                record.labels().user(),
                                record.labels().options().isShared()
                                        ? List.of(gpu.index())
                                        : List.of(gpu.index(), record))))
                .distinct()
                .collect(Collectors.toMap(Map.Entry::getKey, _ -> 1, Integer::sum));
        List<String> served = started.stream()
                .filter(record -> record.labels().starter().isRun())
                .map(record -> record.labels().user())
                .toList();
        List<OwnOrder.Place<Instant>> left = started.stream()
                .filter(record -> record.labels().options().first() != 0)
                .map(record -> new OwnOrder.Place<>(record.labels().user(), record.submitted()))
                .toList();
        List<Job> byPlace = OwnOrder.arrange(
                queued,
                job -> new OwnOrder.Place<>(job.user(), job.submitted()),
                job -> job.options().first(),
                left);
        return Optional.ofNullable(nodes.get(node))
                .map(NodeBookings::order)
                .orElse(QueueOrder.FAIR)
                .sort(byPlace, Job::user, Job::gpuCount, held, served)
                .toList();
    }

    public JobEntry of(JobStatus status, @Nullable QueueSlot slot) {
        return of(status, slot, List.of());
    }

    /** Such a job has no page, so its link leads to its row. */
    JobEntry of(SlurmLookup.Unrecorded job) {
        JobEntry entry = of(job.status(), job.position() == 0 ? null : new QueueSlot(job.position(), 1));
        return new JobEntry(
                entry.id(),
                entry.state(),
                entry.user(),
                false,
                entry.name(),
                "jobs?q=" + URLEncoder.encode(entry.facts().shortId(), StandardCharsets.UTF_8),
                entry.places(),
                entry.gpus(),
                entry.start(),
                entry.end(),
                entry.metrics(),
                job.reason().isEmpty() ? entry.detail() : "Slurm's reason: " + job.reason() + ".",
                entry.queue(),
                entry.facts(),
                entry.status());
    }

    private JobEntry of(JobStatus status, @Nullable QueueSlot slot, List<GpuPause> pauses) {
        Job job = status.job();
        boolean isRunning = !status.state().isOver() && job.hasStarted();
        JobUsage usage = isRunning ? JobUsage.of(view, job) : JobUsage.UNKNOWN;
        // The last values of an unreachable node say nothing about the present.
        boolean isCurrent =
                isRunning && !job.gpus().isEmpty() && job.gpus().stream().allMatch(this::isAlive);
        Duration waited = job.hasStarted() || status.state().isOver() ? status.waited(now) : null;
        return new JobEntry(
                job.id(),
                State.valueOf(status.state().name()),
                job.user(),
                job.isUserGuessed(),
                job.name(),
                job.address(),
                places(job),
                job.gpuCount(),
                job.hasStarted() || status.end() == null ? job.start() : null,
                status.end(),
                isCurrent
                        ? new Metrics(job.utilization(), gpuMemory(job), usage.cpuCores(), usage.ramBytes())
                        : Metrics.NONE,
                Stream.concat(
                                Stream.of(
                                                detail(status, usage, pauses),
                                                timeLeft(job, now),
                                                job.shareAdvice().orElse(""))
                                        .filter(text -> !text.isEmpty()),
                                status.conflicts().stream().map(JobFindings.Conflict::describe))
                        .collect(Collectors.joining(" "))
                        .strip(),
                slot,
                new Facts(
                        job.shortId(),
                        waited == null ? null : (Long) waited.toSeconds(),
                        status.isResultUnknown(),
                        job.isSuspended(),
                        isRunning ? allocation(job).orElse(null) : null,
                        false),
                status);
    }

    private Optional<Allocation> allocation(Job job) {
        JobPart part = job.parts().getFirst();
        NodeView node = nodes.get(part.node());
        if (node == null || !node.isAlive() || !part.record().labels().starter().isRun()) {
            return Optional.empty();
        }
        List<Integer> indexes =
                part.record().gpus().stream().map(JobRecord.GpuUse::index).toList();
        List<Allocation> matches = node.state().host().reservations().reservations().stream()
                .filter(each -> each.scheduler() == Reservation.Scheduler.CORELINK
                        && each.user().equals(job.user())
                        && each.hasAny(indexes))
                .map(held -> new Allocation(held.end(), isUnused(node, held)))
                .distinct()
                .toList();
        // With MIG, a user's jobs can share a GPU, and nothing tells whose end is whose.
        return matches.size() == 1 ? Optional.of(matches.getFirst()) : Optional.empty();
    }

    /** Null if no process is known on the reserved GPUs, but some couldn't be read. */
    private static @Nullable Boolean isUnused(NodeView node, Reservation reservation) {
        List<GpuReading> readings = node.state().gpus().stream()
                .filter(gpu -> reservation.gpus().contains(gpu.index()))
                .map(Gpu::reading)
                .toList();
        if (readings.stream().flatMap(GpuReading::jobs).findAny().isPresent()) {
            return false;
        }
        boolean isKnown = readings.size() == reservation.gpus().size()
                && readings.stream().allMatch(reading -> reading.processes() != null);
        return isKnown ? Boolean.TRUE : null;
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
        job.parts().stream()
                .filter(_ -> job.gpus().isEmpty())
                .forEach(part -> places.put(part.node(), new Place(part.node(), part.host(), List.of())));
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

    private String detail(JobStatus status, JobUsage usage, List<GpuPause> pauses) {
        Optional<String> cause = status.suspects().stream()
                .findFirst()
                .map(suspect -> "Likely cause: " + suspect.evidence() + " (" + suspect.place() + ").");

        return switch (status.state()) {
            case QUEUED ->
                status.job()
                        .waitReason()
                        .filter(reason -> isWorthShowing(reason, pauses))
                        .map(reason -> status.job().describeWait() + reason.describeFit(now))
                        .orElseGet(() -> paused(status.job(), pauses));
            case RUNNING -> progress(status, now).orElse(usage.hasCause() ? usage.diagnosis() : "");
            case STALLED -> cause.orElse("");
            case UNKNOWN -> status.unknownReason();
            case FAILED, FINISHED, STOPPED -> status.isResultUnknown() ? "" : "Result: " + status.resultText() + ".";
        };
    }

    /** Waiting for other jobs goes without saying, and a known pause has its own text. */
    private static boolean isWorthShowing(WaitReason reason, List<GpuPause> pauses) {
        boolean isKnownPause = reason.kind() == WaitReason.Kind.PAUSE && !pauses.isEmpty();
        return reason.keptFor() > 0 || (reason.kind() != WaitReason.Kind.JOBS && !isKnownPause);
    }

    private String paused(Job job, List<GpuPause> pauses) {
        List<Integer> gpus = GpuPause.gpus(
                pauses, job.user(), job.sweep(), job.parts().getFirst().node(), now);
        return gpus.isEmpty()
                ? ""
                : Reservation.names(gpus) + (gpus.size() == 1 ? " is" : " are") + " paused for " + job.user()
                        + "'s jobs.";
    }

    /** Empty unless it is running with a limit. It only changes once a minute, because pages then fetch their rows again. */
    public static String timeLeft(Job job, Instant now) {
        return job.deadline()
                .map(end -> Duration.between(now, end))
                .map(left -> left.isNegative()
                        ? "It has reached its time limit, and is being stopped."
                        : "Time left: " + (left.toMinutes() == 0 ? "under a minute" : JobCells.duration(left)) + ".")
                .orElse("");
    }

    /** Why a running job doesn't get on; empty if it does. */
    public static Optional<String> progress(JobStatus status, Instant now) {
        if (status.job().isSuspended()) {
            return Optional.of("It keeps its GPUs until it's resumed or killed.");
        }
        if (status.leftover().isPresent()) {
            return status.leftover().map(JobFindings.Leftover::describe);
        }
        Optional<String> crash =
                status.idleAfterCrash().map(each -> each.describe() + ", and nothing is on the job's GPUs now.");
        return crash.or(() -> Optional.ofNullable(status.progress().noProgressSince())
                .map(since -> "No progress for " + DetailText.runtime(Duration.between(since, now)) + "."));
    }

    /**
     * The reservations of a node, and its queue unless its records have that.
     *
     * @param used the GPUs of the jobs that are running
     * @param listed the Slurm jobs that have a row even if they use no GPU
     */
    Stream<JobEntry> bookings(NodeView node, Set<Job.GpuKey> used, Set<String> listed) {
        List<NodeBookings.Queued> queue =
                RecordHead.of(node).isPresent() || node.state().simulated() ? List.of() : NodeBookings.queue(node);
        Stream<JobEntry> held = node.state().host().reservations().reservations().stream()
                .filter(each -> each.isCurrent(now)
                        && !each.isUnidentified()
                        && !listed.contains(each.jobId())
                        && !isListedAsJob(node, each, used))
                .map(each -> reserved(node, each, null, false));
        Stream<JobEntry> planned = NodeBookings.planned(node).stream()
                .map(each -> reserved(node, each.reservation(), each.start(), each.isFirm()));
        return Stream.of(queue.stream().map(each -> queued(node, each)), held, planned)
                .flatMap(entries -> entries);
    }

    /** A scheduler's allocation gets a row of its own only while no process uses its GPUs. */
    private static boolean isListedAsJob(NodeView node, Reservation reservation, Set<Job.GpuKey> used) {
        if (reservation.scheduler() == Reservation.Scheduler.CORELINK
                && reservation.gpus().stream().anyMatch(gpu -> used.contains(new Job.GpuKey(node.id(), gpu)))) {
            return true;
        }
        return reservation.job() && Boolean.FALSE.equals(isUnused(node, reservation));
    }

    private static JobEntry reserved(NodeView node, Reservation reservation, @Nullable Instant start, boolean isFirm) {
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
                    case NONE -> isFirm ? "Firm reservation." : "";
                    case UNKNOWN, CLOSED -> "";
                    case CORELINK -> "Held by corelink run.";
                    case SLURM -> "Held by Slurm.";
                    case KUBERNETES -> "Held by Kubernetes.";
                },
                null,
                isFirm ? Facts.FIRM : Facts.NONE,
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
                Facts.NONE,
                null);
    }

    private static String link(NodeView node) {
        return NodePage.address(node.id()) + "#reservations";
    }
}
