package org.corelink.cluster.health;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How long a problem must last.
 *
 * @param event until it is an event; null if other parts report it, or nobody has to know
 * @param alert until it is an alert; null for never
 * @param end how long it must be absent until the event and the alert are over
 * @param pause for something that happens in a moment, and has no end: least time between two alerts; null for a state
 */
public record Delays(
        @Nullable Duration event,
        @Nullable Duration alert,
        Duration end,
        @Nullable Duration pause) {
    /** What happened in a moment is shown for this time. */
    public static final Duration SHOWN = Duration.ofHours(1);

    private static final Duration USUAL_END = Duration.ofMinutes(1);

    static final Delays NONE = new Delays(null, null, Duration.ZERO, null);

    /** The same error of several GPUs is one message. */
    private static final Duration TOGETHER = Duration.ofSeconds(5);

    /** An error of a GPU can be the first sign of its failure, which is reported instead if it follows within this time. */
    static final Duration UNTIL_FAILURE = Duration.ofMinutes(1);

    static Delays of(@Nullable Duration event, @Nullable Duration alert, Duration end) {
        return new Delays(event, alert, end, null);
    }

    static Delays ofMoment(@Nullable Duration event, Duration pause) {
        return new Delays(event, TOGETHER, Duration.ZERO, pause);
    }

    static Delays ofError(Duration pause) {
        return new Delays(Duration.ZERO, UNTIL_FAILURE, Duration.ZERO, pause);
    }

    /** Those of an alert that an administrator has defined. */
    public static Delays ofAlert(Duration alert) {
        return new Delays(null, alert, USUAL_END, null);
    }

    /** The same with another time until the alert, or between two alerts. */
    public Delays with(Duration time) {
        return pause == null ? new Delays(event, time, end, null) : new Delays(event, alert, end, time);
    }

    /** Longest pause in a problem that has lasted for this time. A short one, such as a peak of heat, must not wait for the next. */
    Duration gap(Duration lasted) {
        return event == null || lasted.compareTo(event) >= 0 || end.compareTo(USUAL_END) < 0 ? end : USUAL_END;
    }
}
