package org.corelink.search;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.gossip.MemberState;
import org.corelink.gpu.Availability;
import org.corelink.gpu.Availability.Reason;
import org.corelink.gpu.Gpu;
import org.corelink.gpu.GpuReading;
import org.corelink.node.reservation.Reservation;
import org.jspecify.annotations.Nullable;

/**
 * GPUs of a node that have room for a model.
 *
 * @param from end of the reservations of these GPUs; null if they are free now
 */
public record ModelRoom(
        NodeView node, List<Integer> gpus, @Nullable Instant from) {
    /** Part of the memory that stays free. */
    private static final double SPARE = 0.1;

    /** Servers divide a model among so many GPUs. */
    private static final List<Integer> COUNTS = List.of(1, 2, 4, 8, 16);

    public ModelRoom {
        gpus = List.copyOf(gpus);
    }

    /** @param from null if it is free now */
    private record Space(Gpu gpu, long mib, @Nullable Instant from) {
        boolean isThere(@Nullable Instant time) {
            return from == null || (time != null && !from.isAfter(time));
        }
    }

    /** The nodes with room for so many MiB: first those that have it now, and of these those that need the fewest GPUs. */
    public static List<ModelRoom> of(ClusterView view, long mib) {
        return view.nodes().stream()
                .flatMap(node -> of(node, mib).stream())
                .sorted(Comparator.comparing(ModelRoom::from, Comparator.nullsFirst(Comparator.naturalOrder()))
                        .thenComparingInt(room -> room.gpus.size()))
                .toList();
    }

    /** The earliest room on a node. */
    static Optional<ModelRoom> of(NodeView node, long mib) {
        if (node.membership() != MemberState.ONLINE) {
            return Optional.empty();
        }
        List<Space> spaces = node.state().gpus().stream()
                .flatMap(gpu -> space(node, gpu).stream())
                .sorted(Comparator.comparingLong(Space::mib).reversed())
                .toList();
        return Stream.concat(
                        Stream.of(Optional.<Instant>empty()),
                        spaces.stream()
                                .map(Space::from)
                                .filter(Objects::nonNull)
                                .sorted()
                                .map(Optional::of))
                .flatMap(time -> at(node, spaces, mib, time.orElse(null)).stream())
                .findFirst();
    }

    private static Optional<ModelRoom> at(NodeView node, List<Space> all, long mib, @Nullable Instant time) {
        List<Space> spaces = all.stream().filter(space -> space.isThere(time)).toList();
        return COUNTS.stream()
                .filter(count -> count <= spaces.size())
                // Each GPU gets the same part, so that the smallest decides.
                .filter(count -> spaces.get(count - 1).mib * count * (1 - SPARE) >= mib)
                .findFirst()
                .map(count -> new ModelRoom(
                        node,
                        spaces.subList(0, count).stream()
                                .map(space -> space.gpu.index())
                                .sorted()
                                .toList(),
                        time));
    }

    /** The memory that a GPU has for a new program, now or at the end of its reservation. */
    private static Optional<Space> space(NodeView node, Gpu gpu) {
        GpuReading reading = gpu.reading();
        Integer total = reading.memoryTotalMiB();
        Availability availability = node.availability(gpu);
        if (total == null || availability.has(Reason.FAULT) || availability.has(Reason.UNIDENTIFIED_JOB)) {
            return Optional.empty();
        }
        if (availability.isFree()) {
            return Optional.ofNullable(reading.memoryFreeMiB()).map(free -> new Space(gpu, free, null));
        }
        List<Reservation> reservations = node.state().host().reservations().on(gpu.index());
        return reservations.stream().anyMatch(each -> each.end() == null)
                ? Optional.empty()
                : reservations.stream()
                        .map(Reservation::end)
                        .max(Comparator.naturalOrder())
                        .map(end -> new Space(gpu, total, end));
    }
}
