package org.corelink.auth;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.time.Duration;
import org.corelink.server.ConsoleClient;

/** Checks that a running console slows guessing down. */
public final class SignInDelay {
    /** The least that a refusal takes. */
    static final Duration REFUSAL = Duration.ofSeconds(2);

    private SignInDelay() {}

    /**
     * After five failures. A guess is turned away, unless this node was so busy that it came after its delay, which is twice as
     * long for each further failure: what was let in must have taken that delay and the time of two refusals.
     *
     * @param begun before the last failure
     */
    public static void requireNextGuessWaits(ConsoleClient guesser, String name, long begun) throws Exception {
        long before = begun;
        for (int delay = 1; delay <= 32; delay *= 2) {
            long sent = System.nanoTime();
            HttpResponse<String> answer = guesser.signIn(name, "guess");
            if (answer.statusCode() == 429) {
                assertThat(answer.headers().firstValueAsLong("retry-after").orElse(0))
                        .isBetween(1L, (long) delay);
                assertThat(answer.body()).contains("Too many sign-in attempts");
                return;
            }
            assertThat(Duration.ofNanos(System.nanoTime() - before))
                    .as("a guess that was let in has waited %s s", delay)
                    .isGreaterThanOrEqualTo(REFUSAL.multipliedBy(2).plusSeconds(delay));
            before = sent;
        }
        throw new AssertionError("no guess was turned away");
    }
}
