package org.corelink.feature.terminal;

import static org.corelink.shared.text.Plural.counted;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.Column;
import org.corelink.cluster.GpuStatus;
import org.corelink.cluster.search.Query;
import org.corelink.cluster.search.RowSelection;
import org.corelink.gossip.Condition;
import org.corelink.shared.EnumWords;
import org.corelink.ui.table.ClusterTable;
import org.corelink.ui.table.Listing;
import org.corelink.ui.table.Listing.Totals;
import org.corelink.ui.table.StyledLine;
import org.corelink.ui.table.TableFormat;
import org.corelink.ui.table.TextTable;

/** The output of {@code corelink nodes}: a table of the cluster, and a summary. */
public final class NodeList {
    /** Explains the tiles in the row of a node. */
    public static final String LEGEND = "GPUs: " + GpuStatus.LEGEND;

    private NodeList() {}

    /**
     * The lines to print.
     *
     * @param width of the terminal; empty for a file or a pipe
     */
    public static List<String> lines(Listing listing, NodesOptions options, OptionalInt width, boolean color) {
        RowSelection selection = options.selection(width);
        TableFormat format = options.format(listing, width);
        ClusterTable table = ClusterTable.of(selection, listing, format, width, new ClusterTable.Look(color, true));
        List<String> lines = new ArrayList<>();
        Stream.concat(Stream.of(table.head(selection.sort())), table.lines(table.rows()).stream())
                .forEach(line -> lines.add(color ? line.toAnsi() : line.toString()));
        lines.add("");
        summary(listing, table, options).forEach(line -> lines.add(StyledLine.printable(line)));
        return lines;
    }

    /** The names of the listed nodes, each once. */
    public static List<String> names(Listing listing) {
        return listing.rows().stream()
                .flatMap(row -> Optional.ofNullable(row.text(Column.NODE)).stream())
                .map(StyledLine::printable)
                .distinct()
                .toList();
    }

    private static List<String> summary(Listing listing, ClusterTable table, NodesOptions options) {
        List<String> parts = new ArrayList<>(
                table.format() == TableFormat.CLASSIC ? classicTotals(listing.totals()) : totals(listing.totals()));
        if (listing.rows().size() != listing.total()) {
            parts.add(listing.rows().size() + " of " + listing.total() + " rows match");
        }
        List<String> lines = join(parts, table.width().orElse(Integer.MAX_VALUE));
        if (table.format() == TableFormat.NODES) {
            lines.add(LEGEND);
            if (options.by().isEmpty()) {
                lines.add("For a row per GPU, add a search (corelink nodes free) or --by gpu.");
            }
        }
        lines.addAll(notes(listing.totals()));
        lines.addAll(Query.conversions(options.search()));
        String hidden = table.layout().hidden().stream()
                .filter(column -> column != Column.PROBLEM)
                .map(Column::key)
                .collect(Collectors.joining(", "));
        if (!hidden.isEmpty() && !options.columns().isBlank()) {
            lines.add("Not shown, because the terminal is too narrow: " + hidden);
        }
        int width = table.width().orElse(Integer.MAX_VALUE);
        return lines.stream()
                .flatMap(line -> line.length() <= width ? Stream.of(line) : TextTable.wrap(line, width).stream())
                .toList();
    }

    /** Joins the parts with dots, and starts a new line where the next one wouldn't fit. */
    private static List<String> join(List<String> parts, int width) {
        List<String> lines = new ArrayList<>(parts.subList(0, 1));
        for (String part : parts.subList(1, parts.size())) {
            String longer = lines.getLast() + " · " + part;
            if (longer.length() <= width) {
                lines.set(lines.size() - 1, longer);
            } else {
                lines.add(part);
            }
        }
        return lines;
    }

    /** {@code "20 nodes: 19 online, 1 offline"}, {@code "31 of 152 GPUs free"}, {@code "2 nodes need attention"}. */
    public static List<String> totals(Totals totals) {
        List<String> parts = new ArrayList<>();
        parts.add(counted(totals.nodes(), "node") + ": " + states(totals));
        Long free = totals.freeGpus();
        parts.add(
                free == null || totals.gpus() == 0
                        ? counted(totals.gpus(), "GPU")
                        : free + " of " + counted(totals.gpus(), "GPU") + " free");
        Long troubled = totals.nodesWithAlerts();
        if (troubled != null && troubled > 0) {
            parts.add(troubled + (troubled == 1 ? " node needs" : " nodes need") + " attention");
        }
        return parts;
    }

    /** {@code "19 online, 1 offline"}. */
    static String states(Totals totals) {
        return nonZero(totals.byStatus().entrySet().stream()
                .map(entry -> Map.entry(entry.getKey().label(), entry.getValue())));
    }

    private static List<String> classicTotals(Totals totals) {
        String states = nonZero(totals.byState().entrySet().stream());
        return List.of(
                counted(totals.nodes(), "node") + (states.isEmpty() ? "" : ": " + states),
                counted(totals.gpus(), "GPU"));
    }

    private static String nonZero(Stream<Map.Entry<String, Long>> counts) {
        return counts.filter(entry -> entry.getValue() > 0)
                .map(entry -> entry.getValue() + " " + entry.getKey())
                .collect(Collectors.joining(", "));
    }

    /** A line for each condition that limits this node's view of the cluster. Being alone is normal for a single node. */
    public static List<String> notes(Totals totals) {
        return totals.limits().stream()
                .filter(limit -> totals.nodes() > 1 || !limit.equals(EnumWords.of(Condition.ALONE)))
                .map(limit -> "Note: "
                        + Stream.of(Condition.values())
                                .filter(condition -> EnumWords.of(condition).equals(limit))
                                .findFirst()
                                .map(Condition::inWords)
                                .orElse(limit))
                .toList();
    }
}
