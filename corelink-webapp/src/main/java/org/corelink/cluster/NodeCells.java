package org.corelink.cluster;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.gossip.MemberState;
import org.corelink.node.NodeMetric;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.label.Label;
import org.corelink.node.link.NetworkLink;
import org.corelink.node.link.NetworkLink.Duplex;
import org.corelink.node.system.SystemReading.MemorySize;
import org.corelink.shared.EnumWords;
import org.jspecify.annotations.Nullable;

/** The cells of a node: name, state, links, clock, traffic, driver and load. */
final class NodeCells {
    /**
     * Digits of an id that distinguish nodes with the same name. Among 254 nodes, two share these digits in one of 500
     * clusters.
     */
    private static final int ID_DIGITS = 6;

    /** In queries: a node that exists in a simulation only. */
    private static final String SIMULATED = "simulated";

    /** Search word for unauthenticated nodes in a cluster that also has authenticated nodes. */
    private static final String UNVERIFIED = "unverified";

    private static final String SLEEPING = "sleeping";

    /** The state in searches, JSON and CSV, where it keeps its released names. Sorts by severity. */
    static final Meaning.Words STATES = new Meaning.Words(
            row -> words(row.node()),
            Stream.concat(
                            Arrays.stream(MemberState.values()).map(NodeCells::word),
                            Stream.of(SLEEPING, SIMULATED, UNVERIFIED))
                    .toList(),
            row -> severity(row.node()));

    private NodeCells() {}

    private static List<String> words(NodeView node) {
        return Stream.of(
                        Optional.of(word(node.membership())),
                        Optional.of(SLEEPING).filter(_ -> node.isAsleep()),
                        Optional.of(SIMULATED).filter(_ -> node.state().simulated()),
                        Optional.of(UNVERIFIED).filter(_ -> node.unverified()))
                .flatMap(Optional::stream)
                .toList();
    }

    private static String word(MemberState state) {
        return EnumWords.of(state);
    }

    /** {@code "gpu-07"}; {@code "gpu-07 · 3fa2b1"} where another node has that name too. The whole id is its hint. */
    static Cell name(NodeView node) {
        String mark = node.nameTaken() ? " · " + mark(node) : "";
        return Cell.of(node.name() + mark).withHint(whoIs(node));
    }

    private static String mark(NodeView node) {
        String id = node.id().value();
        return hasNoId(node) ? node.address() : id.substring(0, Math.min(ID_DIGITS, id.length()));
    }

    private static String whoIs(NodeView node) {
        String where = node.self() ? "this node" : node.address();
        return hasNoId(node) ? "no ID, " + where : where;
    }

    /** A node of 0.01.x is known by its name alone. */
    private static boolean hasNoId(NodeView node) {
        return node.id().value().equals(node.name());
    }

    /** The state with its notes. The hint gives the reason. */
    static Cell state(NodeView node) {
        return Cell.of(NodeStatusText.of(node).text()).withHint(node.reason());
    }

    /** How much it needs a look: sorts the state's column. */
    static double severity(NodeView node) {
        double rank = switch (node.membership()) {
            case ONLINE -> 0;
            case LEFT -> 1;
            case SUSPECT -> 2;
            case STALE -> 3;
            case DOWN -> 4;
        };
        return node.membership() != MemberState.LEFT && node.isInTrouble() ? rank + 0.5 : rank;
    }

    /** Number of free GPUs; null if the node has none, or its values are outdated. */
    static @Nullable Integer free(NodeView node) {
        List<Gpu> gpus = node.state().gpus();
        return gpus.isEmpty() || node.membership() != MemberState.ONLINE ? null : (Integer) (int) node.freeGpus();
    }

    /** {@code "3 free"}. */
    static Cell freeGpus(NodeView node) {
        Integer free = free(node);
        return free == null || free == 0 ? Cell.NONE : Cell.of(free + " free");
    }

    /** How many jobs wait in CoreLink's queue there; null if that is unknown or outdated. */
    static @Nullable Double queueLength(NodeView node) {
        return node.membership() == MemberState.ONLINE ? node.state().value(NodeMetric.WAITING) : null;
    }

    static boolean hasQueue(NodeView node) {
        Double length = queueLength(node);
        return length != null && length > 0;
    }

    /** {@code "12 queued"}; empty unless jobs are known to wait. */
    static Cell queue(NodeView node) {
        Double length = queueLength(node);
        return Cell.of(length == null || length == 0 ? "" : Quantity.count(length.longValue()) + " queued");
    }

    /** The fastest link; the hint lists all of them. */
    static Cell link(NodeState state) {
        return Quantity.link(state.linkMbit(), state.linkMaxMbit())
                .withHint(state.host().links().stream().map(NodeCells::inWords).collect(Collectors.joining("; ")));
    }

    /** {@code "eth0: 1 / 10 Gbit/s, full duplex"}. */
    private static String inWords(NetworkLink link) {
        String speed =
                link.name() + ": " + Quantity.link(link.mbit(), link.maxMbit()).text();
        return link.duplex() == Duplex.UNKNOWN
                ? speed
                : speed + ", " + link.duplex().inWords();
    }

    /** The clock. The hint names the time service, or the reason why there is no value. */
    static Cell drift(NodeState state) {
        return Quantity.drift(state.clockDriftSeconds()).withHint(state.host().clockSource());
    }

    /** CoreLink's own traffic; the hint has both directions. */
    static Cell traffic(NodeState state) {
        Cell both = Cell.of(Quantity.kilobits(state.corelinkKbps()));
        String sent = inWords(state, NodeMetric.SENT, NodeMetric.SENT_DATAGRAMS);
        String received = inWords(state, NodeMetric.RECEIVED, NodeMetric.RECEIVED_DATAGRAMS);
        return sent.isEmpty() || received.isEmpty() ? both : both.withHint("sent " + sent + ", received " + received);
    }

    private static String inWords(NodeState state, NodeMetric rate, NodeMetric datagrams) {
        Double kbps = state.value(rate);
        Double perSecond = state.value(datagrams);
        return kbps == null || perSecond == null
                ? ""
                : Quantity.kilobits(kbps) + " (" + Quantity.tenths(perSecond) + " packets/s)";
    }

    /** Version of the driver, as any of its GPUs reports it; null if none does. */
    static @Nullable String driverVersion(NodeState state) {
        return state.gpus().stream()
                .map(gpu -> gpu.inventory().identity().driver())
                .filter(Objects::nonNull)
                .distinct()
                .reduce((one, other) -> one + ", " + other)
                .orElse(null);
    }

    static Cell driver(NodeState state) {
        String version = driverVersion(state);
        if (version != null) {
            return Cell.of(version);
        }
        return state.gpus().isEmpty() ? Cell.NONE : Cell.UNKNOWN;
    }

    /** {@code "rack=r3"}, {@code "team=vision"}; null if it has no labels. */
    static @Nullable List<String> labelWords(NodeState state) {
        List<Label> labels = state.host().system().labels();
        return labels.isEmpty() ? null : labels.stream().map(Label::toString).toList();
    }

    /** {@code "rack=r3, team=vision"}. */
    static Cell labels(NodeState state) {
        List<String> words = labelWords(state);
        return words == null ? Cell.NONE : Cell.of(String.join(", ", words));
    }

    /** Load of the processors, to the percent. */
    static Cell cpu(NodeState state) {
        Double percent = state.host().system().cpuPercent();
        return Quantity.percent(percent == null ? null : (Integer) (int) Math.round(percent));
    }

    /** KB/s. Most nodes have no InfiniBand, so it isn't required. */
    static @Nullable Double networkThroughput(NodeView node) {
        Double network = sum(node, NodeMetric.NETWORK_RECEIVED, NodeMetric.NETWORK_SENT);
        Double infiniband = sum(node, NodeMetric.INFINIBAND_RECEIVED, NodeMetric.INFINIBAND_SENT);
        if (network == null || infiniband == null) {
            return network == null ? infiniband : network;
        }
        return network + infiniband;
    }

    /** KB/s. */
    static @Nullable Double diskThroughput(NodeView node) {
        return sum(node, NodeMetric.DISK_READ, NodeMetric.DISK_WRITTEN);
    }

    private static @Nullable Double sum(NodeView node, NodeMetric first, NodeMetric second) {
        Double one = node.state().value(first);
        Double other = node.state().value(second);
        return one == null || other == null ? null : (Double) (one + other);
    }

    static Cell ram(NodeState state) {
        MemorySize memory = state.host().system().memory();
        return memory == null ? Cell.UNKNOWN : Quantity.memory(mib(memory.usedMiB()), mib(memory.totalMiB()));
    }

    private static Integer mib(long mib) {
        return Math.clamp(mib, 0, Integer.MAX_VALUE);
    }

    /** MiB of the node's memory in use; null if unknown. */
    static @Nullable Double usedMiB(NodeState state) {
        MemorySize memory = state.host().system().memory();
        return memory == null ? null : (Double) (double) memory.usedMiB();
    }

    /** MiB of the node's memory; null if unknown. */
    static @Nullable Double totalMiB(NodeState state) {
        MemorySize memory = state.host().system().memory();
        return memory == null ? null : (Double) (double) memory.totalMiB();
    }
}
