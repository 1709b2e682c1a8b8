package org.corelink.job.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.corelink.auth.access.AuditLog;
import org.corelink.auth.access.AuditLog.AuditEvent;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes;
import org.corelink.cluster.search.Query;
import org.corelink.cluster.search.Query.QueryResult;
import org.corelink.job.JobLabels;
import org.corelink.job.JobRecord;
import org.corelink.job.QueueOrder;
import org.corelink.job.cluster.JobTracker;
import org.corelink.job.local.JobRecorder;
import org.corelink.job.local.JournalEntry;
import org.corelink.job.local.StoredRequest;
import org.corelink.job.queue.FormerQueue;
import org.corelink.job.queue.GpuChoice;
import org.corelink.job.queue.GpuSearch;
import org.corelink.job.queue.HostPrograms;
import org.corelink.job.queue.Lease;
import org.corelink.job.queue.LeaseFile;
import org.corelink.job.queue.Moment;
import org.corelink.job.queue.NodeQueue;
import org.corelink.job.queue.QueueClient;
import org.corelink.job.queue.QueueClock;
import org.corelink.job.queue.QueueEffect;
import org.corelink.job.queue.QueueEffect.Outcome;
import org.corelink.job.queue.QueueEffect.Reply;
import org.corelink.job.queue.QueueEvent;
import org.corelink.job.queue.QueueSnapshot;
import org.corelink.job.queue.ReservationBook;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.nvml.LoadedLibrary;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.syscall.ProcessEnd;
import org.corelink.shared.Impure;
import org.corelink.shared.PrivateFile;
import org.corelink.shared.files.BlockingThreads;
import org.corelink.shared.files.TimedReads;
import org.corelink.ui.terminal.CommandException;
import org.jspecify.annotations.Nullable;

/** Connects the {@link NodeQueue} to this host: it carries out the queue's effects, and tells it what becomes of clients and processes. Thread-safe. */
@Impure
public final class QueueServer implements AutoCloseable {
    /** The file in a node's data directory by which {@code corelink restore} says that the journal is from a backup. */
    public static final String RESTORED = "restored";

    private static final Duration SAMPLE_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration POLL = Duration.ofMillis(200);

    final QueueThread thread;
    final Runners runners;
    final RunMessages messages;
    private final JobOutput output;
    final PauseGate pauses = new PauseGate();

    private final ExecutorService workers = BlockingThreads.onDemand("run-worker");
    private final ExecutorService writer = BlockingThreads.upTo(1, "run-journal");
    private final HostPrograms programs = new HostPrograms(Path.of("/"));
    private final NodeQueue queue;
    private final QueueConnections connections;
    private final ReservationBook book;
    private final JobRecorder recorder;
    private final AuditLog audit;
    private final Node node;
    private final LeaseFile leaseFile;
    private final Path restored;

    private final LoadedLibrary driver = new LoadedLibrary();
    private final Object driverCheck = new Object();

    private volatile @Nullable Duration opening;
    private volatile boolean isRestoring;

    /**
     * What the queue asks of this node.
     *
     * @param publish publishes what has changed, and returns at once
     * @param sampleGpus reads the GPUs, and returns at once
     * @param renewJobs updates the jobs of Slurm and Kubernetes that the book knows
     */
    public record Node(
            Path data, Supplier<ClusterView> view, Runnable publish, Runnable sampleGpus, Runnable renewJobs) {}

    public QueueServer(
            ReservationBook book, QueueOrder order, JobRecorder recorder, AuditLog audit, Node node, RunnerUnit unit) {
        this.book = book;
        this.recorder = recorder;
        this.audit = audit;
        this.node = node;
        runners = new Runners(unit);
        output = new JobOutput(runners, recorder);
        queue = new NodeQueue(order, recorder.boot(), recorder.numbers(), recorder.records()::find);
        thread = new QueueThread(queue, recorder, new Effects(), QueueClock::now, new LinkedBlockingQueue<>(), writer);
        messages = new RunMessages(book, node.view, () -> isOpen(QueueClock.now()));
        connections = new QueueConnections(thread, runners, messages);
        leaseFile = new LeaseFile(node.data, recorder.boot());
        restored = node.data.resolve(RESTORED);
    }

    public void start() {
        isRestoring = Files.exists(restored);
        Map<String, QueryResult> searches = new HashMap<>();
        FormerQueue former = new FormerQueue(
                recorder.takeRunJobs(), leaseFile.load(), recorder.records(), entry -> choice(entry, searches));
        if (!former.leases().isEmpty()) {
            // After a crash, the files must not bring back a lease that the journal has ended.
            var _ = leaseFile.store(former.unrecordedLeases());
        }
        recorder.useQueue(() -> snapshot().holders(), number -> thread.post(new QueueEvent.Finished(number)));
        book.useQueue(() -> snapshot().leases(), () -> cancel(List.of()));
        thread.start(former);
        var _ = book.look();
        if (isRestoring) {
            recorder.onRestored();
            inBackground("Taking over a restored queue", this::finishRestore);
        }
    }

    private GpuChoice choice(JournalEntry entry, Map<String, QueryResult> searches) {
        StoredRequest stored = Objects.requireNonNull(entry.checkpoint()).stored();
        if (stored == null) {
            return new GpuSearch(Query.ALL, "", node.view);
        }
        return switch (searches.computeIfAbsent(stored.search(), Query::parse)) {
            case QueryResult.Understood(Query query) ->
                pauses.around(
                        new GpuSearch(query, entry.job().labels().user(), node.view),
                        entry.job().labels());
            case QueryResult.Misunderstood(String message, int _) -> throw new IllegalArgumentException(message);
        };
    }

    private void finishRestore() throws InterruptedException, IOException {
        while (opening == null || !messages.hasReadGpus()) {
            Thread.sleep(POLL);
        }
        Map<Long, Lease> live = programs.liveJobs(
                messages.self().name(), messages.self().state().gpus(), RunQuestion::user);
        // Any process can have such variables, but no job has had a higher number.
        live.keySet().removeIf(number -> number > recorder.numbers().last());
        Set<Long> unstarted = recorder.records().select(JobRecord::isQueued).stream()
                .filter(job ->
                        job.command() != null && isUnstarted(job.command().file()))
                .map(JobRecord::number)
                .collect(Collectors.toSet());
        var _ = thread.call(call -> new QueueEvent.Restored(call, live, unstarted));
        if (!recorder.write()) {
            throw new IOException("The job records can't be written");
        }
        Files.deleteIfExists(restored);
        PrivateFile.sync(node.data);
        isRestoring = false;
    }

    /** Whether a job file is there without its runner's mark. False if the server can't tell, as in a home on NFS. */
    static boolean isUnstarted(String jobFile) {
        try {
            Path file = Path.of(jobFile);
            return file.getParent() != null
                    && TimedReads.call(
                            file.getParent(),
                            () -> Files.notExists(Path.of(jobFile + ".started")) && Files.exists(file));
        } catch (IOException | InvalidPathException e) {
            return false;
        }
    }

    /** Gives out no GPU in this time. Commands of earlier releases that were queued return first, so that they keep their places. */
    public void openAfter(Duration time) {
        opening = QueueClock.now().uptime().plus(time);
    }

    private boolean isOpen(Moment now) {
        Duration time = opening;
        return !isRestoring && time != null && now.uptime().compareTo(time) >= 0;
    }

    public RunMessages messages() {
        return messages;
    }

    public JobOutput output() {
        return output;
    }

    public QueueSnapshot snapshot() {
        return thread.snapshot();
    }

    /** Call this when the book has a new sample. */
    public void onSample() {
        thread.refresh();
    }

    /** Learns from the latest results which GPUs are paused. Call it once a second. */
    public void updatePauses(JobTracker tracker, ClusterView view, KnownNodes.Moment now) {
        pauses.update(tracker, view, now);
    }

    /** Cancels those of these jobs that haven't started. */
    public Reply cancel(Collection<Long> numbers) {
        try {
            return thread.call(call -> new QueueEvent.Cancel(call, numbers));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Reply(0, Outcome.NOT_STORED, List.copyOf(numbers));
        }
    }

    /** Whether this {@code corelink run} has an unfinished job. */
    boolean knows(RunningProcess process) {
        return snapshot().clients().containsKey(QueueClient.command(process))
                || recorder.runProcesses().containsValue(process);
    }

    Reply submit(RunConnection run) throws InterruptedException {
        return thread.call(call -> {
            connections.add(run);
            return run.toEvent(call);
        });
    }

    /** Ends the connection of a command that the queue has refused. */
    void refuse(RunConnection run, CommandException reason) {
        thread.execute(() -> connections.refuse(run, reason.code(), String.valueOf(reason.getMessage())));
    }

    /** Only on the queue's thread. */
    int countOutdatedBy(StoredRequest newest) {
        return queue.countOutdatedBy(newest);
    }

    /** The response follows on the channel. Blocks. */
    void claim(QueueEvent.Claim claim, String program, LineChannel channel) {
        updateBeforeStart();
        thread.execute(() -> {
            connections.add(claim, program, channel);
            thread.apply(claim);
        });
    }

    /** Since the last sample, Slurm may have started a job on the GPUs, or the driver may have been updated. Blocks. */
    private void updateBeforeStart() {
        node.renewJobs.run();
        // Only one caller learns of a change, so the others must wait for its sample too.
        synchronized (driverCheck) {
            try {
                if (driver.hasChanged()) {
                    awaitSample();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Returns once the GPUs have been read again, or if that takes too long. */
    void awaitSample() throws InterruptedException {
        Duration asked = QueueClock.now().uptime();
        node.sampleGpus.run();
        var _ = Admission.await(
                SAMPLE_TIMEOUT, () -> book.sample(Instant.now(), false).read().compareTo(asked) >= 0);
    }

    void auditCancellation(JobRecord job) {
        JobLabels labels = job.labels();
        audit.record(AuditEvent.of("kill-job", "", labels.user())
                .with("pid", "n/a")
                .with("owner", labels.user())
                .with("program", labels.program())
                .with("signal", "n/a")
                .with("result", "cancelled")
                .with("job", messages.id(job.number())));
    }

    private interface Task {
        void run() throws InterruptedException, IOException;
    }

    /** A task that fails is repeated, because a job waits for it. */
    private void inBackground(String what, Task task) {
        workers.execute(() -> {
            while (!workers.isShutdown()) {
                try {
                    task.run();
                    return;
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    return;
                } catch (IOException | RuntimeException e) {
                    QueueThread.LOG.log(System.Logger.Level.WARNING, what + " has failed, and is tried again.", e);
                    LockSupport.parkNanos(Duration.ofSeconds(10).toNanos());
                }
            }
        });
    }

    /** Commands and runners connect to the next server. */
    @Override
    public void close() {
        thread.close(connections::close);
        writer.shutdown();
        workers.shutdownNow();
        if (!snapshot().leases().isEmpty() || !leaseFile.load().isEmpty()) {
            var _ = leaseFile.store(snapshot().leases());
        }
    }

    private final class Effects implements QueueThread.Listener {
        private boolean isUnpublished;

        @Override
        public QueueEvent.Sample sample(Moment now) {
            return book.sample(now.time(), isOpen(now));
        }

        @Override
        public void onStep(QueueSnapshot before, List<QueueEffect> effects) {
            QueueSnapshot after = snapshot();
            runners.all().forEach(runner -> runner.setQueued(after.clients().containsKey(runner.client)));
            effects.forEach(this::carryOut);
            isUnpublished |=
                    after.waiting() != before.waiting() || !after.leases().equals(before.leases());
            // A sweep changes the queue many times between two ticks, and leaves no GPU free.
            if (isUnpublished && (after.waiting() == 0 || before.waiting() == 0)) {
                publish();
            }
        }

        private void publish() {
            isUnpublished = false;
            inBackground("Publishing the queue", () -> {
                var _ = book.look();
                node.publish.run();
            });
        }

        private void carryOut(QueueEffect effect) {
            switch (effect) {
                case QueueEffect.Publish(JournalEntry entry) -> {
                    recorder.publish(entry);
                    connections.onListed(entry);
                    isUnpublished = true;
                }
                case QueueEffect.Offer offer
                when offer.client().isCommand() ->
                    inBackground("Asking other schedulers", () -> {
                        updateBeforeStart();
                        thread.execute(() -> connections.claimFor(offer));
                    });
                case QueueEffect.Offer offer ->
                    runners.of(offer.client())
                            .send("start " + offer.number() + (offer.mayWait() ? " yes " : " no ") + offer.file());
                case QueueEffect.Start start -> start(start);
                case QueueEffect.Dismiss(RunningProcess process) -> connections.dismiss(process);
                case QueueEffect.Watch(RunningProcess process) ->
                    inBackground("Watching a job", () -> awaitExit(process));
                case QueueEffect.Search(long number, Lease lease, List<Gpu> gpus) -> {
                    Set<Long> waiting = connections.waitingPids();
                    inBackground(
                            "The search for a job's processes",
                            () -> thread.post(new QueueEvent.Found(
                                    number,
                                    programs.successor(lease, gpus, waiting).orElse(null))));
                }
                case QueueEffect.Settle _ ->
                    inBackground("Recording a result", () -> {
                        recorder.settle();
                        var _ = recorder.store();
                    });
                case QueueEffect.SampleGpus _ -> node.sampleGpus.run();
                case Reply _ -> {}
            }
        }

        private void start(QueueEffect.Start start) {
            Reservation held = start.lease().reservation();
            JobRecord job = recorder.records().find(start.number());
            if (connections.start(start, job == null ? null : job.labels().options())
                    && !start.isRepeated()
                    && job != null
                    && !job.labels().options().isShared()) {
                pauses.onStart(held.user(), held.gpus(), start.number());
            }
            if (!start.isRepeated()) {
                inBackground(
                        "Auditing a start",
                        () -> audit.record(AuditEvent.of("reservation", "", held.user())
                                .with("gpus", held.numbers())
                                .with("program", held.purpose())));
            }
        }

        private void awaitExit(RunningProcess process) throws InterruptedException {
            while (process.isThere() && !ProcessEnd.await(process.pid())) {
                Thread.sleep(POLL);
            }
            thread.post(new QueueEvent.Exit(process));
        }

        @Override
        public void onTick() {
            if (isUnpublished) {
                publish();
            }
            if (messages.isReady()) {
                connections.review();
            }
        }

        @Override
        public boolean isBusy() {
            return isUnpublished || !runners.all().isEmpty();
        }
    }
}
