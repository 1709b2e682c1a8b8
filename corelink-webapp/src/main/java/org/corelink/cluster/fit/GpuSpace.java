package org.corelink.cluster.fit;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.corelink.cluster.NodeView;
import org.corelink.node.gpu.Availability;
import org.corelink.node.gpu.Availability.Reason;
import org.corelink.node.gpu.CudaObstacle;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuInventory.MigPartition.Instance;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.reservation.Reservation;
import org.jspecify.annotations.Nullable;

/**
 * The memory that one new process can get on a GPU.
 *
 * @param from when its reservations end; null if it is available now
 * @param isShared whether other processes are using the GPU
 * @param migInstance the instance that has this memory; null for a whole GPU
 */
record GpuSpace(
        Gpu gpu,
        long mib,
        @Nullable Instant from,
        boolean isShared,
        @Nullable Integer migInstance) {

    /** The space now, and the space after the GPU's reservations. Empty if there is none, or if that is unknown. The user's own reservations don't count. */
    static Optional<GpuSpace> of(NodeView node, Gpu gpu, @Nullable String user) {
        Availability availability = isReservedFor(user, node, gpu.index())
                ? node.availability(gpu).without(Reason.RESERVED)
                : node.availability(gpu);
        Availability claims = withoutUse(availability);
        if (CudaObstacle.of(gpu).isPresent()) {
            return Optional.empty();
        }
        if (claims.isFree()) {
            return availability.isFree() || !gpu.inventory().isExclusive()
                    ? now(gpu, !availability.isFree())
                    : Optional.empty();
        }
        return claims.without(Reason.RESERVED, Reason.JOB).isFree()
                ? reservedUntil(node, gpu).flatMap(end -> later(gpu, end))
                : Optional.empty();
    }

    static boolean isReservedFor(@Nullable String user, NodeView node, int gpu) {
        List<Reservation> reservations =
                user == null ? List.of() : node.state().host().reservations().on(gpu);
        return !reservations.isEmpty()
                && reservations.stream()
                        .allMatch(each -> !each.job() && each.user().equals(user));
    }

    /** Other processes only reduce the space. Every other reason why a GPU isn't free rules it out. */
    private static Availability withoutUse(Availability availability) {
        return availability.without(
                Reason.PROCESS, Reason.DESKTOP, Reason.UNLISTED_LOAD, Reason.UNLISTED_MEMORY, Reason.RECENT_USE);
    }

    private static Optional<Instant> reservedUntil(NodeView node, Gpu gpu) {
        List<Reservation> reservations = node.state().host().reservations().on(gpu.index());
        return reservations.stream().anyMatch(each -> each.end() == null)
                ? Optional.empty()
                : reservations.stream().map(Reservation::end).max(Comparator.naturalOrder());
    }

    private static Optional<GpuSpace> now(Gpu gpu, boolean isShared) {
        if (gpu.inventory().mig().isEnabled()) {
            return largestInstance(gpu, null, isShared);
        }
        return Optional.ofNullable(gpu.reading().memoryFreeMiB())
                .map(free -> new GpuSpace(gpu, free, null, isShared, null));
    }

    private static Optional<GpuSpace> later(Gpu gpu, Instant end) {
        if (gpu.inventory().mig().isEnabled()) {
            return largestInstance(gpu, end, false);
        }
        GpuReading reading = gpu.reading();
        Integer total = reading.memoryTotalMiB();
        Integer free = reading.memoryFreeMiB();
        if (total == null || free == null) {
            return Optional.empty();
        }
        // What the CPU uses of unified memory isn't released with the GPU.
        long released = Objects.requireNonNullElse(reading.memoryUsedMiB(), 0);
        long mib = reading.isMemoryShared()
                ? Math.min(total, free + released)
                : total - Objects.requireNonNullElse(reading.value(GpuMetric.MEMORY_RESERVED), 0);
        return Optional.of(new GpuSpace(gpu, mib, end, false, null));
    }

    private static Optional<GpuSpace> largestInstance(Gpu gpu, @Nullable Instant from, boolean isShared) {
        List<GpuSpace> spaces = new ArrayList<>();
        for (Instance instance : gpu.inventory().mig().instances()) {
            Integer total = instance.memoryTotalMiB();
            Integer used = from == null ? instance.memoryUsedMiB() : Integer.valueOf(0);
            if (total != null && used != null) {
                spaces.add(new GpuSpace(gpu, Math.max(0, total - used), from, isShared, instance.index()));
            }
        }
        return spaces.stream().max(Comparator.comparingLong(GpuSpace::mib));
    }

    /** Why a new process can't have all of a GPU's memory now; empty if it can. */
    static Optional<String> obstacle(NodeView node, Gpu gpu) {
        Availability availability = node.availability(gpu);
        if (CudaObstacle.of(gpu).isPresent()) {
            return CudaObstacle.of(gpu).map(CudaObstacle::describe);
        }
        Optional<Reason> claim = withoutUse(availability).reason();
        if (claim.isPresent()) {
            return claim.map(Reason::describe);
        }

        if (gpu.inventory().mig().isEnabled()) {
            return Optional.of(
                    gpu.inventory().mig().instances().isEmpty()
                            ? "MIG is enabled without any instances"
                            : "split into MIG instances, and a process can use only one");
        }
        if (gpu.reading().memoryFreeMiB() == null) {
            return Optional.of("free memory can't be read");
        }
        Optional<String> use = availability
                .reason()
                .map(reason ->
                        reason.describe() + (gpu.inventory().isExclusive() ? ", in exclusive compute mode" : ""));
        return gpu.reading().isMemoryShared()
                ? Optional.of(use.map(text -> text + ", and ").orElse("") + "memory is shared with the CPU")
                : use;
    }
}
