package org.corelink.feature.alert.rule;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.NodeView;
import org.corelink.feature.alert.rule.Alert.Phase;
import org.corelink.gossip.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Finds the alerts in the views of a console. A node that is not visible is unknown: apart from {@code down}, its alerts neither
 * begin nor end, and their durations restart when it returns. Those of a node that was stopped normally end. For one thread.
 */
public final class AlertEvaluator {
    /** Time in which a console that has just started sees all nodes that it knows. */
    private static final long START = Duration.ofMinutes(2).toNanos();

    private final Map<NodeId, WatchedNode> nodes = new HashMap<>();

    /** Names of the nodes that the console has removed from its view. */
    private final Map<NodeId, String> removed = new HashMap<>();

    /** Alerts of the run before, of nodes that were not seen since then. */
    private final Map<NodeId, List<Alert>> restored = new HashMap<>();

    private final AlertIndex index = new AlertIndex();
    private final AlertRecords records;
    private @Nullable Outages outages;
    private @Nullable Long startNanos;

    /** @param records have the alerts that are reported */
    public AlertEvaluator(AlertRecords records) {
        this.records = records;
    }

    /** Continues with the alerts that were active when the console stopped. */
    public void restore(List<Alert> alerts) {
        for (Alert alert : alerts) {
            index.add(alert.subject());
            NodeId node = alert.subject().node();
            if (node != null) {
                restored.computeIfAbsent(node, _ -> new ArrayList<>()).add(alert);
            }
        }
    }

    /** The host of this console has slept since the last look. */
    public void onSlept(long nanos, Moment now) {
        nodes.values().forEach(node -> node.onSlept(nanos, now));
        // As after a start, a node that is missing now may have been shut down normally in the meantime.
        outages = new Outages(now.nanos());
    }

    /** The alerts of the newest view, by node. Those that must still last for some time are among them. */
    public List<Alert> look(ClusterView view, Moment now, List<AlertRule> rules) {
        Outages missing = outages == null ? new Outages(now.nanos()) : outages;
        outages = missing;
        List<NodeView> watched = view.nodes().stream()
                .filter(node -> node.maintenance(now.time()).isEmpty())
                .toList();
        List<Alert> alerts = new ArrayList<>(missing.look(watched, now, records::isOpen, untilDown(rules)));
        observe(view, watched, rules, now);
        nodes.values().forEach(node -> alerts.addAll(node.alerts(now)));
        if (records.hasOpen()) {
            addEnded(alerts, rules, now);
        }
        alerts.sort(Comparator.comparing(Alert::host)
                .thenComparing(alert -> alert.subject().rule())
                .thenComparing(alert -> alert.subject().gpu(), Comparator.nullsFirst(Comparator.naturalOrder())));
        return alerts;
    }

    private static Duration untilDown(List<AlertRule> rules) {
        return rules.stream()
                .filter(rule -> rule.name().equals(BuiltInRules.DOWN))
                .findFirst()
                .map(AlertRule::duration)
                .orElse(BuiltInRules.DOWN_DURATION);
    }

    private void observe(ClusterView all, List<NodeView> watched, List<AlertRule> rules, Moment now) {
        rules.forEach(index::add);
        Set<NodeId> present = new HashSet<>();
        for (NodeView view : watched) {
            present.add(view.id());
            WatchedNode known = nodes.get(view.id());
            Set<Integer> indexed = known == null ? null : known.gpus();
            WatchedNode node = nodes.computeIfAbsent(view.id(), _ -> first(view, rules, now));
            node.look(view, rules, subject -> records.isOpen(subject.hash()), now);
            if (!node.gpus().equals(indexed)) {
                index.add(view.id(), node.gpus());
            }
        }
        if (nodes.size() > present.size()) {
            nodes.forEach((id, node) -> removed.put(id, node.view().name()));
            nodes.keySet().retainAll(present);
        }
        startNanos = Objects.requireNonNullElse(startNanos, now.nanos());
        if (now.nanos() - startNanos > START) {
            restored.forEach((id, alerts) -> removed.put(id, alerts.getFirst().host()));
            restored.clear();
        }
        if (!removed.isEmpty()) {
            all.nodes().forEach(node -> removed.remove(node.id()));
        }
    }

    private WatchedNode first(NodeView view, List<AlertRule> rules, Moment now) {
        WatchedNode node = new WatchedNode(view, now);
        List<Alert> before = restored.remove(view.id());
        if (before != null) {
            node.restore(before, rules, now);
        }
        return node;
    }

    /** Adds the states that were reported and do not occur any more. */
    private void addEnded(List<Alert> alerts, List<AlertRule> rules, Moment now) {
        Set<AlertSubject> active = alerts.stream().map(Alert::subject).collect(Collectors.toSet());
        Map<String, AlertRule> byName = rules.stream().collect(Collectors.toMap(AlertRule::name, rule -> rule));
        Set<Integer> reported = records.reported();
        int many = Outages.MANY.hash();
        if (reported.contains(many) && !records.isOpen(many) && !active.contains(Outages.MANY)) {
            // A channel misses its end.
            alerts.add(over(Outages.MANY, "", Outages.RETURNED, now));
        }
        index.search(reported);
        for (int hash : reported) {
            AlertSubject subject = index.of(hash);
            if (subject != null && subject.node() != null && !active.contains(subject)) {
                Alert end = ended(subject, byName.get(subject.rule()), now);
                if (end != null) {
                    alerts.add(end);
                }
            }
        }
    }

    private @Nullable Alert ended(AlertSubject subject, @Nullable AlertRule rule, Moment now) {
        NodeId id = subject.node();
        WatchedNode node = nodes.get(id);
        if (node == null) {
            String name = removed.get(id);
            return name == null ? null : over(subject, name, "Removed from the cluster", now);
        }
        if (rule == null) {
            String name = node.view().name();
            return over(subject, name, "The rule " + subject.rule() + " was deleted", now);
        }
        // A record about all GPUs of the node: see JointAlerts.
        boolean goesOn = subject.gpu() == null && node.has(rule.name());
        boolean isHidden = node.view().log().isHidden(rule.name(), subject.gpu());
        return rule.isEvent() || goesOn || isHidden ? null : node.ended(subject, rule, now);
    }

    private static Alert over(AlertSubject subject, String host, String text, Moment now) {
        return new Alert(subject, host, text, now.time(), Phase.OVER, Duration.ZERO, null);
    }
}
