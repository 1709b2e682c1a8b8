package org.corelink.job.cluster;

import java.util.HexFormat;
import java.util.Optional;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.gossip.NodeId;

/** The sweep ID of a {@code --param} command says on which node it was typed. Every release and Slurm pass that ID on, unlike a new field. */
public final class GridOrigin {
    private GridOrigin() {}

    /** The IDs that clients choose themselves only have hexadecimal digits after the p. */
    private static String prefix(NodeId node) {
        return "pn" + HexFormat.of().toHexDigits(node.value().hashCode()).substring(2);
    }

    public static String newId(NodeId node, long random) {
        return prefix(node) + Long.toString(random & 0x1FF_FFFF_FFFFL, Character.MAX_RADIX);
    }

    /** Empty for other IDs, and for a node that has left. */
    public static Optional<NodeView> find(String sweep, ClusterView view) {
        return view.nodes().stream()
                .filter(node -> sweep.startsWith(prefix(node.id())))
                .findFirst();
    }
}
