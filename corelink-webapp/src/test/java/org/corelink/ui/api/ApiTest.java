package org.corelink.ui.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.MissingNodes;
import org.corelink.cluster.Views;
import org.corelink.cluster.history.EventKind;
import org.corelink.cluster.history.EventLog;
import org.corelink.cluster.history.MetricHistory.NodeHistory;
import org.corelink.gossip.GossipCounters;
import org.corelink.gossip.GossipStatus;
import org.corelink.ui.api.ApiResponse.Problem;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class ApiTest {
    private Snapshot snapshot = Snapshots.full();
    private static final String RESERVATIONS = "/api/v1/reservations";

    private final Api api = Snapshots.api(() -> snapshot, Snapshots::history, Snapshots.NO_READINGS);

    private static ApiRequest call(String path) {
        return new ApiRequest("GET", path, Map.of(), null, null);
    }

    private static ApiRequest asking(String path, @Nullable String accept, @Nullable String ifNoneMatch) {
        return new ApiRequest("GET", path, Map.of(), accept, ifNoneMatch);
    }

    private ApiResponse events(String... parameters) {
        Map<String, List<String>> query = new java.util.LinkedHashMap<>();
        for (int i = 0; i < parameters.length; i += 2) {
            query.put(parameters[i], List.of(parameters[i + 1]));
        }
        return api.answer(new ApiRequest("GET", "/api/v1/events", query, null, null));
    }

    private static void isProblem(ApiResponse answer, Problem problem, int status) {
        assertThat(answer.status()).isEqualTo(status);
        assertThat(answer.header("Content-Type")).isEqualTo("application/problem+json");
        assertThat(answer.header("Cache-Control")).isEqualTo("no-store");
        JsonNode body = Trees.of(answer);
        assertThat(body.get("type").asString()).isEqualTo(problem.type());
        assertThat(body.get("status").asInt()).isEqualTo(status);
        assertThat(body.get("title").asString()).isNotBlank();
        assertThat(body.get("detail").asString()).endsWith(".");
    }

    static Stream<String> paths() {
        return Snapshots.api(Snapshots::full, Snapshots::history, Snapshots.NO_READINGS).routes().stream()
                .map(route -> route.path().replace("{id}", "3fa2"))
                .distinct();
    }

    private static Stream<String> readOnlyPaths() {
        return paths().filter(path -> !path.equals(RESERVATIONS));
    }

    @ParameterizedTest
    @MethodSource("paths")
    void everyRouteAnswers(String path) {
        // No file is stored here.
        int expected = path.endsWith("{name}") ? 404 : 200;
        assertThat(api.answer(call(path)).status()).isEqualTo(expected);
    }

    @ParameterizedTest
    @MethodSource("readOnlyPaths")
    void everyOtherRouteIsReadOnly(String path) {
        for (String method : List.of("POST", "PUT", "DELETE", "PATCH", "BREW")) {
            ApiResponse answer = api.answer(new ApiRequest(method, path, Map.of(), null, null));
            isProblem(answer, Problem.METHOD_NOT_ALLOWED, 405);
            assertThat(answer.header("Allow")).isEqualTo("GET, HEAD, OPTIONS");
        }
        ApiResponse options = api.answer(new ApiRequest("OPTIONS", path, Map.of(), null, null));
        assertThat(options.status()).isEqualTo(204);
        assertThat(options.header("Allow")).isEqualTo("GET, HEAD, OPTIONS");
    }

    @Test
    void reservationNeedsAPassword() {
        assertThat(api.answer(new ApiRequest("OPTIONS", RESERVATIONS, Map.of(), null, null))
                        .header("Allow"))
                .isEqualTo("DELETE, GET, HEAD, OPTIONS, POST");
        Map<String, List<String>> wanted =
                Map.of("node", List.of("ws1"), "gpus", List.of("0,1"), "minutes", List.of("60"));
        isProblem(api.answer(new ApiRequest("POST", RESERVATIONS, wanted, null, null)), Problem.FORBIDDEN, 403);
        isProblem(reserve("POST", wanted), Problem.NOT_POSSIBLE, 409);
        isProblem(reserve("DELETE", wanted), Problem.INVALID_PARAMETER, 400);
        isProblem(reserve("POST", Map.of("node", List.of("ws1"))), Problem.INVALID_PARAMETER, 400);
        isProblem(reserve("POST", Map.of("node", List.of("nobody"))), Problem.UNKNOWN_NODE, 404);
    }

    private ApiResponse reserve(String method, Map<String, List<String>> parameters) {
        return api.answer(new ApiRequest(method, RESERVATIONS, parameters, null, null, "anna", true, "10.1.2.3"));
    }

    @ParameterizedTest
    @MethodSource("paths")
    void formatThatIsNotThereIsAProblem(String path) {
        isProblem(api.answer(asking(path, "application/xml", null)), Problem.NOT_ACCEPTABLE, 406);
    }

    @ParameterizedTest
    @MethodSource("paths")
    void unknownParameterIsAProblem(String path) {
        ApiResponse answer = api.answer(new ApiRequest("GET", path, Map.of("revision", List.of("999")), null, null));
        isProblem(answer, Problem.INVALID_PARAMETER, 400);
        assertThat(Trees.of(answer).get("detail").asString()).contains("revision");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/api",
                "/api/",
                "/api/v1",
                "/api/v2/cluster",
                "/api/v1/cluster/",
                "/api/v1/nodes/",
                "/api/v1/nodes/3fa2/gpus",
                "/api/v1/nodes//history",
                "/api/v1/nodes/3fa2/0/history",
                "/api/v1/nodes/3fa2/history/",
                "/metrics/x",
                ""
            })
    void unknownPathIsAProblem(String path) {
        isProblem(api.answer(call(path)), Problem.UNKNOWN_RESOURCE, 404);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/api/v1/nodes/none",
                "/api/v1/nodes/<script>",
                "/api/v1/nodes/3FA2",
                "/api/v1/nodes/history",
                "/api/v1/nodes/none/history"
            })
    void unknownNodeIsAProblem(String path) {
        isProblem(api.answer(call(path)), Problem.UNKNOWN_NODE, 404);
    }

    @Test
    void oneNodeIsTheSameAsInTheCluster() {
        JsonNode one = Trees.of(api.answer(call("/api/v1/nodes/0001")));
        JsonNode all = Trees.of(api.answer(call("/api/v1/cluster")));
        assertThat(one.get("revision").asLong()).isEqualTo(7);
        all.at("/nodes/0")
                .properties()
                .forEach(field -> assertThat(one.get(field.getKey())).isEqualTo(field.getValue()));
    }

    @Test
    void historyIsInColumnsWhoseUnknownValuesKeepTheirPlaces() {
        ApiResponse answer = api.answer(call("/api/v1/nodes/3fa2/history"));
        JsonNode body = Trees.of(answer);
        assertThat(body.get("stepSeconds").asInt()).isEqualTo(10);
        assertThat(body.get("end").asString()).isEqualTo("2026-11-23T10:00:00Z");
        assertThat(body.get("cpuPercent").toString()).isEqualTo("[0,null,64]");
        assertThat(body.at("/gpus/0/memoryUsedBytes").toString()).isEqualTo("[0,null,67108864]");
        assertThat(answer.header("ETag")).isEqualTo("W/\"k3f9a0c1-178\"");
        assertThat(api.answer(asking("/api/v1/nodes/3fa2/history", null, answer.header("ETag")))
                        .status())
                .isEqualTo(304);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        from=yesterday                               | from must be a time such as 2026-12-18T00:00Z, or relative to the end of the period, such as -7d or -12h
        to=-1d                                       | to must be a time such as 2026-12-18T00:00Z.
        from=2026-12-18T00:00Z&to=2026-12-17T00:00Z  | \\"from\\" must be before \\"to\\"
        points=2001                                  | points must be an integer from 10 to 2000
        till=now                                     | Unknown parameter
        """)
    void periodThatMakesNoSenseIsAProblemInWords(String query, String problem) {
        Map<String, List<String>> parameters = Stream.of(query.split("&", -1))
                .map(each -> each.split("=", -1))
                .collect(Collectors.toMap(each -> each[0], each -> List.of(each[1])));
        for (String path : List.of("/api/v1/nodes/3fa2/history", "/api/v1/history")) {
            ApiResponse answer = api.answer(new ApiRequest("GET", path, parameters, null, null));
            assertThat(answer.status()).isEqualTo(400);
            assertThat(answer.text()).contains(problem);
        }
    }

    @Test
    void fileThatIsNoneOfTheListIsUnknown() {
        for (String name : List.of("now.csv.gz", "..", "nodes.jsonl")) {
            ApiResponse answer = api.answer(call("/api/v1/history/files/" + name));
            assertThat(answer.status()).isEqualTo(404);
            assertThat(answer.text()).contains("for the available files");
        }
    }

    @Test
    void historyThatHasNotBegunIsEmpty() {
        Api young = Snapshots.api(() -> snapshot, _ -> NodeHistory.NONE, Snapshots.NO_READINGS);
        assertThat(young.answer(call("/api/v1/nodes/3fa2/history")).text())
                .isEqualTo("{\"stepSeconds\":10,\"gpus\":[]}");
    }

    @Test
    void revisionIsTheTag() {
        ApiResponse first = api.answer(call("/api/v1/cluster"));
        assertThat(first.header("ETag")).isEqualTo("W/\"k3f9a0c1-7\"");
        assertThat(first.header("Cache-Control")).isEqualTo("private, no-cache");
        ApiResponse again = api.answer(asking("/api/v1/cluster", null, first.header("ETag")));
        assertThat(again.status()).isEqualTo(304);
        assertThat(again.body()).isEmpty();
        assertThat(again.header("ETag")).isEqualTo(first.header("ETag"));
        snapshot = Snapshots.of(Views.view(8, Views.node("1", 2)));
        assertThat(api.answer(asking("/api/v1/cluster", null, first.header("ETag")))
                        .status())
                .isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(strings = {"*", "\"x\", W/\"k3f9a0c1-7\"", "\"k3f9a0c1-7\""})
    void matchingTagReturns304(String ifNoneMatch) {
        assertThat(api.answer(asking("/api/v1/cluster", null, ifNoneMatch)).status())
                .isEqualTo(304);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ",", "W/", "\"k3f9a0c1-6\"", "k3f9a0c1-7"})
    void otherTagsAreIgnored(String ifNoneMatch) {
        assertThat(api.answer(asking("/api/v1/cluster", null, ifNoneMatch)).status())
                .isEqualTo(200);
    }

    @Test
    void eventsTellKindReasonAndEvidence() {
        JsonNode body = Trees.of(events("kind", "down"));
        assertThat(body.get("events")).hasSize(1);
        JsonNode down = body.at("/events/0");
        assertThat(down.get("time").asString()).isEqualTo("2026-11-23T10:00:00Z");
        assertThat(down.get("kind").asString()).isEqualTo("down");
        assertThat(down.get("node").asString()).isEqualTo("dead");
        assertThat(down.get("evidence").asString()).isEqualTo(down.get("reason").asString());
        assertThat(Trees.of(events("kind", "gpu-lost")).at("/events/0/gpus").toString())
                .isEqualTo("[1,2]");
    }

    @Test
    void eventsAreFilteredAndLimitedToTheNewest() {
        int all = EventKind.values().length;
        assertThat(Trees.of(events()).get("events")).hasSize(all);
        assertThat(Trees.of(events("after", Integer.toString(all - 3))).get("events"))
                .hasSize(3);
        assertThat(Trees.of(events("limit", "2")).get("events").findValuesAsString("kind"))
                .containsExactly("problem-over", "datagrams-rejected");
        assertThat(Trees.of(events("node", "none")).get("events")).isEmpty();
        assertThat(events().header("ETag")).isEqualTo("W/\"k3f9a0c1-" + all + "\"");
    }

    @Test
    void numberFromBeforeTheClockWasSetBackStartsAgain() {
        int all = EventKind.values().length;
        assertThat(Trees.of(events("after", Integer.toString(all + 1))).get("events"))
                .hasSize(all);
        assertThat(Trees.of(events("after", Integer.toString(all))).get("events"))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "after=x",
                "after=-1",
                "after=99999999999999999999",
                "limit=0",
                "limit=4001",
                "kind=DOWN",
                "kind="
            })
    void eventQueryThatMakesNoSenseIsAProblem(String query) {
        String[] parts = query.split("=", 2);
        isProblem(events(parts[0], parts[1]), Problem.INVALID_PARAMETER, 400);
    }

    @Test
    void parameterThatIsGivenTwiceIsAProblem() {
        ApiResponse answer =
                api.answer(new ApiRequest("GET", "/api/v1/events", Map.of("limit", List.of("1", "2")), null, null));
        isProblem(answer, Problem.INVALID_PARAMETER, 400);
    }

    @Test
    void emptyLogIsNoProblem() {
        snapshot = Snapshots.of(Views.view(1), EventLog.EMPTY);
        assertThat(events().text()).isEqualTo("{\"revision\":0,\"oldest\":0,\"events\":[]}");
    }

    @Test
    void isNotReadyUntilGossipHasSpokenAndTheNodeKnowsItself() {
        assertThat(api.answer(call("/readyz")).text()).isEqualTo("ready\n");
        Snapshot full = snapshot;
        snapshot = Snapshots.of(Views.view(1, Views.node("other")));
        isProblem(api.answer(call("/readyz")), Problem.NOT_READY, 503);
        snapshot = new Snapshot(
                full.release(),
                full.view(),
                EventLog.EMPTY,
                GossipCounters.ZERO,
                new GossipStatus(List.of(), 0, -1),
                MissingNodes.NONE,
                0,
                full.time());
        isProblem(api.answer(call("/readyz")), Problem.NOT_READY, 503);
        assertThat(api.answer(call("/healthz")).text()).isEqualTo("ok\n");
    }
}
