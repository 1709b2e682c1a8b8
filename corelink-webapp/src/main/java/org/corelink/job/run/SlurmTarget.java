package org.corelink.job.run;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.job.queue.GpuSearch;
import org.corelink.job.reservation.NodeNames;
import org.corelink.job.slurm.SlurmListing;
import org.corelink.job.slurm.SlurmNode;
import org.corelink.job.slurm.UnusableGpus;
import org.corelink.shared.Impure;
import org.corelink.ui.terminal.CommandException;
import org.corelink.ui.terminal.SshTarget;

/**
 * Turns {@code --node} and {@code --search} into the nodes on which Slurm may run a job. Slurm chooses the GPUs on a node, so a search must
 * match all of them.
 */
@Impure
record SlurmTarget(ClusterView view, SlurmListing slurm, int count, GpuSearch search, boolean hasSearch) {
    private static final String NONE = "-";

    /** As {@code sbatch} takes them, with a dash for none. */
    record Nodes(String required, String excluded) {
        boolean allows(String name) {
            return required.equals(NONE) ? !List.of(excluded.split(",", -1)).contains(name) : required.equals(name);
        }
    }

    /**
     * The line {@code candidate NAME GPUS PLACE} for each online node that can get the job. GPUS is {@link UnusableGpus#countIfAnyUnusable}. PLACE is
     * {@code here}, or {@code ssh} with the node's SSH target and IP address, or nothing if it can't be trusted with files.
     */
    String describeCandidates(Nodes nodes) throws CommandException {
        StringBuilder lines = new StringBuilder();
        for (NodeView node : view.nodes()) {
            boolean isInSlurm = node.isAlive() && SlurmNode.of(node).isPresent();
            if (isInSlurm && nodes.allows(name(node)) && search.possible(node) >= count) {
                lines.append("candidate " + name(node) + " " + new UnusableGpus(node).countIfAnyUnusable() + " "
                        + place(node) + "\n");
            }
        }
        return lines.toString();
    }

    private static String place(NodeView node) throws CommandException {
        if (node.self()) {
            return "here";
        }
        return Placement.isTrusted(node) ? "ssh " + SshTarget.require(node) + " " + SshTarget.address(node) : "";
    }

    /** {@code node} is as typed: empty for this one, or for any if Slurm doesn't run jobs here. */
    Nodes find(String node) throws CommandException, InterruptedException {
        NodeView self = view.self().orElseThrow();
        if (NodeChoice.isChoice(node) || (node.isEmpty() && self.state().gpus().isEmpty())) {
            return new Nodes(NONE, exclusions(NodeChoice.of(node, view)));
        }
        NodeView named = node.isEmpty() ? self : NodeNames.find(view, node);
        if (named.maintenance(Instant.now()).isPresent()) {
            throw new CommandException(
                    CommandException.NONE_FREE,
                    named.name() + " is in maintenance, so it takes no new jobs. Use --node any.");
        }
        if (hasSearch ? !matchesWhole(named) : !named.state().gpus().isEmpty() && search.possible(named) < count) {
            throw refusal(List.of(named));
        }
        return new Nodes(name(named), NONE);
    }

    /** Nodes that Slurm has, but that CoreLink doesn't see, can't be known to match. */
    private String exclusions(NodeChoice choice) throws CommandException, InterruptedException {
        Instant now = Instant.now();
        Set<String> drained =
                names(view.nodes().stream().filter(node -> node.maintenance(now).isPresent()));
        boolean isEnough =
                view.nodes().stream().filter(choice::includes).anyMatch(node -> search.possible(node) >= count);
        if (!hasSearch && drained.isEmpty() && isEnough && choice.isAny()) {
            return NONE;
        }
        Set<String> matching =
                names(view.nodes().stream().filter(choice::includes).filter(this::matchesWhole));
        Set<String> named = names(view.nodes().stream().filter(choice::includes));
        List<String> all = allNodes();
        if (hasSearch
                ? all.stream().noneMatch(matching::contains)
                : !isEnough
                        && names(view.nodes().stream().filter(NodeView::isAlive))
                                .containsAll(all)) {
            throw refusal(view.nodes().stream()
                    .filter(node -> choice.includes(node) && all.contains(name(node)))
                    .toList());
        }
        List<String> excluded = all.stream()
                .filter(node -> drained.contains(node)
                        || (hasSearch && !matching.contains(node))
                        || (!choice.isAny() && !named.contains(node)))
                .toList();
        if (!all.isEmpty() && excluded.size() == all.size()) {
            throw new CommandException(CommandException.NONE_FREE, "All suitable nodes are in maintenance.");
        }
        return excluded.isEmpty() ? NONE : String.join(",", excluded);
    }

    private List<String> allNodes() throws CommandException, InterruptedException {
        try {
            return slurm.cluster().nodeNames();
        } catch (IOException e) {
            throw new CommandException(CommandException.UNAVAILABLE, "Nothing was started. " + SlurmListing.explain(e));
        }
    }

    private static Set<String> names(Stream<NodeView> nodes) {
        return nodes.map(SlurmTarget::name).collect(Collectors.toSet());
    }

    private static String name(NodeView node) {
        return SlurmNode.of(node).map(SlurmNode::name).orElse(node.name());
    }

    private boolean matchesWhole(NodeView node) {
        return search.possible(node) >= count
                && node.state().gpus().stream().allMatch(gpu -> search.couldMatch(node, gpu));
    }

    private CommandException refusal(List<NodeView> nodes) {
        return nodes.stream()
                .filter(node -> search.possible(node) >= count)
                .findFirst()
                .map(node -> CommandException.usage(
                        "Slurm chooses the GPUs on a node, and the search only matches some of those on " + node.name()
                                + ". Use a search that matches whole nodes, or sbatch --gres=gpu:TYPE:" + count + "."))
                .orElseGet(() -> new CommandException(
                        CommandException.TOO_MANY,
                        (nodes.size() == 1 ? nodes.getFirst().name() + " doesn't have " : "No node in Slurm has ")
                                + count
                                + (count == 1 ? " GPU" : " GPUs")
                                + (hasSearch ? " that can match the search." : ".")));
    }
}
