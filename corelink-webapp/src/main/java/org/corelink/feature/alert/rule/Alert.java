package org.corelink.feature.alert.rule;

import java.time.Duration;
import java.time.Instant;
import org.corelink.cluster.health.Problem;
import org.jspecify.annotations.Nullable;

/**
 * An alert as this console sees it now.
 *
 * @param host name of the node; empty for an alert about many nodes
 * @param text what happened, only for display; in the past tense for {@link Phase#OVER}
 * @param since when it began, or for {@link Phase#OVER} when it ended
 * @param remaining time until the phase is certain; zero if it is
 * @param pause for an event the least time between two messages; null for a state, whose end is reported too
 * @param problem its facts; null for a custom rule, for many nodes, and after a restart
 */
public record Alert(
        AlertSubject subject,
        String host,
        String text,
        Instant since,
        Phase phase,
        Duration remaining,
        @Nullable Duration pause,
        @Nullable Problem problem) {
    /** An alert without facts. */
    public Alert(
            AlertSubject subject,
            String host,
            String text,
            Instant since,
            Phase phase,
            Duration remaining,
            @Nullable Duration pause) {
        this(subject, host, text, since, phase, remaining, pause, null);
    }

    public enum Phase {
        ACTIVE,
        /** It was reported and does not hold any more. */
        OVER,
        /** It began and ended in quiet hours. */
        PAST
    }

    /** Whether it has lasted long enough to be an alert. */
    public boolean isActive() {
        return phase == Phase.ACTIVE && remaining.isZero();
    }

    /** Whether its phase is certain within this time. */
    public boolean isDueIn(Duration time) {
        return remaining.compareTo(time) <= 0;
    }

    /** Whether a message about it must be followed by one about its end. */
    public boolean leavesOpen() {
        return phase == Phase.ACTIVE && pause == null;
    }

    /** The alert when quiet hours end after it. */
    public Alert past() {
        String past = problem == null ? text : problem.describe().resolved();
        return new Alert(subject, host, past, since, Phase.PAST, Duration.ZERO, pause, problem);
    }

    /** For people: {@code "ws7: GPU 3 lost"}. */
    public String line() {
        return host.isEmpty() ? text : host + ": " + text;
    }
}
