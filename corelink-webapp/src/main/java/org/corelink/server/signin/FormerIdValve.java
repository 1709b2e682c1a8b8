package org.corelink.server.signin;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.websocket.CloseReason;
import jakarta.websocket.DeploymentException;
import jakarta.websocket.Endpoint;
import jakarta.websocket.EndpointConfig;
import jakarta.websocket.Session;
import jakarta.websocket.server.ServerContainer;
import jakarta.websocket.server.ServerEndpointConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.apache.tomcat.websocket.server.UpgradeUtil;
import org.corelink.ui.page.RequestQuery;

/**
 * Makes a browser repeat a request that it has sent while its session got a new id. A refusal would reload the page, and the cookie of
 * the sign-in page would replace that of the session. The former id itself gives no access.
 */
public final class FormerIdValve extends ValveBase {
    /** Browsers follow 16 redirections or more, which thus last longer than {@link ConsoleSessions#isJustReplaced}. */
    private static final Duration PAUSE = Duration.ofMillis(600);

    public FormerIdValve() {
        super(true);
    }

    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
        // A request that has found its session keeps it.
        boolean hasFormerId = request.getSessionInternal(false) == null
                && request.getContext().getManager() instanceof ConsoleSessions sessions
                && sessions.isJustReplaced(request.getRequestedSessionId());
        // A URL with two slashes would lead to another host.
        boolean canRedirect = !request.getRequestURI().startsWith("//");
        if (hasFormerId && UpgradeUtil.isWebSocketUpgradeRequest(request, response)) {
            askToReconnect(request, response);
        } else if (hasFormerId && canRedirect && SessionCookie.isFromBrowser(request)) {
            LockSupport.parkNanos(PAUSE.toNanos());
            response.sendRedirect(
                    RequestQuery.appendTo(request.getRequestURI(), request), HttpServletResponse.SC_TEMPORARY_REDIRECT);
        } else {
            getNext().invoke(request, response);
        }
    }

    /** Browsers don't follow a redirect of a WebSocket handshake, and a page takes a refusal to mean that WebSockets don't work. */
    private static void askToReconnect(Request request, Response response) throws IOException, ServletException {
        ServerContainer container =
                (ServerContainer) request.getServletContext().getAttribute(ServerContainer.class.getName());
        ServerEndpointConfig endpoint =
                ServerEndpointConfig.Builder.create(ClosingEndpoint.class, "/").build();
        try {
            container.upgradeHttpToWebSocket(request.getRequest(), response.getResponse(), endpoint, Map.of());
        } catch (DeploymentException e) {
            throw new ServletException(e);
        }
    }

    /** Closes a WebSocket without sending any data. Public, because Tomcat instantiates it. */
    public static final class ClosingEndpoint extends Endpoint {
        @Override
        public void onOpen(Session socket, EndpointConfig config) {
            try {
                socket.close(new CloseReason(CloseReason.CloseCodes.TRY_AGAIN_LATER, "The session has a new ID."));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
