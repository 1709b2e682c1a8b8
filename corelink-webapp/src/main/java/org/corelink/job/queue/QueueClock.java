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

    private QueueClock() {}

    public static Moment now() {
        long uptime = Uptime.now().toNanos();
        long nanos = System.nanoTime();
        return new Moment(Instant.now(), Duration.ofNanos(nanos + OFFSET.accumulateAndGet(uptime - nanos, Math::max)));
    }
}
