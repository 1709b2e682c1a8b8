package org.corelink.feature.usage;

import java.math.BigInteger;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.corelink.gossip.NodeId;

/**
 * The days that a node has published.
 *
 * @param host name of the node on the last day
 * @param complete has a bit for each day from the first one, which is set if the node has published the whole day
 */
public record MarkedDays(String host, LocalDate first, LocalDate last, BigInteger complete) {
    /** The days of each node. The lines are sorted by day. */
    static Map<NodeId, MarkedDays> of(List<UserHours> lines) {
        return lines.stream()
                .filter(UserHours::isMark)
                .collect(Collectors.toMap(UserHours::node, MarkedDays::of, MarkedDays::then));
    }

    private static MarkedDays of(UserHours mark) {
        return new MarkedDays(
                mark.host(), mark.day(), mark.day(), mark.isComplete() ? BigInteger.ONE : BigInteger.ZERO);
    }

    /** These days and later ones. */
    MarkedDays then(MarkedDays later) {
        return new MarkedDays(later.host, first, later.last, complete.or(later.complete.shiftLeft(bit(later.first))));
    }

    boolean isComplete(LocalDate day) {
        return complete.testBit(bit(day));
    }

    private int bit(LocalDate day) {
        return (int) ChronoUnit.DAYS.between(first, day);
    }
}
