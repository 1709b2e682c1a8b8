package org.corelink.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.corelink.gossip.Format;
import org.corelink.gossip.Member;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.Mode;
import org.corelink.gossip.NodeId;
import org.corelink.gossip.Payload;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.wire.DataCentreNode;
import org.corelink.node.wire.NodeStateCodec.DecodedState.Accepted;
import org.corelink.node.wire.NodeStateCodec.StateDecoder;
import org.corelink.node.wire.StateEncoder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In open clusters, the errors of a node with several GPUs arrive some heartbeats after its other values. */
class LateErrorsTest {
    private static final Instant NOW = Instant.parse("2026-12-21T12:00:00Z");
    private static final int ALL_PARTS = 40;

    private final StateEncoder encoder = new StateEncoder(Mode.OPEN);
    private final StateDecoder decoder = new StateDecoder();
    private int heartbeat;
    private ProblemLog log = ProblemLog.NONE;

    private static NodeState withErrors(int gpus, int count) {
        NodeState node = DataCentreNode.withGpus(gpus);
        return node.with(
                node.gpus().stream()
                        .map(gpu -> gpu.with(GpuMetric.XID, 62).with(GpuMetric.XID_COUNT, count))
                        .toList(),
                null);
    }

    /** The errors that another console reports during these heartbeats. */
    private List<Problem> errors(NodeState state) {
        for (int i = 0; i < ALL_PARTS; i++) {
            Payload sent =
                    encoder.encode(state, NOW.toEpochMilli(), ++heartbeat).open();
            log = log.after(new Observation("a", MemberState.ONLINE, null, false, receive(sent), NOW));
        }
        return log.current()
                .filter(problem -> problem.kind() == ProblemKind.DRIVER_ERROR)
                .toList();
    }

    private NodeState receive(Payload sent) {
        Member member = new Member(
                new NodeId("a"),
                "a",
                MemberState.ONLINE,
                "",
                Format.OPEN,
                InetAddress.getLoopbackAddress(),
                OptionalLong.empty(),
                1,
                NOW.getEpochSecond(),
                0,
                Payload.NONE,
                sent,
                Optional.empty());
        assertThat(decoder.accepts(sent)).isTrue();
        return ((Accepted) decoder.decode(member)).state();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 4, 8, 16})
    void onlyErrorsAfterTheStartOfTheConsoleAreNew(int gpus) {
        assertThat(errors(withErrors(gpus, 1))).isEmpty();
        assertThat(errors(withErrors(gpus, 2))).hasSize(gpus);
    }
}
