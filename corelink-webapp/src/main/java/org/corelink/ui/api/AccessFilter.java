package org.corelink.ui.api;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import java.util.function.LongPredicate;
import org.corelink.auth.PasswordCache;
import org.corelink.auth.PasswordCache.PasswordCheck;
import org.corelink.auth.access.Role;
import org.corelink.auth.access.TokenFile;
import org.corelink.shared.Impure;
import org.corelink.ui.api.ApiResponse.Problem;
import org.corelink.ui.api.ApiServlet.HttpTransfer;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates API requests by session, password (Basic) or token (Bearer). The container leaves all paths below this
 * filter open, so the filter protects them.
 *
 * <p>{@code WWW-Authenticate} shows a program how to sign in. A page's script does not get Basic, lest the
 * browser ask for a password; and a person who opens such an address is led to the sign-in page and back.
 */
@Impure
public final class AccessFilter extends HttpFilter {
    private static final long serialVersionUID = 1L;
    private static final String BASIC = "Basic realm=\"CoreLink\", charset=\"UTF-8\"";
    private static final String BEARER = "Bearer realm=\"CoreLink\"";

    private final transient PasswordCache passwords;
    private final transient TokenFile tokens;

    public AccessFilter(PasswordCache passwords, TokenFile tokens) {
        this.passwords = passwords;
        this.tokens = tokens;
    }

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        if (request.isUserInRole(Role.VIEWER.roleName())) {
            enter(ofSession(request), request, response, chain);
            return;
        }
        String address = request.getRemoteAddr();
        switch (Credentials.of(request.getHeader("Authorization"))) {
            case Credentials.Token(String token)
            when accepts(token, address) ->
                enter(
                        new Grant(Optional.empty(), Optional.empty(), _ -> accepts(token, address)),
                        request,
                        response,
                        chain);
            case Credentials.Password password -> byPassword(password, request, response, chain);
            default -> refuse(request, response);
        }
    }

    private boolean accepts(String token, String address) {
        return tokens.use(token, address, Instant.now()).isPresent();
    }

    private static void enter(Grant grant, HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        request.setAttribute(Grant.ATTRIBUTE, grant);
        chain.doFilter(request, response);
    }

    private static Grant ofSession(HttpServletRequest request) {
        return new Grant(
                Optional.ofNullable(request.getRemoteUser()),
                Optional.of(request.getSession().getId()),
                _ -> true);
    }

    private void byPassword(
            Credentials.Password given, HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        PasswordCache.Remembered answer = ask(given, request.getRemoteAddr());
        switch (answer.verdict()) {
            case PasswordCheck.Accepted _ ->
                enter(
                        new Grant(
                                Optional.of(given.user()), Optional.empty(), nanos -> nanos - answer.untilNanos() < 0),
                        request,
                        response,
                        chain);
            case PasswordCheck.Refused _ -> refuse(request, response);
            case PasswordCheck.Unavailable _ ->
                HttpTransfer.write(
                        Problem.NOT_READY.answer(
                                "Can't check the password because PAM is not responding on this node. See CoreLink's"
                                        + " log for details."),
                        response);
            case PasswordCheck.TooMany(Duration wait) -> HttpTransfer.write(tooMany(wait), response);
        }
    }

    private PasswordCache.Remembered ask(Credentials.Password given, String address) {
        long now = System.nanoTime();
        try {
            return passwords.ask(given.user(), given.password(), address, now);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new PasswordCache.Remembered(new PasswordCheck.Refused(), now);
        }
    }

    private static ApiResponse tooMany(Duration wait) {
        long seconds = wait.plusSeconds(1).minusNanos(1).toSeconds();
        return Problem.TOO_MANY_ATTEMPTS
                .answer("Too many sign-in attempts. Try again in " + seconds + " s.")
                .with("Retry-After", Long.toString(seconds));
    }

    private static void refuse(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        if ("navigate".equals(request.getHeader("Sec-Fetch-Mode"))
                && request.getMethod().equals("GET")) {
            // Answers with the sign-in page, which leads back here.
            request.authenticate(response);
            return;
        }
        boolean browser = request.getHeader("Sec-Fetch-Site") != null;
        if (!browser) {
            response.addHeader("WWW-Authenticate", BASIC);
        }
        response.addHeader("WWW-Authenticate", BEARER);
        HttpTransfer.write(
                Problem.NOT_SIGNED_IN.answer(
                        "Sign in to the web UI, or send a user name and password for this node (Basic) or an API token"
                                + " (Bearer)."),
                response);
    }

    /**
     * Why a request was let in, and for how long that holds: what a stream asks that goes on after it.
     *
     * @param user who asks; empty for a token
     * @param session id of the session; empty for a program that has none
     * @param holding whether it holds at a moment, in the time base of {@link System#nanoTime()}
     */
    public record Grant(Optional<String> user, Optional<String> session, LongPredicate holding) {
        /** Name of the request's attribute that holds it. */
        public static final String ATTRIBUTE = Grant.class.getName();

        /** Whether it still holds. That of a session does until the session ends, which is reported separately. */
        public boolean holds(long nowNanos) {
            return holding.test(nowNanos);
        }
    }

    /** What the header {@code Authorization} holds (RFC 9110, 11.6.2). */
    public sealed interface Credentials {
        /** Nothing, or nothing that is understood. */
        record None() implements Credentials {}

        /** Name and password (RFC 7617). */
        record Password(String user, String password) implements Credentials {
            /** Tells no password. */
            @Override
            public String toString() {
                return "the password of " + user;
            }
        }

        /** A token (RFC 6750). */
        record Token(String token) implements Credentials {
            /** Tells no token. */
            @Override
            public String toString() {
                return "a token";
            }
        }

        /** Reads the header; null if it was not sent. */
        static Credentials of(@Nullable String header) {
            String[] parts = header == null ? new String[0] : header.strip().split(" +", 2);
            if (parts.length == 2 && parts[0].equalsIgnoreCase("Basic")) {
                return basic(parts[1].strip());
            }
            if (parts.length == 2 && parts[0].equalsIgnoreCase("Bearer")) {
                return new Token(parts[1].strip());
            }
            return new None();
        }

        private static Credentials basic(String encoded) {
            try {
                String pair = new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
                int colon = pair.indexOf(':');
                return colon < 0 ? new None() : new Password(pair.substring(0, colon), pair.substring(colon + 1));
            } catch (IllegalArgumentException e) {
                // Not Base64: as good as nothing.
                return new None();
            }
        }
    }
}
