package org.corelink.auth.pam;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.corelink.auth.pam.PamPrompt.Prompter;
import org.corelink.auth.pam.PamSupervisor.PamProcess;
import org.corelink.shared.Impure;

/** Checks accounts and passwords. */
@FunctionalInterface
@Impure
public interface AccountCheck extends AutoCloseable {
    /**
     * Answers, at the latest after {@link PamPool#DEADLINE}. Blocks the caller until then; any thread, best a virtual one.
     * Never throws for what PAM or the account does: everything but {@link PamAnswer.Granted} keeps the person out.
     */
    PamAnswer ask(PamQuestion question) throws InterruptedException;

    /** Ends processes of this node; empty where this console cannot do so as root. */
    default Optional<ProcessEnder> processEnder() {
        return Optional.empty();
    }

    @Override
    default void close() {}

    /**
     * Uses this host's PAM. As root, PAM runs in a separate process. Otherwise it runs in this process, and PAM can
     * check only the password of the user who started it.
     *
     * @param service the PAM service
     * @param roleGroups the groups that {@link PamAnswer.Granted#roleGroupsExist} is about
     * @param data folder of this process alone
     * @throws IOException if a file that is needed cannot be written
     */
    static AccountCheck ofThisHost(String service, Set<String> roleGroups, Path data) throws IOException {
        boolean root = Integer.valueOf(0).equals(Files.getAttribute(Path.of("/proc/self"), "unix:uid"));
        if (root) {
            return PamProcess.start(new PamCommand(service, roleGroups));
        }
        Path folder = Files.createDirectories(data.resolve("pam"));
        return new PamPool(new NativeAccounts(PamServiceFile.in(folder, service), roleGroups));
    }

    /** Whether the node's administrator wrote the rules of this PAM service, so that they may require a second factor. */
    static boolean hasCustomRules(String service) {
        return PamServiceFile.isCustom(service);
    }

    /** A warning if the PAM service has no file. */
    static Optional<String> missingRules(String service) {
        return PamServiceFile.isMissing(service)
                ? Optional.of("/etc/pam.d/" + service
                        + " doesn't exist, so sign-in uses the rules in /etc/pam.d/other. Create the file, or"
                        + " correct pam-service.")
                : Optional.empty();
    }

    /**
     * One question about an account.
     *
     * @param user the name as the person wrote it
     * @param password what the person claims to know; empty = whether the account may be used still, asked without a password
     * @param remoteHost the client's address, for PAM's own log and rules ({@code PAM_RHOST}); empty for none
     * @param prompter answers further questions, such as that for a code
     */
    public record PamQuestion(String user, Optional<String> password, String remoteHost, Prompter prompter) {
        /** Whether {@code password} is right and the account may be used. */
        public static PamQuestion signIn(String user, String password, String remoteHost) {
            return signIn(user, password, remoteHost, Prompter.NOBODY);
        }

        /** The same for a person who can be asked for more. */
        public static PamQuestion signIn(String user, String password, String remoteHost, Prompter prompter) {
            return new PamQuestion(user, Optional.of(password), remoteHost, prompter);
        }

        /** Whether an account that has signed in before may be used still. */
        public static PamQuestion review(String user) {
            return new PamQuestion(user, Optional.empty(), "", Prompter.NOBODY);
        }

        /** The same with another way to the person. */
        PamQuestion with(Prompter other) {
            return new PamQuestion(user, password, remoteHost, other);
        }

        /** Tells no password, wherever it is written. */
        @Override
        public String toString() {
            return (password.isPresent() ? "sign-in of " : "review of ") + user + " from " + remoteHost;
        }
    }

    public sealed interface PamAnswer {
        /**
         * Yes.
         *
         * @param account the account as it is now, under the name that the host spells
         * @param roleGroupsExist whether the host has any of the groups that CoreLink gives roles by
         * @param fingerprint changes with the password and the identity of the account; hexadecimal
         */
        record Granted(UnixAccount account, boolean roleGroupsExist, String fingerprint, PasswordState password)
                implements PamAnswer {
            /** An account with a password. */
            public Granted(UnixAccount account, boolean roleGroupsExist, String fingerprint) {
                this(account, roleGroupsExist, fingerprint, PasswordState.SET);
            }
        }

        /** No. All reasons have the same answer on purpose. */
        record Refused() implements PamAnswer {}

        /**
         * The password is right, but must be changed first, and was not.
         *
         * @param said what PAM has said about it
         */
        record PasswordExpired(String said) implements PamAnswer {}

        /** Too many questions are waiting; this one was not asked. */
        record Busy() implements PamAnswer {}

        /**
         * There was no answer.
         *
         * @param reason for the log
         */
        record Failed(String reason) implements PamAnswer {}
    }

    /**
     * One entry of the host's user database.
     *
     * @param name user name, as the database spells it
     * @param uid numeric user id
     * @param shell login shell, an absolute path
     * @param groups names of all groups, primary and supplementary
     */
    public record UnixAccount(String name, long uid, String shell, Set<String> groups) {
        /** First user id of a person, unless {@code /etc/login.defs} has another; lower ones belong to the system. */
        public static final long FIRST_PERSON_UID = 1_000;

        /** Root, which can only sign in with a link. */
        public static final UnixAccount ROOT = new UnixAccount("root", 0, "/bin/sh", Set.of());

        /** {@code nobody}: no person either. */
        private static final long NOBODY_UID = 65_534;

        private static final Set<String> NO_LOGIN_SHELLS =
                Set.of("/usr/sbin/nologin", "/sbin/nologin", "/bin/false", "/usr/bin/false");

        public UnixAccount {
            groups = Set.copyOf(groups);
        }

        /**
         * Whether a person stands behind it who may log in: neither root nor a system account, and with a login shell.
         *
         * @param firstPerson lowest user id of a person on this host
         */
        public boolean isPerson(long firstPerson) {
            return isPerson(uid, firstPerson) && !NO_LOGIN_SHELLS.contains(shell);
        }

        /** Whether a user id belongs neither to root nor to a system account. */
        public static boolean isPerson(long uid, long firstPerson) {
            return uid >= firstPerson && uid != NOBODY_UID;
        }
    }
}
