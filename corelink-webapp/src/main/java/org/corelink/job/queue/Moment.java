package org.corelink.job.queue;

import java.time.Duration;
import java.time.Instant;

/**
 * A moment for the reservations of a node.
 *
 * @param time by the clock, for ends that people have named
 * @param uptime since the start of the host, for all durations: nobody loses a place in the line because the clock is set
 */
record Moment(Instant time, Duration uptime) {}
