package org.corelink.node.wire;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.corelink.node.gpu.Availability;
import org.corelink.node.gpu.Availability.Reason;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuInventory.ComputeMode;
import org.corelink.node.gpu.GpuInventory.GpuIdentity;
import org.corelink.node.gpu.GpuInventory.MigPartition;
import org.corelink.node.gpu.GpuInventory.NvLink;
import org.corelink.node.gpu.GpuInventory.PowerLimits;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.gpu.ThrottleReason;
import org.corelink.node.wire.PayloadParser.InvalidPayloadException;
import org.corelink.node.wire.ValueForm.PackedText;
import org.corelink.node.wire.WireField.GpuColumn;
import org.corelink.node.wire.WireField.Home;
import org.jspecify.annotations.Nullable;

/** The fields of each GPU, except its processes. */
final class GpuFields {
    private static final int TEXT = GpuIdentity.MAX_LENGTH;
    private static final int MAX_WATTS = GpuMetric.POWER_LIMIT.highest();
    private static final int MAX_MIB = GpuMetric.MEMORY_TOTAL.highest();
    private static final int MAX_INSTANCES = 8;
    private static final int MAX_NV_LINK = 30;
    private static final long MAX_NUMBER = 1_000_000;
    private static final int LANES = 100;
    private static final Set<Availability> IMPLIED =
            Set.of(Availability.FREE, Availability.of(Reason.PROCESS), Availability.of(Reason.UNSPECIFIED));
    private static final Pattern LIMIT = Pattern.compile("([0-9])\\.0 x ([0-9]{1,2})");

    /** Generation times 100 and lanes: {@code 416} is generation 4 with 16 lanes. */
    private static final ValueForm<PcieLink> LINK = new ValueForm<>(
            GpuFields::fitted,
            (out, link) -> out.writeNumber(link.generation() * LANES + link.lanes()),
            (in, field) -> {
                int number = (int)
                        in.integer(field, 0, StateBounds.MAX_PCIE_GENERATION * LANES + StateBounds.MAX_PCIE_LANES);
                InvalidPayloadException.unless(
                        number % LANES <= StateBounds.MAX_PCIE_LANES, field + " has more than 32 lanes");
                return new PcieLink(number / LANES, number % LANES);
            });

    // ---- in the open format by the names of CoreLink 0.01.x, within "gpus" ----

    static final GpuColumn<String> MODEL =
            new GpuColumn<>("model", 33, Home.INVENTORY, ValueForm.text(StateBounds.MAX_MODEL_LENGTH), Gpu::model);

    static final GpuColumn<PcieLink> BOTTLENECK = new GpuColumn<>("limit", 34, Home.INVENTORY, LINK, Gpu::bottleneck);

    // ---- whether it works ----

    static final GpuColumn<GpuCondition.State> STATE = new GpuColumn<>(
            "state",
            35,
            Home.READING,
            constant(GpuCondition.State.values()),
            gpu -> gpu.condition().isWorking() ? null : gpu.condition().state());

    static final GpuColumn<String> REASON = new GpuColumn<>(
            "why",
            36,
            Home.READING,
            ValueForm.text(GpuCondition.MAX_REASON_LENGTH),
            gpu -> gpu.condition().reason());

    /** The mask of {@link Availability}. To save space, it is left out where the bit in {@link NodeFields#FREE} says as much. */
    static final GpuColumn<Availability> NOT_FREE = new GpuColumn<>(
            "taken",
            132,
            Home.READING,
            ValueForm.integer(1, Integer.MAX_VALUE).as(Availability::mask, Availability::new),
            gpu -> gpu.reported() == null || IMPLIED.contains(gpu.reported()) ? null : gpu.reported());

    /** The driver's mask; 0 where nothing slows it down. */
    static final GpuColumn<Long> THROTTLE = new GpuColumn<>(
            "slow",
            37,
            Home.READING,
            ValueForm.whole(0, Long.MAX_VALUE),
            gpu -> gpu.reading().throttleReasons() == null
                    ? null
                    : (Long) ThrottleReason.maskOf(gpu.reading().throttleReasons()));

    static final GpuColumn<PcieLink> PCIE_NOW = new GpuColumn<>(
            "pcie", 38, Home.READING, LINK, gpu -> known(gpu.inventory().pcie().now()));

    // ---- what it is ----

    static final GpuColumn<PcieLink> PCIE_CARD = new GpuColumn<>(
            "card",
            39,
            Home.INVENTORY,
            LINK,
            gpu -> known(gpu.inventory().pcie().card()));

    static final GpuColumn<PcieLink> PCIE_SLOT = new GpuColumn<>(
            "slot",
            40,
            Home.INVENTORY,
            LINK,
            gpu -> known(gpu.inventory().pcie().slot()));

    static final GpuColumn<String> UUID = identity("uuid", 41, PackedText.uuid("GPU-", TEXT), GpuIdentity::uuid);
    static final GpuColumn<String> SERIAL = identity("serial", 42, PackedText.digits(TEXT), GpuIdentity::serial);
    static final GpuColumn<String> VBIOS = identity("vbios", 43, ValueForm.text(TEXT), GpuIdentity::vbios);
    static final GpuColumn<String> DRIVER = identity("driver", 44, ValueForm.text(TEXT), GpuIdentity::driver);
    static final GpuColumn<String> CUDA = identity("cuda", 45, ValueForm.text(TEXT), GpuIdentity::cuda);
    static final GpuColumn<String> BUS_ID = identity("bus", 46, PackedText.busId(TEXT), GpuIdentity::busId);

    static final GpuColumn<Integer> BOARD_MEMORY = new GpuColumn<>(
            "board",
            47,
            Home.INVENTORY,
            ValueForm.integer(0, MAX_MIB),
            gpu -> gpu.inventory().memoryMiB());

    /** W: standard, lowest, highest. */
    static final GpuColumn<PowerLimits> POWER_LIMITS = new GpuColumn<>(
            "caps",
            48,
            Home.INVENTORY,
            ValueForm.numbers(MAX_WATTS, MAX_WATTS, MAX_WATTS)
                    .as(
                            limits -> Arrays.asList(
                                    wide(limits.standard()), wide(limits.lowest()), wide(limits.highest())),
                            list -> new PowerLimits(narrow(list.get(0)), narrow(list.get(1)), narrow(list.get(2)))),
            gpu -> gpu.inventory().powerLimits());

    static final GpuColumn<Boolean> MIG = new GpuColumn<>(
            "mig",
            49,
            Home.INVENTORY,
            ValueForm.bool(),
            gpu -> gpu.inventory().mig().enabled());

    /** Of each part: index, GPU instance, compute instance, multiprocessors, MiB used, MiB in all. */
    static final GpuColumn<List<MigPartition.Instance>> MIG_PARTS = new GpuColumn<>(
            "parts",
            50,
            Home.READING,
            ValueForm.list(
                    ValueForm.numbers(MAX_NUMBER, MAX_NUMBER, MAX_NUMBER, MAX_NUMBER, MAX_MIB, MAX_MIB)
                            .as(GpuFields::numbersOf, GpuFields::partOf),
                    MAX_INSTANCES),
            gpu -> gpu.inventory().mig().instances().isEmpty()
                    ? null
                    : gpu.inventory().mig().instances());

    static final GpuColumn<ComputeMode> COMPUTE_MODE = new GpuColumn<>(
            "mode",
            51,
            Home.INVENTORY,
            constant(ComputeMode.values()),
            gpu -> gpu.inventory().computeMode());

    /** Two bits a link, from the lowest: whether it is there, and whether it is up. */
    static final GpuColumn<List<NvLink>> NV_LINKS = new GpuColumn<>(
            "nvl",
            52,
            Home.INVENTORY,
            ValueForm.whole(0, (1L << (2 * MAX_NV_LINK + 2)) - 1).as(GpuFields::bitsOf, GpuFields::linksOf),
            gpu -> gpu.inventory().nvLinks());

    // ---- what is measured ----

    private static final Map<GpuMetric, GpuColumn<Integer>> METRICS = Arrays.stream(GpuMetric.values())
            .collect(Collectors.toMap(
                    metric -> metric, GpuFields::columnOf, (first, _) -> first, () -> new EnumMap<>(GpuMetric.class)));

    private GpuFields() {}

    private static GpuColumn<Integer> columnOf(GpuMetric metric) {
        return new GpuColumn<>(
                metric.key(),
                metric.payloadKey(),
                Home.READING,
                ValueForm.integer(metric.lowest(), metric.highest()),
                gpu -> gpu.reading().value(metric));
    }

    static GpuColumn<Integer> of(GpuMetric metric) {
        return Objects.requireNonNull(METRICS.get(metric));
    }

    /** Reads the form of 0.01.x, {@code "4.0 x 16"}. */
    static PcieLink linkOfLimit(String text) throws InvalidPayloadException {
        Matcher matcher = LIMIT.matcher(text);
        InvalidPayloadException.unless(matcher.matches(), "limit is not like 4.0 x 16");
        int lanes = Integer.parseInt(matcher.group(2));
        InvalidPayloadException.unless(lanes <= StateBounds.MAX_PCIE_LANES, "limit has more than 32 lanes");
        return new PcieLink(Integer.parseInt(matcher.group(1)), lanes);
    }

    /** The nearest link that keeps the bounds: what is out of bounds is unknown. */
    static PcieLink fitted(PcieLink link) {
        return new PcieLink(
                upTo(StateBounds.MAX_PCIE_GENERATION, link.generation()),
                upTo(StateBounds.MAX_PCIE_LANES, link.lanes()));
    }

    private static int upTo(int highest, int value) {
        return value >= 0 && value <= highest ? value : 0;
    }

    private static @Nullable PcieLink known(PcieLink link) {
        return link.equals(PcieLink.UNKNOWN) ? null : link;
    }

    private static GpuColumn<String> identity(
            String name, int key, ValueForm<String> form, WireField.Of<GpuIdentity, String> value) {
        return new GpuColumn<>(
                name,
                key,
                Home.INVENTORY,
                form,
                gpu -> value.get(gpu.inventory().identity()));
    }

    /** A constant by its place: new ones come last. */
    private static <E extends Enum<E>> ValueForm<E> constant(E[] constants) {
        return ValueForm.integer(0, constants.length - 1).as(Enum::ordinal, place -> constants[place]);
    }

    private static List<@Nullable Long> numbersOf(MigPartition.Instance part) {
        return Arrays.asList(
                (long) part.index(),
                (long) part.gpuInstance(),
                (long) part.computeInstance(),
                wide(part.multiprocessors()),
                wide(part.memoryUsedMiB()),
                wide(part.memoryTotalMiB()));
    }

    private static MigPartition.Instance partOf(List<@Nullable Long> list) {
        return new MigPartition.Instance(
                or0(list.get(0)),
                or0(list.get(1)),
                or0(list.get(2)),
                narrow(list.get(3)),
                narrow(list.get(4)),
                narrow(list.get(5)));
    }

    private static long bitsOf(List<NvLink> links) {
        long bits = 0;
        for (NvLink link : links) {
            if (link.number() >= 0 && link.number() <= MAX_NV_LINK) {
                bits |= (link.active() ? 3L : 1L) << (2 * link.number());
            }
        }
        return bits;
    }

    private static List<NvLink> linksOf(long bits) {
        List<NvLink> links = new ArrayList<>();
        for (int number = 0; number <= MAX_NV_LINK; number++) {
            long two = (bits >> (2 * number)) & 3;
            if ((two & 1) != 0) {
                links.add(new NvLink(number, two == 3));
            }
        }
        return links;
    }

    private static int or0(@Nullable Long value) {
        return value == null ? 0 : value.intValue();
    }

    private static @Nullable Long wide(@Nullable Integer value) {
        return value == null ? null : (Long) value.longValue();
    }

    private static @Nullable Integer narrow(@Nullable Long value) {
        return value == null ? null : (Integer) value.intValue();
    }
}
