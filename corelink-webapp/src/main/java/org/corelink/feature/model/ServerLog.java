package org.corelink.feature.model;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.corelink.feature.model.EngineApi.Answer;
import org.corelink.feature.model.EngineApi.Requests;
import org.corelink.feature.model.ServerReport.Loaded;
import org.jspecify.annotations.Nullable;

/** Asks a server, and remembers its answers as long as it runs. For one thread. */
final class ServerLog {
    /** Servers write a warning into their log for each request that they refuse. */
    private static final Duration UNTIL_ASKED_AGAIN = Duration.ofHours(1);

    private final ModelWatch.Host host;
    private final Map<Request, Refusal> refusals = new HashMap<>();
    private final Map<String, RequestLog> requests = new HashMap<>();
    private Optional<ServerReport> last = Optional.empty();

    private record Request(InetSocketAddress socket, String path) {}

    private record Refusal(int status, long nanos) {}

    ServerLog(ModelWatch.Host host) {
        this.host = host;
    }

    /** What the server reports. Without an answer, it has the models of the last one, or else that of its command line. */
    ServerReport ask(ModelServer server, long nanos) throws InterruptedException {
        refusals.values().removeIf(refusal -> nanos - refusal.nanos >= UNTIL_ASKED_AGAIN.toNanos());
        Optional<ServerReport> before = last;
        last = EngineApi.ask(server.command(), requests(server, nanos)).or(() -> before.map(ServerReport::withoutUse));
        List<Loaded> models = last.map(ServerReport::models)
                .orElseGet(() -> List.of(Loaded.named(server.command().model())));
        requests.keySet().retainAll(models.stream().map(Loaded::name).toList());
        return new ServerReport(models, needsKey(server, nanos));
    }

    /** The requests for one of its models. */
    RequestLog of(Loaded model, long nanos) {
        return requests.computeIfAbsent(model.name(), _ -> new RequestLog(nanos));
    }

    /** A router checks the key in place of its servers. */
    private @Nullable Boolean needsKey(ModelServer server, long nanos) throws InterruptedException {
        if (server.access().needsKey() != null) {
            return server.access().needsKey();
        }
        if (server.router().isEmpty()) {
            return last.map(ServerReport::needsKey).orElse(null);
        }
        return EngineApi.routerNeedsKey(requests(server.router().get(), nanos));
    }

    private Requests requests(ModelServer server, long nanos) {
        Optional<InetSocketAddress> socket = server.socket();
        return path -> socket.isEmpty() ? Optional.empty() : get(new Request(socket.get(), path), nanos);
    }

    private Optional<Answer> get(Request request, long nanos) throws InterruptedException {
        Refusal refusal = refusals.get(request);
        if (refusal != null) {
            return Optional.of(new Answer(refusal.status, ""));
        }
        Optional<Answer> answer = host.get(request.socket, request.path);
        answer.filter(Answer::isRefusal).ifPresent(each -> refusals.put(request, new Refusal(each.status(), nanos)));
        return answer;
    }
}
