package org.corelink.ui.table;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import org.corelink.cluster.Column;
import org.corelink.cluster.Meaning.Words;
import org.corelink.ui.table.Listing.ListedRow;

/**
 * The columns of the cluster's table and their widths.
 *
 * @param slots the visible columns, from left to right
 * @param hidden selected columns that do not fit. If the alert column is among them, alerts get lines of their own
 */
public record TableLayout(List<Slot> slots, List<Column> hidden) {
    /** The most important columns. The remaining ones follow in the order of {@link Column}. */
    private static final List<Column> PRIORITY = List.of(
            Column.NODE,
            Column.STATE,
            Column.GPU,
            Column.UTILIZATION,
            Column.MEMORY,
            Column.USER,
            Column.RUN,
            Column.QUEUED,
            Column.SINCE,
            Column.MODEL,
            Column.TEMPERATURE,
            Column.POWER);

    /** In a node's row, the tiles say more than the sum of the memory. */
    private static final List<Column> NODE_PRIORITY = List.of(
            Column.NODE,
            Column.STATE,
            Column.GPU,
            Column.QUEUED,
            Column.MODEL,
            Column.UTILIZATION,
            Column.USER,
            Column.RUN,
            Column.MEMORY,
            Column.TEMPERATURE,
            Column.POWER,
            Column.SINCE);

    /** These give way, in this order, before a time is cut. */
    private static final List<Column> EXPENDABLE = List.of(Column.POWER, Column.TEMPERATURE, Column.MODEL);

    /** How far texts may be shortened to make room for another column. */
    private static final Map<Column, Integer> MIN_WIDTHS = Map.of(
            Column.NODE,
            14,
            Column.STATE,
            11,
            Column.GPU,
            16,
            Column.MODEL,
            9,
            Column.USER,
            10,
            Column.RUN,
            14,
            Column.SINCE,
            9);

    private static final int MIN_TEXT = 12;

    /** One long text must not widen its column beyond this. */
    private static final int MAX_TEXT = 32;

    private static final int MIN_BAR = 8;
    private static final int MAX_BAR = 16;

    /** Minimum widths, so that the columns do not move when a number has more digits. */
    private static final Map<Column, Integer> USUAL = Map.of(
            Column.STATE, "reserved".length(),
            Column.UTILIZATION, "100%".length(),
            Column.MEMORY, "12.0/24.0G".length(),
            Column.TEMPERATURE, "71°C".length(),
            Column.POWER, "310/450W".length(),
            Column.FAN, "100%".length(),
            Column.CLOCK, "2520MHz".length(),
            Column.DRIFT, "+12ms".length(),
            Column.IO, "12.3 kbit/s".length(),
            Column.SINCE, "12h34m".length());

    public TableLayout {
        slots = List.copyOf(slots);
        hidden = List.copyOf(hidden);
    }

    /** Arranges the selected columns on a terminal of this width. Those that the rows are sorted by are left out last. */
    static TableLayout of(
            Set<Column> selected, Set<Column> sortedBy, List<ListedRow> rows, int width, TableFormat format) {
        TextTable table = new TextTable(OptionalInt.of(width), false);
        List<Column> columns = byPriority(selected, format).stream()
                .sorted(Comparator.comparing(
                        column -> !TableColumns.ALWAYS.contains(column) && !sortedBy.contains(column)))
                .toList();
        List<Column> wanted = new ArrayList<>(columns);
        wanted.remove(Column.PROBLEM);
        Map<Column, Integer> given = fit(table, wanted, rows, format);
        for (Column column : EXPENDABLE) {
            if (cutsTimes(given, rows, format) && !sortedBy.contains(column) && wanted.remove(column)) {
                given.clear();
                given.putAll(fit(table, wanted, rows, format));
            }
        }
        // The start of a GPU type says enough, so it only gets the room that names leave.
        given.computeIfPresent(
                Column.MODEL,
                (column, now) ->
                        Math.min(natural(column, rows, format), now + table.room(given.values()) + table.gap()));
        // Alerts only get a column if no other text has to be shortened for it.
        if (selected.contains(Column.PROBLEM) && table.room(given.values()) >= TextTable.MIN_SENTENCE) {
            given.put(Column.PROBLEM, TextTable.MIN_SENTENCE);
        }
        return new TableLayout(
                inOrder(withBars(given, table.room(given.values()) + table.gap()), format),
                columns.stream().filter(column -> !given.containsKey(column)).toList());
    }

    private static Map<Column, Integer> fit(
            TextTable table, List<Column> columns, List<ListedRow> rows, TableFormat format) {
        return table.fit(
                columns,
                column -> {
                    int natural = natural(column, rows, format);
                    if (column == Column.MODEL) {
                        return Math.min(natural, minWidth(column));
                    }
                    return column == Column.SINCE ? Math.max(natural, longestTime(rows, format)) : natural;
                },
                TableLayout::minWidth);
    }

    private static boolean cutsTimes(Map<Column, Integer> widths, List<ListedRow> rows, TableFormat format) {
        return widths.getOrDefault(Column.SINCE, TextTable.WHOLE) < longestTime(rows, format);
    }

    private static int longestTime(List<ListedRow> rows, TableFormat format) {
        return rows.stream()
                .mapToInt(row -> StyledLine.width(CellText.of(Column.SINCE, row, format)))
                .max()
                .orElse(0);
    }

    private static int minWidth(Column column) {
        return MIN_WIDTHS.getOrDefault(column, column.meaning() instanceof Words ? MIN_TEXT : Integer.MAX_VALUE);
    }

    /** All columns, without bars, for a file or a pipe. A text that is wider than its column only shifts the rest of its own line. */
    static TableLayout unbounded(Set<Column> selected, List<ListedRow> rows, TableFormat format) {
        List<Slot> slots = byPriority(selected, format).stream()
                .map(column -> new Slot(column, natural(column, rows, format), 0))
                .toList();
        return new TableLayout(inOrder(slots, format), List.of());
    }

    private static List<Column> byPriority(Set<Column> selected, TableFormat format) {
        List<Column> priority = format == TableFormat.NODES ? NODE_PRIORITY : PRIORITY;
        // The state includes the time since the node was seen.
        return selected.stream()
                .filter(column -> column != Column.SEEN || !selected.contains(Column.STATE))
                .sorted(Comparator.comparing((Column column) -> column == Column.PROBLEM)
                        .thenComparingInt(
                                column -> priority.contains(column) ? priority.indexOf(column) : priority.size())
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    private static int natural(Column column, List<ListedRow> rows, TableFormat format) {
        // The title can get an arrow.
        int longest = Math.max(TableColumns.title(column, format).length() + 1, USUAL.getOrDefault(column, 0));
        for (ListedRow row : rows) {
            int width = StyledLine.width(CellText.of(column, row, format));
            // The reason for a missing GPU is a sentence.
            boolean isError = column == Column.MODEL && !row.hasGpu() && format == TableFormat.CLASSIC;
            longest = Math.max(longest, isError ? "no GPU".length() : width);
        }
        return column == Column.NODE ? longest : Math.min(longest, MAX_TEXT);
    }

    /** Uses the remaining room for bars of utilization and memory, and then for alerts. */
    private static List<Slot> withBars(Map<Column, Integer> widths, int room) {
        boolean hasAlerts = widths.containsKey(Column.PROBLEM);
        int forBars = hasAlerts ? room / 2 : room;
        List<Column> shares = widths.keySet().stream()
                .filter(column -> column == Column.UTILIZATION || column == Column.MEMORY)
                .limit(forBars / (MIN_BAR + 1))
                .toList();
        int bar = shares.isEmpty() ? 0 : Math.min(MAX_BAR, forBars / shares.size() - 1);
        int rest = room - shares.size() * (bar + 1);
        return widths.entrySet().stream()
                .map(each -> new Slot(
                        each.getKey(),
                        each.getValue() + (each.getKey() == Column.PROBLEM ? rest : 0),
                        shares.contains(each.getKey()) ? bar : 0))
                .toList();
    }

    private static List<Slot> inOrder(List<Slot> slots, TableFormat format) {
        Comparator<Column> order = format == TableFormat.CLASSIC ? Comparator.naturalOrder() : TableColumns.ORDER;
        return slots.stream().sorted(Comparator.comparing(Slot::column, order)).toList();
    }

    /**
     * A visible column.
     *
     * @param width of its text
     * @param bar width of the bar before the text; 0 for none
     */
    public record Slot(Column column, int width, int bar) {
        /** Width of both, with the space between them. */
        int fullWidth() {
            return bar == 0 ? width : bar + 1 + width;
        }
    }
}
