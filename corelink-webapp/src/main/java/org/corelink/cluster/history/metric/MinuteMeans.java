package org.corelink.cluster.history.metric;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.history.TrackedMetric;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.NodeId;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuReading;
import org.corelink.shared.text.CsvField;

/** The means of all readings of a minute. Only nodes that are online count. Not thread-safe. */
final class MinuteMeans {
    private static final byte[] CLUSTER = new byte[0];
    private static final int[] NODE_COLUMNS = columns(RowColumns.OF_NODE);
    private static final int[] GPU_COLUMNS = columns(RowColumns.OF_GPU);

    private final Means<ClusterView> cluster = new Means<>(RowColumns.OF_CLUSTER, columns(RowColumns.OF_CLUSTER));
    private final Map<NodeId, NodeMeans> nodes = new TreeMap<>();

    private static int[] columns(List<? extends TrackedMetric<?>> metrics) {
        return metrics.stream()
                .mapToInt(metric -> RowColumns.KEYS.indexOf(metric.key()))
                .toArray();
    }

    void add(ClusterView view) {
        cluster.add(view);
        for (NodeView node : view.nodes()) {
            if (node.membership() == MemberState.ONLINE) {
                nodes.computeIfAbsent(node.id(), _ -> new NodeMeans()).add(node.state());
            }
        }
    }

    /** A row for the cluster, each node and each GPU with a known value. */
    RowBuffer rows(long time) {
        RowBuffer rows = new RowBuffer();
        int[] values = new int[RowColumns.KEYS.size()];
        cluster.write(rows, time, CLUSTER, RowBuffer.NO_GPU, values);
        nodes.forEach((id, node) -> {
            byte[] field = field(id);
            node.own.write(rows, time, field, RowBuffer.NO_GPU, values);
            node.gpus.forEach((gpu, means) -> means.write(rows, time, field, gpu, values));
        });
        return rows;
    }

    /** A node as it is written in its rows. */
    static byte[] field(NodeId id) {
        return CsvField.of(id.value()).getBytes(StandardCharsets.UTF_8);
    }

    private static final class NodeMeans {
        private final Means<NodeState> own = new Means<>(RowColumns.OF_NODE, NODE_COLUMNS);
        private final Map<Integer, Means<GpuReading>> gpus = new TreeMap<>();

        private void add(NodeState state) {
            own.add(state);
            for (Gpu gpu : state.gpus()) {
                gpus.computeIfAbsent(gpu.index(), _ -> new Means<>(RowColumns.OF_GPU, GPU_COLUMNS))
                        .add(gpu.reading());
            }
        }
    }

    private static final class Means<T> {
        private final List<TrackedMetric<T>> metrics;
        private final int[] columns;
        private final long[] sums;
        private final int[] counts;

        /** {@code columns} has the place of each metric in a row. */
        private Means(List<TrackedMetric<T>> metrics, int[] columns) {
            this.metrics = metrics;
            this.columns = columns;
            sums = new long[metrics.size()];
            counts = new int[metrics.size()];
        }

        private void add(T readings) {
            for (int i = 0; i < sums.length; i++) {
                Integer value = metrics.get(i).reading().apply(readings);
                if (value != null) {
                    sums[i] += value;
                    counts[i]++;
                }
            }
        }

        /** {@code values} is reused for all rows. */
        private void write(RowBuffer rows, long time, byte[] node, int gpu, int[] values) {
            if (Arrays.stream(counts).noneMatch(count -> count > 0)) {
                return;
            }
            Arrays.fill(values, RowColumns.UNKNOWN);
            for (int i = 0; i < sums.length; i++) {
                if (counts[i] > 0) {
                    values[columns[i]] = (int) Math.round((double) sums[i] / counts[i]);
                }
            }
            rows.add(time, node, gpu, values);
        }
    }
}
