package org.corelink.node.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.corelink.cluster.simulation.SimulatedNode;
import org.corelink.gossip.Format;
import org.corelink.gossip.Member;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.Mode;
import org.corelink.gossip.NodeId;
import org.corelink.gossip.Payload;
import org.corelink.gossip.Publication;
import org.corelink.node.NodeState;
import org.corelink.node.wire.NodeStateCodec.DecodedState;
import org.corelink.node.wire.NodeStateCodec.StateDecoder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class StateDecoderTest {
    private static final NodeState STATE = SimulatedNode.of(7, 1).state("0.02.0", 1.5);

    private final StateDecoder decoder = new StateDecoder();

    private static Member member(Payload inventory, Payload reading) {
        return new Member(
                new NodeId("a"),
                "a",
                MemberState.ONLINE,
                "",
                Format.OPEN,
                InetAddress.getLoopbackAddress(),
                OptionalLong.empty(),
                1,
                1_795_000_000,
                0,
                inventory,
                reading,
                Optional.empty());
    }

    @ParameterizedTest
    @EnumSource(names = {"OPEN", "SEALED"})
    void acceptedPayloadDecodesLikeAFreshOne(Mode mode) {
        Publication said = NodeStateCodec.encode(mode, STATE, 1_795_000_000_000L);
        Member member = member(said.inventory(), mode == Mode.OPEN ? said.open() : said.reading());
        DecodedState fresh = decoder.decode(member);
        assertThat(decoder.accepts(member.reading())).isTrue();
        assertThat(decoder.waiting()).isOne();
        assertThat(decoder.decode(member)).isEqualTo(fresh).isInstanceOf(DecodedState.Accepted.class);
        assertThat(decoder.waiting()).isZero();
        assertThat(decoder.decode(member)).isEqualTo(fresh);
    }

    @Test
    void newInventoryReplacesThePreviousOne() {
        Publication before = NodeStateCodec.encode(Mode.SEALED, STATE, 0);
        Publication after =
                NodeStateCodec.encode(Mode.SEALED, SimulatedNode.of(7, 1).state("0.03.0", 1.5), 0);
        DecodedState first = decoder.decode(member(before.inventory(), before.reading()));
        assertThat(decoder.decode(member(after.inventory(), before.reading()))).isNotEqualTo(first);
        assertThat(decoder.decode(member(before.inventory(), before.reading()))).isEqualTo(first);
    }

    @Test
    void unreadableInputIsRefusedAndNotKept() {
        for (String wrong : List.of("", "{", "{\"gpus\":7}", "no")) {
            Payload payload = Payload.of(wrong.getBytes(StandardCharsets.UTF_8));
            assertThat(decoder.accepts(payload)).as(wrong).isEqualTo(NodeStateCodec.CHECK.accepts(payload));
            assertThat(decoder.accepts(payload)).as(wrong).isFalse();
        }
        assertThat(decoder.waiting()).isZero();
    }

    @Test
    void unusedDraftsAreDropped() {
        byte[] said = NodeStateCodec.encode(Mode.OPEN, STATE, 0).open().toByteArray();
        for (int i = 0; i < 3 * StateDecoder.MOST; i++) {
            assertThat(decoder.accepts(Payload.of(said))).isTrue();
            assertThat(decoder.waiting()).isLessThanOrEqualTo(StateDecoder.MOST);
        }
    }
}
