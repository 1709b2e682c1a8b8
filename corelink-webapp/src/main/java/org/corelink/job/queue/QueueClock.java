package org.corelink.job.queue;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import org.corelink.node.linux.Uptime;
import org.corelink.shared.Impure;

/** The time and the uptime. The kernel's uptime has steps of 10 ms, which would often leave open whether a sample followed an exit. */
@Impure
public final class QueueClock {
    /** From {@link System#nanoTime} to the uptime. It grows in a suspend. */
    private static final AtomicLong OFFSET = new AtomicLong(Long.MIN_VALUE);

    private static final long READ_MILLIS = 100;

    /** By the wall clock, which also moves in a suspend. */
    private static final AtomicLong LAST_READ = new AtomicLong();

    private QueueClock() {}

    public static Moment now() {
        Instant time = Instant.now();
        if (Math.abs(time.toEpochMilli() - LAST_READ.get()) > READ_MILLIS) {
            OFFSET.accumulateAndGet(Uptime.now().toNanos() - System.nanoTime(), Math::max);
            LAST_READ.set(time.toEpochMilli());
        }
        return new Moment(time, Duration.ofNanos(System.nanoTime() + OFFSET.get()));
    }
}
