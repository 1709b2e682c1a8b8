package org.corelink.host.terminal;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.corelink.cluster.Column;
import org.corelink.cluster.search.RowSelection.SortKey;
import org.corelink.feature.terminal.NodeList;
import org.corelink.host.terminal.TopState.Viewport;
import org.corelink.ui.table.ClusterTable;
import org.corelink.ui.table.ClusterTable.Look;
import org.corelink.ui.table.Listing;
import org.corelink.ui.table.Listing.ListedRow;
import org.corelink.ui.table.StyledLine;
import org.corelink.ui.table.StyledLine.Style;
import org.corelink.ui.table.TableFormat;
import org.corelink.ui.table.TableLayout.Slot;
import org.jline.utils.AttributedString;
import org.jline.utils.AttributedStringBuilder;
import org.jline.utils.AttributedStyle;

/**
 * The screen of the live view.
 *
 * @param lines from top to bottom, one for each line of the terminal
 * @param viewport the visible part of the list
 * @param cursor column of the cursor in the last line; -1 = none
 */
record TopScreen(List<AttributedString> lines, Viewport viewport, int cursor) {
    private static final String PROMPT = "/";

    record Size(int columns, int rows) {}

    /**
     * The newest data of the console.
     *
     * @param node name of this node
     * @param clock time of the data
     * @param problem why there is no newer data; empty if there is no problem
     */
    record ScreenData(Listing listing, String node, String clock, String problem) {
        boolean isOld() {
            return !problem.isEmpty();
        }
    }

    static TopScreen of(TopState state, ScreenData data, Size size, Look look) {
        TableFormat format = Objects.requireNonNullElse(state.format(), TableFormat.forTerminal(data.listing()));
        ClusterTable table =
                ClusterTable.of(state.selection(), data.listing(), format, OptionalInt.of(size.columns()), look);
        List<ListedRow> rows = table.rows();
        List<AttributedString> above = above(state, data, size, look, format);
        above.add(AttributedString.fromAnsi(table.head(state.selection().sort()).toAnsi()));
        List<AttributedString> below = below(state, size, look);
        int height = Math.max(0, size.rows() - above.size() - below.size() - 1);
        int lastPage = fitting(table, height, count -> rows.subList(rows.size() - count, rows.size()), rows.size());
        int first = Math.clamp(state.first(), 0, rows.size() - lastPage);
        int count = fitting(table, height, some -> rows.subList(first, first + some), rows.size() - first);
        List<ListedRow> seen = rows.subList(first, first + count);
        // A page down skips no row, and the end of the list can be reached.
        Viewport viewport = new Viewport(Math.min(count, lastPage), rows.size(), columns(table), format);
        List<AttributedString> lines = new ArrayList<>(above);
        table.lines(seen).stream()
                .limit(height)
                .forEach(row -> lines.add(
                        data.isOld() ? faint(row.toString(), look) : AttributedString.fromAnsi(row.toAnsi())));
        if (rows.isEmpty()) {
            lines.add(new AttributedString("Nothing matches this search. Press Esc to show all."));
        }
        while (lines.size() < size.rows() - below.size() - 1) {
            lines.add(AttributedString.EMPTY);
        }
        lines.addAll(below);
        String foot = foot(state, new Seen(first, seen.size(), rows.size()), size.columns());
        lines.add(new AttributedString(foot, AttributedStyle.INVERSE));
        return new TopScreen(fitted(lines, size), viewport, cursor(state, size));
    }

    /** How many rows fit into so many lines. Alerts can take lines of their own. */
    private static int fitting(ClusterTable table, int height, IntFunction<List<ListedRow>> rows, int available) {
        int count = Math.min(height, available);
        int low = Math.min(1, count);
        while (low < count) {
            int middle = (low + count + 1) / 2;
            if (table.lines(rows.apply(middle)).size() <= height) {
                low = middle;
            } else {
                count = middle - 1;
            }
        }
        return count;
    }

    private record Seen(int first, int count, int all) {}

    private static List<Column> columns(ClusterTable table) {
        return table.layout().slots().stream().map(Slot::column).toList();
    }

    private static List<AttributedString> above(
            TopState state, ScreenData data, Size size, Look look, TableFormat format) {
        List<AttributedString> lines = new ArrayList<>();
        lines.add(title(data, size.columns()));
        lines.add(faint(chosen(state, data.listing()), look));
        if (format == TableFormat.NODES) {
            lines.add(faint(NodeList.LEGEND, look));
        }
        List<String> warnings = new ArrayList<>(NodeList.notes(data.listing().totals()));
        if (data.isOld()) {
            warnings.add(data.problem());
        }
        warnings.forEach(words -> lines.add(warning(words, look)));
        return lines;
    }

    /** The error in the search that the user is typing. */
    private static List<AttributedString> below(TopState state, Size size, Look look) {
        return state.fault().isEmpty()
                ? List.of()
                : warning(state.fault(), look).columnSplitLength(size.columns());
    }

    private static AttributedString warning(String words, Look look) {
        return styled(words, Style.WARNING, look);
    }

    private static AttributedString faint(String words, Look look) {
        return styled(words, Style.FAINT, look);
    }

    private static AttributedString styled(String text, Style style, Look look) {
        return AttributedString.fromAnsi(
                new StyledLine(look.color()).append(text, style).toAnsi());
    }

    /** Cuts the screen to the size of the terminal. The last lines have priority. */
    private static List<AttributedString> fitted(List<AttributedString> lines, Size size) {
        return lines.subList(Math.max(0, lines.size() - size.rows()), lines.size()).stream()
                .map(line -> line.columnLength() <= size.columns() ? line : line.columnSubSequence(0, size.columns()))
                .toList();
    }

    private static int cursor(TopState state, Size size) {
        return state.typed() == null
                ? -1
                : Math.min(size.columns() - 1, new AttributedString(PROMPT + state.typed()).columnLength());
    }

    private static AttributedString title(ScreenData data, int width) {
        AttributedStringBuilder line = new AttributedStringBuilder();
        line.append("CoreLink", AttributedStyle.BOLD);
        line.append(" " + data.node() + " · "
                + String.join(" · ", NodeList.totals(data.listing().totals()).subList(0, 2)));
        int gap = width - line.columnLength() - data.clock().length();
        return gap < 1
                ? line.toAttributedString()
                : line.append(" ".repeat(gap) + data.clock(), AttributedStyle.DEFAULT.faint())
                        .toAttributedString();
    }

    private static String chosen(TopState state, Listing listing) {
        String query = state.selection().query().toString();
        String sort = state.selection().sort().stream().map(SortKey::toString).collect(Collectors.joining(","));
        return (query.isEmpty()
                        ? "All " + listing.total() + " rows"
                        : listing.rows().size() + " of " + listing.total() + " rows: " + query)
                + " · sorted by " + (sort.isEmpty() ? "node" : sort)
                + (state.selection().troubleFirst() ? ", alerts first" : "")
                + NodeList.totals(listing.totals()).stream()
                        .skip(2)
                        .map(part -> " · " + part)
                        .collect(Collectors.joining());
    }

    private static String foot(TopState state, Seen seen, int width) {
        if (state.typed() != null) {
            String hint = state.fault().isEmpty() ? "   Enter to search, Esc to cancel" : "";
            return padded(PROMPT + state.typed() + hint, width);
        }
        String place = seen.count() == 0
                ? ""
                : (seen.first() + 1) + "-" + (seen.first() + seen.count()) + " of " + seen.all() + " ";
        String keys = " q quit  / search  ←→ sort  r reverse  v GPUs/nodes  ! alerts first";
        String cut = StyledLine.cut(keys, Math.max(0, width - place.length() - 1));
        return cut + " ".repeat(Math.max(0, width - new AttributedString(cut).columnLength() - place.length())) + place;
    }

    private static String padded(String text, int width) {
        return text + " ".repeat(Math.max(0, width - new AttributedString(text).columnLength()));
    }
}
