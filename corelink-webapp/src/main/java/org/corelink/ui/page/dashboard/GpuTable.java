package org.corelink.ui.page.dashboard;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.Column;
import org.corelink.cluster.Meaning.Amount;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Row;
import org.corelink.cluster.search.RowSelection.SortKey;
import org.corelink.ui.page.Labels;
import org.corelink.ui.page.TableAddress;
import org.corelink.ui.page.node.NodeAddress;
import org.jspecify.annotations.Nullable;

/** The table of GPUs of a single request. Not thread-safe. */
public final class GpuTable {
    private final TableAddress address;
    private final List<NodeView> nodes;
    private final NodeGroups.Heads groups;
    private final List<Row> rows;
    private final long total;
    private final long nowNanos;
    private final StalledPrograms stalled;
    private final List<StalledProgram> notices;

    /** Faces asks several times. */
    private @Nullable List<TableRow> lines;

    private @Nullable List<Head> heads;

    private GpuTable(
            TableAddress address,
            List<NodeView> nodes,
            NodeGroups.Heads groups,
            List<Row> rows,
            long total,
            long nowNanos,
            StalledPrograms stalled,
            List<StalledProgram> notices) {
        this.address = address;
        this.nodes = nodes;
        this.groups = groups;
        this.rows = rows;
        this.total = total;
        this.nowNanos = nowNanos;
        this.stalled = stalled;
        this.notices = notices;
    }

    /** The table of a view: filtered, sorted, and cut to a page. */
    static GpuTable of(ClusterView view, ClusterSearch search, StalledPrograms stalled) {
        List<Row> all = Row.of(view);
        NodeGroups groups = NodeGroups.of(view, search);
        List<Row> found = groups.order(search.selection().rows(all, search.context()));
        List<StalledProgram> notices =
                stalled.in(() -> found, search.isFiltered(), search.context().user());
        List<Row> rows = search.isFiltered() && !search.isGrouped()
                ? StalledPrograms.withCausesFirst(found, notices, all)
                : found;
        TableAddress asked = search.address();
        int last = Math.max(1, Math.ceilDiv(rows.size(), asked.size()));
        return new GpuTable(
                asked.onPage(Math.min(asked.page(), last)),
                view.nodes(),
                groups.heads(rows.stream().map(Row::node).distinct().toList()),
                rows,
                gpus(all),
                search.context().nowNanos(),
                stalled,
                notices);
    }

    /** Programs in the table that stand still. */
    public List<StalledProgram> getStalled() {
        return notices;
    }

    // ---- rows ----

    /** The lines of the page. */
    public List<TableRow> getLines() {
        List<TableRow> made = lines == null ? lines() : lines;
        lines = made;
        return made;
    }

    private List<TableRow> lines() {
        int from = (address.page() - 1) * address.size();
        List<Row> page = rows.subList(from, Math.min(rows.size(), from + address.size()));
        List<TableRow> made = new ArrayList<>(page.size());
        for (int i = 0; i < page.size(); i++) {
            NodeView node = page.get(i).node();
            NodeView before = i == 0 ? null : page.get(i - 1).node();
            boolean repeat = before != null && before.id().equals(node.id());
            made.add(new TableRow(
                    page.get(i),
                    address.selection().columns(),
                    repeat,
                    nowNanos,
                    groups.above(node, before),
                    stalled.awaitedBy(page.get(i).key()),
                    repeat ? made.getLast().getPage() : NodeAddress.of(node, nodes)));
        }
        return made;
    }

    private static long gpus(List<Row> rows) {
        return rows.stream().filter(row -> row.gpu() != null).count();
    }

    /** Rows that are wanted, on all pages: a node without GPUs has one too. */
    public int getShown() {
        return rows.size();
    }

    /** GPUs that are wanted, on all pages. */
    public long getShownGpus() {
        return gpus(rows);
    }

    /** GPUs that there are. */
    public long getTotal() {
        return total;
    }

    /** Number of the first line of the page, from 1; 0 for none. */
    public int getFirst() {
        return rows.isEmpty() ? 0 : (address.page() - 1) * address.size() + 1;
    }

    /** Number of the last line of the page. */
    public int getLast() {
        return Math.min(rows.size(), address.page() * address.size());
    }

    // ---- columns ----

    /** The heads of the columns in their order. */
    public List<Head> getHeads() {
        List<Head> made = heads;
        if (made == null) {
            Set<Column> chosen = address.selection().columns();
            made = Stream.concat(
                            TableAddress.COLUMNS.stream().filter(chosen::contains),
                            chosen.stream().filter(column -> !TableAddress.COLUMNS.contains(column)))
                    .map(this::head)
                    .toList();
            heads = made;
        }
        return made;
    }

    private Head head(Column column) {
        List<SortKey> sort = address.selection().sort();
        int place = IntStream.range(0, sort.size())
                .filter(i -> sort.get(i).column() == column)
                .findFirst()
                .orElse(-1);
        String direction = place < 0 ? "none" : sort.get(place).ascending() ? "ascending" : "descending";
        List<SortKey> alone = place < 0 ? List.of() : List.of(sort.get(place));
        Optional<String> filter = address.selection().query().filter(column);
        return new Head(
                column.key(),
                Labels.hint(column),
                styleClass(column),
                direction,
                place < 0 || sort.size() < 2 ? "" : Integer.toString(place + 1),
                address.with(address.selection().sortedBy(turned(alone, column)))
                        .toString(),
                address.with(address.selection().sortedBy(turned(sort, column))).toString(),
                filter.orElse(""),
                filter.isEmpty());
    }

    private static String styleClass(Column column) {
        return "c-" + column.key()
                + (column.meaning() instanceof Amount || column == Column.PCIE ? " number" : "")
                + (column.perNode() && column != Column.NODE ? " node-cell" : "");
    }

    /** Not sorted, ascending, descending, and not sorted again. */
    private static List<SortKey> turned(List<SortKey> sort, Column column) {
        List<SortKey> turned = new ArrayList<>(sort);
        int place = sort.stream().map(SortKey::column).toList().indexOf(column);
        if (place < 0) {
            turned.add(new SortKey(column, true));
        } else if (sort.get(place).ascending()) {
            turned.set(place, new SortKey(column, false));
        } else {
            turned.remove(place);
        }
        return turned;
    }

    // ---- links ----

    public boolean isTroubleFirst() {
        return address.selection().troubleFirst();
    }

    /** The same with problems first, or not any more. */
    public String getTurnedTrouble() {
        return address.with(address.selection().withTroubleFirst(!isTroubleFirst()))
                .toString();
    }

    /** The pages around this one, and the first and the last. */
    public List<Page> getPages() {
        int last = Math.max(1, Math.ceilDiv(rows.size(), address.size()));
        int now = address.page();
        return IntStream.rangeClosed(1, last)
                .filter(page -> page == 1 || page == last || Math.abs(page - now) <= 2)
                .mapToObj(page ->
                        new Page(Integer.toString(page), address.onPage(page).toString(), page == now))
                .toList();
    }

    /** The lengths of a page that can be chosen. */
    public List<Page> getSizes() {
        return TableAddress.SIZES.stream()
                .map(size -> new Page(size.toString(), address.ofSize(size).toString(), size == address.size()))
                .toList();
    }

    /**
     * The head of a column.
     *
     * @param key of the column
     * @param hint its description
     * @param styleClass of its cells
     * @param direction {@code none}, {@code ascending} or {@code descending}
     * @param place among the columns that rows are sorted by, from 1; empty if it is the only one
     * @param link sorts by it alone
     * @param also sorts by it too
     * @param filter what is asked of it
     * @param mixed whether that differs within the query, so that it can be changed in the search box only
     */
    public record Head(
            String key,
            String hint,
            String styleClass,
            String direction,
            String place,
            String link,
            String also,
            String filter,
            boolean mixed) {}

    /** A link to another part or length. */
    public record Page(String label, String link, boolean current) {}
}
