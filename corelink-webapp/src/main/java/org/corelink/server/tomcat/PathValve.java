package org.corelink.server.tomcat;

import jakarta.servlet.ServletException;
import java.io.IOException;
import java.util.Objects;
import org.apache.catalina.Context;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.corelink.server.config.ConsolePath;
import org.corelink.ui.page.RequestQuery;

/**
 * Redirects an address without the path of the console to the same address below the path. So bookmarks, scripts and links of
 * other nodes work that only know the name and the port.
 */
public final class PathValve extends ValveBase {
    private final ConsolePath path;

    public PathValve(ConsolePath path) {
        super(true);
        this.path = path;
    }

    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
        String asked = request.getRequestURI();
        if (asked == null || asked.startsWith(path.text() + "/")) {
            getNext().invoke(request, response);
            return;
        }
        String target = path.text() + (asked.equals(path.text()) ? "/" : asked);
        response.sendRedirect(RequestQuery.appendTo(target, request), ConsolePath.REDIRECT);
    }

    /** The decoded path of a request, without that of the console; empty if the request is malformed. */
    public static String within(Request request) {
        String decoded = Objects.requireNonNullElse(request.getDecodedRequestURI(), "");
        Context context = request.getContext();
        return context == null ? decoded : decoded.substring(context.getPath().length());
    }
}
