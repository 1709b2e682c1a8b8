package org.corelink.ui.page.dashboard;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Row;
import org.corelink.ui.page.Labels;
import org.jspecify.annotations.Nullable;

/**
 * Free GPUs of a node that a search has found, and that can be reserved in its row.
 *
 * @param host name of the node
 * @param gpus their indexes, with commas, healthy ones first
 * @param count how many of them are wanted
 */
public record FreeOffer(String host, String gpus, int count) {
    /** The offer of a node; null if the search is not about free GPUs, or the node has none. */
    static @Nullable FreeOffer of(NodeView node, Set<String> found, int wanted) {
        List<String> free = Row.of(node)
                .filter(row -> row.isFree() && found.contains(row.gpuKey()))
                .sorted(Comparator.comparingInt(Row::severity))
                .map(Row::gpuKey)
                .toList();
        return wanted == 0 || free.isEmpty()
                ? null
                : new FreeOffer(node.name(), String.join(",", free), Math.min(wanted, free.size()));
    }

    /** {@code "Reserve 2 here"}. */
    public String text() {
        return Labels.text("search.reserve", count);
    }
}
