package org.corelink.node.gpu.amd;

import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.node.gpu.GpuInventory.PowerLimits;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.ThrottleReason;
import org.corelink.node.gpu.source.RuntimePower;
import org.corelink.node.gpu.source.SysfsPcie;
import org.corelink.node.linux.ProcFiles;
import org.jspecify.annotations.Nullable;

/**
 * Reads how a card is at this moment.
 *
 * @param device attributes of the card
 * @param sensors attributes of its {@code hwmon} folder
 * @param temperature name of the sensor that is shown: {@code "temp1"}
 * @param isIntegrated whether the GPU is a part of the processor, and uses the memory of the host
 */
record AmdReadings(Attributes device, Attributes sensors, String temperature, boolean isIntegrated) {
    private static final double MICRO = 1e6;
    private static final double MILLI = 1e3;
    private static final double MIB = 1 << 20;
    private static final int METRICS_BYTES = 4_096;
    private static final Pattern ERRORS = Pattern.compile("(ue|ce):\\s*([0-9]{1,9})\\b");
    /** Longer than the 5 s after which an idle card falls asleep. */
    private static final Duration IDLE_TIME = Duration.ofSeconds(10);

    /** A card that answers has one of these. */
    private static final Set<GpuMetric> LIVE =
            Set.of(GpuMetric.UTILIZATION, GpuMetric.TEMPERATURE, GpuMetric.POWER, GpuMetric.SM_CLOCK);

    static AmdReadings of(Attributes device) {
        Path folder = device.folder().resolve("hwmon");
        Attributes sensors = new Attributes(
                ProcFiles.list(folder, "hwmon*").stream().findFirst().orElse(folder));
        // Some Instinct cards have no sensor at the edge. Reading a sensor would wake the card, so the name of the file
        // is enough.
        boolean hasEdge = !ProcFiles.list(sensors.folder(), "temp1_input").isEmpty();
        boolean isIntegrated = !power(device).isAsleep() && firmware(device).isIntegrated();
        return new AmdReadings(device, sensors, hasEdge ? "temp1" : "temp2", isIntegrated);
    }

    String busId() {
        return SysfsPcie.busId(device.field("PCI_SLOT_NAME"));
    }

    /** Servers have chips for their console that neither have a sensor nor compute. */
    boolean isGpu() {
        return !sensors.text("name").isEmpty() || !memory().isEmpty();
    }

    RuntimePower power() {
        return power(device);
    }

    private static RuntimePower power(Attributes device) {
        return new RuntimePower(device.folder(), IDLE_TIME);
    }

    private static FirmwareMetrics firmware(Attributes device) {
        return FirmwareMetrics.of(ProcFiles.bytes(device.folder().resolve("gpu_metrics"), METRICS_BYTES));
    }

    /** Everything but processes; unknown if the card does not answer. Wakes a card that sleeps. */
    GpuReading now() {
        Map<GpuMetric, Integer> values = new EnumMap<>(GpuMetric.class);
        put(values, GpuMetric.UTILIZATION, device, "gpu_busy_percent", 1);
        put(values, GpuMetric.TEMPERATURE, sensors, temperature + "_input", MILLI);
        put(values, GpuMetric.POWER, sensors, "power1_average", MICRO);
        if (!values.containsKey(GpuMetric.POWER)) {
            put(values, GpuMetric.POWER, sensors, "power1_input", MICRO);
        }
        put(values, GpuMetric.SM_CLOCK, sensors, "freq1_input", MICRO);
        if (values.keySet().stream().noneMatch(LIVE::contains)) {
            return GpuReading.UNKNOWN;
        }
        put(values, GpuMetric.MEMORY_CLOCK, sensors, "freq2_input", MICRO);
        put(values, GpuMetric.MEMORY_UTILIZATION, device, "mem_busy_percent", 1);
        put(values, GpuMetric.SLOWDOWN_TEMPERATURE, sensors, temperature + "_crit", MILLI);
        put(values, GpuMetric.SHUTDOWN_TEMPERATURE, sensors, temperature + "_emergency", MILLI);
        put(values, GpuMetric.POWER_LIMIT, sensors, "power1_cap", MICRO);
        put(values, GpuMetric.FAN, fanPercent());
        putErrors(values);
        values.putAll(memory());
        return new GpuReading(values, throttleReasons(values), null);
    }

    /** The driver knows the memory also while the card sleeps. */
    Map<GpuMetric, Integer> memory() {
        Map<GpuMetric, Integer> values = new EnumMap<>(GpuMetric.class);
        put(values, GpuMetric.MEMORY_TOTAL, memory("total"));
        put(values, GpuMetric.MEMORY_USED, memory("used"));
        if (isIntegrated) {
            values.put(GpuMetric.HOST_MEMORY_USED, 0);
        }
        return values;
    }

    private @Nullable Integer memory(String kind) {
        Long own = device.number("mem_info_vram_" + kind);
        Long shared = isIntegrated ? device.number("mem_info_gtt_" + kind) : (Long) 0L;
        return own == null || shared == null ? null : GpuMetric.MEMORY_USED.believed((own + shared) / MIB);
    }

    PowerLimits powerLimits() {
        return new PowerLimits(
                sensors.value(GpuMetric.POWER_LIMIT, "power1_cap_default", MICRO),
                sensors.value(GpuMetric.POWER_LIMIT, "power1_cap_min", MICRO),
                sensors.value(GpuMetric.POWER_LIMIT, "power1_cap_max", MICRO));
    }

    private static void put(
            Map<GpuMetric, Integer> values, GpuMetric metric, Attributes from, String name, double unit) {
        put(values, metric, from.value(metric, name, unit));
    }

    private static void put(Map<GpuMetric, Integer> values, GpuMetric metric, @Nullable Integer value) {
        if (value != null) {
            values.put(metric, value);
        }
    }

    private @Nullable Integer fanPercent() {
        Long now = sensors.number("fan1_input");
        Long most = sensors.number("fan1_max");
        return now == null || most == null || most <= 0 ? null : GpuMetric.FAN.believed(100.0 * now / most);
    }

    private void putErrors(Map<GpuMetric, Integer> values) {
        Matcher errors = ERRORS.matcher(device.text("ras/umc_err_count"));
        while (errors.find()) {
            boolean isCorrected = errors.group(1).equals("ce");
            values.put(
                    isCorrected ? GpuMetric.CORRECTED_ERRORS : GpuMetric.UNCORRECTED_ERRORS,
                    Integer.valueOf(errors.group(2)));
        }
    }

    /** The firmware names limits also while nothing runs. */
    private @Nullable Set<ThrottleReason> throttleReasons(Map<GpuMetric, Integer> values) {
        Integer utilization = values.get(GpuMetric.UTILIZATION);
        return utilization != null && utilization == 0
                ? Set.of(ThrottleReason.IDLE)
                : firmware(device).throttleReasons(sensors, values);
    }
}
