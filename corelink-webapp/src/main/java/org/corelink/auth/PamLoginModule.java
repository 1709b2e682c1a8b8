package org.corelink.auth;

import java.io.IOException;
import java.security.Principal;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import javax.security.auth.Subject;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.FailedLoginException;
import javax.security.auth.login.LoginException;
import javax.security.auth.spi.LoginModule;
import org.corelink.auth.SignedInSession.UserPrincipal;
import org.corelink.auth.access.AccessRefusal;
import org.corelink.auth.access.Role.RolePrincipal;
import org.corelink.auth.access.Roles;
import org.corelink.auth.pam.AccountCheck;
import org.corelink.auth.pam.AccountCheck.PamAnswer;
import org.corelink.auth.pam.AccountCheck.PamQuestion;
import org.corelink.auth.pam.PamPrompt.Prompter;
import org.corelink.shared.Impure;
import org.corelink.shared.PrintableText;
import org.jspecify.annotations.Nullable;

/**
 * The JAAS login module of CoreLink: a Unix account, checked by PAM, with roles from its Unix groups.
 *
 * <p>Root, system accounts and accounts without a login shell are refused after PAM was asked, so that the answer takes
 * the same time as a wrong password. Option {@value #ACCOUNTS}: the {@link AccountCheck} that asks PAM. Option {@value #ROLES}: the
 * {@link Roles} that groups grant.
 */
@Impure
public final class PamLoginModule implements LoginModule {
    /** Name of the option that holds the {@link AccountCheck}. */
    public static final String ACCOUNTS = "accounts";

    /** Name of the option that holds the {@link Roles}. */
    public static final String ROLES = "roles";

    /** As LOGIN_NAME_MAX. Names of directories include their domain. */
    private static final int MAX_NAME = 256;

    private static final int MAX_PASSWORD = 512;

    /** Longest text of PAM that a person sees. */
    private static final int MAX_SAID = 200;

    private @Nullable Subject subject;
    private @Nullable CallbackHandler callbacks;
    private @Nullable AccountCheck accounts;
    private @Nullable Roles roles;
    private final Set<Principal> principals = new HashSet<>();

    /** Called by JAAS. */
    public PamLoginModule() {}

    @Override
    public void initialize(
            Subject newSubject, CallbackHandler handler, Map<String, ?> sharedState, Map<String, ?> options) {
        subject = newSubject;
        callbacks = handler;
        accounts = (AccountCheck) options.get(ACCOUNTS);
        roles = (Roles) options.get(ROLES);
    }

    @Override
    public boolean login() throws LoginException {
        NameCallback name = new NameCallback("user: ");
        PasswordCallback password = new PasswordCallback("password: ", false);
        ClientCallback client = new ClientCallback();
        ask(name, password, client);
        char[] secret = password.getPassword();
        try {
            principals.addAll(authenticate(name.getName(), secret, client));
            return true;
        } catch (LoginException e) {
            client.onRefusal.accept(e);
            throw e;
        } finally {
            password.clearPassword();
            if (secret != null) {
                Arrays.fill(secret, '\0');
            }
        }
    }

    private void ask(Callback... questions) throws LoginException {
        if (callbacks == null) {
            throw new LoginException("no callback handler");
        }
        try {
            callbacks.handle(questions);
        } catch (IOException | UnsupportedCallbackException e) {
            throw (LoginException) new LoginException("name and password could not be read").initCause(e);
        }
    }

    private Set<Principal> authenticate(@Nullable String name, char @Nullable [] secret, ClientCallback client)
            throws LoginException {
        if (name == null || secret == null || accounts == null || roles == null || !isPlausible(name, secret)) {
            throw new FailedLoginException("not even plausible");
        }
        try {
            return switch (accounts.ask(
                    PamQuestion.signIn(name, new String(secret), client.address(), client.prompter()))) {
                case PamAnswer.Granted granted -> admit(granted, AccessDecision.of(granted, roles));
                case PamAnswer.Refused _ -> throw new FailedLoginException("PAM refused");
                case PamAnswer.PasswordExpired(String said) ->
                    throw new PasswordExpiredException(PrintableText.clean(said, MAX_SAID));
                case PamAnswer.Busy _ -> throw new BusyException();
                case PamAnswer.Failed(String reason) -> throw new UnavailableException(reason);
            };
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FailedLoginException("interrupted");
        }
    }

    private static Set<Principal> admit(PamAnswer.Granted granted, AccessDecision access) throws FailedLoginException {
        if (access instanceof AccessDecision.Denied(AccessRefusal reason)) {
            throw reason == AccessRefusal.NO_ROLE
                    ? new NoRoleException()
                    : new FailedLoginException(reason.auditReason());
        }
        Set<Principal> admitted = new HashSet<>();
        admitted.add(new UserPrincipal(granted.account().name(), granted.fingerprint()));
        access.roles().forEach(role -> admitted.add(new RolePrincipal(role)));
        return admitted;
    }

    /** Keeps what no Unix account can be called away from native code: NUL would cut the string there. */
    private static boolean isPlausible(String name, char[] secret) {
        return isPlausibleName(name) && secret.length <= MAX_PASSWORD && new String(secret).indexOf('\0') < 0;
    }

    static boolean isPlausibleName(String name) {
        return !name.isEmpty() && name.length() <= MAX_NAME && name.chars().noneMatch(Character::isISOControl);
    }

    @Override
    public boolean commit() throws LoginException {
        if (subject == null || principals.isEmpty()) {
            return false;
        }
        subject.getPrincipals().addAll(principals);
        return true;
    }

    @Override
    public boolean abort() {
        boolean hadSucceeded = !principals.isEmpty();
        principals.clear();
        return hadSucceeded;
    }

    @Override
    public boolean logout() {
        if (subject != null) {
            subject.getPrincipals().removeAll(principals);
        }
        principals.clear();
        return true;
    }

    /** The password is right, but no group of the account grants a role. */
    public static final class NoRoleException extends FailedLoginException {
        private static final long serialVersionUID = 1L;

        NoRoleException() {
            super("no group of this account grants a role");
        }
    }

    /** The password is right, but must be changed first. The message is that of PAM. */
    public static final class PasswordExpiredException extends FailedLoginException {
        private static final long serialVersionUID = 1L;

        PasswordExpiredException(String said) {
            super(said);
        }
    }

    /** So many sign-ins wait for PAM that this one was not tried. */
    public static final class BusyException extends FailedLoginException {
        private static final long serialVersionUID = 1L;

        BusyException() {
            super("too many concurrent sign-ins");
        }
    }

    /** PAM did not answer, so the password was not checked. */
    public static final class UnavailableException extends FailedLoginException {
        private static final long serialVersionUID = 1L;

        UnavailableException(String reason) {
            super(reason);
        }
    }

    /** Asks for the client that wants to sign in. Used by one thread. */
    public static final class ClientCallback implements Callback {
        private String address = "";
        private Prompter prompter = Prompter.NOBODY;
        private Consumer<LoginException> onRefusal = _ -> {};

        public ClientCallback() {}

        /** The answer; empty if the client has no address. */
        public String address() {
            return address;
        }

        /** Answers further questions of PAM. */
        Prompter prompter() {
            return prompter;
        }

        public void setClient(String newAddress, Prompter newPrompter, Consumer<LoginException> refusals) {
            onRefusal = refusals;
            address = newAddress;
            prompter = newPrompter;
        }
    }
}
