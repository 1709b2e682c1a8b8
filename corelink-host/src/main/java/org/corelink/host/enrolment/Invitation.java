package org.corelink.host.enrolment;

import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.corelink.host.certificates.RequestRules.RejectedException;
import org.corelink.shared.EnumWords;
import org.corelink.shared.Sha256;
import org.corelink.shared.text.TypedText;
import org.jspecify.annotations.Nullable;

/**
 * An invitation for a limited time and a limited number of nodes. Safe for any number of threads.
 *
 * <p>The end is measured by the wall clock of the inviting node. {@link InviteServer} closes its port then, or earlier by the
 * monotonic clock, if the wall clock was set back.
 */
public final class Invitation {
    /** Permitted difference between the clocks of two nodes. */
    static final Duration MAX_CLOCK_DIFFERENCE = Duration.ofMinutes(5);

    private final JoinToken token;
    private final Instant end;

    /** The last attempt of each node, by its name in lower case. */
    private final Map<String, Attempt> attempts = new HashMap<>();

    private int uses;

    private enum Progress {
        RUNNING,
        /** The node may not have stored its keys. Its use stays reserved for it. */
        INTERRUPTED,
        COMPLETE
    }

    private record Attempt(InetAddress address, Progress progress) {}

    public Invitation(JoinToken token, int uses, Instant end) {
        this.token = token;
        this.uses = uses;
        this.end = end;
    }

    JoinToken token() {
        return token;
    }

    /**
     * Checks the invitation and the clock of the joining node.
     *
     * @throws RejectedException if the invitation has ended, or the clocks differ too much
     */
    void check(Instant theirClock, Instant now) throws RejectedException {
        requireUnexpired(now);
        requireSameTime(theirClock, now);
    }

    /**
     * Uses the invitation once, unless the node repeats an interrupted attempt. Simultaneous requests cannot exceed the number of uses.
     * {@link #finish} must follow.
     *
     * @throws RejectedException if the invitation has ended, or another node has used it with this name
     */
    synchronized void redeem(String node, InetAddress address, Instant now) throws RejectedException {
        requireUnexpired(now);
        Attempt last = attempts.get(key(node));
        if (!new Attempt(address, Progress.INTERRUPTED).equals(last)) {
            requireUnused(node, address, last);
            uses--;
        }
        attempts.put(key(node), new Attempt(address, Progress.RUNNING));
    }

    private void requireUnused(String node, InetAddress address, @Nullable Attempt last) throws RejectedException {
        if (new Attempt(address, Progress.RUNNING).equals(last)) {
            throw new RejectedException("This invitation was already used by " + node
                    + " a moment ago. If that attempt failed, try again in " + Tls.DEADLINE.toSeconds() + " seconds.");
        }
        if (uses == 0) {
            throw new RejectedException(
                    "This invitation was already used. If that wasn't you, someone else has seen the token. Create a"
                            + " new one with 'corelink invite'.");
        }
        if (last != null && !last.address().equals(address)) {
            throw new RejectedException("Another node named " + node + " ("
                    + last.address().getHostAddress()
                    + ") has used this invitation. Give this node a name of its own, with hostnamectl or --hostname"
                    + " NAME, restart CoreLink and try again.");
        }
    }

    /** Records whether a node has stored its keys. If not, it can try again. */
    synchronized void finish(String node, boolean isComplete) {
        Progress progress = isComplete ? Progress.COMPLETE : Progress.INTERRUPTED;
        attempts.computeIfPresent(key(node), (_, attempt) -> new Attempt(attempt.address(), progress));
    }

    private static String key(String node) {
        return node.toLowerCase(Locale.ROOT);
    }

    boolean isExpired(Instant now) {
        return !now.isBefore(end);
    }

    private void requireUnexpired(Instant now) throws RejectedException {
        if (isExpired(now)) {
            throw new RejectedException(
                    "This invitation expired at " + end + ". Create a new one with 'corelink invite'.");
        }
    }

    /**
     * Checks that the clocks of two nodes agree well enough for certificates.
     *
     * @throws RejectedException with the difference
     */
    static void requireSameTime(Instant client, Instant server) throws RejectedException {
        Duration ahead = Duration.between(server, client);
        if (ahead.abs().compareTo(MAX_CLOCK_DIFFERENCE) > 0) {
            throw new RejectedException(
                    "The requesting node's clock is " + ahead.abs().toSeconds() + " seconds "
                            + (ahead.isNegative() ? "behind" : "ahead of")
                            + " the CA node's. On the node that's wrong, run: timedatectl set-ntp true");
        }
    }

    /**
     * The secret of an invitation: 128 random bits. Both nodes prove that they have it, and neither sends it. Pure, except
     * for the given source of randomness.
     */
    public static final class JoinToken {
        /** Length of a proof, in bytes. */
        static final int PROOF_BYTES = 32;

        private static final int BYTES = 16;
        private static final Pattern TEXT = Pattern.compile("[0-9a-f]{" + 2 * BYTES + "}");
        private static final String HMAC = "HmacSHA256";

        private final byte[] secret;

        private JoinToken(byte[] secret) {
            this.secret = secret;
        }

        /** A part of each proof, so that a proof cannot be returned to its sender. The names are part of the protocol. */
        enum Purpose {
            REQUEST,
            REPLY
        }

        public static JoinToken random(SecureRandom random) {
            byte[] secret = new byte[BYTES];
            random.nextBytes(secret);
            return new JoinToken(secret);
        }

        /** Parses a token that the user has pasted; empty if the text is invalid. */
        public static Optional<JoinToken> parse(String text) {
            String digits = TypedText.field(text).toLowerCase(Locale.ROOT);
            return TEXT.matcher(digits).matches()
                    ? Optional.of(new JoinToken(HexFormat.of().parseHex(digits)))
                    : Optional.empty();
        }

        /** The secret for the user who invites: 32 hexadecimal digits. */
        public String reveal() {
            return HexFormat.of().formatHex(secret);
        }

        /**
         * HMAC-SHA256 over the content and the connection.
         *
         * @param binding value that is unique for a TLS connection, and that both ends know
         */
        byte[] proof(Purpose purpose, byte[] binding, byte[] content) {
            try {
                Mac mac = Mac.getInstance(HMAC);
                mac.init(new SecretKeySpec(secret, HMAC));
                mac.update(("corelink-join/1 " + EnumWords.of(purpose) + "\n").getBytes(StandardCharsets.US_ASCII));
                // Hashes have a fixed length, so that bytes cannot move from one value to the next.
                mac.update(Sha256.of(binding));
                mac.update(Sha256.of(content));
                return mac.doFinal();
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("this Java runtime has no HMAC-SHA256", e);
            }
        }

        /** Whether a proof is correct. Takes the same time for each wrong proof. */
        boolean isProven(byte[] proof, Purpose purpose, byte[] binding, byte[] content) {
            return MessageDigest.isEqual(proof, proof(purpose, binding, content));
        }

        /** Without the secret. */
        @Override
        public String toString() {
            return "JoinToken";
        }
    }
}
