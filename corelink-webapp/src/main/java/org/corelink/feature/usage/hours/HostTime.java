package org.corelink.feature.usage.hours;

/**
 * A moment on this node. Within a boot, the uptime measures time, so that a change of the clock does not count.
 *
 * @param epochSeconds wall clock
 * @param boot random id of the boot; empty if unknown
 * @param uptimeSeconds since that boot
 * @param awakeSeconds the same without the time in which the host slept
 */
record HostTime(long epochSeconds, String boot, long uptimeSeconds, long awakeSeconds) {
    private static final long SECONDS_PER_HOUR = 3_600;

    /** A moment of a host that has never slept. */
    HostTime(long epochSeconds, String boot, long uptimeSeconds) {
        this(epochSeconds, boot, uptimeSeconds, uptimeSeconds);
    }

    /** Time since an earlier moment in which programs could run; 0 if the clock was set back, and the node restarted. */
    long secondsSince(HostTime earlier) {
        if (isSameBoot(earlier)) {
            return Math.max(0, Math.min(uptimeSeconds - earlier.uptimeSeconds, awakeSeconds - earlier.awakeSeconds));
        }
        long passed = Math.max(0, epochSeconds - earlier.epochSeconds);
        return boot.isEmpty() ? passed : Math.min(passed, uptimeSeconds);
    }

    /** The same moment of a host that does not sleep from then until a later one. */
    HostTime awakeUntil(HostTime later) {
        return new HostTime(
                epochSeconds, boot, uptimeSeconds, later.awakeSeconds - (later.uptimeSeconds - uptimeSeconds));
    }

    /** By how much the clock was set since an earlier moment; 0 if the node has been restarted. */
    long clockStepSince(HostTime earlier) {
        return isSameBoot(earlier) ? startOfBoot() - earlier.startOfBoot() : 0;
    }

    /** Whether the host has not been restarted in between; false if unknown. */
    boolean isSameBoot(HostTime other) {
        return !boot.isEmpty() && boot.equals(other.boot);
    }

    /** By the wall clock. */
    long startOfBoot() {
        return epochSeconds - uptimeSeconds;
    }

    /** The hour of the wall clock, in hours since 1970. */
    long hour() {
        return hourAt(epochSeconds);
    }

    /** Hours since 1970. */
    static long hourAt(long epochSeconds) {
        return Math.floorDiv(epochSeconds, SECONDS_PER_HOUR);
    }

    /** The same moment by a clock that is ahead by so much. */
    HostTime ahead(long seconds) {
        return seconds == 0 ? this : new HostTime(epochSeconds + seconds, boot, uptimeSeconds, awakeSeconds);
    }
}
