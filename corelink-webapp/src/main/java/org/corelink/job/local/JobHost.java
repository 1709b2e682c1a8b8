package org.corelink.job.local;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.corelink.job.Exit;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.owner.ProcessContainer;
import org.corelink.node.slurm.SlurmStatus;
import org.corelink.shared.Impure;

/** What the recorder needs from this host. No call blocks. */
@Impure
interface JobHost extends AutoCloseable {
    /** Identifies the current boot. */
    String boot();

    ProcessWatch watch(RunningProcess process);

    boolean isRunning(RunningProcess process);

    /** The kernel's name for the process; empty if unknown. */
    String name(RunningProcess process);

    /** The process's command line; empty if unknown. */
    List<String> arguments(RunningProcess process);

    /** The process's working directory; empty if unknown. */
    String directory(RunningProcess process);

    /** The container whose main command is or has started this process. */
    Optional<ProcessContainer> container(RunningProcess process);

    /** Empty if Slurm has forgotten the job or isn't responding. */
    CompletableFuture<Optional<SlurmStatus>> askSlurm(String id);

    /** Empty if the container still runs or was removed. */
    CompletableFuture<Optional<Exit>> askEngine(ProcessContainer container);

    /** Whether the host is or may be shutting down. Unlike the other calls, this can take a second. */
    boolean mayBeShuttingDown();

    @Override
    void close();
}
