package org.corelink.ui.context;

import java.net.InetAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.MissingNodes;
import org.corelink.cluster.NodeView;
import org.corelink.gossip.Condition;
import org.corelink.gossip.Format;
import org.corelink.gossip.GossipCounters;
import org.corelink.gossip.GossipNode;
import org.corelink.gossip.GossipStatus;
import org.corelink.gossip.Member;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.MembershipView;
import org.corelink.gossip.Mode;
import org.corelink.gossip.NodeId;
import org.corelink.gossip.Payload;
import org.corelink.gossip.RejectReason;
import org.corelink.gossip.RejectedSource;
import org.corelink.node.GossipReading;
import org.jspecify.annotations.Nullable;

/** Facts about the gossip of this console. It starts after everything that asks for them; until then, they are empty. */
public final class ConsoleGossip {
    /** Used for simulated nodes; it has no link to report. */
    private static final String LOOPBACK = "lo";

    private final int port;
    private final List<String> chosen;
    private final boolean hasPeers;

    private volatile Mode mode;

    /** Null until it runs. */
    private volatile @Nullable GossipNode running;

    /**
     * Gossip that has not started.
     *
     * @param chosen names of the interfaces that the administrator has chosen; empty for all
     * @param hasPeers whether the administrator has named nodes outside of this network
     */
    public ConsoleGossip(Mode mode, int port, List<String> chosen, boolean hasPeers) {
        this.mode = mode;
        this.port = port;
        this.chosen = List.copyOf(chosen);
        this.hasPeers = hasPeers;
    }

    /** Gossip runs from now on. */
    public void use(GossipNode started) {
        running = started;
    }

    public void useMode(Mode next) {
        mode = next;
    }

    /** The sources of packets that were rejected in the last minutes, the newest first. */
    public List<RejectedSource> rejectedSources() {
        GossipNode node = running;
        return node == null ? List.of() : node.rejectedSources();
    }

    /** Sends a short text to all nodes of a sealed cluster now. */
    public void send(Payload text) {
        GossipNode node = running;
        if (node != null) {
            node.send(text);
        }
    }

    /** Sends data to one node of an encrypted cluster now. It can get lost. */
    public void sendTo(NodeId member, Payload data) {
        GossipNode node = running;
        if (node != null) {
            node.sendTo(member, data);
        }
    }

    public void read() {
        GossipNode node = running;
        if (node != null) {
            node.read();
        }
    }

    public GossipCounters counters() {
        GossipNode node = running;
        return node == null ? GossipCounters.ZERO : node.counters();
    }

    public GossipStatus status() {
        GossipNode node = running;
        return node == null ? new GossipStatus(List.of(), 0, -1) : node.status();
    }

    public List<Member> members() {
        GossipNode node = running;
        return node == null ? List.of() : node.view().members();
    }

    /** What this node publishes about its gossip. */
    public GossipReading reading() {
        GossipNode node = running;
        if (node == null) {
            return GossipReading.UNKNOWN;
        }
        MembershipView members = node.view();
        long live = members.members().stream()
                .filter(member -> member.state() == MemberState.ONLINE)
                .count();
        return GossipReading.of(
                node.missedMulticast(), (int) live, members.conditions().contains(Condition.ID_COPIED));
    }

    /** Names of the interfaces that gossip uses now. */
    public List<String> interfaces() {
        // Each is written with its address: eth0 (10.1.2.3).
        return status().interfaces().stream()
                .map(written -> written.split(" ", 2)[0])
                .toList();
    }

    /** Names of the interfaces whose links this node reports: the chosen ones, or those that gossip has found. */
    public List<String> reportedInterfaces() {
        return chosen.isEmpty()
                ? interfaces().stream().filter(name -> !name.equals(LOOPBACK)).toList()
                : chosen;
    }

    public MissingNodes missingNodes(ClusterView view, long nowNanos) {
        GossipNode node = running;
        return node == null
                ? MissingNodes.NONE
                : MissingNodes.of(new MissingNodes.Gossip(
                        mode,
                        port,
                        node.status(),
                        node.publicInterfaces(),
                        withoutMixedMembers(node, nowNanos),
                        view.conditions(),
                        hasPeers));
    }

    /** A member that still sends both formats isn't missing, even though its unencrypted packets are rejected. */
    private static List<RejectedSource> withoutMixedMembers(GossipNode node, long nowNanos) {
        Set<InetAddress> encrypted = node.view().members().stream()
                .filter(member -> member.format() == Format.SEALED)
                .map(Member::address)
                .collect(Collectors.toSet());
        return node.rejectedSources().stream()
                .filter(source -> source.reason() != RejectReason.NOT_SPOKEN || !encrypted.contains(source.address()))
                .filter(source -> !MissingNodes.isOutdated(source, nowNanos))
                .toList();
    }

    /** The console that has run for the longest time besides this one. */
    public Optional<OtherConsole> longestRunning(ClusterView view) {
        Map<NodeId, NodeView> nodes = view.byId();
        return members().stream()
                .filter(member -> member.state() == MemberState.ONLINE
                        && nodes.containsKey(member.id())
                        && !nodes.get(member.id()).state().simulated())
                // The incarnation is the time of the start, or a little later.
                .filter(member -> member.incarnation().isPresent())
                .min(Comparator.comparingLong(member -> member.incarnation().orElseThrow()))
                .map(member -> new OtherConsole(
                        member.name(),
                        member.address().getHostAddress(),
                        TimeUnit.MILLISECONDS.toSeconds(member.incarnation().orElseThrow())));
    }
}
