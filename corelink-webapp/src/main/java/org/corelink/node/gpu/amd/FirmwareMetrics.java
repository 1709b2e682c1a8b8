package org.corelink.node.gpu.amd;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.ThrottleReason;
import org.jspecify.annotations.Nullable;

/**
 * The table {@code gpu_metrics} of a card's firmware. It begins with its size in 16 bits, its format and its version.
 *
 * @param table empty if the card has none
 */
record FirmwareMetrics(ByteBuffer table) {
    private static final int FORMAT = 2;
    private static final int VERSION = 3;

    /** Formats from this one on belong to GPUs that are a part of the processor. */
    private static final int INTEGRATED = 2;

    /** The last field of version 3 of the format for cards, with the same bits for all models. */
    private static final int LIMITS = 112;

    private static final int CARD = 1;
    private static final int WITH_LIMITS = 3;

    /** Power and current limits. */
    private static final long POWER = 0xFFFF_FFFFL;

    private static final long HEAT = 0x0FFFL << 32;

    /** The heat flags that have a sensor in {@code hwmon}: edge, hotspot and memory. */
    private static final Map<String, Long> SENSOR_FLAGS =
            Map.of("temp1", 1L << 35, "temp2", 1L << 36, "temp3", 1L << 34);

    /** A sensor that is further below its limit doesn't throttle the card. */
    private static final long MARGIN_MILLIDEGREES = 10_000;

    /** A card that draws a smaller share of its power limit isn't held back by it. */
    private static final double MIN_POWER_SHARE = 0.9;

    /** Signals of voltage regulators and of the host. */
    private static final long HARDWARE = 0xF000L << 32;

    static FirmwareMetrics of(byte[] table) {
        return new FirmwareMetrics(ByteBuffer.wrap(table).order(ByteOrder.LITTLE_ENDIAN));
    }

    /** Whether the GPU is a part of the processor, and uses the memory of the host. */
    boolean isIntegrated() {
        return table.limit() > VERSION && table.get(FORMAT) >= INTEGRATED;
    }

    /**
     * What slows the card down; null if the table does not have it. Recent Radeons set some flags nearly all the time, so a flag doesn't
     * count if the readings contradict it.
     *
     * @param sensors the card's {@code hwmon} directory
     */
    @Nullable
    Set<ThrottleReason> throttleReasons(Attributes sensors, Map<GpuMetric, Integer> values) {
        if (table.limit() < LIMITS + Long.BYTES || table.get(FORMAT) != CARD || table.get(VERSION) != WITH_LIMITS) {
            return null;
        }
        long limits = table.getLong(LIMITS);
        Set<ThrottleReason> reasons = EnumSet.noneOf(ThrottleReason.class);
        add(reasons, ThrottleReason.POWER_CAP, isBelowPowerLimit(values) ? 0 : limits & POWER);
        add(reasons, ThrottleReason.SOFTWARE_THERMAL, (limits & HEAT) == 0 ? 0 : limits & plausibleHeatFlags(sensors));
        add(reasons, ThrottleReason.HARDWARE_THERMAL, limits & HARDWARE);
        return reasons;
    }

    private static boolean isBelowPowerLimit(Map<GpuMetric, Integer> values) {
        Integer watts = values.get(GpuMetric.POWER);
        Integer limit = values.get(GpuMetric.POWER_LIMIT);
        return watts != null && limit != null && watts < MIN_POWER_SHARE * limit;
    }

    /** A flag without a readable sensor of its own, such as that of a voltage regulator, is plausible unless all sensors are cool. */
    private static long plausibleHeatFlags(Attributes sensors) {
        long hot = 0;
        long cool = 0;
        for (Map.Entry<String, Long> sensor : SENSOR_FLAGS.entrySet()) {
            Long temperature = sensors.number(sensor.getKey() + "_input");
            Long limit = sensors.number(sensor.getKey() + "_crit");
            if (temperature == null || limit == null || limit <= 0) {
                continue;
            }
            if (temperature < limit - MARGIN_MILLIDEGREES) {
                cool |= sensor.getValue();
            } else {
                hot |= sensor.getValue();
            }
        }
        return cool != 0 && hot == 0 ? 0 : HEAT & ~cool;
    }

    private static void add(Set<ThrottleReason> reasons, ThrottleReason reason, long bits) {
        if (bits != 0) {
            reasons.add(reason);
        }
    }
}
