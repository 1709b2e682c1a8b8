package org.corelink.ui.page.node;

import org.corelink.cluster.NodeView;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.ui.page.node.Fact.FactGroup;

/** Decides which rows of a node's details are folded away: Clock, GPU source and CoreLink only matter when something is wrong. */
final class NodeDiagnostics {
    private NodeDiagnostics() {}

    /**
     * Whether a row belongs under "Diagnostics" now.
     *
     * @param isBehind whether the node's GPU metrics are late
     */
    static boolean isFolded(FactGroup group, NodeView node, boolean isBehind) {
        return switch (group.key()) {
            case "clock" -> !has(node, ProblemKind.CLOCK_OFF);
            case "source" -> node.state().gpuProblem() == null && !has(node, ProblemKind.DRIVER_REPLACED);
            case "corelink" -> !isBehind && node.state().host().unknownFields() == 0;
            default -> false;
        };
    }

    private static boolean has(NodeView node, ProblemKind kind) {
        return node.log().current().anyMatch(problem -> problem.kind() == kind);
    }
}
