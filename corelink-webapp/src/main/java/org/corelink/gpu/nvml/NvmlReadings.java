package org.corelink.gpu.nvml;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.EnumMap;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import org.corelink.gpu.GpuMetric;
import org.corelink.gpu.GpuReading;
import org.corelink.gpu.GpuSurroundings;
import org.corelink.gpu.ThrottleReason;
import org.corelink.gpu.nvml.NvmlCall.NvmlResult;
import org.jspecify.annotations.Nullable;

/** Asks the library how a device is at this moment. One thread. */
final class NvmlReadings {
    /** Error numbers (XID) come at once, and make all counters be read. */
    private static final int SAMPLES_PER_ERRORS = 12;

    /** 15 s while nobody looks: a reading passes for live as long. */
    private static final int SAMPLES_PER_THROUGHPUT = 3;

    /** {@code NVML_CLOCK_SM} and {@code _MEM}. */
    private static final int SM = 1;

    private static final int MEM = 2;

    /** {@code NVML_PCIE_UTIL_TX_BYTES} and {@code _RX_BYTES}; the driver measures each for 20 ms. */
    private static final int TX = 0;

    private static final int RX = 1;

    /** {@code nvmlUtilization_t}: gpu, then memory. */
    private static final int MEMORY_UTILIZATION_OFFSET = 4;

    private final NvmlReader reader;
    private final NvmlTemperatures temperatures;
    private final RareValues<Map<GpuMetric, Integer>> throughput;
    private final RareValues<NvmlErrors> errors;
    private final RareValues<OptionalDouble> numaNodes;
    private final NvmlMemory memory;
    private final NvmlProcesses processes;

    NvmlReadings(NvmlReader reader, GpuSurroundings surroundings) {
        this.reader = reader;
        this.temperatures = new NvmlTemperatures(reader);
        this.throughput = new RareValues<>(SAMPLES_PER_THROUGHPUT, this::throughput);
        this.errors = new RareValues<>(SAMPLES_PER_ERRORS, device -> NvmlErrors.of(reader, device));
        this.numaNodes = new RareValues<>(NvmlGpuSource.SAMPLES_PER_INVENTORY, this::numaNode);
        this.memory = new NvmlMemory(reader);
        this.processes = new NvmlProcesses(reader, surroundings);
    }

    /** Everything but the newest error number, which the driver reports by itself. */
    GpuReading of(long device) {
        Map<GpuMetric, Integer> known = new EnumMap<>(GpuMetric.class);
        putUtilization(known, device);
        NvmlMemory.Amount amount = memory.of(device);
        put(known, GpuMetric.MEMORY_USED, amount.used());
        put(known, GpuMetric.MEMORY_TOTAL, amount.total());
        put(known, GpuMetric.POWER, reader.watts(NvmlCall.POWER, device));
        put(known, GpuMetric.POWER_LIMIT, reader.watts(NvmlCall.POWER_LIMIT, device));
        put(known, GpuMetric.ENERGY, reader.wattHours(NvmlCall.ENERGY, device));
        put(known, GpuMetric.FAN, reader.number(NvmlCall.FAN, device));
        put(known, GpuMetric.SM_CLOCK, reader.number(NvmlCall.CLOCK, device, SM));
        put(known, GpuMetric.MEMORY_CLOCK, reader.number(NvmlCall.CLOCK, device, MEM));
        put(known, GpuMetric.PERFORMANCE_STATE, reader.number(NvmlCall.PERFORMANCE_STATE, device));
        if (!reader.faults().isEmpty()) {
            forget();
        }
        putRare(known, device);
        return new GpuReading(known, throttleReasons(device), processes.of(device));
    }

    /** Whether the driver denies this process access to the memory readings. */
    boolean isMemoryDenied(long device) {
        return memory.isDenied(device);
    }

    private void putRare(Map<GpuMetric, Integer> known, long device) {
        known.putAll(temperatures.of(device));
        known.putAll(throughput.of(device));
        put(known, GpuMetric.NUMA_NODE, numaNodes.of(device));
        NvmlErrors found = errors.of(device);
        known.putAll(found.counters());
        if (found.fault() != null) {
            reader.fault(found.fault());
        }
    }

    /** Reads everything in the next sample: after an error, and when devices got other handles. */
    void forget() {
        temperatures.forget();
        throughput.forget();
        errors.forget();
        numaNodes.forget();
    }

    /** An error only means that the GPU is not a NUMA node, so it is not a fault. */
    private OptionalDouble numaNode(long device) {
        return reader.library().call(NvmlCall.NUMA_NODE, device, reader.cleared()) == NvmlResult.SUCCESS
                ? reader.numberAt(0)
                : OptionalDouble.empty();
    }

    private Map<GpuMetric, Integer> throughput(long device) {
        Map<GpuMetric, Integer> known = new EnumMap<>(GpuMetric.class);
        put(known, GpuMetric.PCIE_SENT, reader.number(NvmlCall.PCIE_THROUGHPUT, device, TX));
        put(known, GpuMetric.PCIE_RECEIVED, reader.number(NvmlCall.PCIE_THROUGHPUT, device, RX));
        return known;
    }

    private void putUtilization(Map<GpuMetric, Integer> known, long device) {
        if (reader.succeeded(reader.library().call(NvmlCall.UTILIZATION, device, reader.cleared()))) {
            put(known, GpuMetric.UTILIZATION, reader.numberAt(0));
            put(known, GpuMetric.MEMORY_UTILIZATION, reader.numberAt(MEMORY_UTILIZATION_OFFSET));
        }
        put(known, GpuMetric.ENCODER, reader.firstOfTwo(NvmlCall.ENCODER, device));
        put(known, GpuMetric.DECODER, reader.firstOfTwo(NvmlCall.DECODER, device));
    }

    static void put(Map<GpuMetric, Integer> known, GpuMetric metric, OptionalDouble number) {
        if (number.isPresent()) {
            put(known, metric, metric.believed(number.getAsDouble()));
        }
    }

    private static void put(Map<GpuMetric, Integer> known, GpuMetric metric, @Nullable Integer value) {
        if (value != null) {
            known.put(metric, value);
        }
    }

    private @Nullable Set<ThrottleReason> throttleReasons(long device) {
        return reader.succeeded(reader.library().call(NvmlCall.THROTTLE_REASONS, device, reader.cleared()))
                ? ThrottleReason.ofMask(reader.longAt(0))
                : null;
    }

    /** Asks the library for the memory of a device. Whole MiB, cut, as nvidia-smi prints them. */
    static final class NvmlMemory {
        /** {@code nvmlMemory_v2_t}: version, total, reserved, free, used. */
        private static final int VERSION_2 = 40 | 2 << 24;

        private static final int TOTAL_2 = 8;
        private static final int USED_2 = 32;

        /** {@code nvmlMemory_t}: total, free, used; there the used part includes what the driver reserves. */
        private static final int TOTAL = 0;

        private static final int USED = 16;
        private static final double MIB = 1 << 20;

        private static final Amount NONE = new Amount(null, null);

        private final NvmlReader reader;

        NvmlMemory(NvmlReader reader) {
            this.reader = reader;
        }

        /** Memory, MiB; null is unknown. */
        record Amount(@Nullable Integer used, @Nullable Integer total) {}

        Amount of(long device) {
            MemorySegment buffer = reader.cleared();
            buffer.set(ValueLayout.JAVA_INT, 0, VERSION_2);
            int result = reader.library().call(NvmlCall.MEMORY, device, buffer);
            if (result == NvmlResult.FUNCTION_NOT_FOUND || result == NvmlResult.ARGUMENT_VERSION_MISMATCH) {
                return reader.succeeded(reader.library().call(NvmlCall.MEMORY_OLD, device, reader.cleared()))
                        ? amount(USED, TOTAL)
                        : NONE;
            }
            return reader.succeeded(result) ? amount(USED_2, TOTAL_2) : NONE;
        }

        boolean isDenied(long device) {
            return reader.library().call(NvmlCall.MEMORY_OLD, device, reader.cleared()) == NvmlResult.NO_PERMISSION;
        }

        private Amount amount(int used, int total) {
            return new Amount(
                    mib(GpuMetric.MEMORY_USED, reader.longAt(used)), mib(GpuMetric.MEMORY_TOTAL, reader.longAt(total)));
        }

        /** The number of bytes as a metric of MiB; all bits set stand for unknown, and are below zero here. */
        static @Nullable Integer mib(GpuMetric metric, long bytes) {
            return metric.believed(Math.floor(bytes / MIB));
        }
    }
}
