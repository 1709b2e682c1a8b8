package org.corelink.shared.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class WorkQueueTest {
    private final WorkQueue<Integer, Integer> queue = new WorkQueue<>("test", "sums");
    private final CompletableFuture<Void> release = new CompletableFuture<>();
    private final AtomicInteger runs = new AtomicInteger();

    /** Returns once the caller waits for its result. */
    private FutureTask<Integer> ask(int key) throws Exception {
        FutureTask<Integer> result = new FutureTask<>(() -> queue.get(key, () -> {
            int run = runs.incrementAndGet();
            release.join();
            return run;
        }));
        Thread caller = Thread.ofPlatform().daemon().start(result);
        while (caller.getState() != Thread.State.TIMED_WAITING && !result.isDone()) {
            Thread.onSpinWait();
        }
        return result;
    }

    @Test
    void concurrentCallersShareOneComputationAndLaterOnesDoNot() throws Exception {
        List<FutureTask<Integer>> callers = List.of(ask(7), ask(7), ask(7));
        release.complete(null);
        for (FutureTask<Integer> caller : callers) {
            assertThat(caller.get()).isEqualTo(1);
        }
        assertThat(ask(7).get()).isEqualTo(2);
    }

    @Test
    void fullQueueRefusesOnlyNewWork() throws Exception {
        List<FutureTask<Integer>> callers = new ArrayList<>();
        for (int key = 0; key < WorkQueue.MAX_PENDING; key++) {
            callers.add(ask(key));
        }
        eventually(() -> assertThat(runs).as("one at a time").hasValue(1));
        assertThatThrownBy(() -> queue.get(-1, () -> 0))
                .isInstanceOfSatisfying(
                        LimitException.class,
                        limit -> assertThat(limit.isTemporary()).isTrue())
                .hasMessageContainingAll("64 sums", "Try again");
        callers.add(ask(0));
        release.complete(null);
        for (FutureTask<Integer> caller : callers) {
            assertThat(caller.get()).isPositive();
        }
        assertThat(runs).hasValue(WorkQueue.MAX_PENDING);
    }

    @Test
    void failureReachesTheCallerAndIsNotKept() throws IOException {
        assertThatThrownBy(() -> queue.get(1, () -> {
                    throw new IOException("disk error");
                }))
                .isInstanceOf(IOException.class)
                .hasMessage("disk error");
        assertThat(queue.get(1, () -> 5)).isEqualTo(5);
    }
}
