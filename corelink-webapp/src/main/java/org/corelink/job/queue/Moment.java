package org.corelink.job.queue;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * A moment for the reservations of a node.
 *
 * @param time by the clock, for ends that people have named
 * @param uptime since the start of the host, for all durations: nobody loses a place in the line because the clock is set
 */
public record Moment(Instant time, Duration uptime) {
    /** The time at another uptime, in whole milliseconds as records store it. */
    Instant timeAt(Duration other) {
        return time.minus(uptime).plus(other).truncatedTo(ChronoUnit.MILLIS);
    }

    Duration after(Duration delay) {
        return uptime.plus(delay);
    }

    boolean hasReached(Duration deadline) {
        return uptime.compareTo(deadline) >= 0;
    }
}
