package org.corelink.job;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.corelink.node.usage.ExitReason;
import org.jspecify.annotations.Nullable;

/**
 * What a node publishes about one of its launchers. It has no names, because those come with the GPU processes.
 *
 * @param startSeconds uptime of the node when the launcher started, which tells it from a later process with its ID
 * @param isBatch whether it is a Slurm batch script, whose result applies to all nodes of the job
 * @param isAlive whether the launcher itself still runs. Workers can outlive it
 * @param helpers the processes between the launcher and its workers
 * @param workers the processes that use GPUs; after the end, the last ones
 * @param asleep workers that have used neither their GPU nor the CPU nor a file for minutes
 * @param failures of workers, oldest first
 * @param result null while the launcher or a worker runs
 */
public record LauncherReport(
        long pid,
        long startSeconds,
        boolean isBatch,
        boolean isAlive,
        List<Long> helpers,
        List<Long> workers,
        Set<Long> asleep,
        int restarts,
        List<WorkerFailure> failures,
        @Nullable Exit result) {
    public LauncherReport {
        helpers = List.copyOf(helpers);
        workers = List.copyOf(workers);
        asleep = Set.copyOf(asleep);
        failures = List.copyOf(failures);
    }

    /** A worker that crashed or exited with an error. */
    public record WorkerFailure(int gpu, ExitReason reason, long uptimeSeconds) {}

    public boolean isRunning() {
        return result == null;
    }

    public boolean isSameLauncher(LauncherReport other) {
        return pid == other.pid && startSeconds == other.startSeconds;
    }

    /** The processes to kill, topmost first, so that none of them gets to restart another. */
    public Stream<Long> pids() {
        return isRunning()
                ? Stream.of(isAlive ? List.of(pid) : List.<Long>of(), helpers, workers)
                        .flatMap(List::stream)
                : Stream.empty();
    }
}
