package org.corelink.ui.manager;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import java.io.IOException;
import java.util.Objects;
import org.corelink.auth.FormServlet;
import org.corelink.auth.ReturnAddress;
import org.corelink.shared.Impure;
import org.corelink.ui.manager.AdminCommand.CommandResult;
import org.corelink.ui.manager.CommandRunner.Outcome;
import org.corelink.ui.page.AdminForm;

/** Runs a command of the manager for the form of another page, which shows the result. */
@Impure
public class CommandForm extends FormServlet {
    private static final long serialVersionUID = 1L;

    private final String command;
    private final String page;
    private final transient CommandRunner runner;

    /** The form of a command that has a page. */
    public CommandForm(AdminCommand command, CommandRunner runner) {
        this.command = command.name();
        this.page = Objects.requireNonNull(command.page());
        this.runner = runner;
    }

    @Override
    protected void serve(HttpServletRequest request, HttpServletResponse response, HttpSession session)
            throws IOException, InterruptedException {
        Outcome outcome = runner.serveForm(request, command);
        if (outcome instanceof Outcome.Denied) {
            response.sendError(HttpServletResponse.SC_FORBIDDEN);
            return;
        }
        // The command can have ended the session.
        HttpSession now = request.getSession(false);
        if (now != null && outcome instanceof Outcome.Answered(CommandResult answer)) {
            now.setAttribute(AdminForm.RESULT, answer.message());
            now.setAttribute(AdminForm.RESULT_BODY, answer.body().strip());
            if (!answer.done()) {
                AdminForm.refuse(request, answer.message());
            }
        }
        response.sendRedirect(back(request), HttpServletResponse.SC_SEE_OTHER);
    }

    /** The page of the form. It can have a search, or a readable address. */
    protected String back(HttpServletRequest request) {
        String back = new ReturnAddress(request.getContextPath()).ofReferer(request.getHeader("Referer"));
        return back.equals(request.getContextPath() + "/") ? request.getContextPath() + page : back;
    }
}
