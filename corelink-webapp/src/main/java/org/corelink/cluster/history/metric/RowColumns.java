package org.corelink.cluster.history.metric;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.history.TrackedMetric;
import org.corelink.gossip.MemberState;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.FreeGpu;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuReading;
import org.jspecify.annotations.Nullable;

/**
 * The columns of stored rows. A row belongs to a GPU, to a node, or to the whole cluster, and leaves the columns of the others
 * empty. Memory is in MiB, clocks are in MHz.
 */
final class RowColumns {
    /** Stands for an empty field. */
    static final int UNKNOWN = Integer.MIN_VALUE;

    static final List<TrackedMetric<GpuReading>> OF_GPU = Stream.of(
                    GpuMetric.UTILIZATION,
                    GpuMetric.MEMORY_USED,
                    GpuMetric.TEMPERATURE,
                    GpuMetric.POWER,
                    GpuMetric.SM_CLOCK,
                    GpuMetric.FAN)
            .map(TrackedMetric::of)
            .toList();

    static final List<TrackedMetric<NodeState>> OF_NODE = TrackedMetric.OF_NODE;

    /** Totals of the nodes that are online. */
    static final List<TrackedMetric<ClusterView>> OF_CLUSTER = List.of(
            new TrackedMetric<>("busy", "busyGpuCount", 1, 0, Integer.MAX_VALUE, RowColumns::busyGpus),
            new TrackedMetric<>(
                    GpuMetric.MEMORY_USED.key(),
                    GpuMetric.MEMORY_USED.jsonName(),
                    GpuMetric.MEMORY_USED.unit().toJson(1),
                    0,
                    Integer.MAX_VALUE,
                    view -> sum(view, GpuReading::memoryUsedMiB)),
            new TrackedMetric<>(
                    GpuMetric.POWER.key(),
                    GpuMetric.POWER.jsonName(),
                    1,
                    0,
                    Integer.MAX_VALUE,
                    view -> sum(view, GpuReading::powerWatts)));

    /** The names of all columns with values, in their order. */
    static final List<String> KEYS = Stream.of(OF_GPU, OF_NODE, OF_CLUSTER)
            .flatMap(Collection::stream)
            .map(TrackedMetric::key)
            .distinct()
            .toList();

    private static final String SUBJECT = "time,node,gpu,";
    private static final String VALUES = String.join(",", KEYS);

    /** First line of a file with a row per minute. */
    static final String MINUTES_HEAD = SUBJECT + VALUES + "\n";

    /** First line of a file with a row per hour: the number of minutes with values, their means, and the greatest of them. */
    static final String HOURS_HEAD =
            SUBJECT + "minutes," + VALUES + KEYS.stream().collect(Collectors.joining("_max,", ",", "_max\n"));

    private RowColumns() {}

    private static @Nullable Integer busyGpus(ClusterView view) {
        return sum(view, reading -> {
            Integer percent = reading.utilizationPercent();
            return percent == null ? null : (Integer) (percent >= FreeGpu.BUSY_PERCENT ? 1 : 0);
        });
    }

    /** The sum of the known values; null if none is known. */
    private static @Nullable Integer sum(ClusterView view, Function<GpuReading, @Nullable Integer> value) {
        List<Integer> known = view.nodes().stream()
                .filter(node -> node.membership() == MemberState.ONLINE)
                .flatMap(node -> node.state().gpus().stream())
                .map(gpu -> value.apply(gpu.reading()))
                .filter(Objects::nonNull)
                .toList();
        return known.isEmpty()
                ? null
                : (Integer) known.stream().mapToInt(Integer::intValue).sum();
    }
}
