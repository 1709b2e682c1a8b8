package org.corelink.feature.model;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.corelink.feature.model.ServerReport.Counts;
import org.corelink.feature.model.ServerReport.Loaded;
import org.corelink.feature.model.ServerReport.Memory;
import org.corelink.node.usage.ServedModel.Engine;
import org.corelink.shared.JsonObject;
import org.jspecify.annotations.Nullable;

/**
 * The requests that each engine answers without computing anything, and the meaning of the answers. Other paths are never requested:
 * {@code /health} and {@code /health_generate} of SGLang compute a token, {@code /slots} of llama.cpp contains prompts.
 */
final class EngineApi {
    private static final int OK = 200;
    private static final int REDIRECTED = 307;
    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final double PERCENT = 100;
    private static final double BYTES_PER_MIB = 1 << 20;

    private EngineApi() {}

    /** Sends a GET request to a server. */
    @FunctionalInterface
    interface Requests {
        /** The answer to a GET request; empty if there was none in time, or if it was too long. */
        Optional<Answer> get(String path) throws InterruptedException;
    }

    /**
     * An answer of a server.
     *
     * @param certificateNames the hosts in its TLS certificate
     */
    record Answer(int status, String body, List<String> certificateNames) {
        Answer(int status, String body) {
            this(status, body, List.of());
        }

        boolean isOk() {
            return status == OK;
        }

        boolean isLocked() {
            return status == UNAUTHORIZED || status == FORBIDDEN;
        }

        /** Whether the server will give the same answer to the next request for this path. */
        boolean isRefusal() {
            return isLocked() || status == NOT_FOUND || status == REDIRECTED;
        }
    }

    /**
     * Asks a server for its models.
     *
     * @param command of the server
     * @return empty if the server does not answer, or in an unknown form
     */
    static Optional<ServerReport> ask(EngineCommand command, Requests server) throws InterruptedException {
        try {
            return switch (command.engine()) {
                case VLLM -> vllm(command, server);
                case OLLAMA -> report(server.get("/api/ps"), EngineApi::ollama, command);
                case LLAMA_CPP -> llamaCpp(command, server);
                case SGLANG -> sglang(command, server);
                case LM_STUDIO -> report(server.get("/api/v1/models"), EngineApi::lmStudio, command);
                case OTHER, LLAMA_SWAP -> Optional.empty();
            };
        } catch (IllegalArgumentException e) {
            // Another version of the server has changed its answer.
            return Optional.empty();
        }
    }

    /** Whether a router requires a key; null if it does not answer. */
    static @Nullable Boolean routerNeedsKey(Engine engine, Requests router) throws InterruptedException {
        Optional<Answer> answer = router.get(engine == Engine.LLAMA_SWAP ? "/v1/models" : "/props");
        return (isLocked(answer) || body(answer).isPresent()) ? (Boolean) isLocked(answer) : null;
    }

    /** Whether the environment, which CoreLink couldn't read, may give the server a path prefix. */
    static boolean mayHaveHiddenPrefix(EngineCommand command) {
        return command.engine() == Engine.LLAMA_CPP && !command.isComplete() && !command.has("--api-prefix");
    }

    /** The name under which llama-swap offers the server on a port. Older versions don't list ports, so it must be their only child. */
    static Optional<String> swappedModel(Requests swap, int port, boolean isChild) throws InterruptedException {
        Optional<String> body = body(swap.get("/running"));
        try {
            List<JsonObject> running = body.map(text -> JsonObject.read(text).list("running", JsonObject.class))
                    .orElse(List.of());
            return running.stream()
                    .filter(model -> model.text("proxy")
                            .map(url -> (url + "/").contains(":" + port + "/"))
                            .orElse(isChild && running.size() == 1))
                    .findFirst()
                    .flatMap(model -> model.text("model"));
        } catch (IllegalArgumentException e) {
            // Another version has changed its answer.
            return Optional.empty();
        }
    }

    /** The files of a model in Ollama's answer to {@code /api/show}, such as {@code sha256-667b…}. */
    static Set<String> ollamaBlobs(Answer answer) {
        try {
            String modelfile = answer.isOk()
                    ? JsonObject.read(answer.body()).text("modelfile").orElse("")
                    : "";
            return modelfile
                    .lines()
                    .filter(line -> line.startsWith("FROM "))
                    .map(line -> EngineCommand.fileName(line.strip()))
                    .collect(Collectors.toUnmodifiableSet());
        } catch (IllegalArgumentException e) {
            // Another version has changed its answer.
            return Set.of();
        }
    }

    /** The models in an answer, or that of the command line if the server requires a key. */
    private static Optional<ServerReport> report(
            Optional<Answer> answer, Function<String, List<Loaded>> reader, EngineCommand command) {
        return isLocked(answer)
                ? Optional.of(new ServerReport(List.of(Loaded.named(command.model())), true))
                : body(answer).map(body -> new ServerReport(reader.apply(body), false));
    }

    private static boolean isLocked(Optional<Answer> answer) {
        return answer.filter(Answer::isLocked).isPresent();
    }

    private static Optional<String> body(Optional<Answer> answer) {
        return answer.filter(Answer::isOk).map(Answer::body);
    }

    /** The answer for a path, or for its former name if the server has this status for the first. */
    private static Optional<Answer> get(Requests server, String path, int status, String former)
            throws InterruptedException {
        Optional<Answer> answer = server.get(path);
        return answer.filter(each -> each.status() == status).isPresent() ? server.get(former) : answer;
    }

    /** Its metrics need no key, so they do not show whether the models need one. */
    private static Optional<ServerReport> vllm(EngineCommand command, Requests server) throws InterruptedException {
        Optional<Answer> answer = get(server, "/metrics", REDIRECTED, "/metrics/");
        return report(answer, body -> List.of(vllm(MetricLines.parse(body, "vllm:"), command)), command)
                .map(report -> isLocked(answer) ? report : new ServerReport(report.models(), null));
    }

    private static Loaded vllm(MetricLines metrics, EngineCommand command) {
        return new Loaded(
                metrics.values("model_name").stream().findFirst().orElseGet(command::model),
                false,
                new Counts(
                        number(metrics.sum("vllm:num_requests_running")),
                        number(metrics.sum("vllm:num_requests_waiting")),
                        metrics.sum("vllm:generation_tokens_total"),
                        null,
                        null,
                        trace(metrics.sum("vllm:prompt_tokens_total"))),
                Memory.UNKNOWN);
    }

    private static List<Loaded> ollama(String body) {
        return JsonObject.read(body).list("models", JsonObject.class).stream()
                .map(model -> new Loaded(
                        model.requiredText("name"),
                        false,
                        // The time at which Ollama unloads the model is that of the last request and a constant.
                        new Counts(
                                null,
                                null,
                                null,
                                null,
                                null,
                                model.text("expires_at").orElse(null)),
                        memory(model)))
                .toList();
    }

    private static Memory memory(JsonObject model) {
        long size = model.number("size").orElse(0L);
        long onGpus = model.number("size_vram").orElse(-1L);
        return size <= 0 || onGpus < 0
                ? Memory.UNKNOWN
                : new Memory(
                        number(onGpus / BYTES_PER_MIB),
                        number(Math.clamp(PERCENT * (size - onGpus) / size, 0, PERCENT)));
    }

    private static Optional<ServerReport> llamaCpp(EngineCommand command, Requests server) throws InterruptedException {
        Optional<Answer> answer = server.get("/props");
        if (isLocked(answer)) {
            // The list of models needs no key, and does not wake the model.
            Optional<String> list = command.model().isEmpty() ? body(server.get("/v1/models")) : Optional.empty();
            return Optional.of(new ServerReport(
                    List.of(Loaded.named(list.flatMap(EngineApi::firstId).orElseGet(command::model))), true));
        }
        Optional<JsonObject> properties = body(answer).map(JsonObject::read);
        if (properties.isEmpty()) {
            return Optional.empty();
        }
        // A router forwards requests to servers with a model each.
        boolean isRouter =
                properties.get().text("role").filter("router"::equals).isPresent();
        return Optional.of(
                new ServerReport(isRouter ? List.of() : List.of(llamaCpp(properties.get(), command, server)), false));
    }

    private static Optional<String> firstId(String list) {
        return JsonObject.read(list).list("data", JsonObject.class).stream()
                .findFirst()
                .flatMap(model -> model.text("id"));
    }

    private static Loaded llamaCpp(JsonObject properties, EngineCommand command, Requests server)
            throws InterruptedException {
        boolean isAsleep = Boolean.TRUE.equals(properties.fields().get("is_sleeping"));
        boolean hasMetrics = command.has("--metrics")
                || Boolean.TRUE.equals(properties.fields().get("endpoint_metrics"));
        // A request for metrics wakes the model, and keeps it awake.
        boolean maySleep = isAsleep
                || command.option("--sleep-idle-seconds")
                        .filter(seconds -> !seconds.equals("-1"))
                        .isPresent();
        MetricLines metrics = metrics(server, hasMetrics && !maySleep, "llamacpp:");
        return new Loaded(
                name(properties, "model_alias").orElseGet(command::model),
                isAsleep,
                new Counts(
                        number(metrics.sum("llamacpp:requests_processing")),
                        number(metrics.sum("llamacpp:requests_deferred")),
                        metrics.sum("llamacpp:tokens_predicted_total"),
                        metrics.sum("llamacpp:n_decode_total"),
                        null,
                        trace(metrics.sum("llamacpp:n_decode_total"))),
                Memory.UNKNOWN);
    }

    /** Its metrics need no key. */
    private static Optional<ServerReport> sglang(EngineCommand command, Requests server) throws InterruptedException {
        Optional<Answer> answer = get(server, "/model_info", NOT_FOUND, "/get_model_info");
        Optional<JsonObject> info = body(answer).map(JsonObject::read);
        if (info.isEmpty() && !isLocked(answer)) {
            return Optional.empty();
        }
        MetricLines metrics = metrics(server, command.has("--enable-metrics"), "sglang:");
        String name = command.option("--served-model-name")
                .or(() -> info.flatMap(each -> name(each, "served_model_name")))
                .orElseGet(command::model);
        Counts counts = new Counts(
                number(metrics.sum("sglang:num_running_reqs")),
                number(metrics.sum("sglang:num_queue_reqs")),
                metrics.sum("sglang:generation_tokens_total"),
                null,
                number(metrics.sum("sglang:gen_throughput")),
                trace(metrics.sum("sglang:prompt_tokens_total")));
        return Optional.of(
                new ServerReport(List.of(new Loaded(name, false, counts, Memory.UNKNOWN)), isLocked(answer)));
    }

    /** The name in this field, or else that of the file of the model. */
    private static Optional<String> name(JsonObject answer, String field) {
        return answer.text(field).or(() -> answer.text("model_path")).filter(text -> !text.isEmpty());
    }

    private static MetricLines metrics(Requests server, boolean isOffered, String prefix) throws InterruptedException {
        return MetricLines.parse(isOffered ? body(server.get("/metrics")).orElse("") : "", prefix);
    }

    /** The list also has models that are not loaded. */
    private static List<Loaded> lmStudio(String body) {
        return JsonObject.read(body).list("models", JsonObject.class).stream()
                .flatMap(model -> model.list("loaded_instances", JsonObject.class).stream())
                .map(instance -> Loaded.named(instance.requiredText("id")))
                .toList();
    }

    private static @Nullable String trace(@Nullable Double counter) {
        return counter == null ? null : counter.toString();
    }

    private static @Nullable Integer number(@Nullable Double value) {
        return value == null || value < 0 ? null : (Integer) (int) Math.min(Integer.MAX_VALUE, Math.round(value));
    }
}
