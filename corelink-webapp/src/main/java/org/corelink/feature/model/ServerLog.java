package org.corelink.feature.model;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.corelink.feature.model.ServerReport.Loaded;
import org.corelink.node.usage.ServedModel.Access;
import org.corelink.node.usage.ServedModel.Engine;
import org.corelink.shared.JsonFields;
import org.jspecify.annotations.Nullable;

/** Asks a server, and remembers its answers as long as it runs. For one thread. */
final class ServerLog {
    /** Ollama and routers log each request. While nothing suggests a change, they are asked only this often. */
    static final Duration QUIET_INTERVAL = Duration.ofMinutes(5);

    private static final int MAX_BLOB_REQUESTS = 32;

    /** Ollama needs about 1 ms for a poll, and 5 ms for the smallest request. */
    private static final long REQUEST_NANOS = Duration.ofMillis(3).toNanos();

    private final ModelHost host;
    private final Endpoint endpoint;
    private final Map<String, RequestLog> requests = new HashMap<>();
    private final Map<String, Set<String>> blobs = new HashMap<>();
    private Optional<ServerReport> last = Optional.empty();
    private boolean isResponding;
    private long askedNanos;
    private OptionalLong cpuNanos = OptionalLong.empty();
    private Optional<String> swappedName = Optional.empty();

    ServerLog(ModelHost host, ModelServer server) {
        this.host = host;
        endpoint = new Endpoint(host, server);
    }

    Endpoint endpoint() {
        return endpoint;
    }

    /**
     * The models of the server. Without an answer, they are those of the last one, or else that of its command line.
     *
     * @param mayHaveChanged false if the last answer should still be right
     */
    List<Loaded> models(boolean mayHaveChanged, long nanos) throws InterruptedException {
        EngineCommand command = endpoint.server().command();
        if (mayHaveChanged || isDue(nanos)) {
            remember(EngineApi.ask(command, path -> endpoint.get(path, nanos)), nanos);
        }
        List<Loaded> models = last.map(ServerReport::models).orElseGet(() -> List.of(Loaded.named(command.model())));
        List<String> names = models.stream().map(Loaded::name).toList();
        requests.keySet().retainAll(Set.copyOf(names));
        blobs.keySet().retainAll(Set.copyOf(names));
        return models;
    }

    /** Whether the server process may have handled a request since the last call. */
    boolean hasComputed() {
        long before = cpuNanos.orElse(0);
        cpuNanos = host.cpuNanos(endpoint.server().process().pid());
        return cpuNanos.stream().allMatch(now -> now < before || now - before >= REQUEST_NANOS);
    }

    /** Asks a router whether it responds, and whether it requires a key. */
    void checkRouter(long nanos) throws InterruptedException {
        if (isDue(nanos)) {
            Boolean needsKey = EngineApi.routerNeedsKey(endpoint.server().engine(), path -> endpoint.get(path, nanos));
            remember(Optional.ofNullable(needsKey).map(key -> new ServerReport(List.of(), key)), nanos);
        }
    }

    private boolean isDue(long nanos) {
        return !isResponding || nanos - askedNanos >= QUIET_INTERVAL.toNanos();
    }

    private void remember(Optional<ServerReport> report, long nanos) throws InterruptedException {
        askedNanos = nanos;
        isResponding = report.isPresent();
        last = isResponding ? report : last.map(ServerReport::withoutUse);
        if (report.isPresent()) {
            endpoint.confirm(Boolean.TRUE.equals(report.get().needsKey()), nanos);
        }
    }

    /** Whether the server has ever listed its models. */
    boolean hasReported() {
        return last.isPresent();
    }

    /** The files of one of Ollama's models; empty if unknown. Ollama is asked once for each load. */
    Set<String> blobs(Loaded model, long nanos) throws InterruptedException {
        if (isResponding && !blobs.containsKey(model.name()) && blobs.size() < MAX_BLOB_REQUESTS) {
            String json = JsonFields.toText(
                    fields -> fields.text("model", model.name()).text("name", model.name()));
            blobs.put(
                    model.name(),
                    endpoint.send("/api/show", json, nanos)
                            .map(EngineApi::ollamaBlobs)
                            .orElse(Set.of()));
        }
        return blobs.getOrDefault(model.name(), Set.of());
    }

    /** Forgets the files, because a name can stand for other ones after its model was loaded again. */
    void forgetBlobs() {
        blobs.clear();
    }

    /** The name under which llama-swap offers this server; empty if unknown. */
    Optional<String> swappedName(ServerLog swap, long nanos) throws InterruptedException {
        if (swappedName.isEmpty()) {
            int port =
                    endpoint.server().socket().map(InetSocketAddress::getPort).orElse(0);
            swappedName = EngineApi.swappedModel(path -> swap.endpoint.get(path, nanos), port, true);
        }
        return swappedName;
    }

    /**
     * The requests for one of its models.
     *
     * @param wasRequested whether a request has just loaded the model, in case it is new
     */
    RequestLog of(Loaded model, boolean wasRequested, long nanos) {
        return requests.computeIfAbsent(model.name(), _ -> new RequestLog(wasRequested, nanos));
    }

    /** How clients reach this server directly. */
    Access access(long nanos) {
        return endpoint.access(needsKey(), nanos);
    }

    /** How clients reach this server through its router. llama-swap passes on the key, whereas a llama.cpp router alone checks it. */
    Access accessThrough(ServerLog router, long nanos) {
        Boolean needsKey = router.needsKey();
        boolean passesKey = router.endpoint.server().engine() == Engine.LLAMA_SWAP && Boolean.FALSE.equals(needsKey);
        return router.endpoint.access(passesKey ? needsKey() : needsKey, nanos);
    }

    /** vLLM's metrics need no key, so its settings decide. */
    private @Nullable Boolean needsKey() {
        EngineCommand command = endpoint.server().command();
        boolean hasKey = command.has("--api-key");
        if (command.engine() == Engine.VLLM && (hasKey || command.isComplete())) {
            return hasKey;
        }
        return last.map(ServerReport::needsKey).orElse(null);
    }
}
