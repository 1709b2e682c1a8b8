package org.corelink.server.tomcat;

import jakarta.servlet.ServletException;
import java.io.IOException;
import java.util.Objects;
import java.util.Set;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.jspecify.annotations.Nullable;

/**
 * Rejects state changes and WebSockets that a foreign site triggers in a user's browser. This is a valve because
 * sign-in is handled before any filter; otherwise a foreign site could sign a user in under a name of its choice.
 *
 * <p>Browsers send the origin of a request in {@code Sec-Fetch-Site}, and older browsers only in {@code Origin}. A
 * request without both headers comes from a program, which has no cookie to be abused.
 */
public final class SameOriginValve extends ValveBase {
    private static final int HTTPS_PORT = 443;
    private static final Set<String> SAFE_METHODS = Set.of("GET", "HEAD");

    /** The page itself, or a person: an address that was typed, a bookmark. */
    private static final Set<String> OWN = Set.of("same-origin", "none");

    private final RejectedRequests rejected = new RejectedRequests();

    public SameOriginValve() {
        super(true);
    }

    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
        // A malformed request has none.
        String method = Objects.requireNonNullElse(request.getMethod(), "");
        boolean harmless = SAFE_METHODS.contains(method) && request.getHeader("Upgrade") == null;
        if (harmless || isOwn(request)) {
            getNext().invoke(request, response);
        } else {
            rejected.log(
                    "a page from " + request.getHeader("Origin")
                            + " submitted a form or opened a connection, but this server's origin is "
                            + ownOrigin(request),
                    "If both are the same server, configure the reverse proxy to send the browser's port in"
                            + " X-Forwarded-Port");
            response.sendError(Response.SC_FORBIDDEN);
        }
    }

    private static boolean isOwn(Request request) {
        @Nullable String site = request.getHeader("Sec-Fetch-Site");
        @Nullable String origin = request.getHeader("Origin");
        return (site == null || OWN.contains(site)) && (origin == null || origin.equals(ownOrigin(request)));
    }

    /** As browsers write it: without the port where that is the scheme's own. */
    private static String ownOrigin(Request request) {
        String port = request.getServerPort() == HTTPS_PORT ? "" : ":" + request.getServerPort();
        return request.getScheme() + "://" + request.getServerName() + port;
    }
}
