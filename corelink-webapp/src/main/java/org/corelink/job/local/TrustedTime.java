package org.corelink.job.local;

import java.time.Duration;
import java.time.Instant;

/** The time by which records expire. It only follows a large step of the clock once that has lasted, so a wrong clock deletes no history. */
final class TrustedTime {
    private static final Duration LARGE_STEP = Duration.ofDays(1);
    private static final Duration PROBATION = Duration.ofHours(6);

    private Tick trusted;

    /** @param stored the last server's trusted time; the epoch for none */
    TrustedTime(Instant stored, Tick now) {
        trusted = stored.equals(Instant.EPOCH) ? now : new Tick(stored, now.uptime());
    }

    Instant at(Tick now) {
        if (Duration.between(trusted.at(now.uptime()), now.time()).abs().compareTo(LARGE_STEP) < 0
                || now.uptime().minus(trusted.uptime()).compareTo(PROBATION) > 0) {
            trusted = now;
        }
        return trusted.at(now.uptime());
    }
}
