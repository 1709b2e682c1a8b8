package org.corelink.node.gpu;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * GPUs without memory of their own, which use that of the host together with the CPU. The driver reports no memory for them.
 * Other GPUs without a value keep it unknown, because it can be the first sign of a fault.
 */
public final class SharedMemory {
    /** GB10 of DGX Spark; Thor; and every Jetson, whose driver is called nvgpu. */
    private static final Pattern MODELS = Pattern.compile("\\bGB10\\b|\\bThor\\b|\\(nvgpu\\)");

    private SharedMemory() {}

    /** Whether a GPU of that model uses the memory of the host. */
    static boolean isUsedBy(String model) {
        return MODELS.matcher(model).find();
    }

    /** The GPU with the memory of the host, if both share it and the GPU works. */
    public static Gpu fill(Gpu gpu, long hostTotalMiB, long hostUsedMiB) {
        Integer hostUsed = GpuMetric.HOST_MEMORY_USED.believed((double) hostUsedMiB);
        if (gpu.reading().isMemoryShared() && hostUsed != null) {
            return gpu.with(GpuMetric.HOST_MEMORY_USED, hostUsed);
        }
        Integer known = gpu.reading().memoryTotalMiB();
        if (!isUsedBy(gpu.model()) || !gpu.condition().isWorking() || (known != null && known > 0)) {
            return gpu;
        }
        Map<GpuMetric, Integer> values = new EnumMap<>(GpuMetric.class);
        values.putAll(gpu.reading().values());
        values.remove(GpuMetric.MEMORY_USED);
        put(values, GpuMetric.MEMORY_TOTAL, hostTotalMiB);
        put(values, GpuMetric.HOST_MEMORY_USED, hostUsedMiB);
        List<GpuProcess> processes = gpu.reading().processes();
        if (processes != null
                && (processes.isEmpty() || processes.stream().anyMatch(each -> each.memoryMiB() != null))) {
            put(values, GpuMetric.MEMORY_USED, sum(processes));
        }
        return gpu.with(new GpuReading(values, gpu.reading().throttleReasons(), processes));
    }

    private static long sum(List<GpuProcess> processes) {
        return processes.stream()
                .map(GpuProcess::memoryMiB)
                .filter(Objects::nonNull)
                .mapToLong(Integer::longValue)
                .sum();
    }

    private static void put(Map<GpuMetric, Integer> values, GpuMetric metric, long mib) {
        Integer believed = metric.believed((double) mib);
        if (believed != null) {
            values.put(metric, believed);
        }
    }
}
