package org.corelink.feature.admin;

import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.corelink.shared.Impure;
import org.corelink.ui.manager.AdminCommand.CommandResult;
import org.corelink.ui.manager.CommandRunner;

/**
 * Commands for scripts: {@code /manager/text/COMMAND?PARAMETERS}, by GET or POST, with name and password (Basic).
 * Browsers are refused, because they would attach a stored password to requests that a foreign site triggers.
 */
@Impure
public final class TextServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    private final transient CommandRunner runner;

    public TextServlet(CommandRunner runner) {
        this.runner = runner;
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        if (request.getHeader("Sec-Fetch-Site") != null) {
            write(response, HttpServletResponse.SC_FORBIDDEN, CommandResult.failed("In a browser, use /manager/html"));
            return;
        }
        String path = request.getPathInfo();
        if (path == null || path.equals("/")) {
            write(response, HttpServletResponse.SC_OK, CommandResult.failed("No command was specified"));
            return;
        }
        try {
            answer(response, runner.serve(request, path.substring(1), CommandRunner.parameters(request)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            response.sendError(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
        }
    }

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
        doGet(request, response);
    }

    private static void answer(HttpServletResponse response, CommandRunner.Outcome outcome) throws IOException {
        switch (outcome) {
            case CommandRunner.Outcome.Answered(CommandResult answer) ->
                write(response, HttpServletResponse.SC_OK, answer);
            case CommandRunner.Outcome.Denied _, CommandRunner.Outcome.PasswordNeeded _ ->
                write(
                        response,
                        HttpServletResponse.SC_FORBIDDEN,
                        CommandResult.failed("This account isn't allowed to run this command"));
        }
    }

    private static void write(HttpServletResponse response, int status, CommandResult answer) throws IOException {
        response.setStatus(status);
        response.setContentType("text/plain;charset=UTF-8");
        response.getWriter().write(answer.text());
    }
}
