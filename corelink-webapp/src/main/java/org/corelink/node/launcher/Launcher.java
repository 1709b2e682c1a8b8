package org.corelink.node.launcher;

import java.util.List;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.RunningProcess;

/**
 * The process whose exit ends a job on this node. A script that uses a GPU on its own is its own launcher.
 *
 * @param helpers the processes between the launcher and a worker, topmost first
 * @param restarts how often torchrun has restarted its workers
 * @param run the worker's {@code CORELINK_RUN}; empty without one
 */
public record Launcher(
        RunningProcess process, Evidence evidence, Kind kind, List<RunningProcess> helpers, int restarts, String run) {
    public Launcher {
        helpers = List.copyOf(helpers);
    }

    /** Whether it's a shell that runs what a user types, rather than a script. */
    public static boolean isInteractiveShell(LinuxProcess process) {
        return ProcessRole.read(process)
                .filter(role -> role.isShell() && role.hostsJobs())
                .isPresent();
    }

    /** A launcher whose workers are unknown. */
    public static Launcher of(RunningProcess process, Evidence evidence, Kind kind) {
        return new Launcher(process, evidence, kind, List.of(), 0, "");
    }

    /** How the launcher was identified, strongest first. */
    public enum Evidence {
        CORELINK_RUN,
        SLURM_BATCH,
        SLURM_TASK,
        POD,
        PROCESS_TREE
    }

    /** How it treats its workers, which determines what their exit statuses mean. */
    public enum Kind {
        PLAIN,
        /** Starts ranks and passes signals on to them, as torchrun and Lightning do. */
        RANKS,
        /** A Ray driver. Its actors exit with code 1 whenever it exits. */
        RAY,
        /** A worker of a shared Ray cluster. It stands in for its driver, which is unknown. */
        RAY_WORKER,
        /** A server that starts a worker for each model. */
        SERVER
    }
}
