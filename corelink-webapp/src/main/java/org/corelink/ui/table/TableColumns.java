package org.corelink.ui.table;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.corelink.cluster.Column;

/** Which columns the terminal shows, in what order, and under what titles. */
public final class TableColumns {
    /** The columns without {@code --columns}. */
    public static final List<Column> DEFAULT = List.of(
            Column.NODE,
            Column.GPU,
            Column.STATE,
            Column.MODEL,
            Column.UTILIZATION,
            Column.MEMORY,
            Column.TEMPERATURE,
            Column.POWER,
            Column.USER,
            Column.SINCE,
            Column.RUN,
            Column.PROBLEM);

    /** Every table has these, because they identify a row. */
    static final Set<Column> ALWAYS = Set.of(Column.NODE, Column.STATE, Column.GPU);

    /** From left to right. Free text comes last. */
    static final Comparator<Column> ORDER =
            Comparator.comparingInt(TableColumns::place).thenComparing(Comparator.naturalOrder());

    private static final Map<Column, String> TITLES = Map.of(
            Column.STATE, "STATUS",
            Column.MODEL, "TYPE",
            Column.SINCE, "TIME",
            Column.RUN, "JOB",
            Column.PROBLEM, "ALERT");

    private TableColumns() {}

    private static int place(Column column) {
        if (column == Column.QUEUED) {
            return place(Column.NODE) + 1;
        }
        int place = DEFAULT.indexOf(column);
        return 2 * (place < 0 ? DEFAULT.indexOf(Column.POWER) : place) + (place < 0 ? 1 : 0);
    }

    /** The columns whose values the cells of {@code selected} use. */
    public static Set<Column> needed(Set<Column> selected) {
        Set<Column> columns = new TreeSet<>(selected);
        columns.addAll(ALWAYS);
        columns.addAll(List.of(Column.SEEN, Column.TROUBLE));
        if (selected.contains(Column.MEMORY)) {
            columns.add(Column.MEMORY_TOTAL);
        }
        if (selected.contains(Column.POWER)) {
            columns.add(Column.POWER_LIMIT);
        }
        if (selected.contains(Column.USER)) {
            columns.add(Column.RESERVED);
        }
        return columns;
    }

    /** The column's title, which also works in a search. */
    static String title(Column column, TableFormat format) {
        if (format == TableFormat.NODES && column == Column.GPU) {
            return "GPUS";
        }
        String key = column.key().toUpperCase(Locale.ROOT);
        return format == TableFormat.CLASSIC ? key : TITLES.getOrDefault(column, key);
    }
}
