package org.corelink.node.gpu.nvml;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.nvml.NvmlCall.NvmlResult;

/**
 * Measures SM, tensor and DRAM activity between two samples, with NVML's GPU performance monitoring (GPM). An error only leaves these
 * metrics unknown, so they never affect alerts or availability. Not thread-safe.
 */
final class NvmlActivity {
    /** {@code NVML_GPM_METRIC_SM_UTIL}, {@code _ANY_TENSOR_UTIL} and {@code _DRAM_BW_UTIL}, all in percent. */
    private static final List<Integer> IDS = List.of(2, 5, 10);

    private static final List<GpuMetric> METRICS =
            List.of(GpuMetric.SM_ACTIVITY, GpuMetric.TENSOR_ACTIVITY, GpuMetric.DRAM_ACTIVITY);

    /** Of both {@code nvmlGpmSupport_t} and {@code nvmlGpmMetricsGet_t}. */
    private static final int VERSION = 1;

    /** {@code nvmlGpmMetricsGet_t}: version, count, two samples, then the array of {@code nvmlGpmMetric_t}: ID, result, value, names. */
    private static final int FIRST_SAMPLE = 8;

    private static final int SECOND_SAMPLE = 16;
    private static final int ARRAY = 24;
    private static final int METRIC_BYTES = 40;
    private static final int METRIC_RESULT = 4;
    private static final int METRIC_VALUE = 8;

    /** The array grows with each release, and has 333 elements in CUDA 13. */
    private static final int ARRAY_LENGTH = 2_048;

    /** The driver needs more than 100 ms between two samples. */
    private static final Duration MIN_INTERVAL = Duration.ofMillis(200);

    private final NvmlReader reader;
    private final NvmlLibrary library;
    private final LongSupplier nanoTime;
    private final MemorySegment request =
            Arena.ofAuto().allocate(ARRAY + (long) ARRAY_LENGTH * METRIC_BYTES, Long.BYTES);
    private final Map<Long, Sample> previous = new HashMap<>();

    /** A buffer that NVML has allocated and filled, and the metrics up to it. */
    private record Sample(long handle, long nanos, Map<GpuMetric, Integer> metrics) {}

    NvmlActivity(NvmlReader reader, LongSupplier nanoTime) {
        this.reader = reader;
        this.library = reader.library();
        this.nanoTime = nanoTime;
    }

    Gpu addTo(Gpu gpu, long device) {
        Gpu measured = gpu;
        for (Map.Entry<GpuMetric, Integer> metric : measure(device).entrySet()) {
            measured = measured.with(metric.getKey(), metric.getValue());
        }
        return measured;
    }

    private Map<GpuMetric, Integer> measure(long device) {
        long now = nanoTime.getAsLong();
        Sample before = previous.get(device);
        if (before != null && now - before.nanos < MIN_INTERVAL.toNanos()) {
            return before.metrics;
        }
        OptionalLong handle = before != null || isSupported(device) ? take(device) : OptionalLong.empty();
        Map<GpuMetric, Integer> metrics =
                before != null && handle.isPresent() ? between(before.handle, handle.getAsLong()) : Map.of();
        if (before != null) {
            library.call(NvmlCall.GPM_FREE, previous.remove(device).handle);
        }
        handle.ifPresent(taken -> previous.put(device, new Sample(taken, now, metrics)));
        return metrics;
    }

    private boolean isSupported(long device) {
        MemorySegment support = reader.cleared();
        support.set(ValueLayout.JAVA_INT, 0, VERSION);
        return library.call(NvmlCall.GPM_SUPPORT, device, support) == NvmlResult.SUCCESS
                && reader.intAt(Integer.BYTES) != 0;
    }

    private OptionalLong take(long device) {
        if (library.call(NvmlCall.GPM_ALLOCATE, reader.cleared()) != NvmlResult.SUCCESS) {
            return OptionalLong.empty();
        }
        long handle = reader.longAt(0);
        if (library.callWithHandles(NvmlCall.GPM_SAMPLE, device, handle) == NvmlResult.SUCCESS) {
            return OptionalLong.of(handle);
        }
        library.call(NvmlCall.GPM_FREE, handle);
        return OptionalLong.empty();
    }

    private Map<GpuMetric, Integer> between(long first, long second) {
        request.set(ValueLayout.JAVA_INT, 0, VERSION);
        request.set(ValueLayout.JAVA_INT, Integer.BYTES, IDS.size());
        request.set(ValueLayout.JAVA_LONG, FIRST_SAMPLE, first);
        request.set(ValueLayout.JAVA_LONG, SECOND_SAMPLE, second);
        for (int i = 0; i < IDS.size(); i++) {
            metric(i).fill((byte) 0).set(ValueLayout.JAVA_INT, 0, IDS.get(i));
        }
        Map<GpuMetric, Integer> known = new EnumMap<>(GpuMetric.class);
        boolean succeeded = library.call(NvmlCall.GPM_METRICS, request) == NvmlResult.SUCCESS;
        for (int i = 0; succeeded && i < IDS.size(); i++) {
            if (metric(i).get(ValueLayout.JAVA_INT, METRIC_RESULT) == NvmlResult.SUCCESS) {
                NvmlReadings.put(
                        known,
                        METRICS.get(i),
                        OptionalDouble.of(Math.rint(metric(i).get(ValueLayout.JAVA_DOUBLE, METRIC_VALUE))));
            }
        }
        return known;
    }

    private MemorySegment metric(int index) {
        return request.asSlice(ARRAY + (long) index * METRIC_BYTES, METRIC_BYTES);
    }

    /** Frees the samples. Call it before NVML is shut down. */
    void close() {
        previous.values().forEach(sample -> library.call(NvmlCall.GPM_FREE, sample.handle));
        previous.clear();
    }
}
