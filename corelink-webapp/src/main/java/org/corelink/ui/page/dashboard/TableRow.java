package org.corelink.ui.page.dashboard;

import java.util.Collection;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.corelink.cluster.Cell;
import org.corelink.cluster.Column;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Quantity;
import org.corelink.cluster.Row;
import org.corelink.cluster.health.Problem;
import org.corelink.shared.EnumWords;
import org.jspecify.annotations.Nullable;

/** A line of the table as the page reads it. Of one request: not for several threads. */
public final class TableRow {
    private final Row row;
    private final boolean repeat;
    private final long nowNanos;
    private final Map<String, CellView> cells;
    private final NodeGroups.@Nullable Head group;
    private final String awaited;
    private final String page;

    /**
     * A line that shows {@code row}.
     *
     * @param columns those that the table has
     * @param repeat whether the line above is of the same node, whose name need not be read twice
     * @param nowNanos when the page is made, in the time base of {@link System#nanoTime()}
     * @param group the head of the group that begins with this row; null for none
     * @param awaited the GPU for which this one waits; empty for none
     * @param page address of the page of the node
     */
    TableRow(
            Row row,
            Collection<Column> columns,
            boolean repeat,
            long nowNanos,
            NodeGroups.@Nullable Head group,
            String awaited,
            String page) {
        this.row = row;
        this.repeat = repeat;
        this.nowNanos = nowNanos;
        this.group = group;
        this.awaited = awaited;
        this.page = page;
        cells = columns.stream().collect(Collectors.toMap(Column::key, column -> new CellView(column.cell(row))));
    }

    /** The head of the group that begins with this row; null for none. */
    public NodeGroups.@Nullable Head getGroup() {
        return group;
    }

    /** Identifies it in the page. */
    public String getKey() {
        return row.key();
    }

    /** The GPU for which this one waits, because their program stands still; empty for none. */
    public String getAwaited() {
        return awaited;
    }

    /** Address of the page of its node. */
    public String getPage() {
        return page;
    }

    /**
     * What it shows in each column of the table, by its key. A map and no method of a key: the page asks for a thousand cells,
     * and to call a method of that name it would look for it among all, each time.
     */
    public Map<String, CellView> getCells() {
        return cells;
    }

    /** Classes for the style sheet: the state of the node, how bad the row's problem is, and whether the name repeats. */
    public String getStyleClass() {
        return styleClass(row)
                + (repeat ? " repeat" : "")
                + (group == null ? "" : " group-start")
                + (row.node().self() ? " self" : "");
    }

    /** The classes that rows.js keeps up to date. */
    static String styleClass(Row row) {
        return stateClass(row.node())
                + row.problem().map(TableRow::styleClass).orElse("")
                + (row.isFree() ? " free" : "");
    }

    static String stateClass(NodeView node) {
        return "is-" + EnumWords.of(node.membership());
    }

    private static String styleClass(Problem problem) {
        return " " + problem.level().styleClass() + (problem.kind().state().equals("hot") ? " hot" : "");
    }

    /** How long ago the node was heard, milliseconds. */
    public long getSeenMillis() {
        return TimeUnit.NANOSECONDS.toMillis(nowNanos - row.node().heardNanos());
    }

    /** The same for a page without script: {@code "12 s"}. */
    public String getSeenText() {
        return Quantity.age(TimeUnit.MILLISECONDS.toSeconds(getSeenMillis()));
    }

    /** A cell as the page reads it. */
    public record CellView(Cell cell) {
        /** What stands there. */
        public String text() {
            return cell.text();
        }

        /** More about it; null for nothing. */
        public @Nullable String hint() {
            return cell.hint().isEmpty() ? null : cell.hint();
        }

        public boolean barred() {
            return cell.bar() != Cell.NO_BAR;
        }

        /** Length of its bar, 0 to 100; 0 where there is none. */
        public int length() {
            return Math.max(0, cell.bar());
        }
    }
}
