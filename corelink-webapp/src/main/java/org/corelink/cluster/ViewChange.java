package org.corelink.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.corelink.gossip.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The difference between two views of the cluster.
 *
 * @param from the older view
 * @param to the newer view
 * @param rowsDiffer whether nodes or GPUs came, went or changed places
 * @param nodes the nodes that are new or differ, in the order of the newer view
 */
public record ViewChange(ClusterView from, ClusterView to, boolean rowsDiffer, List<NodeChange> nodes) {
    public ViewChange {
        nodes = List.copyOf(nodes);
    }

    /**
     * A node that is new or differs.
     *
     * @param before null for a new node
     */
    public record NodeChange(@Nullable NodeView before, NodeView after) {
        /** Whether the node's state changed, or whether it needs attention. */
        public boolean isStateChanged() {
            return before == null
                    || before.membership() != after.membership()
                    || before.isInTrouble() != after.isInTrouble();
        }
    }

    public static ViewChange between(ClusterView from, ClusterView to) {
        Map<NodeId, NodeView> known = from.byId();
        List<NodeChange> changes = new ArrayList<>();
        for (NodeView after : to.nodes()) {
            NodeView before = known.get(after.id());
            if (before == null || isDifferent(before, after)) {
                changes.add(new NodeChange(before, after));
            }
        }
        return new ViewChange(from, to, !to.hasRowsOf(from), changes);
    }

    /** Most nodes are the same object in both views. Comparing 254 equal nodes of 8 GPUs would cost more than the rest. */
    @SuppressWarnings("ReferenceEquality")
    private static boolean isDifferent(NodeView before, NodeView after) {
        return before != after && (before.heardNanos() != after.heardNanos() || !before.equals(after));
    }

    /** Whether the summary may count nodes differently, which pages show at once. */
    public boolean isUrgent() {
        return rowsDiffer
                || !from.limits().equals(to.limits())
                || nodes.stream().anyMatch(NodeChange::isStateChanged);
    }
}
