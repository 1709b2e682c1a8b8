package org.corelink.node.gpu;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.corelink.cluster.Column;
import org.corelink.compatibility.GeneratedDocument;
import org.junit.jupiter.api.Test;

/** The manual lists each metric: a new one is added to its tables by {@code ./verify --format}. */
class MetricDocumentTest {
    private static final Path MANUAL = Path.of("../src/site/markdown");

    @Test
    void readingsHaveARowForEachMetric() throws IOException {
        GeneratedDocument.check(MANUAL.resolve("readings.md"), page -> {
            int start = page.indexOf("| `" + GpuMetric.UTILIZATION.key() + "` |");
            String rows = Arrays.stream(GpuMetric.values())
                    .map(metric -> "| `" + metric.key() + "` | " + metric.description() + " |\n")
                    .collect(Collectors.joining());
            return page.substring(0, start) + rows + page.substring(page.indexOf("\n\n", start) + 1);
        });
    }

    @Test
    void referenceHasARowForEachColumn() throws IOException {
        GeneratedDocument.check(MANUAL.resolve("query.md"), page -> {
            String complete = page;
            String before = "";
            for (Column column : Column.all()) {
                String start = "| `" + column.key() + "` |";
                // GPU metrics have their rows in readings.md.
                if (page.contains(start)
                        || Arrays.stream(GpuMetric.values())
                                .noneMatch(metric -> metric.key().equals(column.key()))) {
                    complete = withRow(complete, before, start, " | |");
                    before = start;
                }
            }
            return complete;
        });
    }

    /** The page with a row that starts so: its own, or a new one below the row that starts with {@code before}. */
    private static String withRow(String page, String before, String start, String rest) {
        if (page.contains(start)) {
            return page;
        }
        int end = page.indexOf('\n', page.indexOf(before)) + 1;
        return page.substring(0, end) + start + rest + "\n" + page.substring(end);
    }
}
