package org.corelink.job.list;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.search.JobQuery;
import org.corelink.cluster.search.JobWords;
import org.corelink.gossip.NodeId;
import org.corelink.job.JobLabels;
import org.corelink.job.JobRecord;
import org.corelink.job.cluster.Job;
import org.corelink.job.cluster.JobPart;
import org.corelink.job.cluster.JobStatus;
import org.corelink.job.cluster.JobTracker;
import org.corelink.job.cluster.NoteStore;
import org.corelink.job.cluster.SweepIndex;
import org.corelink.job.list.JobEntry.State;
import org.corelink.job.slurm.SlurmLookup;
import org.corelink.node.LegacyText;
import org.jspecify.annotations.Nullable;

/**
 * The jobs, queues and reservations of the cluster at one time.
 *
 * @param unlisted nodes that may have more jobs
 * @param period in which its finished jobs ended
 * @param hints about its search, without final periods: see {@link JobQuery#hints}
 */
public record JobList(
        Instant time, List<JobEntry> entries, List<UnlistedNode> unlisted, JobPeriod period, List<String> hints) {
    /** Queues in their order, and everything else with the newest first. */
    private static final Comparator<JobEntry> ORDER = Comparator.comparing(JobEntry::group)
            .thenComparingInt(entry -> entry.queue() == null ? 0 : entry.queue().position())
            .thenComparing(JobList::lastChange, Comparator.reverseOrder())
            .thenComparing(JobEntry::id);

    public JobList(Instant time, List<JobEntry> entries, List<UnlistedNode> unlisted, JobPeriod period) {
        this(time, entries, unlisted, period, List.of());
    }

    public static JobList of(JobTracker tracker, JobPeriod period, ClusterView view, Instant now) {
        if (period == JobPeriod.HOUR) {
            return of(tracker, tracker.all(period.length()), period, view, now);
        }
        // A list of all records takes a tenth of the heap.
        synchronized (JobList.class) {
            return of(tracker, tracker.all(period.length()), period, view, now);
        }
    }

    /** A list with only some of the finished jobs. {@code jobs} must have all unfinished ones. */
    public static JobList of(
            JobTracker tracker, List<JobStatus> jobs, JobPeriod period, ClusterView view, Instant now) {
        Set<Job.GpuKey> used = jobs.stream()
                .filter(status -> !status.state().isOver())
                .flatMap(status -> status.job().gpus().stream())
                .map(Job.JobGpu::key)
                .collect(Collectors.toSet());
        Set<String> handed = jobs.stream()
                .map(status -> status.job().parts().getFirst().record().labels())
                .filter(JobLabels::isHandedToSlurm)
                .map(JobLabels::slurmJob)
                .collect(Collectors.toSet());
        JobEntries rows = new JobEntries(view, now);
        Stream<JobEntry> bookings =
                view.nodes().stream().filter(NodeView::isAlive).flatMap(node -> rows.bookings(node, used, handed));
        return new JobList(
                now,
                Stream.concat(rows.of(jobs, tracker.pauses()), bookings)
                        .sorted(ORDER)
                        .toList(),
                UnlistedNode.of(view, tracker.replicas(), now.minus(period.length())),
                period);
    }

    /** The same list with the jobs that only Slurm knows. */
    public JobList with(SlurmLookup slurm, ClusterView view) {
        if (!slurm.isPresent() && !slurm.hasHistory()) {
            return this;
        }
        // With records older than this list's, a job that has just started would be listed twice.
        JobList list = with(
                slurm.withNewRecords().unrecorded(lateRecords(view)).stream()
                        .filter(job -> job.status().end() == null
                                || !job.status().end().isBefore(time.minus(period.length())))
                        .toList(),
                view);
        return slurm.isEngine() && slurm.failure().isPresent()
                ? new JobList(
                        time,
                        list.entries,
                        Stream.concat(
                                        unlisted.stream(),
                                        Stream.of(new UnlistedNode(JobPart.SLURM, "slurm", UnlistedNode.Reason.SLURM)))
                                .toList(),
                        period,
                        hints)
                : list;
    }

    /** Matches the records of Slurm's jobs that this list only lacks because they arrived after it was made. */
    private Predicate<JobPart> lateRecords(ClusterView view) {
        Map<String, List<JobPart>> listed = entries.stream()
                .flatMap(entry -> Stream.ofNullable(entry.status()))
                .flatMap(status -> status.job().parts().stream())
                .filter(part -> part.record().labels().isSlurmJob())
                .collect(Collectors.groupingBy(part -> part.record().labels().slurmJob()));
        return part -> {
            JobRecord record = part.record();
            // A requeued job's earlier runs are over. The records of its other nodes aren't.
            boolean isListed = listed.getOrDefault(record.labels().slurmJob(), List.of()).stream()
                    .anyMatch(other ->
                            other.id().equals(part.id()) || !other.record().isOver());
            return !isListed
                    && !record.isUnusedAllocation()
                    && (record.result() == null || record.result().noticed().isAfter(time.minus(JobTracker.RECENT)))
                    && view.node(part.node()).filter(NodeView::isAlive).isPresent();
        };
    }

    public JobList with(List<SlurmLookup.Unrecorded> jobs, ClusterView view) {
        if (jobs.isEmpty()) {
            return this;
        }
        Set<String> ids = jobs.stream().map(job -> job.status().job().jobId()).collect(Collectors.toSet());
        Set<String> detached = jobs.stream()
                .flatMap(job -> job.status().job().parts().stream())
                .map(part -> part.record().labels())
                .filter(JobLabels::isHandedToSlurm)
                .map(JobLabels::slurmJob)
                .collect(Collectors.toSet());
        Stream<JobEntry> others = entries.stream()
                .filter(entry -> entry.status() == null
                        || entry.status().job().stored() != null
                        || !detached.contains(entry.status().job().jobId()))
                .filter(entry ->
                        entry.state() != State.ALLOCATED || !ids.contains(LegacyText.slurmJobId(entry.name())));
        return new JobList(
                time,
                Stream.concat(others, jobs.stream().map(new JobEntries(view, time)::of))
                        .sorted(ORDER)
                        .toList(),
                unlisted,
                period,
                hints);
    }

    private static Instant lastChange(JobEntry entry) {
        Instant time = entry.state().isActive() ? entry.start() : entry.end();
        return time == null || entry.state().group() == State.RESERVED ? Instant.MIN : time;
    }

    /**
     * The entries that match a search in the web UI, with the reader's own first.
     *
     * @throws IllegalArgumentException with a message for people, without a final period
     */
    public JobList search(String search, @Nullable String reader, ClusterView view) {
        return search(search, reader, view, jobs -> JobWords.loose(jobs, JobWords.Mode.INTERACTIVE));
    }

    /** The same for the API or a command, whose words can depend on the jobs that there are. */
    public JobList search(
            String search, @Nullable String reader, ClusterView view, Function<List<ListedJob>, JobWords> words) {
        Map<NodeId, NodeView> nodes = view.byId();
        SweepIndex sweeps = JobQuery.wholeSweeps(search).isEmpty() ? new SweepIndex(Stream.empty()) : sweeps();
        List<ListedJob> jobs = entries.stream()
                .map(entry -> new ListedJob(entry, nodes, time, sweeps))
                .toList();
        JobQuery query = JobQuery.parse(search, view, reader, words.apply(jobs));
        return new JobList(
                time,
                jobs.stream()
                        .filter(query::matches)
                        .map(ListedJob::entry)
                        .sorted(Comparator.comparing(entry -> !entry.isOf(reader)))
                        .toList(),
                unlisted,
                period,
                query.hints(jobs));
    }

    /** Its sweeps are only whole if {@link SweepLookup#extend} has added their older jobs. */
    public SweepIndex sweeps() {
        return new SweepIndex(entries.stream().flatMap(entry -> entry.firstPart().stream()));
    }

    /** Lets {@code args:} find other nodes' jobs that were submitted here. */
    public JobList withNotes(NoteStore notes) {
        List<JobEntry> completed = entries.stream()
                .map(entry -> entry.firstPart()
                        .filter(part -> part.record().command() == null)
                        .flatMap(notes::find)
                        .map(note -> entry.with(
                                Objects.requireNonNull(entry.status()).withCommand(note.command())))
                        .orElse(entry))
                .toList();
        return new JobList(time, completed, unlisted, period, hints);
    }

    /** The order for people: what isn't over comes first, whoever owns it. */
    public JobList withActiveFirst() {
        List<JobEntry> sorted = entries.stream()
                .sorted(Comparator.comparing(entry -> entry.group() == State.FINISHED))
                .toList();
        return new JobList(time, sorted, unlisted, period, hints);
    }

    /** Leaves out the jobs that ended earlier. */
    public JobList endedSince(Instant since) {
        return filter(entry -> entry.group() != State.FINISHED
                || entry.end() == null
                || !entry.end().isBefore(since));
    }

    public JobList filter(Predicate<JobEntry> filter) {
        return new JobList(time, entries.stream().filter(filter).toList(), unlisted, period, hints);
    }

    /** The number of jobs or reservations that are {@linkplain JobEntry#isIn in a state}. */
    public int count(State group) {
        return entries.stream()
                .filter(entry -> entry.isIn(group))
                .mapToInt(JobEntry::count)
                .sum();
    }

    /** The groups, in the order of tabs and summaries. */
    public static List<State> groups() {
        return List.of(State.RUNNING, State.STALLED, State.QUEUED, State.RESERVED, State.FINISHED);
    }
}
