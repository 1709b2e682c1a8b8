package org.corelink.feature.admin.nodes;

import java.time.Instant;
import java.util.List;
import org.corelink.cluster.NodeAccess;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Quantity;
import org.corelink.node.label.Label;
import org.corelink.shared.EnumWords;
import org.corelink.ui.context.NodeEncryption;
import org.corelink.ui.page.node.NodeAddress;

/**
 * A node in the list.
 *
 * @param page its page on this server, relative to the context path
 * @param ownPage its page on its own server, where labels and maintenance are changed; empty for this node, or if there is none
 * @param maintenance the planned end, {@code "on"} without one, or empty
 * @param isEvictable whether this server can evict it
 */
public record NodeRow(NodeEncryption encryption, String page, String ownPage, String maintenance, boolean isEvictable) {
    static NodeRow of(
            NodeEncryption encryption, List<NodeView> all, NodeAccess.Visit visit, boolean hasCa, Instant now) {
        NodeView node = encryption.node();
        return new NodeRow(
                encryption,
                NodeAddress.of(node, all),
                node.self() ? "" : NodeAccess.ownPage(node, visit).orElse(""),
                node.maintenance(now)
                        .map(found -> found.plannedEnd().map(Quantity::time).orElse("on"))
                        .orElse(""),
                hasCa && !node.self() && encryption.state().hasJoined());
    }

    public NodeView node() {
        return encryption.node();
    }

    public String id() {
        return node().id().value();
    }

    public String status() {
        Instant since = node().since();
        return node().status().label() + (node().isAlive() || since == null ? "" : " since " + Quantity.time(since));
    }

    /** For the style sheet. */
    public String statusKey() {
        return EnumWords.of(node().status());
    }

    public String nextStep() {
        return encryption.nextStep().orElse("");
    }

    /** The labels that people have set. */
    public List<Label> labels() {
        return node().state().host().system().labels().stream()
                .filter(label ->
                        !Label.isOfMaintenance(label.name()) && !label.name().equals(Label.ENERGY_PRICE))
                .toList();
    }

    /** Whether it can be woken or removed. */
    public boolean isGone() {
        return !node().isAlive();
    }
}
