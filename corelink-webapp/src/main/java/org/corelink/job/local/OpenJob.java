package org.corelink.job.local;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.corelink.job.Exit;
import org.corelink.job.JobFindings;
import org.corelink.job.JobLabels;
import org.corelink.job.JobLabels.Starter;
import org.corelink.job.JobRecord;
import org.corelink.job.JobRecord.GpuUse;
import org.corelink.job.JobRecord.JobCommand;
import org.corelink.job.JobRecord.Processes;
import org.corelink.job.JobRecord.WorkerExit;
import org.corelink.job.JobResult;
import org.corelink.job.JobState;
import org.corelink.job.JobSummary;
import org.corelink.job.LauncherReport;
import org.corelink.job.LauncherReport.WorkerFailure;
import org.corelink.job.LauncherSection;
import org.corelink.job.WorkerActivity;
import org.corelink.job.local.LocalJob.Worker;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.launcher.Launcher;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.owner.Pods;
import org.corelink.node.owner.ProcessContainer;
import org.corelink.node.slurm.SlurmRow;
import org.corelink.node.slurm.SlurmStatus;
import org.jspecify.annotations.Nullable;

/** A job of this node that has started. It collects what its launchers do into the next version of its record. One thread. */
final class OpenJob {
    /** A job can take this long to exit after it was killed. Later, it has survived that. */
    private static final Duration KILL_TIMEOUT = Duration.ofMinutes(10);

    /** Background work that has left the job's GPUs unused for this long is over. */
    private static final Duration UNUSED_TIMEOUT = Duration.ofMinutes(5);

    // A record must fit into one packet.
    private static final int MAX_LAUNCHERS = 16;
    private static final int MAX_WORKERS_PER_GPU = 8;

    private final long number;
    private final @Nullable StoredRequest stored;
    private final List<LocalJob> launchers = new ArrayList<>();
    private final SortedMap<Integer, GpuUse> gpus = new TreeMap<>();
    private final List<WorkerExit> exits = new ArrayList<>();

    /** The failures that {@link #exits} has or had. */
    private final Set<WorkerFailure> knownFailures = new HashSet<>();

    private @Nullable JobCommand command;

    /** The process of {@code corelink run}, or the child of a runner, which becomes its command. */
    private @Nullable RunningProcess runProcess;

    private JobLabels labels;
    private Instant submitted;
    private @Nullable Instant start;
    private Instant lastAlive;
    private int restarts;
    private JobSummary summary;
    private @Nullable LocalJob named;
    private @Nullable ProcessContainer container;
    private @Nullable Exit exit;
    private @Nullable Instant killed;
    private @Nullable Instant firstKilled;
    private @Nullable RunningProcess wrapper;
    private @Nullable Integer reported;
    private boolean mayBeOver;

    /** Whether its command has left other processes running. */
    private boolean hasSuccessor;

    /** Whether its command has exited with an error or by a signal. */
    private boolean hasCommandFailed;

    /** Whether Slurm has given it GPUs that couldn't be identified. */
    private boolean hasUnknownGpus;

    private @Nullable RunningProcess holder;
    private Checkpoint.@Nullable Grant grant;
    private JobFindings findings;
    private List<RunningProcess> orphans = List.of();

    OpenJob(JobRecord job, Checkpoint checkpoint) {
        number = job.number();
        labels = job.labels();
        submitted = job.submitted();
        start = job.start();
        job.gpus().forEach(gpu -> gpus.put(gpu.index(), gpu));
        exits.addAll(job.processes().exits());
        restarts = job.processes().restarts();
        summary = job.summary();
        command = job.command();
        runProcess = checkpoint.command();
        lastAlive = checkpoint.time();
        container = checkpoint.container();
        exit = checkpoint.exit();
        killed = checkpoint.killed();
        firstKilled = checkpoint.firstKilled();
        wrapper = checkpoint.wrapper();
        reported = checkpoint.reported();
        stored = checkpoint.stored();
        holder = checkpoint.holder();
        grant = checkpoint.grant();
        mayBeOver = checkpoint.mayBeOver();
        findings = job.findings();
        hasUnknownGpus = start != null && gpus.isEmpty();
    }

    long number() {
        return number;
    }

    JobLabels labels() {
        return labels;
    }

    void relabel(JobLabels other) {
        labels = other;
    }

    @Nullable
    RunningProcess runProcess() {
        return runProcess;
    }

    /** A runner has created the job's process, and the wrapper that waits for it. */
    void claim(RunningProcess process, RunningProcess supervisor) {
        runProcess = process;
        wrapper = supervisor;
    }

    void setCommand(JobCommand other) {
        command = other;
    }

    void addNote(String note) {
        command = command == null ? null : command.withNote((command.note() + " " + note).strip());
    }

    /** {@code process} keeps its GPUs from {@code corelink run}; null for none. */
    void setHolder(@Nullable RunningProcess process) {
        holder = process;
    }

    void setGrant(Checkpoint.@Nullable Grant other) {
        grant = other;
    }

    boolean hasLease() {
        return holder != null;
    }

    void add(JobFindings.Conflict conflict) {
        findings = findings.with(conflict);
    }

    /** The value of {@code CORELINK_RUN} in its processes; empty unless {@code corelink run} started it. */
    String run() {
        return runProcess == null ? "" : RunRequest.run(runProcess);
    }

    boolean isRunning() {
        return !launchers.isEmpty();
    }

    boolean hasGpus(Collection<Integer> indexes) {
        return gpus.keySet().containsAll(indexes);
    }

    List<RunningProcess> launcherProcesses() {
        return launchers.stream().map(each -> each.launcher().process()).toList();
    }

    boolean watches(RunningProcess process) {
        return launcherProcesses().contains(process);
    }

    Optional<ProcessContainer> container() {
        return Optional.ofNullable(container);
    }

    void runsIn(ProcessContainer other) {
        container = other;
    }

    void start(Instant time, List<Integer> indexes) {
        start = time;
        holder = runProcess;
        hasUnknownGpus = indexes.isEmpty();
        gpus.values().removeIf(gpu -> !gpu.wasUsed());
        indexes.forEach(index -> gpus.putIfAbsent(index, GpuUse.unused(index)));
    }

    /** Slurm's controller may have been too slow to name the job's GPUs at its start. */
    void identifyGpus(List<Integer> indexes) {
        if (hasUnknownGpus) {
            indexes.forEach(index -> gpus.putIfAbsent(index, GpuUse.unused(index)));
            hasUnknownGpus = indexes.isEmpty();
        }
    }

    /** Takes the name and times from the job's scheduler. */
    void describe(SlurmStatus status) {
        if (!JobName.isGeneric(status.name()) && !labels.name().equals(SlurmRow.HOLDER)) {
            labels = labels.withName(status.name());
        }
        // A requeued job already has the times of its next run.
        if (status.start() != null
                && !status.start().isAfter(lastAlive)
                && !status.submitted().isAfter(status.start())) {
            submitted = status.submitted();
            start = status.start();
        }
    }

    /** See {@link Checkpoint#mayBeOver}. Returns whether that has changed. */
    boolean setMayBeOver(boolean value) {
        boolean hasChanged = mayBeOver != value;
        mayBeOver = value;
        return hasChanged;
    }

    void attach(LocalJob launcher) {
        launchers.add(launcher);
        hasSuccessor |= !launcher.launcher().process().equals(runProcess);
    }

    /** Somebody has set the clock by this much. */
    void shift(Duration change) {
        submitted = submitted.plus(change);
        start = start == null ? null : start.plus(change);
        lastAlive = lastAlive.plus(change);
        killed = killed == null ? null : killed.plus(change);
        firstKilled = firstKilled == null ? null : firstKilled.plus(change);
    }

    boolean owns(RunningProcess process) {
        return process.equals(runProcess)
                || watches(process)
                || workers().anyMatch(worker -> worker.process().equals(process));
    }

    /** Notes a signal that is meant to end the whole job. */
    void onKill(Instant time) {
        onProcessKill(time);
        if (firstKilled == null) {
            firstKilled = time;
        }
    }

    /** Notes a signal for one process. The job's script may go on, and still run out of time. */
    void onProcessKill(Instant time) {
        if (!isBeingKilled(time)) {
            firstKilled = null;
        }
        killed = time;
    }

    /**
     * The time limit is the cause, unless somebody had just killed the job.
     *
     * @param reached when the supervisor saw it pass, if it says so. That differs from the deadline if the clock has jumped
     */
    void onTimeLimit(Optional<Instant> reached) {
        deadline().ifPresent(deadline -> {
            Instant time = reached.orElse(deadline);
            if (firstKilled == null || !firstKilled.isBefore(time) || !isBeingKilled(time)) {
                firstKilled = deadline;
            }
            killed = deadline;
        });
    }

    private boolean isBeingKilled(Instant time) {
        return killed != null && time.isBefore(killed.plus(KILL_TIMEOUT));
    }

    private Optional<Instant> deadline() {
        return Optional.ofNullable(labels.options().timeLimit())
                .filter(_ -> start != null)
                .map(limit -> Objects.requireNonNull(start).plus(limit));
    }

    /** The wrapper of a detached job; null once it has reported. */
    @Nullable
    RunningProcess wrapper() {
        return wrapper;
    }

    /** The wrapper reports the command's exit code. Like any shell, it adds 128 to a signal. */
    void onReport(int code, Instant time, LogEnd log) {
        // A job that has worked on its GPUs and exits with 0 has dealt with its errors.
        // The programs of a killed script may still be saving, so the log isn't complete.
        boolean isSaving =
                killed != null && workers().anyMatch(worker -> !worker.process().equals(runProcess));
        if (code == 0 ? gpus.values().stream().noneMatch(GpuUse::wasUsed) : !isSaving) {
            findings = findings.with(log.cause());
            command = command == null ? null : command.withLogEnd(log.excerpt());
        }
        wrapper = null;
        reported = code;
        lastAlive = time.isAfter(lastAlive) ? time : lastAlive;
    }

    /** The kernel's status is more exact, so the wrapper's only fills a gap. Its success says nothing about work in the background. */
    private boolean needsReport() {
        if (reported == null) {
            return false;
        }
        return exit == null
                || (exit.state() == JobState.FINISHED && (reported != 0 || (exit.reason() == null && !hasSuccessor)));
    }

    private Stream<Worker> workers() {
        return launchers.stream().flatMap(launcher -> launcher.workersOnGpus().stream());
    }

    /**
     * Applies what its launchers have done since the last call.
     *
     * @param readable the GPUs whose processes are known
     * @param isHeld whether it still has its GPUs from {@code corelink run} or Slurm
     */
    void update(Set<Integer> readable, boolean isHeld, Tick now) {
        for (LocalJob launcher : List.copyOf(launchers)) {
            if (killed == null && launcher.launcher().process().equals(runProcess)) {
                orphans = launcher.abandonWorkers(now.seconds());
            }
            follow(launcher, now);
            Exit result = launcher.result();
            if (result != null) {
                launchers.remove(launcher);
                onExit(launcher, result);
                lastAlive = now.atSecond(result.uptimeSeconds());
            }
        }
        lastAlive = isRunning() || (isHeld && exit == null && !mayBeOver) ? now.time() : lastAlive;
        workers().flatMap(worker -> worker.gpus().stream()).forEach(this::onUse);
        gpus.replaceAll((index, before) -> isRunning() && !readable.contains(index) ? before : use(before));
    }

    /** Notes whether only an idle process in the background keeps its GPUs. Call it after {@link #update}. */
    void findLeftover(Function<RunningProcess, String> names, Set<Integer> readable, Tick now) {
        if (holder == null
                || holder.equals(runProcess)
                || killed != null
                || labels.name().equals(RunRequest.SHELL)
                || !readable.containsAll(gpus.keySet())
                || !workers().allMatch(Worker::isIdle)) {
            findings = findings.withLeftover(null);
        } else if (findings.leftover() == null) {
            findings = findings.withLeftover(new JobFindings.Leftover(
                    workers()
                            .findFirst()
                            .map(worker -> worker.owner().program())
                            .orElse(names.apply(holder)),
                    now.time()));
        }
    }

    private void onUse(int index) {
        if (gpus.putIfAbsent(index, GpuUse.unused(index)) == null && runProcess != null && !hasUnknownGpus) {
            add(new JobFindings.Conflict(index, true, ""));
        }
    }

    private void follow(LocalJob launcher, Tick now) {
        Worker first = launcher.firstWorker();
        if (first == null) {
            return;
        }
        launcher.crash().ifPresent(crash -> findings = findings.with(crash));
        // A worker that was seen once may be gone already.
        first.gpus().forEach(this::onUse);
        first.gpus()
                .forEach(index -> gpus.compute(
                        index,
                        (_, use) -> use != null && use.wasUsed()
                                ? use
                                : new GpuUse(index, List.of(), WorkerActivity.UNKNOWN, now.time())));
        LauncherReport report = launcher.report();
        restarts = Math.max(restarts, report.restarts());
        report.failures().stream()
                .filter(knownFailures::add)
                .forEach(failure -> exits.add(
                        new WorkerExit(failure.gpu(), failure.reason(), now.atSecond(failure.uptimeSeconds()))));
        exits.subList(0, Math.max(0, exits.size() - LauncherSection.MAX_FAILURES))
                .clear();
        named = named == null ? launcher : named;
        if (launcher.equals(named)) {
            identify(first.owner());
        }
    }

    /** The owner of a container can become known later, and a notebook can be renamed. Ray names its workers after they start. */
    private void identify(GpuProcess.Owner owner) {
        String program = Objects.requireNonNullElse(owner.program(), labels.program());
        boolean isUnnamed = labels.name().isEmpty()
                || (labels.starter() == Starter.OTHER
                        && (program.endsWith(".ipynb") || labels.name().equals("ray::IDLE")));
        labels = (isUnnamed ? labels.withName(program) : labels).withWorker(program, owner.run());
        if (labels.starter() == Starter.OTHER && owner.user() != null) {
            labels = labels.withUser(Pods.account(owner.user()), owner.isGuess());
        }
    }

    private GpuUse use(GpuUse before) {
        List<Long> pids = new ArrayList<>();
        List<WorkerActivity> activities = new ArrayList<>();
        launchers.forEach(launcher -> launcher.workersOnGpus().stream()
                .filter(worker -> worker.gpus().contains(before.index()))
                .forEach(worker -> {
                    pids.add(worker.process().pid());
                    activities.add(launcher.activity(worker));
                }));
        return pids.isEmpty()
                ? before.leftAt(lastAlive)
                : new GpuUse(
                        before.index(),
                        pids.stream().limit(MAX_WORKERS_PER_GPU).toList(),
                        Collections.min(activities),
                        null);
    }

    /**
     * The command of {@code run} or the batch script decides. If it succeeded and left the work to other processes, they decide. A process that
     * never used a GPU is only taken for that work if no other did, and if it didn't just clean up.
     */
    private void onExit(LocalJob launcher, Exit result) {
        boolean isMain = launcher.launcher().process().equals(runProcess)
                || launcher.launcher().evidence() == Launcher.Evidence.SLURM_BATCH;
        boolean didWork = launcher.firstWorker() != null
                || (gpus.values().stream().noneMatch(GpuUse::wasUsed)
                        && (result.isFailure() || launcher.watchedSeconds() > LauncherResult.EXIT_SECONDS));
        hasCommandFailed |= isMain && result.state() != JobState.FINISHED;
        if (exit == null
                || (isMain
                        ? !exit.isKernelReport() || result.isCode(0)
                        : didWork && exit.state() == JobState.FINISHED)) {
            exit = result;
        }
    }

    /**
     * Whether a job of {@code corelink run} is over although it has left processes running: its command has failed, or its work in the
     * background has stopped using its GPUs. A kill is only over when all processes are.
     */
    boolean isOutlived(Set<Integer> readable, Tick now) {
        if (runProcess == null
                || exit == null
                || watches(runProcess)
                || runProcess.equals(holder)
                || labels.name().equals(RunRequest.SHELL)
                || isBeingKilled(now.time())) {
            return false;
        }
        return hasCommandFailed
                || (reported != null && reported != 0)
                || (readable.containsAll(gpus.keySet())
                        && gpus.values().stream().anyMatch(GpuUse::wasUsed)
                        && gpus.values().stream().noneMatch(GpuUse::hasProcesses)
                        && lastWork(now).plus(UNUSED_TIMEOUT).isBefore(now.time()));
    }

    /** The latest exit that counts, or the last use of a GPU. */
    private Instant lastWork(Tick now) {
        long exited = Objects.requireNonNull(exit).uptimeSeconds();
        return Stream.concat(
                        Stream.of(exited == 0 ? Objects.requireNonNull(start) : now.atSecond(exited)),
                        gpus.values().stream().map(GpuUse::left).filter(Objects::nonNull))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    /** Lets go of what a job that {@link #isOutlived} has left running, and returns those processes. */
    List<RunningProcess> detach(Consumer<LocalJob> onDetached, Tick now) {
        List<RunningProcess> left = Stream.concat(launcherProcesses().stream(), orphans.stream())
                .distinct()
                .toList();
        if (!launchers.isEmpty() && Objects.requireNonNull(exit).uptimeSeconds() != 0) {
            lastAlive = lastWork(now);
        }
        launchers.forEach(onDetached);
        launchers.clear();
        return left;
    }

    /** A launcher exited while the server wasn't running. */
    void onUnseenExit(RunningProcess launcher) {
        hasSuccessor |= !launcher.equals(runProcess);
        exit = exit != null && exit.state() != JobState.FINISHED ? exit : Exit.unknown(0);
    }

    void measure(JobSummary next) {
        summary = summary.then(next);
    }

    /** The result according to its processes, once all have exited. */
    JobResult localResult(Tick now) {
        Instant end = start != null && lastAlive.isBefore(start) ? start : lastAlive;
        JobResult result = JobResult.of(exit == null ? Exit.unknown(0) : exit, end, now.time());
        if (needsReport()) {
            Exit code = Exit.of(OptionalInt.of(Objects.requireNonNull(reported) << Byte.SIZE), "", false, 0);
            result = JobResult.of(code, end, now.time()).because(JobResult.Cause.EXIT, code.state());
        }
        if (!isBeingKilled(end)) {
            return result;
        }
        Instant signaled = Objects.requireNonNullElse(firstKilled, killed);
        boolean wasLimitFirst =
                deadline().filter(time -> !time.isAfter(signaled)).isPresent();
        return result.because(wasLimitFirst ? JobResult.Cause.TIME_LIMIT : JobResult.Cause.KILLED, JobState.STOPPED);
    }

    JobRecord toRecord() {
        List<Long> above = launchers.stream()
                .flatMap(launcher -> launcher.report().pids())
                .filter(pid ->
                        gpus.values().stream().noneMatch(gpu -> gpu.pids().contains(pid)))
                .distinct()
                .limit(MAX_LAUNCHERS)
                .toList();
        boolean isSuspended = isRunning() && launchers.stream().allMatch(LocalJob::isSuspended);
        return new JobRecord(
                number,
                labels,
                submitted,
                start,
                List.copyOf(gpus.values()),
                new Processes(above, restarts, exits, isSuspended),
                null,
                summary,
                command,
                findings);
    }

    Checkpoint checkpoint(String boot) {
        return new Checkpoint(
                boot,
                lastAlive,
                runProcess,
                launchers.stream().map(LocalJob::launcher).toList(),
                container,
                exit,
                killed,
                firstKilled,
                wrapper,
                reported,
                stored,
                holder,
                grant,
                mayBeOver);
    }
}
