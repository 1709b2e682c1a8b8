package org.corelink.job.page;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.corelink.cluster.history.MetricHistory.MetricSeries;
import org.corelink.cluster.history.MetricHistory.NodeHistory;
import org.corelink.cluster.history.ReadingRecorder;
import org.corelink.cluster.history.metric.HistoryPeriod;
import org.corelink.cluster.history.metric.StoredReadings;
import org.corelink.gossip.NodeId;
import org.corelink.job.cluster.Job.GpuKey;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.shared.Impure;
import org.corelink.shared.NewestMap;
import org.corelink.shared.files.ErrorText;
import org.corelink.shared.files.LimitException;
import org.corelink.shared.files.WorkQueue;
import org.jspecify.annotations.Nullable;

/** The history of a job's GPUs, from the samples that the charts of nodes use. Thread-safe. */
@Impure
public final class JobHistory {
    /** Reading a node's stored history takes a while. */
    static final int MAX_NODES = 8;

    private static final int MAX_POINTS = 240;
    private static final int MAX_CACHED = 16;

    /** The last hour is in memory, in finer steps. */
    private static final Duration IN_MEMORY = Duration.ofMinutes(55);

    private static final System.Logger LOG = System.getLogger(JobHistory.class.getName());

    private final Function<NodeId, NodeHistory> recent;
    private final Supplier<StoredReadings> stored;
    private final WorkQueue<Key, Map<Integer, List<MetricSeries>>> reads = new WorkQueue<>("job-history", "job charts");
    private final Map<Key, Map<Integer, List<MetricSeries>>> cache =
            Collections.synchronizedMap(new NewestMap<>(MAX_CACHED));

    private record Key(NodeId node, HistoryPeriod period) {}

    /** Samples of GPUs in equal steps from a start to an end. */
    record Samples(Instant start, Instant end, Map<GpuKey, List<MetricSeries>> gpus) {
        /** Null where none of these GPUs has a value. */
        List<@Nullable Integer> combined(Collection<GpuKey> keys, GpuMetric metric, boolean isMean) {
            List<List<@Nullable Integer>> series = keys.stream()
                    .flatMap(key -> gpus.getOrDefault(key, List.of()).stream()
                            .filter(each -> each.metric().key().equals(metric.key())))
                    .map(MetricSeries::values)
                    .toList();
            List<@Nullable Integer> combined = new ArrayList<>();
            for (int i = 0; i < series.stream().mapToInt(List::size).max().orElse(0); i++) {
                int step = i;
                IntSummaryStatistics values = series.stream()
                        .filter(each -> step < each.size())
                        .map(each -> each.get(step))
                        .filter(Objects::nonNull)
                        .mapToInt(Integer::intValue)
                        .summaryStatistics();
                combined.add(
                        values.getCount() == 0
                                ? null
                                : (Integer) (int) (isMean ? Math.round(values.getAverage()) : values.getSum()));
            }
            return combined;
        }
    }

    public JobHistory(Function<NodeId, NodeHistory> recent, Supplier<StoredReadings> stored) {
        this.recent = recent;
        this.stored = stored;
    }

    /** For the GPUs on the first {@link #MAX_NODES} nodes. */
    Samples of(List<GpuKey> gpus, Instant start, Instant end, Instant now) {
        boolean isRecent = start.isAfter(now.minus(IN_MEMORY));
        Map<GpuKey, List<MetricSeries>> found = new HashMap<>();
        if (start.getEpochSecond() >= end.getEpochSecond()) {
            return new Samples(start, end, found);
        }
        // Whole steps only, so that a page that reloads finds them in the cache.
        HistoryPeriod exact = HistoryPeriod.of(start, end, MAX_POINTS);
        long complete = Math.min(
                        Math.ceilDiv(exact.end(), exact.step()),
                        now.minus(Duration.ofMinutes(1)).getEpochSecond() / exact.step())
                * exact.step();
        HistoryPeriod period =
                new HistoryPeriod(exact.start(), Math.max(complete, exact.start() + exact.step()), exact.step());
        gpus.stream()
                .map(GpuKey::node)
                .distinct()
                .limit(MAX_NODES)
                .forEach(node -> (isRecent ? slice(recent.apply(node), start, end) : read(new Key(node, period)))
                        .forEach((index, series) -> found.put(new GpuKey(node, index), series)));
        found.keySet().retainAll(gpus);
        return isRecent
                ? new Samples(start, end, found)
                : new Samples(Instant.ofEpochSecond(period.start()), Instant.ofEpochSecond(period.end()), found);
    }

    private static Map<Integer, List<MetricSeries>> slice(NodeHistory history, Instant start, Instant end) {
        Instant newest = Objects.requireNonNullElse(history.end(), end);
        long step = ReadingRecorder.STEP.toMillis();
        long firstBack = Math.floorDiv(Duration.between(start, newest).toMillis(), step);
        long lastBack = Math.max(0, Math.ceilDiv(Duration.between(end, newest).toMillis(), step));
        Map<Integer, List<MetricSeries>> slices = new HashMap<>();
        history.gpus()
                .forEach((index, all) -> slices.put(
                        index,
                        all.stream()
                                .map(series -> {
                                    List<@Nullable Integer> values = new ArrayList<>();
                                    for (long back = firstBack; back >= lastBack; back--) {
                                        values.add(
                                                back < series.values().size()
                                                        ? series.values()
                                                                .get(series.values()
                                                                                .size()
                                                                        - 1
                                                                        - (int) back)
                                                        : null);
                                    }
                                    return new MetricSeries(series.metric(), values);
                                })
                                .toList()));
        return slices;
    }

    private Map<Integer, List<MetricSeries>> read(Key key) {
        Map<Integer, List<MetricSeries>> series = cache.get(key);
        try {
            if (series == null) {
                stored.get().requireDisk();
                series = reads.get(
                        key, () -> stored.get().of(key.node, key.period).gpus());
                cache.put(key, series);
            }
            return series;
        } catch (IOException | UncheckedIOException | LimitException e) {
            LOG.log(System.Logger.Level.WARNING, "Can''t read the history for a job''s charts: {0}", ErrorText.of(e));
            return Map.of();
        }
    }
}
