package org.corelink.feature.model;

import java.util.List;
import java.util.Optional;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.history.metric.EnergyPrice;
import org.corelink.node.usage.ServedModelSummary;

/**
 * The served models of all nodes that are alive.
 *
 * @param models by name
 * @param idleServers that have no model on a GPU now
 * @param unlisted the nodes that serve more models than they publish
 */
public record ModelListing(List<ModelLine> models, List<ModelLine> idleServers, List<Unlisted> unlisted) {
    public ModelListing {
        models = List.copyOf(models);
        idleServers = List.copyOf(idleServers);
        unlisted = List.copyOf(unlisted);
    }

    /** How many models of a node are missing from the list. */
    public record Unlisted(NodeView node, int count) {}

    static ModelListing of(ClusterView view, Optional<EnergyPrice> price) {
        List<NodeView> nodes = view.nodes().stream().filter(NodeView::isAlive).toList();
        return new ModelListing(
                ModelLine.of(view, price),
                nodes.stream()
                        .flatMap(node -> ServedModelSummary.of(node.state()).idleServers().stream()
                                .map(server -> new ModelLine(server, node, null, "", null)))
                        .toList(),
                nodes.stream()
                        .map(node -> new Unlisted(node, ServedModelSummary.unlisted(node.state())))
                        .filter(each -> each.count > 0)
                        .toList());
    }
}
