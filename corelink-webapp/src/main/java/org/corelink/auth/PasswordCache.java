package org.corelink.auth;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.corelink.auth.PasswordCache.PasswordCheck.Verdict;
import org.corelink.auth.SignedInSession.UserPrincipal;
import org.corelink.auth.access.Role;
import org.corelink.shared.Impure;
import org.corelink.shared.NewestMap;

/**
 * Remembers answers of a {@link PasswordCheck} for a short time, so that a program that asks every few seconds does not
 * ask PAM every time. Who asks while the same question is under way waits for its answer.
 *
 * <p>Passwords are not kept: an answer is found by a keyed hash of name and password, under a key that is made at the
 * start and never leaves the process. Any thread.
 */
@Impure
public final class PasswordCache {
    /** For so long a right password is not asked for again: a locked account reads on at most as long. */
    static final Duration ACCEPTED = Duration.ofSeconds(60);

    /** A wrong password is remembered for a short time only, since the account may change. */
    static final Duration REFUSED = Duration.ofSeconds(5);

    /** Most answers that are kept; the one that was used longest ago goes first. */
    static final int CAPACITY = 256;

    private static final String ALGORITHM = "HmacSHA256";

    private final PasswordCheck check;
    private final SecretKeySpec key;
    private final Map<String, Asked> answers = new NewestMap<>(CAPACITY);

    private record Asked(FutureTask<Verdict> answer, long nanos) {
        boolean holds(long nowNanos) {
            Duration kept = switch (answer.state()) {
                case RUNNING -> ACCEPTED;
                case SUCCESS -> lifeOf(answer.resultNow());
                case FAILED, CANCELLED -> Duration.ZERO;
            };
            return nowNanos - nanos < kept.toNanos();
        }

        private static Duration lifeOf(Verdict verdict) {
            return switch (verdict) {
                case PasswordCheck.Accepted _ -> ACCEPTED;
                case PasswordCheck.Refused _ -> REFUSED;
                case PasswordCheck.TooMany _, PasswordCheck.Unavailable _ -> Duration.ZERO;
            };
        }
    }

    /**
     * An empty cache.
     *
     * @param salt random bytes, at least 32
     */
    public PasswordCache(PasswordCheck check, byte[] salt) {
        this.check = check;
        key = new SecretKeySpec(salt, ALGORITHM);
    }

    /**
     * An answer.
     *
     * @param untilNanos for how long a right password may be relied on, in the time base of {@link System#nanoTime()}
     */
    public record Remembered(Verdict verdict, long untilNanos) {}

    public Remembered ask(String user, String password, String address, long nowNanos) throws InterruptedException {
        String hash = hash(user, password);
        Asked asked;
        boolean mine = false;
        synchronized (answers) {
            asked = answers.get(hash);
            if (asked == null || !asked.holds(nowNanos)) {
                asked = new Asked(new FutureTask<>(() -> check.ask(user, password, address)), nowNanos);
                answers.put(hash, asked);
                mine = true;
            }
        }
        if (mine) {
            asked.answer().run();
        }
        try {
            return new Remembered(asked.answer().get(), asked.nanos() + ACCEPTED.toNanos());
        } catch (ExecutionException e) {
            throw new IllegalStateException("the password could not be checked", e.getCause());
        }
    }

    /** The length marks the end of the name, so that different pairs never share a key. */
    private String hash(String user, String password) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            String both = user.length() + ":" + user + password;
            return HexFormat.of().formatHex(mac.doFinal(both.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has " + ALGORITHM, e);
        }
    }

    /** Asks whether somebody may read, given name and password. Blocks; any thread. */
    @FunctionalInterface
    public interface PasswordCheck {
        sealed interface Verdict {}

        /**
         * The password is right, and the account may read.
         *
         * @param user whose it is, as of then
         * @param roles the highest role and those below it
         */
        record Accepted(UserPrincipal user, Set<Role> roles) implements Verdict {}

        /** It is not; the reason stays secret. */
        record Refused() implements Verdict {}

        record Unavailable() implements Verdict {}

        /** It was not tried: too many attempts are under way, or were made. */
        record TooMany(Duration retryAfter) implements Verdict {}

        /**
         * Asks.
         *
         * @param address of the client, numeric
         */
        Verdict ask(String user, String password, String address) throws InterruptedException;
    }
}
