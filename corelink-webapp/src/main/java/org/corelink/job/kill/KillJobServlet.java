package org.corelink.job.kill;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.corelink.auth.FormServlet;
import org.corelink.auth.PasswordQuestion;
import org.corelink.auth.Permission;
import org.corelink.auth.StepUp;
import org.corelink.auth.access.Role;
import org.corelink.auth.pam.AccountCheck.UnixAccount;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.job.JobState;
import org.corelink.job.cluster.Job;
import org.corelink.job.cluster.JobStatus;
import org.corelink.job.cluster.JobTracker;
import org.corelink.job.cluster.SweepIndex;
import org.corelink.job.cluster.WholeSweep;
import org.corelink.job.kill.JobKiller.Signal;
import org.corelink.job.kill.KillPlan.Obstacle;
import org.corelink.node.linux.RunningProcess;
import org.corelink.shared.Impure;
import org.corelink.ui.context.Console;

/**
 * Kills a job's processes on this node, or cancels a queued job: {@code POST} with the session's token and {@code job}, and {@code force=true} for SIGKILL. With
 * {@code sweep=true}, it cancels the queued jobs of that job's whole sweep on this node. It redirects to the job's page, which shows the result or asks for the password.
 */
@Impure
public final class KillJobServlet extends FormServlet {
    public static final String PATH = "/kill-job";

    private static final long serialVersionUID = 1L;

    private final transient Console console;
    private final transient JobKiller killer;

    public KillJobServlet(Console console, JobKiller killer) {
        this.console = console;
        this.killer = killer;
    }

    @Override
    protected boolean isComplete(HttpServletRequest request) {
        return !text(request, "job").isEmpty();
    }

    @Override
    protected void serve(HttpServletRequest request, HttpServletResponse response, HttpSession session)
            throws IOException, InterruptedException {
        Optional<String> problem = console.get(StepUp.class).problem(request);
        Optional<UnixAccount> account = console.get(Permission.class).account(request);
        Optional<Job> job = console.get(JobTracker.class).all().stream()
                .map(JobStatus::job)
                .filter(each -> each.hasId(text(request, "job")))
                .findFirst();
        if (job.isEmpty()) {
            redirect(request, response, "/jobs");
            return;
        }
        Attempt attempt = new Attempt(request, job.get());
        if (!job.get().hasStarted() || text(request, "cancel").equals("true")) {
            attempt.cancel(account.isPresent(), problem, response);
            return;
        }
        KillPlan plan = account.map(attempt::plan).orElse(KillPlan.blocked(Obstacle.FORBIDDEN));
        String page = "/" + job.get().address();
        if (plan.obstacle() == Obstacle.NO_PROCESS) {
            redirect(request, response, page + "&kill=ask");
        } else if (plan.obstacle() != null) {
            attempt.refuse(plan.obstacle());
            response.sendError(HttpServletResponse.SC_FORBIDDEN);
        } else if (problem.isPresent() || !console.get(Permission.class).isPasswordRecent(request)) {
            attempt.askForPassword(problem);
            redirect(request, response, page);
        } else {
            attempt.send(plan);
            redirect(request, response, page);
        }
    }

    @Impure
    private final class Attempt {
        private final HttpServletRequest request;
        private final Job job;
        private final boolean isForced;

        Attempt(HttpServletRequest request, Job job) {
            this.request = request;
            this.job = job;
            isForced = text(request, "force").equals("true");
        }

        KillPlan plan(UnixAccount account) {
            if (!isForced) {
                return killer.planByServer(
                        job, owner -> ProcessEnding.judge(owner, KillJobForm.uid(owner), request, account));
            }
            // SIGKILL only goes to what this session was allowed to send SIGTERM to. An admin may have lost the role
            // since.
            boolean isStillAllowed =
                    request.isUserInRole(Role.ADMIN.roleName()) || job.user().equalsIgnoreCase(request.getRemoteUser());
            return KilledJob.of(request.getSession(), job.id())
                    .filter(before -> isStillAllowed && before.mayForce(System.nanoTime()))
                    .map(before -> new KillPlan(before.survivors(), null, List.of(), List.of(), KillPlan.Bounds.NONE))
                    .orElse(KillPlan.blocked(Obstacle.FORBIDDEN));
        }

        void send(KillPlan plan) throws InterruptedException {
            List<RunningProcess> processes = plan.processes();
            if (processes.isEmpty()) {
                return;
            }
            Signal signal = isForced ? Signal.KILL : Signal.TERM;
            Optional<Duration> earlier = killer.claimSignal(job, plan, signal, requester());
            List<RunningProcess> signaled =
                    earlier.isPresent() ? processes : killer.signal(job, plan, isForced, requester());
            String repetition = earlier.map(age -> " " + JobKiller.describeRepetition(job, age))
                    .orElse("");
            new KilledJob(
                            job.id(),
                            plan,
                            signaled,
                            plan.describeSpared() + repetition,
                            earlier.isPresent(),
                            isForced,
                            System.nanoTime())
                    .storeIn(request.getSession());
        }

        /** A job that has just started isn't killed without a confirmation. One's own queued job has no work to lose, so it needs no password. */
        void cancel(boolean hasAccount, Optional<String> problem, HttpServletResponse response) throws IOException {
            boolean isOwn = job.user().equals(request.getRemoteUser());
            if (!hasAccount || (!isOwn && !request.isUserInRole(Role.ADMIN.roleName()))) {
                refuse(Obstacle.FORBIDDEN);
                response.sendError(HttpServletResponse.SC_FORBIDDEN);
            } else if (!isOwn
                    && (problem.isPresent() || !console.get(Permission.class).isPasswordRecent(request))) {
                askForPassword(problem);
                redirect(request, response, "/" + job.address());
            } else {
                List<Job> jobs = isForSweep() ? queuedInSweep() : List.of(job);
                JobKiller.Cancellation result = killer.cancel(jobs, requester());
                int cancelled = result.queued().size();
                boolean isCancelled = cancelled > 0 || isForSweep();
                if (isCancelled) {
                    String what = isForSweep() ? describeQueued(cancelled, jobs) + ". Running jobs go on" : job.title();
                    request.getSession()
                            .setAttribute(
                                    KillJobForm.RESULT,
                                    result.isStored() ? "Cancelled " + what + "." : result.failure());
                }
                console.get(JobTracker.class).refresh(console.view(), new Moment(Instant.now(), System.nanoTime()));
                redirect(request, response, isCancelled ? "/jobs" : "/" + job.address() + "&kill=ask");
            }
        }

        private boolean isForSweep() {
            return text(request, "sweep").equals("true");
        }

        private List<Job> queuedInSweep() {
            JobTracker tracker = console.get(JobTracker.class);
            SweepIndex sweeps = new SweepIndex(
                    tracker
                            .records(
                                    Instant.MIN,
                                    part -> part.record().labels().user().equals(job.user()))
                            .stream());
            Optional<WholeSweep> sweep = sweeps.sweepOf(job.id());
            return tracker.all().stream()
                    .filter(status -> status.state() == JobState.QUEUED)
                    .map(JobStatus::job)
                    .filter(each -> sweep.isEmpty()
                            ? each.hasId(job.id())
                            : sweeps.sweepOf(each.id()).equals(sweep))
                    .filter(each -> each.parts().stream().allMatch(killer::isHere))
                    .toList();
        }

        private String describeQueued(int count, List<Job> jobs) {
            return KillJobForm.describeQueued(count, jobs.isEmpty() ? List.of(job) : jobs);
        }

        void askForPassword(Optional<String> problem) {
            List<Job> queued = isForSweep() ? queuedInSweep() : List.of();
            request.getSession()
                    .setAttribute(
                            KillJobForm.QUESTION,
                            PasswordQuestion.of(
                                    request,
                                    isForSweep()
                                            ? "cancel " + describeQueued(queued.size(), queued)
                                            : (job.hasStarted() ? "kill " : "cancel ") + job.title(),
                                    problem.orElse(null)));
        }

        void refuse(Obstacle obstacle) {
            killer.refuse(requester(), job, obstacle, isForced);
        }

        private JobKiller.Requester requester() {
            return new JobKiller.Requester(request.getRemoteUser(), request.getRemoteAddr());
        }
    }
}
