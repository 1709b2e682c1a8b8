package org.corelink.cluster.health;

import java.time.Instant;
import org.corelink.gossip.MemberState;
import org.corelink.node.NodeState;
import org.jspecify.annotations.Nullable;

/**
 * What the conditions of problems look at.
 *
 * @param node name of the node
 * @param membership whether its values are current
 * @param since when it went down or became stale; null while it is alive, or if unknown
 * @param nameTaken whether another node has its name
 * @param state what it has published last
 * @param now time of day on this console; null if the start of its problems does not matter
 * @param memory what this console remembers of the node
 */
public record Observation(
        String node,
        MemberState membership,
        @Nullable Instant since,
        boolean nameTaken,
        NodeState state,
        @Nullable Instant now,
        NodeMemory memory) {
    /** What a console observes without a memory of the node. */
    public Observation(
            String node,
            MemberState membership,
            @Nullable Instant since,
            boolean nameTaken,
            NodeState state,
            @Nullable Instant now) {
        this(node, membership, since, nameTaken, state, now, NodeMemory.NONE);
    }

    Observation with(NodeMemory other) {
        return new Observation(node, membership, since, nameTaken, state, now, other);
    }

    boolean isOnline() {
        return membership == MemberState.ONLINE;
    }

    boolean hasLeft() {
        return membership == MemberState.LEFT;
    }

    /** Whether its GPUs were read since it started. */
    boolean isReadable() {
        return isOnline() && state.hasReadGpus();
    }
}
