package org.corelink.node.launcher;

import java.util.List;
import java.util.Set;
import org.corelink.node.launcher.Launcher.Kind;

/**
 * The launcher according to the process tree alone. An ancestor needs evidence that it launched a worker, so three trainings that one
 * script starts are three jobs.
 *
 * @param index of the launcher in the chain of an {@link Ancestry}
 */
record LauncherTree(int index, Kind kind) {
    private static final Set<String> RANK_LAUNCHERS = Set.of(
            "torchrun",
            "torch.distributed.run",
            "torch.distributed.launch",
            "accelerate",
            "accelerate-launch",
            "accelerate.commands.launch",
            "deepspeed",
            "deepspeed.launcher.launch",
            "deepspeed.launcher.runner",
            "horovodrun",
            "mpirun",
            "mpiexec",
            "mpiexec.hydra",
            "orterun",
            "prterun");

    /** They run a notebook that is named on their command line. */
    static final Set<String> NOTEBOOK_RUNNERS =
            Set.of("papermill", "jupyter-nbconvert", "nbconvert", "jupyter-execute");

    private static final Set<String> SERVERS = Set.of("ollama", "llama-server");
    private static final List<String> RANKS = List.of("LOCAL_RANK", "RANK", "OMPI_COMM_WORLD_RANK", "PMI_RANK");

    static LauncherTree of(List<ProcessRole> chain) {
        LauncherTree found = new LauncherTree(0, Kind.PLAIN);
        for (int i = 1; i < chain.size(); i++) {
            ProcessRole child = chain.get(i - 1);
            ProcessRole parent = chain.get(i);
            boolean isAdjacent = found.index == i - 1;
            if (parent.program().equals("raylet")) {
                // The raylet of a shared cluster serves many drivers, and none of them is its parent.
                if (i + 1 == chain.size() || chain.get(i + 1).isShell()) {
                    return new LauncherTree(i - 1, Kind.RAY_WORKER);
                }
                found = new LauncherTree(i, Kind.RAY);
            } else if (RANK_LAUNCHERS.contains(parent.program()) || (isAdjacent && assignsRank(parent, child))) {
                found = new LauncherTree(i, found.kind == Kind.RAY ? Kind.RAY : Kind.RANKS);
            } else if (isAdjacent && SERVERS.contains(parent.program())) {
                found = new LauncherTree(i, Kind.SERVER);
            } else if (NOTEBOOK_RUNNERS.contains(parent.program()) || (isAdjacent && isPartOf(child, parent))) {
                found = new LauncherTree(i, found.kind);
            }
        }
        return found;
    }

    /** A shell that sets a rank may be a script that starts several jobs by hand. */
    private static boolean assignsRank(ProcessRole parent, ProcessRole child) {
        return isRank(child) && !parent.isShell() && !ranks(parent).equals(ranks(child));
    }

    /** A fork, a library's worker, or the child of a wrapper script that is itself a rank. */
    private static boolean isPartOf(ProcessRole child, ProcessRole parent) {
        return child.arguments().equals(parent.arguments())
                || (child.isAnonymous() && !parent.isShell())
                || (isRank(child) && ranks(parent).equals(ranks(child)));
    }

    private static boolean isRank(ProcessRole process) {
        return RunNumber.hasPeers(process.environment()) && RANKS.stream().anyMatch(process.environment()::containsKey);
    }

    private static List<String> ranks(ProcessRole process) {
        return RANKS.stream().map(process::variable).toList();
    }
}
