package org.corelink.job.run;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.corelink.auth.access.AuditLog;
import org.corelink.auth.access.AuditLog.AuditEvent;
import org.corelink.cluster.search.Query;
import org.corelink.cluster.search.Query.QueryResult;
import org.corelink.job.JobResult.Cause;
import org.corelink.job.JobState;
import org.corelink.job.local.JobRecorder;
import org.corelink.job.local.StoredJob;
import org.corelink.job.local.StoredJobs;
import org.corelink.job.local.StoredRequest;
import org.corelink.job.local.SystemState;
import org.corelink.job.queue.GpuRequest;
import org.corelink.job.queue.GpuSearch;
import org.corelink.job.queue.Lease;
import org.corelink.job.queue.ReservationBook;
import org.corelink.job.queue.Ticket;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.linux.Uptime;
import org.corelink.shared.Impure;
import org.corelink.shared.text.PeriodEnd;
import org.corelink.ui.terminal.CommandException;

/**
 * The queued jobs that have a file instead of a process. Thread-safe.
 *
 * <p>When a job's turn has come, the book keeps GPUs for it, and its runner is told. The runner creates a process, which claims them. Only
 * then is the job recorded as started, so a crash of either side before that leaves it queued.
 */
@Impure
final class DetachedQueue {
    /** How long a runner can keep others waiting, as when its file server hangs. It can still claim GPUs that are free later. */
    private static final Duration CLAIM_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration AFTER_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration RETRY = Duration.ofSeconds(5);

    /** For this long after a boot, jobs that were queued before also wait for their directories. */
    private static final Duration BOOTING = Duration.ofMinutes(10);

    final Runners runners;
    final PauseGate pauses = new PauseGate();

    private final JobRecorder recorder;
    private final StoredJobs records;
    private final RunMessages messages;
    private final ReservationBook book;
    private final AuditLog audit;
    private final RunQueue.Node node;
    private final Runnable wake;
    private final Map<Long, QueuedJob> jobs = new LinkedHashMap<>();

    /** The runners that a thread is asking systemd for. */
    private final Set<Runner> restarting = ConcurrentHashMap.newKeySet();

    private boolean isUnpublished;

    /** {@code wake} makes the queue's thread call {@link #callRunners}. */
    DetachedQueue(
            JobRecorder recorder,
            RunMessages messages,
            AuditLog audit,
            RunQueue.Node node,
            Runners runners,
            Runnable wake) {
        this.recorder = recorder;
        this.messages = messages;
        this.audit = audit;
        this.node = node;
        this.runners = runners;
        this.wake = wake;
        records = recorder.stored();
        book = messages.book();
    }

    /** Takes over the jobs of the last server, and returns their requests for the book. */
    synchronized List<GpuRequest> restore() {
        Map<String, QueryResult> searches = new HashMap<>();
        for (StoredJob stored : records.queued()) {
            switch (searches.computeIfAbsent(stored.request().search(), Query::parse)) {
                case QueryResult.Understood(Query query) ->
                    put(stored, new GpuSearch(query, stored.labels().user(), messages.view())).isAccepted = true;
                case QueryResult.Misunderstood(String message, int _) ->
                    records.end(
                            stored.number(),
                            JobState.FAILED,
                            Cause.NOT_STARTED,
                            "Its search is no longer valid. " + message);
            }
        }
        return jobs.values().stream().map(job -> job.request).toList();
    }

    /** Gives the job its place. It doesn't start until it's {@linkplain #accept accepted}. */
    synchronized QueuedJob add(StoredJob stored, GpuSearch search) throws CommandException {
        Optional<String> full = messages.fullFor(stored.labels().user());
        if (full.isPresent()) {
            throw new CommandException(CommandException.NONE_FREE, full.get());
        }
        QueuedJob job = put(stored, search);
        book.add(job.request);
        return job;
    }

    private QueuedJob put(StoredJob stored, GpuSearch search) {
        QueuedJob job = new QueuedJob(
                stored, runners.of(stored.request().uid(), stored.request().runner()), pauses.around(search));
        jobs.put(job.number(), job);
        job.runner.addQueued(1);
        return job;
    }

    synchronized void accept(QueuedJob job) {
        job.isAccepted = true;
        callRunners();
        // A loop submits dozens of jobs between two ticks.
        isUnpublished = jobs.size() > 1;
        if (!isUnpublished) {
            node.publish().run();
            wake.run();
        }
    }

    boolean isDue(QueuedJob job) {
        return book.due().contains(job);
    }

    /** The user's queued jobs that were submitted with another version of this one's script. */
    synchronized long countOutdatedBy(StoredRequest newest) {
        return jobs.values().stream()
                .map(job -> job.stored.request())
                .filter(other -> other.uid() == newest.uid()
                        && other.script().equals(newest.script())
                        && !other.checksum().equals(newest.checksum()))
                .count();
    }

    /** Takes the job out of the queue, and ends its record if it has one. Returns false if it has left the queue before. */
    synchronized boolean end(QueuedJob job, JobState state, Cause cause, String note) {
        boolean wasQueued = remove(job);
        if (wasQueued) {
            records.end(job.number(), state, cause, note);
        }
        return wasQueued;
    }

    private boolean remove(QueuedJob job) {
        if (!jobs.remove(job.number(), job)) {
            return false;
        }
        book.remove(job);
        job.runner.addQueued(-1);
        job.left.countDown();
        node.publish().run();
        wake.run();
        return true;
    }

    /** Cancels those that are queued here, and returns their numbers. The caller must store the records. */
    synchronized List<Long> cancel(Collection<Long> numbers) {
        List<QueuedJob> found = numbers.stream()
                .distinct()
                .map(jobs::get)
                .filter(Objects::nonNull)
                .toList();
        found.forEach(job -> end(job, JobState.STOPPED, Cause.CANCELLED, ""));
        return found.stream().map(QueuedJob::number).toList();
    }

    /** Cancels a job for its owner, who is about to submit it again. Returns whether it was queued. */
    boolean withdraw(long number, RunningProcess client, String file) {
        Optional<QueuedJob> job =
                find(number, client, file).filter(found -> end(found, JobState.STOPPED, Cause.CANCELLED, ""));
        job.map(found -> found.stored.labels())
                .ifPresent(labels -> audit.record(AuditEvent.of("kill-job", "", labels.user())
                        .with("pid", "n/a")
                        .with("owner", labels.user())
                        .with("program", labels.program())
                        .with("signal", "n/a")
                        .with("result", "cancelled")
                        .with("job", messages.id(number))));
        recorder.store();
        return job.isPresent();
    }

    synchronized Optional<QueuedJob> find(long number, RunningProcess client, String file) {
        return Optional.ofNullable(jobs.get(number)).filter(job -> job.isAccepted && job.isNamedBy(client, file));
    }

    void connect(RunningProcess process, Runner.Connection connection) {
        runners.connect(process, connection);
        wake.run();
    }

    /** Tells the runners whose turn it is. */
    synchronized void callRunners() {
        for (Ticket.Job due : book.due()) {
            QueuedJob job = (QueuedJob) due;
            Runner.Connection connection = job.runner.connection();
            if (job.isAccepted
                    && job.left.getCount() > 0
                    && job.isAvailable()
                    && connection != null
                    && !connection.equals(job.calledOn)) {
                job.calledOn = connection;
                job.calledNanos = System.nanoTime();
                boolean isBooting =
                        job.stored.since().isNegative() && Uptime.now().compareTo(BOOTING) < 0;
                job.runner.send("start " + job.number() + (isBooting ? " yes " : " no ") + job.file());
            }
        }
    }

    /** Starts the job in this process, and returns the response; empty if it has to wait after all. Blocks. */
    Optional<String> claim(
            QueuedJob job, RunningProcess process, RunningProcess supervisor, String program, String note)
            throws InterruptedException {
        // A shutdown frees GPUs by killing jobs, and would kill the next ones too.
        if (SystemState.read() == SystemState.STOPPING) {
            postpone(job, "");
            return Optional.empty();
        }
        // A job that Slurm has just started on these GPUs is unknown until it is asked.
        node.renewJobs().run();
        synchronized (this) {
            job.calledOn = null;
            if (job.isOverdue) {
                endPause(job);
                records.annotate(job.number(), "");
            }
            Optional<Lease> lease =
                    jobs.containsKey(job.number()) ? book.claim(job.request, process) : Optional.empty();
            lease.ifPresent(granted -> {
                records.start(
                        job.number(), process, supervisor, granted.reservation().gpus(), note);
                pauses.onStart(job.request.user(), granted.reservation().gpus(), job.number());
                audit.record(RunQueue.auditEvent(granted));
                remove(job);
            });
            return lease.map(granted -> messages.start(job.number(), program, granted, false, false));
        }
    }

    /** The same response again, if the last server has stopped after it started the job in this process. */
    Optional<String> repeatClaim(long number, RunningProcess process, String program) {
        return book.lease(process)
                .filter(_ -> recorder.isOpen(process) && !recorder.isKilled(process))
                .map(lease -> messages.start(number, program, lease, false, false));
    }

    /** Lets others go first for a moment. The user's jobs from the same directory would fare no better, and must stay in order. */
    synchronized void postpone(QueuedJob job, String note) {
        postpone(job, RETRY, note);
    }

    private void postpone(QueuedJob job, Duration time, String note) {
        inSameDirectory(job).forEach(other -> other.postpone(time));
        records.annotate(job.number(), note);
        wake.run();
    }

    /** Ends a job that its runner can't start. */
    synchronized void skip(QueuedJob job, JobState state, Cause cause, String note) {
        end(job, state, cause, note);
        if (job.isOverdue) {
            endPause(job);
        }
    }

    /** The runner was only slow. Other users would take all GPUs that become free during its pause. */
    private void endPause(QueuedJob job) {
        inSameDirectory(job).forEach(QueuedJob::resume);
        wake.run();
    }

    private Stream<QueuedJob> inSameDirectory(QueuedJob job) {
        String directory = job.file().substring(0, job.file().lastIndexOf('/') + 1);
        return jobs.values().stream()
                .filter(other -> other.runner.equals(job.runner) && other.file().startsWith(directory));
    }

    /** Whether {@link #tick} has nothing to do. */
    boolean isIdle() {
        return runners.all().isEmpty();
    }

    /** Called once a second. */
    synchronized void tick() {
        if (isUnpublished) {
            isUnpublished = false;
            node.publish().run();
        }
        Instant now = Instant.now();
        jobs.values().stream()
                .filter(job ->
                        job.isAccepted && job.request.end() instanceof PeriodEnd.At(Instant end) && !end.isAfter(now))
                .toList()
                .forEach(job ->
                        end(job, JobState.STOPPED, Cause.CANCELLED, "No GPUs became free before the time of --until."));
        for (Ticket.Job due : book.due()) {
            QueuedJob job = (QueuedJob) due;
            if (job.calledOn != null && System.nanoTime() - job.calledNanos > CLAIM_TIMEOUT.toNanos()) {
                job.isOverdue = true;
                postpone(
                        job,
                        AFTER_TIMEOUT,
                        "Its runner is not responding. Its job file, log or script may be on a file server that"
                                + " hangs.");
            }
        }
        runners.all().forEach(this::review);
    }

    private void review(Runner runner) {
        boolean isConnected = runner.poll().isPresent();
        if (!runner.hasQueued()) {
            if (!records.hasRunning(runner.uid, runner.process)) {
                runners.retireIfUnused(runner);
            }
        } else if (!isConnected && runner.process == null) {
            restart(runner);
        } else if (!isConnected && !runner.process.isThere()) {
            jobsOf(runner)
                    .forEach(job ->
                            end(job, JobState.STOPPED, Cause.RUNNER_LOST, "To queue it again: corelink rerun lost"));
        }
    }

    private List<QueuedJob> jobsOf(Runner runner) {
        return jobs.values().stream()
                .filter(job -> job.isAccepted && job.runner.equals(runner))
                .toList();
    }

    private void restart(Runner runner) {
        List<QueuedJob> waiting = runners.failure(runner.uid).isPresent() ? List.of() : jobsOf(runner);
        if (waiting.isEmpty() || !restarting.add(runner)) {
            return;
        }
        Thread.ofPlatform().daemon().name("runner-start").start(() -> {
            try {
                boolean isStarted = runners.awaitUnit(
                                runner.uid, waiting.getFirst().request.user())
                        .isPresent();
                String note = isStarted ? "" : runners.failure(runner.uid).orElse("");
                waiting.forEach(job -> records.annotate(job.number(), note));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                restarting.remove(runner);
            }
        });
    }

    /** The runners connect to the next server. */
    void close() {
        runners.all().forEach(Runner::disconnect);
    }
}
