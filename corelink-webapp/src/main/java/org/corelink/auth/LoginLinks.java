package org.corelink.auth;

import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.corelink.auth.SignIn.SignInOutcome;
import org.corelink.auth.SignedInSession.UserPrincipal;
import org.corelink.auth.access.AccessRefusal;
import org.corelink.auth.access.AuditLog;
import org.corelink.auth.access.AuditLog.AuditEvent;
import org.corelink.auth.access.Role;
import org.corelink.auth.access.Roles;
import org.corelink.auth.pam.AccountCheck;
import org.corelink.auth.pam.AccountCheck.UnixAccount;
import org.corelink.shared.Impure;
import org.corelink.shared.RateLimiter;

/**
 * Creates and redeems one-time sign-in links. The account is checked both times, so a link doesn't outlive its account. Calls block while
 * PAM is asked. Thread-safe.
 */
@Impure
public final class LoginLinks {
    /** The page that a link opens. The token follows as the fragment, which browsers send to no server or proxy. */
    public static final String PATH = "/login";

    public static final Duration LIFETIME = LinkTokens.LIFETIME;

    /** The number of links that a user can create in a row. */
    static final int BURST = 10;

    private static final Duration REFILL = Duration.ofSeconds(6);
    private static final int MAX_USERS = 1_000;
    private static final int TOKEN_BYTES = 16;

    private final AccountCheck accounts;
    private final Roles roles;
    private final Predicate<SignInMethod> allowed;
    private final AuditLog audit;
    private final LinkTokens tokens = new LinkTokens();
    private final RateLimiter<String> requests = new RateLimiter<>(BURST, REFILL, MAX_USERS);
    private final SignInThrottle guesses = new SignInThrottle();
    private final SecureRandom random = new SecureRandom();

    /** @param allowed whether a kind of link is turned on right now */
    public LoginLinks(AccountCheck accounts, Roles roles, Predicate<SignInMethod> allowed, AuditLog audit) {
        this.accounts = accounts;
        this.roles = roles;
        this.allowed = allowed;
        this.audit = audit;
    }

    /**
     * A local user, as identified by the kernel.
     *
     * @param sudoUser the value of {@code SUDO_USER}. Anyone can set it, so it only counts for root
     * @param ownsServer whether this user runs the server
     */
    public record Requester(long uid, String name, Optional<String> sudoUser, boolean ownsServer) {
        SignInMethod method() {
            if (uid != 0) {
                return ownsServer ? SignInMethod.OWNER_LINK : SignInMethod.VIEWER_LINK;
            }
            return account().equals(UnixAccount.ROOT.name()) ? SignInMethod.ROOT_LINK : SignInMethod.SUDO_LINK;
        }

        /** The account that the link is for. */
        public String account() {
            return uid == 0 ? sudoUser.filter(user -> !user.isEmpty()).orElse(UnixAccount.ROOT.name()) : name;
        }
    }

    public sealed interface Result {}

    public record Created(String token, String user, Role role, Instant expires) implements Result {
        /** Leaves out the token, so that it can't end up in a log. */
        @Override
        public String toString() {
            return "a sign-in link for " + user;
        }
    }

    public record Refused(AccessRefusal reason) implements Result, Check {}

    sealed interface Check {}

    private record Passed(UserPrincipal user, long uid, Set<Role> roles) implements Check {}

    /** Creates a link. Requests over the rate limit aren't audited, because they would let any user flood the audit log. */
    public Result create(Requester requester, Instant now) throws InterruptedException {
        if (!requests.admits(requester.uid() + ":" + requester.account(), System.nanoTime())) {
            return new Refused(AccessRefusal.RATE_LIMITED);
        }
        return switch (check(requester.account(), requester.method())) {
            case Refused refused -> refuse(requester, refused);
            case Passed passed
            when requester.uid() != 0 && requester.uid() != passed.uid() ->
                refuse(requester, new Refused(AccessRefusal.ACCOUNT_CHECK_FAILED));
            case Passed passed -> store(requester, passed, now);
        };
    }

    private Created store(Requester requester, Passed passed, Instant now) {
        byte[] bytes = new byte[TOKEN_BYTES];
        random.nextBytes(bytes);
        String token = HexFormat.of().formatHex(bytes);
        Role role = Collections.max(passed.roles());
        tokens.add(token, passed.user(), now, System.nanoTime());
        audit.record(
                event("login-link-created", requester, passed.user().method()).with("role", role.roleName()));
        return new Created(token, passed.user().name(), role, now.plus(LIFETIME));
    }

    private Refused refuse(Requester requester, Refused refused) {
        audit.record(event("login-link-refused", requester, requester.method())
                .with("reason", refused.reason().auditReason()));
        return refused;
    }

    private static AuditEvent event(String what, Requester requester, SignInMethod method) {
        return AuditEvent.of(what, "", requester.account())
                .with("uid", Long.toString(requester.uid()))
                .with("method", method.key());
    }

    /** Root needs no account check or role, because it controls the node anyway. */
    private Check check(String name, SignInMethod method) throws InterruptedException {
        if (!allowed.test(method)) {
            return new Refused(
                    allowed.test(SignInMethod.ROOT_LINK) ? AccessRefusal.ROOT_ONLY : AccessRefusal.TURNED_OFF);
        }
        if (method == SignInMethod.ROOT_LINK) {
            return new Passed(new UserPrincipal(UnixAccount.ROOT.name(), "", method), 0, Role.ADMIN.withThoseBelow());
        }
        return switch (AccessDecision.ask(accounts, roles, name)) {
            case AccessDecision.Denied(AccessRefusal reason) -> new Refused(reason);
            case AccessDecision.Allowed access -> pass(access, method);
        };
    }

    private Passed pass(AccessDecision.Allowed access, SignInMethod requested) {
        boolean hasNamedRole = requested == SignInMethod.VIEWER_LINK
                && SignInMethod.NAMED_LINK.sessionRoles(access, roles).contains(Role.OPERATOR);
        SignInMethod method = hasNamedRole ? SignInMethod.NAMED_LINK : requested;
        UnixAccount account = access.account().account();
        return new Passed(
                new UserPrincipal(account.name(), method.fingerprint(access.account()), method),
                account.uid(),
                method.sessionRoles(access, roles));
    }

    /**
     * Finds out who a link would sign in, without using it up. An invalid link counts as a failed sign-in.
     *
     * @param link the URL or just its token
     * @param address the client's IP address
     */
    public SignInOutcome inspect(String link, String address) throws InterruptedException {
        // A link has no user name to throttle by.
        Duration wait = guesses.begin(address, address, System.nanoTime());
        if (wait.isPositive()) {
            audit.record(AuditEvent.of("sign-in-throttled", address, "").with("wait", wait.toSeconds() + "s"));
            return new SignInOutcome.TooMany(wait);
        }
        Optional<UserPrincipal> user = tokens.find(tokenOf(link), Instant.now(), System.nanoTime());
        if (user.isEmpty()) {
            guesses.failed(address, address, System.nanoTime());
            return fail(address, "", "invalid link");
        }
        guesses.succeeded(address, address);
        return recheck(link, user.get(), address);
    }

    private SignInOutcome recheck(String link, UserPrincipal user, String address) throws InterruptedException {
        Check check = check(user.name(), user.method());
        if (check instanceof Passed passed && passed.user().equals(user)) {
            return new SignInOutcome.Welcome(user, passed.roles());
        }
        if (check.equals(new Refused(AccessRefusal.PAM_UNAVAILABLE))) {
            audit.record(AuditEvent.of("sign-in-unavailable", address, user.name()));
            return new SignInOutcome.Unavailable();
        }
        var _ = tokens.remove(tokenOf(link));
        return fail(
                address,
                user.name(),
                check instanceof Refused(AccessRefusal reason) ? reason.auditReason() : "account changed");
    }

    /**
     * Uses up a link.
     *
     * @param expected whether this is the user and role that the request is meant for. If not, the link is refused and stays valid
     */
    public SignInOutcome redeem(String link, String address, Predicate<SignInOutcome.Welcome> expected)
            throws InterruptedException {
        SignInOutcome outcome = inspect(link, address);
        if (!(outcome instanceof SignInOutcome.Welcome welcome)) {
            return outcome;
        }
        String name = welcome.user().name();
        if (!expected.test(welcome)) {
            return fail(address, name, "link for another user or role");
        }
        if (!tokens.remove(tokenOf(link))) {
            return fail(address, name, "invalid link");
        }
        audit.record(AuditEvent.of("sign-in", address, name)
                .with("method", welcome.user().method().key()));
        return welcome;
    }

    private SignInOutcome fail(String address, String user, String reason) {
        audit.record(AuditEvent.of("sign-in-failed", address, user).with("reason", reason));
        return new SignInOutcome.Refused();
    }

    /** The token of a pasted link, without any text that was copied along with it. */
    public static String tokenOf(String link) {
        return link.substring(link.indexOf('#') + 1).strip().split("\\s", 2)[0];
    }

    /** The command that gives a user without a password a link; empty if links are off. */
    public String command() {
        if (allowed.test(SignInMethod.VIEWER_LINK)) {
            return "corelink login";
        }
        return allowed.test(SignInMethod.ROOT_LINK) ? "sudo corelink login" : "";
    }
}
