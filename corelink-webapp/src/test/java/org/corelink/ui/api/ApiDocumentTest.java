package org.corelink.ui.api;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.corelink.compatibility.GeneratedDocument;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The manual's lists of resources and metrics are generated. */
class ApiDocumentTest {
    private static final Path MANUAL = Path.of("../src/site/markdown");
    private static final Pattern HELP = Pattern.compile("(?m)^# HELP (\\w+) ");

    @Test
    void apiListsTheResourcesOfTheDescription() throws IOException {
        StringBuilder table = new StringBuilder("| request | answer |\n|---|---|\n");
        OpenApiTest.DOCUMENT
                .get("paths")
                .properties()
                .forEach(path -> path.getValue().properties().forEach(operation -> {
                    JsonNode summary = operation.getValue().path("summary");
                    if (!summary.isMissingNode()) {
                        String method = operation.getKey().toUpperCase(Locale.ROOT);
                        table.append("| `%s %s` | %s |\n".formatted(method, path.getKey(), summary.stringValue()));
                    }
                }));
        GeneratedDocument.check(
                MANUAL.resolve("api.md"),
                page -> GeneratedDocument.withTable(page, "The resources are generated", table.toString()));
    }

    @Test
    void referenceListsTheExportedMetrics() throws IOException {
        String exported = new String(
                MetricsText.PROMETHEUS.write(ClusterMetrics.of(Snapshots.full(), false)), StandardCharsets.UTF_8);
        String names = HELP.matcher(exported)
                .results()
                .map(metric -> "    " + metric.group(1) + "\n")
                .sorted()
                .collect(Collectors.joining());
        GeneratedDocument.check(
                MANUAL.resolve("prometheus.md"),
                page -> GeneratedDocument.withTable(page, "The metrics are generated", "\n" + names + "\n"));
    }
}
