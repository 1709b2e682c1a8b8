package org.corelink.node.wire;

import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.corelink.gossip.Payload;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.wire.WireField.FieldNames;
import org.corelink.node.wire.WireField.PayloadKind;
import org.corelink.node.wire.WireField.PublishedState;
import org.corelink.shared.JsonFactories;
import org.corelink.shared.PrintableText;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.dataformat.cbor.CBORFactory;

/** Writes a state that keeps its {@link StateBounds} as one of its payloads. */
final class StateWriter {
    private static final TokenStreamFactory JSON = JsonFactories.PLAIN;
    private static final TokenStreamFactory CBOR = new CBORFactory();

    /** Fields whose texts can be cut. */
    static final Set<WireField<?>> CUT =
            Set.of(NodeFields.GPU_PROBLEM, GpuFields.MODEL, ReservationFields.RESERVATIONS);

    private StateWriter() {}

    /**
     * The payload: all mandatory fields, then optional fields by importance as long as they fit. Texts are shortened
     * only if the mandatory fields alone are too long.
     */
    static Payload write(PublishedState published, PayloadKind kind) {
        PublishedState cut = cut(published, kind, kind.maxBytes());
        return Payload.of(bytes(cut, kind, fitting(cut, kind, kind.maxBytes())));
    }

    /** The state with its texts cut until the mandatory fields have at most so many bytes. */
    static PublishedState cut(PublishedState published, PayloadKind kind, int maxBytes) {
        return new PublishedState(TextCut.cut(published, kind, maxBytes), published.epochMillis());
    }

    /** The optional fields that fit beside the mandatory ones, the most important first. */
    static List<WireField<?>> fitting(PublishedState published, PayloadKind kind, int maxBytes) {
        List<Integer> ends = new ArrayList<>();
        int all = bytes(published, kind, kind.whereItFits(), ends).length;
        int length = ends.getFirst() + all - ends.getLast();
        List<WireField<?>> fitting = new ArrayList<>();
        for (int i = 1; i < ends.size(); i++) {
            int more = ends.get(i) - ends.get(i - 1);
            if (length + more <= maxBytes) {
                fitting.add(kind.whereItFits().get(i - 1));
                length += more;
            }
        }
        return fitting;
    }

    /** The mandatory fields and the given fields, regardless of length. */
    static byte[] bytes(PublishedState published, PayloadKind kind, List<WireField<?>> fields) {
        return bytes(published, kind, fields, new ArrayList<>());
    }

    private static byte[] bytes(
            PublishedState published, PayloadKind kind, List<WireField<?>> fields, List<Integer> ends) {
        ByteArrayOutputStream out = new ByteArrayOutputStream(2 * kind.maxBytes());
        boolean open = kind == PayloadKind.OPEN;
        try (JsonGenerator generator = (open ? JSON : CBOR).createGenerator(ObjectWriteContext.empty(), out)) {
            FieldNames names = open ? FieldNames.OPEN : FieldNames.SEALED;
            generator.writeStartObject();
            if (open) {
                writeOldFields(generator, published.state());
            } else {
                writeSealedHead(generator, published.state().gpus());
            }
            kind.always().forEach(field -> field.write(published, names, generator));
            generator.flush();
            ends.add(out.size());
            for (WireField<?> field : fields) {
                field.write(published, names, generator);
                generator.flush();
                ends.add(out.size());
            }
            generator.writeEndObject();
        }
        return out.toByteArray();
    }

    private static void writeOldFields(JsonGenerator json, NodeState state) {
        json.writeArrayPropertyStart(StateField.GPUS);
        for (Gpu gpu : state.gpus()) {
            json.writeStartObject();
            json.writeNumberProperty(StateField.GPU_ID, gpu.index());
            json.writeStringProperty(StateField.GPU_MODEL, gpu.model());
            json.writeStringProperty(StateField.GPU_LIMIT, gpu.bottleneck().toLimit());
            json.writeEndObject();
        }
        json.writeEndArray();
        writeNumber(json, StateField.NET_KBPS, state.corelinkKbps(), StateBounds.KBPS_DECIMALS);
        json.writeNumberProperty(StateField.LINK_SPEED, state.linkMbit());
        json.writeNumberProperty(StateField.LINK_SPEED_MAX, state.linkMaxMbit());
        writeDrift(json, state.clockDriftSeconds());
        json.writeNumberProperty(StateField.FORMAT, StateBounds.FORMAT);
    }

    private static void writeDrift(JsonGenerator json, @Nullable Double seconds) {
        if (seconds == null) {
            json.writeNullProperty(StateField.NTP_DRIFT);
        } else {
            writeNumber(json, StateField.NTP_DRIFT, seconds, StateBounds.DRIFT_DECIMALS);
        }
    }

    private static void writeNumber(JsonGenerator json, String field, double value, int decimals) {
        BigDecimal rounded = BigDecimal.valueOf(value).setScale(decimals, RoundingMode.HALF_EVEN);
        json.writeName(field);
        // Plain digits are shorter than an exponent and read by every parser.
        json.writeRawValue(rounded.stripTrailingZeros().toPlainString());
    }

    private static void writeSealedHead(JsonGenerator cbor, List<Gpu> gpus) {
        cbor.writePropertyId(StateField.FORMAT_KEY);
        cbor.writeNumber(StateBounds.FORMAT);
        cbor.writePropertyId(StateField.GPUS_KEY);
        cbor.writeStartArray(gpus, gpus.size());
        gpus.forEach(gpu -> cbor.writeNumber(gpu.index()));
        cbor.writeEndArray();
    }

    /**
     * How long the texts of a state may be.
     *
     * @param problemLength longest {@link NodeState#gpuProblem}, characters
     * @param modelLength longest model name, characters
     * @param purposeLength longest purpose of a reservation, characters
     * @param reservations most reservations
     */
    record TextCut(int problemLength, int modelLength, int purposeLength, int reservations) {
        private static final int SHORT_PROBLEM_LENGTH = 40;
        private static final int SHORTEST_PROBLEM_LENGTH = 20;

        /** Number of cuts until nothing is left to cut. */
        private static final int LAST = Reservation.MAX_PURPOSE + StateBounds.MAX_MODEL_LENGTH + 1;

        /**
         * First the purposes of reservations are cut, character by character, then the reason, then the names, character by
         * character, at last the reason once more, and jobs beyond the reservations that users can have.
         */
        private static TextCut of(int cuts) {
            if (cuts <= Reservation.MAX_PURPOSE) {
                return new TextCut(
                        StateBounds.MAX_PROBLEM_LENGTH,
                        StateBounds.MAX_MODEL_LENGTH,
                        Reservation.MAX_PURPOSE - cuts,
                        StateBounds.MAX_GPUS);
            }
            return cuts < LAST
                    ? new TextCut(SHORT_PROBLEM_LENGTH, LAST - cuts, 0, StateBounds.MAX_GPUS)
                    : new TextCut(SHORTEST_PROBLEM_LENGTH, 1, 0, Reservation.MOST);
        }

        /**
         * The state, its texts cut until what always travels fits. Each cut makes it shorter, or leaves it as it is: so the
         * first that fits is found by halving. The last always fits: {@link StateBounds} sees to that.
         */
        static NodeState cut(PublishedState published, PayloadKind kind, int maxBytes) {
            if (fits(published.state(), published, kind, maxBytes)) {
                return published.state();
            }
            int tooLong = 0;
            int fitting = LAST;
            while (fitting - tooLong > 1) {
                int middle = (tooLong + fitting) / 2;
                if (fits(of(middle).of(published.state()), published, kind, maxBytes)) {
                    fitting = middle;
                } else {
                    tooLong = middle;
                }
            }
            return of(fitting).of(published.state());
        }

        private static boolean fits(NodeState state, PublishedState published, PayloadKind kind, int maxBytes) {
            byte[] head = StateWriter.bytes(new PublishedState(state, published.epochMillis()), kind, List.of());
            return head.length <= maxBytes;
        }

        private NodeState of(NodeState state) {
            String problem = state.gpuProblem();
            return state.with(state.host().reservations().cut(reservations, purposeLength))
                    .with(
                            state.gpus().stream()
                                    .map(gpu -> gpu.withModel(PrintableText.cut(gpu.model(), modelLength)))
                                    .toList(),
                            problem == null ? null : PrintableText.cut(problem, problemLength));
        }
    }

    /** Names of the fields in an open payload that CoreLink 0.01.x speaks, and the format's version. */
    static final class StateField {
        static final String GPUS = "gpus";
        static final String GPU_ID = "id";
        static final String GPU_MODEL = "model";
        static final String GPU_LIMIT = "limit";
        static final String NET_KBPS = "net_kbps";
        static final String LINK_SPEED = "link_speed";
        static final String LINK_SPEED_MAX = "link_speed_max";
        static final String NTP_DRIFT = "ntp_drift";

        /** Version of the payload's format, in the open format. */
        static final String FORMAT = "f";

        /** The same in the sealed format. */
        static final int FORMAT_KEY = 0;

        /** Indexes of the GPUs in the sealed format. */
        static final int GPUS_KEY = 32;

        private StateField() {}
    }
}
