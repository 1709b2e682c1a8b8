package org.corelink.job.local;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.corelink.job.Exit;
import org.corelink.job.JobLabels;
import org.corelink.job.JobRecord;
import org.corelink.job.JobRecord.JobCommand;
import org.corelink.job.JobResult;
import org.corelink.job.JobSummary;
import org.corelink.job.NodeJobs;
import org.corelink.job.local.JobJournal.Entry;
import org.corelink.job.local.JobJournal.Header;
import org.corelink.job.local.JobJournal.ServerState;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.machine.PreviousBoot;
import org.corelink.node.usage.ExitReason;
import org.jspecify.annotations.Nullable;

/** This node's open jobs and records. It gives out their numbers, and decides what is stored when. One thread at a time. */
final class JobBook {
    static final int MAX_RECORDS = 20_000;
    static final Duration KEPT = Duration.ofDays(30);

    /** How exactly the time of a power cut is known. */
    private static final long CHECKPOINT_SECONDS = 60;

    private static final long RETRY_SECONDS = 5;
    private static final long EXPIRY_SECONDS = 3_600;

    /** How long the cause of a reboot can take to be found. */
    private static final long BOOT_TIMEOUT_SECONDS = 120;

    /** A shutdown stops jobs and the server at about the same time. */
    private static final Duration SHUTDOWN = Duration.ofSeconds(20);

    /** SIGHUP and SIGTERM, also as a shell reports them. */
    private static final Set<ExitReason> SHUTDOWN_EXITS = Set.of(
            new ExitReason.Signal(1), new ExitReason.Signal(15), new ExitReason.Code(129), new ExitReason.Code(143));

    private final JobJournal journal;
    private final String boot;
    private final NodeJobs records = new NodeJobs();
    private final Set<OpenJob> open = new LinkedHashSet<>();
    /** The open jobs without those that {@link #setWaiting wait}. */
    private final Set<OpenJob> active = new LinkedHashSet<>();

    private final Map<Long, OpenJob> byNumber = new HashMap<>();
    private final Map<RunningProcess, OpenJob> byRunProcess = new HashMap<>();
    private final Map<OpenJob, Checkpoint> restored = new HashMap<>();

    /** Jobs of an earlier boot, until it is known how that ended. */
    private final List<Entry> interrupted = new ArrayList<>();

    private final Header loaded;
    private final long started;
    private long lastNumber;
    private long flushed;

    /** The latest end of a record that was removed. */
    private Instant trimmed = Instant.EPOCH;

    JobBook(Path data, String boot, Tick now) {
        this.boot = boot;
        journal = new JobJournal(data);
        started = now.seconds();
        Map<Long, Entry> unfinished = new TreeMap<>();
        loaded = journal.load(entry -> load(entry, unfinished, now));
        lastNumber = Math.max(lastNumber, loaded.lastNumber());
        unfinished.values().forEach(entry -> restore(entry, now));
        if (loaded.server() == ServerState.HOST_STOPPED && loaded.time().isBefore(now.at(Duration.ZERO))) {
            records.select(job -> isStoppedByShutdown(job, loaded.time()))
                    .forEach(job -> end(job.ended(afterReboot(job, now))));
        }
    }

    private void load(Entry entry, Map<Long, Entry> unfinished, Tick now) {
        JobRecord known = records.find(entry.job());
        lastNumber = Math.max(lastNumber, entry.job().number());
        if (entry.job().isOver()) {
            unfinished.remove(entry.job().number());
            records.put(entry.job());
            records.trim(MAX_RECORDS, now.time().minus(KEPT));
        } else if (known == null) {
            // After a crash between two writes, "current" is older than the last line of the day.
            unfinished.merge(
                    entry.job().number(),
                    entry,
                    (earlier, later) -> later.job().isQueued() && !earlier.job().isQueued() ? earlier : later);
        }
    }

    private void restore(Entry entry, Tick now) {
        Checkpoint checkpoint = Objects.requireNonNull(entry.checkpoint());
        StoredRequest stored = checkpoint.stored();
        if (checkpoint.boot().equals(boot) || (entry.job().isQueued() && stored != null && stored.runner() == null)) {
            OpenJob job = new OpenJob(entry.job(), checkpoint);
            addOpen(job);
            restored.put(job, checkpoint);
            records.put(entry.job());
        } else if (loaded.server() == ServerState.RUNNING) {
            interrupted.add(entry);
        } else {
            // If only the server was stopped, the job may have ended long before the reboot.
            JobResult unknown = JobResult.unknown(lastAlive(entry), now.time());
            end(entry.job()
                    .ended(
                            loaded.server() == ServerState.HOST_STOPPED
                                            || entry.job().isQueued()
                                    ? afterShutdown(entry, unknown)
                                    : unknown));
        }
    }

    /** Queued jobs have no checkpoints of their own. */
    private Instant lastAlive(Entry entry) {
        Instant own = Objects.requireNonNull(entry.checkpoint()).time();
        return entry.job().isQueued() && loaded.time().isAfter(own) ? loaded.time() : own;
    }

    /** The server can have seen an exit in its last second. */
    private static JobResult afterShutdown(Entry entry, JobResult unknown) {
        Checkpoint checkpoint = Objects.requireNonNull(entry.checkpoint());
        Exit exit = checkpoint.launchers().isEmpty() ? checkpoint.exit() : null;
        JobResult seen = exit == null ? unknown : JobResult.of(exit, unknown.time(), unknown.noticed());
        return seen.exit() == null || SHUTDOWN_EXITS.contains(seen.exit())
                ? seen.because(PreviousBoot.End.SHUTDOWN)
                : seen;
    }

    private static boolean isStoppedByShutdown(JobRecord job, Instant shutdown) {
        JobResult result = job.result();
        if (result == null || !result.time().isAfter(shutdown.minus(SHUTDOWN))) {
            return false;
        }
        if (result.cause() == JobResult.Cause.RUNNER_LOST) {
            return true;
        }
        return result.cause() == JobResult.Cause.CANCELLED
                ? result.source() == JobResult.Source.KERNEL
                : result.cause() == JobResult.Cause.EXIT
                        && result.exit() != null
                        && SHUTDOWN_EXITS.contains(result.exit());
    }

    private static JobResult afterReboot(JobRecord job, Tick now) {
        JobResult result = Objects.requireNonNull(job.result());
        return new JobResult(result.state(), result.cause(), result.exit(), result.source(), result.time(), now.time())
                .because(PreviousBoot.End.SHUTDOWN);
    }

    /** Whether a shutdown of the host would change the result of any job. */
    boolean mayBeInterrupted(Tick now) {
        return !open.isEmpty()
                || !records.select(job -> isStoppedByShutdown(job, now.time())).isEmpty();
    }

    /** Ends the jobs of the previous boot. {@code previous} is null until its end is known. */
    void endInterrupted(@Nullable PreviousBoot previous, Tick now) {
        if (previous != null || now.seconds() - started > BOOT_TIMEOUT_SECONDS) {
            for (Entry entry : interrupted) {
                JobResult unknown = JobResult.unknown(lastAlive(entry), now.time());
                end(entry.job().ended(unknown.because(previous == null ? PreviousBoot.End.UNKNOWN : previous.end())));
            }
            interrupted.clear();
        }
    }

    /** When the latest finished or interrupted record of this Slurm job ends. */
    Optional<Instant> endOfSlurmJob(String id) {
        Predicate<JobRecord> matches =
                job -> job.labels().isSlurmJob() && job.labels().slurmJob().equals(id);
        return Stream.concat(
                        interrupted.stream()
                                .filter(entry -> matches.test(entry.job()))
                                .map(this::lastAlive),
                        records.select(matches.and(JobRecord::isOver)).stream()
                                .map(job -> Objects.requireNonNull(job.result()).time()))
                .max(Instant::compareTo);
    }

    NodeJobs records() {
        return records;
    }

    /** The open jobs of the last run of the server. */
    Map<OpenJob, Checkpoint> restored() {
        return restored;
    }

    List<OpenJob> open() {
        return List.copyOf(open);
    }

    /** The open jobs that need a look every second. */
    List<OpenJob> active() {
        return List.copyOf(active);
    }

    /** A queued job needs none while its command is connected, which proves that it's alive. Returns whether that is a change. */
    boolean setWaiting(OpenJob job, boolean isWaiting) {
        return isWaiting ? active.remove(job) : active.add(job);
    }

    /** A job that nobody sees until it is {@linkplain #publish published}. */
    OpenJob create(
            JobLabels labels,
            Instant submitted,
            @Nullable JobCommand command,
            @Nullable RunningProcess runProcess,
            @Nullable RunningProcess wrapper,
            Tick now) {
        return create(nextNumber(), labels, submitted, command, Checkpoint.of(boot, now.time(), runProcess, wrapper));
    }

    /** The same for a job with a file. */
    OpenJob create(StoredJob job, Tick now) {
        return create(
                job.number(),
                job.labels(),
                now.at(job.since()),
                job.command(),
                Checkpoint.of(boot, now.time(), job.request()));
    }

    private OpenJob create(
            long number, JobLabels labels, Instant submitted, @Nullable JobCommand command, Checkpoint checkpoint) {
        JobRecord record = new JobRecord(
                number,
                labels,
                submitted,
                null,
                List.of(),
                JobRecord.Processes.NONE,
                null,
                JobSummary.UNKNOWN,
                command);
        OpenJob job = new OpenJob(record, checkpoint);
        addOpen(job);
        return job;
    }

    long nextNumber() {
        return ++lastNumber;
    }

    private void addOpen(OpenJob job) {
        open.add(job);
        byNumber.put(job.number(), job);
        if (!job.isOnlyStored()) {
            active.add(job);
        }
        if (job.runProcess() != null) {
            byRunProcess.put(job.runProcess(), job);
        }
    }

    /** See {@link OpenJob#claim}. */
    void claim(OpenJob job, RunningProcess process, RunningProcess supervisor) {
        job.claim(process, supervisor);
        addOpen(job);
    }

    Optional<OpenJob> ofNumber(long number) {
        return Optional.ofNullable(byNumber.get(number));
    }

    /** The open job of this {@code corelink run}. */
    Optional<OpenJob> ofRun(RunningProcess process) {
        return Optional.ofNullable(byRunProcess.get(process));
    }

    /** Numbers a record of an earlier release. Returns its open job; null if it is over, or already known. */
    @Nullable
    OpenJob adopt(JobRecord former, Instant lastAlive) {
        if (!records.select(
                        job -> job.labels().formerId().equals(former.labels().formerId()))
                .isEmpty()) {
            return null;
        }
        JobRecord record = new JobRecord(
                ++lastNumber,
                former.labels(),
                former.submitted(),
                former.start(),
                former.gpus(),
                former.processes(),
                former.result(),
                former.summary(),
                null);
        if (record.isOver()) {
            end(record);
            return null;
        }
        OpenJob job = new OpenJob(record, Checkpoint.of(boot, lastAlive, null, null));
        addOpen(job);
        publish(job);
        return job;
    }

    /** Makes changes visible. Measurements alone are none, or each job would cause cluster traffic all the time. */
    void publish(OpenJob job) {
        JobRecord now = job.toRecord();
        JobRecord before = records.find(now);
        if (before == null
                || !Objects.equals(before.start(), now.start())
                || !before.labels().equals(now.labels())
                || !before.findings().equals(now.findings())) {
            save(job);
        }
        records.put(new JobRecord(
                now.number(),
                now.labels(),
                now.submitted(),
                now.start(),
                now.gpus(),
                now.processes(),
                null,
                JobSummary.UNKNOWN,
                now.command(),
                now.findings()));
    }

    void save(OpenJob job) {
        journal.add(entry(job));
    }

    private Entry entry(OpenJob job) {
        return new Entry(job.toRecord(), job.checkpoint(boot));
    }

    void end(OpenJob job, JobResult result) {
        open.remove(job);
        active.remove(job);
        byNumber.remove(job.number());
        byRunProcess.remove(job.runProcess());
        end(job.toRecord().ended(result));
    }

    /** Adds or replaces the record of a job that is over. */
    void end(JobRecord job) {
        records.put(job);
        journal.add(new Entry(job, null));
    }

    /** See {@link JobJournal#flush(long, Instant)}. Any thread. */
    boolean flushOnly(long number, Tick now) {
        return journal.flush(number, now.time());
    }

    /** Whether the job would be there after a crash. Any thread. */
    boolean isOnDisk(long number) {
        return journal.isOnDisk(number);
    }

    boolean isFlushDue(Tick now) {
        long age = now.seconds() - flushed;
        if (journal.isFailing()) {
            return age >= RETRY_SECONDS;
        }
        return journal.hasUnsaved() || (!open.isEmpty() && age >= CHECKPOINT_SECONDS) || age >= EXPIRY_SECONDS;
    }

    /** Prepares a write. Running the result waits for the disk, so do that without a lock. */
    Runnable flush(Tick now, ServerState server) {
        flushed = now.seconds();
        Instant expired = now.time().minus(KEPT);
        trimmed = records.trim(MAX_RECORDS, expired).orElse(trimmed);
        List<Entry> running = Stream.concat(
                        interrupted.stream(),
                        active.stream().filter(job -> !job.isQueued()).map(this::entry))
                .toList();
        // Until the jobs of the previous boot have their result, its end must stay known.
        Header header = new Header(lastNumber, interrupted.isEmpty() ? server : ServerState.RUNNING, now.time());
        Instant oldest = Stream.concat(
                        Stream.of(trimmed.isAfter(expired) ? trimmed : expired),
                        open.stream().filter(OpenJob::isQueued).map(OpenJob::submitted))
                .min(Comparator.naturalOrder())
                .orElseThrow();
        journal.prepare(new JobJournal.Snapshot(header, running, oldest));
        return journal::flush;
    }
}
