package org.corelink.job.slurm;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.gossip.NodeId;
import org.corelink.job.JobFindings;
import org.corelink.job.JobLabels;
import org.corelink.job.JobOptions;
import org.corelink.job.JobRecord;
import org.corelink.job.JobResult;
import org.corelink.job.JobState;
import org.corelink.job.JobSummary;
import org.corelink.job.SlurmResult;
import org.corelink.job.cluster.Job;
import org.corelink.job.cluster.JobPart;
import org.corelink.job.cluster.JobStatus;
import org.corelink.job.cluster.JobTracker;
import org.corelink.job.cluster.RecordHead;
import org.corelink.job.cluster.Replicas;
import org.corelink.job.slurm.SlurmListing.Snapshot;
import org.corelink.node.slurm.SlurmRow;
import org.corelink.node.slurm.SlurmStatus;
import org.corelink.shared.Impure;
import org.jspecify.annotations.Nullable;

/**
 * Slurm's jobs as one reader may see them, for one command or page. One thread.
 *
 * <p>A job gets a record on its node when it starts. Until then, and wherever that record is missing, Slurm's row stands in for it as a part
 * on the node {@link JobPart#SLURM}. Slurm is asked once at most, and only if the records aren't enough.
 */
@Impure
public final class SlurmLookup {
    /** {@code lib/slurm-submit} gives its jobs this comment, followed by the ID of the job that they repeat. */
    static final String COMMENT = "corelink-job:";

    /** The comment of a job without {@code -d}. */
    private static final String FOREGROUND = "corelink-run";

    /** The path of their script ends with this and their sweep's ID. Nodes of 0.03.1 would misread a longer comment. */
    static final String SWEEP = "/sweep-";

    /** A record of another node arrives within this time. */
    public static final Duration RECORD_DELAY = Duration.ofSeconds(3);

    /** The reasons of a job that one more usable GPU might start. */
    private static final Set<String> FOR_GPUS = Set.of("Resources", "Priority", "BeginTime");

    private static final Duration PAGE_AGE = Duration.ofSeconds(5);

    private final SlurmListing listing;
    private final JobTracker tracker;
    private final Reader reader;
    private final boolean isPresent;

    /** Whether a job that has started anywhere has a record here. */
    private final boolean hasAllRecords;

    private final Supplier<Snapshot> source;
    private final Map<String, Optional<JobPart>> accounted = new HashMap<>();
    private @Nullable Snapshot snapshot;
    private @Nullable Map<String, SlurmRow> rows;
    private @Nullable Map<String, JobPart> records;
    private @Nullable Map<String, String> reruns;
    private String accountingFailure = "";
    private SlurmHistory history = new SlurmHistory(Map.of(), Map.of(), Map.of());

    /**
     * Who asks.
     *
     * @param user null for what everybody with a role may see
     * @param onlyNode the only node whose records an account without a role may see; null with a role
     */
    public record Reader(
            @Nullable String user, boolean isRoot, @Nullable NodeId onlyNode) {
        boolean owns(SlurmRow row) {
            return isRoot || row.user().equals(user);
        }
    }

    /** A job that has no record in a list. {@code position} is 0 unless it's waiting. */
    public record Unrecorded(JobStatus status, int position, String reason) {}

    private SlurmLookup(
            SlurmListing listing, JobTracker tracker, ClusterView view, Reader reader, Supplier<Snapshot> source) {
        this.listing = listing;
        this.tracker = tracker;
        this.reader = reader;
        isPresent = listing.isPresent(view);
        hasAllRecords = view.nodes().stream()
                .filter(node -> !node.self())
                .allMatch(node -> reader.onlyNode == null
                        && node.isAlive()
                        && RecordHead.of(node).isPresent());
        this.source = isPresent ? source : () -> Snapshot.NONE;
    }

    /** For a command, which must see what was submitted before that time. */
    public static SlurmLookup since(
            Instant time, SlurmListing listing, JobTracker tracker, ClusterView view, Reader reader) {
        return new SlurmLookup(listing, tracker, view, reader, () -> listing.since(time));
    }

    /** For a page or the API. */
    public static SlurmLookup recent(
            SlurmListing listing, JobTracker tracker, ClusterView view, @Nullable String user) {
        return since(Instant.now().minus(PAGE_AGE), listing, tracker, view, new Reader(user, false, null));
    }

    /** For the live updates of all pages. It never blocks. */
    public static SlurmLookup live(SlurmListing listing, JobTracker tracker, ClusterView view) {
        return new SlurmLookup(listing, tracker, view, new Reader(null, false, null), listing::latest);
    }

    /** Reads the records again when they're next needed. Slurm's list stays. */
    public SlurmLookup withNewRecords() {
        records = null;
        return this;
    }

    /** Adds the reader's own jobs, as their command has sent them. See {@link SlurmHistory}. */
    public void useHistory(String text) {
        history = SlurmHistory.parse(text, Objects.requireNonNull(reader.user));
    }

    public boolean hasHistory() {
        return !history.rows().isEmpty() || !history.submitted().isEmpty();
    }

    /** The reader's latest rerun of a job, also if the job's node wasn't told of it; empty for none. */
    public String rerunAs(String id) {
        return history.reruns().getOrDefault(id, "");
    }

    public boolean isPresent() {
        return isPresent;
    }

    public boolean isEngine() {
        return listing.isEngine();
    }

    /** Why jobs may be missing, as sentences; empty if none are. */
    public Optional<String> failure() {
        return Stream.of(snapshot().failure(), accountingFailure)
                .filter(text -> !text.isEmpty())
                .findFirst();
    }

    private Snapshot snapshot() {
        snapshot = snapshot == null ? source.get() : snapshot;
        return snapshot;
    }

    private Map<String, SlurmRow> rows() {
        if (rows == null) {
            boolean seesAll = !snapshot().isPrivate() && reader.onlyNode == null;
            rows = snapshot().rows().stream()
                    .filter(row -> seesAll || reader.owns(row))
                    .collect(Collectors.toMap(SlurmRow::id, row -> row, (first, _) -> first, LinkedHashMap::new));
        }
        return rows;
    }

    /** The latest record of each job. A requeued job has several. */
    private Map<String, JobPart> records() {
        if (records == null) {
            records = tracker
                    .records(
                            Instant.MIN,
                            part -> part.record().labels().isSlurmJob()
                                    && part.record().number() > 0
                                    && (reader.onlyNode == null || reader.onlyNode.equals(part.node())))
                    .stream()
                    .collect(Collectors.toMap(
                            part -> part.record().labels().slurmJob(),
                            part -> part,
                            BinaryOperator.maxBy(
                                    Comparator.comparing(part -> part.record().begin()))));
        }
        return records;
    }

    /** The IDs that this one means in Slurm's list, also for an array. */
    public List<String> listed(String id) {
        return rows().values().stream()
                .filter(row -> row.isNamedBy(id))
                .map(SlurmRow::id)
                .toList();
    }

    /** Whether Slurm lists the job as ended. */
    public boolean isOver(String id) {
        SlurmRow row = rows().get(id);
        return row != null && row.status().isOver();
    }

    /** Whether the job has a record that is open, or has ended since that time. */
    public boolean hasRecord(String id, Instant since) {
        JobPart part = records().get(id);
        return part != null
                && (part.record().result() == null
                        || !part.record().result().noticed().isBefore(since));
    }

    /** The best that is known about a job; empty if Slurm has forgotten it, never had it, or can't be asked. */
    public Optional<JobPart> find(String id) {
        JobPart part = Optional.ofNullable(records().get(id))
                .filter(found -> !hasMissedStart(found.record()))
                .orElse(null);
        if (part != null && !part.record().isOver() && !part.record().isUnusedAllocation()) {
            return Optional.of(part);
        }
        SlurmRow row = rows().get(id);
        if (row == null) {
            return Optional.ofNullable(part)
                    .or(() -> remembered(id).map(this::toPart))
                    .or(() -> accounted.computeIfAbsent(id, this::account));
        }
        // Slurm's numbers start again if its state is deleted.
        boolean isSameJob = part != null
                && !part.record().begin().isBefore(row.status().submitted().minus(JobResult.REACTION));
        return Optional.of(isSameJob && row.status().isOver() ? part : toPart(row));
    }

    /** A server that was down at a job's start only records its allocation, without the files. */
    private boolean hasMissedStart(JobRecord record) {
        SlurmRow row = history.rows().get(record.labels().slurmJob());
        return row != null
                && record.labels().stored() == null
                && record.labels().user().equals(row.user())
                && (row.status().end() == null
                        || !record.begin().isAfter(row.status().end()));
    }

    /** Without Slurm's list, a job that has noted no end may still be running. */
    private Optional<SlurmRow> remembered(String id) {
        if (hasNeverStarted(id) && isPresent && snapshot().failure().isEmpty()) {
            return Optional.ofNullable(history.submitted().get(id));
        }
        return Optional.ofNullable(history.rows().get(id))
                .filter(row -> row.status().end() != null
                        || (isPresent && snapshot().failure().isEmpty()));
    }

    /** Without a shared home, a job notes its start on another node. Its record then says so, as long as that is kept. */
    private boolean hasNeverStarted(String id) {
        SlurmRow row = history.submitted().get(id);
        return row != null
                && hasAllRecords
                && !records().containsKey(id)
                && row.status().submitted().isAfter(Instant.now().minus(Replicas.KEPT));
    }

    /** The database has its own rules of privacy, so only owners get its rows. */
    private Optional<JobPart> account(String id) {
        try {
            return isPresent && failure().isEmpty()
                    ? listing.cluster().accounted(id).filter(reader::owns).map(this::toPart)
                    : Optional.empty();
        } catch (IOException e) {
            accountingFailure = "Can't query Slurm's accounting database (" + e.getMessage() + ").";
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Optional.empty();
    }

    /**
     * The rows that a list of jobs gets besides its records. Without {@code queue = slurm}, those are only CoreLink's own jobs.
     *
     * @param isLate matches the records that came too late for that list, for example while Slurm responded
     */
    public List<Unrecorded> unrecorded(Predicate<JobPart> isLate) {
        Stream<SlurmRow> forgotten = Stream.concat(
                        history.rows().keySet().stream(), history.submitted().keySet().stream())
                .filter(id -> !rows().containsKey(id))
                .flatMap(id -> remembered(id).stream());
        List<String> ids = Stream.concat(rows().values().stream(), forgotten)
                .filter(row -> !wasRefused(row) && !row.isHolder())
                .filter(row -> isOwn(row)
                        || row.comment().equals(FOREGROUND)
                        || (isEngine()
                                && row.gpus() > 0
                                && (row.status().isWaiting()
                                        || Stream.ofNullable(records().get(row.id()))
                                                .allMatch(isLate))))
                .map(SlurmRow::id)
                .toList();
        return unrecorded(ids, isLate);
    }

    /** The same for jobs that were named. */
    public List<Unrecorded> unrecorded(List<String> ids) {
        return unrecorded(ids, _ -> false);
    }

    private List<Unrecorded> unrecorded(List<String> ids, Predicate<JobPart> isLate) {
        List<JobPart> parts = ids.stream()
                .flatMap(id -> find(id).stream())
                .filter(part -> part.isOnlyInSlurm() || isLate.test(part))
                .toList();
        Map<String, Integer> positions = new HashMap<>();
        if (!parts.isEmpty()) {
            rows().values().stream()
                    .filter(row -> row.status().isWaiting() && !row.isHolder())
                    .filter(row -> row.gpus() > 0 || ids.contains(row.id()))
                    .forEach(row -> positions.put(row.id(), positions.size() + 1));
        }
        Map<String, String> held = parts.isEmpty() ? Map.of() : describeHeldGpus();
        return parts.stream().map(part -> describe(part, positions, held)).toList();
    }

    /** {@link JobTracker#records} with the matching rows. Slurm is asked first, so a job that starts meanwhile isn't missed. */
    public List<JobPart> recordsAndRows(Instant since, Predicate<JobPart> filter) {
        List<JobPart> parts = unrecorded(_ -> false).stream()
                .flatMap(job -> job.status().job().parts().stream())
                .filter(filter)
                .toList();
        return Stream.concat(tracker.records(since, filter).stream(), parts.stream())
                .toList();
    }

    /** Why GPUs are kept from each user's waiting jobs. */
    private Map<String, String> describeHeldGpus() {
        return rows().values().stream()
                .filter(row -> row.isHolder()
                        && row.status().state().equals("RUNNING")
                        && !row.comment().isEmpty())
                .collect(Collectors.toMap(SlurmRow::user, row -> ". " + row.comment(), (first, _) -> first));
    }

    private Unrecorded describe(JobPart part, Map<String, Integer> positions, Map<String, String> held) {
        JobRecord record = part.record();
        String id = record.labels().slurmJob();
        JobResult result = record.result();
        JobState state = result != null ? result.state() : record.isQueued() ? JobState.QUEUED : JobState.RUNNING;
        return new Unrecorded(
                new JobStatus(
                        new Job(List.of(part), List.of()),
                        state,
                        JobStatus.Progress.NONE,
                        List.of(),
                        result,
                        result != null),
                positions.getOrDefault(id, 0),
                Optional.ofNullable(rows().get(id))
                        .filter(_ -> record.isQueued())
                        .filter(row -> !row.reason().isEmpty())
                        .map(row -> row.reason()
                                + (FOR_GPUS.contains(row.reason()) ? held.getOrDefault(row.user(), "") : ""))
                        .orElse(""));
    }

    /** Slurm also lists some of the submissions that it has refused. */
    private static boolean wasRefused(SlurmRow row) {
        return row.status().state().equals("FAILED")
                && row.nodes().isEmpty()
                && !Objects.requireNonNullElse(row.status().end(), Instant.MAX)
                        .isAfter(row.status().submitted().plusSeconds(1));
    }

    /** A job that has just ended counts as running until its record, which has the cause, has had time to arrive. */
    private @Nullable JobResult result(SlurmRow row) {
        SlurmStatus status = row.status();
        Instant end = Objects.requireNonNullElse(status.end(), status.submitted());
        // Slurm's times are rounded down.
        JobResult unknown = JobResult.unknown(end, end.plusSeconds(1));
        if (!status.isOver()
                || (isOwn(row)
                        && !row.nodes().isEmpty()
                        && Duration.between(end, snapshot().time()).abs().compareTo(RECORD_DELAY) < 0)) {
            return null;
        }
        if (status.state().equals(SlurmHistory.NEVER_STARTED)) {
            // Somebody may also have cancelled it with scancel, so "rerun failed" must leave it alone.
            return unknown.because(JobResult.Cause.NOT_STARTED, JobState.STOPPED);
        }
        // After a failed prolog, Slurm lists the job as cancelled on its node.
        boolean hasFailedToStart = row.nodes().isEmpty()
                ? status.state().equals("FAILED")
                : hasNeverStarted(row.id()) && status.state().matches("CANCELLED|FAILED");
        return hasFailedToStart
                ? unknown.because(JobResult.Cause.NOT_STARTED, JobState.FAILED)
                : SlurmResult.of(status, unknown);
    }

    private static boolean isOwn(SlurmRow row) {
        return row.comment().startsWith(COMMENT);
    }

    /** Slurm forgets a job before its rerun, so its list has the links of all jobs in it. */
    private JobLabels.Stored stored(SlurmRow row) {
        if (reruns == null) {
            reruns = rows().values().stream()
                    .filter(SlurmLookup::isOwn)
                    .collect(Collectors.toMap(
                            each -> each.user() + each.comment(),
                            each -> JobPart.slurmId(each.id()),
                            (_, later) -> later));
        }
        return new JobLabels.Stored(
                "",
                true,
                row.comment().substring(COMMENT.length()),
                reruns.getOrDefault(row.user() + COMMENT + JobPart.slurmId(row.id()), rerunAs(row.id())),
                row.script().contains(SWEEP)
                        ? row.script().substring(row.script().lastIndexOf(SWEEP) + SWEEP.length())
                        : "");
    }

    private JobPart toPart(SlurmRow row) {
        SlurmStatus status = row.status();
        boolean hasStarted = !status.isWaiting() && !row.nodes().isEmpty();
        JobLabels labels = new JobLabels(
                isOwn(row) ? JobLabels.Starter.DETACHED : JobLabels.Starter.SLURM,
                row.user(),
                false,
                status.name(),
                status.name(),
                row.id(),
                null,
                row.gpus(),
                "slurm-" + row.id(),
                isOwn(row) ? stored(row) : null,
                isOwn(row) ? new JobOptions(row.timeLimit(), 1) : JobOptions.NONE);
        JobRecord record = new JobRecord(
                JobPart.slurmNumber(row.id()),
                labels,
                status.submitted(),
                hasStarted ? Objects.requireNonNullElse(status.start(), status.submitted()) : null,
                List.of(),
                JobRecord.Processes.NONE,
                result(row),
                JobSummary.UNKNOWN,
                null,
                JobFindings.NONE);
        return new JobPart(
                JobPart.SLURM,
                hasStarted ? row.nodes() : "slurm",
                record,
                snapshot().time());
    }
}
