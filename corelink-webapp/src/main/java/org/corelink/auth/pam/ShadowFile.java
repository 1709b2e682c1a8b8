package org.corelink.auth.pam;

import com.sun.jna.NativeLong;
import com.sun.jna.Pointer;
import com.sun.jna.Structure;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import org.corelink.auth.pam.AccountCheck.UnixAccount;

/** The host's shadow passwords, of which nothing but a hash leaves this package. Any thread. */
final class ShadowFile {
    private ShadowFile() {}

    /** {@code struct spwd}. */
    @Structure.FieldOrder({"name", "password", "lastChange", "min", "max", "warn", "inactive", "expire", "flag"})
    public static final class Shadow extends Structure {
        public Pointer name;
        public Pointer password;
        public NativeLong lastChange;
        public NativeLong min;
        public NativeLong max;
        public NativeLong warn;
        public NativeLong inactive;
        public NativeLong expire;
        public NativeLong flag;
    }

    /**
     * A hash of the account's id and its salted password hash. It changes when the password changes or the account is
     * locked. If the shadow entry cannot be read, because the process is not root or the account is in a directory
     * service, the hash covers the id only.
     */
    static String fingerprint(UnixAccount account, String passwordHash) {
        // Not Sha256: the process of PAM runs without its library.
        String secret = account.name() + '\0' + account.uid() + '\0' + passwordHash;
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(secret.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest);
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK has SHA-256", e);
        }
    }

    /**
     * Whether a password was locked, which puts "!" before its hash. A field with only "!" and "*" belongs to an account that never had a
     * password, such as one with just an SSH key. Locking such an account changes nothing in the file.
     */
    static boolean isLocked(String passwordHash) {
        return passwordHash.startsWith("!") && passwordHash.chars().anyMatch(c -> c != '!' && c != '*');
    }

    /** @param hasCustomRules whether PAM may check passwords that aren't in the shadow file */
    static PasswordState stateOf(String passwordHash, boolean hasCustomRules) {
        if (isLocked(passwordHash)) {
            return PasswordState.LOCKED;
        }
        return passwordHash.matches("[!*]++") || (passwordHash.isEmpty() && !hasCustomRules)
                ? PasswordState.NONE
                : PasswordState.SET;
    }

    /** The password field of the account; empty if it can't be read. */
    static String passwordHash(String name) {
        Shadow shadow = new Shadow();
        LibcLookup lookup = (buffer, bytes, result) -> LibC.INSTANCE.getspnam_r(name, shadow, buffer, bytes, result);
        return lookup.find(
                        "the password of " + name,
                        () -> shadow.password == null ? "" : shadow.password.getString(0, "UTF-8"))
                .orElse("");
    }
}
