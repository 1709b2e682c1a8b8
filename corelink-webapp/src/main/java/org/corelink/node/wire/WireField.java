package org.corelink.node.wire;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.gossip.Payload;
import org.corelink.gossip.Publication;
import org.corelink.node.NodeMetric;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.wire.PayloadParser.InvalidPayloadException;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/** One field of a payload, the same in both formats but for its name. */
sealed interface WireField<T> {
    /** Its name in the open format. */
    String name();

    /** Its key in the sealed format, never used for anything else. */
    int key();

    /** Where it travels in the sealed format. */
    Home home();

    ValueForm<T> form();

    /** Writes name and value; nothing where the value is unknown. */
    void write(PublishedState published, FieldNames names, JsonGenerator out);

    /** Reads the value that the parser stands on. */
    void read(PayloadParser in, StateDraft draft) throws InvalidPayloadException;

    /** Writes the name of a field. */
    @FunctionalInterface
    interface FieldNames {
        FieldNames OPEN = (out, field) -> out.writeName(field.name());

        FieldNames SEALED = (out, field) -> out.writePropertyId(field.key());

        void write(JsonGenerator out, WireField<?> field);
    }

    /** Reads the value from its source; null if unknown. */
    @FunctionalInterface
    interface Of<S, T> {
        @Nullable
        T get(S source);
    }

    /**
     * A value of the whole node; left out where it is unknown.
     *
     * @param value null where unknown
     */
    record NodeField<T>(String name, int key, Home home, ValueForm<T> form, Of<PublishedState, T> value)
            implements WireField<T> {
        @Override
        public void write(PublishedState published, FieldNames names, JsonGenerator out) {
            T known = value.get(published);
            T fitted = known == null ? null : form.fit().apply(known);
            if (fitted == null) {
                return;
            }
            names.write(out, this);
            form.writer().write(out, fitted);
        }

        @Override
        public void read(PayloadParser in, StateDraft draft) throws InvalidPayloadException {
            draft.put(this, form.reader().read(in, name));
        }

        /** What came; null if nothing did. */
        @Nullable
        T in(StateDraft draft) {
            return draft.value(this);
        }
    }

    /**
     * A value of each GPU: an array with one element a GPU, in the order of the payload's GPUs, null where unknown. If all
     * are the same it has one element; if all are unknown it is left out.
     *
     * @param value null where unknown
     */
    record GpuColumn<T>(String name, int key, Home home, ValueForm<T> form, Of<Gpu, T> value) implements WireField<T> {
        @Override
        public void write(PublishedState published, FieldNames names, JsonGenerator out) {
            List<@Nullable T> values = new ArrayList<>();
            published.state().gpus().forEach(gpu -> values.add(fitted(value.get(gpu))));
            if (values.stream().allMatch(each -> each == null)) {
                return;
            }
            boolean same = new HashSet<>(values).size() == 1;
            List<@Nullable T> cells = same ? values.subList(0, 1) : values;
            names.write(out, this);
            out.writeStartArray(cells, cells.size());
            for (T each : cells) {
                if (each == null) {
                    out.writeNull();
                } else {
                    form.writer().write(out, each);
                }
            }
            out.writeEndArray();
        }

        private @Nullable T fitted(@Nullable T known) {
            return known == null ? null : form.fit().apply(known);
        }

        @Override
        public void read(PayloadParser in, StateDraft draft) throws InvalidPayloadException {
            List<@Nullable T> values = new ArrayList<>();
            in.array(name, () -> {
                InvalidPayloadException.unless(values.size() < StateBounds.MAX_GPUS, name, " has too many elements");
                values.add(in.isNull() ? null : form.reader().read(in, name));
            });
            InvalidPayloadException.unless(!values.isEmpty(), name, " is empty");
            draft.put(this, values);
        }
    }

    /** In which payload of the sealed format a field travels. The open format has but one. */
    enum Home {
        /** For values that seldom change: part of the inventory, which is signed and sent on change. */
        INVENTORY,
        /** With what changes all the time. */
        READING
    }

    /**
     * A state at the moment of its publication.
     *
     * @param state the published values
     * @param epochMillis the sender's wall clock when the state was put together; a heartbeat that repeats the state later
     *     has a later one, and the difference is by how much the values have aged
     * @param part of the supplement; null = none
     */
    record PublishedState(
            NodeState state, long epochMillis, @Nullable Payload part) {
        PublishedState(NodeState state, long epochMillis) {
            this(state, epochMillis, null);
        }

        PublishedState with(@Nullable Payload other) {
            return new PublishedState(state, epochMillis, other);
        }
    }

    /** The fields of one payload as they come in. */
    static final class StateDraft {
        /** The value of each field by its key; of a {@link GpuColumn}, the list of its cells. A map would cost more than all parsing. */
        private final @Nullable Object[] values = new Object[PayloadKind.Fields.BY_KEY.length];

        private List<Integer> gpus = new ArrayList<>();
        private int unknownFields;
        private @Nullable StateDraft supplement;

        <T> void put(NodeField<T> field, T value) {
            values[field.key()] = value;
        }

        <T> void put(GpuColumn<T> column, List<@Nullable T> cells) {
            values[column.key()] = cells;
        }

        /** Indexes of the GPUs, in the order of all columns. */
        void putGpus(List<Integer> indexes) {
            gpus = indexes;
        }

        /** Takes the values from there that are missing here, or cut. */
        void complete(@Nullable StateDraft from) {
            supplement = from;
        }

        @Nullable
        StateDraft supplement() {
            return supplement;
        }

        /** A field that this version does not know. */
        void ignoreField() {
            unknownFields++;
        }

        List<Integer> gpus() {
            return gpus;
        }

        int unknownFields() {
            return unknownFields;
        }

        /** Checks that each column has a single element or an element per GPU. */
        void check() throws InvalidPayloadException {
            for (int key = 0; key < values.length; key++) {
                if (values[key] instanceof List<?> cells
                        && PayloadKind.Fields.BY_KEY[key] instanceof GpuColumn<?> column) {
                    InvalidPayloadException.unless(
                            cells.size() == 1 || cells.size() == gpus.size(),
                            column.name(),
                            " is not one value for each GPU");
                }
            }
        }

        /** The same values, without the supplement. */
        StateDraft copy() {
            StateDraft copy = new StateDraft();
            copy.gpus = gpus;
            System.arraycopy(values, 0, copy.values, 0, values.length);
            return copy;
        }

        /** All values of this draft, and those of another one of the same moment or before that are missing here. */
        StateDraft with(StateDraft other) {
            StateDraft all = copy();
            boolean hasSameGpus = gpus.equals(other.gpus);
            for (int key = 0; key < values.length; key++) {
                if (values[key] == null && other.values[key] != null) {
                    all.values[key] = !hasSameGpus && PayloadKind.Fields.BY_KEY[key] instanceof GpuColumn<?> column
                            ? other.cells(column, gpus)
                            : other.values[key];
                }
            }
            return all;
        }

        private <T> List<@Nullable T> cells(GpuColumn<T> column, List<Integer> indexes) {
            List<@Nullable T> cells = new ArrayList<>();
            indexes.forEach(index -> cells.add(own(column, index)));
            return cells;
        }

        /** Without the fields whose absence has a meaning: each heartbeat has them, if there is something to say. */
        StateDraft lasting() {
            StateDraft lasting = copy();
            PayloadKind.Fields.ALWAYS.forEach(lasting::remove);
            KnownValues.PASSING.forEach(lasting::remove);
            return lasting;
        }

        void remove(WireField<?> field) {
            values[field.key()] = null;
        }

        /** The value of a field; null if it did not come. */
        <T> @Nullable T value(NodeField<T> field) {
            T value = own(field);
            return supplement == null
                    ? value
                    : value == null ? supplement.own(field) : whole(value, supplement.own(field));
        }

        /** The value that this payload itself has. */
        @SuppressWarnings("unchecked") // Only put() puts it there.
        <T> @Nullable T own(NodeField<T> field) {
            return (@Nullable T) values[field.key()];
        }

        /** A text that was cut is the beginning of the whole one. */
        private static <T> T whole(T value, @Nullable T other) {
            return value instanceof String cut && other instanceof String text && text.startsWith(cut) ? other : value;
        }

        /** The value of the GPU with that index; null if it did not come, or there is no such GPU. */
        <T> @Nullable T value(GpuColumn<T> column, int index) {
            T value = own(column, index);
            if (supplement == null || (value == null && has(column, index))) {
                return value;
            }
            T known = supplement.own(column, index);
            return value == null ? known : whole(value, known);
        }

        /** Whether this payload itself has the field, perhaps with an unknown value for this GPU. */
        boolean has(GpuColumn<?> column, int index) {
            return values[column.key()] != null && place(index) >= 0;
        }

        /** The value that this payload itself has. */
        @SuppressWarnings("unchecked") // Only put() puts it there.
        <T> @Nullable T own(GpuColumn<T> column, int index) {
            List<?> cells = (List<?>) values[column.key()];
            int place = cells == null ? -1 : place(index);
            return place < 0 ? null : (@Nullable T) cells.get(cells.size() == 1 ? 0 : place);
        }

        /** The place of a GPU in all columns, which usually is its index; -1 if there is no such GPU. */
        private int place(int index) {
            return index < gpus.size() && gpus.get(index) == index ? index : gpus.indexOf(index);
        }
    }

    /** The payloads and their supplements: which fields each can carry, and which of them are left out if they do not fit. */
    @SuppressWarnings("ImmutableEnumChecker") // The lists are immutable; their functions are lambdas without state.
    enum PayloadKind {
        /** JSON, everything in one. CoreLink 0.01.x would take a second datagram for a second heartbeat. */
        OPEN(Payload.MAX_BYTES, WireField::name, Fields.ALWAYS, Fields::isOpen),
        /** CBOR, what seldom changes. */
        INVENTORY(
                Publication.MAX_INVENTORY_BYTES,
                PayloadKind::key,
                Fields.ALWAYS,
                field -> field.home() == Home.INVENTORY),
        /** CBOR, what changes all the time. */
        READING(Publication.MAX_READING_BYTES, PayloadKind::key, Fields.ALWAYS, field -> field.home() == Home.READING),
        /** CBOR, what has no room in the open format. */
        OPEN_SUPPLEMENT(SupplementSender.MAX_BYTES, PayloadKind::key, List.of(), Fields::isPublic),
        /** CBOR, what has no room in the sealed format. */
        SEALED_SUPPLEMENT(SupplementSender.MAX_BYTES, PayloadKind::key, List.of(), _ -> true);

        private final int maxBytes;
        private final List<WireField<?>> always;
        private final List<WireField<?>> whereItFits;
        private final Map<String, WireField<?>> byName = new HashMap<>();

        PayloadKind(
                int maxBytes,
                Function<WireField<?>, String> name,
                List<WireField<?>> mandatory,
                Predicate<WireField<?>> carried) {
            this.maxBytes = maxBytes;
            always = mandatory.stream().filter(carried).toList();
            whereItFits = Stream.concat(Fields.ALWAYS.stream(), Fields.BY_IMPORTANCE.stream())
                    .filter(carried)
                    .filter(field -> !always.contains(field))
                    .distinct()
                    .toList();
            Stream.of(always, whereItFits).flatMap(List::stream).forEach(field -> byName.put(name.apply(field), field));
        }

        private static String key(WireField<?> field) {
            return Integer.toString(field.key());
        }

        /** Where fields without room go. */
        PayloadKind supplement() {
            return this == OPEN ? OPEN_SUPPLEMENT : SEALED_SUPPLEMENT;
        }

        int maxBytes() {
            return maxBytes;
        }

        /** The fields that always travel, where their values are known. */
        List<WireField<?>> always() {
            return always;
        }

        /** All further fields, the most important first. */
        List<WireField<?>> whereItFits() {
            return whereItFits;
        }

        /** The field of that name, or in the sealed format of the key that is written so; null if this version knows none. */
        @Nullable
        WireField<?> field(String name) {
            return byName.get(name);
        }

        /** Both lists; in a class of their own, since an enum's constructor cannot read the enum's constants. */
        private static final class Fields {
            /** In the open format these stand where CoreLink 0.01.x has them. */
            static final List<WireField<?>> OF_OLD_NODES = List.of(
                    GpuFields.MODEL,
                    GpuFields.BOTTLENECK,
                    NodeFields.KBPS,
                    NodeFields.LINK,
                    NodeFields.LINK_BEST,
                    NodeFields.DRIFT);

            /** Readings about users, and messages that nobody may forge. */
            static final Set<WireField<?>> SEALED_ONLY = Stream.of(
                            ProcessFields.ALL,
                            ReservationFields.ALL,
                            List.of(
                                    AlertFields.MESSAGES,
                                    HoursFields.HOURS,
                                    HoursFields.ENERGY,
                                    HoursFields.LABELLED,
                                    SectionField.SECTIONS,
                                    MetricFields.of(NodeMetric.USERS),
                                    // Folders can have the names of users.
                                    MachineFields.HANGING,
                                    MachineFields.MISSING_SHARES))
                    .flatMap(List::stream)
                    .collect(Collectors.toUnmodifiableSet());

            /** The open format can be read by everybody on the network, so it contains nothing about users. */
            static boolean isPublic(WireField<?> field) {
                return !SEALED_ONLY.contains(field);
            }

            static boolean isOpen(WireField<?> field) {
                return isPublic(field) && !OF_OLD_NODES.contains(field);
            }

            static final List<WireField<?>> ALWAYS = Stream.concat(
                            OF_OLD_NODES.stream(),
                            Stream.of(
                                    NodeFields.VERSION,
                                    NodeFields.SIMULATED,
                                    NodeFields.GPU_PROBLEM,
                                    MetricFields.of(NodeMetric.UPTIME),
                                    NodeFields.DETACHED_GPUS,
                                    NodeFields.SUSPENDING,
                                    NodeFields.FREE,
                                    ReservationFields.RESERVATIONS))
                    .toList();

            /** First what the table of the cluster shows. */
            static final List<WireField<?>> BY_IMPORTANCE = Stream.of(
                            Stream.of(
                                    ReservationFields.QUESTION,
                                    ReservationFields.REPLIES,
                                    AlertFields.MESSAGES,
                                    HoursFields.HOURS,
                                    HoursFields.ENERGY,
                                    HoursFields.LABELLED,
                                    GpuFields.STATE),
                            GpuMetric.MAIN.stream().map(GpuFields::of),
                            Stream.of(
                                    NodeFields.AT,
                                    NodeFields.AGES,
                                    NodeFields.ID_COPIED,
                                    NodeFields.MISSES_ALL,
                                    NodeFields.MISSED,
                                    // A console that restarts has no supplements of nodes that are off.
                                    MachineFields.WAKE,
                                    GpuFields.PCIE_NOW,
                                    GpuFields.DRIVER,
                                    GpuFields.REASON,
                                    GpuFields.THROTTLE,
                                    LabelField.LABELS,
                                    AlertFields.CERTIFICATE,
                                    HoursFields.PRICES,
                                    NodeFields.CLOCK_SOURCE,
                                    MetricFields.of(NodeMetric.MEMORY_LOW),
                                    MetricFields.of(NodeMetric.CPU),
                                    MetricFields.of(NodeMetric.MEMORY_TOTAL),
                                    MetricFields.of(NodeMetric.PROCESS_CPU),
                                    MetricFields.of(NodeMetric.SENT),
                                    NodeFields.GPU_SOURCE,
                                    NodeFields.GPU_ERROR,
                                    NodeFields.LINKS,
                                    MetricFields.of(NodeMetric.DISK_TOTAL),
                                    NodeFields.KERNEL,
                                    MetricFields.of(NodeMetric.LOAD_1),
                                    GpuFields.NOT_FREE),
                            furtherQuantities(),
                            Stream.of(
                                    GpuFields.UUID,
                                    GpuFields.BUS_ID,
                                    GpuFields.SERIAL,
                                    GpuFields.VBIOS,
                                    GpuFields.CUDA,
                                    GpuFields.BOARD_MEMORY,
                                    GpuFields.POWER_LIMITS,
                                    GpuFields.PCIE_CARD,
                                    GpuFields.PCIE_SLOT,
                                    GpuFields.COMPUTE_MODE,
                                    GpuFields.MIG,
                                    GpuFields.NV_LINKS,
                                    GpuFields.MIG_PARTS,
                                    NodeFields.BOOT_ID,
                                    NodeFields.PART),
                            ProcessFields.ALL.stream(),
                            Stream.of(SectionField.SECTIONS),
                            MachineFields.ALL.stream(),
                            MetricFields.all())
                    .<WireField<?>>flatMap(fields -> fields)
                    .distinct()
                    .toList();

            /** All fields; null for keys without a field. */
            static final @Nullable WireField<?>[] BY_KEY = byKey();

            private static @Nullable WireField<?>[] byKey() {
                List<WireField<?>> all =
                        Stream.concat(ALWAYS.stream(), BY_IMPORTANCE.stream()).toList();
                WireField<?>[] fields = new WireField<?>
                        [all.stream().mapToInt(WireField::key).max().orElseThrow() + 1];
                all.forEach(field -> fields[field.key()] = field);
                return fields;
            }

            private static Stream<WireField<?>> furtherQuantities() {
                return Arrays.stream(GpuMetric.values())
                        .filter(metric -> !GpuMetric.MAIN.contains(metric))
                        .map(GpuFields::of);
            }
        }
    }
}
