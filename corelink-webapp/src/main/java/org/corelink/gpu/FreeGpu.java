package org.corelink.gpu;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.corelink.gpu.Availability.Reason;
import org.jspecify.annotations.Nullable;

/**
 * What the samples of a GPU say about its {@link Availability}. "Free" needs positive evidence: the GPU works, its memory usage is known
 * and explained by a desktop at most, and its utilization was below {@value #BUSY_PERCENT}% for a minute.
 *
 * <p>This is only a part of the evidence. To learn whether somebody can have a GPU, ask {@code NodeView.availability}.
 */
public final class FreeGpu {
    /** From this utilization on, a GPU is in use. */
    public static final int BUSY_PERCENT = 5;

    private static final Duration QUIET = Duration.ofMinutes(1);

    /** The driver itself and the buffers of a desktop take less than the smaller of these two. */
    private static final int OVERHEAD_MIB = 1_024;

    private static final int OVERHEAD_PERCENT = 10;

    /** A process that only draws is a renderer or a game, and no desktop, if it takes this much memory. */
    private static final int RENDERER_PERCENT = 25;

    /** When each GPU was last in use, by index. */
    private final Map<Integer, Long> busyNanos = new HashMap<>();

    /** Nothing was observed yet. Used by one thread. */
    public FreeGpu() {}

    /** The GPUs of this node, each with the availability that the node reports. The time before the first call counts as unused. */
    public List<Gpu> mark(List<Gpu> gpus, long nowNanos) {
        return gpus.stream().map(gpu -> mark(gpu, nowNanos)).toList();
    }

    private Gpu mark(Gpu gpu, long nowNanos) {
        Availability found = ofSample(gpu);
        Availability source = gpu.reported();
        if (source != null) {
            // A source that doubts a GPU without a reason could not tell who uses it.
            found = found.and(source.without(Reason.UNSPECIFIED));
            found = source.has(Reason.UNSPECIFIED) ? found.with(Reason.NO_DATA) : found;
        }
        if (hasLoad(gpu.reading())) {
            busyNanos.put(gpu.index(), nowNanos);
        } else if (isStuck(gpu.reading())) {
            busyNanos.remove(gpu.index());
        }
        Long busy = busyNanos.get(gpu.index());
        boolean isRecent = busy != null && nowNanos - busy < QUIET.toNanos();
        return gpu.with(isRecent && !found.has(Reason.PROCESS) ? found.with(Reason.RECENT_USE) : found);
    }

    /**
     * What its node reports, because only the node sees all processes and the last minute. Earlier releases report less, and the newest
     * sample fills the gap.
     *
     * @param reserved what the reservations of the GPU say
     */
    public static Availability availability(Gpu gpu, Availability reserved) {
        Availability reported = gpu.reported();
        if (reported == null) {
            return ofSample(gpu).and(reserved);
        }
        if (!reported.has(Reason.UNSPECIFIED)) {
            return reported.and(reserved);
        }
        Availability found =
                ofSample(gpu).and(reported.without(Reason.UNSPECIFIED)).and(reserved);
        return found.isFree() ? found.with(Reason.PROCESS) : found;
    }

    /** Whether the GPU by itself is free, whatever the state of its node. */
    public static boolean isFree(Gpu gpu) {
        return availability(gpu, Availability.FREE).isFree();
    }

    /** Whether a process holds memory on the GPU and does not use it. */
    public static boolean isIdle(Gpu gpu) {
        GpuReading reading = gpu.reading();
        if (reading.utilizationPercent() == null || hasLoad(reading)) {
            return false;
        }
        Availability found = ofSample(gpu);
        return gpu.condition().isWorking()
                && !gpu.condition().isUnknownDevice()
                && (found.has(Reason.PROCESS) || found.has(Reason.UNLISTED_MEMORY));
    }

    private static Availability ofSample(Gpu gpu) {
        GpuReading reading = gpu.reading();
        Availability found = usage(reading);
        if (!gpu.condition().isWorking() || reading.value(GpuMetric.RECOVERY_ACTION) != null || isStuck(reading)) {
            found = found.with(Reason.FAULT);
        }
        return gpu.condition().isUnknownDevice() ? found.with(Reason.NO_DATA) : found;
    }

    private static Availability usage(GpuReading reading) {
        List<GpuProcess> processes = reading.processes();
        if (processes != null && processes.stream().anyMatch(process -> occupies(process, reading))) {
            return Availability.FREE.with(Reason.PROCESS);
        }
        Boolean hasMemory = hasUnexplainedMemory(reading);
        // Without a list of processes, nothing is unusual about a process that is not listed.
        if (processes == null && (hasLoad(reading) || Boolean.TRUE.equals(hasMemory))) {
            return Availability.FREE.with(Reason.PROCESS);
        }
        Availability found = hasLoad(reading) ? Availability.FREE.with(Reason.UNLISTED_LOAD) : Availability.FREE;
        if (hasMemory == null) {
            return found.with(Reason.NO_DATA);
        }
        return hasMemory ? found.with(Reason.UNLISTED_MEMORY) : found;
    }

    private static boolean hasLoad(GpuReading reading) {
        Integer percent = reading.utilizationPercent();
        return percent != null && percent >= BUSY_PERCENT && !isStuck(reading);
    }

    /** The driver reports a load that is known not to exist. */
    private static boolean isStuck(GpuReading reading) {
        return reading.value(GpuMetric.STUCK_SECONDS) != null;
    }

    /**
     * Whether more memory is in use than the listed processes explain; null if unknown. The driver does not list processes of other PID
     * namespaces, of Windows under WSL, and some that have just exited.
     */
    private static @Nullable Boolean hasUnexplainedMemory(GpuReading reading) {
        Integer used = reading.memoryUsedMiB();
        Integer total = reading.memoryTotalMiB();
        if (reading.isMemoryManagedByKernel()) {
            // The page cache uses it too, so only the list of processes can tell.
            return reading.processes() == null ? null : (Boolean) false;
        }
        if (used == null || total == null || total <= 0) {
            return reading.isAsleep() ? (Boolean) false : null;
        }
        long unexplained = used;
        for (GpuProcess process : reading.processes() == null ? List.<GpuProcess>of() : reading.processes()) {
            unexplained -= process.memoryMiB() == null ? 0 : process.memoryMiB();
        }
        return unexplained >= OVERHEAD_MIB || 100 * unexplained >= (long) OVERHEAD_PERCENT * total;
    }

    /**
     * Whether a process uses the GPU for more than a desktop. The driver lists a desktop as computing and drawing, like a simulator. Only
     * the latter takes much memory.
     */
    public static boolean occupies(GpuProcess process, GpuReading reading) {
        return switch (process.type()) {
            case COMPUTE, MPS -> true;
            case GRAPHICS -> Boolean.TRUE.equals(takes(process, RENDERER_PERCENT, reading));
            case COMPUTE_AND_GRAPHICS -> !Boolean.FALSE.equals(takes(process, OVERHEAD_PERCENT, reading));
        };
    }

    /** Whether a process takes this share of the GPU's memory, and more than a desktop does; null if unknown. */
    private static @Nullable Boolean takes(GpuProcess process, int percent, GpuReading reading) {
        Integer mib = process.memoryMiB();
        Integer total = reading.memoryTotalMiB();
        if (mib == null || total == null || total <= 0) {
            return null;
        }
        return 100L * mib >= (long) (mib >= OVERHEAD_MIB ? percent : RENDERER_PERCENT) * total;
    }
}
