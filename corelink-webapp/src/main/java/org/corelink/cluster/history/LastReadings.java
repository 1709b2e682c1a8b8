package org.corelink.cluster.history;

import java.time.Instant;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.ViewChange;
import org.corelink.cluster.ViewChange.NodeChange;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.NodeId;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Gpu;

/** The readings of GPUs from before they stopped working. Not thread-safe. */
final class LastReadings {
    private final Map<GpuKey, Optional<LastReading>> lost = new HashMap<>();
    private ClusterView last = ClusterView.EMPTY;

    private record GpuKey(NodeId node, int index) {}

    /** Compares the view with the one before. Only readings of online nodes count. */
    void look(ClusterView view, Instant now) {
        ViewChange change = ViewChange.between(last, view);
        last = view;
        for (NodeChange node : change.nodes()) {
            NodeView before = node.before();
            if (before != null && node.after().membership() == MemberState.ONLINE) {
                compare(before.id(), before.state(), node.after().state(), now);
            }
        }
        if (change.rowsDiffer()) {
            lost.keySet().removeIf(key -> view.node(key.node()).isEmpty());
        }
    }

    private void compare(NodeId node, NodeState before, NodeState state, Instant now) {
        BitSet working = new BitSet();
        for (Gpu gpu : state.gpus()) {
            if (isWorking(gpu)) {
                working.set(gpu.index());
                lost.remove(new GpuKey(node, gpu.index()));
            }
        }
        for (Gpu gpu : before.gpus()) {
            if (!working.get(gpu.index()) && isWorking(gpu)) {
                lost.put(new GpuKey(node, gpu.index()), Optional.of(new LastReading(now, gpu, before)));
            }
        }
    }

    private static boolean isWorking(Gpu gpu) {
        return gpu.condition().isWorking() && gpu.reading().hasMainMetrics();
    }

    /** The last reading of a GPU that does not work now. If it has not worked since the console started, {@code stored} is asked once. */
    Optional<LastReading> of(NodeId node, int gpu, Supplier<Optional<LastReading>> stored) {
        return lost.computeIfAbsent(new GpuKey(node, gpu), _ -> stored.get());
    }
}
