package org.corelink.node.gpu.source;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongSupplier;
import org.corelink.node.gpu.DesktopUse;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.linux.HostCounters;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.PidNamespace;
import org.corelink.shared.Impure;

/**
 * Detects GPUs that keep reporting full utilization while nothing runs on them, as some do after a resume, and sets
 * {@link GpuMetric#STUCK_SECONDS}. Only the node itself can tell, because it knows whether it sees every process. Not thread-safe.
 */
@Impure
public final class StuckLoad implements GpuSource {
    private static final int FULL_PERCENT = 99;

    /** Real work at full load reads memory more often than this. */
    private static final int MAX_MEMORY_UTILIZATION_PERCENT = 2;

    private static final double MAX_MEMORY_SHARE = 0.1;

    private final GpuSource source;
    private final LongSupplier nanoTime;

    /** When each GPU began to look stuck, by index. */
    private Map<Integer, Long> startNanos = Map.of();

    StuckLoad(GpuSource source, LongSupplier nanoTime) {
        this.source = source;
        this.nanoTime = nanoTime;
    }

    /** Adds the detection to {@code source}, unless this host hides processes. */
    public static GpuSource ofThisHost(GpuSource source) {
        return seesAllProcesses(LinuxProcess.PROC) ? new StuckLoad(source, System::nanoTime) : source;
    }

    /** The driver lists neither processes outside a container's PID namespace nor, on WSL, those of Windows. */
    static boolean seesAllProcesses(Path proc) {
        String kernel = new HostCounters(proc).kernelRelease().toLowerCase(Locale.ROOT);
        return PidNamespace.isOfHost(proc) && !kernel.contains("microsoft") && !kernel.contains("wsl");
    }

    /** Whether the reading shows full utilization. */
    public static boolean isFull(GpuReading reading) {
        Integer percent = reading.utilizationPercent();
        return percent != null && percent >= FULL_PERCENT;
    }

    @Override
    public GpuSample sample() {
        GpuSample sample = source.sample();
        long now = nanoTime.getAsLong();
        Map<Integer, Long> next = new HashMap<>();
        sample.gpus().stream()
                .filter(StuckLoad::looksStuck)
                .forEach(gpu -> next.put(gpu.index(), startNanos.getOrDefault(gpu.index(), now)));
        startNanos = next;
        return sample.with(sample.gpus().stream().map(gpu -> mark(gpu, now)).toList());
    }

    private Gpu mark(Gpu gpu, long now) {
        long minutes = Duration.ofNanos(now - startNanos.getOrDefault(gpu.index(), now))
                .toMinutes();
        return minutes == 0 ? gpu : gpu.with(GpuMetric.STUCK_SECONDS, (int) (60 * minutes));
    }

    /** Whether it reports full utilization, although nothing is on it. */
    public static boolean looksStuck(Gpu gpu) {
        GpuReading reading = gpu.reading();
        List<GpuProcess> processes = reading.processes();
        Integer memoryLoad = reading.value(GpuMetric.MEMORY_UTILIZATION);
        return isFull(reading)
                && gpu.condition().isWorking()
                && !gpu.inventory().mig().isEnabled()
                && processes != null
                && processes.stream().noneMatch(GpuProcess::isJob)
                && (processes.isEmpty() || !drawsWorkingPower(reading))
                && (memoryLoad == null ? processes.isEmpty() : memoryLoad <= MAX_MEMORY_UTILIZATION_PERCENT)
                && isMemoryNearlyEmpty(reading);
    }

    /** Whether it looks stuck, and needs no more than the next CUDA context to clear that. */
    public static boolean isClearedByNextJob(Gpu gpu) {
        return looksStuck(gpu) && gpu.reading().value(GpuMetric.RECOVERY_ACTION) == null;
    }

    private static boolean drawsWorkingPower(GpuReading reading) {
        Integer watts = reading.powerWatts();
        Integer limit = reading.powerLimitWatts();
        return watts != null && limit != null && watts > DesktopUse.MAX_POWER_SHARE * limit;
    }

    private static boolean isMemoryNearlyEmpty(GpuReading reading) {
        Integer used = reading.memoryUsedMiB();
        Integer total = reading.memoryTotalMiB();
        return used != null && total != null && used < MAX_MEMORY_SHARE * total;
    }
}
