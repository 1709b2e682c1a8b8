package org.corelink.feature.usage.hours;

import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.gossip.NodeId;

/**
 * Days of a node whose GPU-hours are unknown or incomplete. The node knows them, and publishes them when it is back.
 *
 * @param host name of the node
 * @param first the first of these days
 * @param last the last of these days
 */
public record MissingDays(String host, LocalDate first, LocalDate last) {
    /** The missing days of all nodes between two days, by node. */
    static List<MissingDays> of(Map<NodeId, MarkedDays> marks, ClusterView view, LocalDate begin, LocalDate end) {
        Map<NodeId, NodeView> nodes = view.byId();
        Map<String, List<MissingDays>> missing = new TreeMap<>();
        marks.forEach((id, days) -> {
            NodeView node = nodes.get(id);
            LocalDate last = node == null ? days.last() : end;
            boolean isAlive = node != null && node.isAlive();
            missing.computeIfAbsent(days.host(), _ -> new ArrayList<>())
                    .addAll(of(days.host(), days::isComplete, days.first(), isAlive ? last.minusDays(1) : last));
        });
        nodes.values().stream()
                .filter(node -> !node.isAlive() && !marks.containsKey(node.id()))
                .filter(node -> node.state().host().usage() != null && node.since() != null)
                .forEach(node -> missing.computeIfAbsent(node.name(), _ -> new ArrayList<>())
                        .addAll(of(node.name(), _ -> false, later(begin, node), end)));
        return missing.values().stream().flatMap(List::stream).toList();
    }

    private static LocalDate later(LocalDate begin, NodeView node) {
        LocalDate gone = node.since() == null ? begin : LocalDate.ofInstant(node.since(), ZoneOffset.UTC);
        return gone.isAfter(begin) ? gone : begin;
    }

    private static List<MissingDays> of(String host, Predicate<LocalDate> isKnown, LocalDate first, LocalDate last) {
        List<MissingDays> missing = new ArrayList<>();
        for (LocalDate day = first; !day.isAfter(last); day = day.plusDays(1)) {
            if (isKnown.test(day)) {
                continue;
            }
            MissingDays before = missing.isEmpty() ? null : missing.getLast();
            if (before != null && before.last.plusDays(1).equals(day)) {
                missing.removeLast();
                missing.add(new MissingDays(host, before.first, day));
            } else {
                missing.add(new MissingDays(host, day, day));
            }
        }
        return missing;
    }
}
