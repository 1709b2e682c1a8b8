package org.corelink.cluster.fit;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.node.gpu.host.GpuVendor;
import org.jspecify.annotations.Nullable;

/** Finds the GPUs that have room for a model. {@link NodeView#availability} decides which ones can be used at all. */
public final class RoomSearch {
    /** The part of the available memory that a model may take. The rest covers fragmentation and larger compute buffers. */
    private static final double USABLE = 0.9;

    private static final Comparator<ModelRoom> BEST_FIRST = Comparator.comparing(ModelRoom::isShared)
            .thenComparing(room -> !room.isOwn())
            .thenComparing(ModelRoom::from, Comparator.nullsFirst(Comparator.<Instant>naturalOrder()))
            .thenComparingInt(room -> room.gpus().size());

    private RoomSearch() {}

    /**
     * Each node's earliest room on unused GPUs. On request, those are followed by rooms that sharing makes available sooner.
     *
     * @param user whose reserved GPUs are available and come first; null for nobody
     */
    public static List<ModelRoom> rooms(ClusterView view, long mib, boolean includeShared, @Nullable String user) {
        return view.nodes().stream()
                .flatMap(node -> Stream.concat(
                        on(node, mib, false, user).stream(),
                        includeShared
                                ? on(node, mib, true, user).filter(ModelRoom::isShared).stream()
                                : Stream.empty()))
                .sorted(BEST_FIRST)
                .toList();
    }

    /** The earliest room on one node. */
    public static Optional<ModelRoom> on(NodeView node, long mib, boolean includeShared, @Nullable String user) {
        List<GpuSpace> all = spaces(node, includeShared, user);
        List<GpuSpace> free = all.stream().filter(space -> !space.isShared()).toList();
        Stream<Instant> ends = all.stream()
                .map(GpuSpace::from)
                .filter(Objects::nonNull)
                .distinct()
                .sorted();
        List<GpuSpace> own = free.stream()
                .filter(space -> GpuSpace.isReservedFor(user, node, space.gpu().index()))
                .toList();
        return at(node, own, mib, null)
                .or(() -> at(node, free, mib, null))
                .or(() -> at(node, all, mib, null))
                .or(() -> ends.flatMap(end -> at(node, free, mib, end).or(() -> at(node, all, mib, end)).stream())
                        .findFirst())
                .map(room -> room.gpus().stream().anyMatch(gpu -> GpuSpace.isReservedFor(user, node, gpu))
                        ? room.asOwn()
                        : room);
    }

    static List<GpuSpace> spaces(NodeView node, boolean includeShared, @Nullable String user) {
        return node.state().gpus().stream()
                .flatMap(gpu -> GpuSpace.of(node, gpu, user).stream())
                .filter(space -> includeShared || !space.isShared())
                .toList();
    }

    private static Optional<ModelRoom> at(NodeView node, List<GpuSpace> spaces, long mib, @Nullable Instant time) {
        List<GpuSpace> available = spaces.stream()
                .filter(space ->
                        space.from() == null || (time != null && !space.from().isAfter(time)))
                .toList();
        return choose(available, mib).map(chosen -> room(node, chosen, mib, time));
    }

    /** The fewest GPUs that hold the model together, the largest first. */
    static Optional<List<GpuSpace>> choose(List<GpuSpace> spaces, long mib) {
        return groups(spaces).stream()
                .flatMap(group -> fewest(group, mib).stream())
                .min(Comparator.comparingInt(List::size));
    }

    /** What one process can use together: whole GPUs of one vendor, or a single MIG instance. Each group has its largest GPU first. */
    static List<List<GpuSpace>> groups(List<GpuSpace> spaces) {
        List<GpuSpace> sorted = spaces.stream()
                .sorted(Comparator.comparingLong(GpuSpace::mib).reversed())
                .toList();
        // GPUs with unified memory all report the same memory, so only one of them counts.
        List<GpuSpace> unified = sorted.stream()
                .filter(space -> space.gpu().reading().isMemoryShared())
                .toList();
        Stream<List<GpuSpace>> whole = Stream.of(GpuVendor.values())
                .map(vendor -> sorted.stream()
                        .filter(space -> space.migInstance() == null
                                && unified.indexOf(space) <= 0
                                && GpuVendor.of(space.gpu().model()) == vendor)
                        .toList());
        Stream<List<GpuSpace>> instances =
                sorted.stream().filter(space -> space.migInstance() != null).map(List::of);
        return Stream.concat(whole, instances).toList();
    }

    private static Optional<List<GpuSpace>> fewest(List<GpuSpace> group, long mib) {
        long sum = 0;
        for (int count = 1; count <= group.size(); count++) {
            sum += group.get(count - 1).mib();
            if (holds(sum, count, mib)) {
                return Optional.of(group.subList(0, count));
            }
        }
        return Optional.empty();
    }

    /** The estimate includes the runtime's buffers for one GPU only. */
    private static boolean holds(long available, int gpus, long mib) {
        return available * USABLE - (gpus - 1) * ModelSize.RUNTIME_MIB >= mib;
    }

    private static ModelRoom room(NodeView node, List<GpuSpace> chosen, long mib, @Nullable Instant from) {
        int count = chosen.size();
        boolean isEven = Integer.bitCount(count) == 1 && holds(chosen.getLast().mib() * count, count, mib);
        return new ModelRoom(
                node.id().value(),
                node.name(),
                chosen.stream().map(space -> space.gpu().index()).sorted().toList(),
                from,
                chosen.stream().anyMatch(GpuSpace::isShared),
                !isEven,
                chosen.getFirst().migInstance(),
                false);
    }
}
