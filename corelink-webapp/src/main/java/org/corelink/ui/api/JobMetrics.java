package org.corelink.ui.api;

import io.prometheus.metrics.model.snapshots.Labels;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.owner.Pods;
import org.corelink.node.usage.JobLoad;
import org.corelink.ui.api.ClusterMetrics.Families;
import org.jspecify.annotations.Nullable;

/**
 * The GPU use, CPU, RAM and I/O of a node's jobs. A job is labeled with its user, its program and its first GPU, so a restart continues the same
 * series. Jobs with equal labels are combined.
 */
final class JobMetrics {
    private static final double BYTES_PER_MIB = 1 << 20;
    private static final double BYTES_PER_KB = 1_000;
    private static final double RATIO_PER_PERCENT = 0.01;

    private static final List<Metric> ALL = List.of(
            new Metric("cpu_cores", "CPU cores used by the job's process tree", JobLoad::cpuCores, 1),
            new Metric(
                    "cpu_wait_ratio",
                    "Fraction of the time that the job waits for a CPU",
                    JobLoad::cpuWaitPercent,
                    RATIO_PER_PERCENT),
            new Metric(
                    "memory_bytes",
                    "RAM used by the job, with shared pages counted once",
                    JobLoad::memoryMiB,
                    BYTES_PER_MIB),
            new Metric(
                    "read_bytes_per_second",
                    "Data that the job reads from storage",
                    JobLoad::readKbPerSecond,
                    BYTES_PER_KB),
            new Metric(
                    "write_bytes_per_second",
                    "Data that the job writes to storage",
                    JobLoad::writeKbPerSecond,
                    BYTES_PER_KB),
            new Metric(
                    "io_wait_ratio",
                    "Fraction of the time that the job is blocked on I/O",
                    JobLoad::ioWaitPercent,
                    RATIO_PER_PERCENT),
            new Metric("processes", "Number of processes in the job's process tree", JobLoad::processes, 1));

    private JobMetrics() {}

    private record Metric(String name, String help, Function<JobLoad, @Nullable Number> value, double factor) {
        /** The sum, or the mean of ratios; null if a part is unknown. */
        @Nullable
        Double of(List<JobLoad> jobs) {
            Double sum = sum(jobs, value);
            return sum == null
                    ? null
                    : (Double) (name.endsWith("_ratio") ? sum / jobs.size() / (1 / factor) : sum * factor);
        }
    }

    static void add(Families families, Labels node, NodeState state) {
        addGpuUse(families, node, state);
        Map<Labels, List<JobLoad>> series = new LinkedHashMap<>();
        for (JobLoad job : JobLoad.of(state)) {
            labels(state, job)
                    .ifPresent(labels -> series.computeIfAbsent(node.merge(labels), _ -> new ArrayList<>())
                            .add(job));
        }
        series.forEach((labels, jobs) -> ALL.forEach(
                metric -> families.gauge("corelink_job_" + metric.name(), metric.help(), labels, metric.of(jobs))));
    }

    /** A job's GPUs and its processes on them. */
    private record GpuUse(Set<Gpu> gpus, List<GpuProcess> processes) {}

    private static void addGpuUse(Families families, Labels node, NodeState state) {
        Map<List<Object>, Labels> jobs = new HashMap<>();
        Map<Labels, GpuUse> series = new LinkedHashMap<>();
        state.gpus()
                .forEach(gpu -> gpu.reading()
                        .jobs()
                        .forEach(process -> labels(gpu, process).ifPresent(first -> {
                            GpuProcess.Owner owner = process.owner();
                            Labels labels = jobs.computeIfAbsent(
                                    List.of(
                                            Objects.requireNonNull(owner.user()),
                                            Objects.requireNonNullElse(owner.run(), -process.pid())),
                                    _ -> first);
                            GpuUse use = series.computeIfAbsent(
                                    node.merge(labels), _ -> new GpuUse(new HashSet<>(), new ArrayList<>()));
                            use.gpus.add(gpu);
                            use.processes.add(process);
                        })));
        series.forEach((labels, use) -> {
            Double memory = sum(use.processes, GpuProcess::memoryMiB);
            Double percent = sum(use.gpus, gpu -> gpu.reading().utilizationPercent());
            families.gauge(
                    "corelink_job_gpu_memory_bytes",
                    "GPU memory that the job's processes hold",
                    labels,
                    memory == null ? null : (Double) (memory * BYTES_PER_MIB));
            families.gauge(
                    "corelink_job_gpu_utilization_ratio",
                    "Mean utilization of the job's GPUs, including other jobs that share them",
                    labels,
                    percent == null ? null : (Double) (percent / use.gpus.size() / 100));
        });
    }

    /** Null if a part is unknown. */
    private static <T> @Nullable Double sum(Collection<T> parts, Function<T, @Nullable Number> value) {
        List<Number> known = parts.stream().map(value).filter(Objects::nonNull).toList();
        return known.size() < parts.size()
                ? null
                : (Double) known.stream().mapToDouble(Number::doubleValue).sum();
    }

    private static Optional<Labels> labels(Gpu gpu, GpuProcess process) {
        String user = process.owner().user();
        String program = process.owner().program();
        return user == null || program == null
                ? Optional.empty()
                : Optional.of(Labels.of(
                        "gpu", Integer.toString(gpu.index()), "user", Pods.account(user), "program", program));
    }

    private static Optional<Labels> labels(NodeState state, JobLoad job) {
        return state.gpus().stream()
                .flatMap(gpu -> gpu.reading()
                        .jobs()
                        .filter(process -> process.pid() == job.worker())
                        .flatMap(process -> labels(gpu, process).stream()))
                .findFirst();
    }
}
