package org.corelink.node.gpu;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The table of GPU metrics. Payloads, columns, search, JSON, CSV, Prometheus, plots and history read it. A new metric
 * needs a line here, a call in {@code NvmlReadings}, and a label {@code column.KEY} in {@code messages.properties}.
 *
 * <p>The order is the order of importance: where a payload is short of space, the last metrics are left out first.
 */
public enum GpuMetric {
    UTILIZATION(
            "util",
            64,
            Unit.PERCENT,
            0,
            100,
            "utilizationPercent",
            "Fraction of time during which a kernel was running"),
    MEMORY_USED("mem", 65, Unit.MEMORY, 0, 1 << 24, "memoryUsedBytes", "GPU memory in use"),
    TEMPERATURE("temp", 66, Unit.TEMPERATURE, -99, 250, "temperatureCelsius", "Core temperature"),
    POWER("power", 67, Unit.POWER, 0, 20_000, "powerWatts", "power_draw_watts", "Power draw"),
    MEMORY_TOTAL("memall", 68, Unit.MEMORY, 0, 1 << 24, "memoryTotalBytes", "Total GPU memory"),
    POWER_LIMIT("cap", 69, Unit.POWER, 0, 20_000, "powerLimitWatts", "Enforced power limit"),
    FAN("fan", 70, Unit.PERCENT, 0, 255, "fanPercent", "fan_speed_ratio", "Fan speed; can exceed 100%"),
    SM_CLOCK("sm", 71, Unit.FREQUENCY, 0, 20_000, "smClockHertz", "Streaming multiprocessor (SM) clock"),
    MEMORY_CLOCK("memclk", 72, Unit.FREQUENCY, 0, 40_000, "memoryClockHertz", "Memory clock"),
    MEMORY_UTILIZATION(
            "memutil",
            73,
            Unit.PERCENT,
            0,
            100,
            "memoryUtilizationPercent",
            "Fraction of time during which GPU memory was being read or written"),
    ENCODER(
            "enc",
            74,
            Unit.PERCENT,
            0,
            100,
            "encoderPercent",
            "encoder_utilization_ratio",
            "Video encoder utilization"),
    DECODER(
            "dec",
            75,
            Unit.PERCENT,
            0,
            100,
            "decoderPercent",
            "decoder_utilization_ratio",
            "Video decoder utilization"),
    SLOWDOWN_TEMPERATURE(
            "tslow",
            76,
            Unit.TEMPERATURE,
            -99,
            250,
            "slowdownTemperatureCelsius",
            "Temperature at which the GPU starts to throttle"),
    SHUTDOWN_TEMPERATURE(
            "toff",
            77,
            Unit.TEMPERATURE,
            -99,
            250,
            "shutdownTemperatureCelsius",
            "Temperature at which the GPU shuts down"),
    PERFORMANCE_STATE(
            "pstate", 78, Unit.NUMBER, 0, 15, "performanceState", "Performance state (P-state); 0 is the fastest"),
    CORRECTED_ERRORS("ecc", 79, Unit.COUNT, "correctedErrors", "Corrected ECC errors since the driver was loaded"),
    UNCORRECTED_ERRORS(
            "eccbad", 80, Unit.COUNT, "uncorrectedErrors", "Uncorrected ECC errors since the driver was loaded"),
    LIFETIME_CORRECTED_ERRORS(
            "eccall", 81, Unit.COUNT, "lifetimeCorrectedErrors", "Corrected ECC errors over the GPU's lifetime"),
    LIFETIME_UNCORRECTED_ERRORS(
            "eccallbad", 82, Unit.COUNT, "lifetimeUncorrectedErrors", "Uncorrected ECC errors over the GPU's lifetime"),
    RETIRED_PAGES_SINGLE_BIT(
            "pages", 83, Unit.NUMBER, "retiredPagesSingleBit", "Memory pages retired because of single-bit errors"),
    RETIRED_PAGES_DOUBLE_BIT(
            "pagesbad", 84, Unit.NUMBER, "retiredPagesDoubleBit", "Memory pages retired because of double-bit errors"),
    REMAPPED_ROWS_CORRECTED(
            "rows", 85, Unit.NUMBER, "remappedRowsCorrected", "Memory rows remapped because of corrected errors"),
    REMAPPED_ROWS_UNCORRECTED(
            "rowsbad",
            86,
            Unit.NUMBER,
            "remappedRowsUncorrected",
            "Memory rows remapped because of uncorrected errors"),
    XID("xid", 87, Unit.NUMBER, 1, 65_535, "lastXid", "Most recent XID error code"),
    PCIE_SENT("ptx", 88, Unit.THROUGHPUT, "pcieSentBytesPerSecond", "PCIe transmit throughput"),
    PCIE_RECEIVED("prx", 89, Unit.THROUGHPUT, "pcieReceivedBytesPerSecond", "PCIe receive throughput"),
    ENERGY("energy", 90, Unit.ENERGY, "energyJoules", "Energy used since the driver was loaded"),
    HOST_MEMORY_USED(
            "memhost",
            91,
            Unit.MEMORY,
            0,
            1 << 24,
            "hostMemoryUsedBytes",
            "System memory in use, if the GPU shares it with the CPU"),
    /** Errors of the driver (XID), so that a repeated number is a new error. */
    XID_COUNT(
            "xids",
            97,
            Unit.NUMBER,
            1,
            Integer.MAX_VALUE,
            "xidErrors",
            "XID errors since CoreLink started, excluding follow-on errors"),
    RECOVERY_ACTION(
            "advice",
            99,
            Unit.NUMBER,
            1,
            4,
            "recoveryAction",
            "Recovery action recommended by the driver: 1 reset the GPU, 2 reboot the node, 3 stop multi-GPU jobs, 4"
                    + " drain and reset the GPU"),
    UNLISTED_PROCESSES(
            "unlisted",
            104,
            Unit.NUMBER,
            1,
            10_000,
            "unlistedProcesses",
            "Processes that use the GPU but aren't listed by the driver"),
    /** On GH200 and GB200, the page cache and pages of exited processes count as GPU memory in use. */
    NUMA_NODE("numa", 140, Unit.NUMBER, 0, 1_023, "numaNode", "NUMA node of the GPU memory, if Linux manages it"),
    STUCK_SECONDS(
            "stuckfor",
            141,
            Unit.NUMBER,
            1,
            Integer.MAX_VALUE,
            "stuckSeconds",
            "Seconds at full utilization with no process to explain it, in whole minutes"),
    ASLEEP("asleep", 142, Unit.NUMBER, 1, 1, "asleep", "1 while the GPU is powered down to save energy"),
    CUDA_OBSTACLE(
            "obstacle",
            150,
            Unit.NUMBER,
            1,
            255,
            "cudaObstacle",
            "Why CUDA can't use the GPU: 1 Fabric Manager, 2 MIG without instances, 4 vGPU host, 5 unlicensed vGPU, 6"
                    + " confidential computing not ready"),
    MEMORY_RESERVED(
            "memdriver",
            151,
            Unit.MEMORY,
            0,
            1 << 24,
            "memoryReservedBytes",
            "GPU memory that the driver reserves, which is neither used nor free"),
    EXPECTED_LANES(
            "peerlanes",
            152,
            Unit.NUMBER,
            1,
            32,
            "expectedPcieLanes",
            "PCIe lanes that the GPU should have, while it has fewer"),
    EXPECTED_NVLINKS(
            "peerlinks",
            153,
            Unit.NUMBER,
            1,
            64,
            "expectedNvlinks",
            "Active NVLinks that the GPU should have, while it has fewer"),
    SM_ACTIVITY("smactive", 154, Unit.PERCENT, 0, 100, "smActivePercent", "Fraction of the SMs that were busy"),
    TENSOR_ACTIVITY(
            "tensor",
            155,
            Unit.PERCENT,
            0,
            100,
            "tensorActivePercent",
            "Fraction of time during which the SMs ran tensor operations"),
    DRAM_ACTIVITY(
            "dram", 156, Unit.PERCENT, 0, 100, "dramActivePercent", "Fraction of the GPU memory bandwidth in use"),
    IDLE_SECONDS(
            "idlefor",
            160,
            Unit.NUMBER,
            1,
            Integer.MAX_VALUE,
            "idleSeconds",
            "Seconds allocated but idle, in whole minutes, and at most since CoreLink started");

    /** The main metrics: every node publishes them, also where space is short. */
    public static final List<GpuMetric> MAIN = Arrays.stream(values())
            .takeWhile(metric -> metric != MEMORY_UTILIZATION)
            .toList();

    /** Metrics with history and a plot on the page of a node. */
    public static final List<GpuMetric> PLOTTED = List.of(UTILIZATION, MEMORY_USED, TEMPERATURE, POWER);

    private final String key;
    private final int payloadKey;
    private final Unit unit;
    private final int lowest;
    private final int highest;
    private final String jsonName;
    private final String prometheusName;
    private final String description;

    /**
     * A metric.
     *
     * @param key its name in the open payload, as a column and in the search language
     * @param payloadKey its number in the sealed payload; never used for anything else
     * @param lowest smallest value that is believed
     * @param highest greatest value that is believed
     */
    GpuMetric(
            String key,
            int payloadKey,
            Unit unit,
            int lowest,
            int highest,
            String jsonName,
            String prometheusName,
            String description) {
        this.key = key;
        this.payloadKey = payloadKey;
        this.unit = unit;
        this.lowest = lowest;
        this.highest = highest;
        this.jsonName = jsonName;
        this.prometheusName = prometheusName;
        this.description = description;
    }

    /** A metric with the same words in its names for Prometheus and JSON. */
    GpuMetric(String key, int payloadKey, Unit unit, int lowest, int highest, String jsonName, String description) {
        this(key, payloadKey, unit, lowest, highest, jsonName, inSnakeCase(jsonName), description);
    }

    /** Such a metric from 0, without an upper limit. */
    GpuMetric(String key, int payloadKey, Unit unit, String jsonName, String description) {
        this(key, payloadKey, unit, 0, Integer.MAX_VALUE, jsonName, description);
    }

    /** {@code memory_utilization_ratio} for {@code memoryUtilizationPercent}: Prometheus has no percentages. */
    private static String inSnakeCase(String jsonName) {
        return jsonName.replaceAll("([A-Z])", "_$1").toLowerCase(Locale.ROOT).replaceFirst("_percent$", "_ratio");
    }

    /** Its name in the open payload, as a column and in the search language. */
    public String key() {
        return key;
    }

    /** Its number in the sealed payload. */
    public int payloadKey() {
        return payloadKey;
    }

    public Unit unit() {
        return unit;
    }

    /** Smallest value that is believed. */
    public int lowest() {
        return lowest;
    }

    /** Greatest value that is believed. */
    public int highest() {
        return highest;
    }

    /** Its field in JSON, in the base unit. */
    public String jsonName() {
        return jsonName;
    }

    /** Its name for Prometheus, without {@code _total}. */
    public String prometheusName() {
        return "corelink_gpu_" + prometheusName;
    }

    public String description() {
        return description;
    }

    /** Whether {@code value} is believed; false for NaN. */
    public boolean admits(double value) {
        return value >= lowest && value <= highest;
    }

    /** The value as a whole number, or null if it is not believed. */
    public @Nullable Integer believed(double value) {
        return admits(value) ? (Integer) (int) Math.round(value) : null;
    }
}
