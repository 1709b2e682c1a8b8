package org.corelink.job.queue;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.corelink.job.JobFindings;
import org.corelink.job.JobLabels;
import org.corelink.job.JobRecord;
import org.corelink.job.JobRecord.JobCommand;
import org.corelink.job.JobResult;
import org.corelink.job.JobSummary;
import org.corelink.job.WaitReason;
import org.corelink.job.local.Checkpoint;
import org.corelink.job.local.JournalEntry;
import org.corelink.job.local.RunRequest;
import org.corelink.job.local.StoredRequest;
import org.corelink.job.queue.Phase.Obstacle;
import org.corelink.node.launcher.Launcher;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.reservation.Reservation;
import org.jspecify.annotations.Nullable;

/** A job in a {@link NodeQueue}, and its form in the journal. */
final class QueueJob {
    /** Negative for the lease of an earlier release, which has no record. */
    final long number;

    final JobCommand command;
    /** Null in the foreground. */
    final @Nullable StoredRequest stored;

    JobLabels labels;
    GpuRequest request;
    Instant submitted;
    Phase phase = Phase.READY;
    /** The process that has become its command. It can queue once more, as {@code exec corelink run} does. */
    @Nullable
    RunningProcess process;
    /** Whether the journal has or may have a line of it. */
    boolean isJournaled;
    /** What lists show while it's queued; null until it's stored. */
    @Nullable
    Shown shown;
    /** The submission that waits for its start, because of {@code --no-wait}. */
    @Nullable
    Call impatient;

    record Shown(WaitReason reason, String note) {
        static Shown of(WaitReason.Kind kind, String note) {
            return new Shown(WaitReason.of(kind), note);
        }
    }

    record Call(long id, Duration deadline) {}

    QueueJob(
            long number,
            JobLabels labels,
            JobCommand command,
            @Nullable StoredRequest stored,
            GpuRequest request,
            Instant submitted) {
        this.number = number;
        this.labels = labels;
        this.command = command;
        this.stored = stored;
        this.request = request.with(labels.options());
        this.submitted = submitted;
    }

    /** Whether it's a detached job whose submission isn't stored yet. A runner that got it now could claim it after a refusal and a crash. */
    boolean isBeingSubmitted() {
        return stored != null && isJournaled && shown == null;
    }

    /** A job that was only found through its processes. */
    static QueueJob of(long number, Lease lease, Moment now) {
        Reservation held = lease.reservation();
        GpuRequest request = new GpuRequest(
                QueueClient.command(lease.process()),
                held.user(),
                held.purpose(),
                held.gpus().size(),
                _ -> true,
                null,
                lease.startedAfterBoot(),
                null);
        return new QueueJob(
                number,
                JobLabels.of(JobLabels.Starter.RUN, held.user(), held.purpose(), "", request.count()),
                new JobCommand("", "", ""),
                null,
                request,
                now.timeAt(request.since()));
    }

    /** A job that is over, while a change of its record is being stored. It has no client. */
    static QueueJob of(JobRecord record) {
        JobLabels labels = record.labels();
        return new QueueJob(
                record.number(),
                labels,
                new JobCommand("", "", ""),
                null,
                new GpuRequest(
                        QueueClient.runner(-1, null),
                        labels.user(),
                        labels.name(),
                        0,
                        _ -> false,
                        null,
                        Duration.ZERO,
                        null),
                record.submitted());
    }

    /** @param latest the latest uptime at which it can have been submitted, whatever the clock says */
    static QueueJob of(JournalEntry entry, GpuChoice choice, Duration latest, Moment now) {
        JobRecord record = entry.job();
        JobLabels labels = record.labels();
        Checkpoint checkpoint = Objects.requireNonNull(entry.checkpoint());
        StoredRequest stored = checkpoint.stored();
        Checkpoint.Grant grant = checkpoint.grant();
        Duration since = Duration.between(now.timeAt(Duration.ZERO), record.submitted());
        boolean isAhead = record.isQueued() && since.compareTo(latest) > 0;
        GpuRequest request = new GpuRequest(
                stored == null
                        ? QueueClient.command(Objects.requireNonNull(checkpoint.command()))
                        : QueueClient.runner(stored.uid(), stored.runner()),
                labels.user(),
                labels.name(),
                labels.requestedGpus(),
                choice,
                stored == null ? null : stored.end(),
                grant != null ? grant.since() : isAhead ? latest : since,
                stored == null ? checkpoint.wrapper() : null);
        QueueJob job = new QueueJob(
                record.number(),
                labels,
                Objects.requireNonNullElse(record.command(), new JobCommand("", "", "")),
                stored,
                request,
                isAhead ? now.timeAt(latest) : record.submitted());
        job.isJournaled = true;
        if (record.isQueued()) {
            job.shown = Shown.of(WaitReason.Kind.OTHER, "");
            job.phase = checkpoint.killed() == null ? Phase.READY : new Phase.Cancelled(checkpoint.killed());
        } else {
            job.process = checkpoint.command();
            job.phase = checkpoint.holder() == null || record.givenGpus().isEmpty()
                    ? new Phase.Released()
                    : new Phase.Running(lease(record, checkpoint));
        }
        return job;
    }

    private static Lease lease(JobRecord record, Checkpoint checkpoint) {
        Checkpoint.Grant grant = Objects.requireNonNullElse(
                checkpoint.grant(), new Checkpoint.Grant(List.of(), Duration.ZERO, null, null));
        return new Lease(
                Objects.requireNonNull(checkpoint.holder()),
                RunRequest.run(Objects.requireNonNull(checkpoint.command())),
                grant.parts(),
                grant.last(),
                new Reservation(
                        record.givenGpus(),
                        record.labels().user(),
                        grant.until(),
                        record.labels().name(),
                        null,
                        Reservation.Scheduler.CORELINK,
                        ""));
    }

    /** Lists sort by the time of the submission. It's computed from the uptime, and a sweep's jobs are closer than that is exact. */
    void placeBehind(QueueJob other) {
        request = request.behind(other.request);
        if (submitted.isBefore(other.submitted)) {
            submitted = other.submitted;
        }
    }

    int share() {
        return labels.options().share();
    }

    /** Only while it is {@link Phase.Holding}. */
    Lease lease() {
        return ((Phase.Holding) phase).lease();
    }

    QueueClient client() {
        return request.client();
    }

    @Nullable
    Obstacle obstacle() {
        return phase instanceof Phase.Waiting(Obstacle obstacle) ? obstacle : null;
    }

    /** Whether no process has been told to run it. */
    boolean isCancellable() {
        return process == null && (phase instanceof Phase.Queued || phase instanceof Phase.Starting);
    }

    boolean hasStarted() {
        return process != null || (phase instanceof Phase.Ended(JobRecord record) && record.start() != null);
    }

    /** Only the owner knows the name of a job's file. */
    boolean isNamedBy(long uid, String file) {
        return client().uid() == uid
                && (client().isCommand() ? file.isEmpty() : command.file().equals(file));
    }

    /** Jobs with the same key meet the same obstacle. They wait together, which keeps them in order. */
    List<Object> obstacleKey(boolean isSilent) {
        return isSilent || stored == null
                ? List.of(client(), parent(command.file()))
                : List.of(client(), parent(command.file()), parent(command.log()), command.directory(), stored.needs());
    }

    private static String parent(String file) {
        return file.substring(0, file.lastIndexOf('/') + 1);
    }

    /** {@code reason} is only for lists, and null for the journal. */
    JournalEntry queued(String boot, @Nullable Shown reason, Moment now) {
        return new JournalEntry(
                reason == null
                        ? record(null, List.of(), "", JobFindings.NONE)
                        : record(
                                null,
                                List.of(),
                                reason.note,
                                new JobFindings(null, null, List.of(), reason.reason, null)),
                new Checkpoint(
                        boot,
                        now.time(),
                        stored == null ? client().process() : null,
                        List.of(),
                        null,
                        null,
                        phase instanceof Phase.Cancelled(Instant time) ? time : null,
                        null,
                        request.wrapper(),
                        null,
                        stored,
                        null,
                        null,
                        false));
    }

    JournalEntry started(String boot, Lease lease, @Nullable RunningProcess supervisor, String note, Instant time) {
        RunningProcess holder = lease.process();
        return new JournalEntry(
                record(time, lease.reservation().gpus(), note, JobFindings.NONE),
                new Checkpoint(
                        boot,
                        time,
                        lease.firstProcess(),
                        List.of(Launcher.of(holder, Launcher.Evidence.CORELINK_RUN, Launcher.Kind.PLAIN)),
                        null,
                        null,
                        null,
                        null,
                        supervisor,
                        null,
                        stored,
                        holder,
                        new Checkpoint.Grant(
                                lease.parts(),
                                request.since(),
                                lease.last(),
                                lease.reservation().end()),
                        false));
    }

    JobRecord ended(JobResult result, String note) {
        return record(null, List.of(), note, JobFindings.NONE).ended(result);
    }

    private JobRecord record(@Nullable Instant start, List<Integer> gpus, String note, JobFindings findings) {
        return new JobRecord(
                number,
                labels,
                submitted,
                start,
                gpus.stream().map(JobRecord.GpuUse::unused).toList(),
                JobRecord.Processes.NONE,
                null,
                JobSummary.UNKNOWN,
                note.equals(command.note()) ? command : command.withNote(note),
                findings);
    }
}
