package org.corelink.server.signin;

import org.corelink.auth.PasswordCache.PasswordCheck;
import org.corelink.auth.SignIn;
import org.corelink.auth.SignIn.SignInOutcome;
import org.corelink.auth.access.Role;
import org.corelink.gossip.protocol.Reception.Verdict;

/** Checks the passwords that programs send as those of people are checked: with throttle, PAM and audit. */
final class SignInPasswords implements PasswordCheck {
    private final SignIn signIn;

    SignInPasswords(SignIn signIn) {
        this.signIn = signIn;
    }

    @Override
    public Verdict ask(String user, String password, String address) throws InterruptedException {
        return switch (signIn.attempt(user, password, address)) {
            case SignInOutcome.Welcome welcome
            when welcome.roles().contains(Role.VIEWER) -> new Accepted(welcome.user(), welcome.roles());
            case SignInOutcome.Welcome _,
                    SignInOutcome.Refused _,
                    SignInOutcome.NoRole _,
                    SignInOutcome.PasswordExpired _ -> new Refused();
            case SignInOutcome.Unavailable _ -> new Unavailable();
            case SignInOutcome.TooMany tooMany -> new TooMany(tooMany.retryAfter());
        };
    }
}
