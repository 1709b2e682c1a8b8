package org.corelink.feature.alert;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import java.io.IOException;
import org.corelink.shared.Impure;
import org.corelink.ui.manager.CommandForm;
import org.corelink.ui.manager.CommandRunner;

/** Sends the forms of alerts to their command. Also checks the file while it is edited, which needs neither password nor audit log. */
@Impure
final class AlertForm extends CommandForm {
    static final String PATH = "/alert";

    private static final long serialVersionUID = 1L;

    private final transient AlertCommand command;
    private final transient CommandRunner runner;

    AlertForm(AlertCommand command, CommandRunner runner) {
        super(command.command().onPage(Alerts.PAGE), runner);
        this.command = command;
        this.runner = runner;
    }

    @Override
    protected void serve(HttpServletRequest request, HttpServletResponse response, HttpSession session)
            throws IOException, InterruptedException {
        if (!text(request, "action").equals("check")) {
            super.serve(request, response, session);
        } else if (runner.admits(request)) {
            response.setContentType("text/plain;charset=UTF-8");
            response.getWriter().write(command.problemOf(text(request, "text")));
        } else {
            response.sendError(HttpServletResponse.SC_FORBIDDEN);
        }
    }

    /** The Alerts page keeps its filter. The Notifications page drops its search, which would fill the form for a new rule again. */
    @Override
    protected String back(HttpServletRequest request) {
        return text(request, "action").equals("silence")
                ? super.back(request)
                : request.getContextPath() + Alerts.SETTINGS_PAGE;
    }
}
