package org.corelink.job.run;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.corelink.job.JobLabels;
import org.corelink.job.local.StoredJob;
import org.corelink.job.queue.GpuChoice;
import org.corelink.job.queue.GpuRequest;
import org.corelink.job.queue.Ticket;
import org.corelink.node.linux.RunningProcess;
import org.corelink.shared.Impure;
import org.jspecify.annotations.Nullable;

/** A job with a file while it is in the queue. Its changeable fields are guarded by {@link DetachedQueue}. */
@Impure
final class QueuedJob implements Ticket.Job {
    final StoredJob stored;
    final Runner runner;
    final GpuRequest request;

    /** Reaches zero when it has started or was removed. */
    final CountDownLatch left = new CountDownLatch(1);

    /** False until its record is on disk. */
    boolean isAccepted;

    /** The connection on which its runner was told to start it; null if there is no such call, or it was answered. */
    Runner.@Nullable Connection calledOn;

    long calledNanos;

    /** Whether its runner has let a call time out, and hasn't responded since. */
    boolean isOverdue;

    private volatile long postponedUntilNanos = System.nanoTime();

    QueuedJob(StoredJob stored, Runner runner, GpuChoice choice) {
        this.stored = stored;
        this.runner = runner;
        JobLabels labels = stored.labels();
        request = new GpuRequest(
                this,
                labels.user(),
                labels.name(),
                labels.requestedGpus(),
                choice,
                stored.request().end(),
                stored.since(),
                null);
    }

    long number() {
        return stored.number();
    }

    String file() {
        return stored.command().file();
    }

    boolean isNamedBy(RunningProcess client, String file) {
        return client.uid() == runner.uid && file().equals(file);
    }

    void postpone(Duration time) {
        calledOn = null;
        postponedUntilNanos = System.nanoTime() + time.toNanos();
    }

    void resume() {
        isOverdue = false;
        postponedUntilNanos = System.nanoTime();
    }

    @Override
    public boolean isAvailable() {
        return System.nanoTime() - postponedUntilNanos >= 0 && runner.isExpected();
    }

    @Override
    public boolean survivesReboot() {
        return runner.process == null;
    }
}
