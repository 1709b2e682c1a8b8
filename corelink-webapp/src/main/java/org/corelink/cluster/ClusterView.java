package org.corelink.cluster;

import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.health.Problem;
import org.corelink.gossip.Condition;
import org.corelink.gossip.NodeId;
import org.corelink.node.gpu.Gpu;
import org.corelink.shared.EnumWords;
import org.jspecify.annotations.Nullable;

/**
 * All known nodes including this node, at a single moment.
 *
 * @param revision grows by one with every change, from 1 on; 0 for the view that no page shows
 * @param nodes in the order of {@link NodeView#ORDER}; immutable
 * @param conditions what limits the certainty of this view
 */
public record ClusterView(long revision, List<NodeView> nodes, Set<Condition> conditions) {
    /** The limit "a network link works in one direction only". */
    public static final String ONE_WAY = "one_way";

    /** Nothing is known yet. */
    public static final ClusterView EMPTY = new ClusterView(0, List.of(), Set.of());

    public ClusterView {
        nodes = List.copyOf(nodes);
        conditions = Set.copyOf(conditions);
    }

    /** Whether the cluster consists of the node that serves the console. */
    public boolean isSingle() {
        return nodes.size() == 1 && nodes.getFirst().self();
    }

    /** This view with other conditions. */
    ClusterView with(Set<Condition> newConditions) {
        return newConditions.equals(conditions) ? this : new ClusterView(revision, nodes, newConditions);
    }

    /**
     * The next view. It has the same objects for all nodes that have not changed, and keeps their order.
     *
     * @param changed nodes that are new or have changed
     * @param isShown whether a node of this view stays
     */
    ClusterView after(Collection<NodeView> changed, Predicate<NodeView> isShown, Instant now) {
        SequencedMap<NodeId, NodeView> next = LinkedHashMap.newLinkedHashMap(nodes.size());
        nodes.stream().filter(isShown).forEach(node -> next.put(node.id(), node));
        boolean hasSameNames = next.size() == nodes.size();
        for (NodeView node : changed) {
            NodeView before = next.get(node.id());
            hasSameNames &= before != null && before.name().equals(node.name()) && before.isAlive() == node.isAlive();
            next.put(
                    node.id(),
                    node.withNameTaken(before != null && before.nameTaken()).after(before, now));
        }
        return new ClusterView(
                revision + 1, hasSameNames ? List.copyOf(next.values()) : named(next.values(), now), conditions);
    }

    /** These nodes in their order, with the conflicts of their names. */
    private static List<NodeView> named(Collection<NodeView> nodes, Instant now) {
        Set<String> taken = namesOfSeveral(nodes);
        return nodes.stream()
                .map(node -> node.withNameTaken(node.isAlive() && taken.contains(node.name()))
                        .after(node, now))
                .sorted(NodeView.ORDER)
                .toList();
    }

    /** This view with the results of a comparison of its nodes. */
    public ClusterView compared(Map<NodeId, List<Problem>> found, Instant now) {
        List<NodeView> next = nodes.stream()
                .map(node -> node.compared(found.getOrDefault(node.id(), List.of()), now))
                .toList();
        return next.equals(nodes) ? this : new ClusterView(revision + 1, next, conditions);
    }

    /** The names that more than one live node has. A node that is gone uses its name no more. */
    private static Set<String> namesOfSeveral(Collection<NodeView> nodes) {
        Set<String> names = new HashSet<>();
        return nodes.stream()
                .filter(node -> node.isAlive() && !names.add(node.name()))
                .map(NodeView::name)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** The conditions and cluster-wide problems that make this view incomplete, as sorted words. */
    public List<String> limits() {
        Stream<String> oneWay =
                HeartbeatMatrix.of(nodes).oneWayLinks().findAny().isPresent() ? Stream.of(ONE_WAY) : Stream.empty();
        return Stream.concat(conditions.stream().sorted().map(EnumWords::underscored), oneWay)
                .toList();
    }

    /** The node with this id, if the view has it. */
    public Optional<NodeView> node(@Nullable NodeId id) {
        return nodes.stream().filter(node -> node.id().equals(id)).findFirst();
    }

    /** The node that serves the console, once it has looked at itself. */
    public Optional<NodeView> self() {
        return nodes.stream().filter(NodeView::self).findFirst();
    }

    /** Whether both have the same rows in the same order: the same nodes with the same GPUs. */
    public boolean hasRowsOf(ClusterView other) {
        if (nodes.size() != other.nodes.size()) {
            return false;
        }
        for (int i = 0; i < nodes.size(); i++) {
            if (!hasRowsOf(nodes.get(i), other.nodes.get(i))) {
                return false;
            }
        }
        return true;
    }

    @SuppressWarnings("ReferenceEquality") // Most nodes are the same object in both views.
    private static boolean hasRowsOf(NodeView node, NodeView other) {
        if (node == other) {
            return true;
        }
        if (!node.id().equals(other.id())) {
            return false;
        }
        List<Gpu> gpus = node.state().gpus();
        List<Gpu> others = other.state().gpus();
        if (gpus.size() != others.size()) {
            return false;
        }
        for (int i = 0; i < gpus.size(); i++) {
            if (gpus.get(i).index() != others.get(i).index()) {
                return false;
            }
        }
        return true;
    }

    /** The nodes by id. */
    public Map<NodeId, NodeView> byId() {
        Map<NodeId, NodeView> byId = HashMap.newHashMap(nodes.size());
        nodes.forEach(node -> byId.put(node.id(), node));
        return Collections.unmodifiableMap(byId);
    }
}
