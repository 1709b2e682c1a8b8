package org.corelink.job.kill;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.corelink.auth.PasswordQuestion;
import org.corelink.auth.PersonRequest;
import org.corelink.auth.access.Role;
import org.corelink.auth.pam.LoginDefinitions;
import org.corelink.cluster.NodeAccess;
import org.corelink.job.cluster.Job;
import org.corelink.job.cluster.JobStatus;
import org.corelink.job.cluster.KillCommands;
import org.corelink.job.cluster.SweepName;
import org.corelink.job.kill.KillPlan.Obstacle;
import org.corelink.job.kill.KilledJob.Progress;
import org.corelink.node.gpu.GpuProcess.Owner;
import org.corelink.shared.Impure;
import org.corelink.shared.text.Plural;
import org.corelink.ui.context.Console;
import org.corelink.ui.page.NodeNotices;
import org.jspecify.annotations.Nullable;

/** The Kill button of a job, its confirmation on the job's page, and the result. */
@Named
@RequestScoped
@Impure
public class KillJobForm {
    /** Session attribute: the {@link PasswordQuestion} that the next page shows. */
    static final String QUESTION = KillJobForm.class.getName();

    /** Session attribute: the text that the Jobs tab shows next. */
    static final String RESULT = QUESTION + ".result";

    private static final int MAX_LISTED_PIDS = 16;

    private final Console console;
    private final HttpServletRequest request;
    private final boolean isAdmin;
    private @Nullable PasswordQuestion question;
    private @Nullable Confirmation confirmation;

    @Inject
    public KillJobForm(Console console, HttpServletRequest request) {
        this.console = console;
        this.request = request;
        isAdmin = request.isUserInRole(Role.ADMIN.roleName());
    }

    /** Whether a job gets the button. It only leads to the confirmation, which says what is possible. */
    public boolean isOffered(@Nullable JobStatus status) {
        return status != null
                && !status.state().isOver()
                && !status.job().parts().getFirst().isOnlyInSlurm()
                && (status.job().hasStarted() || !status.job().shortId().isEmpty())
                && mayStop(status.job());
    }

    private boolean mayStop(Job job) {
        return !job.isSimulated() && (isAdmin || job.user().equals(request.getRemoteUser()));
    }

    /** Whether the user can stop the job with {@code corelink kill}, but not on this node's pages. */
    public boolean needsCommand(JobStatus status) {
        Job job = status.job();
        return !status.state().isOver()
                && mayStop(job)
                && !job.shortId().isEmpty()
                && job.parts().stream().noneMatch(console.get(JobKiller.class)::isHere);
    }

    /** Names jobs of a sweep, as in {@code "7 queued jobs of anna's lr-* on ws1"}. */
    public static String describeQueued(int count, List<Job> jobs) {
        Job first = jobs.getFirst();
        return Plural.counted(count, "queued job") + " of " + first.user() + "'s "
                + SweepName.ofEach(jobs.stream().map(Job::name).sorted().toList()) + " on "
                + first.hosts().getFirst();
    }

    /** What the last Cancel has done, once; empty for nothing. */
    public String takeResult() {
        return Objects.toString(PersonRequest.take(request, RESULT), "");
    }

    /** Where the button leads. Only a job's own node can kill it, so that may be the job's page there. */
    public Target target(JobStatus status) {
        Job job = status.job();
        Target page = job.jobId().isEmpty() && job.hosts().size() <= 1 ? ownPage(job) : new Target(job.address(), "");
        return new Target(page.link + "&kill=ask", page.host);
    }

    /** The job's page on its own node, or here if that node has none that can be reached. */
    public Target ownPage(Job job) {
        return console.view()
                .node(job.parts().getFirst().node())
                .filter(node -> !node.self())
                .flatMap(node -> NodeAccess.ownSite(node, NodeNotices.visit(console, request))
                        .map(site -> new Target(site + job.address(), node.name())))
                .orElse(new Target(job.address(), ""));
    }

    /** {@code host} is empty for this node. */
    public record Target(String link, String host) {}

    /** Whether the job is queued on this node, where one click cancels it. */
    public boolean canCancel(@Nullable JobStatus status) {
        return status != null
                && isOffered(status)
                && !status.job().hasStarted()
                && status.job().parts().stream().anyMatch(console.get(JobKiller.class)::isHere);
    }

    /**
     * What killing a job would do.
     *
     * @param obstacle key of the text that says why it can't be killed here; empty if it can
     * @param processes how many get the signal
     * @param pids the first of them
     * @param commands stop the whole job from a terminal; empty if the button does that, or if the user shouldn't
     */
    public record Confirmation(String obstacle, int processes, String pids, List<String> commands) {}

    /** Null unless the user has pressed the button. */
    public @Nullable Confirmation confirmation(@Nullable JobStatus status) {
        if (confirmation == null
                && status != null
                && isOffered(status)
                && !canCancel(status)
                && request.getParameter("kill") != null) {
            confirmation = confirm(status.job());
        }
        return confirmation;
    }

    private Confirmation confirm(Job job) {
        if (!job.hasStarted()) {
            return new Confirmation("kill.queued", 0, "", KillCommands.commands(job));
        }
        KillRule rule = new KillRule(request.getRemoteUser(), isAdmin, LoginDefinitions.firstPerson());
        KillPlan plan = console.get(JobKiller.class)
                .planByServer(job, owner -> rule.judge(owner.user(), owner.evidence(), uid(owner)));
        Obstacle obstacle = plan.obstacle();
        if (job.isUserGuessed() && !isAdmin) {
            return new Confirmation("kill." + Obstacle.GUESSED, 0, "", List.of());
        }
        boolean needsCommands = obstacle == null
                ? job.gpus().stream().map(gpu -> gpu.key().node()).distinct().count() > 1
                : obstacle != Obstacle.FORBIDDEN && obstacle != Obstacle.GUESSED;
        String pids = plan.processes().stream()
                .limit(MAX_LISTED_PIDS)
                .map(process -> Long.toString(process.pid()))
                .collect(Collectors.joining(" ", "", plan.processes().size() > MAX_LISTED_PIDS ? " …" : ""));
        return new Confirmation(
                obstacle == null ? "" : "kill." + obstacle,
                plan.processes().size(),
                pids,
                needsCommands ? KillCommands.commands(job) : List.of());
    }

    static long uid(Owner owner) {
        return Objects.requireNonNull(owner.running()).uid();
    }

    /** What became of the job that this session killed; null for any other job. */
    public @Nullable Progress progress(@Nullable JobStatus status) {
        return status == null
                ? null
                : KilledJob.of(request.getSession(), status.job().id())
                        .map(killed -> killed.progress(System.nanoTime()))
                        .orElse(null);
    }

    /** The form that waits for the password; null if there is none. */
    public @Nullable PasswordQuestion getQuestion() {
        if (PersonRequest.take(request, QUESTION) instanceof PasswordQuestion waiting) {
            question = waiting;
        }
        return question;
    }
}
