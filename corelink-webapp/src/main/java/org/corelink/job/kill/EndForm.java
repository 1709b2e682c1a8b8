package org.corelink.job.kill;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Optional;
import org.corelink.auth.FormToken;
import org.corelink.auth.PasswordQuestion;
import org.corelink.auth.PersonRequest;
import org.corelink.auth.access.Role;
import org.corelink.auth.pam.LoginDefinitions;
import org.corelink.job.kill.EndedProcess.EndedLine;
import org.corelink.job.kill.KillRule.Verdict;
import org.corelink.node.linux.AppArmor;
import org.corelink.node.linux.RunningProcess;
import org.corelink.ui.page.node.ProcessLine;
import org.jspecify.annotations.Nullable;

/** The buttons that end processes of this node, and the results. */
@Named
@RequestScoped
public class EndForm {
    /** Path of the servlet that ends processes. It exists only where CoreLink can do so. */
    public static final String PATH = "/end-process";

    /** Session attribute: the {@link PasswordQuestion} that the next page shows. */
    public static final String QUESTION = EndForm.class.getName();

    private final HttpServletRequest request;
    private final long firstPerson;
    private @Nullable String token;
    private @Nullable PasswordQuestion question;

    @Inject
    public EndForm(HttpServletRequest request) {
        this(request, LoginDefinitions.firstPerson());
    }

    private EndForm(HttpServletRequest request, long firstPerson) {
        this.request = request;
        this.firstPerson = firstPerson;
    }

    public boolean isAvailable() {
        return request.getServletContext().getServletRegistration(PATH) != null;
    }

    /** Whether the user may end a process of this node; checked again when the button is pressed. */
    public boolean isOffered(ProcessLine process) {
        return isAvailable() && judge(process) == Verdict.ALLOWED && !isBlocked(process);
    }

    /** The key of the text that says why a process has no button, if the user would expect one; empty otherwise. */
    public String obstacle(ProcessLine process) {
        if (!isAvailable()) {
            return "";
        }
        return switch (judge(process)) {
            case ALLOWED -> isBlocked(process) ? "process.appArmor" : "";
            case ONLY_GUESSED -> "process.guessed";
            case FORBIDDEN -> "";
        };
    }

    private Verdict judge(ProcessLine process) {
        return judge(
                process,
                new KillRule(request.getRemoteUser(), request.isUserInRole(Role.ADMIN.roleName()), firstPerson));
    }

    static Verdict judge(ProcessLine process, KillRule rule) {
        RunningProcess running = process.running();
        return running == null ? Verdict.FORBIDDEN : rule.judge(process.user(), process.evidence(), running.uid());
    }

    private static boolean isBlocked(ProcessLine process) {
        RunningProcess running = process.running();
        return running != null && AppArmor.OF_HOST.blocksSignalsTo(running.pid());
    }

    public String getToken() {
        String made = token == null ? FormToken.forPage(request.getSession()) : token;
        token = made;
        return made;
    }

    public List<EndedLine> getEnded() {
        long now = System.nanoTime();
        return EndedProcess.of(request.getSession()).stream()
                .map(ended -> ended.line(now))
                .flatMap(Optional::stream)
                .toList();
    }

    /** The form that waits for the password; null if there is none. */
    public @Nullable PasswordQuestion getQuestion() {
        if (PersonRequest.take(request, QUESTION) instanceof PasswordQuestion waiting) {
            question = waiting;
        }
        return question;
    }
}
