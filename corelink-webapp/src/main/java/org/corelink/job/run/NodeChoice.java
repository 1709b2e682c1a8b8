package org.corelink.job.run;

import java.util.HashSet;
import java.util.Set;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.gossip.NodeId;
import org.corelink.job.reservation.NodeNames;
import org.corelink.ui.terminal.CommandException;

/**
 * The nodes among which {@code --node any} or {@code --node ws1,ws2} chooses.
 *
 * @param named empty for any
 */
record NodeChoice(Set<NodeId> named) {
    private static final String ANY = "any";

    /** Whether the value of {@code --node} leaves a choice. */
    static boolean isChoice(String text) {
        return text.equals(ANY) || text.contains(",");
    }

    /** Refuses an unknown node. Any other text than a list means all nodes. */
    static NodeChoice of(String text, ClusterView view) throws CommandException {
        Set<NodeId> named = new HashSet<>();
        if (text.contains(",")) {
            for (String name : text.split(",", -1)) {
                if (name.isBlank()) {
                    throw CommandException.usage(
                            "--node has an empty name. Write the list without spaces: --node ws1,ws2");
                }
                named.add(NodeNames.find(view, name.strip()).id());
            }
        }
        return new NodeChoice(named);
    }

    boolean isAny() {
        return named.isEmpty();
    }

    boolean includes(NodeView node) {
        return isAny() || named.contains(node.id());
    }
}
