package org.corelink.server.signin;

import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.Objects;
import java.util.Set;
import org.apache.catalina.Session;
import org.apache.catalina.authenticator.FormAuthenticator;
import org.apache.catalina.connector.Request;
import org.apache.catalina.realm.GenericPrincipal;
import org.corelink.auth.LoginLinks;
import org.corelink.auth.PasswordQuestion;
import org.corelink.auth.PersonRequest;
import org.corelink.auth.ReturnAddress;
import org.corelink.auth.SignIn.SignInOutcome;
import org.corelink.auth.SignInDialog.Step;
import org.corelink.auth.SignInDialogs;
import org.corelink.auth.SignedInSession;
import org.corelink.auth.SignedInSession.UserPrincipal;
import org.corelink.auth.access.Role;
import org.corelink.auth.pam.PamPrompt;
import org.corelink.server.signin.SignInPage.LinkForm;
import org.corelink.server.signin.SignInPage.Problem;
import org.corelink.server.tomcat.PathValve;
import org.corelink.ui.page.RequestQuery;
import org.jspecify.annotations.Nullable;

/**
 * Signs users in by a form. Every page without a session shows that form, which contains the address of the page. So
 * each tab returns to its own page, even if other tabs or scripts request further pages in between.
 *
 * <p>Scripts of pages receive 401 instead. A filter could not do this, because it runs after authentication. The text
 * commands of the manager need a password or a token with each request.
 */
public final class ConsoleAuthenticator extends FormAuthenticator {
    private static final String FORM_ACTION = "/j_security_check";
    private static final String SIGN_IN_PAGE = "/sign-in.xhtml";

    private static final String FROM = "from";

    /** A longer address is in the form only, and not in the session of somebody unknown. */
    private static final int LONGEST_FROM = 2_000;

    /** Session attribute: the {@link Problem} that the next sign-in page shows. */
    private static final String PROBLEM = Problem.class.getName();

    /** Session attribute: the name of a sign-in that waits for an answer. */
    private static final String USER = "user";

    private static final int TOO_MANY_REQUESTS = 429;

    private final LoginService login;
    private final ScriptSignIn scripts;

    public ConsoleAuthenticator(LoginService login) {
        this.login = login;
        this.scripts = new ScriptSignIn(login.passwords(), login.tokens());
    }

    @Override
    protected AuthenticationResult doAuthenticateExtended(Request request, HttpServletResponse response)
            throws IOException {
        if (DisplayValve.isAdmitted(request)) {
            return AuthenticationResult.PASSED;
        }
        if (DisplayValve.refuses(request, response)) {
            return AuthenticationResult.FAILED;
        }
        if (PathValve.within(request).equals(LoginLinks.PATH)) {
            serveLink(request, response);
            return AuthenticationResult.FAILED;
        }
        if (isFromScript(request) && request.getUserPrincipal() == null) {
            refuseUpdate(response);
            return AuthenticationResult.FAILED;
        }
        if (isFromProgram(request)) {
            return scripts.authenticate(request, response) ? AuthenticationResult.PASSED : AuthenticationResult.FAILED;
        }
        if (request.getUserPrincipal() != null) {
            return admit(request, response);
        }
        if (isSignIn(request) && request.getMethod().equals("POST")) {
            signIn(request, response);
        } else if (PersonRequest.isByPerson(request)) {
            showForm(request, response, takeProblem(request));
        } else {
            refuseUpdate(response);
        }
        return AuthenticationResult.FAILED;
    }

    /**
     * An update can have the former id of the session, which changes when the password is given again. A page in the response, of the
     * sign-in or of an error, would begin another session.
     */
    private static void refuseUpdate(HttpServletResponse response) {
        response.setStatus(HttpServletResponse.SC_UNAUTHORIZED);
        response.setContentType("text/html;charset=utf-8");
    }

    /** A role that was given after the sign-in applies at once. */
    private void updateRoles(Request request) {
        Session session = request.getSessionInternal();
        login.sessions()
                .find(session.getIdInternal())
                .map(found -> ConsoleRealm.principal(found.user(), found.roles()))
                .filter(now -> !Arrays.equals(now.getRoles(), ((GenericPrincipal) request.getPrincipal()).getRoles()))
                .ifPresent(now -> {
                    session.setPrincipal(now);
                    request.setUserPrincipal(now);
                });
    }

    private AuthenticationResult admit(Request request, HttpServletResponse response) throws IOException {
        updateRoles(request);
        if (PersonRequest.isByPerson(request)) {
            login.sessions().onUsed(request.getSessionInternal().getIdInternal());
        }
        if (isSignIn(request) || isSignInPage(request)) {
            // For example after a sign-in in another tab.
            response.sendRedirect(from(request), HttpServletResponse.SC_SEE_OTHER);
            return AuthenticationResult.FAILED;
        }
        return AuthenticationResult.PASSED;
    }

    private void signIn(Request request, HttpServletResponse response) throws IOException {
        switch (step(request)) {
            case Step.Asks _ -> {
                request.getSession().setAttribute(USER, typedName(request));
                toSignInPage(request, response, "");
            }
            case Step.TooLate _ -> refuse(request, response, Problem.of("signIn.tooLate", typedName(request)));
            case Step.Ends(SignInOutcome outcome) -> finish(request, response, outcome);
        }
    }

    private void finish(Request request, HttpServletResponse response, SignInOutcome outcome) throws IOException {
        switch (outcome) {
            case SignInOutcome.Welcome welcome -> {
                String from = from(request);
                startSession(request, response, welcome);
                response.sendRedirect(from, HttpServletResponse.SC_SEE_OTHER);
            }
            case SignInOutcome.Refused _ -> {
                String reason =
                        request.getParameter(PasswordQuestion.ANSWER) == null ? "signIn.refused" : "signIn.refusedCode";
                refuse(request, response, Problem.of(reason, typedName(request)));
            }
            case SignInOutcome.NoRole _ -> refuse(request, response, Problem.of("signIn.noGroup", typedName(request)));
            case SignInOutcome.PasswordExpired(String said) ->
                refuse(request, response, new Problem("signIn.expired", said, typedName(request)));
            case SignInOutcome.TooMany(Duration wait) ->
                showForm(request, response, throttled(response, wait, typedName(request)));
            case SignInOutcome.Unavailable _ -> {
                response.setStatus(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
                showForm(request, response, Problem.of("signIn.unavailable", typedName(request)));
            }
        }
    }

    private void startSession(Request request, HttpServletResponse response, SignInOutcome.Welcome welcome) {
        GenericPrincipal principal = ConsoleRealm.principal(welcome.user(), welcome.roles());
        register(request, response, principal, getAuthMethod(), null, null, true, true);
        String session = request.getSessionInternal().getIdInternal();
        login.sessions().onSignedIn(session, welcome.user(), welcome.roles(), request.getRemoteAddr());
        request.getSession().removeAttribute(FROM);
        request.getSession().removeAttribute(USER);
    }

    private static Problem throttled(HttpServletResponse response, Duration wait, String user) {
        String seconds = Long.toString(wait.plusSeconds(1).minusNanos(1).toSeconds());
        response.setStatus(TOO_MANY_REQUESTS);
        response.setHeader("Retry-After", seconds);
        return new Problem("signIn.tooMany", seconds, user);
    }

    /**
     * A link takes two POSTs. The page sends the first by itself, and the response shows whose link it is. The second names that user, and
     * takes a click. So a link that someone else sent never signs a visitor in, or replaces a session, unnoticed.
     */
    private void serveLink(Request request, HttpServletResponse response) throws IOException {
        String link = request.getMethod().equals("POST") ? request.getParameter("link") : null;
        if (link == null || link.isBlank()) {
            showLinkForm(request, response, LinkForm.EMPTY, null);
            return;
        }
        String confirmed = request.getParameter("confirm");
        switch (checkLink(link, confirmed, request.getRemoteAddr())) {
            case SignInOutcome.Welcome welcome when confirmed != null -> useLink(request, response, welcome);
            case SignInOutcome.Welcome(UserPrincipal user, Set<Role> roles) -> {
                boolean replaces = request.getUserPrincipal() != null && !user.equals(request.getUserPrincipal());
                String role = Collections.max(roles).roleName();
                showLinkForm(
                        request, response, new LinkForm(LoginLinks.tokenOf(link), user.name(), role, replaces), null);
            }
            case SignInOutcome.TooMany(Duration wait) ->
                showLinkForm(request, response, LinkForm.EMPTY, throttled(response, wait, ""));
            case SignInOutcome.Unavailable _ -> {
                response.setStatus(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
                showLinkForm(request, response, LinkForm.EMPTY, Problem.of("signIn.unavailable", ""));
            }
            case SignInOutcome.Refused _, SignInOutcome.NoRole _, SignInOutcome.PasswordExpired _ -> {
                response.setStatus(HttpServletResponse.SC_FORBIDDEN);
                showLinkForm(request, response, LinkForm.EMPTY, Problem.of("link.invalid", ""));
            }
        }
    }

    private SignInOutcome checkLink(String link, @Nullable String confirmed, String address) {
        try {
            return confirmed == null
                    ? login.links().inspect(link, address)
                    : login.links()
                            .redeem(
                                    link,
                                    address,
                                    welcome -> welcome.user().name().equals(confirmed));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new SignInOutcome.Unavailable();
        }
    }

    /** A link like the one that opened the session confirms it, so that a form that waits in another tab stays valid. */
    private void useLink(Request request, HttpServletResponse response, SignInOutcome.Welcome welcome)
            throws IOException {
        if (welcome.user().equals(request.getUserPrincipal())) {
            login.sessions().onPasswordGiven(request.changeSessionId());
        } else {
            if (request.getUserPrincipal() != null) {
                String key = SignedInSession.keyOf(request.getSession().getId());
                login.sessions().end(session -> session.key().equals(key), "replaced by a sign-in link");
            }
            startSession(request, response, welcome);
        }
        response.sendRedirect(request.getContextPath() + "/", HttpServletResponse.SC_SEE_OTHER);
    }

    private void showLinkForm(Request request, HttpServletResponse response, LinkForm form, @Nullable Problem problem)
            throws IOException {
        String start = request.getContextPath() + "/";
        request.setAttribute(
                "signIn",
                new SignInPage(
                        start, login.access(), problem, null, login.links().command(), form));
        forwardToLoginPage(request, response, context.getLoginConfig());
    }

    private Step step(Request request) {
        String answer = request.getParameter(PasswordQuestion.ANSWER);
        String user = typedName(request);
        String password = Objects.requireNonNullElse(request.getParameter("j_password"), "");
        try {
            if (answer != null) {
                return login.dialogs().answer(request, answer);
            }
            return SessionCookie.isFromBrowser(request)
                    ? login.dialogs().begin(request, user, password)
                    : new Step.Ends(login.signIn().attempt(user, password, request.getRemoteAddr()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Step.Ends(new SignInOutcome.Unavailable());
        }
    }

    /** The name in the form, or that of the sign-in which PAM has asked about. */
    private static String typedName(Request request) {
        String name = request.getParameter("j_username");
        HttpSession session = request.getSession(false);
        return name == null && session != null && session.getAttribute(USER) instanceof String former
                ? former
                : Objects.requireNonNullElse(name, "");
    }

    /** Redirects browsers, so that reloading the page does not send the password again. Programs get 200, and 303 only if they are in. */
    private void refuse(Request request, HttpServletResponse response, Problem problem) throws IOException {
        if (SessionCookie.isFromBrowser(request)) {
            request.getSession().setAttribute(PROBLEM, problem);
            toSignInPage(request, response, "refused=true&");
        } else {
            response.setHeader("Location", signInPage(request, "refused=true&"));
            showForm(request, response, problem);
        }
    }

    private static void toSignInPage(Request request, HttpServletResponse response, String query) throws IOException {
        response.sendRedirect(signInPage(request, query), HttpServletResponse.SC_SEE_OTHER);
    }

    private static String signInPage(Request request, String query) {
        String from = URLEncoder.encode(from(request), StandardCharsets.UTF_8);
        return request.getContextPath() + SIGN_IN_PAGE + "?" + query + "from=" + from;
    }

    private static @Nullable Problem takeProblem(Request request) {
        HttpSession session = request.getSession(false);
        if (session == null || !isSignInPage(request)) {
            return null;
        }
        Object problem = session.getAttribute(PROBLEM);
        session.removeAttribute(PROBLEM);
        return (Problem) problem;
    }

    private void showForm(Request request, HttpServletResponse response, @Nullable Problem problem) throws IOException {
        String from = from(request);
        request.getSession().setAttribute(FROM, from.length() > LONGEST_FROM ? null : from);
        PamPrompt prompt = isSignInPage(request) ? SignInDialogs.prompt(request) : null;
        request.setAttribute(
                "signIn",
                new SignInPage(
                        from, login.access(), problem, prompt, login.links().command(), null));
        forwardToLoginPage(request, response, context.getLoginConfig());
    }

    /** The page to which the sign-in leads. */
    private static String from(Request request) {
        ReturnAddress pages = new ReturnAddress(request.getContextPath());
        if (isSignIn(request) || isSignInPage(request)) {
            HttpSession session = request.getSession(false);
            String given = request.getParameter(FROM);
            // Programs that do not send the field return to the page that they requested last.
            return pages.checked(given == null && session != null ? (String) session.getAttribute(FROM) : given);
        }
        if (!Set.of("GET", "HEAD").contains(request.getMethod())) {
            return pages.ofReferer(request.getHeader("Referer"));
        }
        return pages.checked(RequestQuery.appendTo(request.getRequestURI(), request));
    }

    private static boolean isSignIn(Request request) {
        return request.getDecodedRequestURI().endsWith(FORM_ACTION);
    }

    private static boolean isSignInPage(Request request) {
        return PathValve.within(request).equals(SIGN_IN_PAGE);
    }

    /** The text commands of the manager know no session; its status is for people and for scripts. */
    private static boolean isFromProgram(Request request) {
        String path = PathValve.within(request);
        return path.startsWith("/manager/text")
                || (path.equals("/manager/status") && request.getHeader("Authorization") != null);
    }

    private static boolean isFromScript(Request request) {
        return PathValve.within(request).startsWith("/live/")
                || "partial/ajax".equals(request.getHeader("Faces-Request"));
    }
}
