package org.corelink.server;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.corelink.shared.RepeatedTask;

/** Runs short tasks every second in one thread, so that an idle node wakes up once for all. */
final class PeriodicTasks implements AutoCloseable {
    private static final int HEAP_SECONDS = 30;

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("event-watch").factory());

    PeriodicTasks(RepeatedTask... everySecond) {
        RepeatedTask carriers = new RepeatedTask("a look at the carriers", CarrierWatch::lookAtThisProcess);
        var _ = timer.scheduleAtFixedRate(
                () -> {
                    for (RepeatedTask task : everySecond) {
                        task.run();
                    }
                    carriers.run();
                },
                1,
                1,
                TimeUnit.SECONDS);
        HeapWatch watch = HeapWatch.ofThisProcess();
        Runnable heap = new RepeatedTask("a look at the heap", () -> {
            watch.look();
            HeapWatch.trimNativeHeap();
        });
        var _ = timer.scheduleAtFixedRate(heap, HEAP_SECONDS, HEAP_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
