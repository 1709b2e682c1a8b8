package org.corelink.ui.live;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.corelink.cluster.Cell;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.Column;
import org.corelink.cluster.GpuListCells;
import org.corelink.cluster.NodeAccess;
import org.corelink.cluster.NodeColumn;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Quantity;
import org.corelink.cluster.Row;
import org.corelink.cluster.ViewChange;
import org.corelink.cluster.ViewChange.NodeChange;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.node.label.Label;
import org.corelink.shared.EnumWords;
import org.corelink.shared.JsonFactories;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonEncoding;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;

/**
 * An update for open pages as JSON, with absolute values of the cells that changed:
 *
 * <pre>{"boot":"k3f9a0c1","from":811,"to":812,"sum":{"free":"39"},"limits":["alone"],
 *  "rows":{"3fa2b1c4d5e6f708":["0","1"]},
 *  "nodes":{"3fa2b1c4d5e6f708":{"seen":0.4,"is":["online",false],"cells":{"drift":"+3 ms"},
 *   "row":{"util":"97 free","power":"1.2 kW"},
 *   "gpus":{"0":{"util":["97%",97],"temp":"71 °C"}}}}}</pre>
 *
 * <p>{@code boot} identifies the run of the server. {@code from} and {@code to} are revisions of the view: a page that shows
 * another revision than {@code from} has missed an update. {@code sum} has the summary's figures that are due, {@code limits} all
 * conditions. {@code cells} are those that all GPUs of the node share, {@code row} those of the list of nodes. With the cell
 * {@code trouble} comes its {@code level}, and in the list of nodes the short name of the {@code problem}. {@code severity} is there if the node needs more or less attention than before: the list of nodes
 * is sorted by it. {@code access} is there if the node's {@link NodeAccess} changed, which decides the links and buttons in its row.
 * {@code outline} is there if the page's other parts for the node changed. {@code gpus} includes the {@link GpuListCells}.
 * {@code rows} has all nodes with their GPUs in order, but only if rows were added or removed. A cell is its
 * text, or an array of text, length of the bar (or null) and hint.
 */
final class LiveUpdate {
    private static final double NANOS_PER_SECOND = 1e9;
    private static final List<Column> NODE_COLUMNS =
            Column.all().stream().filter(Column::perNode).toList();
    private static final List<Column> GPU_COLUMNS =
            Column.all().stream().filter(column -> !column.perNode()).toList();

    private final JsonGenerator json;
    private final ListCells list;
    private final long nowNanos;
    private final boolean isOfNodes;

    /** What decides a node's notices, buttons and MIG rows, which are no cells. */
    private record Outline(List<Label> labels, List<ProblemKind> alerts, boolean hasReadGpus, int migInstances) {
        static Outline of(NodeView node) {
            return new Outline(
                    node.state().host().system().labels(),
                    node.problems().stream().map(Problem::kind).toList(),
                    node.state().hasReadGpus(),
                    node.state().gpus().stream()
                            .mapToInt(gpu -> gpu.inventory().mig().instances().size())
                            .sum());
        }
    }

    private LiveUpdate(JsonGenerator json, ListCells list, long nowNanos, boolean isOfNodes) {
        this.json = json;
        this.list = list;
        this.nowNanos = nowNanos;
        this.isOfNodes = isOfNodes;
    }

    /**
     * Encodes a change.
     *
     * @param boot identifies this run of the server
     * @param list has the cells of the list of nodes
     * @param summary the figures of the summary that are due
     * @param isOfNodes only with the cells of the list of nodes
     */
    static byte[] encode(
            String boot,
            ListCells list,
            ViewChange change,
            Map<String, String> summary,
            long nowNanos,
            boolean isOfNodes) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (JsonGenerator json =
                JsonFactories.PLAIN.createGenerator(ObjectWriteContext.empty(), out, JsonEncoding.UTF8)) {
            new LiveUpdate(json, list, nowNanos, isOfNodes).write(boot, change, summary);
        }
        return out.toByteArray();
    }

    private void write(String boot, ViewChange change, Map<String, String> summary) {
        json.writeStartObject();
        json.writeStringProperty("boot", boot);
        json.writeNumberProperty("from", change.from().revision());
        json.writeNumberProperty("to", change.to().revision());
        if (!summary.isEmpty()) {
            writeSummary(summary, change.to());
        }
        if (change.rowsDiffer()) {
            writeRows(change.to());
        }
        json.writeObjectPropertyStart("nodes");
        change.nodes().forEach(this::writeNode);
        json.writeEndObject();
        json.writeEndObject();
    }

    private void writeSummary(Map<String, String> summary, ClusterView view) {
        json.writeObjectPropertyStart("sum");
        summary.forEach(json::writeStringProperty);
        json.writeEndObject();
        json.writeArrayPropertyStart("limits");
        view.limits().forEach(json::writeString);
        json.writeEndArray();
    }

    private void writeRows(ClusterView view) {
        json.writeObjectPropertyStart("rows");
        for (NodeView node : view.nodes()) {
            json.writeArrayPropertyStart(node.id().value());
            Row.of(node).map(Row::gpuKey).forEach(json::writeString);
            json.writeEndArray();
        }
        json.writeEndObject();
    }

    private void writeNode(NodeChange change) {
        NodeView node = change.after();
        json.writeObjectPropertyStart(node.id().value());
        json.writeName("seen");
        json.writeRawValue(Quantity.tenths(Math.max(0, nowNanos - node.heardNanos()) / NANOS_PER_SECOND));
        if (change.isStateChanged()) {
            json.writeArrayPropertyStart("is");
            json.writeString(word(node.membership()));
            json.writeBoolean(node.isInTrouble());
            json.writeEndArray();
        }
        int severity = node.severity();
        if (change.before() != null && severity != change.before().severity()) {
            json.writeNumberProperty("severity", severity);
        }
        NodeAccess access = NodeAccess.of(node);
        if (change.before() != null && access != NodeAccess.of(change.before())) {
            json.writeStringProperty("access", EnumWords.of(access));
        }
        if (change.before() != null && !Outline.of(node).equals(Outline.of(change.before()))) {
            json.writeBooleanProperty("outline", true);
        }
        writeCells(
                "row",
                differing(change.before(), node),
                () -> node.problems().stream().findFirst(),
                true);
        if (!isOfNodes) {
            writeRows(change);
        }
        json.writeEndObject();
    }

    private void writeRows(NodeChange change) {
        List<Row> rows = Row.of(change.after()).toList();
        Map<String, Row> before = change.before() == null
                ? Map.of()
                : Row.of(change.before()).collect(Collectors.toMap(Row::gpuKey, row -> row));
        Row first = before.isEmpty() ? null : before.values().iterator().next();
        writeCells("cells", differing(NODE_COLUMNS, first, rows.getFirst()), Optional::empty, false);
        writeGpus(before, rows);
    }

    private void writeGpus(Map<String, Row> before, List<Row> rows) {
        List<GpuChange> changes = new ArrayList<>();
        for (Row row : rows) {
            Row same = before.get(row.gpuKey());
            Map<String, Cell> cells = changed(same == null ? Map.of() : GpuListCells.of(same), GpuListCells.of(row));
            if (same == null || !row.hasSameCellsAs(same)) {
                cells.putAll(differing(GPU_COLUMNS, same, row));
            }
            changes.add(new GpuChange(row.gpuKey(), row, cells));
            Map<String, Map<String, Cell>> instances = same == null ? Map.of() : GpuListCells.ofInstances(same);
            GpuListCells.ofInstances(row)
                    .forEach((key, after) -> changes.add(
                            new GpuChange(key, row, changed(instances.getOrDefault(key, Map.of()), after))));
        }
        if (changes.stream().anyMatch(change -> !change.cells.isEmpty())) {
            json.writeObjectPropertyStart("gpus");
            changes.forEach(change -> writeCells(change.key, change.cells, change.row::problem, false));
            json.writeEndObject();
        }
    }

    private record GpuChange(String key, Row row, Map<String, Cell> cells) {}

    private static Map<String, Cell> changed(Map<String, Cell> before, Map<String, Cell> after) {
        Map<String, Cell> changed = new TreeMap<>(after);
        before.forEach(changed::remove);
        return changed;
    }

    /** The cells that differ; all cells if there was no such row before. */
    private static Map<String, Cell> differing(List<Column> columns, @Nullable Row before, Row after) {
        Map<String, Cell> differing = new LinkedHashMap<>();
        for (Column column : columns) {
            if (before == null || !column.isSame(before, after)) {
                differing.put(column.key(), column.cell(after));
            }
        }
        return differing;
    }

    /** The cells of the list of nodes that differ; all cells of a new node. */
    private Map<String, Cell> differing(@Nullable NodeView before, NodeView after) {
        List<Cell> last = before == null ? List.of() : list.of(before);
        List<Cell> cells = list.of(after);
        Map<String, Cell> differing = new LinkedHashMap<>();
        for (int i = 0; i < cells.size(); i++) {
            if (last.isEmpty() || !cells.get(i).equals(last.get(i))) {
                differing.put(NodeColumn.ALL.get(i).key(), cells.get(i));
            }
        }
        return differing;
    }

    /** Writes cells; {@code worst} is the problem in the cell {@code trouble}, which has a short name if {@code isNamed}. */
    private void writeCells(String name, Map<String, Cell> cells, Supplier<Optional<Problem>> worst, boolean isNamed) {
        if (!cells.isEmpty()) {
            json.writeObjectPropertyStart(name);
            cells.forEach((column, cell) -> {
                json.writeName(column);
                write(cell);
            });
            if (cells.containsKey(Column.TROUBLE.key())) {
                Optional<Problem> problem = worst.get();
                json.writeStringProperty(
                        "level", problem.map(each -> each.level().styleClass()).orElse(""));
                if (isNamed && problem.isPresent()) {
                    json.writeStringProperty("problem", problem.get().kind().title());
                }
            }
            json.writeEndObject();
        }
    }

    private void write(Cell cell) {
        if (cell.bar() == Cell.NO_BAR && cell.hint().isEmpty()) {
            json.writeString(cell.text());
            return;
        }
        json.writeStartArray();
        json.writeString(cell.text());
        if (cell.bar() == Cell.NO_BAR) {
            json.writeNull();
        } else {
            json.writeNumber(cell.bar());
        }
        if (!cell.hint().isEmpty()) {
            json.writeString(cell.hint());
        }
        json.writeEndArray();
    }

    private static String word(Enum<?> constant) {
        return EnumWords.of(constant);
    }
}
