package org.corelink.shared;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/** A task that runs after each request. Requests that arrive before it has begun share one run. Any thread can use it. */
@Impure
public final class CoalescedTask {
    private final Executor executor;
    private final Runnable task;
    private final AtomicBoolean isPending = new AtomicBoolean();

    public CoalescedTask(Executor executor, Runnable task) {
        this.executor = executor;
        this.task = task;
    }

    public void request() {
        if (isPending.compareAndSet(false, true)) {
            executor.execute(() -> {
                isPending.set(false);
                task.run();
            });
        }
    }
}
