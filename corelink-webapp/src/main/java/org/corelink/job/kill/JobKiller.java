package org.corelink.job.kill;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.auth.access.AuditLog;
import org.corelink.auth.access.AuditLog.AuditEvent;
import org.corelink.auth.pam.LoginDefinitions;
import org.corelink.auth.pam.ProcessEnder;
import org.corelink.auth.pam.ProcessEnder.EndResult;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.NodeView;
import org.corelink.gossip.NodeId;
import org.corelink.job.RunPeriod;
import org.corelink.job.cluster.Job;
import org.corelink.job.cluster.JobPart;
import org.corelink.job.cluster.JobStatus;
import org.corelink.job.cluster.JobTracker;
import org.corelink.job.cluster.KillCommands;
import org.corelink.job.kill.KillPlan.Bounds;
import org.corelink.job.kill.KillPlan.Obstacle;
import org.corelink.job.kill.KillRule.Verdict;
import org.corelink.job.local.JobRecorder;
import org.corelink.job.queue.HostPrograms;
import org.corelink.job.queue.QueueEffect.Outcome;
import org.corelink.job.queue.QueueEffect.Reply;
import org.corelink.job.run.RunMessages;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuProcess.Owner;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.RunningProcess;
import org.corelink.shared.EnumWords;
import org.corelink.shared.Impure;
import org.corelink.shared.text.Plural;
import org.corelink.shared.text.ShellWord;
import org.corelink.ui.terminal.Caller;
import org.corelink.ui.terminal.ClientSteps;
import org.corelink.ui.terminal.CommandException;
import org.jspecify.annotations.Nullable;

/** Kills and cancels this node's jobs for the web UI and for {@code corelink kill}. Each signal and each refusal is audited. Thread-safe. */
@Impure
public final class JobKiller {
    private static final System.Logger LOG = System.getLogger(JobKiller.class.getName());

    private final Optional<JobRecorder> recorder;
    private final Optional<ProcessEnder> ender;
    private final Function<Collection<Long>, Reply> queue;
    private final JobTracker tracker;
    private final Supplier<ClusterView> view;
    private final AuditLog audit;
    private final SentSigterms sigterms = new SentSigterms();

    public enum Signal {
        /** SIGTERM, unless the job is still saving after one. */
        TERM,
        TERM_AGAIN,
        KILL
    }

    /** Who asks. The address is empty for a local command. */
    record Requester(String user, String address) {
        static Requester of(Caller caller) {
            return new Requester(caller.person(), "");
        }
    }

    /**
     * @param ender empty if the server doesn't run as root
     * @param queue cancels those of the jobs with these numbers that are still queued
     */
    public JobKiller(
            Optional<JobRecorder> recorder,
            Optional<ProcessEnder> ender,
            Function<Collection<Long>, Reply> queue,
            JobTracker tracker,
            Supplier<ClusterView> view,
            AuditLog audit) {
        this.recorder = recorder;
        this.ender = ender;
        this.queue = queue;
        this.tracker = tracker;
        this.view = view;
        this.audit = audit;
    }

    /** The {@code corelink run} of each unfinished job, by its number. */
    public Map<Long, RunningProcess> runProcesses() {
        return recorder.map(JobRecorder::runProcesses).orElse(Map.of());
    }

    private Stream<Long> numbers(Job job) {
        return job.parts().stream()
                .filter(this::isHere)
                .map(part -> part.record().number());
    }

    private List<RunningProcess> commands(Job job, Map<Long, RunningProcess> processes) {
        return numbers(job)
                .flatMap(number -> Stream.ofNullable(processes.get(number)))
                .toList();
    }

    boolean isHere(JobPart part) {
        return view.get().node(part.node()).filter(NodeView::self).isPresent();
    }

    /** For the web UI, where the server sends all signals. */
    KillPlan planByServer(Job job, Function<Owner, Verdict> rule) {
        return plan(job, rule).byServer(ender.isPresent());
    }

    private KillPlan plan(Job job, Function<Owner, Verdict> rule) {
        NodeView self = view.get().self().orElse(null);
        if (self == null) {
            return KillPlan.blocked(Obstacle.ELSEWHERE);
        }
        List<Job> running = tracker.runs().stream().map(JobStatus::job).toList();
        boolean hasExpired = hasExpired(job);
        List<Job> included = hasExpired ? startedBy(job) : List.of();
        KillPlan plan = KillPlan.of(job, included, running, self, commands(job, runProcesses()), rule);
        if (plan.obstacle() == Obstacle.NO_PROCESS) {
            plan = KillPlan.of(job, included, running, self, launchers(job), rule);
        }
        return hasExpired ? plan : plan.withoutTypedCommands();
    }

    private List<RunningProcess> launchers(Job job) {
        return recorder.stream()
                .flatMap(records -> numbers(job).flatMap(number -> records.launchersOf(number).stream()))
                .toList();
    }

    /**
     * Call it before a job gets a signal. If the job is still saving after a SIGTERM, this one must not be sent, and the result says how long
     * ago that was.
     */
    Optional<Duration> claimSignal(Job job, KillPlan plan, Signal signal, Requester requester) {
        Optional<Duration> earlier = Optional.empty();
        if (signal == Signal.TERM) {
            earlier = sigterms.addUnlessSent(job, plan, hasExpired(job), System.nanoTime());
        } else if (signal != Signal.KILL) {
            sigterms.add(job.id(), plan.processes(), System.nanoTime());
        }
        earlier.ifPresent(_ -> audit(requester, job, null, signalName(false), "already sent"));
        return earlier;
    }

    /** The IDs of the processes that the driver lists on this node. */
    public Set<Long> gpuProcesses() {
        return view.get().self().stream()
                .flatMap(KillPlan::gpuProcesses)
                .map(GpuProcess::pid)
                .collect(Collectors.toSet());
    }

    private static boolean hasExpired(Job job) {
        return job.deadline().filter(Instant.now()::isAfter).isPresent();
    }

    /** The jobs that were started in this job's shell, tmux or Jupyter server. They outlast a kill, but not its time limit. */
    private List<Job> startedBy(Job job) {
        List<RunningProcess> commands = commands(job, runProcesses());
        NodeId node = view.get().self().map(NodeView::id).orElse(null);
        if (node == null) {
            return List.of();
        }
        return tracker.runs().stream()
                .map(JobStatus::job)
                .filter(other -> !other.id().equals(job.id()))
                .filter(other -> KillPlan.workerPids(other, node).stream()
                        .map(LinuxProcess::of)
                        .anyMatch(worker -> commands.stream().anyMatch(each -> HostPrograms.isStartedBy(each, worker))))
                .toList();
    }

    /** @param others the jobs that weren't queued any more */
    record Cancellation(List<Job> queued, List<Job> others, boolean isStored) {
        String failure() {
            return "CoreLink can't store the cancellation of " + Plural.counted(queued.size(), "queued job")
                    + ", because " + RunMessages.STORAGE
                    + ". It holds them back and keeps trying, but a restart would queue them again. Once the disk"
                    + " works, check them: corelink jobs queued";
        }
    }

    /** Cancels those of the jobs that are still queued. */
    Cancellation cancel(List<Job> jobs, Requester requester) {
        Map<Long, RunningProcess> processes = runProcesses();
        Reply reply = queue.apply(jobs.stream().flatMap(this::numbers).toList());
        Set<Long> cancelled = Set.copyOf(reply.numbers());
        Cancellation result = new Cancellation(new ArrayList<>(), new ArrayList<>(), reply.outcome() == Outcome.DONE);
        for (Job job : jobs) {
            Optional<Long> number = numbers(job).filter(cancelled::contains).findFirst();
            (number.isPresent() ? result.queued : result.others).add(job);
            number.ifPresent(found -> audit(
                    requester, job, processes.get(found), "n/a", result.isStored ? "cancelled" : "not stored yet"));
        }
        return result;
    }

    /**
     * Serves {@code corelink kill}. The command sends the signals that its user may send, so one's own jobs need no root server. If any job
     * is another user's, nothing happens. Returns the jobs that couldn't be killed for another reason, which the steps give.
     */
    public List<Job> kill(List<JobStatus> jobs, Caller caller, Signal signal, ClientSteps steps)
            throws CommandException, InterruptedException {
        boolean isForced = signal == Signal.KILL;
        Requester requester = Requester.of(caller);
        List<Job> open = jobs.stream()
                .filter(status -> !status.state().isOver())
                .map(JobStatus::job)
                .toList();
        for (Job job : open) {
            if (!caller.isAdmin() && !job.user().equals(caller.user())) {
                throw new CommandException(
                        CommandException.FAILED, refusal(requester, job, Obstacle.FORBIDDEN, isForced));
            }
        }
        // Queued jobs go first, or they would start on the GPUs of the others.
        Cancellation cancellation = cancel(open, requester);
        Map<Job, KillPlan> plans = new LinkedHashMap<>();
        List<Job> refused = new ArrayList<>();
        if (!cancellation.isStored) {
            steps.warn(cancellation.failure()).exitCode(CommandException.FAILED);
            refused.addAll(cancellation.queued);
        }
        KillRule rule = new KillRule(caller.user(), caller.isAdmin(), LoginDefinitions.firstPerson());
        for (Job job : refreshed(cancellation.others)) {
            KillPlan plan = planFor(job, caller, rule);
            if (plan.obstacle() != null && plan.obstacle() != Obstacle.NO_PROCESS) {
                steps.warn(refusal(requester, job, plan.obstacle(), isForced) + plan.describeSpared())
                        .exitCode(CommandException.FAILED);
                refused.add(job);
            } else {
                plans.put(job, plan);
            }
        }
        for (Map.Entry<Job, KillPlan> each : plans.entrySet()) {
            signalFor(caller, each.getKey(), each.getValue(), signal, steps);
            warnOfOwnJobs(each.getKey(), open, steps);
        }
        return refused;
    }

    private void warnOfOwnJobs(Job job, List<Job> killed, ClientSteps steps) {
        for (Job other : hasExpired(job) ? List.<Job>of() : startedBy(job)) {
            if (killed.stream().noneMatch(each -> each.hasId(other.id()))) {
                steps.warn(other.shortId() + " was started from " + job.shortId()
                        + ", but is a job of its own and goes on. To kill it too: corelink kill "
                        + ShellWord.of(other.shortId()));
            }
        }
    }

    /** Those of the jobs that aren't over now. A queued job may have started or ended in the meantime. */
    private List<Job> refreshed(List<Job> jobs) {
        tracker.refresh(view.get(), new Moment(Instant.now(), System.nanoTime()));
        return tracker.runs().stream()
                .map(JobStatus::job)
                .filter(each -> jobs.stream().anyMatch(named -> each.hasId(named.id())))
                .toList();
    }

    private KillPlan planFor(Job job, Caller caller, KillRule rule) {
        KillPlan plan = plan(job, owner -> {
            long uid = KillJobForm.uid(owner);
            if (uid == caller.uid()) {
                return Verdict.ALLOWED;
            }
            return caller.mayView() ? rule.judge(owner.user(), owner.evidence(), uid) : Verdict.FORBIDDEN;
        });
        KillPlan possible = canSignal(caller, plan.processes()) ? plan : plan.byServer(ender.isPresent());
        if (possible.equals(plan)) {
            return plan;
        }
        KillPlan own = plan(job, owner -> KillJobForm.uid(owner) == caller.uid() ? Verdict.ALLOWED : Verdict.FORBIDDEN);
        return own.obstacle() == null ? own : possible;
    }

    private void signalFor(Caller caller, Job job, KillPlan plan, Signal signal, ClientSteps steps)
            throws InterruptedException {
        boolean isForced = signal == Signal.KILL;
        List<RunningProcess> processes = plan.processes();
        if (isForced && plan.missesContainer()) {
            steps.warn("Warning: Docker can't pass SIGKILL on, so the container of " + job.shortId()
                    + " may go on. Find it with docker ps, and stop it with docker kill.");
        }
        if (!plan.spared().isEmpty()) {
            steps.warn("Only your own processes of " + job.shortId() + " get the signal." + plan.describeSpared());
        }
        if (!isForced && !plan.interactiveShells().isEmpty()) {
            steps.warn(job.shortId() + " has an interactive shell, which ignores SIGTERM. To close it: corelink kill"
                    + " --force " + ShellWord.of(job.shortId()));
        }
        Requester requester = Requester.of(caller);
        Optional<Duration> earlier = claimSignal(job, plan, signal, requester);
        if (earlier.isPresent()) {
            steps.warn(describeRepetition(job, earlier.get()));
        } else if (canSignal(caller, processes)) {
            for (RunningProcess process : processes) {
                recorder.ifPresent(records -> records.onKill(process));
                audit(requester, job, process, signalName(isForced), "sent by the command");
            }
            SignalOrder order = SignalOrder.of(plan, isForced);
            steps.signal(order.first(), isForced);
            if (!isForced && !processes.isEmpty()) {
                Bounds bounds = plan.bounds();
                steps.signalLater(
                        RunPeriod.GRACE,
                        order.trainings(),
                        order.later(),
                        order.first(),
                        bounds.run(),
                        bounds.shared(),
                        plan.trainingScripts());
            }
        } else if (signal(job, plan, isForced, requester).size() < processes.size()) {
            steps.warn("Couldn't signal all processes of " + job.shortId() + ". CoreLink's log has the details.")
                    .exitCode(CommandException.FAILED);
        }
    }

    static String describeRepetition(Job job, Duration age) {
        return "Sent nothing to " + job.shortId() + ", because it got SIGTERM "
                + Plural.counted(age.toSeconds(), "second")
                + " ago, and another can interrupt its saving. To send one anyway: corelink kill --again "
                + ShellWord.of(job.shortId());
    }

    private static boolean canSignal(Caller caller, List<RunningProcess> processes) {
        return caller.isRoot() || processes.stream().allMatch(process -> process.uid() == caller.uid());
    }

    private String refusal(Requester requester, Job job, Obstacle obstacle, boolean isForced) {
        refuse(requester, job, obstacle, isForced);
        return "Can't kill " + job.shortId() + ". "
                + switch (obstacle) {
                    case SLURM -> "Slurm manages it, so run: " + String.join("; ", KillCommands.commands(job));
                    case FORBIDDEN ->
                        "It isn't yours. Users can kill their own jobs, and admins those of other people.";
                    case GUESSED -> "Its owner is only a guess, so ask an admin, or stop its container.";
                    case NOT_ROOT, APP_ARMOR ->
                        "Its processes belong to another account, and CoreLink can't signal them here. Run the"
                                + " command with sudo.";
                    case ELSEWHERE, NO_PROCESS -> "It has no process on this node right now. Try again.";
                };
    }

    void refuse(Requester requester, Job job, Obstacle obstacle, boolean isForced) {
        audit(requester, job, null, signalName(isForced), "refused: " + EnumWords.spaced(obstacle));
    }

    /** Has the server send the signals, after {@link #claimSignal}. Returns the processes that got one, had already exited, or get theirs later. */
    List<RunningProcess> signal(Job job, KillPlan plan, boolean isForced, Requester requester)
            throws InterruptedException {
        SignalOrder order = SignalOrder.of(plan, isForced);
        JobEnding ending = isForced ? null : new JobEnding(plan, order);
        List<RunningProcess> signaled = signalAll(job, order.first(), isForced, requester);
        if (signaled.size() < order.first().size()) {
            sigterms.remove(job.id());
        }
        signaled.addAll(order.later());
        if (ending != null) {
            Thread.ofPlatform().daemon().name("job-kill").start(() -> follow(job, ending, requester));
        }
        return signaled;
    }

    private void follow(Job job, JobEnding ending, Requester requester) {
        try {
            ending.follow(this::gpuProcesses, processes -> signalAll(job, processes, false, requester));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private List<RunningProcess> signalAll(
            Job job, List<RunningProcess> processes, boolean isForced, Requester requester)
            throws InterruptedException {
        List<RunningProcess> signaled = new ArrayList<>();
        for (RunningProcess process : processes) {
            EndResult result = signal(process, isForced);
            audit(
                    requester,
                    job,
                    process,
                    signalName(isForced),
                    result == EndResult.ENDED ? "had already ended" : EnumWords.spaced(result));
            if (result == EndResult.SENT || result == EndResult.ENDED) {
                signaled.add(process);
            }
        }
        return signaled;
    }

    private EndResult signal(RunningProcess process, boolean isForced) throws InterruptedException {
        recorder.ifPresent(records -> records.onKill(process));
        try {
            return ender.orElseThrow().end(process, isForced);
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Couldn''t kill the job because the PAM helper didn''t respond: {0}",
                    e.getMessage());
            return EndResult.FAILED;
        }
    }

    /** Kills single processes. The record must know first, because the process can exit immediately. */
    public Optional<ProcessEnder> processEnder() {
        return ender.map(signals -> (process, isForced) -> {
            recorder.ifPresent(records -> records.onProcessKill(process));
            return signals.end(process, isForced);
        });
    }

    private static String signalName(boolean isForced) {
        return isForced ? "SIGKILL" : "SIGTERM";
    }

    private void audit(Requester requester, Job job, @Nullable RunningProcess process, String signal, String result) {
        AuditEvent event = AuditEvent.of("kill-job", requester.address, requester.user)
                .with("pid", process == null ? "n/a" : Long.toString(process.pid()))
                .with("owner", job.user())
                .with("program", job.program())
                .with("signal", signal)
                .with("result", result)
                .with("job", job.shortId());
        audit.record(job.isUserGuessed() ? event.with("owner-guessed", "true") : event);
    }
}
