package org.corelink.node.gpu;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
                    .map(metric -> row(metric, page))
                    .collect(Collectors.joining());
            return page.substring(0, start) + rows + page.substring(page.indexOf("\n\n", start) + 1);
        });
    }

    /** The last cell names the source, and is written by hand. */
    private static String row(GpuMetric metric, String page) {
        String key = "| `" + metric.key() + "` |";
        Matcher source = Pattern.compile("(?m)^" + Pattern.quote(key) + ".*\\|([^|]*)\\|$")
                .matcher(page);
        return key + " " + metric.description() + " | " + range(metric) + " | " + metric.payloadKey() + " |"
                + (source.find() ? source.group(1) : " ") + "|\n";
    }

    /** In the unit in which the metric is counted. */
    private static String range(GpuMetric metric) {
        String unit = metric.unit().symbols().stream()
                .filter(symbol -> symbol.factor() == 1)
                .map(symbol -> " " + symbol.text())
                .findFirst()
                .orElse("");
        return metric.highest() == Integer.MAX_VALUE
                ? "from " + metric.lowest() + unit
                : String.format(Locale.ROOT, "%d to %,d%s", metric.lowest(), metric.highest(), unit);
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
