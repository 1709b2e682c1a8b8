package org.corelink.job.queue;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.linux.RunningProcess;
import org.corelink.shared.Impure;

/** What runs on this host. Any thread; no call blocks. */
@Impure
interface Programs {
    /** Identifies the start of this host: no program survives the next one. */
    String boot();

    boolean isRunning(RunningProcess process);

    /** Whether it is paused, as after Ctrl-Z. */
    boolean isSuspended(RunningProcess process);

    /** Asks to be told as soon as it exits. */
    void watch(RunningProcess process);

    /**
     * What a program has left running; empty for nothing.
     *
     * @param lease of the program, whose known process has ended
     * @param gpus of this node
     * @param waiting the process IDs of queued commands; one that the program has started must not keep those of the program
     */
    CompletableFuture<Optional<RunningProcess>> successor(Lease lease, List<Gpu> gpus, Set<Long> waiting);
}
