package org.corelink.feature.model;

import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot.InfoDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.corelink.node.usage.ServedModel;
import org.jspecify.annotations.Nullable;

/** The metrics of served models. What is unknown has no sample. */
final class ModelMetrics {
    private static final String PREFIX = "corelink_model_";
    private static final long BYTES_PER_MIB = 1 << 20;
    private static final long SECONDS_PER_MINUTE = 60;
    private static final double PERCENT = 100;
    private static final double JOULES_PER_WATT_HOUR = 3_600;
    private static final double MILLION = 1e6;

    private ModelMetrics() {}

    /** A gauge of each model. */
    private record Metric(String name, String help, Function<ServedModel, @Nullable Number> value) {
        GaugeSnapshot of(Map<Labels, ModelLine> models) {
            GaugeSnapshot.Builder gauge =
                    GaugeSnapshot.builder().name(PREFIX + name).help(help);
            models.forEach((labels, line) -> {
                Number number = value.apply(line.model());
                if (number != null) {
                    gauge.dataPoint(GaugeDataPointSnapshot.builder()
                            .labels(labels)
                            .value(number.doubleValue())
                            .build());
                }
            });
            return gauge.build();
        }
    }

    private static final List<Metric> ALL = List.of(
            new Metric(
                    "requests_running",
                    "Requests currently being processed",
                    model -> model.use().running()),
            new Metric(
                    "requests_waiting",
                    "Requests waiting in the queue",
                    model -> model.use().waiting()),
            new Metric(
                    "tokens_per_second",
                    "Tokens generated per second",
                    model -> model.use().tokensPerSecond()),
            new Metric(
                    "idle_seconds",
                    "Time since the last request that the node observed",
                    model -> times(model.use().quietMinutes(), SECONDS_PER_MINUTE)),
            new Metric(
                    "memory_used_bytes",
                    "GPU memory held by the model",
                    model -> times(model.placement().memoryMiB(), BYTES_PER_MIB)),
            new Metric(
                    "token_energy_joules",
                    "GPU energy per token over the last 24 hours",
                    model -> times(model.use().wattHours(), JOULES_PER_WATT_HOUR / MILLION)),
            new Metric(
                    "cpu_ratio",
                    "Fraction of the model that runs on the CPU",
                    model -> times(model.placement().cpuPercent(), 1 / PERCENT)));

    static MetricSnapshots of(List<ModelLine> lines) {
        Map<Labels, ModelLine> models = labeled(lines);
        MetricSnapshots.Builder metrics = MetricSnapshots.builder();
        ALL.forEach(metric -> metrics.metricSnapshot(metric.of(models)));
        return metrics.metricSnapshot(info(models))
                .metricSnapshot(processInfo(models))
                .metricSnapshot(tokens(models))
                .build();
    }

    /** What can change while a model is served is a label of this metric only. */
    private static InfoSnapshot info(Map<Labels, ModelLine> models) {
        InfoSnapshot.Builder info =
                InfoSnapshot.builder().name("corelink_model").help("A served model, its endpoint and its GPUs");
        models.forEach((labels, line) -> info.dataPoint(InfoDataPointSnapshot.builder()
                .labels(labels.add("address", line.address()).add("gpus", gpus(line.model())))
                .build()));
        return info.build();
    }

    /** The only metric that starts a new series when a server restarts. */
    private static InfoSnapshot processInfo(Map<Labels, ModelLine> models) {
        InfoSnapshot.Builder info =
                InfoSnapshot.builder().name(PREFIX + "process").help("The process ID of a model's server");
        models.forEach((labels, line) -> info.dataPoint(InfoDataPointSnapshot.builder()
                .labels(labels.add("pid", Long.toString(line.model().placement().server())))
                .build()));
        return info.build();
    }

    private static CounterSnapshot tokens(Map<Labels, ModelLine> models) {
        CounterSnapshot.Builder counter = CounterSnapshot.builder()
                .name(PREFIX + "generated_tokens")
                .help("Tokens generated since the server started");
        models.forEach((labels, line) -> {
            Long tokens = line.model().use().tokens();
            if (tokens != null) {
                counter.dataPoint(CounterDataPointSnapshot.builder()
                        .labels(labels)
                        .value(tokens.doubleValue())
                        .build());
            }
        });
        return counter.build();
    }

    /** Servers that would get the same labels are numbered, in an order that survives their restart. */
    private static Map<Labels, ModelLine> labeled(List<ModelLine> lines) {
        Map<Labels, ModelLine> models = new LinkedHashMap<>();
        lines.stream()
                .sorted(Comparator.comparing(ModelLine::address).thenComparing(line -> gpus(line.model())))
                .forEach(line -> {
                    int number = 1;
                    while (models.putIfAbsent(labels(line, number), line) != null) {
                        number++;
                    }
                });
        return models;
    }

    /** A server is identified by its port, or else by its GPUs. Its process id would start new series at each restart. */
    private static Labels labels(ModelLine line, int number) {
        int port = line.model().access().port();
        String server = port == 0 ? "gpu" + gpus(line.model()) : Integer.toString(port);
        return Labels.of(
                "node", line.node().id().value(),
                "host", line.node().name(),
                "model", line.model().name(),
                "engine", line.engine(),
                "server", number == 1 ? server : server + "-" + number);
    }

    private static String gpus(ServedModel model) {
        return model.placement().gpus().stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    private static @Nullable Number times(@Nullable Integer number, double unit) {
        return number == null ? null : (Number) (number * unit);
    }
}
