package org.corelink.cluster.history;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.corelink.cluster.history.SeenNodes.SeenNode;
import org.corelink.gossip.GossipNode;
import org.corelink.gossip.Member;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.MembershipEvent;
import org.corelink.gossip.NodeId;
import org.corelink.gossip.RejectReason;
import org.corelink.gossip.RejectedSource;
import org.corelink.shared.CoalescedTask;
import org.corelink.shared.Impure;
import org.corelink.shared.files.FolderWatch;
import org.corelink.shared.files.WriteLog;
import org.jspecify.annotations.Nullable;

/** Keeps the file of {@link SeenNodes} current while the console runs. For one thread. */
@Impure
public final class SeenNodesWatch {
    private static final Duration INTERVAL = Duration.ofSeconds(4);
    private static final Set<MemberState> PRESENT = EnumSet.of(MemberState.ONLINE, MemberState.SUSPECT);

    /** The reasons for which gossip rejects a node of this cluster that has older or newer keys. */
    private static final Set<RejectReason> OTHER_KEYS = EnumSet.of(RejectReason.UNKNOWN_EPOCH, RejectReason.FORGED);

    private final Path data;
    private final Supplier<List<SeenNode>> gossip;
    private final InstantSource clock;
    private final WriteLog writes;
    private final CoalescedTask earlyUpdate;

    private SeenNodes written = new SeenNodes(List.of(), Instant.EPOCH);

    /** A watch without regular rounds. */
    SeenNodesWatch(Path data, Supplier<List<SeenNode>> gossip, InstantSource clock, Executor thread) {
        this.data = data;
        this.gossip = gossip;
        this.clock = clock;
        earlyUpdate = new CoalescedTask(thread, this::update);
        writes = new WriteLog(
                data.resolve(SeenNodes.FILE), "this node won't find its CA if the CA's IP address changes");
    }

    /**
     * Keeps the file current from now on.
     *
     * @param caPorts the ports that nodes have published for their CAs
     */
    public static SeenNodesWatch start(
            Path data, FolderWatch folder, GossipNode gossip, Supplier<Map<NodeId, Integer>> caPorts) {
        SeenNodesWatch watch = new SeenNodesWatch(
                data,
                () -> nodes(gossip.view().members(), gossip.rejectedSources(), caPorts.get()::get),
                InstantSource.system(),
                folder::run);
        folder.repeat("writing the seen nodes", INTERVAL, watch::update);
        return watch;
    }

    /** Writes a change before the next round, because {@code corelink invite} chooses its address by the file. Any thread. */
    public void onMembership(List<MembershipEvent> events) {
        if (!events.isEmpty()) {
            earlyUpdate.request();
        }
    }

    /** The nodes of other hosts that send gossip to this one, sorted by address. */
    static List<SeenNode> nodes(
            Collection<Member> members, List<RejectedSource> rejected, Function<NodeId, @Nullable Integer> caPort) {
        Map<String, SeenNode> nodes = new TreeMap<>();
        rejected.stream()
                .filter(source -> OTHER_KEYS.contains(source.reason()))
                .map(source -> new SeenNode(source.address().getHostAddress(), ""))
                .forEach(node -> nodes.put(node.address(), node));
        members.stream()
                .filter(member -> PRESENT.contains(member.state()))
                // Simulated nodes have loopback addresses.
                .filter(member -> !member.address().isLoopbackAddress())
                .map(member ->
                        new SeenNode(member.address().getHostAddress(), member.name(), caPort.apply(member.id())))
                .forEach(node -> nodes.put(node.address(), node));
        return List.copyOf(nodes.values());
    }

    /** Writes the file if the nodes have changed, or if its time is old. */
    void update() {
        SeenNodes now = new SeenNodes(gossip.get(), clock.instant());
        boolean isOld = Duration.between(written.time(), now.time()).compareTo(SeenNodes.REFRESH) >= 0;
        if (!isOld && now.nodes().equals(written.nodes())) {
            return;
        }
        if (writes.attempt(() -> now.write(data))) {
            written = now;
        }
    }
}
