package org.corelink.feature.admin;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import java.io.IOException;
import org.corelink.auth.FormToken;
import org.corelink.auth.PersonRequest;
import org.corelink.feature.admin.CommandPage.Shown;
import org.corelink.shared.Impure;
import org.corelink.ui.manager.AdminCommand;
import org.corelink.ui.manager.AdminCommand.CommandResult;
import org.corelink.ui.manager.AdminCommand.Effect;
import org.corelink.ui.manager.CommandRunner;
import org.corelink.ui.manager.CommandRunner.Outcome;
import org.corelink.ui.page.AdminForm;
import org.jspecify.annotations.Nullable;

/**
 * The manager's page: {@code GET /manager/html} shows it, {@code GET /manager/html/COMMAND} shows the result of a
 * read-only command, and {@code POST /manager/html/COMMAND} runs a command. A POST needs the session's
 * {@link FormToken} and redirects to the page, so a reload does not repeat it.
 */
@Impure
public final class HtmlServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;
    private static final String HOME = "/manager/html";
    private static final String VIEW = "/manager/page.xhtml";
    private static final String SHOWN = Shown.class.getName();

    private final transient CommandRunner runner;

    public HtmlServlet(CommandRunner runner) {
        this.runner = runner;
    }

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response)
            throws ServletException, IOException {
        HttpSession session = request.getSession(false);
        try {
            if (session == null || !runner.admits(request)) {
                response.sendError(HttpServletResponse.SC_FORBIDDEN);
                return;
            }
            switch (request.getMethod()) {
                case "GET", "HEAD" -> get(request, response);
                case "POST" -> post(request, response, session);
                default -> response.sendError(HttpServletResponse.SC_METHOD_NOT_ALLOWED);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            response.sendError(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
        }
    }

    private static String commandOf(HttpServletRequest request) {
        String path = request.getPathInfo();
        return path == null ? "" : path.substring(1);
    }

    private void get(HttpServletRequest request, HttpServletResponse response)
            throws ServletException, IOException, InterruptedException {
        String name = commandOf(request);
        if (name.isEmpty()) {
            show(request, response, (Shown) PersonRequest.take(request, SHOWN));
            return;
        }
        AdminCommand command = runner.commands().stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElse(null);
        if (command == null) {
            response.sendError(HttpServletResponse.SC_NOT_FOUND);
        } else if (command.effect() != Effect.READS) {
            response.sendError(HttpServletResponse.SC_METHOD_NOT_ALLOWED);
        } else if (runner.serve(request, name, CommandRunner.parameters(request))
                instanceof Outcome.Answered(CommandResult answer)) {
            show(request, response, new Shown(name, answer));
        } else {
            response.sendError(HttpServletResponse.SC_FORBIDDEN);
        }
    }

    private void show(HttpServletRequest request, HttpServletResponse response, @Nullable Shown shown)
            throws ServletException, IOException {
        request.setAttribute("manager", new CommandPage(runner.commands(), shown));
        request.getRequestDispatcher(VIEW).forward(request, response);
    }

    private void post(HttpServletRequest request, HttpServletResponse response, HttpSession session)
            throws IOException, InterruptedException {
        String command = commandOf(request);
        Outcome outcome = FormToken.isOf(session, request.getParameter(FormToken.NAME))
                ? runner.serveForm(request, command)
                : new Outcome.Denied();
        if (outcome instanceof Outcome.Denied) {
            response.sendError(HttpServletResponse.SC_FORBIDDEN);
            return;
        }
        // The command can have ended the session.
        HttpSession now = request.getSession(false);
        if (now != null && outcome instanceof Outcome.Answered(CommandResult answer)) {
            now.setAttribute(SHOWN, new Shown(command, answer));
            if (!answer.done()) {
                AdminForm.refuse(request, answer.message());
            }
        }
        response.sendRedirect(request.getContextPath() + HOME, HttpServletResponse.SC_SEE_OTHER);
    }
}
