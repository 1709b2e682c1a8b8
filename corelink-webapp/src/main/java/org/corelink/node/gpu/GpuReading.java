package org.corelink.node.gpu;

import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A sample of a GPU. Values that the driver does not report are null or missing in the map, never 0.
 *
 * @param values what is measured, in the unit of each metric
 * @param throttleReasons why it is slower than it could be; empty where it is not, null where unknown
 * @param processes on it, by process id; null where unknown
 */
public record GpuReading(
        Map<GpuMetric, Integer> values,
        @Nullable Set<ThrottleReason> throttleReasons,
        @Nullable List<GpuProcess> processes) {
    public static final GpuReading UNKNOWN = new GpuReading(Map.of(), null, null);

    public GpuReading {
        Map<GpuMetric, Integer> sorted = new EnumMap<>(GpuMetric.class);
        sorted.putAll(values);
        values = Collections.unmodifiableMap(sorted);
        throttleReasons = throttleReasons == null ? null : inOrder(throttleReasons);
        processes = processes == null ? null : List.copyOf(processes);
    }

    private static Set<ThrottleReason> inOrder(Set<ThrottleReason> reasons) {
        Set<ThrottleReason> sorted = EnumSet.noneOf(ThrottleReason.class);
        sorted.addAll(reasons);
        return Collections.unmodifiableSet(sorted);
    }

    /** A reading of the {@link GpuMetric#MAIN} alone, in their units. */
    public GpuReading(
            @Nullable Integer utilizationPercent,
            @Nullable Integer memoryUsedMiB,
            @Nullable Integer memoryTotalMiB,
            @Nullable Integer temperatureCelsius,
            @Nullable Integer powerWatts,
            @Nullable Integer powerLimitWatts,
            @Nullable Integer fanPercent,
            @Nullable Integer smClockMhz,
            @Nullable Integer memoryClockMhz) {
        this(
                known(metric -> switch (metric) {
                    case UTILIZATION -> utilizationPercent;
                    case MEMORY_USED -> memoryUsedMiB;
                    case MEMORY_TOTAL -> memoryTotalMiB;
                    case TEMPERATURE -> temperatureCelsius;
                    case POWER -> powerWatts;
                    case POWER_LIMIT -> powerLimitWatts;
                    case FAN -> fanPercent;
                    case SM_CLOCK -> smClockMhz;
                    case MEMORY_CLOCK -> memoryClockMhz;
                    default -> null;
                }),
                null,
                null);
    }

    /**
     * A reading of the {@link GpuMetric#MAIN} alone, whose values come from {@code values}, asked once for each.
     *
     * @param values gives null for what is unknown
     */
    public static GpuReading of(Function<GpuMetric, @Nullable Integer> values) {
        return new GpuReading(known(values), null, null);
    }

    private static Map<GpuMetric, Integer> known(Function<GpuMetric, @Nullable Integer> values) {
        Map<GpuMetric, Integer> known = new EnumMap<>(GpuMetric.class);
        for (GpuMetric metric : GpuMetric.MAIN) {
            Integer value = values.apply(metric);
            if (value != null) {
                known.put(metric, value);
            }
        }
        return known;
    }

    /** The value of one metric, in its unit; null if unknown. */
    public @Nullable Integer value(GpuMetric metric) {
        return values.get(metric);
    }

    /** The listed processes that are jobs. */
    public Stream<GpuProcess> jobs() {
        return Stream.ofNullable(processes).flatMap(List::stream).filter(GpuProcess::isJob);
    }

    /** Whether any of the {@link GpuMetric#MAIN} is known. */
    public boolean hasMainMetrics() {
        return !Collections.disjoint(values.keySet(), GpuMetric.MAIN);
    }

    /** Share of time in which a kernel ran, 0 to 100. */
    public @Nullable Integer utilizationPercent() {
        return value(GpuMetric.UTILIZATION);
    }

    /** Memory in use, MiB. */
    public @Nullable Integer memoryUsedMiB() {
        return value(GpuMetric.MEMORY_USED);
    }

    /** Memory of the card, MiB. */
    public @Nullable Integer memoryTotalMiB() {
        return value(GpuMetric.MEMORY_TOTAL);
    }

    /** Whether the GPU has no memory of its own, but uses that of the host together with the CPU. */
    public boolean isMemoryShared() {
        return values.containsKey(GpuMetric.HOST_MEMORY_USED);
    }

    /** Whether the GPU is powered down to save energy. No job runs on it then, and its sensors are off. */
    public boolean isAsleep() {
        return values.containsKey(GpuMetric.ASLEEP);
    }

    /** Whether Linux manages the GPU memory as a NUMA node. Memory in use then says nothing about processes. */
    public boolean isMemoryManagedByKernel() {
        return values.containsKey(GpuMetric.NUMA_NODE);
    }

    /** Memory that a process can get, MiB. Shared memory is also used by the CPU. */
    public @Nullable Integer memoryFreeMiB() {
        Integer used = isMemoryShared() ? value(GpuMetric.HOST_MEMORY_USED) : memoryUsedMiB();
        Integer total = memoryTotalMiB();
        int reserved = isMemoryShared() ? 0 : values.getOrDefault(GpuMetric.MEMORY_RESERVED, 0);
        return used == null || total == null || used > total ? null : (Integer) Math.max(0, total - used - reserved);
    }

    public @Nullable Integer temperatureCelsius() {
        return value(GpuMetric.TEMPERATURE);
    }

    public @Nullable Integer powerWatts() {
        return value(GpuMetric.POWER);
    }

    /** Enforced limit. */
    public @Nullable Integer powerLimitWatts() {
        return value(GpuMetric.POWER_LIMIT);
    }

    /** Share of the speed that its noise limit allows; the driver may report more than 100. */
    public @Nullable Integer fanPercent() {
        return value(GpuMetric.FAN);
    }

    public @Nullable Integer smClockMhz() {
        return value(GpuMetric.SM_CLOCK);
    }

    public @Nullable Integer memoryClockMhz() {
        return value(GpuMetric.MEMORY_CLOCK);
    }
}
