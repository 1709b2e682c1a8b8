package org.corelink.server.signin;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.Optional;
import org.apache.catalina.Context;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.apache.tomcat.util.http.Rfc6265CookieProcessor;
import org.corelink.auth.ConsoleCookies;
import org.corelink.auth.SecureCookie;

/**
 * Accepts a session under the general name of the cookie, which programs use, if the request has none under the name with the id
 * of the node.
 */
public final class SessionCookie extends ValveBase {
    public SessionCookie() {
        super(true);
    }

    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
        if (!request.isRequestedSessionIdValid()) {
            Optional<String> id = ConsoleCookies.of(request.getServletContext())
                    .session()
                    .valueIn(request.getCookies(), value -> isSession(request.getContext(), value));
            id.ifPresent(request::setRequestedSessionId);
        }
        getNext().invoke(request, response);
    }

    private static boolean isSession(Context context, String id) {
        try {
            return context.getManager().findSession(id) != null;
        } catch (IOException e) {
            return false;
        }
    }

    /** Whether a browser has sent the request. All browsers since 2023 mark their requests. */
    static boolean isFromBrowser(HttpServletRequest request) {
        return request.getHeader("Sec-Fetch-Site") != null;
    }

    /** Sends the session to programs under the general name. */
    public static final class Processor extends Rfc6265CookieProcessor {
        private final Context context;

        public Processor(Context context) {
            this.context = context;
            setSameSiteCookies("lax");
        }

        @Override
        public String generateHeader(Cookie cookie, HttpServletRequest request) {
            SecureCookie session =
                    ConsoleCookies.of(context.getServletContext()).session();
            String header = super.generateHeader(cookie, request);
            return cookie.getName().equals(session.name()) && !isFromBrowser(request)
                    ? session.general() + header.substring(session.name().length())
                    : header;
        }
    }
}
