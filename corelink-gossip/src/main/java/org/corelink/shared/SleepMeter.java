package org.corelink.shared;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Measures how long the host has slept. The clock of {@link System#nanoTime()} stands still then, and the uptime of the kernel does
 * not. For one thread.
 */
@Impure
public final class SleepMeter {
    /** Shorter differences are errors of measurement: the two clocks are not read at the same moment. */
    public static final long LEAST = Duration.ofSeconds(1).toNanos();

    private static final System.Logger LOG = System.getLogger(SleepMeter.class.getName());
    private static final Path UPTIME = Path.of("/proc/uptime");
    private static final int MAX_BYTES = 64;

    private long aheadNanos;
    private long wallAheadNanos = wallAheadNanos();

    public SleepMeter() {
        this(uptimeNanos(), System.nanoTime());
    }

    /** Starts at a moment on both clocks. */
    SleepMeter(long uptimeNanos, long nowNanos) {
        aheadNanos = uptimeNanos - nowNanos;
    }

    /** The time asleep since the last look, in nanoseconds. */
    public long look() {
        // The wall clock goes on during sleep, too, and costs much less than the file.
        long wall = wallAheadNanos();
        if (Math.abs(wall - wallAheadNanos) < LEAST / 2) {
            return 0;
        }
        wallAheadNanos = wall;
        return look(uptimeNanos(), System.nanoTime());
    }

    private static long wallAheadNanos() {
        return TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()) - System.nanoTime();
    }

    long look(long uptimeNanos, long nowNanos) {
        long slept = uptimeNanos - nowNanos - aheadNanos;
        if (slept < LEAST) {
            return 0;
        }
        aheadNanos += slept;
        return slept;
    }

    /** Time since the start of the kernel, also while the host slept. Without it, sleep is not noticed. */
    private static long uptimeNanos() {
        try {
            String seconds =
                    new String(RegularFile.head(UPTIME, MAX_BYTES), StandardCharsets.US_ASCII).split(" ", 2)[0];
            return new BigDecimal(seconds).movePointRight(9).longValue();
        } catch (IOException | NumberFormatException e) {
            LOG.log(System.Logger.Level.DEBUG, "no uptime", e);
            return System.nanoTime();
        }
    }
}
