package org.corelink.cluster;

import java.util.List;
import java.util.Objects;
import org.corelink.gossip.MemberState;
import org.corelink.node.gpu.Gpu;

/**
 * The cluster in a few numbers. Only live nodes count for the GPUs.
 *
 * @param nodes that are known, also those that are gone
 * @param left how many of them were stopped normally
 * @param online how many of them are online
 * @param problems how many of them need attention
 * @param watts power of the GPUs
 */
public record ClusterTotals(long nodes, long left, long online, long problems, long gpus, long freeGpus, long watts) {
    public static ClusterTotals of(ClusterView view) {
        List<NodeView> nodes = view.nodes();
        List<Gpu> gpus = nodes.stream()
                .filter(NodeView::isAlive)
                .flatMap(node -> node.state().gpus().stream())
                .toList();
        return new ClusterTotals(
                nodes.size(),
                nodes.stream().filter(NodeView::hasLeft).count(),
                nodes.stream()
                        .filter(node -> node.membership() == MemberState.ONLINE)
                        .count(),
                nodes.stream().filter(NodeView::isInTrouble).count(),
                gpus.size(),
                nodes.stream().mapToLong(NodeView::freeGpus).sum(),
                gpus.stream()
                        .map(gpu -> gpu.reading().powerWatts())
                        .filter(Objects::nonNull)
                        .mapToLong(Integer::longValue)
                        .sum());
    }
}
