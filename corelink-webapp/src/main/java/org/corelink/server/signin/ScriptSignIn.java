package org.corelink.server.signin;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.apache.catalina.connector.Request;
import org.corelink.auth.PasswordCache;
import org.corelink.auth.PasswordCache.PasswordCheck;
import org.corelink.auth.PasswordCache.PasswordCheck.Verdict;
import org.corelink.auth.Permission;
import org.corelink.auth.SignedInSession.UserPrincipal;
import org.corelink.auth.access.Role;
import org.corelink.auth.access.TokenFile;
import org.corelink.ui.api.AccessFilter.Credentials;

/**
 * Authenticates scripts by name and password (Basic) or by token (Bearer). No session is created, and an existing session is
 * ignored. The response never asks a browser for Basic credentials, because it would then send them on requests from foreign sites
 * too.
 */
final class ScriptSignIn {
    private static final int TOO_MANY_REQUESTS = 429;

    /** Begins the name of a token in the audit log. No account can have it, because of the colon. */
    private static final String TOKEN = "token:";

    private final PasswordCache passwords;
    private final TokenFile tokens;

    ScriptSignIn(PasswordCache passwords, TokenFile tokens) {
        this.passwords = passwords;
        this.tokens = tokens;
    }

    /** Lets the request go on under the name that it gives: true. Otherwise answers it: false. */
    boolean authenticate(Request request, HttpServletResponse response) throws IOException {
        request.setUserPrincipal(null);
        return switch (Credentials.of(request.getHeader("Authorization"))) {
            case Credentials.Password(String user, String password) ->
                isAccepted(ask(user, password, request.getRemoteAddr()), request, response);
            case Credentials.Token(String token) -> {
                // Others can only read the API.
                Optional<TokenFile.Access> access = tokens.use(token, request.getRemoteAddr(), Instant.now())
                        .filter(found -> found.role() != Role.VIEWER);
                access.ifPresent(found -> admit(request, found));
                yield access.isPresent() || refuse(request, response);
            }
            case Credentials.None _ -> refuse(request, response);
        };
    }

    private static void admit(Request request, TokenFile.Access access) {
        request.setAuthType(Permission.TOKEN_AUTH);
        request.setUserPrincipal(ConsoleRealm.principal(
                new UserPrincipal(TOKEN + access.name(), ""), access.role().withThoseBelow()));
    }

    private static boolean isAccepted(Verdict verdict, Request request, HttpServletResponse response)
            throws IOException {
        return switch (verdict) {
            case PasswordCheck.Accepted accepted -> {
                request.setAuthType(HttpServletRequest.BASIC_AUTH);
                request.setUserPrincipal(ConsoleRealm.principal(accepted.user(), accepted.roles()));
                yield true;
            }
            case PasswordCheck.Refused _ -> refuse(request, response);
            case PasswordCheck.Unavailable _ ->
                answer(
                        response,
                        HttpServletResponse.SC_SERVICE_UNAVAILABLE,
                        "Can't check the password because PAM is not responding. Check the CoreLink log for details");
            case PasswordCheck.TooMany(Duration wait) -> {
                long seconds = wait.plusSeconds(1).minusNanos(1).toSeconds();
                response.setHeader("Retry-After", Long.toString(seconds));
                yield answer(response, TOO_MANY_REQUESTS, "Too many sign-in attempts. Try again in " + seconds + " s");
            }
        };
    }

    private Verdict ask(String user, String password, String address) {
        try {
            return passwords.ask(user, password, address, System.nanoTime()).verdict();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new PasswordCheck.Refused();
        }
    }

    private static boolean refuse(Request request, HttpServletResponse response) throws IOException {
        if (request.getHeader("Sec-Fetch-Site") == null) {
            response.setHeader("WWW-Authenticate", "Basic realm=\"CoreLink\", charset=\"UTF-8\"");
            response.addHeader("WWW-Authenticate", "Bearer realm=\"CoreLink\"");
        }
        return answer(
                response,
                HttpServletResponse.SC_UNAUTHORIZED,
                "Authentication required. Send a username and password (Basic) or an API token that has a role"
                        + " (Bearer)");
    }

    private static boolean answer(HttpServletResponse response, int status, String message) throws IOException {
        response.setStatus(status);
        response.setContentType("text/plain;charset=UTF-8");
        response.getWriter().write("FAIL - " + message + "\n");
        return false;
    }
}
