package org.corelink.server.process;

import java.time.Duration;
import org.corelink.shared.LoggedTask;
import org.corelink.shared.TaskThread;

/** Runs short tasks every second in one thread, so that an idle node wakes up once for all. */
public final class PeriodicTasks implements AutoCloseable {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration HEAP_PERIOD = Duration.ofSeconds(30);

    private final TaskThread timer = new TaskThread("event-watch");

    public PeriodicTasks(LoggedTask... everySecond) {
        timer.repeatAtRate("Checking the carrier threads", SECOND, SECOND, () -> {
            for (LoggedTask task : everySecond) {
                task.run();
            }
            CarrierWatch.lookAtThisProcess();
        });
        HeapWatch heap = HeapWatch.ofThisProcess();
        timer.repeatAtRate("Checking the heap", HEAP_PERIOD, HEAP_PERIOD, () -> {
            heap.look();
            HeapWatch.trimNativeHeap();
        });
    }

    @Override
    public void close() {
        timer.close();
    }
}
