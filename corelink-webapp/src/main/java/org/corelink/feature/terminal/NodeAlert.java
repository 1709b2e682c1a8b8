package org.corelink.feature.terminal;

import java.util.List;
import org.corelink.cluster.health.Level;
import org.corelink.cluster.health.Problem;
import org.corelink.feature.alert.AlertList;
import org.corelink.gossip.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * An alert that needs attention, as on the Alerts page.
 *
 * @param gpu null for an alert about the whole node
 * @param text may contain times in ISO format
 */
record NodeAlert(NodeId node, String host, @Nullable Integer gpu, String text, boolean isCritical) {
    /** Leaves out silenced and informational alerts. */
    static List<NodeAlert> of(AlertList list) {
        return list.items().stream()
                .filter(item -> item.section() == AlertList.Section.ATTENTION)
                .map(NodeAlert::of)
                .toList();
    }

    private static NodeAlert of(AlertList.Item item) {
        Problem problem = item.problem();
        return new NodeAlert(
                item.node().id(),
                item.node().name(),
                problem == null ? item.subjects().getFirst().gpu() : problem.gpu(),
                item.text(),
                problem != null && problem.level() == Level.BAD);
    }
}
