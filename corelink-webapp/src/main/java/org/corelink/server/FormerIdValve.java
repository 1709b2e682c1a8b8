package org.corelink.server;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.corelink.web.RequestQuery;

/**
 * Makes a browser repeat a request that it has sent while its session got a new id. A refusal would reload the page, and the cookie of
 * the sign-in page would replace that of the session. The former id itself gives no access.
 */
final class FormerIdValve extends ValveBase {
    /** Browsers follow 16 redirections or more, which thus last longer than {@link ConsoleSessions#isJustReplaced}. */
    private static final Duration PAUSE = Duration.ofMillis(600);

    FormerIdValve() {
        super(true);
    }

    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
        // A request that has found its session keeps it. An address with two slashes would lead to another host.
        if (request.getSessionInternal(false) == null
                && request.getContext().getManager() instanceof ConsoleSessions sessions
                && sessions.isJustReplaced(request.getRequestedSessionId())
                && SessionCookie.isFromBrowser(request)
                && !request.getRequestURI().startsWith("//")) {
            LockSupport.parkNanos(PAUSE.toNanos());
            response.sendRedirect(
                    RequestQuery.appendTo(request.getRequestURI(), request), HttpServletResponse.SC_TEMPORARY_REDIRECT);
        } else {
            getNext().invoke(request, response);
        }
    }
}
