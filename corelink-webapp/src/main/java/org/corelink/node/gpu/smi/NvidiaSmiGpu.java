package org.corelink.node.gpu.smi;

import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuInventory.ComputeMode;
import org.corelink.node.gpu.GpuInventory.GpuIdentity;
import org.corelink.node.gpu.GpuInventory.MigPartition;
import org.corelink.node.gpu.GpuInventory.PowerLimits;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.gpu.PcieLink.PcieLinks;
import org.corelink.node.gpu.PcieLink.PciePath;
import org.corelink.node.gpu.ThrottleReason;
import org.jspecify.annotations.Nullable;

/** One row of the table of GPUs, as values. */
final class NvidiaSmiGpu {
    private static final Map<GpuMetric, String> COLUMNS = new EnumMap<>(Map.ofEntries(
            Map.entry(GpuMetric.UTILIZATION, "utilization.gpu"),
            Map.entry(GpuMetric.MEMORY_USED, "memory.used"),
            Map.entry(GpuMetric.TEMPERATURE, "temperature.gpu"),
            Map.entry(GpuMetric.POWER, "power.draw"),
            Map.entry(GpuMetric.MEMORY_TOTAL, "memory.total"),
            Map.entry(GpuMetric.POWER_LIMIT, "enforced.power.limit"),
            Map.entry(GpuMetric.FAN, "fan.speed"),
            Map.entry(GpuMetric.SM_CLOCK, "clocks.sm"),
            Map.entry(GpuMetric.MEMORY_CLOCK, "clocks.mem"),
            Map.entry(GpuMetric.MEMORY_UTILIZATION, "utilization.memory"),
            Map.entry(GpuMetric.ENCODER, "utilization.encoder"),
            Map.entry(GpuMetric.DECODER, "utilization.decoder"),
            Map.entry(GpuMetric.PERFORMANCE_STATE, "pstate"),
            Map.entry(GpuMetric.MEMORY_RESERVED, "memory.reserved"),
            Map.entry(GpuMetric.CORRECTED_ERRORS, "ecc.errors.corrected.volatile.total"),
            Map.entry(GpuMetric.UNCORRECTED_ERRORS, "ecc.errors.uncorrected.volatile.total"),
            Map.entry(GpuMetric.LIFETIME_CORRECTED_ERRORS, "ecc.errors.corrected.aggregate.total"),
            Map.entry(GpuMetric.LIFETIME_UNCORRECTED_ERRORS, "ecc.errors.uncorrected.aggregate.total"),
            Map.entry(GpuMetric.RETIRED_PAGES_SINGLE_BIT, "retired_pages.single_bit_ecc.count"),
            Map.entry(GpuMetric.RETIRED_PAGES_DOUBLE_BIT, "retired_pages.double_bit.count")));

    private static final Pattern MASK = Pattern.compile("0x([0-9A-Fa-f]{1,16})");
    private static final int HEXADECIMAL = 16;

    private final NvidiaSmiValues values;

    NvidiaSmiGpu(Map<String, String> row) {
        this.values = new NvidiaSmiValues(row);
    }

    /** Whether the row has the number of the card. */
    boolean isNumbered() {
        return values.number("index").isPresent();
    }

    /** The driver's identifier; empty if it has none. */
    String uuid() {
        return values.word("uuid");
    }

    /** Where the card is; empty if the driver does not report it. */
    String busId() {
        String busId = values.text("pci.bus_id");
        return busId == null ? "" : busId;
    }

    /**
     * All values of the row.
     *
     * @param processes on it; null where unknown
     * @param path its way to the processor
     */
    Gpu toGpu(@Nullable List<GpuProcess> processes, PciePath path) {
        Map<GpuMetric, Integer> known = new EnumMap<>(GpuMetric.class);
        COLUMNS.forEach((metric, column) -> {
            Integer value = believed(metric, column);
            if (value != null) {
                known.put(metric, value);
            }
        });
        GpuReading reading = new GpuReading(known, throttleReasons(), processes);
        GpuIdentity identity = new GpuIdentity(
                values.text("pci.bus_id"),
                values.text("uuid"),
                values.text("serial"),
                values.text("vbios_version"),
                values.text("driver_version"),
                null);
        GpuInventory inventory = new GpuInventory(
                values.count("index"),
                GpuInventory.modelOf(values.word("name")),
                identity,
                reading.memoryTotalMiB(),
                new PowerLimits(limit("power.default_limit"), limit("power.min_limit"), limit("power.max_limit")),
                pcie(path),
                mig(),
                computeMode(),
                null);
        Gpu gpu = Gpu.of(inventory, reading, values.faults());
        List<String> errors = GpuCondition.VITAL.stream()
                .sorted()
                .map(COLUMNS::get)
                .filter(values::isError)
                .toList();
        if (gpu.condition().isWorking() && errors.size() >= GpuCondition.HUNG_ERRORS) {
            gpu = gpu.with(GpuCondition.error(values.word(errors.getFirst())));
        }
        return inventory.mig().isEnabled() && values.isDenied("memory.used")
                ? new Gpu(inventory, reading, gpu.condition().withMigDenied())
                : gpu;
    }

    private @Nullable Integer believed(GpuMetric metric, String column) {
        OptionalDouble number = values.number(column);
        return number.isPresent() ? metric.believed(number.getAsDouble()) : null;
    }

    private @Nullable Integer limit(String column) {
        return believed(GpuMetric.POWER_LIMIT, column);
    }

    /** The column has got another name. */
    private @Nullable Set<ThrottleReason> throttleReasons() {
        Matcher mask = MASK.matcher(
                values.word("clocks_event_reasons.active") + values.word("clocks_throttle_reasons.active"));
        return mask.lookingAt() ? ThrottleReason.ofMask(Long.parseUnsignedLong(mask.group(1), HEXADECIMAL)) : null;
    }

    private PcieLinks pcie(PciePath path) {
        int lanes = values.count("pcie.link.width.max");
        PcieLink now =
                PcieLink.believed(values.count("pcie.link.gen.current"), values.count("pcie.link.width.current"));
        PcieLink card = PcieLink.believed(values.count("pcie.link.gen.gpumax"), lanes);
        PcieLink both = PcieLink.believed(values.count("pcie.link.gen.max"), lanes);
        return PcieLinks.of(path, now, card, both);
    }

    /** Its parts are in no table. */
    private MigPartition mig() {
        return switch (values.word("mig.mode.current")) {
            case "Enabled" -> new MigPartition(true, List.of());
            case "Disabled" -> new MigPartition(false, List.of());
            default -> MigPartition.UNKNOWN;
        };
    }

    private @Nullable ComputeMode computeMode() {
        return switch (values.word("compute_mode").toLowerCase(Locale.ROOT)) {
            case "default" -> ComputeMode.DEFAULT;
            case "exclusive_thread" -> ComputeMode.EXCLUSIVE_THREAD;
            case "prohibited" -> ComputeMode.PROHIBITED;
            case "exclusive_process" -> ComputeMode.EXCLUSIVE_PROCESS;
            default -> null;
        };
    }
}
