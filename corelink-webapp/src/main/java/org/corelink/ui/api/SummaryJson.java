package org.corelink.ui.api;

import java.util.List;
import org.corelink.cluster.ClusterTotals;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.node.gpu.Gpu;
import org.corelink.shared.EnumWords;
import org.corelink.shared.JsonFields;

/** Short answers about the cluster, for programs that need no readings. */
public final class SummaryJson {
    private SummaryJson() {}

    static byte[] summary(Snapshot snapshot) {
        ClusterView view = snapshot.view();
        return JsonFields.document(json -> {
            json.number("revision", view.revision())
                    .text("version", snapshot.release().version())
                    .text("self", view.self().map(node -> node.id().value()).orElse(null));
            totals(json, ClusterTotals.of(view));
        });
    }

    /** The totals of a cluster. */
    public static void totals(JsonFields json, ClusterTotals totals) {
        json.number("nodeCount", totals.nodes())
                .number("leftNodeCount", totals.left())
                .number("onlineNodeCount", totals.online())
                .number("nodesWithProblems", totals.problems())
                .number("gpuCount", totals.gpus())
                .number("freeGpuCount", totals.freeGpus())
                .number("powerWatts", totals.watts());
    }

    static byte[] nodes(Snapshot snapshot) {
        ClusterView view = snapshot.view();
        return JsonFields.document(
                json -> json.number("revision", view.revision()).objects("nodes", view.nodes(), SummaryJson::node));
    }

    private static void node(JsonFields json, NodeView node) {
        List<Gpu> gpus = node.state().gpus();
        json.text("id", node.id().value())
                .text("host", node.name())
                .text("state", EnumWords.of(node.membership()))
                .flag("self", node.self())
                .text("address", node.address())
                .text("version", node.state().version())
                .number("gpuCount", gpus.size())
                .number("freeGpuCount", node.freeGpus());
    }
}
