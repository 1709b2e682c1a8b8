package org.corelink.ui.page.dashboard;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.corelink.cluster.Cell;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.Column;
import org.corelink.cluster.NodeColumn;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Row;
import org.corelink.cluster.search.Query;
import org.corelink.cluster.search.Query.QueryResult;
import org.corelink.cluster.search.RowSelection;
import org.corelink.cluster.search.RowSelection.SortKey;
import org.corelink.ui.page.dashboard.TableRow.CellView;
import org.corelink.ui.page.node.NodeAddress;
import org.jspecify.annotations.Nullable;

/** The list of nodes of a single request: those with a GPU that the search finds, the worst first. */
public final class NodeTable {
    /** Longer names need a wider column. */
    private static final int LONG_NAME = 13;

    private final ClusterSearch search;
    private final List<NodeLine> lines;
    private final int total;
    private final List<Row> rows;
    private final Map<String, NodeHead> heads;

    private NodeTable(ClusterSearch search, List<NodeLine> lines, ClusterView view) {
        this.search = search;
        this.lines = List.copyOf(lines);
        total = view.nodes().size();
        rows = lines.isEmpty() ? Row.of(view) : List.of();
        heads = NodeColumn.ALL.stream().collect(Collectors.toMap(NodeColumn::key, column -> head(column, search)));
    }

    /** The list of a view. */
    static NodeTable of(ClusterView view, ClusterSearch search) {
        Predicate<Row> wanted = search.selection().query().at(search.context());
        NodeGroups groups = NodeGroups.of(view, search);
        Map<NodeView, Set<String>> found = new LinkedHashMap<>();
        view.nodes().stream()
                .sorted(groups.order(order(view.nodes(), search.selection())))
                .forEach(node -> {
                    Set<String> gpus =
                            Row.of(node).filter(wanted).map(Row::gpuKey).collect(Collectors.toCollection(TreeSet::new));
                    if (!gpus.isEmpty()) {
                        found.put(node, gpus);
                    }
                });
        NodeGroups.Heads heads = groups.heads(found.keySet());
        Map<NodeView, ProblemGroup> problems =
                ProblemGroup.of(List.copyOf(found.keySet()), view.nodes(), groups, search);
        Set<String> usual = OpenRows.usual(view, search);
        List<NodeLine> lines = new ArrayList<>();
        NodeView before = null;
        int groupNumber = 0;
        for (Map.Entry<NodeView, Set<String>> entry : found.entrySet()) {
            NodeView node = entry.getKey();
            NodeGroups.Head group = heads.above(node, before);
            groupNumber += group == null ? 0 : 1;
            lines.add(NodeLine.of(
                    node,
                    NodeAddress.of(node, view.nodes()),
                    entry.getValue(),
                    new Place(groupNumber, group, problems.get(node), false),
                    usual,
                    search));
            before = node;
        }
        return new NodeTable(search, lines, view);
    }

    private static Comparator<NodeView> order(List<NodeView> nodes, RowSelection selection) {
        boolean isForFree = selection.query().columns().contains(Column.FREE);
        return selection.sort().stream()
                .flatMap(key -> NodeColumn.ALL.stream()
                        .filter(column -> column.key().equals(key.column().key()))
                        .map(column -> column.order(nodes))
                        .map(order -> key.ascending() ? order : order.reversed()))
                .reduce(Comparator::thenComparing)
                .map(chosen -> chosen.thenComparing(NodeView.ORDER))
                .orElseGet(() -> isForFree ? NodeColumn.mostFreeFirst(nodes) : NodeColumn.worstFirst(nodes));
    }

    /** A line for each node. */
    public List<NodeLine> getLines() {
        return lines;
    }

    /** The rows of the page: a row for each group of equal problems, and its nodes only if it is open. PrimeFaces may sort the list. */
    public List<NodeLine> getRows() {
        List<NodeLine> shown = new ArrayList<>();
        for (NodeLine line : lines) {
            ProblemGroup problem = line.place().problem();
            if (problem != null
                    && problem.nodes().getFirst().id().equals(line.node().id())) {
                shown.add(line.headOf(problem));
            }
            if (problem == null || problem.open()) {
                shown.add(line);
            }
        }
        return shown;
    }

    /** Classes of the style sheet for the width of the names, and for columns that are left out. */
    public String getStyleClass() {
        boolean hasLongNames =
                lines.stream().anyMatch(line -> line.cells().get("node").text().length() > LONG_NAME);
        boolean hasAlerts = lines.stream()
                .anyMatch(line -> !line.cells().get("trouble").text().isEmpty());
        StringBuilder classes = new StringBuilder("nodes");
        if (hasLongNames) {
            classes.append(" long-names");
        }
        if (!hasAlerts) {
            classes.append(" no-alerts");
        }
        if (isOffering()) {
            classes.append(" offering");
        }
        return classes.toString();
    }

    public boolean isGrouped() {
        return lines.stream().anyMatch(line -> line.place().group() != null);
    }

    public boolean isAnyOpen() {
        return lines.stream().anyMatch(NodeLine::open);
    }

    /** Columns besides those of the search whose changes change the lines, as {@link ClusterSearch#getDeciding}. */
    public String getDeciding() {
        return lines.stream().anyMatch(NodeLine::partial) ? " " + Column.UTILIZATION.key() : "";
    }

    /** Whether the search is for free GPUs, so that each line offers to reserve them. */
    public boolean isOffering() {
        return search.selection().query().wantedFree() > 0 && !search.isKiosk();
    }

    /** Whether each word of the search is the name of something that exists, so that a GPU may match later. */
    public boolean isPossible() {
        return search.selection().query().texts().allMatch(text -> rows.stream().anyMatch(textOf(text)));
    }

    private Predicate<Row> textOf(String text) {
        return Query.parse(Query.quoted(text)) instanceof QueryResult.Understood(Query query)
                ? query.at(search.context())
                : _ -> false;
    }

    public int getShown() {
        return lines.size();
    }

    public int getTotal() {
        return total;
    }

    /** The heads of the columns, by key. */
    public Map<String, NodeHead> getHeads() {
        return heads;
    }

    /** Its link sorts by the column, the highest first, or ends that. */
    private static NodeHead head(NodeColumn column, ClusterSearch search) {
        List<SortKey> sort = search.selection().sort();
        Column subject = Column.ofKey(column.key()).orElseThrow();
        String direction = "none";
        // Names begin with A, and problems with the worst.
        boolean ascending = Set.of("node", "model", "user", "trouble").contains(column.key());
        List<SortKey> next = List.of(new SortKey(subject, ascending));
        if (!sort.isEmpty() && sort.getFirst().column() == subject) {
            direction = sort.getFirst().ascending() ? "ascending" : "descending";
            next = List.of();
        }
        return new NodeHead(
                direction,
                search.address().with(search.selection().sortedBy(next)).toString());
    }

    /**
     * The head of a column.
     *
     * @param direction {@code none}, {@code ascending} or {@code descending}
     * @param link changes the order
     */
    public record NodeHead(String direction, String link) {}

    /**
     * The place of a row among groups.
     *
     * @param groupNumber counts the groups by a label. PrimeFaces sorts by it, and starts a header where it changes
     * @param group the header of the group that begins with this node; null for none
     * @param problem the nodes with the same problem; null if they have rows of their own
     * @param isHead whether the row stands for all of those
     */
    public record Place(
            int groupNumber,
            NodeGroups.@Nullable Head group,
            @Nullable ProblemGroup problem,
            boolean isHead) {}

    /**
     * A node as the page shows it.
     *
     * @param page address of the page of the node
     * @param styleClass the state of the node, and how bad its worst problem is
     * @param cells by the keys of {@link NodeColumn}
     * @param foundGpus indexes of the GPUs that the search finds
     * @param link opens the GPUs of the node, or closes them
     * @param open whether its GPUs are open
     * @param offer what can be reserved here; null for nothing
     */
    public record NodeLine(
            NodeView node,
            String page,
            String styleClass,
            Map<String, CellView> cells,
            Set<String> foundGpus,
            String link,
            boolean open,
            Place place,
            @Nullable FreeOffer offer) {
        /** GPUs that have room for a word each. */
        private static final int WITH_WORDS = 8;

        /** GPUs that have room for a word on every screen. */
        private static final int ALWAYS_WIDE = 4;

        private static final int IN_A_LINE = 16;
        private static final int NAME_BEGIN = 10;
        private static final int NAME_END = 11;

        public NodeLine {
            cells = Map.copyOf(cells);
        }

        public String id() {
            return node.id().value();
        }

        /** The found GPUs, for the map. */
        public String found() {
            return String.join(" ", foundGpus);
        }

        /** Whether the search finds only some of the GPUs; the line then names the users of these. */
        public boolean partial() {
            return foundGpus.size() < node.state().gpus().size();
        }

        /** Its GPUs as HTML that contains no text of users. */
        public String tiles() {
            return place.isHead() ? "" : GpuTiles.html(node, cells.get("util").text(), foundGpus);
        }

        /** The rows of an open node. */
        public List<GpuListRow> gpus() {
            return open ? GpuListRow.of(this, 0, _ -> true) : List.of();
        }

        /** The name with its middle left out, because nodes differ in its end; null if it is short. */
        public @Nullable String shortName() {
            String name = cells.get("node").text();
            return name.length() <= NAME_BEGIN + NAME_END
                    ? null
                    : name.substring(0, NAME_BEGIN) + "…" + name.substring(name.length() - NAME_END + 1);
        }

        /** Class of the style sheet for the tiles, by their number. */
        public String tilesClass() {
            int tiles = cells.get("util").text().split(" ", -1).length;
            return "tiles" + (tiles > ALWAYS_WIDE && tiles <= WITH_WORDS ? " wide-row" : "")
                    + (tiles > WITH_WORDS ? " many" : "") + (tiles > IN_A_LINE ? " in-lines" : "");
        }

        /** The nodes with the same problem, if this row stands for them; else null. */
        public @Nullable ProblemGroup head() {
            return place.isHead() ? place.problem() : null;
        }

        /** The row above this node that stands for all nodes of the group. */
        private NodeLine headOf(ProblemGroup problem) {
            Map<String, CellView> texts = new HashMap<>();
            cells.keySet().forEach(key -> texts.put(key, new CellView(Cell.of(""))));
            texts.put("trouble", new CellView(Cell.of(problem.title())));
            return new NodeLine(
                    node,
                    page,
                    "equals " + problem.level(),
                    texts,
                    foundGpus,
                    problem.link(),
                    false,
                    new Place(place.groupNumber(), place.group(), problem, true),
                    null);
        }

        private static NodeLine of(
                NodeView node, String page, Set<String> found, Place place, Set<String> usual, ClusterSearch search) {
            String id = node.id().value();
            // Names are readable, and shorten the page.
            String openBy = node.nameTaken() || node.name().contains(" ") ? id : node.name();
            OpenRows rows = OpenRows.of(search.address(), usual);
            boolean open = rows.keys().contains(id) || rows.keys().contains(openBy);
            Map<String, CellView> cells = new HashMap<>();
            for (NodeColumn column : NodeColumn.ALL) {
                Cell cell = column.key().equals(Column.USER.key())
                        ? NodeColumn.users(Row.of(node).filter(row -> found.contains(row.gpuKey())))
                        : column.cell().apply(node);
                cells.put(column.key(), new CellView(cell));
            }
            return new NodeLine(
                    node,
                    page,
                    styleClass(node)
                            + (open ? " open" : "")
                            + (place.problem() == null ? "" : " equal")
                            + (cells.get("util").text().contains(NodeColumn.HOT) ? " heat" : ""),
                    cells,
                    found,
                    open ? rows.closing(List.of(id, openBy)) : rows.opening(openBy),
                    open,
                    place,
                    offer(node, found, search.selection().query().wantedFree()));
        }

        /** The offer without GPUs that differ from their equals, unless there are too few others. */
        private static @Nullable FreeOffer offer(NodeView node, Set<String> found, int wanted) {
            if (wanted == 0) {
                return null;
            }
            Set<String> others = new TreeSet<>(found);
            NodeColumn.different(node).forEach(gpu -> others.remove(gpu.toString()));
            FreeOffer offer = FreeOffer.of(node, others, wanted);
            return offer != null && offer.count() == wanted ? offer : FreeOffer.of(node, found, wanted);
        }

        private static String styleClass(NodeView node) {
            String level = node.problems().stream()
                    .findFirst()
                    .map(problem -> " " + problem.level().styleClass())
                    .orElse("");
            return TableRow.stateClass(node) + level;
        }
    }
}
