package org.corelink.cluster.history;

import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.history.EventLog.EventDetails;
import org.corelink.gossip.RejectReason;
import org.corelink.node.Detail;

/**
 * Finds out from the counters of gossip when rejected datagrams are worth an entry: at once when the first one of a
 * reason comes, and then ever more seldom while they go on coming, so that a flood does not wash all else out of the log.
 *
 * @param entries the last entry of each reason
 */
record RejectionEvents(Map<RejectReason, Entry> entries) {
    /** Least time between two entries of one reason. */
    static final Duration SHORTEST = Duration.ofMinutes(1);

    /** Greatest time between two entries of one reason, while they go on coming. */
    static final Duration LONGEST = Duration.ofHours(1);

    static final RejectionEvents NONE = new RejectionEvents(Map.of());

    /** Normal on a healthy network: duplicates, late datagrams, new nodes that are being challenged, and nodes that
     * haven't joined yet, which Admin lists.
     */
    private static final Set<RejectReason> ORDINARY = EnumSet.of(
            RejectReason.NOT_NEWER,
            RejectReason.UNKNOWN_SENDER,
            RejectReason.UNVERIFIED,
            RejectReason.SHADOWED,
            RejectReason.DISPROVED,
            RejectReason.NOT_FOR_US,
            RejectReason.NOT_SPOKEN);

    RejectionEvents {
        entries = Map.copyOf(entries);
    }

    /**
     * One entry.
     *
     * @param count how many there had been then
     * @param nanos when that was
     * @param pause until the next entry
     */
    record Entry(long count, long nanos, Duration pause) {
        boolean isDue(long nowNanos) {
            return nowNanos - nanos >= pause.toNanos();
        }

        Entry again(long newCount, long nowNanos) {
            Duration longer = pause.multipliedBy(2);
            return new Entry(newCount, nowNanos, longer.compareTo(LONGEST) > 0 ? LONGEST : longer);
        }
    }

    /**
     * What is known after a look at the counters; the news are added to {@code news}.
     *
     * @param self this node
     * @param rejected datagrams since the start, by reason
     */
    RejectionEvents after(NodeView self, Map<RejectReason, Long> rejected, long nowNanos, List<EventDetails> news) {
        Map<RejectReason, Entry> next = new EnumMap<>(RejectReason.class);
        next.putAll(entries);
        for (RejectReason reason : RejectReason.values()) {
            Entry before = entries.get(reason);
            long count = rejected.getOrDefault(reason, 0L);
            long more = before == null ? count : count - before.count();
            if (ORDINARY.contains(reason) || (before != null && !before.isDue(nowNanos))) {
                continue;
            }
            if (more > 0) {
                news.add(new EventDetails(
                        EventKind.DATAGRAMS_REJECTED,
                        self.id(),
                        self.name(),
                        List.of(),
                        more,
                        "",
                        new Detail.RejectedPackets(reason),
                        List.of()));
                next.put(reason, before == null ? new Entry(count, nowNanos, SHORTEST) : before.again(count, nowNanos));
            } else if (before != null) {
                // After a quiet period, the next rejection is reported immediately.
                next.put(reason, new Entry(count, nowNanos - SHORTEST.toNanos(), SHORTEST));
            }
        }
        return new RejectionEvents(next);
    }
}
