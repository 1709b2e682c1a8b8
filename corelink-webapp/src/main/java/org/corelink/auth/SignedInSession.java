package org.corelink.auth;

import java.security.Principal;
import java.util.Set;
import org.corelink.auth.access.Role;
import org.corelink.shared.Sha256;

/**
 * A session in which a person has signed in.
 *
 * @param key names the session without opening it: the SHA-256 of its id, hexadecimal
 * @param user who signed in
 * @param roles what the person may do
 * @param address from where, numeric
 * @param deadlineNanos when it ends, monotonic
 * @param passwordNanos when the user last entered the password or a sign-in link, monotonic
 * @param usedNanos when the person last did something, monotonic; what pages ask for by themselves does not count
 */
public record SignedInSession(
        String key,
        UserPrincipal user,
        Set<Role> roles,
        String address,
        long deadlineNanos,
        long passwordNanos,
        long usedNanos) {
    public SignedInSession {
        roles = Set.copyOf(roles);
    }

    /** The key of the session with that id. */
    public static String keyOf(String id) {
        return Sha256.hex(id);
    }

    SignedInSession withKey(String newKey) {
        return new SignedInSession(newKey, user, roles, address, deadlineNanos, passwordNanos, usedNanos);
    }

    SignedInSession withPasswordAt(long nowNanos) {
        return new SignedInSession(key, user, roles, address, deadlineNanos, nowNanos, nowNanos);
    }

    SignedInSession withUseAt(long nowNanos) {
        return new SignedInSession(key, user, roles, address, deadlineNanos, passwordNanos, nowNanos);
    }

    SignedInSession withRoles(Set<Role> others) {
        return new SignedInSession(key, user, others, address, deadlineNanos, passwordNanos, usedNanos);
    }

    /** The same on a clock that shows {@code nanos} more. */
    SignedInSession shifted(long nanos) {
        return new SignedInSession(
                key, user, roles, address, deadlineNanos + nanos, passwordNanos + nanos, usedNanos + nanos);
    }

    /**
     * A person who signed in.
     *
     * @param name Unix user name, as the host spells it
     * @param fingerprint of the account at that time; another one later means another password or another account
     * @param method how the user signed in
     */
    public record UserPrincipal(String name, String fingerprint, SignInMethod method) implements Principal {
        /** A user who signed in with a password. */
        public UserPrincipal(String name, String fingerprint) {
            this(name, fingerprint, SignInMethod.PASSWORD);
        }

        @Override
        public String getName() {
            return name;
        }
    }
}
