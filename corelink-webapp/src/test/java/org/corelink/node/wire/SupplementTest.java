package org.corelink.node.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.corelink.gossip.Format;
import org.corelink.gossip.Member;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.Mode;
import org.corelink.gossip.NodeId;
import org.corelink.gossip.Payload;
import org.corelink.gossip.Publication;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.label.Label;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.reservation.ReservationReading;
import org.corelink.node.system.SystemReading;
import org.corelink.node.wire.NodeStateCodec.DecodedState;
import org.corelink.node.wire.NodeStateCodec.StateDecoder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Other consoles receive all values of large nodes, although no heartbeat has room for them. */
class SupplementTest {
    private static final long NOW = 1_795_442_639_100L;
    private static final int NEVER = 500;

    private StateDecoder decoder = new StateDecoder();

    private NodeState receive(Payload inventory, Payload reading) {
        Member member = new Member(
                new NodeId("a"),
                "a",
                MemberState.ONLINE,
                "",
                Format.OPEN,
                InetAddress.getLoopbackAddress(),
                OptionalLong.empty(),
                1,
                NOW / 1_000.0,
                0,
                inventory,
                reading,
                Optional.empty());
        assertThat(decoder.accepts(member.reading())).isTrue();
        return switch (decoder.decode(member)) {
            case DecodedState.Accepted(NodeState state) -> state;
            case DecodedState.Rejected(String reason) -> throw new AssertionError(reason);
        };
    }

    private NodeState receive(Publication sent) {
        return sent.reading().length() == 0
                ? receive(Payload.NONE, sent.open())
                : receive(sent.inventory(), sent.reading());
    }

    /** Number of heartbeats after which another console has the expected state. */
    private int heartbeats(NodeState state, NodeState expected, Mode mode, IntPredicate arrives) {
        StateEncoder encoder = new StateEncoder(mode);
        for (int heartbeat = 1; heartbeat < NEVER; heartbeat++) {
            Publication sent = encoder.encode(state, NOW, heartbeat);
            // A node reads its GPUs more often than it sends.
            assertThat(encoder.encode(state, NOW, heartbeat)).isEqualTo(sent);
            if (arrives.test(heartbeat) && receive(sent).equals(expected)) {
                return heartbeat;
            }
        }
        return NEVER;
    }

    @ParameterizedTest
    @CsvSource({"1, 3", "4, 6", "8, 13", "16, 24"})
    void openFormatHasAllValues(int gpus, int most) {
        NodeState state = DataCentreNode.withGpus(gpus);
        assertThat(heartbeats(state, NodeStates.withoutProcesses(state), Mode.OPEN, _ -> true))
                .isLessThanOrEqualTo(most);
    }

    @Test
    void lostHeartbeatsDelayTheValues() {
        NodeState state = DataCentreNode.withGpus(8);
        Random random = new Random(7);
        assertThat(heartbeats(state, NodeStates.withoutProcesses(state), Mode.OPEN, _ -> random.nextInt(5) > 0))
                .isLessThan(80);
    }

    @Test
    void sealedFormatHasAllProcessesAndWholeReservations() {
        NodeState state = DataCentreNode.withGpus(16);
        List<Gpu> gpus = state.gpus().stream()
                .map(gpu -> withProcesses(gpu, ProcessFields.MAX_PROCESSES))
                .toList();
        List<Reservation> reservations = IntStream.range(0, 16)
                .mapToObj(gpu -> new Reservation(
                        List.of(gpu),
                        "research-" + gpu,
                        Instant.ofEpochSecond(1_795_450_000),
                        "fine-tuning of the large model, part " + gpu,
                        null,
                        false))
                .toList();
        NodeState busy = state.with(gpus, null).with(new ReservationReading(reservations, null, List.of()));
        assertThat(receive(NodeStateCodec.encode(Mode.SEALED, busy, NOW))).isNotEqualTo(busy);
        assertThat(heartbeats(busy, busy, Mode.SEALED, _ -> true)).isLessThan(60);
    }

    /**
     * Numbers get longer and shorter, so that some heartbeats need no part, and fields move between heartbeats and parts. What a node
     * reports all the time stays known all the time.
     */
    @ParameterizedTest
    @CsvSource({"8, 1", "8, 2", "8, 3", "8, 4", "8, 8", "16, 1", "16, 2", "16, 3"})
    void livingProcessesStayKnown(int gpus, int processes) {
        for (int seed = 0; seed < 3; seed++) {
            Random random = new Random(seed);
            decoder = new StateDecoder();
            StateEncoder encoder = new StateEncoder(Mode.SEALED);
            NodeState state = withFewFacts(DataCentreNode.withGpus(gpus), processes);
            boolean wasComplete = false;
            for (int heartbeat = 1; heartbeat < 100; heartbeat++) {
                Publication sent = encoder.encode(changed(state, random), NOW, heartbeat);
                if (random.nextInt(20) == 0) {
                    continue;
                }
                NodeState received = receive(sent);
                wasComplete |= !received.host().isPartial();
                if (wasComplete) {
                    String when = "seed %d, heartbeat %d".formatted(seed, heartbeat);
                    assertThat(received.gpus())
                            .as(when)
                            .extracting(gpu -> gpu.reading().processes())
                            .isEqualTo(state.gpus().stream()
                                    .map(gpu -> gpu.reading().processes())
                                    .toList());
                    assertThat(received.host().usage())
                            .as(when)
                            .isEqualTo(state.host().usage());
                    assertThat(received.host().system().labels())
                            .as(when)
                            .isEqualTo(state.host().system().labels());
                    assertThat(received.host().isPartial()).as(when).isFalse();
                }
            }
            assertThat(wasComplete).isTrue();
        }
    }

    /** The processes of a GPU travel apart from their users, and change in between. */
    @Test
    void noProcessGetsTheUserOfAnother() {
        Random random = new Random(7);
        StateEncoder encoder = new StateEncoder(Mode.SEALED);
        NodeState all = withFewFacts(DataCentreNode.withGpus(16), 4);
        int identified = 0;
        for (int heartbeat = 1; heartbeat < 400; heartbeat++) {
            List<Gpu> gpus = all.gpus().stream()
                    .map(gpu -> new Gpu(
                            gpu.inventory(),
                            new GpuReading(
                                    gpu.reading().values(),
                                    null,
                                    Objects.requireNonNull(gpu.reading().processes()).stream()
                                            .filter(_ -> random.nextInt(3) > 0)
                                            .toList()),
                            gpu.condition()))
                    .toList();
            for (Gpu gpu : receive(encoder.encode(all.with(gpus, null), NOW, heartbeat))
                    .gpus()) {
                for (GpuProcess process :
                        Objects.requireNonNullElse(gpu.reading().processes(), List.<GpuProcess>of())) {
                    assertThat(process.owner().user()).isIn(null, "research-" + gpu.index());
                    assertThat(process.owner().program()).isIn(null, "python3." + process.pid() % 10);
                    identified += process.owner().user() == null ? 0 : 1;
                }
            }
        }
        assertThat(identified).as("processes that arrived with a user").isGreaterThan(400);
    }

    /** A reservation whose purpose follows in parts ends at once. */
    @Test
    void endedReservationDoesNotReturn() {
        StateEncoder encoder = new StateEncoder(Mode.SEALED);
        NodeState node = DataCentreNode.withGpus(16);
        List<Reservation> reservations = IntStream.range(0, 7)
                .mapToObj(gpu -> new Reservation(
                        List.of(gpu),
                        "anna",
                        Instant.ofEpochSecond(1_795_450_000),
                        "a long purpose ".repeat(2) + gpu,
                        null,
                        false))
                .toList();
        NodeState reserved = node.with(new ReservationReading(reservations, null, List.of()));
        int heartbeat = 1;
        while (!receive(encoder.encode(reserved, NOW, heartbeat))
                .host()
                .reservations()
                .reservations()
                .equals(reservations)) {
            assertThat(heartbeat++).isLessThan(NEVER);
        }
        NodeState later = node.with(new ReservationReading(reservations.subList(1, 7), null, List.of()));
        assertThat(receive(encoder.encode(later, NOW, heartbeat + 1))
                        .host()
                        .reservations()
                        .reservations())
                .hasSize(6);
        assertThat(receive(encoder.encode(node, NOW, heartbeat + 2))
                        .host()
                        .reservations()
                        .reservations())
                .isEmpty();
    }

    private static NodeState withFewFacts(NodeState state, int processes) {
        return state.with(
                        state.gpus().stream()
                                .map(gpu -> new Gpu(
                                        GpuInventory.of(gpu.index(), gpu.model(), PcieLink.UNKNOWN),
                                        withProcesses(gpu, processes).reading(),
                                        gpu.condition()))
                                .toList(),
                        null)
                .with(new SystemReading(Map.of(), null, null, List.of(Label.parse("rack=r3"))));
    }

    /** The same node with other readings, and sometimes without most of them. */
    private static NodeState changed(NodeState state, Random random) {
        boolean isShort = random.nextInt(4) == 0;
        List<Gpu> gpus = state.gpus().stream()
                .map(gpu -> {
                    Map<GpuMetric, Integer> values = new EnumMap<>(gpu.reading().values());
                    values.keySet().removeIf(metric -> isShort && !GpuMetric.MAIN.contains(metric));
                    values.replace(GpuMetric.POWER, random.nextInt(5, 700));
                    return new Gpu(
                            gpu.inventory(),
                            new GpuReading(values, null, gpu.reading().processes()),
                            gpu.condition());
                })
                .toList();
        return state.with(gpus, null);
    }

    private static Gpu withProcesses(Gpu gpu, int count) {
        List<GpuProcess> processes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            processes.add(new GpuProcess(
                    1_000_000 + 10 * gpu.index() + i,
                    GpuProcess.Type.COMPUTE,
                    9_000,
                    GpuProcess.Owner.ofProgram("research-" + gpu.index(), "python3." + i, 17_000L)));
        }
        GpuReading reading = gpu.reading();
        return new Gpu(
                gpu.inventory(),
                new GpuReading(reading.values(), reading.throttleReasons(), processes),
                gpu.condition());
    }

    @Test
    void openFormatTellsNothingOfUsers() {
        StateEncoder encoder = new StateEncoder(Mode.OPEN);
        for (int heartbeat = 1; heartbeat < 30; heartbeat++) {
            NodeState received = receive(encoder.encode(DataCentreNode.withGpus(8), NOW, heartbeat));
            assertThat(received.host().usage()).isNull();
            assertThat(received.gpus()).allMatch(gpu -> gpu.reading().processes() == null);
        }
    }

    @Test
    void smallPayloadNeedsNoSupplement() {
        NodeState state = NodeState.starting("0.02.1");
        Publication sent = new StateEncoder(Mode.MIXED).encode(state, NOW, 1);
        assertThat(sent).isEqualTo(NodeStateCodec.encode(Mode.MIXED, state, NOW));
        assertThat(new String(sent.open().toByteArray(), UTF_8)).doesNotContain("\"part\"");
    }

    @Test
    void inventedPartsChangeNothing() {
        Random random = new Random(7);
        String known = new String(
                NodeStateCodec.encode(Mode.OPEN, NodeState.starting("0.02.1"), NOW)
                        .open()
                        .toByteArray(),
                UTF_8);
        NodeState expected = receive(Payload.NONE, Payload.of(known.getBytes(UTF_8)));
        for (int i = 0; i < 2_000; i++) {
            byte[] part = new byte[random.nextInt(40)];
            random.nextBytes(part);
            String text = Base64.getEncoder().encodeToString(part);
            Payload payload = Payload.of(
                    known.replaceFirst("}$", ",\"part\":\"" + text + "\"}").getBytes(UTF_8));
            assertThat(receive(Payload.NONE, payload))
                    .usingRecursiveComparison()
                    .ignoringFields("host.isPartial")
                    .isEqualTo(expected);
        }
    }
}
