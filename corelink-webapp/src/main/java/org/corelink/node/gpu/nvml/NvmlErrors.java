package org.corelink.node.gpu.nvml;

import java.lang.foreign.MemorySegment;
import java.util.EnumMap;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.nvml.NvmlCall.NvmlResult;
import org.jspecify.annotations.Nullable;

/**
 * The errors of a device.
 *
 * @param counters and what the driver advises
 * @param fault of its memory, or null
 */
record NvmlErrors(
        Map<GpuMetric, Integer> counters, @Nullable String fault) {
    /** {@code NVML_GPU_RECOVERY_ACTION_GPU_RESET}. */
    static final int RESET = 1;

    /** {@code NVML_MEMORY_ERROR_TYPE_*}, {@code NVML_*_ECC}. */
    private static final int CORRECTED = 0;

    private static final int UNCORRECTED = 1;
    private static final int VOLATILE = 0;
    private static final int AGGREGATE = 1;

    /** {@code NVML_PAGE_RETIREMENT_CAUSE_*}. */
    private static final int MANY_SINGLE_BIT = 0;

    private static final int DOUBLE_BIT = 1;

    /** {@code NVML_FI_DEV_GET_GPU_RECOVERY_ACTION}, in drivers since 565. */
    private static final int RECOVERY_ACTION = 230;

    /** The actions that {@link GpuMetric#RECOVERY_ACTION} has. */
    private static final int MOST_ACTION = 4;

    private static final int RESTART_NODE = 2;
    private static final int RECOVER_IMEX_DOMAIN = 5;

    /** A restart of the node resets the bus, too. */
    private static final int RESET_BUS = 6;

    private static final int RESTART_SYSTEM = 7;

    /** Two flags follow the two numbers of remapped rows. */
    private static final int REMAPPING_PENDING_OFFSET = 8;

    private static final int REMAPPING_FAILED_OFFSET = 12;

    static NvmlErrors of(NvmlReader reader, long device) {
        Map<GpuMetric, Integer> known = new EnumMap<>(GpuMetric.class);
        NvmlReadings.put(known, GpuMetric.CORRECTED_ERRORS, errors(reader, device, CORRECTED, VOLATILE));
        NvmlReadings.put(known, GpuMetric.UNCORRECTED_ERRORS, errors(reader, device, UNCORRECTED, VOLATILE));
        NvmlReadings.put(known, GpuMetric.LIFETIME_CORRECTED_ERRORS, errors(reader, device, CORRECTED, AGGREGATE));
        NvmlReadings.put(known, GpuMetric.LIFETIME_UNCORRECTED_ERRORS, errors(reader, device, UNCORRECTED, AGGREGATE));
        NvmlReadings.put(known, GpuMetric.RETIRED_PAGES_SINGLE_BIT, retiredPages(reader, device, MANY_SINGLE_BIT));
        NvmlReadings.put(known, GpuMetric.RETIRED_PAGES_DOUBLE_BIT, retiredPages(reader, device, DOUBLE_BIT));
        int advice = advice(reader, device).orElse(0);
        NvmlReadings.put(known, GpuMetric.RECOVERY_ACTION, OptionalDouble.of(action(advice)));
        if (reader.succeeded(reader.library().callForFour(NvmlCall.REMAPPED_ROWS, device, reader.cleared()))) {
            NvmlReadings.put(known, GpuMetric.REMAPPED_ROWS_CORRECTED, reader.numberAt(0));
            NvmlReadings.put(known, GpuMetric.REMAPPED_ROWS_UNCORRECTED, reader.numberAt(Integer.BYTES));
            if (reader.intAt(REMAPPING_FAILED_OFFSET) != 0) {
                return new NvmlErrors(known, GpuCondition.REMAPPING_FAILED);
            }
            if (reader.intAt(REMAPPING_PENDING_OFFSET) != 0) {
                return new NvmlErrors(known, GpuCondition.REMAPPING_PENDING);
            }
        }
        return new NvmlErrors(known, action(advice) > MOST_ACTION ? GpuCondition.ADVICE + inWords(advice) : null);
    }

    private static int action(int advice) {
        return advice == RESET_BUS || advice == RESTART_SYSTEM ? RESTART_NODE : advice;
    }

    private static String inWords(int advice) {
        return advice == RECOVER_IMEX_DOMAIN ? "to recover the IMEX domain" : "action " + advice;
    }

    /** What the driver advises, 0 for nothing; empty if it gives no advice. */
    static OptionalInt advice(NvmlReader reader, long device) {
        return reader.field(device, RECOVERY_ACTION);
    }

    private static OptionalDouble errors(NvmlReader reader, long device, int type, int counter) {
        return reader.succeeded(reader.library().call(NvmlCall.ECC_ERRORS, device, type, counter, reader.cleared()))
                ? OptionalDouble.of((double) reader.longAt(0))
                : OptionalDouble.empty();
    }

    /** Asked with no room for their addresses, the library gives their number. */
    private static OptionalDouble retiredPages(NvmlReader reader, long device, int cause) {
        int result = reader.library().call(NvmlCall.RETIRED_PAGES, device, cause, reader.cleared(), MemorySegment.NULL);
        return result == NvmlResult.INSUFFICIENT_SIZE || reader.succeeded(result)
                ? reader.numberAt(0)
                : OptionalDouble.empty();
    }
}
