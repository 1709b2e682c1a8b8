package org.corelink.server.signin;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.catalina.Session;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.corelink.auth.ConsoleCookies;
import org.corelink.auth.SecureCookie;
import org.corelink.feature.display.DisplayLink;
import org.corelink.feature.display.DisplayLinks;
import org.corelink.feature.display.DisplayLinks.Visit;
import org.corelink.feature.display.DisplayPage;
import org.corelink.server.tomcat.PathValve;

/**
 * Admits wall displays by the key of their link, which is in the address at first and then in a cookie. A display can
 * request its page and the updates of that page, and nothing else. Whatever parameters it sends, it receives the page of its
 * link. The cookie has no effect in a session.
 */
public final class DisplayValve extends ValveBase {
    private static final String VISIT = Visit.class.getName();

    /** Request attribute for the error page: key of its text in the message bundle. */
    private static final String PROBLEM = "displayProblem";

    private static final int TOO_MANY_REQUESTS = 429;

    private static final Set<String> UPDATES = Set.of("/live/push", "/live/snapshot");

    private static final Pattern KIOSK = Pattern.compile("(^|&)kiosk(=|&|$)");
    private static final Pattern KEY = Pattern.compile("(?:^|&)key=([^&]*)");

    private final DisplayLinks links;

    public DisplayValve(DisplayLinks links) {
        super(true);
        this.links = links;
    }

    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
        boolean reads = Set.of("GET", "HEAD").contains(Objects.requireNonNullElse(request.getMethod(), ""));
        String path = PathValve.within(request);
        if (path.equals(DisplayLink.PATH) && !reads) {
            request.setAttribute(VISIT, new Visit.Refused());
        } else if (path.equals(DisplayLink.PATH)) {
            Matcher key = KEY.matcher(query(request));
            showPage(request, response, key.find() ? Optional.of(key.group(1)) : cookie(request));
        } else if (reads && cookie(request).isPresent() && !isSignedIn(request)) {
            if (DisplayPage.START_PAGE.contains(path)
                    && KIOSK.matcher(query(request)).find()) {
                showPage(request, response, cookie(request));
            } else if (UPDATES.contains(path)) {
                admitUpdate(request, cookie(request).get());
            }
        }
        getNext().invoke(request, response);
    }

    private static String query(Request request) {
        return Objects.requireNonNullElse(request.getQueryString(), "");
    }

    private Optional<String> cookie(Request request) {
        return scope(request).valueIn(request.getCookies(), links::isValid);
    }

    private static SecureCookie scope(Request request) {
        return ConsoleCookies.of(request.getServletContext()).display();
    }

    private static boolean isSignedIn(Request request) {
        Session session = request.getSessionInternal(false);
        return session != null && session.getPrincipal() != null;
    }

    private void showPage(Request request, Response response, Optional<String> key) {
        boolean isNew = !key.equals(cookie(request));
        Visit visit = key.<Visit>map(present -> links.visit(present, request.getRemoteAddr(), isNew))
                .orElseGet(Visit.Refused::new);
        request.setAttribute(VISIT, visit);
        if (visit instanceof Visit.Admitted(DisplayLink link)) {
            request.getCoyoteRequest()
                    .queryString()
                    .setString(link.page().substring(link.page().lastIndexOf('?') + 1));
            // Browsers limit the age of a cookie to 400 days, so each page renews it.
            Duration left = Duration.between(Instant.now(), link.expires());
            response.addCookie(cookie(scope(request), key.orElseThrow(), (int) left.toSeconds()));
        } else if (visit instanceof Visit.Refused && cookie(request).isPresent()) {
            response.addCookie(cookie(scope(request), "", 0));
        }
    }

    /** Without a valid link, scripts receive 401 as after the end of a session, and load the page again. */
    private void admitUpdate(Request request, String key) {
        if (links.visit(key, request.getRemoteAddr(), false) instanceof Visit.Admitted visit) {
            request.setAttribute(VISIT, visit);
        }
    }

    private static Cookie cookie(SecureCookie scope, String key, int seconds) {
        Cookie cookie = new Cookie(scope.name(), key);
        cookie.setPath(scope.path());
        cookie.setSecure(true);
        cookie.setHttpOnly(true);
        cookie.setAttribute("SameSite", "Lax");
        cookie.setMaxAge(seconds);
        return cookie;
    }

    /** Whether the request is allowed by a display link. */
    public static boolean isAdmitted(Request request) {
        return request.getAttribute(VISIT) instanceof Visit.Admitted;
    }

    /** Explains to a display why it receives no page; returns false if there is nothing to explain. */
    public static boolean refuses(Request request, HttpServletResponse response) throws IOException {
        switch (request.getAttribute(VISIT)) {
            case Visit.Refused _ -> {
                request.setAttribute(PROBLEM, "display.refused");
                response.sendError(HttpServletResponse.SC_FORBIDDEN);
            }
            case Visit.TooMany(Duration wait) -> {
                request.setAttribute(PROBLEM, "display.tooMany");
                String seconds = Long.toString(wait.plusSeconds(1).toSeconds());
                response.setHeader("Retry-After", seconds);
                // Nobody stands at a wall display to load the page again.
                response.setHeader("Refresh", seconds);
                response.sendError(TOO_MANY_REQUESTS);
            }
            case null, default -> {
                return false;
            }
        }
        return true;
    }
}
