package org.corelink.gossip.net;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.corelink.gossip.GossipNode;
import org.corelink.gossip.MessageType;
import org.corelink.gossip.Mode;
import org.corelink.gossip.NodeId;
import org.corelink.gossip.Payload;
import org.corelink.gossip.format.Message.Note;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Short texts of the application, which do not wait for a heartbeat. */
@ExtendWith(QuietLog.class)
class NoteTest {
    private static final Payload TEXT = Payload.of("NVRM: Xid 79".getBytes(US_ASCII));

    private final Lan lan = new Lan();
    private final List<Integer> lengths = new ArrayList<>();

    private Lan.Node start(String name, Mode mode) {
        return lan.start(name, mode, mode == Mode.OPEN ? Optional.empty() : Optional.of(Lan.ring(1)));
    }

    @Test
    void noteReachesAllOtherMembersAtOnce() {
        Lan.Node first = start("first", Mode.SEALED);
        Lan.Node second = start("second", Mode.SEALED);
        Lan.Node third = start("third", Mode.MIXED);
        lan.pass(3_000);

        first.agent.send(TEXT);
        lan.pass(20);

        assertThat(second.notes).containsExactly(new Lan.Received(first.identity.id(), TEXT));
        assertThat(third.notes).isEqualTo(second.notes);
        assertThat(first.notes).isEmpty();
    }

    @Test
    void longestNoteHasAtMost200Bytes() {
        Lan.Node first = start("first", Mode.SEALED);
        start("second", Mode.SEALED);
        lan.pass(20_000);
        lan.ear = (from, sent) -> lengths.add(sent.bytes().length);

        first.agent.send(Payload.of(new byte[Note.MAX_BYTES]));
        lan.pass(10);

        assertThat(lengths).contains(200).allMatch(length -> length <= 200);
    }

    @Test
    void directMessageOfTheLargestSizeReachesOnlyItsMember() {
        Lan.Node first = start("first", Mode.SEALED);
        Lan.Node second = start("second", Mode.SEALED);
        Lan.Node third = start("third", Mode.SEALED);
        lan.pass(3_000);
        Payload data = Payload.of(new byte[GossipNode.MAX_DIRECT_BYTES]);

        first.agent.sendTo(second.identity.id(), data);
        first.agent.sendTo(new NodeId("0123456789abcdef"), data);
        lan.pass(20);

        assertThat(second.direct).containsExactly(new Lan.Received(first.identity.id(), data));
        assertThat(third.direct).isEmpty();
        assertThat(first.agent.counters().sent()).containsEntry(MessageType.DIRECT, 1L);
    }

    @Test
    void openNodesSendNone() {
        Lan.Node first = start("first", Mode.OPEN);
        Lan.Node second = start("second", Mode.OPEN);
        lan.pass(3_000);

        first.agent.send(TEXT);
        lan.pass(1_000);

        assertThat(second.notes).isEmpty();
        assertThat(first.agent.counters().sent()).containsEntry(MessageType.NOTE, 0L);
    }
}
