package org.corelink.auth;

import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.corelink.auth.SignedInSession.UserPrincipal;
import org.corelink.auth.access.Role;
import org.corelink.auth.access.Roles;
import org.corelink.auth.pam.AccountCheck;
import org.corelink.auth.pam.AccountCheck.PamAnswer;
import org.corelink.auth.pam.AccountCheck.PamQuestion;
import org.corelink.auth.pam.AccountCheck.UnixAccount;

/**
 * Checks the accounts of open sessions again. A session ends when its account was locked, expired, deleted, lost its
 * role, or got a new password. A new role applies in open sessions, too, within the limit of their {@link SignInMethod}.
 */
public final class AccountReview {
    private static final System.Logger LOG = System.getLogger(AccountReview.class.getName());
    private static final String LOST_ROLE = "the account has lost a role";
    private static final String CHANGED_PASSWORD = "the password was changed or the account is locked";

    private final AccountCheck accounts;
    private final Roles roles;
    private final SessionGuard sessions;
    private final Predicate<SignInMethod> allowed;

    /** @param allowed whether a sign-in method is turned on right now */
    public AccountReview(AccountCheck accounts, Roles roles, SessionGuard sessions, Predicate<SignInMethod> allowed) {
        this.allowed = allowed;
        this.accounts = accounts;
        this.roles = roles;
        this.sessions = sessions;
    }

    /** Reviews everybody. Blocks; one thread at a time. */
    public void run() throws InterruptedException {
        Set<String> users =
                sessions.list().stream().map(session -> session.user().name()).collect(Collectors.toSet());
        for (String user : users) {
            review(user);
        }
    }

    /**
     * Reviews one person, and ends the sessions that must not go on. Returns the account; empty if it may not sign in any more,
     * or PAM did not answer.
     */
    public Optional<UnixAccount> review(String user) throws InterruptedException {
        sessions.end(session -> !allowed.test(session.user().method()), "sign-in links are off");
        if (user.equals(UnixAccount.ROOT.name())) {
            // Root needs no password or role, so there is nothing to ask PAM.
            sessions.end(
                    session ->
                            session.user().name().equals(user) && session.user().method() != SignInMethod.ROOT_LINK,
                    "the account may not sign in any more");
            return Optional.of(UnixAccount.ROOT);
        }
        PamAnswer answer = accounts.ask(PamQuestion.review(user));
        if (answer instanceof PamAnswer.Busy || answer instanceof PamAnswer.Failed) {
            // A PAM that hangs must not throw everybody out; the next round asks again.
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Could not check the account {0}, so its sessions continue until the next check. {1}",
                    user,
                    answer instanceof PamAnswer.Failed(String reason) ? reason + "." : "PAM is busy.");
            return Optional.empty();
        }
        AccessDecision decision = AccessDecision.of(answer, roles);
        for (SignedInSession session : sessions.list()) {
            if (session.user().name().equals(user)) {
                objection(session.user(), session.roles(), decision, roles)
                        .ifPresentOrElse(
                                reason -> sessions.end(other -> other.key().equals(session.key()), reason),
                                () -> sessions.onRoles(
                                        session,
                                        session.user()
                                                .method()
                                                .sessionRoles((AccessDecision.Allowed) decision, roles)));
            }
        }
        return decision instanceof AccessDecision.Allowed access
                ? Optional.of(access.account().account())
                : Optional.empty();
    }

    /**
     * Whether the account still exists with the same password and at least the same roles. False if PAM did not answer.
     */
    boolean holds(UserPrincipal user, Set<Role> held) throws InterruptedException {
        return objection(user, held, AccessDecision.ask(accounts, roles, user.name()), roles)
                .isEmpty();
    }

    /** Why somebody with these roles must not go on; empty if they may. */
    static Optional<String> objection(UserPrincipal user, Set<Role> held, AccessDecision decision, Roles roles) {
        if (!(decision instanceof AccessDecision.Allowed access)) {
            return Optional.of(
                    switch (((AccessDecision.Denied) decision).reason()) {
                        case NO_ROLE -> LOST_ROLE;
                        case LOCKED -> CHANGED_PASSWORD;
                        default -> "the account may not sign in any more";
                    });
        }
        if (!user.method().fingerprint(access.account()).equals(user.fingerprint())) {
            return Optional.of(
                    user.method() == SignInMethod.SUDO_LINK
                            ? "the password or the groups were changed, or the account is locked"
                            : CHANGED_PASSWORD);
        }
        return user.method().sessionRoles(access, roles).containsAll(held) ? Optional.empty() : Optional.of(LOST_ROLE);
    }
}
