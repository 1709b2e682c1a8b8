package org.corelink.node;

import java.util.Collection;
import java.util.List;
import org.corelink.gossip.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Problems of gossip that only the node itself can see.
 *
 * @param missed the members whose multicast heartbeats do not arrive, at most {@link #MAX_MISSED}; null = unknown
 * @param missesAll whether no multicast heartbeats arrive at all, as on networks without multicast; {@code missed} is
 *     empty then
 * @param idCopied whether another host uses the identity of this node
 * @param suspending whether this is the node's last state before its host sleeps
 */
public record GossipReading(@Nullable List<NodeId> missed, boolean missesAll, boolean idCopied, boolean suspending) {
    /** Largest number of listed members. */
    public static final int MAX_MISSED = 24;

    /** A node that does not publish this. */
    public static final GossipReading UNKNOWN = new GossipReading(null, false, false);

    public GossipReading {
        missed = missed == null ? null : List.copyOf(missed);
    }

    public GossipReading(@Nullable List<NodeId> missed, boolean missesAll, boolean idCopied) {
        this(missed, missesAll, idCopied, false);
    }

    public GossipReading beforeSuspend() {
        return new GossipReading(missed, missesAll, idCopied, true);
    }

    /**
     * The reading of this node.
     *
     * @param missed all members whose multicast heartbeats do not arrive
     * @param members number of live members
     */
    public static GossipReading of(Collection<NodeId> missed, int members, boolean idCopied) {
        boolean all = !missed.isEmpty() && (missed.size() >= members || missed.size() > MAX_MISSED);
        return new GossipReading(all ? List.of() : List.copyOf(missed), all, idCopied);
    }

    /** Whether the node reports which heartbeats it misses. */
    public boolean isKnown() {
        return missed != null;
    }

    /** Whether the multicast heartbeats of that node do not arrive. */
    public boolean misses(NodeId sender) {
        return missesAll || (missed != null && missed.contains(sender));
    }
}
