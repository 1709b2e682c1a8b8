package org.corelink.auth;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.corelink.auth.access.AccessRefusal;
import org.corelink.auth.access.Role;
import org.corelink.auth.access.Roles;
import org.corelink.auth.pam.AccountCheck;
import org.corelink.auth.pam.AccountCheck.PamAnswer;
import org.corelink.auth.pam.AccountCheck.PamQuestion;
import org.corelink.auth.pam.LoginDefinitions;
import org.corelink.auth.pam.PasswordState;
import org.corelink.shared.Impure;

/** An account's roles, or the reason why it has none. Passwords, links, open sessions and local commands all use this decision. */
@Impure
public sealed interface AccessDecision {
    record Allowed(PamAnswer.Granted account, Set<Role> roles) implements AccessDecision {}

    record Denied(AccessRefusal reason) implements AccessDecision {
        @Override
        public Set<Role> roles() {
            return Set.of();
        }
    }

    /** The highest role and those below it. */
    Set<Role> roles();

    /** Decides without a password. Blocks while PAM is asked. */
    static AccessDecision ask(AccountCheck accounts, Roles roles, String user) throws InterruptedException {
        return PamLoginModule.isPlausibleName(user)
                ? of(accounts.ask(PamQuestion.review(user)), roles)
                : new Denied(AccessRefusal.ACCOUNT_CHECK_FAILED);
    }

    static AccessDecision of(PamAnswer answer, Roles roles) {
        return switch (answer) {
            case PamAnswer.Granted granted -> ofAccount(granted, roles);
            case PamAnswer.Refused _, PamAnswer.PasswordExpired _ ->
                new Denied(areLoginsClosed() ? AccessRefusal.LOGINS_CLOSED : AccessRefusal.ACCOUNT_CHECK_FAILED);
            case PamAnswer.Busy _, PamAnswer.Failed _ -> new Denied(AccessRefusal.PAM_UNAVAILABLE);
        };
    }

    private static AccessDecision ofAccount(PamAnswer.Granted granted, Roles roles) {
        if (!granted.account().isPerson(LoginDefinitions.firstPerson())) {
            return new Denied(AccessRefusal.NO_LOGIN);
        }
        if (granted.password() == PasswordState.LOCKED) {
            return new Denied(AccessRefusal.LOCKED);
        }
        Set<Role> held = roles.of(granted);
        return held.isEmpty() ? new Denied(AccessRefusal.NO_ROLE) : new Allowed(granted, held);
    }

    /** Only explains a refusal: pam_nologin's result is the same as that of other modules. */
    private static boolean areLoginsClosed() {
        return Files.exists(Path.of("/run/nologin")) || Files.exists(Path.of("/etc/nologin"));
    }
}
