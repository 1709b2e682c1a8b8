package org.corelink.job.load;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.Unit;
import org.corelink.node.usage.ServedModel;
import org.jspecify.annotations.Nullable;

/** Averages the readings of a job's GPUs between two samples. Not thread-safe. */
final class GpuActivity {
    /** Servers that aren't on the Models page, or not yet. They all wait for requests by design. */
    private static final Pattern SERVER = Pattern.compile(
            "(?i)vllm|sglang|ollama|llama[-_]server|llama_cpp\\.server|tritonserver|text-(?:generation|embeddings)"
                    + "|torchserve|model_service_worker|tensorflow_model_server|trtllm-serve|lmdeploy|gunicorn|uvicorn"
                    + "|ServeReplica");

    private final List<List<Gpu>> readings = new ArrayList<>();

    /** Adds the current readings of the GPUs that these processes use. */
    void add(NodeState state, Collection<Long> workers) {
        readings.add(state.gpus().stream()
                .filter(gpu -> processes(gpu).stream().anyMatch(process -> workers.contains(process.pid())))
                .toList());
    }

    /** The job with the averages since the last call. */
    JobActivity drain(NodeState state, long launcher, Collection<Long> workers) {
        List<Gpu> all = readings.stream().flatMap(List::stream).toList();
        readings.clear();
        Set<Long> byGpu = new LinkedHashSet<>();
        state.gpus()
                .forEach(gpu -> processes(gpu).stream()
                        .map(GpuProcess::pid)
                        .filter(workers::contains)
                        .forEach(byGpu::add));
        byGpu.addAll(workers);
        if (all.isEmpty() || !isTelling(state, all, workers)) {
            return new JobActivity(launcher, List.copyOf(byGpu), Double.NaN, Double.NaN, Double.NaN);
        }
        List<List<Gpu>> perGpu = all.stream()
                .map(Gpu::index)
                .distinct()
                .map(index -> all.stream().filter(gpu -> gpu.index() == index).toList())
                .toList();
        return new JobActivity(
                launcher,
                List.copyOf(byGpu),
                utilization(all),
                perGpu.stream().mapToDouble(GpuActivity::utilization).max().orElseThrow(),
                perGpu.stream().mapToDouble(GpuActivity::pcieBytes).max().orElseThrow());
    }

    /** Low utilization means nothing for a model server, or on a GPU that another job computes on. */
    private static boolean isTelling(NodeState state, List<Gpu> gpus, Collection<Long> workers) {
        return ServedModel.of(state).stream()
                        .flatMap(model -> model.placement().workers().stream())
                        .noneMatch(workers::contains)
                && gpus.stream()
                        .flatMap(gpu -> processes(gpu).stream())
                        .distinct()
                        .allMatch(process -> workers.contains(process.pid())
                                ? !isServer(process.owner().program())
                                : !process.isJob());
    }

    private static boolean isServer(@Nullable String program) {
        return program != null
                && !program.endsWith(".ipynb")
                && SERVER.matcher(program).find();
    }

    private static double utilization(List<Gpu> readings) {
        return mean(readings, GpuMetric.UTILIZATION) / 100;
    }

    private static double pcieBytes(List<Gpu> readings) {
        return (mean(readings, GpuMetric.PCIE_SENT) + mean(readings, GpuMetric.PCIE_RECEIVED))
                * Unit.THROUGHPUT.toJson(1);
    }

    private static double mean(List<Gpu> readings, GpuMetric metric) {
        return readings.stream()
                .map(gpu -> gpu.reading().value(metric))
                .filter(Objects::nonNull)
                .mapToInt(Integer::intValue)
                .average()
                .orElse(Double.NaN);
    }

    private static List<GpuProcess> processes(Gpu gpu) {
        return Objects.requireNonNullElse(gpu.reading().processes(), List.of());
    }
}
