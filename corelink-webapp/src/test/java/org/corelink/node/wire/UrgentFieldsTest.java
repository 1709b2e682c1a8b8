package org.corelink.node.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.corelink.gossip.Mode;
import org.corelink.gossip.Publication;
import org.corelink.node.HostReading;
import org.corelink.node.NodeState;
import org.corelink.node.wire.NodeStateCodec.DecodedState;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Facts that must be in the very heartbeat that they explain, however full it is. */
class UrgentFieldsTest {
    private static final long NOW = 1_795_442_639_100L;

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 16})
    void suspendAndDetachedGpusNeedNoSupplement(int gpus) {
        NodeState node = DataCentreNode.withGpus(gpus);
        HostReading host = node.host();
        NodeState state = node.withHost(
                HostReading.of(host.links(), "", host.system(), host.gpuSource().withDetachedGpus(2), host.ages())
                        .with(host.gossip().beforeSuspend()));
        Publication sent = new StateEncoder(Mode.MIXED).encode(state, NOW, 1);
        for (DecodedState decoded : List.of(
                NodeStateCodec.decode(sent.open(), sent.open(), NOW),
                NodeStateCodec.decode(sent.reading(), sent.inventory(), NOW))) {
            HostReading received = ((DecodedState.Accepted) decoded).state().host();
            assertThat(received.gossip().suspending()).isTrue();
            assertThat(received.gpuSource().detachedGpus()).isEqualTo(2);
        }
    }
}
