package org.corelink.job.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.NodeView;
import org.corelink.gossip.NodeId;
import org.corelink.job.JobRecord;
import org.corelink.job.JobResult;
import org.corelink.job.JobState;
import org.corelink.node.JobTitle;
import org.corelink.node.NodeMetric;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Availability.Reason;
import org.jspecify.annotations.Nullable;

/** Turns the records of all nodes into the jobs of the cluster, and watches the running ones for stalls. Thread-safe. */
public final class JobTracker {
    /** Lists show the jobs that ended within this time, unless they are asked for more. */
    public static final Duration RECENT = Duration.ofHours(1);

    private static final long SAMPLE = Duration.ofSeconds(10).toNanos();

    /** How long a job is listed while its nodes are offline. A queued or stalled job is listed as long as one of its nodes is known. */
    private static final Duration MISSING = Duration.ofDays(1);

    private final Replicas replicas = new Replicas();
    private final NoteStore notes = new NoteStore();

    /** By the ID of each part of a running job. */
    private Map<String, ProgressWatch> watches = new HashMap<>();

    /** The recent jobs whose end has been reported. */
    private final Set<String> reported = new HashSet<>();

    /** When each user last sent a job from this node to another. */
    private final Map<String, Instant> lastSent = new HashMap<>();

    private final Map<String, Instant> lastKilled = new HashMap<>();

    private @Nullable Instant started;
    private long sampledNanos;
    private long version = -1;

    /** The version of the records that the lists have, which can be ahead of the last {@link #look}. */
    private long listedVersion = -1;

    private volatile Lists lists = new Lists(List.of(), List.of(), _ -> true, Instant.EPOCH);

    private volatile List<GpuPause> pauses = List.of();

    private volatile Map<NodeId, List<JobTitle>> titles = Map.of();

    /** The number of recent failures, and the time of the lists that it was counted for. */
    private volatile Map.Entry<Instant, Long> failures = Map.entry(Instant.MIN, 0L);

    private record Lists(List<JobStatus> open, List<JobStatus> ended, Predicate<NodeId> online, Instant time) {}

    public Replicas replicas() {
        return replicas;
    }

    public NoteStore notes() {
        return notes;
    }

    /** The job's record will arrive a moment after its ID is printed. */
    public synchronized void onSentElsewhere(String user, Instant now) {
        lastSent.put(user, now);
    }

    /** A command sends its notes once the jobs are submitted, which can be long after their node was chosen. */
    public void onNotes(String user, String text, ClusterView view, Instant now) {
        notes.add(user, text, now);
        if (view.nodes().stream().anyMatch(node -> !node.self() && JobNotes.namesJobOf(node.name(), text))) {
            onSentElsewhere(user, now);
        }
    }

    public synchronized Optional<Instant> lastSentElsewhere(String user) {
        return Optional.ofNullable(lastSent.get(user));
    }

    /** The same goes for the result of a kill. */
    public synchronized void onKilledElsewhere(String user, Instant now) {
        lastKilled.put(user, now);
    }

    public synchronized Optional<Instant> lastKilledElsewhere(String user) {
        return Optional.ofNullable(lastKilled.get(user));
    }

    /** How long this server has followed the cluster's jobs. */
    public synchronized Duration uptime(Instant now) {
        return started == null ? Duration.ZERO : Duration.between(started, now);
    }

    /** The jobs that have started and aren't over, the most GPUs first. */
    public List<JobStatus> runs() {
        return lists.open.stream().filter(status -> status.job().hasStarted()).toList();
    }

    /** A node's state with the names and IDs of its running jobs. */
    public NodeState withTitles(NodeId node, NodeState state) {
        return state.withJobTitles(titles.getOrDefault(node, List.of()));
    }

    private static JobTitle title(Job job, JobPart part, Instant now) {
        List<JobRecord.GpuUse> gpus =
                part.record().gpus().stream().filter(gpu -> gpu.left() == null).toList();
        return new JobTitle(
                job.name(),
                job.shortId(),
                gpus.stream().map(JobRecord.GpuUse::index).toList(),
                gpus.stream().flatMap(gpu -> gpu.pids().stream()).toList(),
                job.options().isShared(),
                minutesBetween(job.start(), now),
                job.deadline().map(deadline -> minutesBetween(now, deadline)).orElse(null));
    }

    private static Duration minutesBetween(Instant start, Instant end) {
        return Duration.ofMinutes(Math.max(0, Duration.between(start, end).toMinutes()));
    }

    public JobCounts counts(ClusterView view) {
        Lists current = lists;
        if (!failures.getKey().equals(current.time)) {
            long failed = all(
                            Duration.ofDays(1),
                            part -> part.record().hiddenCrash().isPresent()
                                    || (part.record().isOver()
                                            && Objects.requireNonNull(part.record()
                                                                    .result())
                                                            .state()
                                                    == JobState.FAILED))
                    .stream()
                    .filter(JobStatus::hasFailed)
                    .count();
            failures = Map.entry(current.time, failed);
        }
        // Nobody knows what has become of an offline node's jobs.
        List<JobStatus> known = current.open.stream()
                .filter(status -> status.state() != JobState.UNKNOWN)
                .toList();
        long running =
                known.stream().filter(status -> status.job().hasStarted()).count();
        // Nodes of earlier releases only publish the length of their queue.
        long withoutRecords = view.nodes().stream()
                .filter(node -> node.isAlive()
                        && !node.self()
                        && !node.state().simulated()
                        && RecordHead.of(node).isEmpty())
                .mapToLong(node ->
                        Math.round(Objects.requireNonNullElse(node.state().value(NodeMetric.WAITING), 0.0)))
                .sum();
        return new JobCounts(
                running,
                known.size() - running + withoutRecords,
                failures.getValue(),
                view.nodes().stream().noneMatch(this::hasUnlistedJobs));
    }

    /** Its jobs may be hidden, as in an unencrypted cluster, or may not have arrived yet. */
    private boolean hasUnlistedJobs(NodeView node) {
        return node.isAlive()
                && !titles.containsKey(node.id())
                && node.state().gpus().stream()
                        .anyMatch(gpu -> node.availability(gpu).has(Reason.PROCESS));
    }

    /** The GPUs that seem to fail a user's jobs. Only the {@linkplain GpuPause#isActive active} ones are paused now. */
    public List<GpuPause> pauses() {
        return pauses;
    }

    /** The jobs that ended in the last hour, the latest first. */
    public List<JobStatus> ended() {
        return lists.ended;
    }

    /** Queued, running and recently ended jobs from the same moment, so that each appears exactly once. */
    public List<JobStatus> all() {
        return all(lists);
    }

    private static List<JobStatus> all(Lists current) {
        return Stream.concat(current.open.stream(), current.ended.stream()).toList();
    }

    /** The same with the jobs that ended within a longer period. */
    public List<JobStatus> all(Duration period) {
        return all(period, _ -> true);
    }

    /** The same, but of the older jobs only those with a matching record. */
    public List<JobStatus> all(Duration period, Predicate<JobPart> filter) {
        Lists current = lists;
        if (period.compareTo(RECENT) <= 0) {
            return all(current);
        }
        Instant since = current.time.minus(period);
        List<JobStatus> recent = all(current);
        Set<String> listed = recent.stream()
                .flatMap(status -> status.job().parts().stream())
                .map(JobPart::id)
                .collect(Collectors.toSet());
        Stream<List<JobPart>> older = JobGrouping.group(replicas.select(since, filter)).stream()
                .filter(parts -> parts.stream().map(JobPart::id).noneMatch(listed::contains));
        return Stream.concat(recent.stream(), ended(older, current.online, since, current.time).stream())
                .toList();
    }

    private static List<JobStatus> ended(
            Stream<List<JobPart>> jobs, Predicate<NodeId> online, Instant since, Instant now) {
        return jobs.filter(parts -> JobOutcome.isOver(parts, online, now))
                .map(parts -> JobOutcome.of(parts, now))
                .filter(status -> !result(status).noticed().isBefore(since))
                .sorted(Comparator.comparing(
                                (JobStatus status) -> result(status).time())
                        .reversed())
                .toList();
    }

    private static JobResult result(JobStatus status) {
        return Objects.requireNonNull(status.result());
    }

    /** Applies the newest view and records. Called about once a second. Returns the jobs whose result has just become final. */
    public synchronized List<JobStatus> look(ClusterView view, Moment now) {
        boolean isSample = started == null || now.nanos() - sampledNanos >= SAMPLE;
        Instant first = started == null ? now.time().minusSeconds(10) : started;
        started = first;
        sampledNanos = isSample ? now.nanos() : sampledNanos;
        replicas.update(view, isSample, now.time());
        long latest = replicas.version();
        if (!isSample && latest == version) {
            return List.of();
        }
        version = latest;
        rebuild(view, isSample, now);
        reported.retainAll(lists.ended.stream().map(status -> status.job().id()).collect(Collectors.toSet()));
        return lists.ended.stream()
                .filter(status -> status.isFinal()
                        && !result(status).noticed().isBefore(first)
                        && reported.add(status.job().id()))
                .toList();
    }

    /** Brings the lists up to date for a command, which must see the job that was submitted just before. */
    public synchronized void refresh(ClusterView view, Moment now) {
        if (started != null && replicas.version() != listedVersion) {
            rebuild(view, false, now);
        }
    }

    /** The matching records that are unfinished or ended since that time. */
    public List<JobPart> records(Instant since, Predicate<JobPart> filter) {
        return replicas.select(since, filter).stream().filter(filter).toList();
    }

    private void rebuild(ClusterView view, boolean isSample, Moment now) {
        listedVersion = replicas.version();
        Set<NodeId> online = view.nodes().stream()
                .filter(NodeView::isAlive)
                .map(NodeView::id)
                .collect(Collectors.toSet());
        rebuild(view.byId(), online::contains, isSample, now);
    }

    private void rebuild(Map<NodeId, NodeView> nodes, Predicate<NodeId> online, boolean isSample, Moment now) {

        Instant since = now.time().minus(RECENT);
        List<List<JobPart>> jobs = JobGrouping.group(replicas.select(since, _ -> true));
        Map<String, ProgressWatch> next = new HashMap<>();
        List<JobStatus> open = new ArrayList<>();
        for (List<JobPart> parts : jobs) {
            JobPart first = parts.getFirst();
            if (first.record().isQueued()) {
                boolean isOnline = online.test(first.node());
                if (isOnline || nodes.containsKey(first.node()) || wasOnlineRecently(first, now)) {
                    open.add(new JobStatus(
                            new Job(parts, List.of()),
                            isOnline ? JobState.QUEUED : JobState.UNKNOWN,
                            JobStatus.Progress.NONE,
                            List.of(),
                            null,
                            false));
                }
            } else if (!JobOutcome.isOver(parts, online, now.time())) {
                ProgressWatch watch = parts.stream()
                        .map(part -> watches.get(part.id()))
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElseGet(ProgressWatch::new);
                parts.forEach(part -> next.put(part.id(), watch));
                status(JobGrouping.present(parts, nodes), watch, nodes, isSample, now)
                        .ifPresent(open::add);
            }
        }
        watches = next;
        pauses = jobs.stream().flatMap(List::stream).map(JobPart::record).anyMatch(GpuPause::isQuickFailure)
                ? GpuPause.find(replicas.select(now.time().minus(GpuPause.MEMORY), _ -> true))
                : List.of();
        Map<NodeId, List<JobTitle>> named = new HashMap<>();
        open.stream()
                .map(JobStatus::job)
                .filter(job -> job.hasStarted() && !job.name().isEmpty())
                .forEach(job -> job.parts().stream()
                        .filter(part -> !part.record().isOver())
                        .forEach(part -> named.computeIfAbsent(part.node(), _ -> new ArrayList<>())
                                .add(title(job, part, now.time()))));
        titles = named;
        open.sort(Comparator.comparingInt(status -> -status.job().gpus().size()));
        lists = new Lists(List.copyOf(open), ended(jobs.stream(), online, since, now.time()), online, now.time());
    }

    /** Empty if the job isn't listed. Slurm's allocations are listed as such until they use a GPU. */
    private static Optional<JobStatus> status(
            Job job, ProgressWatch watch, Map<NodeId, NodeView> nodes, boolean isSample, Moment now) {
        boolean isOnline = job.parts().stream()
                .filter(part -> !part.record().isOver())
                .map(part -> nodes.get(part.node()))
                .anyMatch(node -> node != null && node.isAlive());

        if (job.records().allMatch(JobRecord::isUnusedAllocation)) {
            return Optional.empty();
        }
        if (isSample || (isOnline && watch.isNew())) {
            watch.sample(job, nodes, now);
        }
        JobStatus status = watch.status(job, isOnline, now.time());
        return Optional.of(status)
                .filter(_ -> job.parts().stream()
                        .anyMatch(part -> wasOnlineRecently(part, now)
                                || (status.isStalled() && nodes.containsKey(part.node()))));
    }

    private static boolean wasOnlineRecently(JobPart part, Moment now) {
        return part.lastOnline().isAfter(now.time().minus(MISSING));
    }

    /** The watches of the running jobs, by their IDs. */
    synchronized Map<String, ProgressWatch.Saved> saveWatches() {
        return runs().stream()
                .filter(status -> status.job().gpus().size() > 1 || status.isStalled())
                .map(status -> status.job().id())
                .distinct()
                .collect(Collectors.toMap(
                        id -> id, id -> Objects.requireNonNull(watches.get(id)).save()));
    }

    synchronized void restoreWatch(String id, ProgressWatch.Saved saved) {
        watches.putIfAbsent(id, new ProgressWatch(saved));
    }

    /** Lists the restored jobs, so that a stall's alert doesn't end before the first {@link #look}. */
    synchronized void publish(Instant now) {
        rebuild(Map.of(), _ -> true, false, new Moment(now, 0));
    }

    /** Replaces the jobs on the nodes that {@code earlier} has followed. */
    synchronized void adopt(JobTracker earlier) {
        replicas.adopt(earlier.replicas);
        watches.putAll(earlier.watches);
        reported.addAll(earlier.reported);
        version = -1;
    }
}
