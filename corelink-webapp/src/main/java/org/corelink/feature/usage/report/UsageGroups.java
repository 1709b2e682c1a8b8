package org.corelink.feature.usage.report;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Row;
import org.corelink.feature.usage.hours.PublishedHours;
import org.corelink.feature.usage.hours.UserHours;
import org.corelink.feature.usage.report.HoursTable.Source;
import org.corelink.gossip.NodeId;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.label.Label;

/**
 * The groups of a report about usage: people, nodes, GPUs, models, or the values of a label. GPU-hours have the labels of their day.
 *
 * @param name of the kind, or of the label
 * @param nodes of the newest view
 * @param labels of nodes in the period, where they are known
 */
public record UsageGroups(String name, Map<NodeId, NodeView> nodes, Map<NodeId, List<Label>> labels) {
    public static final String USER = "user";
    static final String NODE = "node";
    static final String MODEL = "model";
    static final String GPU = "gpu";

    /** The group without a name: removed nodes, nodes without the label, or energy and GPUs without a known user. */
    static final String OTHER = "";

    /** Stands for any label that no node of a period has, so that everything is in {@link #OTHER}. */
    static final String UNUSED_LABEL = "";

    boolean isOf(String kind) {
        return name.equals(kind);
    }

    /**
     * All kinds of groups.
     *
     * @param before names of the labels of the period
     */
    static List<String> names(ClusterView view, Set<String> before) {
        Stream<String> now = view.nodes().stream()
                .flatMap(node -> PublishedHours.labels(node.state()).stream())
                .map(Label::name);
        return Stream.concat(
                        Stream.of(USER, NODE, MODEL, GPU),
                        Stream.concat(now, before.stream()).distinct().sorted())
                .distinct()
                .toList();
    }

    /** Everything about a node's current state that the groups of earlier days depend on. */
    static String fingerprint(NodeView node) {
        return List.of(
                        node.name(),
                        PublishedHours.labels(node.state()),
                        model(node),
                        node.state().simulated())
                .toString();
    }

    /** The groups to which a GPU belongs now: of people, those who use it. */
    List<String> of(Row row) {
        Gpu gpu = row.gpu();
        if (gpu == null) {
            return List.of();
        }
        return switch (name) {
            case USER -> row.users().isEmpty() ? List.of(OTHER) : row.accounts();
            case NODE, MODEL, GPU -> List.of(of(row.node().id(), gpu.index()));
            default -> List.of(value(PublishedHours.labels(row.node().state())));
        };
    }

    String of(UserHours line) {
        return isOf(USER) ? line.user() : of(new Source(line.node(), line.host(), line.labels()));
    }

    /** The group of all lines from a source. Not for grouping by user. */
    String of(Source source) {
        return switch (name) {
            case NODE -> source.host();
            case MODEL -> model(source.node());
            default -> value(source.labels());
        };
    }

    /** The group of a GPU's energy if its users are unknown. */
    String of(NodeId id, int gpu) {
        Optional<NodeView> node = Optional.ofNullable(nodes.get(id));
        return switch (name) {
            case USER -> OTHER;
            case NODE -> node.map(NodeView::name).orElse(OTHER);
            case MODEL -> model(id);
            case GPU -> node.map(known -> known.name() + " GPU " + gpu).orElse(OTHER);
            default ->
                value(Optional.ofNullable(labels.get(id))
                        .or(() -> node.map(known -> PublishedHours.labels(known.state())))
                        .orElse(List.of()));
        };
    }

    /** Hours are counted by node, so a node with several models is a group of its own. */
    private String model(NodeId id) {
        NodeView node = nodes.get(id);
        return node == null ? OTHER : model(node);
    }

    private static String model(NodeView node) {
        return node.state().gpus().stream().map(Gpu::model).distinct().sorted().collect(Collectors.joining(" + "));
    }

    private String value(List<Label> all) {
        return all.stream()
                .filter(label -> label.name().equals(name))
                .map(Label::value)
                .findFirst()
                .orElse(OTHER);
    }
}
