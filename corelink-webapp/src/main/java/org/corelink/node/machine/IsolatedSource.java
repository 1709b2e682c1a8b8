package org.corelink.node.machine;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.corelink.shared.files.BlockingThreads;
import org.jspecify.annotations.Nullable;

/** One part of a {@link MachineReading}, read on its own thread so that a hang or a bug in it costs no other part. For one thread. */
final class IsolatedSource<T> {
    private static final System.Logger LOG = System.getLogger(IsolatedSource.class.getName());

    /** The last value stands in for this many failed reads in a row, so that one slow read doesn't resolve an alert. */
    private static final int MAX_MISSES = 2;

    private final String name;
    private final Supplier<T> source;
    private final T unknown;
    private final ExecutorService thread = BlockingThreads.upTo(1, "corelink-machine-part");
    private @Nullable Future<T> read;
    private T last;
    private int misses;

    /**
     * Reads nothing yet.
     *
     * @param name for the log, such as "network ports"
     * @param unknown the value when there is no recent one
     */
    IsolatedSource(String name, Supplier<T> source, T unknown) {
        this.name = name;
        this.source = source;
        this.unknown = unknown;
        last = unknown;
    }

    /** Starts a read unless the previous one is still running. */
    void start() {
        if (read == null || read.isDone()) {
            read = thread.submit(source::get);
        }
    }

    /** Waits for the read that {@link #start} began, until a deadline in the time base of {@link System#nanoTime()}. */
    T await(long deadlineNanos) {
        try {
            last = read.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
            misses = 0;
        } catch (TimeoutException e) {
            miss("timed out. Check for a hung mount or driver.", null);
        } catch (ExecutionException e) {
            miss("failed.", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return misses > MAX_MISSES ? unknown : last;
    }

    private void miss(String outcome, @Nullable Throwable cause) {
        if (misses++ == 0) {
            LOG.log(System.Logger.Level.WARNING, "Reading " + name + " " + outcome, cause);
        }
    }
}
