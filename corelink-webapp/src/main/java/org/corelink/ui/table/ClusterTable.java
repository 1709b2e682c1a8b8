package org.corelink.ui.table;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import org.corelink.cluster.Column;
import org.corelink.cluster.GpuStatus;
import org.corelink.cluster.search.RowSelection;
import org.corelink.cluster.search.RowSelection.SortKey;
import org.corelink.node.NodeStatus;
import org.corelink.ui.table.Listing.ListedRow;
import org.corelink.ui.table.Listing.RowAlert;
import org.corelink.ui.table.StyledLine.Style;
import org.corelink.ui.table.TableLayout.Slot;

/**
 * A listing as a table of text.
 *
 * @param rows a row per GPU or per node, as the format says
 * @param width of the terminal; empty for a file or a pipe, where nothing is shortened
 * @param isGrouped whether only the first row of a node has the node's values
 */
public record ClusterTable(
        List<ListedRow> rows, TableLayout layout, TableFormat format, OptionalInt width, boolean isGrouped, Look look) {
    /** A node with many failed GPUs must not fill the screen. */
    private static final int MAX_ALERT_LINES = 3;

    /**
     * The capabilities of the terminal.
     *
     * @param unicode whether it supports characters outside of ASCII
     */
    public record Look(boolean color, boolean unicode) {}

    public static ClusterTable of(
            RowSelection selection, Listing listing, TableFormat format, OptionalInt width, Look look) {
        List<ListedRow> gpus = width.isPresent() && format != TableFormat.CLASSIC
                ? listing.rows().stream().map(ListedRow::withJobTitle).toList()
                : listing.rows();
        List<ListedRow> rows = format == TableFormat.NODES ? NodeRows.of(gpus) : gpus;
        Set<Column> columns = new HashSet<>(TableColumns.ALWAYS);
        columns.addAll(selection.columns());
        boolean hasDefaultColumns = selection.columns().equals(Set.copyOf(TableColumns.DEFAULT));
        if (width.isPresent() && hasDefaultColumns && rows.stream().anyMatch(ListedRow::hasQueue)) {
            columns.add(Column.QUEUED);
        }
        Set<Column> sortedBy = selection.sort().stream().map(SortKey::column).collect(Collectors.toSet());
        TableLayout layout = width.isPresent()
                ? TableLayout.of(columns, sortedBy, rows, width.getAsInt(), format)
                : TableLayout.unbounded(columns, rows, format);
        // In a pipe, every row names its node for grep.
        boolean isGrouped = selection.sort().isEmpty()
                && !selection.troubleFirst()
                && (width.isPresent() || format == TableFormat.CLASSIC);
        return new ClusterTable(rows, layout, format, width, isGrouped, look);
    }

    /** The titles, with an arrow at the columns that sort. */
    public StyledLine head(List<SortKey> sort) {
        StyledLine line = new StyledLine(look.color());
        for (Slot slot : layout.slots()) {
            Optional<SortKey> key =
                    sort.stream().filter(one -> one.column() == slot.column()).findFirst();
            String title = TableColumns.title(slot.column(), format)
                    + key.map(this::arrow).orElse("");
            append(line, slot.column(), title, slot.fullWidth(), key.isPresent() ? Style.SORTED : Style.STRONG);
        }
        return line;
    }

    private String arrow(SortKey key) {
        if (look.unicode()) {
            return key.ascending() ? "▲" : "▼";
        }
        return key.ascending() ? "^" : "v";
    }

    /** The lines of some of the {@link #rows}. Without an alert column, a node's alerts follow its last consecutive row. */
    public List<StyledLine> lines(List<ListedRow> some) {
        List<StyledLine> lines = new ArrayList<>();
        List<RowAlert> ofNode = new ArrayList<>();
        for (int i = 0; i < some.size(); i++) {
            ListedRow row = some.get(i);
            boolean isRepeat = isGrouped && i > 0 && some.get(i - 1).node().equals(row.node());
            List<RowAlert> fresh = row.alerts().stream()
                    .filter(alert -> !ofNode.contains(alert))
                    .toList();
            ofNode.addAll(fresh);
            lines.add(line(row, isRepeat, width.isPresent() ? fresh : row.alerts()));
            if (i + 1 == some.size() || !some.get(i + 1).node().equals(row.node())) {
                if (layout.hidden().contains(Column.PROBLEM)) {
                    lines.addAll(alertLines(ofNode));
                }
                ofNode.clear();
            }
        }
        return lines;
    }

    private List<StyledLine> alertLines(List<RowAlert> alerts) {
        int shown = alerts.size() > MAX_ALERT_LINES ? MAX_ALERT_LINES - 1 : alerts.size();
        List<StyledLine> lines = new ArrayList<>();
        alerts.subList(0, shown).forEach(alert -> lines.add(note("  ! " + alert.text(), style(List.of(alert)))));
        if (shown < alerts.size()) {
            List<RowAlert> rest = alerts.subList(shown, alerts.size());
            lines.add(note("  ! " + rest.size() + " more alerts", style(rest)));
        }
        return lines;
    }

    private StyledLine note(String text, Style style) {
        return new StyledLine(look.color()).append(StyledLine.cut(text, width.orElse(Integer.MAX_VALUE)), style);
    }

    private static Style style(List<RowAlert> alerts) {
        return alerts.stream().anyMatch(RowAlert::isCritical) ? Style.BAD : Style.WARNING;
    }

    private StyledLine line(ListedRow row, boolean isRepeat, List<RowAlert> alerts) {
        StyledLine line = new StyledLine(look.color());
        for (Slot slot : layout.slots()) {
            Column column = slot.column();
            if (isRepeat && column.perNode() && !(column == Column.STATE && hasOwnState(row))) {
                append(line, column, "", slot.fullWidth(), Style.PLAIN);
            } else if (column == Column.PROBLEM && format != TableFormat.CLASSIC) {
                append(line, column, alertText(row, alerts), slot.width(), style(alerts));
            } else {
                cell(slot, row, line);
            }
        }
        return line;
    }

    private static String alertText(ListedRow row, List<RowAlert> alerts) {
        // Over HTTPS, the server only sends the names of the problems.
        String names = row.text(Column.PROBLEM);
        if (row.gpuStatus().isEmpty() && row.alerts().isEmpty() && names != null) {
            return names;
        }
        return alerts.stream().map(RowAlert::text).collect(Collectors.joining("; "));
    }

    /** Whether the state column is about this GPU instead of its node. */
    private boolean hasOwnState(ListedRow row) {
        return row.status() == NodeStatus.ONLINE
                && (format != TableFormat.CLASSIC || !row.trouble().isEmpty());
    }

    private void cell(Slot slot, ListedRow row, StyledLine line) {
        String text = CellText.of(slot.column(), row, format);
        if (slot.bar() > 0) {
            bar(slot, row, line);
        }
        append(line, slot.column(), look.unicode() ? text : ascii(text), slot.width(), style(slot.column(), row, text));
    }

    private static String ascii(String text) {
        return text.replace(CellText.FLAG, "*").replace(CellText.NONE, "-");
    }

    private Style style(Column column, ListedRow row, String text) {
        if (column == Column.STATE) {
            return stateStyle(row);
        }
        if (!row.isLive() || text.equals(CellText.UNKNOWN) || text.equals(CellText.NONE)) {
            return Style.FAINT;
        }
        if (column == Column.NODE) {
            return Style.STRONG;
        }
        return column == Column.TEMPERATURE && row.trouble().equals("hot") ? Style.WARNING : Style.PLAIN;
    }

    private static Style stateStyle(ListedRow row) {
        String tiles = row.text(ListedRow.TILES);
        return switch (row.status()) {
            case ONLINE ->
                tiles != null && tiles.indexOf(GpuStatus.FREE.tile()) >= 0
                        ? Style.GOOD
                        : row.gpuStatus().map(ClusterTable::statusStyle).orElse(Style.PLAIN);
            case UNREACHABLE -> Style.WARNING;
            case OFFLINE -> Style.BAD;
            case SHUT_DOWN, SLEEPING -> Style.FAINT;
        };
    }

    private static Style statusStyle(GpuStatus status) {
        return switch (status) {
            case FREE -> Style.GOOD;
            case BUSY -> Style.PLAIN;
            case HELD -> Style.WARNING;
            case RESERVED, ALLOCATED -> Style.BAR;
            case MAINTENANCE, UNKNOWN -> Style.FAINT;
            case FAULT -> Style.BAD;
        };
    }

    private void bar(Slot slot, ListedRow row, StyledLine line) {
        Double share = CellText.fraction(slot.column(), row);
        if (share == null) {
            line.pad(slot.bar() + 1);
            return;
        }
        int halves = (int) Math.round(share * slot.bar() * 2);
        String full = (look.unicode() ? "━" : "|").repeat(halves / 2);
        String half = look.unicode() && halves % 2 == 1 ? "╸" : "";
        int rest = slot.bar() - full.length() - half.length();
        line.append(full + half, row.isLive() ? Style.BAR : Style.FAINT);
        // Not "─": JLine would use the alternate character set, which some terminals do not support.
        line.append((look.unicode() ? "╌" : " ").repeat(rest), Style.FAINT).pad(1);
    }

    /** Appends a cell and the gap after it. */
    private void append(StyledLine line, Column column, String text, int columns, Style style) {
        String shown = column == Column.RUN && width.isPresent() ? CellText.keepId(text, columns) : text;
        new TextTable(width, look.color()).cell(line, shown, columns, CellText.isRightAligned(column, format), style);
    }
}
