package org.corelink.node;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.corelink.shared.Impure;
import org.jspecify.annotations.Nullable;

/**
 * A source that may block, read on an executor of its own: never waited for, never twice at once. A reading that is not
 * done by its deadline is interrupted, once; one that goes on all the same keeps its own thread and delays nothing else.
 * {@link #newest} then stays what it was and grows old, until {@link #live} no longer gives it.
 */
@Impure
final class PolledSource<T> {
    private static final Logger LOG = System.getLogger(PolledSource.class.getName());

    private final String name;
    private final Duration deadline;
    private final Supplier<T> source;
    private final Executor executor;
    private final Runnable onDone;
    private volatile @Nullable Timed<T> newest;

    // Written by the polling thread only.
    private volatile @Nullable Long askedNanos;

    // Guarded by this.
    private boolean busy;
    private boolean overdue;
    private boolean unseen;
    private boolean failing;
    private @Nullable Thread reader;

    /**
     * Reads {@code source}.
     *
     * @param name for the log: "the network links"
     * @param deadline time after which a reading that is under way is interrupted, and logged as overdue
     * @param onDone called on the executor's thread after each reading
     */
    PolledSource(String name, Duration deadline, Supplier<T> source, Executor executor, Runnable onDone) {
        this.name = name;
        this.deadline = deadline;
        this.source = source;
        this.executor = executor;
        this.onDone = onDone;
    }

    /**
     * Starts a reading if the last one began an interval ago, and is done. Otherwise sees to the deadline of the one
     * that is under way.
     *
     * @return when to poll next at the latest; {@code onDone} reports readings that end before
     */
    long poll(long nowNanos, Duration interval) {
        Long asked = askedNanos;
        if (asked != null && isBusy()) {
            seeToDeadline(nowNanos - asked);
            return nowNanos + interval.toNanos();
        }
        // From now on, not from when it was due: after a pause of the node there is nothing to catch up on.
        if (asked == null || nowNanos - asked >= interval.toNanos()) {
            askedNanos = nowNanos;
            start(nowNanos);
            return nowNanos + interval.toNanos();
        }
        return asked + interval.toNanos();
    }

    /** Allows the next poll to start a reading if the last started long enough ago. A running reading continues. */
    void expire(long nowNanos, Duration atLeast) {
        Long asked = askedNanos;
        if (asked != null && !isBusy() && nowNanos - asked >= atLeast.toNanos()) {
            askedNanos = null;
        }
    }

    /** The newest value; null before the first. */
    @Nullable
    Timed<T> newest() {
        return newest;
    }

    /** Whether the newest value is from a reading that began at that moment or later. */
    boolean hasReadSince(long nanos) {
        Timed<T> last = newest;
        return last != null && last.nanos() - nanos >= 0;
    }

    /** The newest value if it is at most so old, else {@code unknown}. */
    T live(Duration age, long nowNanos, T unknown) {
        Timed<T> last = newest;
        return last != null && last.isWithin(age, nowNanos) ? last.value() : unknown;
    }

    /** Whether a reading is under way that has only just begun. */
    boolean isStarting(long nowNanos) {
        Long asked = askedNanos;
        return asked != null && nowNanos - asked < SamplerTiming.TOGETHER.toNanos() && isBusy();
    }

    /** Whether no reading is under way, and none has ended since it was asked last. */
    synchronized boolean isSettled() {
        boolean settled = !busy && !unseen;
        unseen = false;
        return settled;
    }

    synchronized boolean isBusy() {
        return busy;
    }

    private void start(long nowNanos) {
        synchronized (this) {
            busy = true;
        }
        try {
            executor.execute(() -> read(nowNanos));
        } catch (RejectedExecutionException e) {
            // The sampler is closing: nobody will ask for the value.
            done();
        }
    }

    private void read(long nowNanos) {
        synchronized (this) {
            reader = Thread.currentThread();
        }
        try {
            long start = System.nanoTime();
            T value = source.get();
            newest = new Timed<>(value, nowNanos, System.nanoTime() - start);
            failing = false;
        } catch (RuntimeException e) {
            // Sources report expected errors as values, so an exception is a bug. It is logged once, and the readings
            // age visibly.
            if (!failing) {
                LOG.log(Level.WARNING, "Couldn't read " + name, e);
            }
            failing = true;
        } finally {
            done();
            onDone.run();
        }
    }

    private synchronized void done() {
        if (overdue) {
            LOG.log(Level.INFO, "Reading {0} works again.", name);
            // An interrupt that it did not notice is not meant for the next one.
            Thread.interrupted();
        }
        reader = null;
        overdue = false;
        unseen = true;
        busy = false;
    }

    private synchronized void seeToDeadline(long takenNanos) {
        if (!overdue && busy && takenNanos >= deadline.toNanos()) {
            overdue = true;
            LOG.log(
                    Level.WARNING,
                    "Reading {0} has been stuck for {1} s. The last values are shown until they expire. Check for a"
                            + " hung driver or mount.",
                    name,
                    deadline.toSeconds());
            if (reader != null) {
                reader.interrupt();
            }
        }
    }

    /**
     * A value and when it was true.
     *
     * @param value what was read
     * @param nanos when reading began, in the time base of {@link System#nanoTime()}
     * @param took how long it took, ns
     */
    record Timed<T>(T value, long nanos, long took) {
        /** Read at once. */
        Timed(T value, long nanos) {
            this(value, nanos, 0);
        }

        /** Whether it is at most so old. */
        boolean isWithin(Duration age, long nowNanos) {
            return nowNanos - nanos <= age.toNanos();
        }
    }
}
