package org.corelink.node.usage;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.node.NodeState;
import org.corelink.node.Section;
import org.jspecify.annotations.Nullable;

/**
 * A model that a server on the GPUs of a node serves. What is null is unknown.
 *
 * @param name empty if unknown
 * @param isNameUsable false if requests may need another name, such as the whole path of the model
 */
public record ServedModel(
        String name, boolean isNameUsable, Engine engine, Access access, Placement placement, Use use) {
    /** The longest name that a node publishes, in UTF-8. */
    public static final int MAX_NAME_BYTES = 120;

    /** A node publishes at most so many. */
    public static final int MOST = 8;

    /** The models of a node. */
    public static final Section<List<ServedModel>> SECTION =
            new Section<>(1, ServedModelBytes::write, ServedModelBytes::read);

    private static final int HOUR = 60;
    private static final int DAY = 24 * HOUR;

    /** A model with the name that requests use. */
    public ServedModel(String name, Engine engine, Access access, Placement placement, Use use) {
        this(name, true, engine, access, placement, use);
    }

    /** The program that serves a model. New ones come last. */
    public enum Engine {
        /** An engine of a newer version. */
        OTHER("n/a"),
        VLLM("vLLM"),
        OLLAMA("Ollama"),
        LLAMA_CPP("llama.cpp"),
        SGLANG("SGLang"),
        LM_STUDIO("LM Studio"),
        LLAMA_SWAP("llama-swap");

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
        /** On all IP addresses of its node. */
        NETWORK,
        /** The node only has workers of Ray. Their server is on another node, or unknown. */
        WORKERS,
        /** On one IP address of its node, which other nodes may be able to reach. */
        ONE_ADDRESS,
        /** The process is part of a server that spans several nodes, and has its API on another one. */
        HEADLESS
    }

    /**
     * How programs reach the server.
     *
     * @param port on its node; 0 if unknown
     * @param isTls whether the address begins with https
     * @param needsKey whether the server requires a key
     * @param host as a URL has it. Empty unless the node has confirmed the whole URL, which earlier releases never do
     * @param prefix the path before {@code /v1}; usually empty
     * @param isFromEarlierRelease whether the node leaves it to others to build the URL from its name and the port
     */
    public record Access(
            Reach reach,
            int port,
            boolean isTls,
            @Nullable Boolean needsKey,
            String host,
            String prefix,
            boolean isFromEarlierRelease) {
        private static final Pattern HOST = Pattern.compile("[A-Za-z0-9._-]{1,100}|\\[[0-9a-f:]{2,39}]");
        private static final Pattern PREFIX = Pattern.compile("(?:/[A-Za-z0-9._~/-]{0,99})?");

        /** Drops a URL that would be unsafe to paste into a shell. */
        public Access {
            if (port == 0 || !HOST.matcher(host).matches() || !isValidPrefix(prefix)) {
                host = "";
                prefix = "";
            }
        }

        public Access(Reach reach, int port, boolean isTls, @Nullable Boolean needsKey, String host, String prefix) {
            this(reach, port, isTls, needsKey, host, prefix, false);
        }

        /** Without a URL. */
        public Access(Reach reach, int port, boolean isTls, @Nullable Boolean needsKey) {
            this(reach, port, isTls, needsKey, "", "");
        }

        public static boolean isValidPrefix(String prefix) {
            return PREFIX.matcher(prefix).matches();
        }

        /** The URL that a node with an earlier release shows itself; empty for other nodes. */
        public String unconfirmedUrl(String nodeName, String nodeAddress) {
            String assumed =
                    reach == Reach.NODE ? "localhost" : HOST.matcher(nodeName).matches() ? nodeName : nodeAddress;
            return isFromEarlierRelease && reach != Reach.UNKNOWN
                    ? new Access(reach, port, isTls, needsKey, assumed, "").url()
                    : "";
        }

        /** The base URL for OpenAI clients; empty if it isn't certain. */
        public String url() {
            return host.isEmpty() ? "" : (isTls ? "https://" : "http://") + host + ":" + port + prefix + "/v1";
        }
    }

    /**
     * Where the model is.
     *
     * @param gpus indexes of its GPUs; empty if it has no process on a GPU
     * @param memoryMiB memory of these GPUs that it holds
     * @param cpuPercent part of the model that runs on the CPU
     * @param server process id of the server
     * @param workers ids of its processes on the GPUs, or else that of the server
     * @param sharedBy how many models these processes serve. If several, each of them may use only some of the GPUs
     */
    public record Placement(
            List<Integer> gpus,
            @Nullable Integer memoryMiB,
            @Nullable Integer cpuPercent,
            long server,
            List<Long> workers,
            int sharedBy) {
        public Placement {
            gpus = List.copyOf(gpus);
            workers = List.copyOf(workers);
        }

        /** Of a model with processes of its own. */
        public Placement(
                List<Integer> gpus,
                @Nullable Integer memoryMiB,
                @Nullable Integer cpuPercent,
                long server,
                List<Long> workers) {
            this(gpus, memoryMiB, cpuPercent, server, workers, 1);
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
     * @param tokens generated since the server started
     */
    public record Use(
            boolean isAsleep,
            @Nullable Integer running,
            @Nullable Integer waiting,
            @Nullable Integer tokensPerSecond,
            @Nullable Integer quietMinutes,
            @Nullable Integer wattHours,
            @Nullable Long tokens) {
        /** Without a token count. */
        public Use(
                boolean isAsleep,
                @Nullable Integer running,
                @Nullable Integer waiting,
                @Nullable Integer tokensPerSecond,
                @Nullable Integer quietMinutes,
                @Nullable Integer wattHours) {
            this(isAsleep, running, waiting, tokensPerSecond, quietMinutes, wattHours, null);
        }
    }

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
        return models.stream().findFirst().map(model -> {
            int more = model.placement.sharedBy - models.size();
            return names + (more > 0 ? " and " + more + " more" : "") + " (" + model.engine.label + ")";
        });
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
