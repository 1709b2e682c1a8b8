package org.corelink.ui.page.dashboard;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.ui.page.TableAddress;

/**
 * What is open in the list of nodes, as the address has it: any number of problems, and the GPUs of a node.
 *
 * @param keys names or ids of nodes, and keys of problems
 * @param isRoomy whether the GPUs of several nodes have room
 */
record OpenRows(TableAddress address, Set<String> keys, boolean isRoomy) {
    /** Begins the key of a problem, and no name of a host. */
    static final String PROBLEM = "*";

    private static final String SEPARATOR = " ";

    /** In an address, all nodes of a small cluster are closed. */
    private static final String NONE = "-";

    /** Larger clusters show no GPUs until a person opens a node. */
    private static final int MOST_NODES = 6;

    /** Lines that a window has room for. */
    private static final int MOST_LINES = 24;

    /** @param usual what is open without a choice in the address */
    static OpenRows of(TableAddress address, Set<String> usual) {
        String given = address.kept().get(TableAddress.OPEN);
        Set<String> keys = given == null
                ? usual
                : Arrays.stream(given.split(SEPARATOR, -1))
                        .filter(key -> !key.isEmpty() && !key.equals(NONE))
                        .collect(Collectors.toUnmodifiableSet());
        return new OpenRows(address, keys, !usual.isEmpty());
    }

    /** The ids of the nodes whose GPUs have room in a small cluster, that of this console first; none while a person searches. */
    static Set<String> usual(ClusterView view, ClusterSearch search) {
        List<NodeView> nodes = view.nodes();
        if (nodes.size() > MOST_NODES || search.isFiltered() || search.isKiosk()) {
            return Set.of();
        }
        Set<String> open = new HashSet<>();
        int lines = nodes.size();
        for (NodeView node : nodes.stream()
                .sorted(Comparator.comparing(NodeView::self).reversed().thenComparing(NodeView::name))
                .toList()) {
            int gpus = node.state().gpus().size();
            lines += gpus + 1;
            if (gpus > 0 && lines <= MOST_LINES) {
                open.add(node.id().value());
            }
        }
        return open;
    }

    /** The address that also opens a problem, or the GPUs of a node. Without room for more, the GPUs of other nodes close. */
    String opening(String key) {
        return address(each -> isRoomy || key.startsWith(PROBLEM) || each.startsWith(PROBLEM), Stream.of(key));
    }

    String closing(Collection<String> closed) {
        return address(each -> !closed.contains(each), Stream.empty());
    }

    private String address(Predicate<String> isKept, Stream<String> added) {
        String open = Stream.concat(keys.stream().filter(isKept), added)
                .distinct()
                .sorted()
                .collect(Collectors.joining(SEPARATOR));
        return address.opening(open.isEmpty() && isRoomy ? NONE : open).toString();
    }
}
