package org.corelink.ui.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.corelink.cluster.Column;
import org.corelink.cluster.Meaning.Amount;
import org.corelink.compatibility.ReleasedInterface;
import org.corelink.ui.api.ApiResponse.Problem;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Programs that work with the HTTP API of a release work with today's. {@link OpenApiTest} compares document and API. */
class ApiCompatibilityTest {
    private static final String FILE = "api.txt";
    private static final Api API = Snapshots.api(Snapshots::full, Snapshots::history, Snapshots.NO_READINGS);

    /** The stream is text to OpenAPI: these schemas describe the data of its events. */
    private static final Map<String, String> STREAMED =
            Map.of("snapshot", "Cluster", "delta", "Delta", "events", "Events");

    private static ApiResponse answer(String method, String path, Map<String, List<String>> parameters) {
        return API.answer(new ApiRequest(method, path, parameters, null, null));
    }

    private static ObjectNode document() {
        return (ObjectNode) Trees.of(answer("GET", "/api/v1/openapi.json", Map.of()));
    }

    @Test
    void apiIsKept() throws Exception {
        ReleasedInterface.assertKept(FILE, facts(document()));
    }

    @Test
    void removedFieldIsReported() throws Exception {
        ObjectNode document = document();
        ((ObjectNode) document.at("/components/schemas/Gpu/properties")).remove("temperatureCelsius");
        assertThat(ReleasedInterface.missing(FILE, facts(document)))
                .containsExactly(
                        "GET /api/v1/cluster 200 nodes[].gpus[].temperatureCelsius integer",
                        "GET /api/v1/nodes/{id} 200 gpus[].temperatureCelsius integer",
                        "GET /api/v1/stream delta: nodes[].gpus[].temperatureCelsius integer",
                        "GET /api/v1/stream snapshot: nodes[].gpus[].temperatureCelsius integer");
    }

    @Test
    void changedTypeRemovedParameterAndRequiredParameterAreReported() throws Exception {
        ObjectNode document = document();
        ((ObjectNode) document.at("/components/schemas/Event/properties/count")).put("type", "string");
        ((ObjectNode) document.at("/paths/~1api~1v1~1stream/get")).remove("parameters");
        ((ObjectNode) document.at("/paths/~1api~1v1~1events/get/parameters/0")).put("required", true);
        assertThat(ReleasedInterface.missing(FILE, facts(document)))
                .containsExactly(
                        "GET /api/v1/events 200 events[].count integer",
                        "GET /api/v1/events needs no parameters",
                        "GET /api/v1/stream events: events[].count integer",
                        "GET /api/v1/stream?only = events",
                        "GET /api/v1/stream?only string");
    }

    @Test
    void addedFieldPasses() throws Exception {
        ObjectNode document = document();
        ((ObjectNode) document.at("/components/schemas/Gpu/properties"))
                .putObject("added")
                .put("type", "number");
        assertThat(ReleasedInterface.missing(FILE, facts(document))).isEmpty();
    }

    @Test
    void columnInsertedIntoCsvIsReportedAndAnAppendedOnePasses() throws Exception {
        Set<String> facts = facts(document());
        facts.removeIf(fact -> fact.matches(".*rows.csv 200 column \\d+ .*"));
        List<String> columns = csvColumns(Map.of());
        columns.add("added");
        numbered(columns, facts);
        assertThat(ReleasedInterface.missing(FILE, facts)).isEmpty();
        facts.removeIf(fact -> fact.matches(".*rows.csv 200 column \\d+ .*"));
        columns.add(columns.indexOf("driver"), "inserted");
        numbered(columns, facts);
        assertThat(ReleasedInterface.missing(FILE, facts))
                .containsExactly(
                        "GET /api/v1/rows.csv 200 column 18 driver", "GET /api/v1/rows.csv 200 column 19 time");
    }

    private static Set<String> facts(JsonNode document) {
        Set<String> facts = new TreeSet<>();
        document.get("paths").properties().forEach(path -> {
            for (String method :
                    answer("OPTIONS", path.getKey(), Map.of()).header("Allow").split(", ", -1)) {
                facts.add(method + " " + path.getKey());
            }
            path.getValue().properties().forEach(operation -> {
                String call = operation.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey();
                new Facts(document, facts).operation(call, operation.getValue());
            });
        });
        STREAMED.forEach((event, schema) -> new Facts(document, facts)
                .value("GET " + Api.STREAM + " " + event + ": ", document.at("/components/schemas/" + schema)));
        new Facts(document, facts).value("problem ", document.at("/components/schemas/Problem"));
        for (Problem problem : Problem.values()) {
            facts.add("problem " + problem.type() + " "
                    + problem.answer("because").status());
        }
        columns(facts);
        return facts;
    }

    private static void columns(Set<String> facts) {
        for (Column column : Column.all()) {
            facts.add("GET /api/v1/rows.json 200 rows[]." + column.key() + " "
                    + (column.meaning() instanceof Amount ? "number" : "string"));
        }
        String all = Column.all().stream().map(Column::key).collect(Collectors.joining(","));
        csvColumns(Map.of("cols", List.of(all + ",time")))
                .forEach(column -> facts.add("GET /api/v1/rows.csv?cols 200 column " + column));
        numbered(csvColumns(Map.of()), facts);
    }

    /** Scripts read CSV by position too ({@code cut -d, -f7}), so new usual columns may only stand behind the released ones. */
    private static void numbered(List<String> columns, Set<String> facts) {
        for (int i = 0; i < columns.size(); i++) {
            facts.add("GET /api/v1/rows.csv 200 column %02d %s".formatted(i + 1, columns.get(i)));
        }
    }

    private static List<String> csvColumns(Map<String, List<String>> parameters) {
        String head = answer("GET", "/api/v1/rows.csv", parameters)
                .text()
                .lines()
                .findFirst()
                .orElseThrow();
        return new ArrayList<>(List.of(head.split(",", -1)));
    }

    /** Turns parts of an OpenAPI document into facts. */
    private record Facts(JsonNode document, Set<String> facts, Set<JsonNode> expanding) {
        Facts(JsonNode document, Set<String> facts) {
            this(document, facts, Collections.newSetFromMap(new IdentityHashMap<>()));
        }

        void operation(String call, JsonNode operation) {
            List<JsonNode> parameters = StreamSupport.stream(
                            operation.path("parameters").spliterator(), false)
                    .filter(parameter -> parameter.get("in").asString().equals("query"))
                    .toList();
            for (JsonNode parameter : parameters) {
                value(call + "?" + parameter.get("name").asString(), parameter.get("schema"));
            }
            if (parameters.stream()
                    .noneMatch(parameter -> parameter.path("required").asBoolean(false))) {
                facts.add(call + " needs no parameters");
            }
            operation.get("responses").properties().forEach(response -> {
                String answer = call + " " + response.getKey() + " ";
                resolved(response.getValue()).path("content").properties().forEach(content -> {
                    facts.add(answer + content.getKey());
                    if (response.getKey().equals("200")) {
                        value(answer, content.getValue().get("schema"));
                    }
                });
            });
        }

        /** A name that ends with a space stands for the whole answer. A recursive schema is expanded once on each path. */
        void value(String name, JsonNode reference) {
            JsonNode schema = resolved(reference);
            if (expanding.add(schema)) {
                expand(name, schema);
                expanding.remove(schema);
            }
        }

        private void expand(String name, JsonNode schema) {
            schema.path("allOf").forEach(part -> value(name, part));
            if (schema.has("type") && !name.endsWith(" ")) {
                facts.add(name + " " + types(schema.get("type")));
            }
            schema.path("enum").forEach(word -> facts.add(name + " = " + word.asString()));
            if (schema.has("items")) {
                value(name + "[]", schema.get("items"));
            }
            String start = name.endsWith(" ") ? name : name + ".";
            schema.path("properties").properties().forEach(field -> value(start + field.getKey(), field.getValue()));
            schema.path("required").forEach(field -> facts.add(start + field.asString() + " always"));
        }

        private JsonNode resolved(JsonNode node) {
            return node.has("$ref") ? document.at(node.get("$ref").asString().substring(1)) : node;
        }

        private static String types(JsonNode type) {
            return type.isArray()
                    ? StreamSupport.stream(type.spliterator(), false)
                            .map(JsonNode::asString)
                            .sorted()
                            .collect(Collectors.joining(" or "))
                    : type.asString();
        }
    }
}
