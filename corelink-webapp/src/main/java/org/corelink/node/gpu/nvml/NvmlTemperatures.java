package org.corelink.node.gpu.nvml;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.EnumMap;
import java.util.Map;
import java.util.OptionalInt;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.nvml.NvmlCall.NvmlResult;

/** Asks the library how hot a device is, and how hot it may become. One thread. */
final class NvmlTemperatures {
    /** {@code NVML_TEMPERATURE_GPU}. */
    private static final int CORE = 0;

    /** {@code nvmlTemperature_v1_t}: version, sensor, value. */
    private static final int VERSION_1 = 12 | 1 << 24;

    private static final int VALUE_OFFSET = 8;

    /** {@code nvmlMarginTemperature_v1_t}: version, value. */
    private static final int MARGIN_VERSION_1 = 8 | 1 << 24;

    private static final int MARGIN_OFFSET = 4;

    private final NvmlReader reader;
    private final RareValues<Map<GpuMetric, Integer>> limits;

    NvmlTemperatures(NvmlReader reader) {
        this.reader = reader;
        this.limits = new RareValues<>(NvmlGpuSource.SAMPLES_PER_INVENTORY, this::limits);
    }

    /** A limit: the number of its threshold, and of the field that newer cards have in its place. */
    private enum Limit {
        SHUTDOWN(GpuMetric.SHUTDOWN_TEMPERATURE, 0, 193),
        SLOWDOWN(GpuMetric.SLOWDOWN_TEMPERATURE, 1, 194);

        private final GpuMetric metric;
        private final int threshold;
        private final int field;

        Limit(GpuMetric metric, int threshold, int field) {
            this.metric = metric;
            this.threshold = threshold;
            this.field = field;
        }
    }

    /** The core temperature, if it is known. */
    Map<GpuMetric, Integer> of(long device) {
        Map<GpuMetric, Integer> known = new EnumMap<>(GpuMetric.class);
        put(known, GpuMetric.TEMPERATURE, core(device));
        return known;
    }

    Map<GpuMetric, Integer> limitsOf(long device) {
        return limits.of(device);
    }

    void forget() {
        limits.forget();
    }

    private Map<GpuMetric, Integer> limits(long device) {
        Map<GpuMetric, Integer> known = new EnumMap<>(GpuMetric.class);
        OptionalInt core = core(device);
        for (Limit limit : Limit.values()) {
            OptionalInt threshold = asked(
                    reader.library().call(NvmlCall.TEMPERATURE_LIMIT, device, limit.threshold, reader.cleared()), 0);
            put(known, limit.metric, threshold.isPresent() ? threshold : byMargin(device, core, limit.field));
        }
        return known;
    }

    private OptionalInt core(long device) {
        MemorySegment buffer = reader.cleared();
        buffer.set(ValueLayout.JAVA_INT, 0, VERSION_1);
        int result = reader.library().call(NvmlCall.TEMPERATURE, device, buffer);
        if (result == NvmlResult.FUNCTION_NOT_FOUND || result == NvmlResult.ARGUMENT_VERSION_MISMATCH) {
            // The header says "unsigned", the driver gives frost as two's complement.
            return asked(reader.library().call(NvmlCall.TEMPERATURE_OLD, device, CORE, reader.cleared()), 0);
        }
        return asked(result, VALUE_OFFSET);
    }

    /** Newer cards report their distance from the point where they slow down, and their limits as such a distance. */
    private OptionalInt byMargin(long device, OptionalInt core, int field) {
        MemorySegment buffer = reader.cleared();
        buffer.set(ValueLayout.JAVA_INT, 0, MARGIN_VERSION_1);
        OptionalInt margin = asked(reader.library().call(NvmlCall.TEMPERATURE_MARGIN, device, buffer), MARGIN_OFFSET);
        if (core.isEmpty() || margin.isEmpty()) {
            return OptionalInt.empty();
        }
        OptionalInt distance = reader.field(device, field);
        return distance.isPresent()
                ? OptionalInt.of(core.getAsInt() + margin.getAsInt() - distance.getAsInt())
                : distance;
    }

    private OptionalInt asked(int result, int offset) {
        return reader.succeeded(result) ? OptionalInt.of((int) reader.intAt(offset)) : OptionalInt.empty();
    }

    private static void put(Map<GpuMetric, Integer> known, GpuMetric metric, OptionalInt number) {
        Integer value = number.isPresent() ? metric.believed(number.getAsInt()) : null;
        if (value != null) {
            known.put(metric, value);
        }
    }
}
