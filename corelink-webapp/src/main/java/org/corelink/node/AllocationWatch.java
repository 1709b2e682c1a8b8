package org.corelink.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.corelink.gpu.Gpu;
import org.corelink.node.kubernetes.PodGpus;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.slurm.SlurmJobs;
import org.corelink.shared.Impure;
import org.corelink.shared.TaskThread;

/**
 * Finds the GPUs that Slurm and Kubernetes have allocated on this node, every five seconds. A thread of its own, because the kernel lets a
 * reader wait for a process that hangs.
 */
@Impure
public final class AllocationWatch implements AutoCloseable {
    private static final Duration LOOK = Duration.ofSeconds(5);

    /** More than a look takes, unless a process hangs. */
    private static final Duration LONGEST_LOOK = Duration.ofSeconds(2);

    private final List<Supplier<List<Reservation>>> sources;
    private final Runnable onChange;
    private final TaskThread thread = new TaskThread("allocation-watch");

    private volatile List<Reservation> allocations = List.of();

    /** A watch that reads nothing yet: see {@link #start}. */
    public AllocationWatch(List<Supplier<List<Reservation>>> sources, Runnable onChange) {
        this.sources = sources;
        this.onChange = onChange;
    }

    /**
     * Begins to read if this process runs as root. Others may not read the files of Slurm and Kubernetes, so there are no allocations then.
     *
     * @param gpus the newest reading of the GPUs of this node
     * @param onChange called on the thread of the watch after each change
     */
    public static AllocationWatch start(Supplier<List<Gpu>> gpus, Runnable onChange) {
        Path root = Path.of("/");
        if (!isRoot()) {
            return new AllocationWatch(List.of(), onChange);
        }
        AllocationWatch watch =
                new AllocationWatch(List.of(new SlurmJobs(root, gpus), new PodGpus(root, gpus)), onChange);
        watch.thread.repeat("reading the jobs of Slurm and Kubernetes", LOOK, watch::look);
        return watch;
    }

    private static boolean isRoot() {
        try {
            return Integer.valueOf(0).equals(Files.getAttribute(Path.of("/proc/self"), "unix:uid"));
        } catch (IOException e) {
            return false;
        }
    }

    /** The allocations with at least one GPU. Any thread. */
    public List<Reservation> allocations() {
        return allocations;
    }

    /** Reads all sources now, and waits for the result. Any thread. */
    public void renew() {
        // The next regular look reports a failure.
        CompletableFuture.runAsync(this::look, task -> thread.run("reading the jobs of Slurm and Kubernetes", task))
                .exceptionally(_ -> null)
                .completeOnTimeout(null, LONGEST_LOOK.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    /** Reads all sources once. */
    void look() {
        List<Reservation> found =
                sources.stream().flatMap(source -> source.get().stream()).toList();
        if (!found.equals(allocations)) {
            allocations = found;
            onChange.run();
        }
    }

    @Override
    public void close() {
        thread.close();
    }
}
