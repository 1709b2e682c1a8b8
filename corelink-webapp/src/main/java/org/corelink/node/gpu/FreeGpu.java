package org.corelink.node.gpu;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.corelink.node.gpu.Availability.Reason;
import org.jspecify.annotations.Nullable;

/**
 * What the samples of a GPU say about its {@link Availability}. "Free" needs positive evidence: the GPU works, no job is on it, its
 * memory usage is known, and for a minute it had no more load than {@link DesktopUse a desktop} causes.
 *
 * <p>This is only a part of the evidence. To learn whether somebody can have a GPU, ask {@code NodeView.availability}.
 */
public final class FreeGpu {
    /** From this utilization on, a GPU is in use. */
    public static final int BUSY_PERCENT = 5;

    private static final Duration QUIET = Duration.ofMinutes(1);

    /** The driver itself and the buffers of a desktop take less than the smaller of these two. */
    public static final int OVERHEAD_MIB = 1_024;

    private static final int OVERHEAD_PERCENT = 10;

    /** Such as {@code GRID V100D-32Q} and {@code A40-24C}. */
    private static final Pattern VIRTUAL_GPU = Pattern.compile("^GRID |-[0-9]{1,3}[ABCQ]$");

    /** A service explains no more than this. Beyond it, the MPS server holds the memory of clients that aren't listed. */
    private static final int SERVICE_MIB = 256;

    /** When each GPU was last in use, by index. */
    private final Map<Integer, Long> busyNanos = new HashMap<>();

    /** Since when each GPU has been {@linkplain #isIdle idle}, by index. */
    private final Map<Integer, Long> idleNanos = new HashMap<>();

    /** Nothing was observed yet. Used by one thread. */
    public FreeGpu() {}

    /** The GPUs of this node, each with the availability and the idle time that the node reports. The time before the first call counts as unused. */
    public List<Gpu> mark(List<Gpu> gpus, long nowNanos) {
        return gpus.stream()
                .map(gpu -> withIdleTime(mark(gpu, nowNanos), nowNanos))
                .toList();
    }

    private Gpu withIdleTime(Gpu gpu, long nowNanos) {
        if (!isIdle(gpu)) {
            idleNanos.remove(gpu.index());
            return gpu;
        }
        long since = idleNanos.computeIfAbsent(gpu.index(), _ -> nowNanos);
        Duration idle = Duration.ofNanos(nowNanos - since).truncatedTo(ChronoUnit.MINUTES);
        return idle.isPositive() ? gpu.with(GpuMetric.IDLE_SECONDS, (int) idle.toSeconds()) : gpu;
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

    /** Whether a job holds memory on the GPU and does not use it. */
    public static boolean isIdle(Gpu gpu) {
        GpuReading reading = gpu.reading();
        // Without the list of processes, only its node can tell a desktop's memory from a job's.
        return reading.utilizationPercent() != null
                && !hasLoad(reading)
                && gpu.condition().isWorking()
                && !gpu.condition().isUnknownDevice()
                && isHeld(ofSample(gpu))
                && (gpu.reported() == null || isHeld(availability(gpu, Availability.FREE)));
    }

    private static boolean isHeld(Availability found) {
        return found.has(Reason.PROCESS) || found.has(Reason.UNLISTED_MEMORY);
    }

    /** The memory in use without that of a desktop; null if unknown. */
    public static @Nullable Long memoryBeyondDesktop(GpuReading reading) {
        Integer used = reading.memoryUsedMiB();
        return used == null ? null : (Long) (used - DesktopUse.memoryMiB(reading));
    }

    private static Availability ofSample(Gpu gpu) {
        GpuReading reading = gpu.reading();
        Availability found = usage(gpu);
        if (!gpu.condition().isWorking() || reading.value(GpuMetric.RECOVERY_ACTION) != null || isStuck(reading)) {
            found = found.with(Reason.FAULT);
        }
        if (CudaObstacle.of(gpu).isPresent()) {
            found = found.with(Reason.UNUSABLE);
        }
        return gpu.condition().isUnknownDevice() ? found.with(Reason.NO_DATA) : found;
    }

    private static Availability usage(Gpu gpu) {
        GpuReading reading = gpu.reading();
        List<GpuProcess> processes = reading.processes();
        if (reading.jobs().findAny().isPresent()) {
            return Availability.FREE.with(Reason.PROCESS);
        }
        Boolean hasMemory = hasUnexplainedMemory(gpu);
        // Without a list of processes, nothing is unusual about a process that is not listed.
        if (processes == null && (hasLoad(reading) || Boolean.TRUE.equals(hasMemory))) {
            return Availability.FREE.with(Reason.PROCESS);
        }
        Availability found = DesktopUse.isInTheWay(gpu) ? Availability.of(Reason.DESKTOP) : Availability.FREE;
        if (hasLoad(reading)) {
            found = found.with(DesktopUse.isPresent(reading) ? Reason.DESKTOP : Reason.UNLISTED_LOAD);
        }
        if (hasMemory == null) {
            return found.with(Reason.NO_DATA);
        }
        return hasMemory ? found.with(Reason.UNLISTED_MEMORY) : found;
    }

    private static boolean hasLoad(GpuReading reading) {
        Integer percent = reading.utilizationPercent();
        return percent != null
                && percent >= BUSY_PERCENT
                && !isStuck(reading)
                && !DesktopUse.explainsLoad(reading, percent);
    }

    /** The driver reports a load that is known not to exist. */
    private static boolean isStuck(GpuReading reading) {
        return reading.value(GpuMetric.STUCK_SECONDS) != null;
    }

    /**
     * Whether more memory is in use than the listed processes explain; null if unknown. The driver does not list processes of other PID
     * namespaces, of Windows under WSL, and some that have just exited.
     */
    private static @Nullable Boolean hasUnexplainedMemory(Gpu gpu) {
        GpuReading reading = gpu.reading();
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
            int mib = Objects.requireNonNullElse(process.memoryMiB(), 0);
            unexplained -= process.kind() == ProcessKind.SERVICE ? Math.min(mib, SERVICE_MIB) : mib;
        }
        return (unexplained >= OVERHEAD_MIB && !countsLargeReserveAsUsed(gpu))
                || 100 * unexplained >= (long) OVERHEAD_PERCENT * total;
    }

    /** A vGPU reserves about 7% of its memory, and drivers before 510 report that as used. */
    private static boolean countsLargeReserveAsUsed(Gpu gpu) {
        String driver = gpu.inventory().identity().driver();
        return driver != null
                && driver.compareTo("510") < 0
                && VIRTUAL_GPU.matcher(gpu.model()).find();
    }
}
