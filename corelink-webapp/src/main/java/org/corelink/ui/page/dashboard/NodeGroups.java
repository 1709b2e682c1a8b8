package org.corelink.ui.page.dashboard;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Row;
import org.corelink.cluster.Summary;
import org.corelink.node.label.Label;
import org.corelink.ui.page.Labels;
import org.corelink.ui.page.TableAddress;
import org.jspecify.annotations.Nullable;

/**
 * The groups of a list of nodes: one for each value of a label, and one for the nodes without it.
 *
 * @param label name of the label; empty for a list without groups
 */
record NodeGroups(String label) {
    private static final Comparator<Optional<String>> LAST_WITHOUT =
            Comparator.comparing((Optional<String> value) -> value.isEmpty()).thenComparing(value -> value.orElse(""));

    /** The groups that an address asks for; a label that no node has makes none. */
    static NodeGroups of(ClusterView view, ClusterSearch search) {
        String asked = search.address().kept().getOrDefault(TableAddress.GROUP, "");
        return new NodeGroups(names(view).contains(asked) ? asked : "");
    }

    /** Names of the labels by which the nodes can be grouped, each with its link; a link to the chosen one ends the groups. */
    List<Choice> choices(ClusterView view, ClusterSearch search) {
        return names(view).stream()
                .map(name -> {
                    boolean chosen = name.equals(label);
                    return new Choice(
                            name, search.address().grouped(chosen ? "" : name).toString(), chosen);
                })
                .toList();
    }

    /** The names of all labels that describe nodes. */
    static List<String> names(ClusterView view) {
        return view.nodes().stream()
                .flatMap(node -> node.state().host().system().labels().stream())
                .map(Label::name)
                .filter(name -> !Label.isOfMaintenance(name) && !name.equals(Label.ENERGY_PRICE))
                .distinct()
                .sorted()
                .toList();
    }

    /** Group by group, and in each the given order. */
    Comparator<NodeView> order(Comparator<NodeView> within) {
        return label.isEmpty()
                ? within
                : Comparator.comparing(this::valueOf, LAST_WITHOUT).thenComparing(within);
    }

    /** The value of the label; empty for a node without it. */
    Optional<String> valueOf(NodeView node) {
        return node.state().host().system().labels().stream()
                .filter(each -> each.name().equals(label))
                .map(Label::value)
                .findFirst();
    }

    /** The rows of the table, group by group, and in each in the given order. */
    List<Row> order(List<Row> rows) {
        return label.isEmpty()
                ? rows
                : rows.stream()
                        .sorted(Comparator.comparing(row -> valueOf(row.node()), LAST_WITHOUT))
                        .toList();
    }

    /** The heads of the groups of these nodes. */
    Heads heads(Collection<NodeView> shown) {
        return new Heads(
                this,
                label.isEmpty()
                        ? Map.of()
                        : shown.stream().collect(Collectors.groupingBy(this::valueOf)).entrySet().stream()
                                .collect(Collectors.toMap(
                                        Map.Entry::getKey, group -> head(group.getKey(), group.getValue()))));
    }

    private Head head(Optional<String> value, List<NodeView> nodes) {
        return new Head(label, value.orElse(""), nodes.size(), Summary.of(new ClusterView(0, nodes, Set.of())));
    }

    /**
     * The heads of all groups.
     *
     * @param byValue of the label
     */
    record Heads(NodeGroups groups, Map<Optional<String>, Head> byValue) {
        /** The head that stands above a node; null if the node before is of the same group. */
        @Nullable
        Head above(NodeView node, @Nullable NodeView before) {
            Optional<String> value = groups.valueOf(node);
            return before != null && groups.valueOf(before).equals(value) ? null : byValue.get(value);
        }
    }

    /**
     * A label by which the nodes can be grouped.
     *
     * @param link groups by it, or ends that
     */
    public record Choice(String name, String link, boolean chosen) {}

    /**
     * The head of a group.
     *
     * @param value of the label; empty for the nodes without it
     * @param nodes how many are shown
     * @param totals of these nodes, by the keys of {@link Summary#of}
     */
    public record Head(String label, String value, int nodes, Map<String, String> totals) {
        /** {@code "rack r3"}, or {@code "without rack"}. */
        public String title() {
            return value.isEmpty() ? Labels.text("group.without", label) : label + " " + value;
        }

        /** {@code "12 of 40 GPUs free · 5 nodes · 11.2 kW"}. */
        public String text() {
            return Labels.text("group.totals", nodes, totals.get("free"), totals.get("gpus"), totals.get("power"));
        }
    }
}
