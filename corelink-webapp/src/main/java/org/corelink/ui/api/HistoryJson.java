package org.corelink.ui.api;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.corelink.cluster.history.MetricHistory.MetricSeries;
import org.corelink.cluster.history.MetricHistory.NodeHistory;
import org.corelink.cluster.history.ReadingRecorder;
import org.corelink.cluster.history.metric.StoredReadings.PeriodHistory;
import org.corelink.cluster.history.metric.StoredReadings.StoredFile;
import org.corelink.shared.JsonFields;
import org.jspecify.annotations.Nullable;

/** Readings of the past as JSON: an array per value. */
final class HistoryJson {
    private HistoryJson() {}

    static byte[] of(NodeHistory history) {
        return of(ReadingRecorder.STEP, history.end(), history.node(), history.gpus());
    }

    static byte[] of(PeriodHistory history) {
        Duration step = Duration.ofSeconds(history.period().step());
        return of(step, history.period().last(), history.own(), history.gpus());
    }

    private static byte[] of(
            Duration step, @Nullable Instant end, List<MetricSeries> own, Map<Integer, List<MetricSeries>> gpus) {
        return JsonFields.document(json -> {
            json.number("stepSeconds", step.toSeconds()).text("end", end);
            columns(json, own);
            json.objects("gpus", gpus.entrySet(), HistoryJson::gpu);
        });
    }

    private static void gpu(JsonFields json, Map.Entry<Integer, List<MetricSeries>> gpu) {
        json.number("index", gpu.getKey());
        columns(json, gpu.getValue());
    }

    private static void columns(JsonFields json, List<MetricSeries> courses) {
        for (MetricSeries course : courses) {
            json.column(
                    course.metric().jsonName(), course.values(), course.metric().jsonFactor());
        }
    }

    static byte[] of(List<StoredFile> files) {
        return JsonFields.document(json -> json.objects(
                "files",
                files,
                (fields, file) -> fields.text("name", file.name()).number("bytes", file.bytes())));
    }
}
