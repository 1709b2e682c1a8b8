package org.corelink.ui.page;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.history.TrackedMetric;
import org.corelink.gossip.MemberState;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.Unit;
import org.jspecify.annotations.Nullable;

/**
 * A plot of readings over time, which plot.js draws, also as a strip.
 *
 * @param key of the column with its label
 * @param field its values in the history's JSON
 * @param unit of the labels
 * @param scale from JSON to this unit
 * @param decimals of the labels
 * @param highest end of the scale in this unit; 0 if it follows from the values
 * @param limit where GPUs throttle, in this unit; null for none
 */
public record Plot(
        String key,
        String field,
        String unit,
        long scale,
        int decimals,
        double highest,
        @Nullable Integer limit) {
    /** The plots of each GPU of a node. */
    public static List<Plot> ofGpus(NodeState state) {
        List<Plot> plots = new ArrayList<>();
        for (GpuMetric metric : GpuMetric.PLOTTED) {
            Unit.Symbol symbol = metric.unit().usual();
            plots.add(new Plot(
                    metric.key(),
                    metric.jsonName(),
                    text(symbol),
                    metric.unit().toJson((long) symbol.factor()),
                    symbol.factor() > 1 ? 1 : 0,
                    highest(metric, state.gpus()) / symbol.factor(),
                    metric == GpuMetric.TEMPERATURE ? throttlesAt(state.gpus()) : null));
        }
        return plots;
    }

    /** The plots of a node as a whole. */
    public static List<Plot> ofNode() {
        return TrackedMetric.OF_NODE.stream()
                .map(metric -> new Plot(metric.key(), metric.jsonName(), "%", 1, 0, metric.highest(), null))
                .toList();
    }

    public static List<Plot> of(ClusterView view) {
        List<Gpu> gpus = view.nodes().stream()
                .filter(node -> node.membership() == MemberState.ONLINE)
                .flatMap(node -> node.state().gpus().stream())
                .toList();
        return List.of(
                new Plot("busy", "busyGpuCount", "", 1, 0, gpus.size(), null),
                ofSum(GpuMetric.POWER, "W", "kW", sum(GpuMetric.POWER_LIMIT, gpus)),
                ofSum(GpuMetric.MEMORY_USED, "GiB", "TiB", sum(GpuMetric.MEMORY_TOTAL, gpus)));
    }

    /** A plot of the sum of all GPUs, in the larger unit if {@code highest} reaches it. */
    private static Plot ofSum(GpuMetric metric, String small, String large, long highest) {
        double factor = metric.unit().symbol(large).orElseThrow().factor();
        boolean isLarge = highest >= factor;
        Unit.Symbol symbol = metric.unit().symbol(isLarge ? large : small).orElseThrow();
        return new Plot(
                metric.key(),
                metric.jsonName(),
                text(symbol),
                metric.unit().toJson((long) symbol.factor()),
                isLarge ? 1 : 0,
                highest / symbol.factor(),
                null);
    }

    /** Binary units by the names that sellers and nvidia-smi use, as in all texts of the pages. */
    private static String text(Unit.Symbol symbol) {
        return symbol.text().replace("iB", "B");
    }

    private static long sum(GpuMetric metric, List<Gpu> gpus) {
        return gpus.stream()
                .map(gpu -> gpu.reading().value(metric))
                .filter(Objects::nonNull)
                .mapToLong(Integer::longValue)
                .sum();
    }

    /** Memory and power end at the limit of the largest GPU, so that the plot shows the remaining reserve. */
    private static int highest(GpuMetric metric, List<Gpu> gpus) {
        return switch (metric.unit()) {
            case PERCENT, TEMPERATURE -> 100;
            case MEMORY -> most(GpuMetric.MEMORY_TOTAL, gpus);
            case POWER -> most(GpuMetric.POWER_LIMIT, gpus);
            default -> 0;
        };
    }

    /** The lowest limit of all GPUs; null if unknown. */
    private static @Nullable Integer throttlesAt(List<Gpu> gpus) {
        return gpus.stream()
                .map(gpu -> gpu.reading().value(GpuMetric.SLOWDOWN_TEMPERATURE))
                .filter(Objects::nonNull)
                .min(Comparator.naturalOrder())
                .orElse(null);
    }

    private static int most(GpuMetric metric, List<Gpu> gpus) {
        return gpus.stream()
                .map(gpu -> gpu.reading().value(metric))
                .filter(Objects::nonNull)
                .mapToInt(Integer::intValue)
                .max()
                .orElse(0);
    }
}
