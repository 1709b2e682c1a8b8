package org.corelink.job.kill;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.corelink.auth.FormServlet;
import org.corelink.auth.FormToken;
import org.corelink.auth.PasswordQuestion;
import org.corelink.auth.Permission;
import org.corelink.auth.StepUp;
import org.corelink.auth.access.AuditLog;
import org.corelink.auth.pam.ProcessEnder;
import org.corelink.cluster.ClusterView;
import org.corelink.gossip.NodeId;
import org.corelink.job.kill.ProcessEnding.Choice;
import org.corelink.job.kill.ProcessEnding.Outcome;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.shared.Impure;
import org.corelink.ui.context.Console;
import org.jspecify.annotations.Nullable;

/**
 * Ends a process of this node: {@code POST} with the session's {@link FormToken}, {@code pid} and {@code start}, and
 * {@code kill=true} for SIGKILL. It redirects to the page of this node, which shows the result or asks for the password.
 */
@Impure
public final class EndProcessServlet extends FormServlet {
    private static final long serialVersionUID = 1L;

    private final transient ProcessEnding ending;
    private final transient StepUp stepUp;
    private final String page;

    public EndProcessServlet(Console console, ProcessEnder ender) {
        ending = new ProcessEnding(
                ender, console.get(Permission.class), console.get(AuditLog.class), () -> processes(console.view()));
        stepUp = console.get(StepUp.class);
        page = "/machine.xhtml?id=" + console.get(NodeId.class);
    }

    /** The processes that use a GPU of this node. */
    private static List<GpuProcess> processes(ClusterView view) {
        return view.self().stream()
                .flatMap(node -> node.state().gpus().stream())
                .map(gpu -> gpu.reading().processes())
                .filter(Objects::nonNull)
                .flatMap(List::stream)
                .toList();
    }

    @Override
    protected boolean isComplete(HttpServletRequest request) {
        return isNumber(request.getParameter("pid")) && isNumber(request.getParameter("start"));
    }

    @Override
    protected void serve(HttpServletRequest request, HttpServletResponse response, HttpSession session)
            throws IOException, InterruptedException {
        Choice choice = new Choice(
                Long.parseLong(request.getParameter("pid")),
                Long.parseLong(request.getParameter("start")),
                "true".equals(request.getParameter("kill")));
        Optional<String> problem = stepUp.problem(request);
        if (problem.isPresent()) {
            ask(request, session, choice, problem.get());
        } else {
            switch (ending.end(request, choice)) {
                case Outcome.Done(var process) -> process.addTo(session);
                case Outcome.PasswordNeeded _ -> ask(request, session, choice, null);
                case Outcome.Refused _ -> {
                    response.sendError(HttpServletResponse.SC_FORBIDDEN);
                    return;
                }
            }
        }
        redirect(request, response, page);
    }

    private static void ask(HttpServletRequest request, HttpSession session, Choice choice, @Nullable String problem) {
        String subject = (choice.kill() ? "kill -KILL " : "kill ") + choice.pid();
        session.setAttribute(EndForm.QUESTION, PasswordQuestion.of(request, subject, problem));
    }

    private static boolean isNumber(@Nullable String text) {
        return text != null && text.matches("[0-9]{1,18}");
    }
}
