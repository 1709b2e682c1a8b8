package org.corelink.node.gpu.nvml;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.ThrottleReason;
import org.corelink.node.gpu.nvml.NvmlCall.NvmlResult;
import org.corelink.node.gpu.source.GpuSurroundings;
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

    /** One of these codes is enough, the worst first. */
    private static final List<Integer> FATAL = List.of(
            NvmlResult.GPU_IS_LOST, NvmlResult.RESET_REQUIRED, NvmlResult.INSUFFICIENT_POWER, NvmlResult.IRQ_ISSUE);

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

    /** A sample of the GPU, with everything but the newest error number, which the driver reports by itself. */
    Gpu of(GpuInventory inventory, long device) {
        Map<GpuMetric, Integer> known = new EnumMap<>(GpuMetric.class);
        Set<GpuMetric> failed = EnumSet.noneOf(GpuMetric.class);
        readVital(GpuMetric.UTILIZATION, failed, () -> putUtilization(known, device));
        readVital(GpuMetric.MEMORY_USED, failed, () -> putMemory(known, device));
        readVital(
                GpuMetric.PERFORMANCE_STATE,
                failed,
                () -> put(known, GpuMetric.PERFORMANCE_STATE, reader.number(NvmlCall.PERFORMANCE_STATE, device)));
        put(known, GpuMetric.ENCODER, reader.firstOfTwo(NvmlCall.ENCODER, device));
        put(known, GpuMetric.DECODER, reader.firstOfTwo(NvmlCall.DECODER, device));
        put(known, GpuMetric.POWER, reader.watts(NvmlCall.POWER, device));
        put(known, GpuMetric.POWER_LIMIT, reader.watts(NvmlCall.POWER_LIMIT, device));
        put(known, GpuMetric.ENERGY, reader.wattHours(NvmlCall.ENERGY, device));
        put(known, GpuMetric.FAN, reader.number(NvmlCall.FAN, device));
        put(known, GpuMetric.SM_CLOCK, reader.number(NvmlCall.CLOCK, device, SM));
        put(known, GpuMetric.MEMORY_CLOCK, reader.number(NvmlCall.CLOCK, device, MEM));
        if (!reader.errors().isEmpty()) {
            forget();
        }
        readVital(GpuMetric.TEMPERATURE, failed, () -> known.putAll(temperatures.of(device)));
        known.putAll(temperatures.limitsOf(device));
        known.putAll(throughput.of(device));
        put(known, GpuMetric.NUMA_NODE, numaNodes.of(device));
        NvmlErrors found = errors.of(device);
        known.putAll(found.counters());
        failed.removeAll(known.keySet());
        Gpu gpu = Gpu.of(inventory, new GpuReading(known, throttleReasons(device), processes.of(device)), List.of());
        return gpu.with(condition(gpu, failed.size() >= GpuCondition.HUNG_ERRORS, found.fault()));
    }

    private void readVital(GpuMetric metric, Set<GpuMetric> failed, Runnable read) {
        int before = reader.errors().size();
        read.run();
        if (reader.errors().size() > before) {
            failed.add(metric);
        }
    }

    /** Decides by NVML's codes. Its messages differ between drivers. */
    private GpuCondition condition(Gpu gpu, boolean isHung, @Nullable String advice) {
        List<Integer> codes = reader.errors();
        Optional<Integer> fatal = FATAL.stream().filter(codes::contains).findFirst();
        if (fatal.isPresent()) {
            return condition(fatal.get());
        }
        if (advice != null && !advice.equals(GpuCondition.REMAPPING_PENDING)) {
            return GpuCondition.error(advice);
        }
        if (!codes.isEmpty() && (isHung || !gpu.reading().hasMainMetrics())) {
            return condition(codes.getFirst());
        }
        return advice == null ? gpu.condition() : new GpuCondition(GpuCondition.State.WORKING, advice);
    }

    /** The condition of a GPU that fails with this code. */
    GpuCondition condition(int code) {
        return code == NvmlResult.GPU_IS_LOST
                ? new GpuCondition(GpuCondition.State.LOST, GpuCondition.LOST)
                : GpuCondition.error(reader.library().inWords(code));
    }

    private void putMemory(Map<GpuMetric, Integer> known, long device) {
        NvmlMemory.Amount amount = memory.of(device);
        put(known, GpuMetric.MEMORY_USED, amount.used());
        put(known, GpuMetric.MEMORY_TOTAL, amount.total());
        put(known, GpuMetric.MEMORY_RESERVED, amount.reserved());
    }

    /** Whether the driver denies this process access to the memory readings. */
    boolean isMemoryDenied(long device) {
        return memory.isDenied(device);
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
        private static final int FREE_2 = 24;
        private static final int USED_2 = 32;

        /** {@code nvmlMemory_t}: total, free, used; there the used part includes what the driver reserves. */
        private static final int TOTAL = 0;

        private static final int USED = 16;
        private static final double MIB = 1 << 20;

        private static final Amount NONE = new Amount(null, null, null);

        private final NvmlReader reader;

        NvmlMemory(NvmlReader reader) {
            this.reader = reader;
        }

        /** Memory, MiB; null is unknown. */
        record Amount(
                @Nullable Integer used,
                @Nullable Integer total,
                @Nullable Integer reserved) {}

        Amount of(long device) {
            MemorySegment buffer = reader.cleared();
            buffer.set(ValueLayout.JAVA_INT, 0, VERSION_2);
            int result = reader.library().call(NvmlCall.MEMORY, device, buffer);
            if (result == NvmlResult.FUNCTION_NOT_FOUND || result == NvmlResult.ARGUMENT_VERSION_MISMATCH) {
                return reader.succeeded(reader.library().call(NvmlCall.MEMORY_OLD, device, reader.cleared()))
                        ? amount(USED, TOTAL)
                        : NONE;
            }
            return reader.succeeded(result) ? withReserved(amount(USED_2, TOTAL_2)) : NONE;
        }

        boolean isDenied(long device) {
            return reader.library().call(NvmlCall.MEMORY_OLD, device, reader.cleared()) == NvmlResult.NO_PERMISSION;
        }

        private Amount amount(int used, int total) {
            return new Amount(
                    mib(GpuMetric.MEMORY_USED, reader.longAt(used)),
                    mib(GpuMetric.MEMORY_TOTAL, reader.longAt(total)),
                    null);
        }

        /** Takes the remainder, so that free memory is NVML's figure despite the rounding. */
        private Amount withReserved(Amount amount) {
            Integer free = mib(GpuMetric.MEMORY_TOTAL, reader.longAt(FREE_2));
            return amount.used == null || amount.total == null || free == null
                    ? amount
                    : new Amount(
                            amount.used,
                            amount.total,
                            GpuMetric.MEMORY_RESERVED.believed((double) amount.total - amount.used - free));
        }

        /** The number of bytes as a metric of MiB; all bits set stand for unknown, and are below zero here. */
        static @Nullable Integer mib(GpuMetric metric, long bytes) {
            return metric.believed(Math.floor(bytes / MIB));
        }
    }
}
