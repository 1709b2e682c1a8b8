package org.corelink.job.run;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.corelink.shared.Impure;
import org.corelink.ui.terminal.CommandException;

/**
 * Divides a sweep among nodes. Each job goes where it would if it were submitted alone, after those before it.
 *
 * <p>With {@code --max-running N}, the first N jobs decide each node's share of that limit, and no node gets more than it can run while another
 * can run more. The other jobs follow in proportion to the shares, so that all nodes finish together.
 */
@Impure
final class SweepSplit {
    /** The jobs of each node, counted from 0. */
    private final Map<NodeLoad, List<Integer>> jobs = new LinkedHashMap<>();

    private final Map<NodeLoad, Integer> shares = new LinkedHashMap<>();

    /** {@code maxRunning} is 0 for no limit. */
    SweepSplit(List<NodeLoad> nodes, int count, int maxRunning) throws CommandException {
        Comparator<NodeLoad> byRules = NodeLoad.BY_FITNESS
                .thenComparing(node -> maxRunning == 0 || placed(node) < node.capacity())
                .thenComparing(NodeLoad.BY_LOAD);
        Comparator<NodeLoad> byShare = Comparator.comparingDouble(node -> -(placed(node) + 1.0) / share(node));
        for (int job = 0; job < count; job++) {
            boolean followsShares = maxRunning > 0 && job >= maxRunning;
            NodeLoad best = nodes.stream()
                    .filter(node -> placed(node) < node.room() && (!followsShares || shares.containsKey(node)))
                    .max(followsShares ? byShare : byRules)
                    .orElseThrow(() -> new CommandException(
                            CommandException.NONE_FREE,
                            "The queues of the nodes that can take this sweep have no room for it. Use fewer values"
                                    + (followsShares ? ", or a higher --max-running." : ".")));
            jobs.computeIfAbsent(best, _ -> new ArrayList<>()).add(job);
            if (!followsShares) {
                best.addJob();
                shares.merge(best, 1, Integer::sum);
            }
        }
    }

    private int placed(NodeLoad node) {
        return jobs.getOrDefault(node, List.of()).size();
    }

    Map<NodeLoad, List<Integer>> jobs() {
        return jobs;
    }

    /** How many of the node's jobs compete for its GPUs at first. */
    int share(NodeLoad node) {
        return shares.getOrDefault(node, 0);
    }
}
