package org.corelink.shared;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOError;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class TaskThreadTest {
    private static final Duration MOMENT = Duration.ofMillis(1);
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @AutoClose
    private final TaskThread thread = new TaskThread("test");

    private final List<String> done = new CopyOnWriteArrayList<>();

    @Test
    void taskThatThrowsAnExceptionIsRepeated() throws Exception {
        CountDownLatch runs = new CountDownLatch(3);
        thread.repeat("the test", MOMENT, () -> {
            runs.countDown();
            throw new IllegalStateException("always");
        });
        assertThat(runs.await(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void taskThatThrowsAnErrorIsRepeated() throws Exception {
        CountDownLatch runs = new CountDownLatch(3);
        thread.repeatAtRate("the test", MOMENT, MOMENT, () -> {
            runs.countDown();
            throw new IOError(new IOException("always"));
        });
        assertThat(runs.await(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void finishRunsWaitingTasksInOrderAndIgnoresLaterOnes() {
        Semaphore disk = new Semaphore(0);
        thread.repeat("the test", Duration.ofDays(1), Duration.ofDays(1), () -> done.add("repeated"));
        thread.run("the test", disk::acquireUninterruptibly);
        thread.run("the test", () -> done.add("first"));
        thread.run("the test", () -> done.add("second"));

        assertThat(thread.finish(MOMENT)).isFalse();
        assertThat(thread.after("the test", Duration.ZERO, () -> done.add("late")))
                .isCancelled();
        disk.release();

        assertThat(thread.finish(PATIENCE)).isTrue();
        assertThat(done).containsExactly("first", "second");
    }

    @Test
    void closeInterruptsThePresentTaskAndStartsNoOther() {
        Semaphore started = new Semaphore(0);
        thread.run("the test", () -> {
            started.release();
            try {
                new Semaphore(0).acquire();
            } catch (InterruptedException e) {
                done.add("interrupted");
            }
        });
        thread.run("the test", () -> done.add("next"));
        started.acquireUninterruptibly();

        thread.close();

        assertThat(thread.finish(PATIENCE)).isTrue();
        assertThat(done).containsExactly("interrupted");
    }
}
