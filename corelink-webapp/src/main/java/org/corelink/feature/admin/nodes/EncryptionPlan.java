package org.corelink.feature.admin.nodes;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.corelink.cluster.NodeView;
import org.corelink.gossip.Mode;
import org.corelink.ui.context.EncryptionStatus;
import org.corelink.ui.context.NodeEncryption;
import org.corelink.ui.context.NodeEncryption.State;

/** What an admin can do next about encryption, and what turning off unencrypted traffic would do to each node. */
record EncryptionPlan(EncryptionStatus status) {
    /** Why this server can't create an invitation, and what to do instead. */
    Optional<String> whyNoInvitation(ClusterCa ca) {
        if (status.caNode().isPresent()) {
            String node = status.caNode().get();
            return Optional.of("Only the CA node, " + node + ", can add nodes. Open Admin > Nodes on " + node
                    + ", or run 'corelink invite' there. If that node is lost, run 'corelink setup --new-ca'"
                    + " with the names of all nodes.");
        }
        if (status.fixedMode().equals(Optional.of(Mode.OPEN))) {
            return Optional.of("This node can't invite others while it runs with --gossip unencrypted.");
        }
        return ca.whyUnavailable();
    }

    /** Whether this node is unencrypted next to a cluster that it should probably join instead of starting a second one. */
    boolean isBesideEncryptedCluster() {
        return status.mode() == Mode.OPEN
                && !(status.otherCluster().isEmpty()
                        && nodes(node -> node.state() == State.OTHER_CLUSTER).isEmpty());
    }

    /** Whether some node would follow the order to turn off unencrypted traffic, and hasn't been given it. */
    boolean canFinish() {
        return status.mode() != Mode.OPEN
                && !status.ordered()
                && status.nodes().stream().noneMatch(node -> node.node().state().simulated())
                && !nodes(node -> node.state() == State.JOINED).isEmpty();
    }

    /** The nodes that would drop out of the cluster. */
    List<NodeView> cutOff() {
        return nodes(node -> !node.state().hasJoined());
    }

    /** The nodes that stay in the cluster, but keep using unencrypted traffic too. */
    List<NodeView> cannotFollow() {
        return nodes(node -> node.state() == State.TOO_OLD || node.state() == State.BLOCKED);
    }

    /** The nodes that switch when they return. */
    List<NodeView> followLater() {
        return nodes(node -> node.state() == State.JOINED && !node.node().isAlive());
    }

    /** The nodes that would be cut off, in the format of {@link #cutOffExcept}. */
    String cutOffIds() {
        return cutOff().stream().map(EncryptionPlan::encodedId).collect(Collectors.joining(","));
    }

    /**
     * The nodes that would be cut off without the admin knowing.
     *
     * @param accepted comma-separated names or URL-encoded IDs
     */
    List<NodeView> cutOffExcept(String accepted) {
        Set<String> known = Set.copyOf(List.of(accepted.split(",", -1)));
        return cutOff().stream()
                .filter(node -> !known.contains(node.name()) && !known.contains(encodedId(node)))
                .toList();
    }

    private static String encodedId(NodeView node) {
        return URLEncoder.encode(node.id().value(), StandardCharsets.UTF_8);
    }

    private List<NodeView> nodes(Predicate<NodeEncryption> which) {
        return status.nodes().stream().filter(which).map(NodeEncryption::node).toList();
    }

    static String names(List<NodeView> nodes) {
        return nodes.stream().map(NodeView::name).collect(Collectors.joining(", "));
    }
}
