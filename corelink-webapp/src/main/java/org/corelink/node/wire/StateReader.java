package org.corelink.node.wire;

import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.corelink.node.GossipReading;
import org.corelink.node.HostReading;
import org.corelink.node.NodeMetric;
import org.corelink.node.NodeState;
import org.corelink.node.ReadingAges;
import org.corelink.node.Section.Sections;
import org.corelink.node.alert.AlertReading;
import org.corelink.node.gpu.Availability;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuInventory.GpuIdentity;
import org.corelink.node.gpu.GpuInventory.MigPartition;
import org.corelink.node.gpu.GpuInventory.PowerLimits;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.gpu.PcieLink.PcieLinks;
import org.corelink.node.gpu.ThrottleReason;
import org.corelink.node.reservation.ReservationReading;
import org.corelink.node.system.SystemReading;
import org.corelink.node.usage.HoursReading;
import org.corelink.node.wire.PayloadParser.InvalidPayloadException;
import org.corelink.node.wire.StateWriter.StateField;
import org.corelink.node.wire.WireField.PayloadKind;
import org.corelink.node.wire.WireField.StateDraft;
import org.corelink.shared.JsonFactories;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.dataformat.cbor.CBORFactory;

/** Reads one payload. Whatever breaks a rule refuses the whole of it. */
final class StateReader {
    private static final StreamReadConstraints LIMITS =
            StreamReadConstraints.builder().maxNestingDepth(16).build();

    private static final TokenStreamFactory JSON = JsonFactories.strict(LIMITS);

    private static final TokenStreamFactory CBOR = CBORFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .disable(TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
            .disable(TokenStreamFactory.Feature.INTERN_PROPERTY_NAMES)
            .streamReadConstraints(LIMITS)
            .build();

    private static final Set<String> REQUIRED = Set.of(
            StateField.GPUS,
            StateField.NET_KBPS,
            StateField.LINK_SPEED,
            StateField.LINK_SPEED_MAX,
            StateField.NTP_DRIFT);

    private final PayloadParser parser;
    private final PayloadKind kind;
    private final StateDraft draft = new StateDraft();
    private final Set<String> seen = new HashSet<>();

    private StateReader(JsonParser parser, PayloadKind kind) {
        this.parser = new PayloadParser(parser);
        this.kind = kind;
    }

    /**
     * Reads the fields of one payload.
     *
     * @throws InvalidPayloadException if it breaks a rule
     */
    static StateDraft read(byte[] bytes, PayloadKind kind) throws InvalidPayloadException {
        boolean open = kind == PayloadKind.OPEN;
        try (JsonParser parser = (open ? JSON : CBOR).createParser(ObjectReadContext.empty(), bytes)) {
            return new StateReader(parser, kind).read();
        } catch (JacksonException e) {
            throw new InvalidPayloadException(
                    open
                            ? "not one well-formed JSON object, or a number too large"
                            : "not one well-formed CBOR map, or a number too large");
        }
    }

    private StateDraft read() throws InvalidPayloadException {
        parser.next();
        parser.object(kind == PayloadKind.OPEN ? this::readOpenField : this::readSealedField);
        parser.end();
        if (kind == PayloadKind.OPEN) {
            for (String field : REQUIRED) {
                InvalidPayloadException.unless(seen.contains(field), field + " is missing");
            }
        } else {
            InvalidPayloadException.unless(
                    seen.contains(Integer.toString(StateField.FORMAT_KEY)), "the version of the format is missing");
        }
        draft.check();
        return draft;
    }

    private void readOpenField(String name) throws InvalidPayloadException {
        seen.add(name);
        switch (name) {
            case StateField.GPUS -> readGpus();
            case StateField.NET_KBPS -> draft.put(NodeFields.KBPS, parser.number(name, 0, StateBounds.MAX_KBPS));
            case StateField.LINK_SPEED -> NodeFields.LINK.read(parser, draft);
            case StateField.LINK_SPEED_MAX -> NodeFields.LINK_BEST.read(parser, draft);
            case StateField.NTP_DRIFT -> readDrift(name);
            case StateField.FORMAT -> readFormat();
            default -> readField(name);
        }
    }

    private void readSealedField(String key) throws InvalidPayloadException {
        seen.add(key);
        if (key.equals(Integer.toString(StateField.FORMAT_KEY))) {
            readFormat();
        } else if (key.equals(Integer.toString(StateField.GPUS_KEY))) {
            readIndexes();
        } else {
            readField(key);
        }
    }

    private void readField(String name) throws InvalidPayloadException {
        WireField<?> field = kind.field(name);
        if (field == null) {
            parser.skip();
            draft.ignoreField();
        } else {
            field.read(parser, draft);
        }
    }

    /** Known fields keep their meaning in all versions, so that nothing depends on it but the range. */
    private void readFormat() throws InvalidPayloadException {
        parser.integer("format", 1, StateBounds.MAX_FORMAT);
    }

    private void readDrift(String name) throws InvalidPayloadException {
        if (!parser.isNull()) {
            double most = StateBounds.MAX_DRIFT_SECONDS;
            draft.put(NodeFields.DRIFT, parser.number(name, -most, most));
        }
    }

    private void readIndexes() throws InvalidPayloadException {
        List<Integer> indexes = new ArrayList<>();
        parser.array(
                "the list of GPUs", () -> add(indexes, (int) parser.integer("index", 0, StateBounds.MAX_GPU_INDEX)));
        draft.putGpus(indexes);
    }

    private static void add(List<Integer> indexes, int index) throws InvalidPayloadException {
        InvalidPayloadException.unless(indexes.size() < StateBounds.MAX_GPUS, "more than 16 GPUs");
        InvalidPayloadException.unless(!indexes.contains(index), "two GPUs with one id");
        indexes.add(index);
    }

    /** The GPUs as 0.01.x has them. */
    private void readGpus() throws InvalidPayloadException {
        List<Integer> indexes = new ArrayList<>();
        List<@Nullable String> models = new ArrayList<>();
        List<@Nullable PcieLink> limits = new ArrayList<>();
        parser.array(StateField.GPUS, () -> {
            OldGpu gpu = new OldGpu();
            parser.object(gpu::read);
            gpu.check();
            add(indexes, gpu.index);
            models.add(gpu.model);
            limits.add(gpu.limit);
        });
        draft.putGpus(indexes);
        draft.put(GpuFields.MODEL, models);
        draft.put(GpuFields.BOTTLENECK, limits);
    }

    /** One of these GPUs as it comes in. */
    private final class OldGpu {
        private static final int NONE = -1;

        private int index = NONE;
        private @Nullable String model;
        private @Nullable PcieLink limit;

        void read(String field) throws InvalidPayloadException {
            switch (field) {
                case StateField.GPU_ID -> index = (int) parser.integer(field, 0, StateBounds.MAX_GPU_INDEX);
                case StateField.GPU_MODEL -> model = parser.text(field, StateBounds.MAX_MODEL_LENGTH);
                case StateField.GPU_LIMIT ->
                    limit = GpuFields.linkOfLimit(parser.text(field, StateBounds.MAX_MODEL_LENGTH));
                default -> parser.skip();
            }
        }

        void check() throws InvalidPayloadException {
            InvalidPayloadException.unless(
                    index != NONE && model != null && limit != null, "a GPU lacks id, model or limit");
        }
    }

    /**
     * Combines the payloads of a node. The reading lists the GPUs. The inventory describes them, and may be older or newer
     * than the reading.
     *
     * @param inventory in the open format the same as the reading
     * @param reading the newest
     * @param heartbeatMillis the sender's wall clock at the heartbeat that brought the reading
     */
    record StateAssembly(StateDraft inventory, StateDraft reading, long heartbeatMillis) {
        /** A heartbeat repeats a state for some seconds. Beyond this, the sender's clock has jumped in between. */
        private static final long MAX_REPEATED_MILLIS = 60_000;

        private static final int MILLIS_PER_TENTH = 100;

        NodeState state() {
            List<Integer> indexes = reading.gpus().stream().sorted().toList();
            HostReading host = host();
            Double uptime = host.system().value(NodeMetric.UPTIME);
            return new NodeState(
                    or(NodeFields.VERSION.in(inventory), ""),
                    or(NodeFields.SIMULATED.in(inventory), false),
                    indexes.stream().map(this::gpu).toList(),
                    // The supplement only completes its text.
                    reading.own(NodeFields.GPU_PROBLEM) == null ? null : NodeFields.GPU_PROBLEM.in(reading),
                    or(NodeFields.LINK.in(reading), 0),
                    or(NodeFields.LINK_BEST.in(reading), 0),
                    NodeFields.DRIFT.in(reading),
                    or(NodeFields.KBPS.in(reading), 0.0),
                    uptime == null ? null : (Long) uptime.longValue(),
                    host);
        }

        private HostReading host() {
            return new HostReading(
                    or(NodeFields.LINKS.in(inventory), List.of()),
                    or(NodeFields.CLOCK_SOURCE.in(reading), ""),
                    new SystemReading(
                            MetricFields.in(reading),
                            NodeFields.KERNEL.in(inventory),
                            NodeFields.BOOT_ID.in(inventory),
                            or(LabelField.LABELS.in(inventory), List.of()),
                            MachineFields.in(inventory)),
                    origin(),
                    ages(),
                    new GossipReading(
                            NodeFields.MISSED.in(reading),
                            or(NodeFields.MISSES_ALL.in(reading), false),
                            or(NodeFields.ID_COPIED.in(reading), false),
                            or(reading.own(NodeFields.SUSPENDING), false)),
                    inventory == reading
                            ? reading.unknownFields()
                            : inventory.unknownFields() + reading.unknownFields(),
                    UsageField.USAGE.in(reading),
                    new ReservationReading(
                            ReservationFields.in(inventory),
                            ReservationFields.QUESTION.in(reading),
                            or(ReservationFields.REPLIES.in(reading), List.of())),
                    alerts(),
                    new HoursReading(
                            HoursFields.HOURS.in(reading),
                            HoursFields.ENERGY.in(reading),
                            or(HoursFields.LABELLED.in(inventory), List.of()),
                            or(HoursFields.PRICES.in(inventory), List.of())),
                    or(FailureField.FAILURES.in(reading), List.of()),
                    or(SectionField.SECTIONS.in(reading), Sections.NONE),
                    NodeFields.PART.in(reading) != null && reading.supplement() == null);
        }

        private AlertReading alerts() {
            AlertReading sent = or(AlertFields.MESSAGES.in(reading), AlertReading.NONE);
            Long end = AlertFields.CERTIFICATE.in(inventory);
            return new AlertReading(end == null ? null : Instant.ofEpochSecond(end), sent.copy(), sent.records());
        }

        private GpuSample.Origin origin() {
            GpuSample.Origin source = or(NodeFields.GPU_SOURCE.in(inventory), GpuSample.Origin.UNKNOWN);
            return new GpuSample.Origin(
                    source.source(),
                    source.reason(),
                    NodeFields.GPU_ERROR.in(reading),
                    or(reading.own(NodeFields.DETACHED_GPUS), 0));
        }

        /** The state may have been repeated by many heartbeats. Both times are of one clock, the sender's. */
        private ReadingAges ages() {
            ReadingAges ages = or(NodeFields.AGES.in(reading), ReadingAges.UNKNOWN);
            Long at = NodeFields.AT.in(reading);
            long repeated = at == null ? 0 : heartbeatMillis - at * MILLIS_PER_TENTH;
            return repeated > 0 && repeated <= MAX_REPEATED_MILLIS ? ages.later(repeated) : ages;
        }

        private Gpu gpu(int index) {
            Gpu gpu = new Gpu(what(index), readingOf(index), condition(index));
            Long bits = NodeFields.FREE.in(reading);
            if (bits == null) {
                return gpu;
            }
            boolean isFree = (bits >> reading.gpus().indexOf(index) & 1) != 0;
            Availability reasons = reading.value(GpuFields.NOT_FREE, index);
            return isFree || reasons == null ? gpu.withFree(isFree) : gpu.with(reasons);
        }

        private GpuInventory what(int index) {
            StateDraft from = inventory;
            return new GpuInventory(
                    index,
                    or(from.value(GpuFields.MODEL, index), GpuInventory.UNKNOWN_MODEL),
                    new GpuIdentity(
                            from.value(GpuFields.BUS_ID, index),
                            from.value(GpuFields.UUID, index),
                            from.value(GpuFields.SERIAL, index),
                            from.value(GpuFields.VBIOS, index),
                            from.value(GpuFields.DRIVER, index),
                            from.value(GpuFields.CUDA, index)),
                    from.value(GpuFields.BOARD_MEMORY, index),
                    or(from.value(GpuFields.POWER_LIMITS, index), PowerLimits.UNKNOWN),
                    pcie(index),
                    new MigPartition(
                            from.value(GpuFields.MIG, index), or(reading.value(GpuFields.MIG_PARTS, index), List.of())),
                    from.value(GpuFields.COMPUTE_MODE, index),
                    from.value(GpuFields.NV_LINKS, index));
        }

        private PcieLinks pcie(int index) {
            return new PcieLinks(
                    or(reading.value(GpuFields.PCIE_NOW, index), PcieLink.UNKNOWN),
                    or(inventory.value(GpuFields.PCIE_CARD, index), PcieLink.UNKNOWN),
                    or(inventory.value(GpuFields.PCIE_SLOT, index), PcieLink.UNKNOWN),
                    or(inventory.value(GpuFields.BOTTLENECK, index), PcieLink.UNKNOWN));
        }

        private GpuReading readingOf(int index) {
            Map<GpuMetric, Integer> values = new EnumMap<>(GpuMetric.class);
            for (GpuMetric metric : GpuMetric.values()) {
                Integer value = reading.value(GpuFields.of(metric), index);
                if (value != null) {
                    values.put(metric, value);
                }
            }
            Long mask = reading.value(GpuFields.THROTTLE, index);
            Set<ThrottleReason> reasons = mask == null ? null : ThrottleReason.ofMask(mask);
            return new GpuReading(values, reasons, ProcessFields.in(reading, index));
        }

        private GpuCondition condition(int index) {
            GpuCondition.State state = reading.value(GpuFields.STATE, index);
            return new GpuCondition(or(state, GpuCondition.State.WORKING), reading.value(GpuFields.REASON, index));
        }

        private static <T> T or(@Nullable T value, T unknown) {
            return Objects.requireNonNullElse(value, unknown);
        }
    }
}
