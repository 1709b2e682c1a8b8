package org.corelink.ui.page.dashboard;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.corelink.cluster.Cell;
import org.corelink.cluster.Column;
import org.corelink.cluster.GpuListCells;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Row;
import org.corelink.node.gpu.Gpu;
import org.corelink.ui.page.Labels;
import org.corelink.ui.page.dashboard.NodeTable.NodeLine;
import org.corelink.ui.page.dashboard.TableRow.CellView;

/**
 * A GPU or MIG instance in {@code gpu-list.xhtml}. A node without GPUs has one hidden row, because its header needs a row to stand above.
 *
 * @param nodeNumber counts the nodes of the table. PrimeFaces sorts by it, and starts a header where it changes
 * @param key names the row in live updates
 * @param label the index, such as {@code 0} or {@code 0.1}
 * @param note the GPU type on a node with several, or that the row is a MIG instance; else empty
 * @param page the GPU on its node's page; empty unless the row is a whole GPU
 */
public record GpuListRow(
        NodeLine line,
        int nodeNumber,
        String key,
        String label,
        String note,
        String page,
        String styleClass,
        Map<String, CellView> cells) {
    private static final List<Column> COLUMNS = List.of(
            Column.UTILIZATION,
            Column.MEMORY,
            Column.TEMPERATURE,
            Column.POWER,
            Column.USER,
            Column.RUN,
            Column.TROUBLE);

    /** The rows of a node's chosen GPUs. */
    static List<GpuListRow> of(NodeLine line, int nodeNumber, Predicate<Row> chosen) {
        NodeView node = line.node();
        boolean isMixed =
                node.state().gpus().stream().map(Gpu::model).distinct().count() > 1;
        List<GpuListRow> rows = new ArrayList<>();
        for (Row row : Row.of(node).filter(chosen).toList()) {
            Map<String, Cell> cells = new HashMap<>(GpuListCells.of(row));
            COLUMNS.forEach(column -> cells.put(column.key(), column.cell(row)));
            String separator = line.page().contains("?") ? "&" : "?";
            rows.add(new GpuListRow(
                    line,
                    nodeNumber,
                    row.key(),
                    row.gpuKey(),
                    isMixed ? Column.MODEL.cell(row).text().replace("GeForce ", "") : "",
                    row.gpu() == null ? "" : line.page() + separator + "gpu=" + row.gpuKey(),
                    TableRow.styleClass(row) + (row.gpu() == null ? " no-gpus" : ""),
                    views(cells)));
            GpuListCells.ofInstances(row)
                    .forEach((label, instance) -> rows.add(new GpuListRow(
                            line,
                            nodeNumber,
                            node.id() + "/" + label,
                            label,
                            Labels.text("list.instance"),
                            "",
                            TableRow.stateClass(node) + " instance",
                            views(instance))));
        }
        return rows;
    }

    private static Map<String, CellView> views(Map<String, Cell> cells) {
        Map<String, CellView> views = new HashMap<>();
        cells.forEach((key, cell) -> views.put(key, new CellView(cell)));
        return views;
    }
}
