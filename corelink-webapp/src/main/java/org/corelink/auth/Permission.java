package org.corelink.auth;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpSession;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.corelink.auth.SignedInSession.UserPrincipal;
import org.corelink.auth.StepUp.StepUpServlet;
import org.corelink.auth.access.AuditLog;
import org.corelink.auth.access.AuditLog.AuditEvent;
import org.corelink.auth.access.Role;
import org.corelink.auth.pam.AccountCheck.UnixAccount;
import org.corelink.shared.Impure;

/**
 * Whether the person behind a request may do something now: asked again where it happens, whatever the container let through.
 */
@Impure
public final class Permission {
    /** For how long a password that was given counts for administration. */
    static final Duration RECENT = Duration.ofMinutes(5);

    /** The way of signing in of a request with a token, as {@link HttpServletRequest#getAuthType}. */
    public static final String TOKEN_AUTH = "BEARER";

    public enum Verdict {
        GRANTED,
        /** The person may not. */
        DENIED,
        /** The person may, after giving the password again: see {@link StepUpServlet}. */
        PASSWORD_NEEDED
    }

    private final SessionGuard sessions;
    private final AccountReview review;
    private final AuditLog audit;

    public Permission(SessionGuard sessions, AccountReview review, AuditLog audit) {
        this.sessions = sessions;
        this.review = review;
        this.audit = audit;
    }

    /**
     * Checks the session of the request, its password (Basic), which counts as entered just now, or its token, which
     * belongs to no account. For more than reading, the account and its groups are read again. Records denials in the
     * audit log. Blocks; any thread.
     */
    public Verdict ask(HttpServletRequest request, Role role) throws InterruptedException {
        Verdict verdict = switch (request.getAuthType()) {
            case HttpServletRequest.BASIC_AUTH -> ofPassword(request, role);
            case TOKEN_AUTH -> request.isUserInRole(role.roleName()) ? Verdict.GRANTED : Verdict.DENIED;
            case null, default -> ofSession(request, role);
        };
        if (verdict == Verdict.DENIED) {
            String user = request.getRemoteUser() == null ? "" : request.getRemoteUser();
            audit.record(AuditEvent.of("denied", request.getRemoteAddr(), user)
                    .with("role", role.roleName())
                    .with("path", request.getRequestURI()));
        }
        return verdict;
    }

    /**
     * The account behind the session of the request, read again now; empty if the session has ended or PAM does not answer. For
     * actions that depend on the account and not only on its role. Blocks; any thread.
     */
    public Optional<UnixAccount> account(HttpServletRequest request) throws InterruptedException {
        Optional<SignedInSession> session = current(request);
        Optional<UnixAccount> account =
                session.isPresent() ? review.review(session.get().user().name()) : Optional.empty();
        // The review may have ended the session.
        return account.filter(_ -> current(request).isPresent());
    }

    /** Whether the password was entered in the last 5 minutes. */
    public boolean isPasswordRecent(HttpServletRequest request) {
        return current(request)
                .filter(session -> isRecent(session, System.nanoTime()))
                .isPresent();
    }

    private Verdict ofPassword(HttpServletRequest request, Role role) throws InterruptedException {
        if (!(request.getUserPrincipal() instanceof UserPrincipal user) || !request.isUserInRole(role.roleName())) {
            return Verdict.DENIED;
        }
        Set<Role> held = Arrays.stream(Role.values())
                .filter(one -> request.isUserInRole(one.roleName()))
                .collect(Collectors.toUnmodifiableSet());
        return role == Role.VIEWER || review.holds(user, held) ? Verdict.GRANTED : Verdict.DENIED;
    }

    private Verdict ofSession(HttpServletRequest request, Role role) throws InterruptedException {
        boolean holds = role == Role.VIEWER || account(request).isPresent();
        return current(request)
                .filter(_ -> holds)
                .map(found -> judge(found, role, System.nanoTime()))
                .orElse(Verdict.DENIED);
    }

    private Optional<SignedInSession> current(HttpServletRequest request) {
        HttpSession session = request.getSession(false);
        return session == null ? Optional.empty() : sessions.find(session.getId());
    }

    static Verdict judge(SignedInSession session, Role role, long nowNanos) {
        if (!session.roles().contains(role)) {
            return Verdict.DENIED;
        }
        return role != Role.ADMIN || isRecent(session, nowNanos) ? Verdict.GRANTED : Verdict.PASSWORD_NEEDED;
    }

    static boolean isRecent(SignedInSession session, long nowNanos) {
        return nowNanos - session.passwordNanos() <= RECENT.toNanos();
    }
}
