package org.corelink.ui.live;

import java.time.Duration;

/** When the next push is due, and what goes with it. */
final class Pacing {
    /** Least time between two pushes if few pages are open: users see a change within a fifth of a second. */
    static final Duration COALESCE = Duration.ofMillis(200);

    /** The same if many pages are open. */
    static final Duration LONGEST_COALESCE = Duration.ofSeconds(1);

    /**
     * Interval per open page: 40 pages receive five messages a second, 200 pages a single message. So at most 200
     * messages leave the server per second.
     */
    private static final Duration FOR_EACH_PAGE = Duration.ofMillis(5);

    /** Interval in which gossip reads its sockets by itself. A shorter one would cost all nodes, watched or not. */
    private static final Duration GOSSIP_RHYTHM = Duration.ofMillis(400);

    /** Longest time that a push waits for the heartbeats that gossip reads for it. */
    static final Duration READING = Duration.ofMillis(100);

    /** Interval of pushes without a change, which show the page that it is still connected. */
    static final Duration IDLE_TICK = Duration.ofSeconds(3);

    /** Interval of the summary, which changes with each heartbeat of any node. */
    static final Duration SUMMARY = Duration.ofSeconds(3);

    private Pacing() {}

    /** Least time between two pushes to so many open pages: the more there are, the more changes travel together. */
    static Duration interval(int pages) {
        Duration all = FOR_EACH_PAGE.multipliedBy(pages);
        if (all.compareTo(COALESCE) < 0) {
            return COALESCE;
        }
        return all.compareTo(LONGEST_COALESCE) > 0 ? LONGEST_COALESCE : all;
    }

    /**
     * Time to wait from now on.
     *
     * @param changed whether anything has changed since the last push
     * @param pages number of open pages
     * @return nanoseconds, 0 = due
     */
    static long waitNanos(long lastPushNanos, boolean changed, int pages, long nowNanos) {
        long interval = (changed ? interval(pages) : IDLE_TICK).toNanos();
        return Math.max(0, interval - (nowNanos - lastPushNanos));
    }

    /**
     * Time until gossip should read its sockets, so that the push that is due then contains the newest heartbeats.
     *
     * @param lastReadNanos when it was asked last
     * @param pages number of open pages
     * @return nanoseconds, 0 = due; {@link Long#MAX_VALUE} where its own rhythm is enough
     */
    static long waitToReadNanos(long lastPushNanos, long lastReadNanos, int pages, long nowNanos) {
        Duration interval = interval(pages);
        if (pages == 0 || interval.compareTo(GOSSIP_RHYTHM) >= 0) {
            return Long.MAX_VALUE;
        }
        return Math.max(0, interval.toNanos() - Math.min(nowNanos - lastPushNanos, nowNanos - lastReadNanos));
    }

    /**
     * Whether the summary is part of this update.
     *
     * @param urgent whether the summary may count nodes differently
     */
    static boolean isSummaryDue(long lastSummaryNanos, boolean urgent, long nowNanos) {
        return urgent || nowNanos - lastSummaryNanos >= SUMMARY.toNanos();
    }
}
