package org.corelink.job.local;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.job.JobChange;
import org.corelink.job.JobLabels;
import org.corelink.job.JobLabels.Starter;
import org.corelink.job.JobRecord;
import org.corelink.job.JobRecord.JobCommand;
import org.corelink.job.JobResult;
import org.corelink.job.LauncherReport;
import org.corelink.job.NodeJobs;
import org.corelink.job.local.JobJournal.ServerState;
import org.corelink.node.HostReading;
import org.corelink.node.LegacyText;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.launcher.Launcher;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.linux.Uptime;
import org.corelink.node.machine.KernelLog;
import org.corelink.node.owner.Pods;
import org.corelink.node.owner.ProcessContainer;
import org.corelink.node.owner.UserName;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.slurm.SlurmJobs;
import org.corelink.node.slurm.SlurmRow;
import org.corelink.shared.Impure;
import org.corelink.shared.text.ShellWord;
import org.jspecify.annotations.Nullable;

/**
 * Writes the records of this node's jobs. The queue hands over those of {@code corelink run}. Slurm's are found by their allocations, and all others
 * by their GPU processes. Thread-safe.
 */
@Impure
public final class JobRecorder implements AutoCloseable {
    /** Setting the clock by less moves no times. */
    private static final Duration CLOCK_STEP = Duration.ofSeconds(5);

    /** A longer pause, as in a suspend, isn't measured. */
    private static final long MAX_SAMPLE_SECONDS = 60;

    /** How long the leftovers of a job take to be seen as jobs of their own. */
    private static final Duration OUTLIVED_MEMORY = Duration.ofMinutes(1);

    private final JobHost host;
    private final Supplier<Tick> clock;
    private final LocalJobs launchers;
    private final JobJournal journal;
    private final JobBook book;
    private final Map<Long, RunningProcess> queuedCommands = new HashMap<>();
    private final StaleAllocations stale;
    private final Map<OpenJob, ResultQuery> queries = new HashMap<>();

    /** The launchers that belong to a record. */
    private final Set<LocalJob> attached = Collections.newSetFromMap(new WeakHashMap<>());

    /** When jobs of {@code corelink run} have ended that left processes running, by their {@code CORELINK_RUN}. */
    private final Map<String, Instant> outlived = new HashMap<>();

    private Supplier<Map<String, RunningProcess>> leases = Map::of;
    private Supplier<Set<String>> unconfirmed = Set::of;
    private LongConsumer onEnd = _ -> {};
    /** Null before the first update, and once this is closed. */
    private @Nullable NodeState sample;

    private Tick last;

    /** When a shutdown of the host has reached the server. */
    private @Nullable Tick shutdown;

    public JobRecorder(Path data, Optional<KernelLog> kernel) {
        this(new JournalDirectory(data), new LinuxJobHost(kernel), () -> new Tick(Instant.now(), Uptime.now()));
    }

    JobRecorder(JournalFiles files, JobHost host, Supplier<Tick> clock) {
        this.host = host;
        this.clock = clock;
        last = clock.get();
        launchers = new LocalJobs(host);
        journal = new JobJournal(files);
        book = new JobBook(journal, host.boot(), last);
        stale = new StaleAllocations(host, book);
        book.restored().forEach(this::resume);
        book.checkpoint(last, ServerState.RUNNING);
        var _ = store();
    }

    private void resume(OpenJob job, Checkpoint checkpoint) {
        for (Launcher launcher : checkpoint.launchers()) {
            if (host.isRunning(launcher.process())) {
                attach(job, launchers.watch(launcher, last.seconds()));
            } else {
                job.onUnseenExit(launcher.process());
            }
        }
    }

    private void attach(OpenJob job, LocalJob launcher) {
        job.attach(launcher);
        attached.add(launcher);
    }

    /** All records of this node. */
    public NodeJobs records() {
        return book.records();
    }

    /** The launchers that use or have just used GPUs. */
    public List<LauncherReport> launchers() {
        return launchers.reports();
    }

    /** Adds what nodes of earlier releases need to follow this node's jobs. */
    public HostReading addTo(HostReading reading) {
        return launchers.addTo(reading);
    }

    public JobNumbers numbers() {
        return book.numbers;
    }

    public String boot() {
        return host.boot();
    }

    /**
     * Connects the queue. Neither argument may block.
     *
     * @param holders the process that keeps the GPUs of each job of {@code run}, by its {@code CORELINK_RUN}
     * @param onEnd gets the number of such a job once its record has a result
     */
    public synchronized void useQueue(Supplier<Map<String, RunningProcess>> holders, LongConsumer onEnd) {
        leases = holders;
        this.onEnd = onEnd;
    }

    /** Connects {@link SlurmJobs#unconfirmed}, so that a reboot isn't blamed for the end of a job that may have ended before. */
    public synchronized void useSlurm(Supplier<Set<String>> jobs) {
        unconfirmed = jobs;
    }

    /** The unfinished jobs of the last server's queue, by number. Only the first call has them. */
    public synchronized List<JournalEntry> takeRunJobs() {
        return book.takeRunJobs();
    }

    /** Call this after a restore, before any job is submitted. */
    public synchronized void onRestored() {
        book.skipNumbersSinceBackup(clock.get());
        book.endInterruptedAsUnknown(clock.get());
        checkpoint(clock.get(), ServerState.RUNNING);
    }

    /** The next job gets a higher number. */
    public synchronized void skipNumbersTo(long number) {
        book.numbers.skipTo(number);
        checkpoint(clock.get(), ServerState.RUNNING);
    }

    /** The next write stores these entries of the queue. Doesn't block. */
    public void append(List<JournalEntry> entries) {
        journal.addAll(entries);
    }

    /** Returns whether all changes so far are on disk. Blocks as long as the disk does. */
    public boolean write() {
        return journal.write();
    }

    /** Lists a version of a job that the queue has stored. Call it before a command starts, so that no exit is missed. */
    public synchronized void publish(JournalEntry entry) {
        JobRecord record = entry.job();
        Checkpoint checkpoint = entry.checkpoint();
        RunningProcess process = checkpoint == null ? null : checkpoint.command();
        queuedCommands.compute(record.number(), (_, _) -> record.isQueued() ? process : null);
        if (checkpoint == null || process == null || record.isQueued()) {
            book.records().put(record);
            return;
        }
        // A command that runs corelink run in its own process stays one job.
        Optional<OpenJob> known = book.ofNumber(record.number());
        OpenJob job = known.orElseGet(() -> book.open(entry));
        job.setGrant(checkpoint.grant());
        start(job, process, record.begin(), record.givenGpus());
        known.ifPresent(book::save);
        book.show(job.toRecord());
    }

    /** Whether a job of {@code corelink run} is running. */
    public synchronized boolean hasRunJob() {
        return book.open().stream().anyMatch(job -> job.runProcess() != null);
    }

    /** The same as {@link #write}, but false after two seconds if the disk hangs. */
    public boolean store() {
        return journal.flush();
    }

    /** The {@code corelink run} of each unfinished job, by its number. */
    public synchronized Map<Long, RunningProcess> runProcesses() {
        Map<Long, RunningProcess> processes = new HashMap<>(queuedCommands);
        book.open().forEach(job -> processes.compute(job.number(), (_, _) -> job.runProcess()));
        return processes;
    }

    /** The topmost processes of an unfinished job, which are also known while its GPUs can't be read. */
    public synchronized List<RunningProcess> launchersOf(long number) {
        return book.ofNumber(number).map(OpenJob::launcherProcesses).orElse(List.of());
    }

    /** The runner of a running job, unless systemd starts that. */
    public synchronized Optional<RunningProcess> runnerOf(long number) {
        return book.ofNumber(number).map(job -> job.checkpoint(boot()).stored()).map(StoredRequest::runner);
    }

    /** The process IDs of the commands that {@code corelink run} has given each GPU to, if they started this long ago. */
    public synchronized Map<Integer, List<Long>> commandsByGpu(Duration age) {
        Instant latest = clock.get().time().minus(age);
        Map<Integer, List<Long>> commands = new HashMap<>();
        for (OpenJob job : book.open()) {
            RunningProcess process = job.runProcess();
            if (process != null
                    && host.isRunning(process)
                    && job.toRecord().begin().isBefore(latest)) {
                job.toRecord()
                        .givenGpus()
                        .forEach(gpu -> commands.computeIfAbsent(gpu, _ -> new ArrayList<>())
                                .add(process.pid()));
            }
        }
        return commands;
    }

    /** The wrapper of a detached job reports the exit of its command at that uptime. Returns that job. */
    public Optional<JobRecord> onReport(RunningProcess wrapper, int code, Duration uptime, LogEnd log) {
        Optional<JobRecord> reported = Optional.empty();
        synchronized (this) {
            Tick now = clock.get();
            for (OpenJob job : book.open()) {
                if (wrapper.equals(job.wrapper())) {
                    job.onReport(code, now.at(uptime).isAfter(now.time()) ? now.time() : now.at(uptime), log);
                    book.save(job);
                    reported = Optional.of(job.toRecord());
                }
            }
        }
        return reported;
    }

    /** Records a detached job that has its GPUs from Slurm, before its command starts. It takes over the record of its allocation, if that was seen first. */
    public long onStartedInSlurm(RunRequest request, JobLabels labels, List<Integer> gpus) {
        long number;
        synchronized (this) {
            Tick now = clock.get();
            OpenJob job = book.ofRun(request.process())
                    .or(() -> slurmJob(labels.slurmJob())
                            .filter(seen -> seen.runProcess() == null
                                    && seen.labels().user().equals(labels.user())))
                    .orElseGet(() -> book.create(labels, now.time(), null, now));
            job.relabel(labels);
            job.setCommand(request.command());
            book.claim(job, request.process(), Objects.requireNonNull(request.wrapper()));
            start(job, request.process(), now.time(), gpus);
            book.publish(job);
            number = job.number();
        }
        // Slurm has the job and its GPUs either way.
        var _ = store();
        return number;
    }

    /** See {@link JobRecord#wasGivenBack}. */
    public synchronized void onGivenBack(Reservation allocation) {
        onAllocation(allocation, clock.get());
        slurmJob(allocation.jobId())
                .filter(job -> job.runProcess() == null && job.labels().user().equals(allocation.user()))
                .ifPresent(job -> {
                    job.relabel(job.labels().withName(SlurmRow.HOLDER));
                    book.publish(job);
                });
    }

    private void start(OpenJob job, RunningProcess process, Instant time, List<Integer> gpus) {
        Tick now = clock.get();
        job.start(time, gpus);
        if (!job.watches(process)) {
            attach(
                    job,
                    launchers.watch(
                            Launcher.of(process, Launcher.Evidence.CORELINK_RUN, Launcher.Kind.PLAIN), now.seconds()));
        }
    }

    /** CoreLink is about to signal a process to kill its job. The job then counts as stopped, whatever its exit code. */
    public synchronized void onKill(RunningProcess process) {
        noteSignal(process, OpenJob::onKill);
    }

    /** Like {@link #onKill}, but somebody kills only this process. If its job then reaches the time limit, that is the cause. */
    public synchronized void onProcessKill(RunningProcess process) {
        noteSignal(process, OpenJob::onProcessKill);
    }

    private void noteSignal(RunningProcess process, BiConsumer<OpenJob, Instant> note) {
        Instant now = clock.get().time();
        for (OpenJob job : book.ofRun(process).map(List::of).orElseGet(book::open)) {
            if (job.owns(process)) {
                note.accept(job, now);
                book.save(job);
            }
        }
    }

    /** Returns whether the job is running. */
    public synchronized boolean change(long number, JobChange change) {
        Optional<OpenJob> running = book.ofNumber(number);
        running.ifPresent(job -> {
            job.relabel(change.applyTo(job.labels()));
            book.publish(job);
        });
        return running.isPresent();
    }

    /** The supervisor of a job has signaled it at its time limit, maybe while the server was down. It may not say at which uptime. */
    public synchronized void onTimeLimit(RunningProcess supervisor, Optional<Duration> uptime) {
        Optional<Instant> reached = uptime.map(clock.get()::at);
        book.open().stream().filter(job -> supervisor.equals(job.wrapper())).forEach(job -> job.onTimeLimit(reached));
    }

    /** Takes over a record that an earlier release has kept about this node. */
    public synchronized void adopt(JobRecord former, Instant lastAlive) {
        OpenJob job = book.adopt(former, lastAlive);
        if (job != null) {
            // An ID can have been reused, but only by a later process.
            Stream.concat(
                            former.processes().launchers().stream(),
                            former.gpus().stream().flatMap(gpu -> gpu.pids().stream()))
                    .limit(1)
                    .flatMap(pid -> RunningProcess.find(pid).stream())
                    .filter(process -> last.at(process.sinceBoot()).isBefore(lastAlive))
                    .forEach(process -> attach(
                            job,
                            launchers.watch(
                                    Launcher.of(process, Launcher.Evidence.PROCESS_TREE, Launcher.Kind.PLAIN),
                                    last.seconds())));
        }
    }

    /** Applies the node's latest sample, and checks which processes have exited. Called about once a second. */
    public void update(NodeState node) {
        boolean isDue;
        synchronized (this) {
            Tick now = clock.get();
            sample = node;
            advance(node, now);
            isDue = book.isCheckpointDue(now);
            if (isDue) {
                checkpoint(now, ServerState.RUNNING);
            }
        }
        if (isDue || (journal.hasUnsaved() && !journal.isFailing())) {
            var _ = store();
        }
    }

    /** Checks now which processes have exited, because the next job waits for a result. */
    public synchronized void settle() {
        if (sample != null) {
            advance(sample, clock.get());
        }
    }

    private void advance(NodeState node, Tick now) {
        Duration step = Duration.between(last.at(Duration.ZERO), now.at(Duration.ZERO));
        if (step.abs().compareTo(CLOCK_STEP) > 0) {
            book.open().forEach(job -> job.shift(step));
        }
        long seconds = now.seconds() - last.seconds();
        last = now;
        book.endInterrupted(node.host().system().machine().previousBoot(), now);
        Map<String, RunningProcess> holders = leases.get();
        List<Reservation> slurm = node.host().reservations().reservations().stream()
                .filter(each -> each.isOfSlurm() && !each.jobId().isEmpty())
                .toList();
        book.open().forEach(job -> followLease(job, holders.get(job.run()), now));
        launchers.update(node.gpus(), now.seconds());
        slurm.forEach(allocation -> onAllocation(allocation, now));
        launchers.all().stream()
                .filter(launcher -> !attached.contains(launcher))
                .forEach(launcher -> onLauncher(launcher, slurm, holders, now));
        Set<Integer> readable = node.gpus().stream()
                .filter(gpu -> gpu.reading().processes() != null)
                .map(Gpu::index)
                .collect(Collectors.toSet());
        for (OpenJob job : book.open()) {
            boolean isHeld = isHeld(job, holders, slurm);
            if (job.setMayBeOver(
                    !job.isRunning() && unconfirmed.get().contains(job.labels().slurmJob()))) {
                book.save(job);
            }
            job.update(readable, isHeld, now);
            job.findLeftover(host::name, readable, now);
            boolean isOutlived = !awaitsReport(job) && job.isOutlived(readable, now);
            if (isOutlived) {
                detachLeftovers(job, now);
            }
            Optional<JobResult> result = (isHeld && !isOutlived) || job.isRunning() || awaitsReport(job)
                    ? Optional.empty()
                    : result(job, now);
            if (result.isPresent()) {
                queries.remove(job);
                book.end(job, result.get());
                if (job.runProcess() != null) {
                    onEnd.accept(job.number());
                }
            } else {
                describe(job, now);
                book.publish(job);
            }
        }
        GpuConflicts.find(book.open(), node.gpus());
        outlived.values().removeIf(time -> time.plus(OUTLIVED_MEMORY).isBefore(now.time()));
        measure(node, seconds > MAX_SAMPLE_SECONDS ? 0 : seconds);
        stale.retain(slurm.stream().map(Reservation::jobId).toList());
    }

    /** Those that use a GPU get a record of their own. */
    private void detachLeftovers(OpenJob job, Tick now) {
        String names = job.detach(attached::remove, now).stream()
                .filter(host::isRunning)
                .map(process -> host.name(process) + " (PID " + process.pid() + ")")
                .collect(Collectors.joining(", "));
        if (!names.isEmpty()) {
            job.addNote("It has left " + names + " running.");
        }
        outlived.put(job.run(), now.time());
    }

    /** After its command has exited, a job goes on in whatever keeps its GPUs. */
    private void followLease(OpenJob job, @Nullable RunningProcess holder, Tick now) {
        job.setHolder(holder);
        if (holder != null
                && !job.watches(holder)
                && host.isRunning(holder)
                && launchers.all().stream()
                        .noneMatch(each -> each.launcher().process().equals(holder))) {
            attach(
                    job,
                    launchers.watch(
                            Launcher.of(holder, Launcher.Evidence.CORELINK_RUN, Launcher.Kind.PLAIN), now.seconds()));
            // After a crash, the command's exit code must not be taken for the result of this work.
            book.save(job);
        }
    }

    private boolean isHeld(OpenJob job, Map<String, RunningProcess> holders, List<Reservation> slurm) {
        if (job.runProcess() != null) {
            return holders.containsKey(job.run());
        }
        return job.labels().starter() == Starter.SLURM
                && slurm.stream()
                        .anyMatch(each -> each.jobId().equals(job.labels().slurmJob()));
    }

    private boolean awaitsReport(OpenJob job) {
        RunningProcess wrapper = job.wrapper();
        return wrapper != null && host.isRunning(wrapper);
    }

    private void onAllocation(Reservation allocation, Tick now) {
        Optional<OpenJob> recorded = slurmJob(allocation.jobId());
        recorded.filter(job -> job.labels().user().equals(allocation.user()))
                .ifPresent(job -> job.identifyGpus(allocation.gpus()));
        boolean isRecorded = recorded.isPresent();
        if (!isRecorded && stale.contains(allocation.jobId(), now)) {
            return;
        }
        // The job's processes can be seen before Slurm is asked.
        List<OpenJob> seenFirst = book.open().stream()
                .filter(job ->
                        job.labels().slurmJob().isEmpty() && job.labels().user().equals(allocation.user()))
                .filter(job -> job.labels().starter() == Starter.SLURM
                        && allocation.gpus().stream().anyMatch(gpu -> job.hasGpus(List.of(gpu))))
                .toList();
        seenFirst.forEach(job -> job.relabel(job.labels().withSlurmJob(allocation.jobId())));
        if (!isRecorded && seenFirst.isEmpty()) {
            book.create(
                            JobLabels.of(Starter.SLURM, allocation.user(), "", allocation.jobId(), 0),
                            now.time(),
                            null,
                            now)
                    .start(now.time(), allocation.gpus());
        }
    }

    private Optional<OpenJob> slurmJob(String id) {
        return book.open().stream()
                .filter(job ->
                        job.labels().isSlurmJob() && job.labels().slurmJob().equals(id))
                .findFirst();
    }

    /** Gives a launcher a record, once its user and name are known. */
    private void onLauncher(LocalJob launcher, List<Reservation> slurm, Map<String, RunningProcess> holders, Tick now) {
        LocalJob.Worker worker = launcher.firstWorker();
        String user = worker == null ? null : worker.owner().user();
        String program = worker == null ? null : worker.owner().program();
        if (worker == null || user == null || program == null) {
            return;
        }
        String slurmJob = slurm.stream()
                .filter(each -> each.user().equals(user) && each.hasAny(worker.gpus()))
                .map(Reservation::jobId)
                .findFirst()
                .orElse("");
        boolean isOfSlurm = Set.of(Launcher.Evidence.SLURM_BATCH, Launcher.Evidence.SLURM_TASK)
                .contains(worker.launcher().evidence());
        Optional<OpenJob> known = isOfSlurm
                ? slurmJob(slurmJob)
                : book.open().stream()
                        .filter(job -> holders.containsKey(job.run()) && isStartedBy(job, worker))
                        .findFirst();
        OpenJob job = known.orElseGet(() -> {
            // With an earlier start, a leftover would count as a part of its former job.
            Instant start = outlived.containsKey(worker.launcher().run())
                    ? now.time()
                    : now.at(worker.process().sinceBoot());
            JobCommand command = new JobCommand(commandLine(worker), host.directory(worker.process()), "");
            OpenJob created = book.create(
                    JobLabels.of(isOfSlurm ? Starter.SLURM : Starter.OTHER, Pods.account(user), program, slurmJob, 0),
                    start,
                    command,
                    now);
            created.start(start, worker.gpus());
            host.container(worker.launcher().process()).ifPresent(created::runsIn);
            return created;
        });
        attach(job, launcher);
        book.save(job);
    }

    /** What its user has typed. A worker's own command line often only names the module that starts it. */
    private String commandLine(LocalJob.Worker worker) {
        Launcher launcher = worker.launcher();
        boolean isTyped = launcher.evidence() == Launcher.Evidence.PROCESS_TREE
                && launcher.process().uid() == worker.process().uid();
        List<String> words = isTyped ? host.arguments(launcher.process()) : List.of();
        if (words.isEmpty()) {
            return Objects.requireNonNullElse(worker.owner().command(), "");
        }
        // A program that sets its own title has it as one word.
        return words.size() == 1
                ? words.getFirst()
                : words.stream().map(ShellWord::of).collect(Collectors.joining(" "));
    }

    /** Whether a job of {@code corelink run} has left this worker in the background, or has started its container. */
    private boolean isStartedBy(OpenJob job, LocalJob.Worker worker) {
        RunningProcess command = job.runProcess();
        if (command == null
                || job.labels().name().equals(RunRequest.SHELL)
                || worker.launcher().process().start() < command.start()) {
            return false;
        }
        if (worker.launcher().run().equals(job.run())) {
            return !job.watches(command);
        }
        String user = Objects.requireNonNull(worker.owner().user());
        return worker.owner().container() != null
                && !job.labels().options().isShared()
                && job.hasGpus(worker.gpus())
                && (user.equals(job.labels().user()) || UserName.isContainer(user));
    }

    private void describe(OpenJob job, Tick now) {
        if (job.labels().isSlurmJob()) {
            query(job).slurmStatus(job.labels().slurmJob(), now).ifPresent(job::describe);
        }
    }

    private ResultQuery query(OpenJob job) {
        return queries.computeIfAbsent(job, _ -> new ResultQuery(host));
    }

    /** The best result of a job whose processes are gone; empty while a better source is being asked. */
    private Optional<JobResult> result(OpenJob job, Tick now) {
        JobResult local = job.localResult(now);
        if (job.labels().isSlurmJob()) {
            describe(job, now);
            if (job.labels().name().isEmpty()) {
                job.relabel(job.labels()
                        .withName(LegacyText.slurmPurpose(job.labels().slurmJob())));
            }
            return query(job).ofSlurm(job.labels().slurmJob(), local, now);
        }
        Optional<ProcessContainer> container = job.container().filter(_ -> !local.isKnown());
        return container.isPresent() ? query(job).ofEngine(container.get(), local, now) : Optional.of(local);
    }

    private void measure(NodeState node, long seconds) {
        Map<OpenJob, JobRecord> running = book.open().stream()
                .filter(OpenJob::isRunning)
                .collect(Collectors.toMap(job -> job, OpenJob::toRecord));
        Map<Integer, Long> jobsOnGpu = running.values().stream()
                .flatMap(job -> job.gpus().stream())
                .filter(JobRecord.GpuUse::hasProcesses)
                .collect(Collectors.groupingBy(JobRecord.GpuUse::index, Collectors.counting()));
        running.forEach((job, record) -> job.measure(JobSampler.measure(
                node, record, gpu -> jobsOnGpu.getOrDefault(gpu, 0L).intValue(), seconds)));
    }

    /**
     * Call this as soon as the server is told to stop. If the host is shutting down, its jobs got their signal at about the same time. On a busy
     * host, {@link #close} can follow much later, or never.
     */
    public void onStopping() {
        if (detectShutdown(clock.get())) {
            checkpoint(clock.get(), ServerState.RUNNING);
            var _ = store();
        }
    }

    private synchronized boolean detectShutdown(Tick now) {
        if (shutdown == null && book.mayBeInterrupted(now) && host.mayBeShuttingDown()) {
            shutdown = now;
        }
        return shutdown != null;
    }

    private synchronized void checkpoint(Tick now, ServerState server) {
        book.checkpoint(shutdown == null ? now : shutdown, shutdown == null ? server : ServerState.HOST_STOPPED);
    }

    /** Keeps the exits of the last second, too. */
    @Override
    public void close() {
        synchronized (this) {
            Tick now = clock.get();
            launchers.update(List.of(), now.seconds());
            book.open().forEach(job -> job.update(Set.of(), false, now));
            // A shutdown can also begin while the server is stopping.
            detectShutdown(now);
            checkpoint(now, ServerState.STOPPED);
            sample = null;
            launchers.close();
            host.close();
        }
        var _ = store();
    }
}
