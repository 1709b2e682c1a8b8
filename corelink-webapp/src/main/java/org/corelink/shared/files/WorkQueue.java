package org.corelink.shared.files;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.corelink.shared.Impure;

/**
 * Runs computations over stored data one at a time, which bounds the memory they use. Callers that ask for the same key share one
 * computation. The work runs on a platform thread: a virtual thread isn't preempted, so it would hold up other requests. Thread-safe.
 *
 * @param <K> identifies a computation
 * @param <V> its result, which callers share and must not change
 */
@Impure
public final class WorkQueue<K, V> {
    /** Different computations that can be running or waiting. */
    public static final int MAX_PENDING = 64;

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final String what;
    private final ExecutorService thread;

    // Guarded by this.
    private final Map<K, Future<V>> pending = new HashMap<>();

    @FunctionalInterface
    public interface Work<V> {
        V run() throws IOException;
    }

    /** @param what the computations, for messages: "usage reports" */
    public WorkQueue(String threadName, String what) {
        this.what = what;
        thread = BlockingThreads.upTo(1, threadName);
    }

    /**
     * Waits for the result of the work, or of pending work with the same key.
     *
     * @throws LimitException if the queue is full, or the result takes too long. In the second case the work continues
     */
    public V get(K key, Work<V> work) throws IOException {
        try {
            return submit(key, work).get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw LimitException.busy(
                    "CoreLink is still working on " + what + " after " + TIMEOUT.toMinutes() + " minutes");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for " + what);
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case IOException cause -> throw cause;
                case RuntimeException cause -> throw cause;
                default -> throw new IllegalStateException(e.getCause());
            }
        }
    }

    private synchronized Future<V> submit(K key, Work<V> work) {
        if (!pending.containsKey(key) && pending.size() >= MAX_PENDING) {
            throw LimitException.busy(
                    "CoreLink is already working on " + MAX_PENDING + " " + what + ", which is the limit");
        }
        return pending.computeIfAbsent(
                key,
                _ -> thread.submit(() -> {
                    try {
                        return work.run();
                    } finally {
                        finish(key);
                    }
                }));
    }

    private synchronized void finish(K key) {
        var _ = pending.remove(key);
    }
}
