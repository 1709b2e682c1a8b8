package org.corelink.feature.alert;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.health.Level;
import org.corelink.cluster.health.Problem;
import org.corelink.feature.alert.notify.AlertStatus;
import org.corelink.feature.alert.rule.Alert;
import org.corelink.feature.alert.rule.AlertSubject;
import org.corelink.feature.alert.rule.BuiltInRules;
import org.corelink.feature.alert.rule.Outages;
import org.corelink.gossip.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Everything that is wrong right now: the problems of all nodes, and the matches of custom rules. The Alerts page shows these items. The
 * dashboard and the header show {@link #nodeCount}, so the three can't disagree.
 */
public record AlertList(List<Item> items) {
    public AlertList {
        items = List.copyOf(items);
    }

    /** The sections of the page, in order. */
    public enum Section {
        ATTENTION,
        /** Notes, and custom rules whose condition hasn't lasted long enough. */
        INFO,
        /** Silenced by an admin, or on a node in maintenance. */
        SILENCED
    }

    /**
     * One problem, or one match of a custom rule.
     *
     * @param problem null for a custom rule
     * @param alerts what the rules made of it; empty if it causes no notification
     * @param subjects what to silence
     */
    public record Item(
            NodeView node,
            @Nullable Problem problem,
            List<Alert> alerts,
            List<AlertSubject> subjects,
            Section section,
            boolean inMaintenance) {
        /** Whether it can be silenced until it is resolved. Only the rules notice that, and events are never resolved. */
        boolean isResolvable() {
            return !alerts.isEmpty() && alerts.stream().allMatch(Alert::leavesOpen);
        }

        public String text() {
            return problem == null ? alerts.getFirst().text() : problem.text();
        }
    }

    static AlertList of(ClusterView view, AlertStatus status, Instant now) {
        List<Alert> present = status.present();
        Map<NodeId, List<Alert>> byNode = present.stream()
                .filter(alert -> alert.subject().node() != null)
                .collect(Collectors.groupingBy(
                        alert -> Objects.requireNonNull(alert.subject().node())));
        Optional<Alert> outage = present.stream()
                .filter(alert -> alert.subject().equals(Outages.MANY))
                .findFirst();
        List<Item> items = new ArrayList<>();
        for (NodeView node : view.nodes()) {
            List<Alert> alerts = byNode.getOrDefault(node.id(), List.of());
            if (!node.log().isEmpty() || !alerts.isEmpty()) {
                items.addAll(new NodeItems(
                                node,
                                alerts,
                                outage,
                                status.silent(),
                                node.maintenance(now).isPresent())
                        .all());
            }
        }
        return new AlertList(items);
    }

    /** The number of nodes that need attention. */
    public int nodeCount() {
        return (int) items.stream()
                .filter(item -> item.section() == Section.ATTENTION)
                .map(item -> item.node().id())
                .distinct()
                .count();
    }

    /**
     * Matches the problems of a node with its alerts.
     *
     * @param outage the single alert that stands for many offline nodes
     */
    private record NodeItems(
            NodeView node,
            List<Alert> alerts,
            Optional<Alert> outage,
            Set<AlertSubject> silenced,
            boolean inMaintenance) {
        List<Item> all() {
            List<Item> items = new ArrayList<>();
            node.log().current().forEach(problem -> {
                List<Alert> own = alertsOf(problem);
                // GPUs hold memory between any two steps of a job. That is only worth a row once its rule says so.
                if (!own.isEmpty() || !problem.key().equals(BuiltInRules.HELD)) {
                    items.add(item(problem, own, problem.level() != Level.NOTE));
                }
            });
            alerts.stream()
                    .filter(alert -> !BuiltInRules.has(alert.subject().rule()))
                    .forEach(alert -> items.add(item(null, List.of(alert), alert.isActive())));
            return items;
        }

        private Item item(@Nullable Problem problem, List<Alert> own, boolean needsAttention) {
            List<AlertSubject> subjects = own.isEmpty() && problem != null
                    ? List.of(AlertSubject.of(node, problem))
                    : own.stream().map(Alert::subject).toList();
            Section section = inMaintenance || silenced.containsAll(subjects)
                    ? Section.SILENCED
                    : needsAttention ? Section.ATTENTION : Section.INFO;
            return new Item(node, problem, own, subjects, section, inMaintenance);
        }

        /** A problem of the whole node also continues the alerts of its GPUs: see {@code WatchedNode}. */
        private List<Alert> alertsOf(Problem problem) {
            List<Alert> own = alerts.stream()
                    .filter(alert -> BuiltInRules.has(problem.key())
                            && alert.subject().rule().equals(problem.key()))
                    .filter(alert -> Objects.equals(alert.subject().gpu(), problem.gpu())
                            || (problem.gpu() == null && !hasProblem(alert.subject())))
                    .toList();
            return own.isEmpty() && problem.key().equals(BuiltInRules.DOWN)
                    ? outage.stream().toList()
                    : own;
        }

        private boolean hasProblem(AlertSubject subject) {
            return node.log()
                    .current()
                    .anyMatch(problem -> AlertSubject.of(node, problem).equals(subject));
        }
    }
}
