package org.corelink.ui.api;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.history.EventKind;
import org.corelink.cluster.history.EventLog;
import org.corelink.cluster.history.EventLog.ClusterEvent;
import org.corelink.cluster.search.RowSelection;
import org.corelink.ui.api.ApiRequest.Accept;
import org.corelink.ui.api.ApiResponse.Problem;
import org.corelink.ui.api.ApiResponse.RequestException;
import org.corelink.ui.api.Route.Call;
import org.corelink.ui.api.Route.Resource;
import org.corelink.ui.api.Snapshot.Readiness;

/** Answers the requests of programs. Pure, except for the given suppliers. Any thread. */
public final class Api {
    /** The stream of changes; its answer is only the beginning of it. */
    public static final String STREAM = "/api/v1/stream";

    /** The column {@code time} in a list, with one of its commas. */
    private static final Pattern TIME = Pattern.compile("^\\s*time\\s*(,|$)|,\\s*time\\s*(?=,|$)");

    private static final String ROWS = "/api/v1/rows";
    private static final String ONLY = "only";
    private static final String EVENTS = "events";
    private static final String THROTTLED = "throttled";
    private static final String ACTIVE = "active";
    private static final List<String> TEXT = List.of("text/plain");

    private final Supplier<Snapshot> snapshots;
    private final Documents documents;
    private final List<Route> routes;

    /**
     * The API over the current snapshot.
     *
     * @param ofFeatures resources of features
     */
    public Api(Supplier<Snapshot> snapshots, Documents documents, List<Route> ofFeatures) {
        this.snapshots = snapshots;
        this.documents = documents;
        routes = Stream.concat(present().stream(), ofFeatures.stream()).toList();
    }

    private List<Route> present() {
        return List.of(
                Route.ofView("/api/v1/cluster", ClusterJson::cluster),
                Route.ofView("/api/v1/summary", SummaryJson::summary),
                Route.ofView("/api/v1/nodes", SummaryJson::nodes),
                Route.json("/api/v1/nodes/{id}", Api::node),
                Route.json(ROWS + ".json", Api::rowsAsJson, RowSelection.PARAMETERS.toArray(String[]::new)),
                Route.of(
                        ROWS + ".csv",
                        List.of("text/csv"),
                        Api::rowsAsCsv,
                        RowSelection.PARAMETERS.toArray(String[]::new)),
                Route.json("/api/v1/events", Api::events, "after", "kind", "node", "limit"),
                Route.of(STREAM, List.of("text/event-stream"), Api::stream, ONLY),
                Route.json("/api/v1/openapi.json", document(documents.openApi())),
                Route.json("/api/v1/grafana-dashboard.json", document(documents.dashboard())),
                Route.of("/api/v1/prometheus-rules.yml", List.of("application/yaml"), document(documents.rules())),
                Route.of(
                        "/metrics",
                        List.of(MetricsText.PROMETHEUS.mediaType(), MetricsText.OPEN_METRICS.mediaType()),
                        Api::metrics,
                        THROTTLED),
                Route.of("/healthz", TEXT, _ -> ApiResponse.line("ok")),
                Route.of("/readyz", TEXT, Api::ready));
    }

    List<Route> routes() {
        return routes;
    }

    /** The answer to the request. Never throws on what a client can send. */
    public ApiResponse answer(ApiRequest request) {
        List<Route> here = routes.stream()
                .filter(route -> route.match(request.path()).isPresent())
                .toList();
        if (here.isEmpty()) {
            return Problem.UNKNOWN_RESOURCE.answer(
                    "Unknown path " + request.path() + ". See /api/v1/openapi.json for all endpoints.");
        }
        String allowed = Stream.concat(here.stream().flatMap(route -> route.methods().stream()), Stream.of("OPTIONS"))
                .sorted()
                .collect(Collectors.joining(", "));
        if (request.method().equals("OPTIONS")) {
            return ApiResponse.of(204, "text/plain", new byte[0]).with("Allow", allowed);
        }
        return here.stream()
                .filter(route -> route.methods().contains(request.method()))
                .findFirst()
                .map(route -> answer(route, request))
                .orElseGet(() -> Problem.METHOD_NOT_ALLOWED
                        .answer("This endpoint only supports " + allowed + ".")
                        .with("Allow", allowed));
    }

    private ApiResponse answer(Route route, ApiRequest request) {
        Optional<String> type = Accept.best(request.accept(), route.types());
        try {
            checkParameters(route, request);
            return type.isEmpty()
                    ? Problem.NOT_ACCEPTABLE.answer(
                            "This endpoint can only return " + String.join(" or ", route.types()) + ".")
                    : route.resource()
                            .answer(new Call(
                                    request,
                                    type.get(),
                                    route.match(request.path()).orElseThrow(),
                                    snapshots));
        } catch (RequestException e) {
            return e.answer();
        }
    }

    private static void checkParameters(Route route, ApiRequest request) {
        for (Map.Entry<String, List<String>> parameter : request.parameters().entrySet()) {
            if (!route.parameters().contains(parameter.getKey())) {
                throw Call.invalid("Unknown parameter \"" + parameter.getKey() + "\". " + known(route.parameters()));
            }
            if (parameter.getValue().size() > 1) {
                throw Call.invalid("Parameter \"" + parameter.getKey() + "\" can only be given once");
            }
        }
    }

    private static String known(Set<String> parameters) {
        return parameters.isEmpty()
                ? "This endpoint takes no parameters"
                : "Valid parameters: "
                        + String.join(", ", parameters.stream().sorted().toList());
    }

    private Resource document(byte[] content) {
        return call -> call.answer(content, documents.tag());
    }

    private static ApiResponse node(Call call) {
        Snapshot snapshot = call.snapshot();
        return call.answer(ClusterJson.node(snapshot, node(call.segment(), snapshot)), snapshot.viewTag());
    }

    static NodeView node(String id, Snapshot snapshot) {
        return snapshot.view().nodes().stream()
                .filter(node -> node.id().value().equals(id))
                .findFirst()
                .orElseThrow(() -> new RequestException(Problem.UNKNOWN_NODE.answer("No node has the ID " + id
                        + ". See /api/v1/cluster for valid IDs. Offline nodes are removed after 30 days.")));
    }

    private static ApiResponse rowsAsJson(Call call) {
        return rows(call, "json", call::parameter, export -> call.answer(export.json()));
    }

    /** The last column is always the time, so a request need not select it, but may. */
    private static ApiResponse rowsAsCsv(Call call) {
        String columns =
                TIME.matcher(call.parameter(RowSelection.COLUMNS).orElse("")).replaceAll("");
        return rows(
                call,
                "csv",
                name -> name.equals(RowSelection.COLUMNS) ? Optional.of(columns) : call.parameter(name),
                export -> ApiResponse.csv(export.csv()));
    }

    private static ApiResponse rows(
            Call call,
            String format,
            Function<String, Optional<String>> parameters,
            Function<RowExport, ApiResponse> answer) {
        RowSelection.Reading reading = RowSelection.read(
                parameters, RowSelection.USUAL_COLUMNS, call.snapshot().view());
        if (!reading.faults().isEmpty()) {
            throw Call.invalid(String.join(". ", reading.faults()));
        }
        String user = call.request().user();
        if (user == null && reading.selection().query().needsUser()) {
            throw Call.invalid(
                    "\"mine\" doesn't work with an API token, because a token has no account. Specify a user instead,"
                            + " such as user=anna");
        }
        Snapshot snapshot = call.snapshot();
        return answer.apply(RowExport.of(snapshot, reading.selection(), user))
                .asFile("rows." + format)
                .tagged(call.request(), snapshot.viewTag());
    }

    /** A number that this console has not reached yet is from before its clock was set back, or of another node: all events follow it. */
    private static ApiResponse events(Call call) {
        Snapshot snapshot = call.snapshot();
        EventLog log = snapshot.events();
        long asked = call.number("after", 0, Long.MAX_VALUE, 0);
        long after = asked > log.last() ? 0 : asked;
        int limit = (int) call.number("limit", 1, EventLog.CAPACITY, EventLog.CAPACITY);
        Optional<EventKind> kind = call.parameter("kind").map(Api::kind);
        Optional<String> node = call.parameter("node");
        List<ClusterEvent> wanted = log.events().stream()
                .filter(event -> event.number() > after)
                .filter(event -> kind.isEmpty() || kind.get() == event.news().kind())
                .filter(event ->
                        node.isEmpty() || node.get().equals(event.news().node().value()))
                .toList();
        List<ClusterEvent> newest = wanted.subList(Math.max(0, wanted.size() - limit), wanted.size());
        return call.answer(ClusterJson.events(snapshot, newest), snapshot.eventTag());
    }

    private static EventKind kind(String word) {
        return EventKind.ofWord(word)
                .orElseThrow(() -> Call.invalid("kind must be one of "
                        + Stream.of(EventKind.values()).map(EventKind::word).collect(Collectors.joining(", "))));
    }

    public static boolean isOfEventsOnly(ApiRequest request) {
        return request.parameter(ONLY).filter(EVENTS::equals).isPresent();
    }

    private static ApiResponse stream(Call call) {
        if (call.parameter(ONLY).isPresent() && !isOfEventsOnly(call.request())) {
            throw Call.invalid("\"only\" must be " + EVENTS + ". Omit it to receive all changes");
        }
        return ApiResponse.of(200, call.type() + ";charset=UTF-8", new byte[0]);
    }

    private static ApiResponse metrics(Call call) {
        boolean isShort = call.parameter(THROTTLED).filter(ACTIVE::equals).isPresent();
        if (call.parameter(THROTTLED).isPresent() && !isShort) {
            throw Call.invalid(
                    "\"throttled\" must be " + ACTIVE + ". Omit it to also get inactive reasons, with the value 0");
        }
        MetricsText format = call.type().equals(MetricsText.OPEN_METRICS.mediaType())
                ? MetricsText.OPEN_METRICS
                : MetricsText.PROMETHEUS;
        return ApiResponse.of(200, format.contentType(), format.write(ClusterMetrics.of(call.snapshot(), isShort)));
    }

    private static ApiResponse ready(Call call) {
        return Readiness.missing(call.snapshot())
                .map(missing -> Problem.NOT_READY.answer(missing).with("Retry-After", "1"))
                .orElseGet(() -> ApiResponse.line("ready"));
    }
}
