package org.corelink.feature.alert.rule;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.health.Delays;
import org.corelink.cluster.health.Problem;
import org.jspecify.annotations.Nullable;

/**
 * A rule that decides which nodes and GPUs cause an alert.
 *
 * @param name of the rule
 * @param meaning its condition in words
 * @param delays how long it must last until it is an alert, and until it is over
 * @param check finds what is wrong with a node
 */
public record AlertRule(String name, String meaning, Delays delays, Check check) {
    /** Whether it reports something that happens in a moment, and not a state with an end. */
    public boolean isEvent() {
        return delays.pause() != null;
    }

    /** How long a state must last; for an event the least time between two messages. */
    public Duration duration() {
        return delays.pause() == null ? hold() : delays.pause();
    }

    /** Time until the alert. */
    Duration hold() {
        return Objects.requireNonNull(delays.alert());
    }

    @FunctionalInterface
    interface Check {
        List<Finding> find(NodeView node, Moment now);
    }

    /**
     * Something that is wrong.
     *
     * @param gpu index of the GPU; null for the whole node
     * @param ownText null if the text is the problem's, which is only formatted when it's needed
     * @param since when it began or happened; null if unknown
     * @param problem its facts; null for a custom rule, and after a restart
     */
    record Finding(
            @Nullable Integer gpu,
            @Nullable String ownText,
            @Nullable Instant since,
            @Nullable Problem problem) {
        /** One without facts. */
        Finding(@Nullable Integer gpu, String text) {
            this(gpu, text, null, null);
        }

        Finding(Problem problem) {
            this(problem.gpu(), null, problem.since(), problem);
        }

        String text() {
            return ownText == null ? Objects.requireNonNull(problem).text() : ownText;
        }
    }
}
