package org.corelink.feature.alert;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import java.io.IOException;
import java.util.Objects;
import org.corelink.auth.FormServlet;
import org.corelink.auth.Permission;
import org.corelink.auth.Permission.Verdict;
import org.corelink.auth.access.Role;
import org.corelink.shared.Impure;
import org.corelink.ui.context.Console;

/** Turns messages to a user off or on: about the own programs, or about the first result of a search. */
@Impure
public final class PersonalServlet extends FormServlet {
    public static final String PATH = "/personal";

    private static final long serialVersionUID = 1L;

    private final transient AlertService alerts;
    private final transient Permission permission;

    PersonalServlet(Console console) {
        alerts = console.get(AlertService.class);
        permission = console.get(Permission.class);
    }

    @Override
    protected boolean isComplete(HttpServletRequest request) {
        return request.getParameter("mail") != null || request.getParameter("bell") != null;
    }

    @Override
    protected void serve(HttpServletRequest request, HttpServletResponse response, HttpSession session)
            throws IOException, InterruptedException {
        if (permission.ask(request, Role.VIEWER) == Verdict.DENIED) {
            response.sendError(HttpServletResponse.SC_FORBIDDEN);
            return;
        }
        String user = Objects.requireNonNullElse(request.getRemoteUser(), "");
        if (request.getParameter("bell") != null) {
            watch(request, response, user);
            return;
        }
        alerts.refuse(user, text(request, "mail").equals("no"));
        redirect(request, response, "/usage");
    }

    /** Adds or cancels a watch. Scripts get only a status, and the form on the Jobs page returns there. */
    private void watch(HttpServletRequest request, HttpServletResponse response, String user) throws IOException {
        String query = text(request, "bell");
        boolean isOn = text(request, "ring").equals("yes");
        if (isOn && !alerts.watches().hasRoom(user, query)) {
            response.setStatus(HttpServletResponse.SC_CONFLICT);
            return;
        }
        alerts.ring(user, query, isOn);
        if (request.getParameter("back") == null) {
            response.setStatus(HttpServletResponse.SC_NO_CONTENT);
        } else {
            redirect(request, response, "/jobs");
        }
    }
}
