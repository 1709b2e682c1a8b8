package org.corelink.gossip.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.corelink.gossip.MessageType;
import org.corelink.gossip.Mode;
import org.corelink.gossip.Payload;
import org.corelink.gossip.format.Message.Note;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What a node of a quiet cluster receives, by kind of message. Beats and digests of one node do not depend on how many
 * there are; heartbeats and inventories come from each: so a large cluster is computed from a small one.
 *
 * <p>A sealed heartbeat of eight GPUs has 126 bytes: 42 of the frame, 26 of envelope and tag, 48 of readings, and 10 of the clock
 * and the hash of the inventory. Of the 760 bytes of an open payload, CoreLink 0.01.x needs 560.
 */
class TrafficTest {
    private static final int NODES = 16;
    private static final int SECONDS = 100;

    private static Meter quiet(Mode mode) {
        return measured(mode, _ -> {});
    }

    /** All nodes do something each ten seconds. */
    private static Meter measured(Mode mode, Consumer<SimulatedNode> action) {
        SimulatedCluster cluster = new SimulatedCluster(NODES);
        cluster.say(PayloadSizes.OF_EIGHT_GPUS);
        List<SimulatedNode> nodes = cluster.addNodes(NODES, mode);
        nodes.forEach(node -> cluster.scheduler().after(0, node::start));
        cluster.run(Duration.ofSeconds(30));
        Meter meter = new Meter();
        cluster.network().use(meter);
        for (int second = 0; second < SECONDS; second += 10) {
            nodes.forEach(action);
            cluster.run(Duration.ofSeconds(10));
        }
        return meter;
    }

    /** Bytes a second at one of {@code nodes}, by kind. */
    private static Map<MessageType, Double> received(Meter meter, int nodes) {
        Map<MessageType, Double> received = new EnumMap<>(MessageType.class);
        meter.flows().forEach((type, flow) -> {
            double each = (double) flow.bytes() / SECONDS / NODES;
            boolean ofAll = type == MessageType.HEARTBEAT || type == MessageType.INVENTORY;
            received.put(type, ofAll ? each * (nodes - 1) / (NODES - 1) : each);
        });
        return received;
    }

    @ParameterizedTest
    @CsvSource({"OPEN, 14000, 52000", "SEALED, 2250, 7400"})
    void quietNodeReceivesNoMoreThanItsShare(Mode mode, double mostOf64, double mostOf254) {
        Meter meter = quiet(mode);

        assertThat(inAll(meter, mode, 64)).isLessThan(mostOf64);
        assertThat(inAll(meter, mode, 254)).isLessThan(mostOf254);
    }

    /** Kernels of failing hosts report up to ten errors in a minute. */
    @Test
    void errorsOfAllKernelsAtOnceCostFewBytes() {
        Payload longest = Payload.of(new byte[Note.MAX_BYTES]);
        Meter meter = measured(Mode.SEALED, node -> node.agent().send(longest));
        Meter.Flow notes = Objects.requireNonNull(meter.flows().get(MessageType.NOTE));

        assertThat((double) notes.bytes() / notes.frames()).isLessThan(250);
        double each = (double) notes.bytes() / SECONDS / NODES / (NODES - 1);
        System.out.printf(Locale.ROOT, "254 nodes in trouble: %.0f B/s of notes at each%n", each * 253);
        assertThat(notes.frames()).isEqualTo((long) NODES * (NODES - 1) * SECONDS / 10);
    }

    private static double inAll(Meter meter, Mode mode, int nodes) {
        Map<MessageType, Double> received = received(meter, nodes);
        double all = received.values().stream().mapToDouble(Double::doubleValue).sum();
        System.out.printf(Locale.ROOT, "quiet, %s, %d nodes: %.0f B/s %s%n", mode, nodes, all, received);
        return all;
    }
}
