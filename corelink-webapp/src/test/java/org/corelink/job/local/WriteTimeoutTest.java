package org.corelink.job.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import org.corelink.job.JobLabels;
import org.corelink.job.JobRecord.JobCommand;
import org.corelink.job.QueueOrder;
import org.corelink.job.queue.FormerQueue;
import org.corelink.job.queue.GpuRequest;
import org.corelink.job.queue.NodeQueue;
import org.corelink.job.queue.QueueClient;
import org.corelink.job.queue.QueueEffect;
import org.corelink.job.queue.QueueEffect.Outcome;
import org.corelink.job.queue.QueueEffect.Reply;
import org.corelink.job.queue.QueueEvent;
import org.corelink.job.queue.QueueSnapshot;
import org.corelink.job.run.SteppedQueueThread;
import org.corelink.node.reservation.Reservations;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A submission is refused if a write takes ten seconds, but not if the queue's own thread does. */
class WriteTimeoutTest {
    private final SimulatedHost host = new SimulatedHost();
    private final Deque<Runnable> writes = new ArrayDeque<>();
    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private final List<Outcome> outcomes = new ArrayList<>();
    private SteppedQueueThread queue;
    private int submitted;

    @BeforeEach
    void start() {
        JobRecorder recorder = new JobRecorder(
                new SimulatedDisk(new Random(0)),
                host,
                () -> new Tick(host.now().time(), host.now().uptime()));
        queue = new SteppedQueueThread(
                new NodeQueue(QueueOrder.FAIR, host.boot(), recorder.numbers(), recorder.records()::find),
                recorder,
                host::now,
                new Server());
        queue.resume(new FormerQueue(List.of(), List.of(), recorder.records(), _ -> _ -> true));
    }

    @Test
    void sweepIsAcceptedOnAnOverloadedHost() {
        submit();
        writes.remove().run();
        for (int job = 0; job < 19; job++) {
            host.pass(Duration.ofSeconds(2));
            submit();
        }
        queue.tick();
        tickAfter(1);
        finishWrite();

        assertThat(outcomes).hasSize(20).containsOnly(Outcome.DONE);
    }

    @Test
    void eachWriteHasItsOwnTenSeconds() {
        submit();
        submit();
        tickAfter(9);
        finishWrite();
        tickAfter(9);
        finishWrite();

        assertThat(outcomes).containsExactly(Outcome.DONE, Outcome.DONE);
    }

    @Test
    void laterSubmissionsGiveAHungWriteNoMoreTime() {
        submit();
        tickAfter(9);
        submit();
        assertThat(outcomes).isEmpty();
        tickAfter(1);

        assertThat(outcomes).containsExactly(Outcome.NOT_STORED, Outcome.NOT_STORED);
    }

    @Test
    void secondWriteCanHangToo() {
        submit();
        submit();
        finishWrite();
        tickAfter(10);

        assertThat(outcomes).containsExactly(Outcome.DONE, Outcome.NOT_STORED);
    }

    private void tickAfter(int seconds) {
        host.pass(Duration.ofSeconds(seconds));
        queue.tick();
    }

    private void finishWrite() {
        writes.remove().run();
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    private void submit() {
        queue.apply(new QueueEvent.Submit(
                ++submitted,
                new GpuRequest(
                        QueueClient.runner(1_000, null),
                        "anna",
                        "train.py",
                        1,
                        _ -> true,
                        null,
                        host.now().uptime(),
                        null),
                JobLabels.of(JobLabels.Starter.DETACHED, "anna", "train.py", "", 1)
                        .with(new JobLabels.Stored("", true, "", "", "")),
                new JobCommand("python", "/home/anna", "").withFile("/jobs/" + submitted),
                new StoredRequest(1_000, null, "", null, "", "", "", 0),
                true,
                null));
    }

    private final class Server implements SteppedQueueThread.Server {
        @Override
        public QueueEvent.Sample sample() {
            return new QueueEvent.Sample(List.of(), Duration.ZERO, new Reservations(List.of()), List.of(), null, false);
        }

        @Override
        public void onStep(QueueSnapshot before, List<QueueEffect> effects) {
            for (QueueEffect effect : effects) {
                if (effect instanceof Reply reply) {
                    outcomes.add(reply.outcome());
                }
            }
        }

        @Override
        public void scheduleWrite(Runnable write) {
            writes.add(write);
        }

        @Override
        public void schedule(Runnable task) {
            tasks.add(task);
        }
    }
}
