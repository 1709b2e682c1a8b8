package org.corelink.node.gpu.source;

import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.ThrottleReason;
import org.corelink.node.linux.ProcFiles;
import org.jspecify.annotations.Nullable;

/**
 * The runtime power management of a GPU. An idle GPU can power itself down, but any query wakes it or restarts its idle timer. Reading
 * these files does neither.
 *
 * @param device the GPU's directory in {@code /sys}
 * @param idleTime how long the GPU must be left alone to fall asleep
 */
public record RuntimePower(Path device, Duration idleTime) {
    private static final Set<String> ASLEEP = Set.of("suspended", "suspending");

    public boolean isAsleep() {
        return ASLEEP.contains(attribute("runtime_status"));
    }

    /** Whether an idle GPU that was last queried this long ago should be left alone, so that it can fall asleep. */
    public boolean mayBeFallingAsleep(long sinceQueryNanos) {
        return sinceQueryNanos < idleTime.toNanos() && attribute("control").equals("auto");
    }

    private String attribute(String name) {
        return ProcFiles.beginning(device.resolve("power").resolve(name)).strip();
    }

    /**
     * The reading of a sleeping GPU.
     *
     * @param memory the memory metrics that are known without waking it
     */
    public static GpuReading asleep(Map<GpuMetric, Integer> memory, @Nullable List<GpuProcess> processes) {
        Map<GpuMetric, Integer> values = new EnumMap<>(GpuMetric.class);
        values.putAll(memory);
        values.put(GpuMetric.UTILIZATION, 0);
        values.put(GpuMetric.ASLEEP, 1);
        return new GpuReading(values, Set.of(ThrottleReason.IDLE), processes);
    }
}
