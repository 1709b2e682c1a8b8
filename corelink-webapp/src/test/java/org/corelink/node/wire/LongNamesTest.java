package org.corelink.node.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.corelink.gossip.Mode;
import org.corelink.gossip.Publication;
import org.corelink.node.GossipReading;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuProcess.Owner;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.reservation.ReservationReading;
import org.corelink.node.wire.StateReader.StateAssembly;
import org.corelink.node.wire.WireField.PayloadKind;
import org.corelink.node.wire.WireField.StateDraft;
import org.junit.jupiter.api.Test;

class LongNamesTest {
    private static final long NOW = 1_795_442_639_100L;

    /** Replicas of a deployment only differ at their ends. */
    private static final String POD = "training/bert-large-pretraining-7d9f8b6c5d-x2x8";

    private static NodeState node() {
        NodeState node = DataCentreNode.withGpus(2, GossipReading.UNKNOWN);
        List<Gpu> gpus = node.gpus().stream().map(LongNamesTest::withPods).toList();
        return node.with(gpus, null)
                .with(new ReservationReading(
                        List.of(
                                new Reservation(
                                        List.of(0), "anna", Instant.ofEpochSecond(NOW / 1_000), "", null, false),
                                new Reservation(List.of(1), POD + "z", null, "pod", null, true)),
                        null,
                        List.of()));
    }

    private static Gpu withPods(Gpu gpu) {
        List<GpuProcess> processes = IntStream.range(0, 3)
                .mapToObj(place -> new GpuProcess(
                        100 + place,
                        GpuProcess.Type.COMPUTE,
                        1,
                        Owner.ofProgram(place == 1 ? "anna" : POD + place, "train.py", 7L)))
                .toList();
        GpuReading reading = gpu.reading();
        return new Gpu(
                gpu.inventory(),
                new GpuReading(reading.values(), reading.throttleReasons(), processes),
                gpu.condition());
    }

    private static NodeState sent() throws Exception {
        NodeState node = node();
        Publication sealed = NodeStateCodec.encode(Mode.SEALED, node, NOW);
        StateDraft inventory = StateReader.read(sealed.inventory().toByteArray(), PayloadKind.INVENTORY);
        StateDraft reading = StateReader.read(sealed.reading().toByteArray(), PayloadKind.READING);
        byte[] names = StateWriter.bytes(
                new WireField.PublishedState(node, NOW), PayloadKind.SEALED_SUPPLEMENT, ProcessFields.ALL);
        reading.complete(StateReader.read(names, PayloadKind.SEALED_SUPPLEMENT));
        inventory.complete(reading.supplement());
        return new StateAssembly(inventory, reading, NOW).state();
    }

    private static List<String> users(NodeState node) {
        return Objects.requireNonNull(node.gpus().get(1).reading().processes()).stream()
                .map(process -> String.valueOf(process.owner().user()))
                .toList();
    }

    private static Optional<String> reservedFor(NodeState node, int gpu) {
        return node.host().reservations().of(gpu).map(Reservation::user);
    }

    @Test
    void podsHaveTheirWholeNamesOnOtherNodes() throws Exception {
        NodeState there = sent();
        assertThat(users(there)).containsExactly(POD + "0", "anna", POD + "2");
        assertThat(reservedFor(there, 0)).contains("anna");
        assertThat(reservedFor(there, 1)).contains(POD + "z");
    }

    /** As an older node sees them. */
    @Test
    void withoutTheSecondFieldTheyAreCut() {
        String cut = POD.substring(0, ProcessFields.MAX_NAME_LENGTH);
        assertThat(LongNames.whole(cut, null, 0)).isEqualTo(cut);
        assertThat(LongNames.whole(cut, List.of(""), 0)).isEqualTo(cut);
        assertThat(LongNames.whole(cut, List.of("other/pod-of-another-reading-of-this-node"), 0))
                .isEqualTo(cut);
        assertThat(LongNames.of(List.of("anna", "ben"))).isNull();
    }
}
