package org.corelink.ui.page.dashboard;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.ui.page.dashboard.NodeTable.NodeLine;

/** The first page of a small lab: a row for each GPU that the search finds, under its node's header. */
final class LabTable {
    private static final int MAX_GPUS = 24;

    /** With the headers. That many fit a laptop's screen. */
    private static final int MAX_ROWS = 32;

    private LabTable() {}

    static boolean fits(ClusterView view) {
        int gpus = view.nodes().stream()
                .mapToInt(node -> node.state().gpus().size())
                .sum();
        return gpus <= MAX_GPUS && gpus + view.nodes().size() <= MAX_ROWS;
    }

    /** All nodes are in sight, so they keep their places by name unless the URL asks for another order. */
    static List<GpuListRow> rows(NodeTable table, ClusterSearch search) {
        List<NodeLine> lines = new ArrayList<>(table.getLines());
        if (search.selection().sort().isEmpty()) {
            lines.sort(Comparator.comparing(NodeLine::node, NodeView.ORDER));
        }
        List<GpuListRow> rows = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            NodeLine line = lines.get(i);
            rows.addAll(GpuListRow.of(line, i, row -> line.foundGpus().contains(row.gpuKey())));
        }
        return rows;
    }
}
