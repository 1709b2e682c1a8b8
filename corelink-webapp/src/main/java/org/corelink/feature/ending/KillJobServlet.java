package org.corelink.feature.ending;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.corelink.auth.AuditLog;
import org.corelink.auth.AuditLog.AuditEvent;
import org.corelink.auth.FormServlet;
import org.corelink.auth.PasswordQuestion;
import org.corelink.auth.Permission;
import org.corelink.auth.Role;
import org.corelink.auth.StepUp;
import org.corelink.auth.pam.AccountCheck.UnixAccount;
import org.corelink.auth.pam.ProcessEnder;
import org.corelink.auth.pam.ProcessEnder.EndResult;
import org.corelink.console.Console;
import org.corelink.feature.ending.KillPlan.Obstacle;
import org.corelink.job.cluster.Job;
import org.corelink.job.cluster.JobStatus;
import org.corelink.job.cluster.JobTracker;
import org.corelink.linux.RunningProcess;
import org.corelink.shared.EnumWords;
import org.corelink.shared.Impure;
import org.jspecify.annotations.Nullable;

/**
 * Kills a job's processes on this node: {@code POST} with the session's token and {@code job}, and {@code force=true} for SIGKILL. It
 * redirects to the job's page, which shows the result or asks for the password. Each signal and each refusal is audited.
 */
@Impure
final class KillJobServlet extends FormServlet {
    static final String PATH = "/kill-job";

    private static final long serialVersionUID = 1L;
    private static final System.Logger LOG = System.getLogger(KillJobServlet.class.getName());

    private final transient Console console;
    private final transient ProcessEnder ender;

    KillJobServlet(Console console, ProcessEnder ender) {
        this.console = console;
        this.ender = ender;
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
        KillPlan plan = account.map(attempt::plan).orElse(KillPlan.blocked(Obstacle.FORBIDDEN));
        String page = "/" + job.get().address();
        if (plan.obstacle() == Obstacle.NO_PROCESS) {
            redirect(request, response, page + "&kill=ask");
        } else if (plan.obstacle() != null) {
            attempt.audit(null, "refused: " + EnumWords.spaced(plan.obstacle()));
            response.sendError(HttpServletResponse.SC_FORBIDDEN);
        } else if (problem.isPresent() || !console.get(Permission.class).isPasswordRecent(request)) {
            String subject = "kill " + job.get().name();
            session.setAttribute(KillJobForm.QUESTION, PasswordQuestion.of(request, subject, problem.orElse(null)));
            redirect(request, response, page);
        } else {
            attempt.send(plan.processes());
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
                return KillJobForm.plan(
                        console, job, owner -> ProcessEnding.judge(owner, KillJobForm.uid(owner), request, account));
            }
            // SIGKILL only goes to what this session was allowed to send SIGTERM to. An admin may have lost the role
            // since.
            boolean isStillAllowed =
                    request.isUserInRole(Role.ADMIN.roleName()) || job.user().equalsIgnoreCase(request.getRemoteUser());
            return KilledJob.of(request.getSession(), job.id())
                    .filter(before -> isStillAllowed && before.mayForce(System.nanoTime()))
                    .map(before -> new KillPlan(before.survivors(), null))
                    .orElse(KillPlan.blocked(Obstacle.FORBIDDEN));
        }

        void send(List<RunningProcess> processes) throws InterruptedException {
            if (processes.isEmpty()) {
                return;
            }
            List<RunningProcess> signaled = new ArrayList<>();
            for (RunningProcess process : processes) {
                EndResult result = signal(process);
                audit(process, result == EndResult.ENDED ? "had already ended" : EnumWords.spaced(result));
                if (result == EndResult.SENT || result == EndResult.ENDED) {
                    signaled.add(process);
                }
            }
            new KilledJob(job.id(), signaled, processes.size() - signaled.size(), isForced, System.nanoTime())
                    .storeIn(request.getSession());
        }

        private EndResult signal(RunningProcess process) throws InterruptedException {
            try {
                return ender.end(process, isForced);
            } catch (IOException e) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "Couldn''t kill the job because the PAM helper didn''t respond: {0}",
                        e.getMessage());
                return EndResult.FAILED;
            }
        }

        void audit(@Nullable RunningProcess process, String result) {
            AuditEvent event = AuditEvent.of("kill-job", request.getRemoteAddr(), request.getRemoteUser())
                    .with("pid", process == null ? "n/a" : Long.toString(process.pid()))
                    .with("owner", job.user())
                    .with("program", job.program())
                    .with("signal", isForced ? "SIGKILL" : "SIGTERM")
                    .with("result", result);
            console.get(AuditLog.class).record(job.isUserGuessed() ? event.with("owner-guessed", "true") : event);
        }
    }
}
