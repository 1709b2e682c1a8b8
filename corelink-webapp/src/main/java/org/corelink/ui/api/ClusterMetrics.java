package org.corelink.ui.api;

import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot.InfoDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.LinkedHashMap;
import java.util.Map;
import org.corelink.shared.EnumWords;
import org.jspecify.annotations.Nullable;

/**
 * All metrics: the node that is scraped, and the whole cluster as it sees it. Names follow the rules of Prometheus:
 * base units, the unit in the name, and text in metrics that end with {@code _info}. They differ from those of NVIDIA's
 * exporter, so that no GPU is counted twice where both run.
 */
public final class ClusterMetrics {
    private ClusterMetrics() {}

    /**
     * The metrics of the snapshot.
     *
     * @param isShort without a sample for each reason that throttles no GPU
     */
    public static MetricSnapshots of(Snapshot snapshot, boolean isShort) {
        Families families = new Families(isShort);
        families.info(
                "corelink_build",
                "CoreLink version of the scraped node",
                Labels.of("version", snapshot.release().version()));
        families.gauge(
                "corelink_view_revision",
                "Revision of the cluster state; resets when CoreLink restarts",
                Labels.EMPTY,
                snapshot.view().revision());
        families.counter(
                "corelink_events",
                "Cluster events since CoreLink started",
                Labels.EMPTY,
                snapshot.events().count());
        snapshot.events()
                .counts()
                .forEach((kind, count) -> families.counter(
                        "corelink_events_by_kind",
                        "Cluster events since CoreLink started, by kind",
                        Labels.of("kind", EnumWords.of(kind)),
                        count));
        snapshot.view()
                .nodes()
                .forEach(
                        node -> NodeMetrics.add(families, node, Snapshot.isLive(node), snapshot.lastSeenSeconds(node)));
        GossipMetrics.add(
                families,
                snapshot.counters(),
                snapshot.status(),
                snapshot.view().conditions());
        return families.all();
    }

    /** Collects samples by metric. Without a value, there is no sample. */
    static final class Families {
        private final Map<String, GaugeSnapshot.Builder> gauges = new LinkedHashMap<>();
        private final Map<String, CounterSnapshot.Builder> counters = new LinkedHashMap<>();
        private final Map<String, InfoSnapshot.Builder> infos = new LinkedHashMap<>();
        private final boolean isShort;

        Families(boolean isShort) {
            this.isShort = isShort;
        }

        /** Whether reasons that throttle no GPU are left out. */
        boolean isShort() {
            return isShort;
        }

        void gauge(String name, String help, Labels labels, @Nullable Number value) {
            if (value != null) {
                gauges.computeIfAbsent(
                                name, _ -> GaugeSnapshot.builder().name(name).help(help))
                        .dataPoint(GaugeDataPointSnapshot.builder()
                                .labels(labels)
                                .value(value.doubleValue())
                                .build());
            }
        }

        void gauge(String name, String help, Labels labels, boolean value) {
            gauge(name, help, labels, value ? 1 : 0);
        }

        /** @param name without {@code _total} */
        void counter(String name, String help, Labels labels, @Nullable Number value) {
            if (value != null) {
                counters.computeIfAbsent(
                                name, _ -> CounterSnapshot.builder().name(name).help(help))
                        .dataPoint(CounterDataPointSnapshot.builder()
                                .labels(labels)
                                .value(value.doubleValue())
                                .build());
            }
        }

        /** @param name without {@code _info} */
        void info(String name, String help, Labels labels) {
            infos.computeIfAbsent(name, _ -> InfoSnapshot.builder().name(name).help(help))
                    .dataPoint(InfoDataPointSnapshot.builder().labels(labels).build());
        }

        MetricSnapshots all() {
            MetricSnapshots.Builder all = MetricSnapshots.builder();
            infos.values().forEach(info -> all.metricSnapshot(info.build()));
            gauges.values().forEach(gauge -> all.metricSnapshot(gauge.build()));
            counters.values().forEach(counter -> all.metricSnapshot(counter.build()));
            return all.build();
        }
    }
}
