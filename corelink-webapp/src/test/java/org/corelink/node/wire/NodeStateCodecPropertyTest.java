package org.corelink.node.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.domains.Domain;
import net.jqwik.api.domains.DomainContext;
import org.corelink.gossip.Mode;
import org.corelink.gossip.Payload;
import org.corelink.gossip.Publication;
import org.corelink.node.NodeState;
import org.corelink.node.wire.NodeStateCodec.DecodedState;
import org.corelink.node.wire.PayloadParser.InvalidPayloadException;
import org.corelink.node.wire.WireField.GpuColumn;
import org.corelink.node.wire.WireField.NodeField;
import org.corelink.node.wire.WireField.PayloadKind;
import org.corelink.node.wire.WireField.PublishedState;
import org.corelink.node.wire.WireField.StateDraft;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/** Rules for every state, and for any received bytes. */
public class NodeStateCodecPropertyTest {
    private static final long NOW = 1_795_442_639_100L;

    @Property
    @Domain(NodeStates.class)
    void smallPayloadIsCompleteInBothFormats(@ForAll NodeState state) {
        PublishedState published = new PublishedState(state, NOW);
        Publication said = NodeStateCodec.encode(Mode.MIXED, state, NOW);
        if (carriesAll(said.open(), published, PayloadKind.OPEN)) {
            assertThat(decoded(said.open(), Payload.NONE)).isEqualTo(NodeStates.withoutProcesses(state));
        }
        if (carriesAll(said.inventory(), published, PayloadKind.INVENTORY)
                && carriesAll(said.reading(), published, PayloadKind.READING)) {
            assertThat(decoded(said.reading(), said.inventory())).isEqualTo(state);
        }
    }

    @Property
    @Domain(NodeStates.class)
    void aFieldIsLeftOutOnlyIfItDoesNotFitBesideWhatIsMoreImportant(@ForAll NodeState state) {
        PublishedState published = new PublishedState(state, NOW);
        Publication said = NodeStateCodec.encode(Mode.MIXED, state, NOW);
        check(said.open(), published, PayloadKind.OPEN);
        check(said.inventory(), published, PayloadKind.INVENTORY);
        check(said.reading(), published, PayloadKind.READING);
    }

    private static void check(Payload payload, PublishedState published, PayloadKind kind) {
        assertThat(payload.length()).isLessThanOrEqualTo(kind.maxBytes());
        PublishedState cut = StateWriter.cut(published, kind, kind.maxBytes());
        List<WireField<?>> carried = carried(payload, kind);
        List<WireField<?>> before = new ArrayList<>();
        for (WireField<?> field : known(published, kind)) {
            before.add(field);
            if (!carried.contains(field)) {
                assertThat(StateWriter.bytes(cut, kind, before))
                        .as("with %s, and what is more important", field.name())
                        .hasSizeGreaterThan(kind.maxBytes());
                before.remove(field);
            }
        }
        assertThat(payload.toByteArray()).isEqualTo(StateWriter.bytes(cut, kind, before));
        assertThat(cut.state()).as("texts").isEqualTo(headFits(published, kind) ? published.state() : cut.state());
    }

    private static boolean headFits(PublishedState published, PayloadKind kind) {
        return StateWriter.bytes(published, kind, List.of()).length <= kind.maxBytes();
    }

    @Property
    @Domain(NodeStates.class)
    void decodedStateIsEncodedUnchanged(@ForAll NodeState state) {
        Publication said = NodeStateCodec.encode(Mode.MIXED, state, NOW);
        NodeState open = decoded(said.open(), Payload.NONE);
        assertThat(decoded(NodeStateCodec.encode(Mode.OPEN, open, NOW).open(), Payload.NONE))
                .isEqualTo(open);
        NodeState sealed = decoded(said.reading(), said.inventory());
        Publication again = NodeStateCodec.encode(Mode.SEALED, sealed, NOW);
        assertThat(decoded(again.reading(), again.inventory())).isEqualTo(sealed);
    }

    @Property
    @Domain(NodeStates.class)
    @Domain(DomainContext.Global.class)
    void damagedPayloadsAreReadOrRefusedButNeverThrow(
            @ForAll NodeState state, @ForAll byte damage, @ForAll int place, @ForAll int kind) {
        Payload whole = payloads(state).get(Math.floorMod(kind, 3));
        byte[] bytes = whole.toByteArray();
        bytes[Math.floorMod(place, bytes.length)] = damage;
        readOrRefuse(Payload.of(bytes));
        bytes = whole.toByteArray();
        bytes[Math.floorMod(place, bytes.length)] ^= (byte) (1 << Math.floorMod(damage, 8));
        readOrRefuse(Payload.of(bytes));
    }

    @Property(tries = 50)
    @Domain(NodeStates.class)
    void everyTruncationIsRefused(@ForAll NodeState state) {
        List<Payload> payloads = payloads(state);
        for (Payload payload : payloads) {
            for (int length = 0; length < payload.length(); length++) {
                Payload cut = Payload.of(Arrays.copyOf(payload.toByteArray(), length));
                assertThat(NodeStateCodec.CHECK.accepts(cut)).isFalse();
                assertThat(NodeStateCodec.CHECK.acceptsInventory(cut)).isFalse();
            }
        }
    }

    @Property(tries = 20_000)
    void anyBytesAreReadOrRefusedButNeverThrow(@ForAll byte[] bytes) {
        readOrRefuse(Payload.of(Arrays.copyOf(bytes, Math.min(bytes.length, Payload.MAX_RECEIVED_BYTES))));
    }

    @Property(tries = 20_000)
    void anyBytesInAMapOfCborAreReadOrRefusedButNeverThrow(@ForAll byte[] bytes) {
        byte[] map = new byte[Math.min(bytes.length, 1_000) + 2];
        map[0] = (byte) 0xBF;
        System.arraycopy(bytes, 0, map, 1, map.length - 2);
        map[map.length - 1] = (byte) 0xFF;
        readOrRefuse(Payload.of(map));
    }

    /** False, true, null, undefined, a number and empty bytes, as the value of each key, and in a list. */
    @Example
    void valuesOfAnyTypeAreReadOrRefusedButNeverThrow() {
        for (int key = 0; key <= 0xFF; key++) {
            for (int value : new int[] {0xF4, 0xF5, 0xF6, 0xF7, 0x01, 0x40}) {
                readOrRefuse(Payload.of(new byte[] {(byte) 0xA2, 0, 1, 0x18, (byte) key, (byte) value}));
                readOrRefuse(Payload.of(new byte[] {(byte) 0xA2, 0, 1, 0x18, (byte) key, (byte) 0x81, (byte) value}));
            }
        }
    }

    private static List<Payload> payloads(NodeState state) {
        Publication said = NodeStateCodec.encode(Mode.MIXED, state, NOW);
        return List.of(said.open(), said.inventory(), said.reading());
    }

    /** An accepted state is within every bound, so it can be published again. */
    private static void readOrRefuse(Payload payload) {
        if (NodeStateCodec.CHECK.accepts(payload)) {
            NodeStateCodec.encode(Mode.MIXED, decoded(payload, Payload.NONE), NOW);
        }
        NodeStateCodec.CHECK.acceptsInventory(payload);
    }

    public static NodeState decoded(Payload reading, Payload inventory) {
        return switch (NodeStateCodec.decode(reading, inventory, NOW)) {
            case DecodedState.Accepted(NodeState state) -> state;
            case DecodedState.Rejected(String reason) ->
                throw new AssertionError(reason + ": " + new String(reading.toByteArray(), UTF_8));
        };
    }

    private static boolean carriesAll(Payload payload, PublishedState published, PayloadKind kind) {
        return payload.length() == StateWriter.bytes(published, kind, kind.whereItFits()).length;
    }

    /** The fields that a state without any limit would carry, the most important first. */
    private static List<WireField<?>> known(PublishedState published, PayloadKind kind) {
        return kind.whereItFits().stream()
                .filter(field -> isKnown(field, published))
                .toList();
    }

    private static boolean isKnown(WireField<?> field, PublishedState published) {
        StringWriter out = new StringWriter();
        try (JsonGenerator json = new JsonFactory().createGenerator(ObjectWriteContext.empty(), out)) {
            json.writeStartObject();
            field.write(published, WireField.FieldNames.OPEN, json);
            json.writeEndObject();
        }
        return out.toString().length() > 2;
    }

    private static List<WireField<?>> carried(Payload payload, PayloadKind kind) {
        try {
            StateDraft draft = StateReader.read(payload.toByteArray(), kind);
            return kind.whereItFits().stream()
                    .filter(field -> switch (field) {
                        case NodeField<?> node -> node.in(draft) != null;
                        case GpuColumn<?> column ->
                            draft.gpus().stream().anyMatch(gpu -> draft.value(column, gpu) != null);
                    })
                    .toList();
        } catch (InvalidPayloadException e) {
            throw new AssertionError(e.reason(), e);
        }
    }
}
