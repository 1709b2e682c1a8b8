package org.corelink.cluster.history;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterState.FoundProblem;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.cluster.history.EventLog.ClusterEvent;
import org.corelink.cluster.history.EventLog.EventDetails;
import org.corelink.gossip.Condition;
import org.corelink.gossip.NodeId;
import org.corelink.gossip.Payload;
import org.corelink.node.Detail;
import org.corelink.node.Detail.Outage;
import org.corelink.node.Detail.Outage.Comeback;
import org.corelink.node.Detail.Outage.Neighbors;
import org.corelink.node.Detail.Outage.Symptom;
import org.corelink.node.LegacyText;
import org.corelink.node.NodeState;
import org.corelink.node.label.Label;
import org.corelink.node.label.RestartNotice;
import org.corelink.node.machine.PreviousBoot;
import org.corelink.shared.Impure;
import org.corelink.shared.PrintableText;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the last minute of each node, and reports it if the node is lost: its power, its last kernel error, and whether nodes with the
 * same label were lost too. When the node returns, its own report of the cause is added. For one thread.
 */
@Impure
public final class LastMinutes {
    /** Time in which this console learns of further losses. */
    private static final long WAIT = Duration.ofSeconds(25).toNanos();

    /** Nodes that were last heard within this time were lost together. */
    private static final long TOGETHER = Duration.ofSeconds(12).toNanos();

    private static final Duration SHOWN = Duration.ofDays(1);
    private static final int MOST_NAMES = 3;
    private static final int MAX_ERROR = 173;
    private static final Set<EventKind> RETURNS = EnumSet.of(EventKind.RETURNED, EventKind.RESTARTED, EventKind.JOINED);

    private volatile boolean isSealed;
    private final Map<NodeId, NodeMinute> minutes = new HashMap<>();

    private final Map<NodeId, Problem> reports = new HashMap<>();

    /** The newest one of each node. */
    private final Map<NodeId, KernelError> errors = new ConcurrentHashMap<>();

    /** When this host last woke up; null if it has not slept. */
    private volatile @Nullable Long resumeNanos;

    private record KernelError(String text, long nanos) {}

    /** @param isSealed whether nodes publish the errors of their kernels */
    public LastMinutes(boolean isSealed) {
        this.isSealed = isSealed;
    }

    /** Encryption was turned on or off. Any thread. */
    public void setSealed(boolean sealed) {
        isSealed = sealed;
    }

    /** The kernel of a node has reported an error. Any thread. */
    public void onKernelError(NodeId node, Payload text, long nanos) {
        String shown = PrintableText.clean(new String(text.toByteArray(), StandardCharsets.UTF_8), MAX_ERROR);
        errors.put(node, new KernelError(shown, nanos));
    }

    /** This host has slept, so it can't tell how the nodes ended that it doesn't see again. Any thread. */
    public void onResume(long nanos) {
        resumeNanos = nanos;
    }

    private boolean isUnseenSinceResume(NodeView node) {
        Long resumed = resumeNanos;
        return resumed != null && node.heardNanos() - resumed < 0;
    }

    /** Continues with the reports among the events from before the start. */
    public void restore(Collection<ClusterEvent> stored) {
        for (ClusterEvent event : stored) {
            EventDetails news = event.news();
            if (news.problem().equals(ProblemKind.LAST_MINUTE.key())) {
                reports.put(news.node(), report(news.host(), event.time(), news.detail()));
            } else if (RETURNS.contains(news.kind())) {
                reports.computeIfPresent(news.node(), (_, report) -> backOnline(report, event.time()));
            }
        }
    }

    private static Problem report(String host, Instant time, Detail detail) {
        return new Problem(ProblemKind.LAST_MINUTE, null, time, detail, host);
    }

    /** Looks at the newest view. Called about once a second. */
    public void look(ClusterView view, Moment now) {
        for (NodeView node : view.nodes()) {
            NodeMinute minute = minutes.get(node.id());
            if (node.isAlive()) {
                minutes.computeIfAbsent(node.id(), _ -> new NodeMinute()).look(node);
                reports.computeIfPresent(
                        node.id(), (_, report) -> withCause(backOnline(report, now.time()), node.state(), now.time()));
            } else if (node.hasLeft() || isUnseenSinceResume(node)) {
                minutes.remove(node.id());
            } else if (minute != null && now.nanos() - node.heardNanos() >= WAIT) {
                reports.put(
                        node.id(), report(node.name(), now.timeAt(node.heardNanos()), outage(node, minute, view, now)));
                minutes.remove(node.id());
            }
        }
        Set<NodeId> listed = view.byId().keySet();
        minutes.keySet().retainAll(listed);
        errors.keySet().retainAll(listed);
        reports.values()
                .removeIf(report -> now.time()
                        .isAfter(Objects.requireNonNull(report.since()).plus(SHOWN)));
    }

    /** The report of a node that is online at this time, if it wasn't before. */
    private static Problem backOnline(Problem report, Instant time) {
        return report.detail() instanceof Outage outage && outage.comeback() == null
                ? with(report, outage.with(new Comeback(time, null, PreviousBoot.UNOBSERVED)))
                : report;
    }

    /** A node that runs again knows more: how its last boot has ended, or that it did not reboot. */
    private static Problem withCause(Problem report, NodeState state, Instant now) {
        PreviousBoot before = state.host().system().machine().previousBoot();
        Long uptime = state.uptimeSeconds();
        if (before != null
                && uptime != null
                && report.detail() instanceof Outage outage
                && outage.comeback() != null
                && outage.comeback().rebooted() == null) {
            boolean hasRebooted = now.minusSeconds(uptime).isAfter(report.since());
            return with(
                    report,
                    outage.with(new Comeback(
                            outage.comeback().time(), hasRebooted, hasRebooted ? before : PreviousBoot.UNOBSERVED)));
        }
        return report;
    }

    private static Problem with(Problem report, Outage outage) {
        return report(report.node(), Objects.requireNonNull(report.since()), outage);
    }

    /** The reports of the last day. */
    public Stream<FoundProblem> problems() {
        return reports.entrySet().stream().map(report -> new FoundProblem(report.getKey(), report.getValue()));
    }

    private Outage outage(NodeView node, NodeMinute minute, ClusterView view, Moment now) {
        KernelError error = errors.get(node.id());
        String recent = error == null || node.heardNanos() - error.nanos() > NodeMinute.LENGTH ? "" : error.text();
        return new Outage(
                symptom(node, now),
                minute.power(),
                isSealed ? recent : null,
                neighbors(node, view),
                view.conditions().contains(Condition.ALONE),
                null);
    }

    private static Symptom symptom(NodeView node, Moment now) {
        boolean isAnnounced = node.state().host().system().labels().stream()
                .anyMatch(label -> label.name().equals(RestartNotice.LABEL)
                        && RestartNotice.isCurrent(label.value(), now.timeAt(node.heardNanos())));
        if (isAnnounced) {
            return Symptom.PLANNED_REBOOT;
        }
        return LegacyText.isPortClosed(node.reason()) ? Symptom.PORT_CLOSED : Symptom.NO_RESPONSE;
    }

    /** What happened to the nodes that share a label with it, such as a power line or a rack. */
    private static @Nullable Neighbors neighbors(NodeView node, ClusterView view) {
        List<NodeView> others = view.nodes().stream()
                .filter(other -> !other.id().equals(node.id()))
                .toList();
        List<NodeView> together = others.stream()
                .filter(other -> !other.isAlive()
                        && !other.hasLeft()
                        && Math.abs(other.heardNanos() - node.heardNanos()) <= TOGETHER)
                .toList();
        for (Label label : node.state().host().system().labels()) {
            List<NodeView> same = others.stream()
                    .filter(other -> isShared(label)
                            && other.state().host().system().labels().contains(label))
                    .toList();
            List<NodeView> failed = same.stream().filter(together::contains).toList();
            if (!same.isEmpty() && (!failed.isEmpty() || together.isEmpty())) {
                return neighbors(failed.isEmpty() ? same : failed, label.toString(), !failed.isEmpty());
            }
        }
        return together.isEmpty() ? null : neighbors(together, "", true);
    }

    private static boolean isShared(Label label) {
        return !label.name().equals(RestartNotice.LABEL) && !Label.isOfMaintenance(label.name());
    }

    private static Neighbors neighbors(List<NodeView> nodes, String label, boolean offline) {
        List<String> names =
                nodes.stream().limit(MOST_NAMES).map(NodeView::name).toList();
        return new Neighbors(names, nodes.size() - names.size(), label, offline);
    }
}
