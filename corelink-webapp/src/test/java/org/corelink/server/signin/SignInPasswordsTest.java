package org.corelink.server.signin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.corelink.auth.PasswordCache.PasswordCheck;
import org.corelink.auth.SignIn;
import org.corelink.auth.access.AuditLog.AuditEvent;
import org.corelink.auth.pam.AccountCheck.PamAnswer;
import org.corelink.server.signin.LoginService.PamConfiguration;
import org.junit.jupiter.api.Test;

class SignInPasswordsTest {
    private final List<AuditEvent> audit = new ArrayList<>();

    @Test
    void passwordIsCalledWrongOnlyIfPamSaysSo() throws Exception {
        assertThat(check(new PamAnswer.Refused())).isEqualTo(new PasswordCheck.Refused());
        assertThat(check(new PamAnswer.Failed("the PAM process has ended"))).isEqualTo(new PasswordCheck.Unavailable());
        assertThat(audit).extracting(AuditEvent::what).containsExactly("sign-in-failed", "sign-in-unavailable");
    }

    private PasswordCheck.Verdict check(PamAnswer answer) throws InterruptedException {
        SignIn signIn = new SignIn(new PamConfiguration(_ -> answer, _ -> Set.of()), audit::add);
        return new SignInPasswords(signIn).ask("anna", "secret", "192.0.2.1");
    }
}
