package org.corelink.ui.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.swagger.v3.parser.OpenAPIV3Parser;
import io.swagger.v3.parser.core.models.ParseOptions;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.ViewChange;
import org.corelink.cluster.Views;
import org.corelink.cluster.health.DetailJson;
import org.corelink.cluster.history.metric.HistorySize;
import org.corelink.cluster.history.metric.ReadingStore;
import org.corelink.cluster.history.metric.StoredReadings;
import org.corelink.node.Detail;
import org.corelink.node.DetailExamples;
import org.corelink.node.NodeState;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.reservation.ReservationReading;
import org.corelink.shared.JsonFields;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Compares the OpenAPI document with the API: both have the same routes, parameters and fields. */
class OpenApiTest {
    private static final Api API = Snapshots.api(OpenApiTest::withSlurmJob, Snapshots::history, Snapshots.NO_READINGS);
    /** As the console serves it. */
    static final JsonNode DOCUMENT = Trees.of(answer("/api/v1/openapi.json"));

    /** No response has all types of details, so they have a test of their own. */
    private static final Predicate<String> OF_DETAILS = Pattern.compile(
                    "(.+\\.)?details\\..+|.*(problems|remarks|events)\\[]\\.errors.*")
            .asMatchPredicate();

    /** The full snapshot, in which a Slurm job holds the reservation, so that it has the fields of a job too. */
    private static Snapshot withSlurmJob() {
        Snapshot full = Snapshots.full();
        NodeView[] nodes = full.view().nodes().stream()
                .map(node -> {
                    ReservationReading before = node.state().host().reservations();
                    List<Reservation> jobs = before.reservations().stream()
                            .map(each -> Reservation.ofSlurm(each.gpus(), each.user(), each.end(), "7")
                                    .withUnusedSince(each.unusedSince()))
                            .toList();
                    NodeState state =
                            node.state().with(new ReservationReading(jobs, before.question(), before.replies()));
                    return new NodeView(
                            node.id(),
                            node.name(),
                            node.nameTaken(),
                            node.membership(),
                            node.reason(),
                            node.self(),
                            node.unverified(),
                            node.address(),
                            node.heardNanos(),
                            state,
                            node.since(),
                            node.log());
                })
                .toArray(NodeView[]::new);
        return Snapshots.of(Views.view(7, nodes), full.events());
    }

    private static ApiResponse answer(String path) {
        return API.answer(new ApiRequest("GET", path, Map.of(), null, null));
    }

    @Test
    void documentIsValidOpenApi() {
        ParseOptions options = new ParseOptions();
        options.setResolve(true);
        assertThat(new OpenAPIV3Parser()
                        .readContents(DOCUMENT.toString(), null, options)
                        .getMessages())
                .isEmpty();
    }

    @Test
    void invalidDocumentIsFound() {
        ObjectNode broken = (ObjectNode) Trees.of(answer("/api/v1/openapi.json"));
        ((ObjectNode) broken.at("/paths/~1metrics/get")).remove("responses");
        broken.remove("info");
        assertThat(new OpenAPIV3Parser()
                        .readContents(broken.toString(), null, null)
                        .getMessages())
                .isNotEmpty();
    }

    @Test
    void everyRouteIsDescribedAndNoOther() {
        assertThat(DOCUMENT.get("paths").propertyNames())
                .containsExactlyInAnyOrderElementsOf(
                        API.routes().stream().map(Route::path).distinct().toList());
        for (Route route : API.routes()) {
            String method = route.methods().contains("GET")
                    ? "get"
                    : route.methods().iterator().next();
            JsonNode get = DOCUMENT.get("paths").get(route.path()).get(method.toLowerCase(Locale.ROOT));
            Set<String> described = StreamSupport.stream(get.path("parameters").spliterator(), false)
                    .filter(parameter -> parameter.get("in").asString().equals("query"))
                    .map(parameter -> parameter.get("name").asString())
                    .collect(Collectors.toSet());
            assertThat(described).as("parameters of " + route.path()).isEqualTo(route.parameters());
            assertThat(get.at("/responses/200/content").propertyNames())
                    .as("formats of " + route.path())
                    .containsExactlyInAnyOrderElementsOf(route.types());
        }
    }

    @Test
    void everyFieldIsDescribedAndNoOther() {
        byte[] delta = ClusterJson.delta(
                ViewChange.between(
                        Views.view(3, Views.node("gone")), withSlurmJob().view()),
                withSlurmJob());
        checkFields(Map.of(
                "Sites", answer("/api/v1/sites").body(),
                "Wake", answer("/api/v1/wake").body(),
                "Differences", answer("/api/v1/differences").body()));
        Map<String, byte[]> answers = Map.of(
                "Cluster", answer("/api/v1/cluster").body(),
                "NodeOfRevision", answer("/api/v1/nodes/0001").body(),
                "People", answer("/api/v1/people").body(),
                "Summary", answer("/api/v1/summary").body(),
                "Nodes", answer("/api/v1/nodes").body(),
                "Reservations", answer("/api/v1/reservations").body(),
                "Events", answer("/api/v1/events").body(),
                "History", answer("/api/v1/nodes/0001/history").body(),
                "Delta", delta,
                "Problem", answer("/nothing").body());
        checkFields(answers);
    }

    @Test
    void everyFieldOfDetailsIsDescribedAndNoOther() {
        Set<String> written = new TreeSet<>();
        for (Detail detail : DetailExamples.ALL) {
            byte[] json = JsonFields.document(fields -> DetailJson.write(fields, detail));
            assertThat(faults("Details", json)).as("faults of " + detail).isEmpty();
            assertThat(schema("Details").at("/properties/type/description").asString())
                    .contains(Trees.of(json).get("type").asString());
            written.addAll(Trees.fields(Trees.of(json)));
        }
        written.removeIf(field -> field.matches("(cause|details|errors\\[])\\..+"));
        Set<String> described = new TreeSet<>();
        collect("", schema("Details"), described);
        assertThat(written).isEqualTo(described);
    }

    @Test
    void everyFieldOfStoredReadingsIsDescribed(@TempDir Path data) {
        Instant time = Snapshots.full().time();
        ReadingStore store = new ReadingStore(
                data, HistorySize.DEFAULT, () -> time, () -> Snapshots.full().view());
        store.look(0);
        store.close();
        Api api = Snapshots.api(Snapshots::full, Snapshots::history, new StoredReadings(data));
        Map<String, List<String>> period = Map.of(
                "from", List.of("-1h"), "to", List.of(time.plusSeconds(60).toString()));
        checkFields(Map.of(
                "PeriodOfNode",
                        api.answer(new ApiRequest("GET", "/api/v1/nodes/0001/history", period, null, null))
                                .body(),
                "PeriodOfCluster",
                        api.answer(new ApiRequest("GET", "/api/v1/history", period, null, null))
                                .body(),
                "HistoryFiles",
                        api.answer(new ApiRequest("GET", "/api/v1/history/files", Map.of(), null, null))
                                .body()));
    }

    private static void checkFields(Map<String, byte[]> answers) {
        answers.forEach((name, json) -> {
            Set<String> described = new TreeSet<>();
            collect("", schema(name), described);
            described.removeIf(OF_DETAILS);
            assertThat(Trees.fields(Trees.of(json)))
                    .as("fields of " + name)
                    .filteredOn(field -> !field.matches("(.+\\.)?labels\\..+") && !OF_DETAILS.test(field))
                    .containsExactlyInAnyOrderElementsOf(described);
            assertThat(faults(name, json)).as("faults of " + name).isEmpty();
        });
    }

    @Test
    void fieldOfAnotherTypeIsFound() {
        byte[] json = ClusterJson.cluster(Snapshots.full());
        ObjectNode wrong = (ObjectNode) Trees.of(json);
        ((ObjectNode) wrong.at("/nodes/0")).put("lastSeenSeconds", "long ago").put("state", "gone");
        assertThat(faults("Cluster", wrong.toString().getBytes(java.nio.charset.StandardCharsets.UTF_8)))
                .hasSize(2);
    }

    private static List<?> faults(String name, byte[] json) {
        ObjectNode root = JsonNodeFactory.instance.objectNode();
        root.put("$ref", "#/components/schemas/" + name).set("components", DOCUMENT.get("components"));
        Schema schema = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                .getSchema(root.toString(), InputFormat.JSON);
        return schema.validate(new String(json, java.nio.charset.StandardCharsets.UTF_8), InputFormat.JSON);
    }

    private static JsonNode schema(String name) {
        return DOCUMENT.at("/components/schemas/" + name);
    }

    /** The paths of all described fields, as of {@link Trees#fields}. */
    private static void collect(String at, JsonNode schema, Set<String> fields) {
        if (schema.has("$ref")) {
            String ref = schema.get("$ref").asString();
            collect(at, schema(ref.substring(ref.lastIndexOf('/') + 1)), fields);
        }
        schema.path("allOf").forEach(part -> collect(at, part, fields));
        if (schema.has("items")) {
            collect(at + "[]", schema.get("items"), fields);
        }
        schema.path("properties").properties().forEach(property -> {
            String path = at.isEmpty() ? property.getKey() : at + "." + property.getKey();
            fields.add(path);
            assertThat(property.getValue().has("$ref") || property.getValue().has("description"))
                    .as("description of " + path)
                    .isTrue();
            collect(path, property.getValue(), fields);
        });
    }
}
