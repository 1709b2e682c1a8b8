package org.corelink.ui.page.dashboard;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.Column;
import org.corelink.cluster.NodeColumn;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Row;
import org.corelink.cluster.search.Query;
import org.corelink.cluster.search.Query.QueryResult;
import org.corelink.cluster.search.RowSelection;
import org.corelink.cluster.search.RowSelection.SortKey;
import org.corelink.shared.EnumWords;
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

    private NodeTable(ClusterSearch search, List<NodeLine> lines, ClusterView view) {
        this.search = search;
        this.lines = List.copyOf(lines);
        total = view.nodes().size();
        rows = lines.isEmpty() ? Row.of(view) : List.of();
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
        for (Map.Entry<NodeView, Set<String>> entry : found.entrySet()) {
            NodeView node = entry.getKey();
            ProblemGroup problem = problems.get(node);
            boolean isFirst = problem != null && problem.nodes().getFirst().equals(node);
            lines.add(NodeLine.of(
                    node,
                    NodeAddress.of(node, view.nodes()),
                    entry.getValue(),
                    heads.above(node, before),
                    new Place(problem, isFirst),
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

    /** The lines of the page. Of a closed group of equal problems, only the first one is there, because it has the head. */
    public List<NodeLine> getRows() {
        return lines.stream()
                .filter(line -> !line.isFolded() || line.place().isFirst())
                .toList();
    }

    /** Class of the style sheet for the width of the names. */
    public String getNameClass() {
        int longest = lines.stream()
                .mapToInt(line -> line.cells().get("node").text().length())
                .max()
                .orElse(0);
        return longest > LONG_NAME ? "long-names" : "";
    }

    /** Columns besides those of the search whose changes change the lines, as {@link ClusterSearch#getDeciding}. */
    public String getDeciding() {
        return lines.stream().anyMatch(NodeLine::isPartial) ? " " + Column.UTILIZATION.key() : "";
    }

    /** Whether the search is for free GPUs, so that each line offers to reserve them. */
    public boolean isOffering() {
        return search.selection().query().wantedFree() > 0;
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

    /** The heads of the columns; a link sorts by its column, the highest first, or ends that. */
    public List<NodeHead> getHeads() {
        List<SortKey> sort = search.selection().sort();
        return NodeColumn.ALL.stream()
                .map(column -> {
                    Column subject = Column.ofKey(column.key()).orElseThrow();
                    // Names begin with A, and problems with the worst.
                    boolean ascending =
                            Set.of("node", "model", "user", "trouble").contains(column.key());
                    boolean sorted = !sort.isEmpty() && sort.getFirst().column() == subject;
                    String direction = !sorted ? "none" : sort.getFirst().ascending() ? "ascending" : "descending";
                    List<SortKey> next = sorted ? List.of() : List.of(new SortKey(subject, ascending));
                    return new NodeHead(
                            column.key(),
                            direction,
                            search.address()
                                    .with(search.selection().sortedBy(next))
                                    .toString());
                })
                .toList();
    }

    /**
     * The head of a column.
     *
     * @param key of the column
     * @param direction {@code none}, {@code ascending} or {@code descending}
     * @param link changes the order
     */
    public record NodeHead(String key, String direction, String link) {}

    /**
     * The place of a node among nodes with the same problem.
     *
     * @param problem these nodes; null if they have rows of their own
     * @param isFirst whether the node is the first of them
     */
    public record Place(@Nullable ProblemGroup problem, boolean isFirst) {}

    /**
     * A node as the page shows it.
     *
     * @param id of the node
     * @param page address of the page of the node
     * @param styleClass the state of the node, and how bad its worst problem is
     * @param cells by the keys of {@link NodeColumn}
     * @param tiles of its GPUs, as HTML that contains no text of users
     * @param found indexes of the GPUs that the search finds, for the map
     * @param isPartial whether the search finds only some of the GPUs; the line then names the users of these
     * @param link opens the GPUs of the node, or closes them
     * @param open whether its GPUs are open
     * @param gpus the GPUs, if they are open
     * @param group the head of the group that begins with this node; null for none
     * @param place among nodes with the same problem
     * @param offer what can be reserved here; null for nothing
     */
    public record NodeLine(
            String id,
            String page,
            String styleClass,
            Map<String, CellView> cells,
            String tiles,
            String found,
            boolean isPartial,
            String link,
            boolean open,
            List<TableRow> gpus,
            NodeGroups.@Nullable Head group,
            Place place,
            @Nullable FreeOffer offer) {
        /** GPUs that have room for a word each. */
        private static final int WITH_WORDS = 8;

        /** GPUs that have room for a word on every screen. */
        private static final int ALWAYS_WIDE = 4;

        private static final int IN_A_LINE = 16;
        private static final int NAME_BEGIN = 10;
        private static final int NAME_END = 11;
        private static final List<Column> GPU_COLUMNS = List.of(
                Column.GPU,
                Column.MODEL,
                Column.UTILIZATION,
                Column.MEMORY,
                Column.TEMPERATURE,
                Column.POWER,
                Column.USER,
                Column.RUN,
                Column.TROUBLE);

        public NodeLine {
            cells = Map.copyOf(cells);
            gpus = List.copyOf(gpus);
        }

        /** The name with its middle left out, because nodes differ in its end; null if it is short. */
        public @Nullable String shortName() {
            String name = cells.get("node").text();
            return name.length() <= NAME_BEGIN + NAME_END
                    ? null
                    : name.substring(0, NAME_BEGIN) + "…" + name.substring(name.length() - NAME_END + 1);
        }

        /** Whether its GPUs have several models, which are then in the row of each GPU. */
        public boolean isMixed() {
            return gpus.stream()
                            .map(gpu -> gpu.getCells().get(Column.MODEL.key()).text())
                            .distinct()
                            .count()
                    > 1;
        }

        /** Class of the style sheet for the tiles, by their number. */
        public String tilesClass() {
            int tiles = cells.get("util").text().split(" ", -1).length;
            return "tiles" + (tiles > ALWAYS_WIDE && tiles <= WITH_WORDS ? " wide-row" : "")
                    + (tiles > WITH_WORDS ? " many" : "") + (tiles > IN_A_LINE ? " in-lines" : "");
        }

        /** The head of nodes with the same problem, which stands above the first of them; null for none. */
        public @Nullable ProblemGroup head() {
            return place.isFirst() ? place.problem() : null;
        }

        /** Whether the row of the head stands for this node. */
        public boolean isFolded() {
            return place.problem() != null && !place.problem().open();
        }

        private static NodeLine of(
                NodeView node,
                String page,
                Set<String> found,
                NodeGroups.@Nullable Head group,
                Place place,
                Set<String> usual,
                ClusterSearch search) {
            String id = node.id().value();
            // Names are readable, and shorten the page.
            String openBy = node.nameTaken() || node.name().contains(" ") ? id : node.name();
            OpenRows rows = OpenRows.of(search.address(), usual);
            boolean open = rows.keys().contains(id) || rows.keys().contains(openBy);
            long now = search.context().nowNanos();
            return new NodeLine(
                    id,
                    page,
                    styleClass(node)
                            + (open ? " open" : "")
                            + (place.problem() == null ? "" : " equal")
                            + (NodeColumn.tiles(node).contains(NodeColumn.HOT) ? " heat" : ""),
                    NodeColumn.ALL.stream()
                            .collect(Collectors.toMap(
                                    NodeColumn::key,
                                    column -> new CellView(
                                            column.key().equals(Column.USER.key())
                                                    ? NodeColumn.users(
                                                            Row.of(node).filter(row -> found.contains(row.gpuKey())))
                                                    : column.cell().apply(node)))),
                    GpuTiles.html(node, found),
                    String.join(" ", found),
                    !Row.of(node)
                            .filter(row -> row.gpu() != null)
                            .map(Row::gpuKey)
                            .allMatch(found::contains),
                    open ? rows.closing(List.of(id, openBy)) : rows.opening(openBy),
                    open,
                    open
                            ? Row.of(node)
                                    .map(row -> new TableRow(row, GPU_COLUMNS, false, now, null, page))
                                    .toList()
                            : List.of(),
                    group,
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
            return "is-" + EnumWords.of(node.membership()) + level;
        }
    }
}
