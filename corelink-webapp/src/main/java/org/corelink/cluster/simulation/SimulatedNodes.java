package org.corelink.cluster.simulation;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.corelink.gossip.GossipConfig;
import org.corelink.gossip.GossipCounters;
import org.corelink.gossip.GossipNode;
import org.corelink.gossip.Identity;
import org.corelink.gossip.MembershipView;
import org.corelink.gossip.Mode;
import org.corelink.gossip.NodeId;
import org.corelink.gossip.Publication;
import org.corelink.node.NodeMetric;
import org.corelink.node.NodeState;
import org.corelink.node.TrafficMeter;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.reservation.ReservationAnswer;
import org.corelink.node.reservation.ReservationRequest;
import org.corelink.node.usage.UserUsage;
import org.corelink.node.wire.StateEncoder;
import org.corelink.shared.Impure;
import org.corelink.shared.TaskThread;

/**
 * Nodes that exist only in this process but use real gossip. Each has its own sockets and its own address 127.77.0.N,
 * which the kernel never sends to a network. They only announce themselves: if all of them listened, each heartbeat
 * would be read 254 times.
 */
@Impure
public final class SimulatedNodes implements AutoCloseable {
    /** The people who use the simulated GPUs. */
    public static final List<String> USERS = SimulatedJob.USERS;

    private static final long SEED = 77;

    private final List<GossipNode> members = new ArrayList<>();
    private final List<SimulatedNode> nodes = new ArrayList<>();
    private final List<TrafficMeter> traffic = new ArrayList<>();
    private final List<StateEncoder> encoders = new ArrayList<>();

    private final TaskThread timer = new TaskThread("simulation");

    /** Numbers of the nodes, from 1. */
    private final Map<NodeId, Integer> numbers = new HashMap<>();

    /** Guarded by itself. */
    private final SimulatedReservations reservations = new SimulatedReservations();

    private final List<BiFunction<NodeId, NodeState, NodeState>> additions = new CopyOnWriteArrayList<>();
    private final List<Identity> identities;
    private final long startSeconds = Instant.now().getEpochSecond();
    private final Mode mode;
    private final String version;

    /** Whether a simulated node of some console on this host has this address. */
    public static boolean isAddress(InetAddress address) {
        return address.getHostAddress().startsWith("127.77.0.");
    }

    private SimulatedNodes(List<Integer> chosen, Mode mode, String version) {
        this.mode = mode;
        this.version = version;
        identities = Stream.generate(() -> Identity.transientAt(Instant.now()))
                .limit(chosen.size())
                .toList();
        for (int i = 0; i < chosen.size(); i++) {
            numbers.put(identities.get(i).id(), chosen.get(i));
        }
    }

    /**
     * Starts nodes named {@code sim-001}, ….
     *
     * @param chosen the number of each, which decides its hardware, jobs and faults: see {@link SimulatedLab}
     * @param console how the console beside them gossips: they use its port and its formats
     * @param version CoreLink's version, which they publish
     * @param onPast receives what happened before their start, before anybody sees them
     * @throws IOException if a port is taken; nothing is left running then
     */
    public static SimulatedNodes start(
            List<Integer> chosen, GossipConfig console, String version, Consumer<SimulatedPast> onPast)
            throws IOException {
        SimulatedNodes all = new SimulatedNodes(chosen, console.mode(), version);
        onPast.accept(new SimulatedPast(all.numbers, all.startSeconds));
        try {
            for (int i = 0; i < chosen.size(); i++) {
                all.add(i, chosen.get(i), console);
            }
        } catch (IOException e) {
            all.close();
            throw e;
        }
        Duration second = Duration.ofSeconds(1);
        all.timer.repeatAtRate("a step of the simulation", second, second, all::step);
        return all;
    }

    private void add(int i, int number, GossipConfig console) throws IOException {
        SimulatedNode simulated = firstHour(number).reduce((_, last) -> last).orElseThrow();
        GossipConfig config = GossipConfig.lan(name(i + 1))
                .withPort(console.port())
                .withMode(mode, console.keyring())
                .withBindAddress((Inet4Address) InetAddress.getByAddress(new byte[] {127, 77, 0, (byte) (i + 1)}))
                .withListening(false);
        nodes.add(simulated);
        synchronized (reservations) {
            reservations.begin(number, simulated.state(version, 0).gpus(), Instant.now());
        }
        encoders.add(new StateEncoder(mode));
        Publication first = publication(i, simulated, 0, GossipCounters.ZERO);
        GossipNode member = GossipNode.start(config, identities.get(i), first, SimulatedNodes::ignore);
        members.add(member);
        traffic.add(new TrafficMeter(member::counters, System::nanoTime));
    }

    static String name(int number) {
        return String.format("sim-%03d", number);
    }

    /** A node's states in the simulated hour before the start, one for each {@code step}; none if it is not simulated. */
    public List<NodeState> before(NodeId id, Duration step) {
        Integer number = numbers.get(id);
        return number == null
                ? List.of()
                : firstHour(number)
                        .filter(node -> node.seconds() % step.toSeconds() == 0)
                        .map(node -> node.state(version, 0))
                        .toList();
    }

    /** Whose commands wait for the GPUs of a simulated node. */
    public static List<String> queuedUsers(NodeState state) {
        Double commands = state.value(NodeMetric.WAITING);
        return Stream.of("deniz", "grace")
                .limit(commands == null ? 0 : commands.longValue())
                .toList();
    }

    /** All nodes have run for an hour when the console starts. */
    static Stream<SimulatedNode> firstHour(int number) {
        return Stream.iterate(SimulatedNode.of(SEED, number), SimulatedNode::next)
                .limit(Duration.ofHours(1).toSeconds());
    }

    /** Reserves GPUs of a simulated node, or ends that; empty if the node is not simulated. Any thread. */
    public Optional<ReservationAnswer> apply(NodeId id, ReservationRequest request) {
        synchronized (reservations) {
            return Optional.ofNullable(numbers.get(id))
                    .map(number -> reservations.apply(number, request, Instant.now()));
        }
    }

    /** The numbers of the nodes, from 1. */
    public Map<NodeId, Integer> numbers() {
        return Map.copyOf(numbers);
    }

    /** The reservations of a simulated node that hold now. Any thread. */
    public List<Reservation> reservations(NodeId id) {
        synchronized (reservations) {
            return reservations.of(numbers.get(id), Instant.now());
        }
    }

    /** Lets a feature add its data to the states that the nodes publish. */
    public void publishWith(BiFunction<NodeId, NodeState, NodeState> addition) {
        additions.add(addition);
    }

    private Publication publication(int i, SimulatedNode node, double corelinkKbps, GossipCounters counters) {
        int number = node.number();
        NodeState state = node.state(version, corelinkKbps);
        synchronized (reservations) {
            state = reservations.addTo(number, state, Instant.now());
        }
        for (BiFunction<NodeId, NodeState, NodeState> addition : additions) {
            state = addition.apply(identities.get(i).id(), state);
        }
        List<UserUsage> usage = Objects.requireNonNullElse(state.host().usage(), List.of());
        state = state.with(SimulatedUsage.days(
                usage,
                LocalDate.now(ZoneOffset.UTC).toEpochDay(),
                node.seconds(),
                SimulatedNode.card(number),
                SimulatedNode.gpuCount(number)));
        return encoders.get(i).encode(state, System.currentTimeMillis(), StateEncoder.heartbeats(counters));
    }

    private static void ignore(MembershipView view, List<?> events) {
        // They only announce themselves.
    }

    private void step() {
        for (int i = 0; i < nodes.size(); i++) {
            nodes.set(i, nodes.get(i).next());
            GossipNode member = members.get(i);
            double kbps = TrafficMeter.kbps(traffic.get(i).get());
            member.publish(publication(i, nodes.get(i), kbps, member.counters()));
        }
    }

    @Override
    public void close() {
        timer.close();
        members.parallelStream().forEach(GossipNode::close);
    }
}
