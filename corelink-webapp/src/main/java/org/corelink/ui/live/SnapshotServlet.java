package org.corelink.ui.live;

import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.corelink.shared.Impure;

/**
 * Sends missed changes as a single {@link LiveUpdate}: since the revision in {@code ?since=REVISION}, or everything if
 * the revision is too old or missing. With {@code of=nodes}, it has only the cells of the list of nodes.
 */
@Impure
public final class SnapshotServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    private final transient LivePush push;

    public SnapshotServlet(LivePush push) {
        this.push = push;
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        byte[] body =
                push.since(request.getParameter("since"), LiveForms.NODES.equals(request.getParameter(LiveForms.PART)));
        response.setContentType("application/json");
        response.setCharacterEncoding("UTF-8");
        response.setContentLength(body.length);
        response.getOutputStream().write(body);
    }
}
