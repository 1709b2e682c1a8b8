package org.corelink.job.local;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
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
import org.corelink.job.JobState;
import org.corelink.job.JobSummary;
import org.corelink.job.NodeJobs;
import org.corelink.job.local.JobJournal.Header;
import org.corelink.job.local.JobJournal.ServerState;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.machine.PreviousBoot;
import org.corelink.node.usage.ExitReason;
import org.jspecify.annotations.Nullable;

/** This node's running jobs and all records. It decides what is stored when. One thread at a time. */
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

    private static final long MIN_SKIPPED = 10_000;
    private static final long MAX_SKIPPED = 10_000_000;

    final JobNumbers numbers = new JobNumbers();

    private final TrustedTime trustedTime;
    /** The unfinished jobs of the last server's queue, until the new one takes them. */
    private final List<JournalEntry> runJobs = new ArrayList<>();

    private final JobJournal journal;
    private final String boot;
    private final NodeJobs records = new NodeJobs();
    private final Set<OpenJob> open = new LinkedHashSet<>();

    private final Map<Long, OpenJob> byNumber = new HashMap<>();
    private final Map<RunningProcess, OpenJob> byRunProcess = new HashMap<>();
    private final Map<OpenJob, Checkpoint> restored = new HashMap<>();

    /** Jobs of an earlier boot, until it is known how that ended. */
    private final List<JournalEntry> interrupted = new ArrayList<>();

    private final Header loaded;
    private final long started;
    private long flushed;

    /** The latest end of a record that was removed. */
    private Instant trimmed = Instant.EPOCH;

    JobBook(JobJournal journal, String boot, Tick now) {
        this.boot = boot;
        this.journal = journal;
        started = now.seconds();
        Map<Long, JournalEntry> unfinished = new TreeMap<>();
        loaded = journal.load(entry -> load(entry, unfinished));
        trustedTime = new TrustedTime(loaded.trustedTime(), now);
        numbers.skipTo(loaded.lastNumber());
        unfinished.values().forEach(entry -> restore(entry, now));
        if (loaded.server() == ServerState.HOST_STOPPED && loaded.time().isBefore(now.at(Duration.ZERO))) {
            records.select(job -> isStoppedByShutdown(job, loaded.time()))
                    .forEach(job -> end(job.ended(afterReboot(job, now))));
        }
    }

    private boolean load(JournalEntry entry, Map<Long, JournalEntry> unfinished) {
        long number = entry.job().number();
        numbers.skipTo(number);
        JobRecord ended = records.find(entry.job());
        JournalEntry known = ended == null ? unfinished.get(number) : new JournalEntry(ended, null);
        if (known != null && entry.isBehind(known)) {
            return false;
        }
        if (entry.job().isOver()) {
            unfinished.remove(number);
            records.put(entry.job());
            records.trim(MAX_RECORDS, Instant.MIN);
        } else {
            unfinished.put(number, entry);
        }
        return true;
    }

    private void restore(JournalEntry entry, Tick now) {
        Checkpoint checkpoint = Objects.requireNonNull(entry.checkpoint());
        StoredRequest stored = checkpoint.stored();
        if (checkpoint.boot().equals(boot) || (entry.job().isQueued() && stored != null && stored.runner() == null)) {
            if (!entry.job().isQueued()) {
                restored.put(open(entry), checkpoint);
            }
            if (entry.job().labels().starter().isRun() && !entry.job().labels().isHandedToSlurm()) {
                runJobs.add(entry);
            }
            records.put(entry.job());
        } else if (entry.job().isQueued() && checkpoint.killed() != null) {
            end(entry.job()
                    .ended(JobResult.unknown(checkpoint.killed(), now.time())
                            .because(JobResult.Cause.CANCELLED, JobState.STOPPED)));
        } else if (checkpoint.mayBeOver()) {
            end(entry.job().ended(JobResult.unknown(lastAlive(entry), now.time())));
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
    private Instant lastAlive(JournalEntry entry) {
        Instant own = Objects.requireNonNull(entry.checkpoint()).time();
        return entry.job().isQueued() && loaded.time().isAfter(own) ? loaded.time() : own;
    }

    /** The server can have seen an exit in its last second. */
    private static JobResult afterShutdown(JournalEntry entry, JobResult unknown) {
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
        return records.unfinished() > 0
                || !records.select(job -> isStoppedByShutdown(job, now.time())).isEmpty();
    }

    /** Ends the jobs of the previous boot. {@code previous} is null until its end is known. */
    void endInterrupted(@Nullable PreviousBoot previous, Tick now) {
        if (previous != null || now.seconds() - started > BOOT_TIMEOUT_SECONDS) {
            for (JournalEntry entry : interrupted) {
                JobResult unknown = JobResult.unknown(lastAlive(entry), now.time());
                end(entry.job().ended(unknown.because(previous == null ? PreviousBoot.End.UNKNOWN : previous.end())));
            }
            interrupted.clear();
        }
    }

    /** After a restore, they may have ended in any way between the backup and the end of their boot. */
    void endInterruptedAsUnknown(Tick now) {
        interrupted.forEach(entry -> end(entry.job().ended(JobResult.unknown(lastAlive(entry), now.time()))));
        interrupted.clear();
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

    List<JournalEntry> takeRunJobs() {
        List<JournalEntry> taken = List.copyOf(runJobs);
        runJobs.clear();
        return taken;
    }

    /** Begins to follow a job that has started. */
    OpenJob open(JournalEntry entry) {
        OpenJob job = new OpenJob(entry.job(), Objects.requireNonNull(entry.checkpoint()));
        addOpen(job);
        return job;
    }

    List<OpenJob> open() {
        return List.copyOf(open);
    }

    /** A job that nobody sees until it is {@linkplain #publish published}. */
    OpenJob create(JobLabels labels, Instant submitted, @Nullable JobCommand command, Tick now) {
        JobRecord record = new JobRecord(
                numbers.next(),
                labels,
                submitted,
                null,
                List.of(),
                JobRecord.Processes.NONE,
                null,
                JobSummary.UNKNOWN,
                command);
        OpenJob job = new OpenJob(record, Checkpoint.of(boot, now.time()));
        addOpen(job);
        return job;
    }

    private void addOpen(OpenJob job) {
        open.add(job);
        byNumber.put(job.number(), job);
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
                numbers.next(),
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
        OpenJob job = new OpenJob(record, Checkpoint.of(boot, lastAlive));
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
        show(now);
    }

    /** Lists a running job without storing it. */
    void show(JobRecord now) {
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

    private JournalEntry entry(OpenJob job) {
        return new JournalEntry(job.toRecord(), job.checkpoint(boot));
    }

    void end(OpenJob job, JobResult result) {
        open.remove(job);
        byNumber.remove(job.number());
        byRunProcess.remove(job.runProcess());
        end(job.toRecord().ended(result));
    }

    /** Adds or replaces the record of a job that is over. */
    void end(JobRecord job) {
        records.put(job);
        journal.add(new JournalEntry(job, null));
    }

    /** Whether {@link #checkpoint} is due. */
    boolean isCheckpointDue(Tick now) {
        long age = now.seconds() - flushed;
        return age
                >= (journal.isFailing()
                        ? RETRY_SECONDS
                        : records.unfinished() > 0 ? CHECKPOINT_SECONDS : EXPIRY_SECONDS);
    }

    /** Lets old records expire, and has the next write store the running jobs and the server's state. */
    void checkpoint(Tick now, ServerState server) {
        flushed = now.seconds();
        Instant trusted = trustedTime.at(now);
        Instant expired = trusted.minus(KEPT);
        trimmed = records.trim(MAX_RECORDS, journal.reachesBackTo(expired) ? expired : Instant.MIN)
                .filter(trusted::isAfter)
                .orElse(trimmed);
        List<JournalEntry> running = Stream.concat(
                        interrupted.stream(), open.stream().map(this::entry))
                .toList();
        // Until the jobs of the previous boot have their result, its end must stay known.
        Header header =
                new Header(numbers.last(), interrupted.isEmpty() ? server : ServerState.RUNNING, now.time(), trusted);
        journal.prepare(new JobJournal.Snapshot(header, running, trimmed.isAfter(expired) ? trimmed : expired));
    }

    /** The jobs since a backup are unknown, so this leaves out more IDs than a node can have used. */
    void skipNumbersSinceBackup(Tick now) {
        long seconds = loaded.equals(Header.NONE)
                ? 0
                : Duration.between(loaded.time(), now.time()).toSeconds();
        numbers.skipTo(numbers.last() + MIN_SKIPPED + Math.clamp(seconds, 0, MAX_SKIPPED));
    }
}
