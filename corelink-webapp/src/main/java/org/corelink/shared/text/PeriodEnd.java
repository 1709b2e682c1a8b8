package org.corelink.shared.text;

import java.time.Duration;
import java.time.Instant;
import java.time.zone.ZoneRules;

/** When a reservation or maintenance ends. */
public sealed interface PeriodEnd {
    /** So long after its start. */
    record After(Duration length) implements PeriodEnd {}

    /** At this time, whenever it starts. */
    record At(Instant time) implements PeriodEnd {}

    /** The end of a period that starts then. */
    default Instant from(Instant start) {
        return switch (this) {
            case After(Duration length) -> start.plus(length);
            case At(Instant time) -> time;
        };
    }

    /** Time from {@code now} until the end, rounded up to minutes. */
    default int minutes(Instant now) {
        Duration left = Duration.between(now, from(now)).plusMinutes(1).minusNanos(1);
        return Math.clamp(left.toMinutes(), Integer.MIN_VALUE, Integer.MAX_VALUE);
    }

    /** In words that {@link TypedEnd} reads as this end alone: {@code 1 h 30 min}, {@code Fri 25 Dec 18:00}. */
    default String text(Instant now, ZoneRules zone) {
        return switch (this) {
            case After(Duration length) -> TypedDuration.text(length);
            case At(Instant time) -> TypedTime.text(time, now, zone);
        };
    }
}
