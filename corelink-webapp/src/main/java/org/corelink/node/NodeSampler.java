package org.corelink.node;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.corelink.shared.Impure;

/**
 * Watches this node, and publishes its state whenever that changes.
 *
 * <p>One thread composes the states and calls the listener; each source that may block has a thread of its own, so that
 * a hanging GPU driver delays neither the other values nor the telling. All are platform daemon threads: waiting for
 * processes and sysfs pins a virtual thread's carrier.
 */
@Impure
public final class NodeSampler implements AutoCloseable {
    private static final Logger LOG = System.getLogger(NodeSampler.class.getName());

    /** Longest time that {@link #close} takes. */
    private static final Duration CLOSE = Duration.ofSeconds(1);

    /** Longer than the pause between two samples. */
    private static final Duration IDLE_THREAD = Duration.ofSeconds(10);

    private final SamplerTiming timing;
    private final List<ExecutorService> executors = new ArrayList<>();
    private final Thread thread;
    private final SamplingCycle watch;
    private volatile boolean closed;

    /**
     * Prepares to watch; starts nothing.
     *
     * @param version CoreLink's version, a part of the state
     * @param listener called on the sampler's thread with the first state, with each change, and at least every
     *     {@link SamplerTiming#refresh()}; must return quickly and must not close the sampler
     */
    public NodeSampler(String version, SamplerTiming timing, NodeSources sources, Consumer<NodeState> listener) {
        this.timing = timing;
        thread = Thread.ofPlatform().daemon().name("corelink-sampler").unstarted(this::run);
        SamplingCycle.Readers readers = new SamplingCycle.Readers(this::oneThread, this::onReading);
        watch = new SamplingCycle(version, timing, sources, readers, listener);
    }

    /**
     * Starts watching. The first state is published at once, without waiting for any source.
     *
     * @throws IllegalThreadStateException if it was started before
     */
    public void start() {
        thread.start();
    }

    /** Reads every source now, without waiting for the readings; their changes are published as always. Any thread. */
    public void resample() {
        watch.askAll();
        LockSupport.unpark(thread);
    }

    /** Reads the GPUs now, however recent their last sample is. Any thread. */
    public void sampleGpus() {
        watch.askGpus();
        LockSupport.unpark(thread);
    }

    /** Ends the long pause between two samples if somebody has begun to watch. Any thread. */
    public void lookForViewers() {
        if (watch.hasNewViewer()) {
            LockSupport.unpark(thread);
        }
    }

    /** Publishes the state with the changes of the console. It reads no source. Any thread. */
    public void publish() {
        watch.onChange();
        LockSupport.unpark(thread);
    }

    /**
     * Stops watching and ends a reading that is under way, with its child process. Returns within a second even if a
     * source is stuck; no state is published afterwards. Idempotent.
     */
    @Override
    public void close() {
        closed = true;
        executors.forEach(ExecutorService::shutdownNow);
        LockSupport.unpark(thread);
        long deadline = System.nanoTime() + CLOSE.toNanos();
        try {
            if (thread.isAlive()) {
                thread.join(CLOSE);
            }
            for (ExecutorService executor : executors) {
                if (!executor.awaitTermination(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                    LOG.log(Level.WARNING, "A metrics source is stuck. Shutting down without waiting for it.");
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Readings that began together wake the thread once. */
    private void onReading() {
        if (!watch.isStarting(System.nanoTime())) {
            LockSupport.unpark(thread);
        }
    }

    private void run() {
        while (!closed) {
            long due = cycle(System.nanoTime());
            LockSupport.parkNanos(this, due - System.nanoTime());
        }
    }

    private long cycle(long nowNanos) {
        try {
            return watch.doWork(nowNanos);
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "Couldn't publish this node's state. Retrying with the next change.", e);
            return nowNanos + timing.interval().toNanos();
        }
    }

    /**
     * One thread is enough: {@link PolledSource} never starts a second read while the first is running. An idle thread
     * ends.
     */
    private ExecutorService oneThread(String source) {
        ThreadPoolExecutor executor = new ThreadPoolExecutor(
                1,
                1,
                IDLE_THREAD.toSeconds(),
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(1),
                Thread.ofPlatform().daemon().name("corelink-" + source).factory());
        executor.allowCoreThreadTimeOut(true);
        executors.add(executor);
        return executor;
    }
}
