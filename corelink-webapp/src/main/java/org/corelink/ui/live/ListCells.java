package org.corelink.ui.live;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.corelink.cluster.Cell;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeColumn;
import org.corelink.cluster.NodeView;
import org.corelink.gossip.NodeId;

/**
 * The newest cells of the list of nodes. Each update compares new cells with those before, which take half of its time if they are
 * computed again. Any thread.
 */
final class ListCells {
    private final Map<NodeId, KnownCells> known = new HashMap<>();

    private record KnownCells(NodeView node, List<Cell> cells) {}

    /** The cells of a node in the order of {@link NodeColumn#ALL}. */
    @SuppressWarnings("ReferenceEquality") // An unchanged node is the same object in all views.
    synchronized List<Cell> of(NodeView node) {
        KnownCells last = known.get(node.id());
        if (last != null && last.node() == node) {
            return last.cells();
        }
        List<Cell> cells =
                NodeColumn.ALL.stream().map(column -> column.cell().apply(node)).toList();
        known.put(node.id(), new KnownCells(node, cells));
        return cells;
    }

    /** Forgets nodes that the view does not have. */
    synchronized void keep(ClusterView view) {
        known.keySet().retainAll(view.byId().keySet());
    }
}
