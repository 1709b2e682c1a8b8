package org.corelink.ui.api;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.corelink.cluster.history.MetricHistory.NodeHistory;
import org.corelink.cluster.history.metric.HistoryPeriod;
import org.corelink.cluster.history.metric.StoredReadings;
import org.corelink.cluster.history.metric.StoredReadings.PeriodHistory;
import org.corelink.cluster.history.metric.StoredReadings.StoredFile;
import org.corelink.gossip.NodeId;
import org.corelink.shared.Impure;
import org.corelink.shared.files.WorkQueue;
import org.corelink.shared.files.WorkQueue.Work;
import org.corelink.ui.api.ApiResponse.Problem;
import org.corelink.ui.api.Route.Call;

/** Readings of the past: of a node, of the cluster, and the files that have them. Thread-safe. */
@Impure
public final class HistoryResources {
    private static final String FILES = "/api/v1/history/files";
    private static final String[] PERIOD = {"from", "to", "points"};
    private static final int USUAL_POINTS = 500;

    private final Function<NodeId, NodeHistory> histories;
    private final StoredReadings stored;
    private final WorkQueue<HistoryKey, byte[]> periods = new WorkQueue<>("history-reader", "history requests");
    private final WorkQueue<String, List<StoredFile>> lists = new WorkQueue<>("history-files", "history requests");

    /** The path names the node. Periods that end now are the same within a minute, because rows are written once a minute. */
    private record HistoryKey(String path, long start, long step, long lastMinute, boolean isHourly) {
        static HistoryKey of(String path, HistoryPeriod period) {
            long minute = Duration.ofMinutes(1).toSeconds();
            return new HistoryKey(
                    path, period.start(), period.step(), Math.ceilDiv(period.end(), minute), period.isHourly());
        }
    }

    /**
     * @param histories the last hour of each node
     * @param stored the history before
     */
    public HistoryResources(Function<NodeId, NodeHistory> histories, StoredReadings stored) {
        this.histories = histories;
        this.stored = stored;
    }

    public List<Route> routes() {
        return List.of(
                Route.json("/api/v1/nodes/{id}/history", this::ofNode, PERIOD),
                Route.json("/api/v1/history", call -> ofPeriod(call, stored::ofCluster), PERIOD),
                Route.json(FILES, call -> call.answer(HistoryJson.of(files()))),
                Route.of(FILES + "/{name}", List.of("application/gzip"), this::file));
    }

    /** The last hour without parameters, else the period that they name. */
    private ApiResponse ofNode(Call call) {
        Snapshot snapshot = call.snapshot();
        NodeId id = Api.node(call.segment(), snapshot).id();
        if (!call.request().parameters().isEmpty()) {
            return ofPeriod(call, period -> stored.of(id, period));
        }
        NodeHistory history = histories.apply(id);
        return call.answer(HistoryJson.of(history), snapshot.tag(history.step()));
    }

    private ApiResponse ofPeriod(Call call, Function<HistoryPeriod, PeriodHistory> histories) {
        Snapshot snapshot = call.snapshot();
        int points = (int) call.number("points", HistoryPeriod.LEAST_POINTS, HistoryPeriod.MOST_POINTS, USUAL_POINTS);
        HistoryPeriod period = Call.read(
                () -> HistoryPeriod.parse(call.parameter("from"), call.parameter("to"), points, snapshot.time()));
        String tag = snapshot.tag(
                Duration.ofSeconds(snapshot.time().getEpochSecond()).toMinutes());
        if (call.request().hasAlready(tag)) {
            return call.answer(new byte[0], tag);
        }
        HistoryKey key = HistoryKey.of(call.request().path(), period);
        return call.answer(compute(periods, key, () -> HistoryJson.of(histories.apply(period))), tag);
    }

    private List<StoredFile> files() {
        return compute(lists, FILES, stored::files);
    }

    private <K, V> V compute(WorkQueue<K, V> queue, K key, Work<V> work) {
        try {
            stored.requireDisk();
            return queue.get(key, work);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ApiResponse file(Call call) {
        return files().stream()
                .filter(file -> file.name().equals(call.segment()))
                .findFirst()
                .map(file -> ApiResponse.of(call.type(), file))
                .orElseGet(() -> Problem.UNKNOWN_RESOURCE.answer(
                        "File " + call.segment() + " not found. It may have been deleted because of its age. See "
                                + FILES + " for the available files."));
    }
}
