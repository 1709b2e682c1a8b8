package org.corelink.feature.alert.rule;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.feature.alert.rule.Alert.Phase;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Finds nodes that are not visible. If more than a third of the nodes disappear within a minute, they are a single alert, until
 * most of them have returned. For one thread.
 */
public final class Outages {
    /** The alert about many nodes. */
    public static final AlertSubject MANY = new AlertSubject(BuiltInRules.DOWN, null, null);

    /** The text of its end. */
    static final String RETURNED = "Most nodes are back online";

    /** Time after which a console reports nodes while it sees fewer than half of them: the fault may be its own network. */
    private static final Duration MINORITY = Duration.ofMinutes(10);

    /** Time in which a console that has just started learns which nodes are missing. */
    private static final long START = Duration.ofMinutes(2).toNanos();

    /** A node that has been missing for longer does not count as a part of the cluster. */
    private static final long RECENT = Duration.ofHours(1).toNanos();

    private static final long TOGETHER = Duration.ofMinutes(1).toNanos();
    private static final int MANY_PART = 3;
    private static final int FEW_PART = 20;
    private static final int LEAST = 3;
    private static final int MOST_NAMES = 10;

    private final long startNanos;

    /** Nodes of the alert about many nodes that have not returned. */
    private Set<NodeId> group = Set.of();

    private boolean reported;
    private long fewNanos;

    /** @param startNanos start of the console: it does not know why older nodes are missing */
    Outages(long startNanos) {
        this.startNanos = startNanos;
    }

    /**
     * The alerts about nodes that are not visible now.
     *
     * @param open returns whether an alert is reported already
     * @param allowed time that a node may be invisible
     */
    List<Alert> look(Collection<NodeView> nodes, Moment now, IntPredicate open, Duration allowed) {
        List<NodeView> missing = nodes.stream()
                .filter(node -> node.membership() == MemberState.DOWN || node.membership() == MemberState.STALE)
                .filter(node -> node.heardNanos() >= startNanos
                        || open.test(subject(node).hash())
                        || open.test(MANY.hash()))
                .toList();
        int visible = (int) nodes.stream().filter(NodeView::isAlive).count();
        int all = visible
                + (int) missing.stream()
                        .filter(node -> now.nanos() - node.heardNanos() < RECENT)
                        .count();
        boolean minority = 2 * visible < all && allowed.compareTo(MINORITY) < 0;
        long hold = (minority ? MINORITY : allowed).toNanos();
        findGroup(
                missing.stream()
                        .filter(node -> !open.test(subject(node).hash()))
                        .toList(),
                all,
                open.test(MANY.hash()),
                now.nanos() - startNanos > START);
        List<Alert> alerts = new ArrayList<>();
        boolean few = reported && group.size() < Math.max(LEAST, all / FEW_PART);
        fewNanos = few ? fewNanos : now.nanos();
        long wait = ProblemKind.DOWN.delays().end().toNanos() - (now.nanos() - fewNanos);
        if (few && wait <= 0) {
            group = Set.of();
        }
        if (few) {
            alerts.add(new Alert(MANY, "", RETURNED, now.time(), Phase.OVER, rest(wait), null));
        } else if (!group.isEmpty()) {
            alerts.add(ofGroup(missing, all, now, hold));
        }
        missing.stream()
                .filter(node -> !group.contains(node.id()))
                .map(node -> ofNode(node, now, hold))
                .forEach(alerts::add);
        return alerts;
    }

    private void findGroup(List<NodeView> missing, int all, boolean open, boolean started) {
        Set<NodeId> ids = missing.stream().map(NodeView::id).collect(Collectors.toCollection(HashSet::new));
        if (open && reported) {
            ids.retainAll(group);
            group = ids;
        } else {
            // A console that has just learned of the message takes those that can be meant.
            group = together(missing, Math.max(LEAST, all / (open ? FEW_PART : MANY_PART)));
        }
        reported = open && started;
    }

    /** The nodes that disappeared together with so many. */
    private static Set<NodeId> together(List<NodeView> missing, int least) {
        if (missing.size() < least) {
            return Set.of();
        }
        return missing.stream()
                .filter(node -> missing.stream()
                                .filter(other -> Math.abs(other.heardNanos() - node.heardNanos()) <= TOGETHER)
                                .count()
                        >= least)
                .map(NodeView::id)
                .collect(Collectors.toCollection(HashSet::new));
    }

    private Alert ofGroup(List<NodeView> missing, int all, Moment now, long hold) {
        List<NodeView> members =
                missing.stream().filter(node -> group.contains(node.id())).toList();
        long first = members.stream()
                .map(NodeView::heardNanos)
                .min(Comparator.naturalOrder())
                .orElseThrow();
        String names = members.stream().map(NodeView::name).limit(MOST_NAMES).collect(Collectors.joining(", "));
        int more = members.size() - MOST_NAMES;
        String text = members.size() + " of " + all + " nodes are offline: " + names
                + (more > 0 ? " and " + more + " more" : "");
        return alert(MANY, "", text, null, first, now, hold);
    }

    private static Alert ofNode(NodeView node, Moment now, long hold) {
        Problem problem = node.problems().stream()
                .filter(each -> each.key().equals(BuiltInRules.DOWN))
                .findFirst()
                .orElse(null);
        return alert(subject(node), node.name(), node.status().title(), problem, node.heardNanos(), now, hold);
    }

    private static Alert alert(
            AlertSubject subject,
            String host,
            String text,
            @Nullable Problem problem,
            long heard,
            Moment now,
            long hold) {
        Instant since = now.timeAt(heard);
        return new Alert(subject, host, text, since, Phase.ACTIVE, rest(hold - (now.nanos() - heard)), null, problem);
    }

    private static Duration rest(long nanos) {
        return Duration.ofNanos(Math.max(0, nanos));
    }

    private static AlertSubject subject(NodeView node) {
        return new AlertSubject(BuiltInRules.DOWN, node.id(), null);
    }
}
