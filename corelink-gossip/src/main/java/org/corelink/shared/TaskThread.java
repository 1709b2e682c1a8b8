package org.corelink.shared;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A thread that runs tasks in sequence: at once, later, or repeatedly. It logs a task that fails, with the words {@code what}, and goes
 * on. After its end, it ignores new tasks. Any thread can use it.
 */
@Impure
public final class TaskThread implements AutoCloseable {
    /** How long the last write may take. It is for a disk that hangs; the end of the console has a limit of its own. */
    public static final Duration LAST_WRITE = Duration.ofSeconds(30);

    private static final System.Logger LOG = System.getLogger(TaskThread.class.getName());

    private final ScheduledExecutorService thread;

    /** The thread has this name, and starts with its first task. */
    public TaskThread(String name) {
        thread = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name(name).factory());
    }

    /** Runs a task once, after those that are due. */
    public void run(String what, Runnable task) {
        var _ = after(what, Duration.ZERO, task);
    }

    /** Runs a task once, after a delay. The result tells when it has ended, and can cancel it. After the end of the thread, it is cancelled. */
    public Future<?> after(String what, Duration delay, Runnable task) {
        return unlessEnded(() -> thread.schedule(new LoggedTask(what, task), delay.toNanos(), TimeUnit.NANOSECONDS));
    }

    /** Runs a task now, and again after each pause. */
    public void repeat(String what, Duration pause, Runnable task) {
        repeat(what, Duration.ZERO, pause, task);
    }

    /** Runs a task after a delay, and again after each pause. */
    public void repeat(String what, Duration delay, Duration pause, Runnable task) {
        var _ = unlessEnded(() -> thread.scheduleWithFixedDelay(
                new LoggedTask(what, task), delay.toNanos(), pause.toNanos(), TimeUnit.NANOSECONDS));
    }

    /** Runs a task after a delay, and then once in each period, however long it takes. */
    public void repeatAtRate(String what, Duration delay, Duration period, Runnable task) {
        var _ = unlessEnded(() -> thread.scheduleAtFixedRate(
                new LoggedTask(what, task), delay.toNanos(), period.toNanos(), TimeUnit.NANOSECONDS));
    }

    private static Future<?> unlessEnded(Supplier<Future<?>> schedule) {
        try {
            return schedule.get();
        } catch (RejectedExecutionException e) {
            LOG.log(System.Logger.Level.DEBUG, "the thread has ended", e);
            Future<?> never = new CompletableFuture<>();
            never.cancel(false);
            return never;
        }
    }

    /** Whether {@link #finish} or {@link #close} was called. */
    public boolean isEnding() {
        return thread.isShutdown();
    }

    /** Repeats no task, and waits until all others have ended. Returns whether they have ended in time. */
    public boolean finish(Duration patience) {
        thread.shutdown();
        try {
            return thread.awaitTermination(patience.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Interrupts the present task, and starts no other. Returns at once; {@link #finish} waits for the end. */
    @Override
    public void close() {
        thread.shutdownNow();
    }
}
