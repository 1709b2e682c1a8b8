package org.corelink.node.usage;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.node.NodeState;
import org.corelink.node.Section;
import org.jspecify.annotations.Nullable;

/**
 * A model that a server on the GPUs of a node serves. What is null is unknown.
 *
 * @param name under which programs request it; empty if unknown
 */
public record ServedModel(String name, Engine engine, Access access, Placement placement, Use use) {
    /** A node publishes at most so many. */
    public static final int MOST = 8;

    /** The models of a node. */
    public static final Section<List<ServedModel>> SECTION =
            new Section<>(1, ServedModelBytes::write, ServedModelBytes::read);

    private static final int HOUR = 60;
    private static final int DAY = 24 * HOUR;

    /** The program that serves a model. New ones come last. */
    public enum Engine {
        /** An engine of a newer version. */
        OTHER("n/a"),
        VLLM("vLLM"),
        OLLAMA("Ollama"),
        LLAMA_CPP("llama.cpp"),
        SGLANG("SGLang"),
        LM_STUDIO("LM Studio");

        private final String label;

        Engine(String label) {
            this.label = label;
        }

        public String label() {
            return label;
        }
    }

    /** From where programs reach a server. New ones come last. */
    public enum Reach {
        UNKNOWN,
        /** From its node only. */
        NODE,
        NETWORK,
        /** The node only has workers of Ray. Their server is on another node, or unknown. */
        WORKERS
    }

    /**
     * How programs reach the server.
     *
     * @param port on its node; 0 if unknown
     * @param isTls whether the address begins with https
     * @param needsKey whether the server requires a key
     */
    public record Access(
            Reach reach, int port, boolean isTls, @Nullable Boolean needsKey) {}

    /**
     * Where the model is.
     *
     * @param gpus indexes of the GPUs that the server uses
     * @param memoryMiB memory of these GPUs that the server holds
     * @param cpuPercent part of the model that runs on the CPU
     * @param server process id of the server
     * @param workers ids of its processes on the GPUs, at least one
     */
    public record Placement(
            List<Integer> gpus,
            @Nullable Integer memoryMiB,
            @Nullable Integer cpuPercent,
            long server,
            List<Long> workers) {
        public Placement {
            gpus = List.copyOf(gpus);
            workers = List.copyOf(workers);
        }
    }

    /**
     * How the model is used.
     *
     * @param isAsleep whether the server has unloaded it until the next request
     * @param running requests that the server answers now
     * @param waiting requests that wait
     * @param tokensPerSecond generated for all requests
     * @param quietMinutes for how long there was no request, as far as the node has observed it
     * @param wattHours energy of its GPUs for a million tokens in the last 24 hours
     */
    public record Use(
            boolean isAsleep,
            @Nullable Integer running,
            @Nullable Integer waiting,
            @Nullable Integer tokensPerSecond,
            @Nullable Integer quietMinutes,
            @Nullable Integer wattHours) {}

    /** The models of a node; empty if it has none, or does not publish them. */
    public static List<ServedModel> of(NodeState state) {
        return state.host().sections().get(SECTION).orElse(List.of());
    }

    /** The models on a GPU of a node. */
    public static Stream<ServedModel> on(NodeState state, int gpu) {
        return of(state).stream().filter(model -> model.placement.gpus.contains(gpu));
    }

    /** What a process of a node serves: {@code "qwen3-32b (vLLM)"}; empty for other programs. */
    public static Optional<String> title(NodeState state, long pid) {
        List<ServedModel> models = of(state).stream()
                .filter(model -> !model.name.isEmpty() && model.placement.workers.contains(pid))
                .toList();
        String names = models.stream().map(ServedModel::name).collect(Collectors.joining(", "));
        return models.stream().findFirst().map(model -> names + " (" + model.engine.label + ")");
    }

    /** The user of the server, given the state of its node; null if unknown. */
    public @Nullable String user(NodeState state) {
        return state.gpus().stream()
                .filter(gpu -> placement.gpus.contains(gpu.index()))
                .flatMap(gpu -> Stream.ofNullable(gpu.reading().processes()).flatMap(List::stream))
                .filter(process -> placement.workers.contains(process.pid()))
                .map(process -> process.owner().user())
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Whether requests have arrived in the last hour. Until then, the memory of the server is in use. */
    public boolean isInUse() {
        return use.quietMinutes != null && use.quietMinutes < HOUR;
    }

    /** Whether requests have arrived in the last 24 hours. */
    public boolean isUsedToday() {
        return use.quietMinutes != null && use.quietMinutes < DAY;
    }
}
