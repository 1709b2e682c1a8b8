package org.corelink.auth;

import java.security.Principal;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginException;
import org.apache.catalina.realm.GenericPrincipal;
import org.apache.catalina.realm.JAASRealm;
import org.corelink.auth.PamLoginModule.ClientCallback;
import org.corelink.auth.SignIn.SignInOutcome.Welcome;
import org.corelink.auth.SignedInSession.UserPrincipal;
import org.corelink.auth.access.Role;
import org.corelink.auth.access.Role.RolePrincipal;
import org.corelink.auth.pam.PamPrompt.Prompter;
import org.corelink.shared.Impure;
import org.jspecify.annotations.Nullable;

/**
 * Tomcat's JAAS realm with {@link PamLoginModule}. Every password is checked here, and callers go through {@link SignIn}, which throttles
 * and audits them. Any thread.
 */
@Impure
@SuppressWarnings("deprecation") // Tomcat 11 deprecates JAASRealm, and has no other realm for login modules.
public class PamRealm extends JAASRealm {
    /** @param jaas names {@link PamLoginModule} for {@link SignIn#APPLICATION} */
    protected PamRealm(Configuration jaas) {
        appName = SignIn.APPLICATION;
        jaasConfiguration = jaas;
        jaasConfigurationLoaded = true;
        userClassNames = UserPrincipal.class.getName();
        roleClassNames = RolePrincipal.class.getName();
        userClasses.add(userClassNames);
        roleClasses.add(roleClassNames);
    }

    /** @throws LoginException the login module's reason, which Tomcat itself only logs */
    final Welcome login(String name, String password, String address, Prompter prompter) throws LoginException {
        AtomicReference<LoginException> refusal = new AtomicReference<>();
        CallbackHandler answers = callbacks -> {
            for (Callback callback : callbacks) {
                switch (callback) {
                    case NameCallback question -> question.setName(name);
                    case PasswordCallback question -> question.setPassword(password.toCharArray());
                    case ClientCallback question -> question.setClient(address, prompter, refusal::set);
                    default -> throw new UnsupportedCallbackException(callback);
                }
            }
        };
        // Tomcat only uses the name for its log. People sometimes type their password there.
        if (!(authenticate("(hidden)", answers) instanceof GenericPrincipal principal)) {
            throw Objects.requireNonNullElseGet(refusal.get(), () -> new LoginException("the login module failed"));
        }
        return new Welcome(
                (UserPrincipal) principal.getUserPrincipal(),
                Arrays.stream(Role.values())
                        .filter(role -> principal.hasRole(role.roleName()))
                        .collect(Collectors.toUnmodifiableSet()));
    }

    /** A client certificate doesn't replace the password. */
    @Override
    protected final @Nullable Principal getPrincipal(String name) {
        return null;
    }
}
