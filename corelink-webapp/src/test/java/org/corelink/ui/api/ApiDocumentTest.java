package org.corelink.ui.api;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import org.corelink.compatibility.GeneratedDocument;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The manual's list of resources is generated. */
class ApiDocumentTest {
    private static final Path MANUAL = Path.of("../src/site/markdown");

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
}
