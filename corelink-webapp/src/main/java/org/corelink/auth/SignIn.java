package org.corelink.auth;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginException;
import org.corelink.auth.PamLoginModule.BusyException;
import org.corelink.auth.PamLoginModule.NoRoleException;
import org.corelink.auth.PamLoginModule.PasswordExpiredException;
import org.corelink.auth.PamLoginModule.UnavailableException;
import org.corelink.auth.SignedInSession.UserPrincipal;
import org.corelink.auth.access.AuditLog;
import org.corelink.auth.access.AuditLog.AuditEvent;
import org.corelink.auth.access.Role;
import org.corelink.auth.pam.PamPrompt;
import org.corelink.auth.pam.PamPrompt.Prompter;
import org.corelink.shared.Impure;
import org.corelink.shared.text.TypedText;
import org.jspecify.annotations.Nullable;

/**
 * Every attempt to sign in, by form, by HTTP Basic or to step up: throttle, then the {@link PamRealm}, then the
 * audit line. Blocks the caller for seconds: call it on a virtual thread. Any thread.
 */
@Impure
public final class SignIn {
    /** Name of the JAAS application. */
    public static final String APPLICATION = "CoreLink";

    private static final System.Logger LOG = System.getLogger(SignIn.class.getName());

    /** After which PAM has a place again, as a rule. */
    private static final Duration BUSY = Duration.ofSeconds(5);

    private final PamRealm realm;
    private final AuditLog audit;
    private final SignInThrottle throttle = new SignInThrottle();
    private final RefusalTime refusalTime = new RefusalTime();

    /** What PAM asks after the password; null if it has not asked for more yet. */
    private volatile @Nullable PamPrompt usualPrompt;

    /**
     * With a realm that belongs to no web application.
     *
     * @param jaas names {@link PamLoginModule} for {@link #APPLICATION}
     */
    public SignIn(Configuration jaas, AuditLog audit) {
        this(new PamRealm(jaas), audit);
    }

    public SignIn(PamRealm realm, AuditLog audit) {
        this.realm = realm;
        this.audit = audit;
    }

    /** Tries to sign in a program, which sends everything at once. Parameters as below. */
    public SignInOutcome attempt(String typedName, String password, String address) throws InterruptedException {
        return attempt(typedName, password, address, Prompter.NOBODY);
    }

    /**
     * Tries to sign in.
     *
     * @param typedName as the person wrote it; keyboards of phones add a space
     * @param address the client's, numeric
     * @param person answers further questions of PAM
     */
    public SignInOutcome attempt(String typedName, String password, String address, Prompter person)
            throws InterruptedException {
        String name = TypedText.field(typedName);
        Duration wait = throttle.begin(address, name, System.nanoTime());
        if (wait.isPositive()) {
            audit.record(AuditEvent.of("sign-in-throttled", address, name).with("wait", wait.toSeconds() + "s"));
            return new SignInOutcome.TooMany(wait);
        }
        Prompts prompts = new Prompts(person);
        try {
            SignInOutcome.Welcome welcome =
                    realm.login(name, password, address, person.equals(Prompter.NOBODY) ? person : prompts);
            throttle.succeeded(address, name);
            refusalTime.onAttempt(prompts.workedNanos());
            audit.record(AuditEvent.of("sign-in", address, welcome.user().name()));
            return welcome;
        } catch (BusyException e) {
            throttle.withdrawn(address, name);
            audit.record(AuditEvent.of("sign-in-busy", address, name));
            LOG.log(System.Logger.Level.DEBUG, "busy", e);
            return new SignInOutcome.TooMany(BUSY);
        } catch (UnavailableException e) {
            throttle.withdrawn(address, name);
            audit.record(AuditEvent.of("sign-in-unavailable", address, name));
            LOG.log(System.Logger.Level.WARNING, "Could not check a password. {0}.", e.getMessage());
            return new SignInOutcome.Unavailable();
        } catch (LoginException e) {
            return refuse(e, name, address, prompts);
        }
    }

    private SignInOutcome refuse(LoginException reason, String name, String address, Prompts prompts)
            throws InterruptedException {
        boolean noRole = reason instanceof NoRoleException;
        boolean isExpired = reason instanceof PasswordExpiredException;
        if (!noRole && !isExpired) {
            prompts.askAsUsual();
        }
        refusalTime.onAttempt(prompts.workedNanos());
        Duration rest = refusalTime.now().minusNanos(prompts.workedNanos());
        // The failure counts from now on and delays the next attempt.
        throttle.failed(address, name, System.nanoTime() + Math.max(0, rest.toNanos()));
        AuditEvent failed = AuditEvent.of("sign-in-failed", address, name);
        audit.record(
                noRole
                        ? failed.with("reason", "no group")
                        : isExpired ? failed.with("reason", "expired password") : failed);
        LOG.log(System.Logger.Level.DEBUG, "sign-in refused", reason);
        Thread.sleep(rest);
        return noRole
                ? new SignInOutcome.NoRole()
                : isExpired
                        ? new SignInOutcome.PasswordExpired(Objects.requireNonNullElse(reason.getMessage(), ""))
                        : new SignInOutcome.Refused();
    }

    /**
     * Further questions of PAM in one attempt. Unknown names and wrong passwords get them too, after the same time, so that a question
     * reveals nothing about the account.
     */
    private final class Prompts implements Prompter {
        private final Prompter person;
        private final long startNanos = System.nanoTime();
        private long personNanos;
        private boolean isAsked;

        Prompts(Prompter person) {
            this.person = person;
        }

        /** Time since the start, without that of the person. */
        long workedNanos() {
            return System.nanoTime() - startNanos - personNanos;
        }

        @Override
        public Optional<String> ask(PamPrompt prompt) throws InterruptedException {
            if (!isAsked) {
                isAsked = true;
                if (!prompt.isForNewPassword()) {
                    usualPrompt = new PamPrompt(prompt.text(), prompt.secret(), "");
                }
                Thread.sleep(refusalTime.now().minusNanos(workedNanos()));
            }
            long asked = System.nanoTime();
            try {
                return person.ask(prompt);
            } finally {
                personNanos += System.nanoTime() - asked;
            }
        }

        /** Shows the usual prompt of PAM, if this sign-in has had none. */
        void askAsUsual() throws InterruptedException {
            PamPrompt usual = usualPrompt;
            if (usual != null && !isAsked && !person.equals(Prompter.NOBODY)) {
                var _ = ask(usual);
            }
        }
    }

    public sealed interface SignInOutcome {
        /**
         * The person may come in.
         *
         * @param roles the highest role and those below it
         */
        record Welcome(UserPrincipal user, Set<Role> roles) implements SignInOutcome {}

        /** Wrong name, wrong password, or an account that may not be used: the same answer on purpose. */
        record Refused() implements SignInOutcome {}

        /** The password is right, but no group of the account may sign in. */
        record NoRole() implements SignInOutcome {}

        /**
         * The password is right, but must be changed first.
         *
         * @param said what PAM has said about it
         */
        record PasswordExpired(String said) implements SignInOutcome {}

        /** PAM has not answered. The log names the reason. */
        record Unavailable() implements SignInOutcome {}

        /**
         * The attempt was not tried.
         *
         * @param retryAfter when the next one has a chance
         */
        record TooMany(Duration retryAfter) implements SignInOutcome {}
    }
}
