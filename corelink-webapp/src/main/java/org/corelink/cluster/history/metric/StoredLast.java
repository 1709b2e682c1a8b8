package org.corelink.cluster.history.metric;

import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.history.LastReading;
import org.corelink.cluster.history.MetricHistory.MetricSeries;
import org.corelink.cluster.history.metric.StoredReadings.PeriodHistory;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuReading;

/** Finds the last stored reading of a GPU that does not work. */
public final class StoredLast {
    private static final Duration LONGEST = Duration.ofDays(7);

    private StoredLast() {}

    /** The means of the last minutes with a reading; empty if there are none within a week. */
    public static Optional<LastReading> of(StoredReadings stored, NodeView node, Gpu gpu, Instant now) {
        PeriodHistory history =
                stored.of(node.id(), HistoryPeriod.of(now.minus(LONGEST), now, HistoryPeriod.MOST_POINTS));
        List<MetricSeries> series = history.gpus().getOrDefault(gpu.index(), List.of());
        for (int step = history.period().count() - 1; step >= 0; step--) {
            Map<GpuMetric, Integer> values = values(series, step);
            if (!values.isEmpty()) {
                Instant time = Instant.ofEpochSecond(
                        history.period().start() + (step + 1) * history.period().step());
                Gpu working = new Gpu(gpu.inventory(), GpuReading.of(values::get), GpuCondition.WORKING);
                return Optional.of(new LastReading(time, working, node.state()));
            }
        }
        return Optional.empty();
    }

    private static Map<GpuMetric, Integer> values(List<MetricSeries> series, int step) {
        Map<GpuMetric, Integer> values = new EnumMap<>(GpuMetric.class);
        for (MetricSeries each : series) {
            Integer value = each.values().get(step);
            if (value != null) {
                GpuMetric.PLOTTED.stream()
                        .filter(metric -> metric.key().equals(each.metric().key()))
                        .forEach(metric -> values.put(metric, value));
            }
        }
        return values;
    }
}
