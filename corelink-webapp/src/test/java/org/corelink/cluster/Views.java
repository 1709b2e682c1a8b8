package org.corelink.cluster;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.corelink.gossip.Condition;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.NodeId;
import org.corelink.node.GossipReading;
import org.corelink.node.HostReading;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.label.Label;
import org.jspecify.annotations.Nullable;

/** Views for tests. */
public final class Views {
    private Views() {}

    /** A view of the given nodes. */
    public static ClusterView view(long revision, NodeView... nodes) {
        return new ClusterView(revision, List.of(nodes), Set.of());
    }

    /** The next view, with all other nodes replaced by these. */
    public static ClusterView withOthers(ClusterView view, List<NodeView> others, Instant now) {
        return view.after(
                others,
                node -> node.self()
                        || others.stream().anyMatch(other -> other.id().equals(node.id())),
                now);
    }

    /** The same view with this condition. */
    public static ClusterView limited(ClusterView view, Condition condition) {
        return new ClusterView(view.revision(), view.nodes(), Set.of(condition));
    }

    /** An online node with its id as name, a heartbeat at 0, and GPUs with these utilisations. */
    public static NodeView node(String id, @Nullable Integer... utilizations) {
        List<Gpu> gpus = new java.util.ArrayList<>();
        for (Integer utilization : utilizations) {
            gpus.add(new Gpu(
                    gpus.size(),
                    "GeForce RTX 4090",
                    new PcieLink(4, 16),
                    new GpuReading(utilization, 12_282, 24_564, 71, 310, 450, null, 2_520, null)));
        }
        NodeState state = new NodeState(
                "0.02.0",
                false,
                gpus,
                gpus.isEmpty() ? "nvidia-smi is not installed" : null,
                1_000,
                10_000,
                0.003,
                1.2,
                93_784L);
        return new NodeView(
                new NodeId(id),
                id,
                false,
                MemberState.ONLINE,
                "first heard from 10.0.0.1",
                false,
                false,
                "10.0.0.1",
                0,
                state);
    }

    /** The same node under another name. */
    public static NodeView named(String name, NodeView node) {
        return new NodeView(
                node.id(),
                name,
                node.nameTaken(),
                node.membership(),
                node.reason(),
                node.self(),
                node.unverified(),
                node.address(),
                node.heardNanos(),
                node.state());
    }

    /** The same node in another membership state. */
    public static NodeView with(NodeView node, MemberState membership, String reason) {
        return new NodeView(
                node.id(),
                node.name(),
                node.nameTaken(),
                membership,
                reason,
                node.self(),
                node.unverified(),
                node.address(),
                node.heardNanos(),
                node.state());
    }

    /** The same node in the same state since then. */
    public static NodeView since(NodeView node, Instant since) {
        return node.inState(node.membership(), node.reason(), since);
    }

    /** The same node with a different time of its last heartbeat. */
    public static NodeView heardAt(NodeView node, long heardNanos) {
        return heard(node, node.self(), node.address(), heardNanos, node.state());
    }

    /** The same node as the one that serves the console. */
    public static NodeView self(NodeView node) {
        return heard(node, true, "", node.heardNanos(), node.state());
    }

    /** The same node that tells this of itself too. */
    public static NodeView telling(NodeView node, HostReading host) {
        NodeState state = node.state();
        return saying(node, state(node, state.gpus(), state.gpuProblem(), state.clockDriftSeconds(), host));
    }

    /** The same node, which does not receive the heartbeats of these. */
    public static NodeView missing(NodeView node, String... senders) {
        return withGossip(
                node, new GossipReading(Stream.of(senders).map(NodeId::new).toList(), false, false));
    }

    /** The same node with these problems of gossip. */
    public static NodeView withGossip(NodeView node, GossipReading gossip) {
        return telling(node, node.state().host().with(gossip));
    }

    /** The same state of a node that exists only in a simulation. */
    public static NodeState simulated(NodeState state) {
        return new NodeState(
                state.version(),
                true,
                state.gpus(),
                state.gpuProblem(),
                state.linkMbit(),
                state.linkMaxMbit(),
                state.clockDriftSeconds(),
                state.corelinkKbps(),
                state.uptimeSeconds(),
                state.host());
    }

    /** The same state with these labels. */
    public static NodeState labelled(NodeState state, List<Label> labels) {
        HostReading host = state.host();
        return new NodeState(
                state.version(),
                state.simulated(),
                state.gpus(),
                state.gpuProblem(),
                state.linkMbit(),
                state.linkMaxMbit(),
                state.clockDriftSeconds(),
                state.corelinkKbps(),
                state.uptimeSeconds(),
                host.with(host.system().with(labels)));
    }

    /** The same node with these GPUs. */
    public static NodeView with(NodeView node, List<Gpu> gpus, @Nullable String problem) {
        NodeState state = node.state();
        return saying(node, state(node, gpus, problem, state.clockDriftSeconds(), state.host()));
    }

    /** The same node whose clock is off by so much. */
    public static NodeView drifting(NodeView node, @Nullable Double seconds) {
        NodeState state = node.state();
        return saying(node, state(node, state.gpus(), state.gpuProblem(), seconds, state.host()));
    }

    /** The same node in this state. */
    public static NodeView saying(NodeView node, NodeState state) {
        return heard(node, node.self(), node.address(), node.heardNanos(), state);
    }

    private static NodeState state(
            NodeView node, List<Gpu> gpus, @Nullable String problem, @Nullable Double drift, HostReading host) {
        NodeState state = node.state();
        return new NodeState(
                state.version(),
                state.simulated(),
                gpus,
                problem,
                state.linkMbit(),
                state.linkMaxMbit(),
                drift,
                state.corelinkKbps(),
                state.uptimeSeconds(),
                host);
    }

    private static NodeView heard(NodeView node, boolean self, String address, long heardNanos, NodeState state) {
        return new NodeView(
                node.id(),
                node.name(),
                node.nameTaken(),
                node.membership(),
                node.reason(),
                self,
                node.unverified(),
                address,
                heardNanos,
                state,
                node.since());
    }
}
