package org.corelink.job.run;

import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;
import org.corelink.job.local.JobRecorder;
import org.corelink.job.queue.FormerQueue;
import org.corelink.job.queue.Moment;
import org.corelink.job.queue.NodeQueue;
import org.corelink.job.queue.QueueEffect;
import org.corelink.job.queue.QueueEvent;
import org.corelink.job.queue.QueueSnapshot;

/** The real {@link QueueThread} without its threads. A simulation decides when its writes run, and when it learns their results. */
public final class SteppedQueueThread {
    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    private final QueueThread thread;

    /** What takes the place of {@link QueueServer}. */
    public interface Server {
        QueueEvent.Sample sample();

        void onStep(QueueSnapshot before, List<QueueEffect> effects);

        /** Runs the writer's work later. */
        void scheduleWrite(Runnable write);

        /** Runs a task of the queue's thread later. */
        void schedule(Runnable task);
    }

    public SteppedQueueThread(NodeQueue queue, JobRecorder recorder, Supplier<Moment> clock, Server server) {
        QueueThread.Listener listener = new QueueThread.Listener() {
            @Override
            public QueueEvent.Sample sample(Moment now) {
                return server.sample();
            }

            @Override
            public void onStep(QueueSnapshot before, List<QueueEffect> effects) {
                server.onStep(before, effects);
            }

            @Override
            public void onTick() {}

            @Override
            public boolean isBusy() {
                return false;
            }
        };
        thread = new QueueThread(
                queue,
                recorder,
                listener,
                clock,
                tasks,
                write -> server.scheduleWrite(() -> {
                    write.run();
                    server.schedule(tasks.remove());
                }));
    }

    public void resume(FormerQueue former) {
        thread.resume(former);
    }

    public void apply(QueueEvent event) {
        thread.apply(event);
    }

    public void refresh() {
        thread.refresh();
        tasks.remove().run();
    }

    public void tick() {
        thread.tick();
    }

    public QueueSnapshot snapshot() {
        return thread.snapshot();
    }
}
