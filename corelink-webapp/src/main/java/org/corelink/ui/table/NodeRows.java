package org.corelink.ui.table;

import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.Column;
import org.corelink.cluster.GpuStatus;
import org.corelink.cluster.Meaning.Amount;
import org.corelink.ui.table.Listing.ListedRow;

/** Sums up the rows of each node in one row. */
final class NodeRows {
    private static final Set<Column> SUMMED = Set.of(
            Column.MEMORY, Column.MEMORY_FREE, Column.MEMORY_TOTAL, Column.POWER, Column.POWER_LIMIT, Column.PROCESSES);

    private NodeRows() {}

    /** The nodes come in the order of their first rows. */
    static List<ListedRow> of(List<ListedRow> rows) {
        return rows.stream()
                .collect(Collectors.groupingBy(ListedRow::node, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(NodeRows::summary)
                .toList();
    }

    private static ListedRow summary(List<ListedRow> rows) {
        ListedRow first = rows.getFirst();
        if (!first.hasGpu()) {
            return first;
        }
        Map<String, Object> values = new HashMap<>();
        for (Column column : Column.all()) {
            if (column.perNode() && first.values().containsKey(column.key())) {
                values.put(column.key(), first.values().get(column.key()));
            } else if (column.meaning() instanceof Amount) {
                putNumber(values, column, rows);
            } else {
                putTexts(values, column.key(), rows);
            }
        }
        putTexts(values, ListedRow.JOB, rows);
        putTexts(values, ListedRow.RESERVATION, rows);
        values.put(ListedRow.TILES, tiles(rows));
        // The GPUs' problems are not the state of the node.
        values.remove(Column.TROUBLE.key());
        return new ListedRow(
                first.node(),
                values,
                rows.stream().flatMap(row -> row.alerts().stream()).distinct().toList());
    }

    /** The sum, the mean utilization, or else the maximum. A sum with an unknown part is unknown. */
    private static void putNumber(Map<String, Object> values, Column column, List<ListedRow> rows) {
        DoubleSummaryStatistics known = new DoubleSummaryStatistics();
        for (ListedRow row : rows) {
            Double number = row.number(column);
            if (number != null) {
                known.accept(number);
            }
        }
        if (SUMMED.contains(column)) {
            if (known.getCount() == rows.size()) {
                values.put(column.key(), known.getSum());
            }
        } else if (known.getCount() > 0) {
            values.put(column.key(), column == Column.UTILIZATION ? known.getAverage() : known.getMax());
        }
    }

    private static void putTexts(Map<String, Object> values, String key, List<ListedRow> rows) {
        List<String> known =
                rows.stream().map(row -> row.text(key)).filter(Objects::nonNull).toList();
        if (!known.isEmpty()) {
            values.put(key, distinct(known.stream()));
        }
    }

    /** Merges comma-separated lists. */
    static String distinct(Stream<String> lists) {
        return lists.flatMap(text -> Arrays.stream(text.split(", ", -1)))
                .filter(text -> !text.isEmpty())
                .distinct()
                .collect(Collectors.joining(", "));
    }

    private static String tiles(List<ListedRow> rows) {
        StringBuilder tiles = new StringBuilder();
        rows.stream()
                .sorted((a, b) -> Double.compare(
                        Objects.requireNonNullElse(a.number(Column.GPU), 0.0),
                        Objects.requireNonNullElse(b.number(Column.GPU), 0.0)))
                .forEach(row ->
                        tiles.append(row.gpuStatus().orElse(GpuStatus.UNKNOWN).tile()));
        return tiles.toString();
    }
}
