package org.corelink.ui.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The queries of the dashboard on a server with the interface of Prometheus.
 *
 * @param port of the server on this host
 */
record MetricsQueries(int port) {
    private static final Path DASHBOARD = Path.of("src/main/resources/org/corelink/ui/api/grafana-dashboard.json");
    private static final JsonMapper JSON = new JsonMapper();
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    /** The query of the first panel with that title, for some sites. */
    static String panel(String title, String site) {
        for (JsonNode panel : JSON.readTree(DASHBOARD.toFile()).get("panels")) {
            if (panel.get("title").asString().equals(title)) {
                return withVariables(panel.at("/targets/0/expr").asString(), site);
            }
        }
        throw new AssertionError("no panel " + title);
    }

    /** All queries of the dashboard, for all sites. */
    static List<String> all() {
        List<String> all = new ArrayList<>();
        for (JsonNode panel : JSON.readTree(DASHBOARD.toFile()).get("panels")) {
            panel.get("targets")
                    .forEach(target -> all.add(withVariables(target.get("expr").asString(), ".*")));
        }
        return all;
    }

    private static String withVariables(String expression, String site) {
        return expression.replace("$site", site).replace("$host", ".*").replace("${label}", "label_rack");
    }

    /** The value of a query with a single result. */
    int value(String expression) throws IOException, InterruptedException {
        return query(expression).at("/data/result/0/value/1").asInt();
    }

    /** Waits until the query has a result. */
    void await(String condition) {
        eventually(() -> assertThat(query(condition).at("/data/result")).isNotEmpty());
    }

    JsonNode query(String expression) throws IOException, InterruptedException {
        URI address = URI.create("http://127.0.0.1:" + port + "/api/v1/query?query="
                + URLEncoder.encode(expression, StandardCharsets.UTF_8));
        String body = HTTP.send(HttpRequest.newBuilder(address).build(), HttpResponse.BodyHandlers.ofString())
                .body();
        assertThat(body).as(expression).contains("\"status\":\"success\"");
        return JSON.readTree(body);
    }
}
