package org.corelink.feature.admin;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.corelink.cluster.HeartbeatMatrix;
import org.corelink.cluster.MissingNodes;
import org.corelink.gossip.GossipCounters;
import org.corelink.gossip.GossipStatus;
import org.corelink.gossip.Keyring;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.Mode;
import org.corelink.gossip.NodeId;

/** The part of the server that belongs to the cluster. Any thread; never blocks for long. */
public interface ClusterControl {
    /** All nodes of the page, this one first: also those that are gone. */
    List<MemberEntry> members();

    /** Removes a node that is gone from this console; returns false if gossip still lists it. */
    boolean remove(MemberEntry node);

    GossipReport gossip();

    /** What CoreLink sends and receives on all nodes, in words. */
    String traffic();

    /** Reads this node anew, now, without waiting for the readings. */
    void resample();

    /**
     * Sets a label of this node, or removes it if the value is empty.
     *
     * @return the value as the node publishes it; empty if the label was removed
     * @throws IllegalArgumentException if the label is invalid, or there is nothing to remove
     * @throws IOException if the file of labels cannot be read or written
     */
    String setLabel(String name, String value) throws IOException;

    /**
     * State of gossip on a node.
     *
     * @param mode which formats it speaks
     * @param keys the cluster's keys, as this node last read them; empty in the open format
     * @param status its sockets
     * @param counters what has passed them
     * @param limits words for what limits its knowledge of the cluster
     * @param missing why nodes can be missing
     * @param heartbeats which nodes receive whose heartbeats
     */
    record GossipReport(
            Mode mode,
            Optional<Keyring> keys,
            GossipStatus status,
            GossipCounters counters,
            List<String> limits,
            MissingNodes missing,
            HeartbeatMatrix heartbeats) {}

    /**
     * One node as the manager lists it.
     *
     * @param name what people call it
     * @param id who
     * @param state how current its word is
     * @param address where it was last heard from; empty for this node
     * @param incarnation which run; empty for a 0.01.x node
     * @param age how long ago it was last heard; empty for this node
     */
    record MemberEntry(
            String name,
            NodeId id,
            MemberState state,
            Optional<String> address,
            OptionalLong incarnation,
            Optional<Duration> age) {}
}
