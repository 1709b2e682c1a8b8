package org.corelink.job.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.health.ProblemLog;
import org.corelink.cluster.simulation.SimulatedRun;
import org.corelink.gossip.MemberState;
import org.corelink.node.NodeState;

/** Replays the hour before the start for simulated nodes, so that their stalled job shows immediately. One thread. */
public final class EarlierJobs {
    private static final Duration STEP = Duration.ofSeconds(10);

    /** The simulated nodes with a past that were online at the last call. */
    private Set<String> online = Set.of();

    private Set<String> replayed = Set.of();

    /** Replays once the nodes have stopped appearing, and again if one of them is late. */
    public void update(JobTracker tracker, ClusterView view, Moment now) {
        Set<String> before = online;
        online = withPast(view).map(NodeView::name).collect(Collectors.toSet());
        if (online.equals(before) && !replayed.containsAll(online)) {
            replayed = online;
            JobTracker earlier = new JobTracker();
            show(earlier, view, now);
            tracker.adopt(earlier);
        }
    }

    private static Stream<NodeView> withPast(ClusterView view) {
        return view.nodes().stream()
                .filter(node -> node.state().simulated()
                        && node.membership() == MemberState.ONLINE
                        && SimulatedRun.hasPast(node.name()));
    }

    /** Shows {@code tracker} what it would have seen in the last hour. */
    static void show(JobTracker tracker, ClusterView view, Moment now) {
        Map<NodeView, List<NodeState>> past =
                withPast(view).collect(Collectors.toMap(node -> node, node -> SimulatedRun.before(node.name(), STEP)));
        int steps = past.values().stream().mapToInt(List::size).min().orElse(0);
        IntStream.range(0, steps).forEach(i -> {
            Duration ago = STEP.multipliedBy(steps - i);
            Stream<NodeView> nodes = past.entrySet().stream()
                    .map(node -> at(node.getKey(), node.getValue().get(i)));
            tracker.look(
                    new ClusterView(0, nodes.toList(), Set.of()),
                    new Moment(now.time().minus(ago), now.nanos() - ago.toNanos()));
        });
    }

    private static NodeView at(NodeView node, NodeState state) {
        return new NodeView(
                node.id(),
                node.name(),
                false,
                node.membership(),
                "",
                false,
                false,
                node.address(),
                node.heardNanos(),
                state,
                null,
                ProblemLog.NONE);
    }
}
