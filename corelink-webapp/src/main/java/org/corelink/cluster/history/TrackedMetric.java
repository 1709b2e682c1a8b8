package org.corelink.cluster.history;

import java.util.List;
import java.util.function.Function;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.system.SystemReading;
import org.corelink.node.system.SystemReading.MemorySize;
import org.jspecify.annotations.Nullable;

/**
 * A value with history. It is stored as the offset from its lowest value, in as few bytes as its range needs. The highest
 * code means unknown, so that 0 is always a real reading.
 *
 * @param key of its column, which has its label
 * @param jsonName its field in JSON
 * @param jsonFactor from the stored value to JSON
 * @param reading takes the value from a GPU's or a node's readings; null if unknown
 */
public record TrackedMetric<T>(
        String key, String jsonName, long jsonFactor, int lowest, int highest, Function<T, @Nullable Integer> reading) {
    /** The metrics of a GPU with history. */
    public static final List<TrackedMetric<GpuReading>> OF_GPU =
            GpuMetric.PLOTTED.stream().map(TrackedMetric::of).toList();

    /** Load and memory of a node, percent. */
    public static final List<TrackedMetric<NodeState>> OF_NODE = List.of(
            new TrackedMetric<>("cpu", "cpuPercent", 1, 0, 100, TrackedMetric::cpuPercent),
            new TrackedMetric<>("ram", "memoryPercent", 1, 0, 100, TrackedMetric::memoryPercent));

    public static TrackedMetric<GpuReading> of(GpuMetric metric) {
        return new TrackedMetric<>(
                metric.key(),
                metric.jsonName(),
                metric.unit().toJson(1),
                metric.lowest(),
                metric.highest(),
                reading -> reading.value(metric));
    }

    /** The greatest value within a longer time. */
    public TrackedMetric<T> maximum() {
        return new TrackedMetric<>(key + "_max", jsonName + "Max", jsonFactor, lowest, highest, reading);
    }

    private static @Nullable Integer cpuPercent(NodeState state) {
        Double cpu = state.host().system().cpuPercent();
        return cpu == null ? null : (Integer) (int) Math.round(cpu);
    }

    private static @Nullable Integer memoryPercent(NodeState state) {
        SystemReading system = state.host().system();
        MemorySize memory = system.memory();
        return memory == null || memory.totalMiB() <= 0
                ? null
                : (Integer) (int) Math.round(100.0 * memory.usedMiB() / memory.totalMiB());
    }

    /** Bytes per value. If a range fills all codes, its highest value is stored as unknown. */
    int bytes() {
        int bits = Integer.SIZE - Integer.numberOfLeadingZeros(highest - lowest - 1);
        return Math.ceilDiv(bits, Byte.SIZE);
    }

    /** The code for unknown: all bits set. */
    int unknown() {
        return (int) ((1L << (Byte.SIZE * bytes())) - 1);
    }

    /** The code of a value; that of unknown for null and for values out of range. */
    int code(@Nullable Integer value) {
        boolean fits = value != null && value >= lowest && value <= highest && value - lowest < unknown();
        return fits ? value - lowest : unknown();
    }

    /** The value of a code; null for unknown. */
    @Nullable
    Integer value(int code) {
        return code == unknown() ? null : (Integer) (lowest + code);
    }
}
