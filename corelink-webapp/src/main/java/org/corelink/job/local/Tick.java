package org.corelink.job.local;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * One moment on this node.
 *
 * @param time by the clock, in whole milliseconds as records store it
 * @param uptime since the boot, which setting the clock doesn't change
 */
record Tick(Instant time, Duration uptime) {
    Tick {
        time = time.truncatedTo(ChronoUnit.MILLIS);
    }

    long seconds() {
        return uptime.toSeconds();
    }

    /** The time at an earlier uptime. */
    Instant at(Duration earlier) {
        return time.minus(uptime).plus(earlier).truncatedTo(ChronoUnit.MILLIS);
    }

    /** The time of an exit that was noticed in this second of uptime. */
    Instant atSecond(long earlier) {
        return time.minusSeconds(seconds() - earlier);
    }
}
