package org.corelink.node.wire;

import java.util.ArrayList;
import java.util.List;
import org.corelink.gossip.GossipCounters;
import org.corelink.gossip.MessageType;
import org.corelink.gossip.Mode;
import org.corelink.gossip.Payload;
import org.corelink.gossip.Publication;
import org.corelink.node.NodeState;
import org.corelink.node.wire.WireField.PayloadKind;
import org.corelink.node.wire.WireField.PublishedState;

/**
 * Encodes the states of one node. Fields that have no room in the payloads follow as a supplement, in parts: one with each
 * heartbeat. For one thread.
 */
public final class StateEncoder {
    /** Kept free for a part: with less, a supplement takes minutes. */
    private static final int ROOM = 90;

    /** The utilisation of 16 GPUs is more important than the ends of long texts. */
    private static final int ROOM_BESIDE_TEXTS = ROOM + 60;

    /** Key and length of a part. */
    private static final int CBOR_NAME = 5;

    private final Mode mode;
    private final SupplementSender open = new SupplementSender();
    private final SupplementSender sealed = new SupplementSender();

    /** For a node that speaks the formats of {@code mode}. */
    public StateEncoder(Mode mode) {
        this.mode = mode;
    }

    /** Number of heartbeats that a node has sent. */
    public static long heartbeats(GossipCounters counters) {
        return counters.sent().getOrDefault(MessageType.HEARTBEAT, 0L);
    }

    /**
     * What the node publishes.
     *
     * @param epochMillis the wall clock now
     * @param heartbeats the number of {@link #heartbeats}
     */
    public Publication encode(NodeState state, long epochMillis, long heartbeats) {
        PublishedState published = new PublishedState(StateBounds.fit(state), epochMillis);
        open.onHeartbeats(heartbeats);
        sealed.onHeartbeats(heartbeats);
        if (mode == Mode.OPEN) {
            return Publication.open(write(published, PayloadKind.OPEN, List.of(), open));
        }
        return new Publication(
                mode == Mode.SEALED ? Payload.EMPTY : write(published, PayloadKind.OPEN, List.of(), open),
                StateWriter.write(published, PayloadKind.INVENTORY),
                write(published, PayloadKind.READING, missing(published, PayloadKind.INVENTORY), sealed));
    }

    /** A payload with a part of the supplement, if there are fields without room, here or {@code elsewhere}. */
    private static Payload write(
            PublishedState published, PayloadKind kind, List<WireField<?>> elsewhere, SupplementSender sender) {
        if (elsewhere.isEmpty() && missing(published, kind).isEmpty()) {
            return StateWriter.write(published, kind);
        }
        PublishedState cut = StateWriter.cut(published, kind, kind.maxBytes() - ROOM_BESIDE_TEXTS);
        List<WireField<?>> fitting = StateWriter.fitting(cut, kind, kind.maxBytes() - ROOM);
        List<WireField<?>> missing = missing(published, cut, kind, fitting);
        missing.addAll(elsewhere);
        int room = kind.maxBytes() - StateWriter.bytes(cut, kind, fitting).length;
        Payload part = sender.next(supplement(published, kind.supplement(), missing), bytesIn(room, kind));
        return Payload.of(StateWriter.bytes(cut.with(part), kind, fitting));
    }

    /** How long a part can be, beside its name. In JSON, it is Base64. */
    private static int bytesIn(int room, PayloadKind kind) {
        return kind == PayloadKind.OPEN ? (room - ",\"part\":\"\"".length()) / 4 * 3 : room - CBOR_NAME;
    }

    private static List<WireField<?>> missing(PublishedState published, PayloadKind kind) {
        PublishedState cut = StateWriter.cut(published, kind, kind.maxBytes());
        return missing(published, cut, kind, StateWriter.fitting(cut, kind, kind.maxBytes()));
    }

    /** The fields that do not fit, and those with a shortened text. */
    private static List<WireField<?>> missing(
            PublishedState published, PublishedState cut, PayloadKind kind, List<WireField<?>> fitting) {
        List<WireField<?>> missing = new ArrayList<>(kind.whereItFits());
        missing.removeAll(fitting);
        if (!cut.equals(published)) {
            kind.supplement().whereItFits().stream()
                    .filter(StateWriter.CUT::contains)
                    .forEach(missing::add);
        }
        return missing;
    }

    private static byte[] supplement(PublishedState published, PayloadKind kind, List<WireField<?>> fields) {
        byte[] supplement = StateWriter.bytes(published, kind, fields);
        return supplement.length <= kind.maxBytes()
                ? supplement
                : supplement(published, kind, fields.subList(0, fields.size() - 1));
    }
}
