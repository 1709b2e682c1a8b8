package org.corelink.ui.api;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterTotals;
import org.corelink.cluster.Column;
import org.corelink.cluster.GpuStatus;
import org.corelink.cluster.Meaning.Amount;
import org.corelink.cluster.Meaning.Words;
import org.corelink.cluster.Row;
import org.corelink.cluster.search.RowSelection;
import org.corelink.cluster.search.SearchContext;
import org.corelink.node.NodeStatus;
import org.corelink.node.gpu.Availability;
import org.corelink.node.reservation.Reservation;
import org.corelink.shared.JsonFields;
import org.corelink.shared.text.CsvField;
import org.jspecify.annotations.Nullable;

/**
 * The selected rows for programs, with numbers in the usual unit of their column. Unknown values are missing in JSON and empty in CSV.
 *
 * @param rows in order
 * @param total number of all rows
 */
record RowExport(Snapshot snapshot, RowSelection selection, List<Row> rows, int total) {
    private static final int DECIMALS = 3;
    private static final String ID = "id";
    private static final String TIME = "time";
    /** Cells such as "12/24 GB" show two columns. */
    private static final Map<Column, Column> SHOWN_WITH =
            Map.of(Column.MEMORY, Column.MEMORY_TOTAL, Column.POWER, Column.POWER_LIMIT, Column.USER, Column.RESERVED);

    private static final String LINE_END = "\r\n";

    /** The rows for this user; null for a program without an account. */
    static RowExport of(Snapshot snapshot, RowSelection selection, @Nullable String user) {
        return new RowExport(
                snapshot,
                selection,
                selection.rows(Row.of(snapshot.view()), new SearchContext(snapshot.nowNanos(), user)),
                Row.of(snapshot.view()).size());
    }

    byte[] json() {
        return JsonFields.document(json -> json.number(
                        "revision", snapshot.view().revision())
                .object("cluster", fields -> ClusterJson.summary(fields, snapshot))
                .text("query", selection.query().toString())
                .number("total", total)
                .number("freeGpuCount", ClusterTotals.of(snapshot.view()).freeGpus())
                .objects("columns", selection.columns(), RowExport::column)
                .objects("rows", rows, this::row));
    }

    private static void column(JsonFields json, Column column) {
        json.text("key", column.key()).text("unit", unit(column));
    }

    private void row(JsonFields json, Row row) {
        json.text(ID, row.node().id().value());
        NodeJson.labels(json, row.node().state());
        Set<Column> columns = new TreeSet<>(selection.columns());
        if (columns.equals(RowSelection.USUAL_COLUMNS)) {
            columns.addAll(List.of(Column.USER, Column.RUN, Column.SINCE, Column.PROBLEM));
        }
        SHOWN_WITH.forEach((column, other) -> {
            if (columns.contains(column)) {
                columns.add(other);
            }
        });
        tableTexts(json, row, columns);
        for (Column column : columns) {
            switch (column.meaning()) {
                case Amount amount -> {
                    BigDecimal number = number(amount, row);
                    json.number(column.key(), number == null ? null : (Double) number.doubleValue());
                }
                case Words words -> {
                    if (column == Column.USER && List.of().equals(words.words().apply(row))) {
                        json.requiredText(column.key(), ""); // nobody, which is known
                    } else {
                        json.text(column.key(), text(words, row));
                    }
                }
            }
        }
    }

    /** What {@code corelink nodes} shows that no column has. */
    private static void tableTexts(JsonFields json, Row row, Set<Column> columns) {
        Optional<Availability> availability =
                row.availability().filter(_ -> row.node().status() == NodeStatus.ONLINE);
        json.text(
                "status",
                availability
                        .map(found -> GpuStatus.of(row, found).word())
                        .orElse(row.node().status().label()));
        if (columns.contains(Column.RUN) && row.gpu() != null) {
            Optional<Reservation> reservation = row.reservations().stream()
                    .filter(each -> !each.isUnidentified())
                    .findFirst();
            json.text("job", row.reading().processes() == null ? null : row.programText())
                    .text(
                            "statusReason",
                            availability
                                    .flatMap(Availability::reason)
                                    .map(reason -> reason.describe(row.gpu()))
                                    .orElse(null))
                    .text("reservedUntil", reservation.map(Reservation::end).orElse(null))
                    .text("reservedFor", reservation.map(Reservation::purpose).orElse(null));
        }
        if (columns.contains(Column.PROBLEM)) {
            json.text("alert", row.problems().map(row.node()::inWords).collect(Collectors.joining("; ")));
        }
    }

    /**
     * Lines of RFC 4180, the first with the names and units of the columns. Each row ends with its time, so that files of several
     * moments can be joined.
     */
    byte[] csv() {
        StringBuilder lines = new StringBuilder(
                line(ID, selection.columns().stream().map(RowExport::title).map(CsvField::quoted), TIME));
        String time = snapshot.time().truncatedTo(ChronoUnit.SECONDS).toString();
        for (Row row : rows) {
            Stream<String> fields = selection.columns().stream().map(column -> field(column, row));
            lines.append(line(CsvField.quoted(row.node().id().value()), fields, time));
        }
        return lines.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static String line(String first, Stream<String> fields, String last) {
        return Stream.of(Stream.of(first), fields, Stream.of(last))
                .flatMap(each -> each)
                .collect(Collectors.joining(",", "", LINE_END));
    }

    private static String title(Column column) {
        String unit = unit(column);
        return unit.isEmpty() ? column.key() : column.key() + " (" + unit + ")";
    }

    private String field(Column column, Row row) {
        return switch (column.meaning()) {
            case Amount amount -> {
                BigDecimal number = number(amount, row);
                yield number == null ? "" : number.toPlainString();
            }
            case Words words -> {
                String text = text(words, row);
                yield text == null ? "" : CsvField.of(text);
            }
        };
    }

    private static String unit(Column column) {
        return column.meaning() instanceof Amount amount ? amount.unit().usual().text() : "";
    }

    private @Nullable BigDecimal number(Amount amount, Row row) {
        Double value = amount.value().at(row, snapshot.nowNanos());
        if (value == null) {
            return null;
        }
        BigDecimal rounded = BigDecimal.valueOf(value / amount.unit().usual().factor())
                .setScale(DECIMALS, RoundingMode.HALF_UP)
                .stripTrailingZeros();
        // "100", not "1E+2".
        return rounded.scale() < 0 ? rounded.setScale(0) : rounded;
    }

    private static @Nullable String text(Words words, Row row) {
        List<String> all = words.words().apply(row);
        return all == null || all.isEmpty() ? null : String.join(", ", all);
    }
}
