package org.corelink.feature.alert.notify;

import java.time.Duration;
import java.util.List;
import org.corelink.shared.PrintableText;

/**
 * The answer of a channel to a message.
 *
 * @param text for people
 * @param delay time until the channel accepts further messages; zero if it named none
 * @param missing recipients of mail that the server may accept later; empty if there are none
 */
public record Response(Verdict verdict, String text, Duration delay, List<String> missing) {
    private static final int LONGEST = 300;

    /** The longest time that a channel can ask for. */
    private static final Duration LONGEST_DELAY = Duration.ofHours(1);

    public enum Verdict {
        ACCEPTED(Duration.ZERO, Duration.ZERO),
        /** Some recipients of a mail have it, and others do not. */
        PARTLY_ACCEPTED(Duration.ofMinutes(1), Duration.ofHours(1)),
        /** The channel will never accept this message. */
        REFUSED(Duration.ZERO, Duration.ZERO),
        /** The channel may accept it later. */
        FAILED(Duration.ofSeconds(5), Duration.ofMinutes(5)),
        /** The channel has received it and has not answered, so a repetition may be a duplicate. */
        UNANSWERED(Duration.ofMinutes(1), Duration.ofHours(2));

        private final Duration first;
        private final Duration last;

        Verdict(Duration first, Duration last) {
            this.first = first;
            this.last = last;
        }

        /** What happened to a notification, for the log. */
        String describe() {
            return switch (this) {
                case ACCEPTED -> "was delivered";
                case PARTLY_ACCEPTED -> "reached only some recipients";
                case REFUSED -> "was rejected";
                case FAILED -> "failed";
                case UNANSWERED -> "timed out";
            };
        }

        /** Time until the next attempt, after so many of them. */
        Duration pause(int attempts) {
            Duration pause = first.multipliedBy(1L << Math.clamp(attempts - 1L, 0, 20));
            return pause.compareTo(last) < 0 ? pause : last;
        }
    }

    /** Cleans the text, because it comes from another server. */
    public Response {
        text = PrintableText.clean(text, LONGEST);
        delay = delay.compareTo(LONGEST_DELAY) < 0 ? delay : LONGEST_DELAY;
        missing = List.copyOf(missing);
    }

    Response(Verdict verdict, String text) {
        this(verdict, text, Duration.ZERO, List.of());
    }

    static Response accepted(String text) {
        return new Response(Verdict.ACCEPTED, text);
    }

    static Response refused(String text) {
        return new Response(Verdict.REFUSED, text);
    }

    public static Response failed(String text) {
        return new Response(Verdict.FAILED, text);
    }

    static Response unanswered(Duration limit) {
        return new Response(Verdict.UNANSWERED, "No response within " + limit.toSeconds() + " s.");
    }

    /** Whether the channel gets the message no more. */
    boolean isFinal() {
        return verdict == Verdict.ACCEPTED
                || verdict == Verdict.REFUSED
                || (verdict == Verdict.PARTLY_ACCEPTED && missing.isEmpty());
    }

    /** Whether anybody has the message. */
    public boolean isAccepted() {
        return verdict == Verdict.ACCEPTED || verdict == Verdict.PARTLY_ACCEPTED;
    }
}
