package org.corelink.feature.usage.hours;

import java.util.concurrent.TimeUnit;
import org.corelink.node.usage.UserDays;

/** Counts GPU time by the clock of the host, which can be wrong for a while, and adds the time in which CoreLink was off. One thread. */
final class UsageCount {
    /** A smaller change of the clock is a correction, which moves no hours. */
    private static final long LEAST_STEP = 1_800;

    private static final long MOST_SECONDS = TimeUnit.DAYS.toSeconds(UserDays.MOST);
    private static final double SECONDS_PER_HOUR = 3_600;

    private final UsageLog log;
    private HostTime counted;

    /** Earlier hours were counted before the host was restarted, by a clock that was right. */
    private long firstOfBoot;

    /** By how much the clock was behind the last run at the start, because the battery of the host is empty. */
    private long behind;

    UsageCount(UsageText text, HostTime now) {
        log = text.log();
        // The file does not have how long the host has slept before.
        counted = text.written().awakeUntil(now);
        if (!now.isSameBoot(counted)) {
            behind = Math.max(0, counted.epochSeconds() - now.epochSeconds());
            firstOfBoot = time(now).hour();
        }
    }

    UsageLog log() {
        return log;
    }

    /** Until when the time is counted. */
    HostTime counted() {
        return counted;
    }

    /** The time by which hours and days are counted. */
    HostTime time(HostTime now) {
        return now.ahead(behind);
    }

    /**
     * Adds the time since the last count to the users of the GPUs. Before the first reading of the GPUs, it waits.
     *
     * @return whether any GPU has a user
     */
    boolean add(GpuShares shares, HostTime host) {
        followClock(time(host));
        HostTime now = time(host);
        if (shares.gpus().isEmpty()) {
            return false;
        }
        boolean isUsed = shares.addTo(log, now, Math.min(MOST_SECONDS, now.secondsSince(counted)));
        counted = now;
        log.compact(now.hour());
        return isUsed;
    }

    /** If the clock was set, it was wrong since the start of the host, and so are the hours since then. */
    private void followClock(HostTime now) {
        long step = now.clockStepSince(counted);
        if (Math.abs(step) >= LEAST_STEP) {
            long wrong = step - behind;
            long hours = Math.round(wrong / SECONDS_PER_HOUR);
            log.move(Math.max(firstOfBoot, HostTime.hourAt(counted.startOfBoot())), hours, counted.hour());
            counted = counted.ahead(wrong);
            firstOfBoot += hours;
            behind = 0;
        }
    }
}
