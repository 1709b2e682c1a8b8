package org.corelink.job.queue;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.corelink.job.JobRecord;
import org.corelink.node.gpu.Gpu;
import org.jspecify.annotations.Nullable;

/** Where a job is in its node's queue. Times are uptimes. */
sealed interface Phase {
    Phase READY = new Waiting(null);

    /** It has a position in the queue. */
    sealed interface Queued extends Phase {}

    /** Its GPUs go to no other job. */
    sealed interface Holding extends Phase {
        Lease lease();
    }

    /** With an obstacle, it gets no GPUs and blocks nobody. */
    record Waiting(@Nullable Obstacle obstacle) implements Queued {}

    /** GPUs are kept for it. The deadline is null until its client has been told. */
    record Offered(List<Gpu> gpus, @Nullable Duration deadline) implements Queued {}

    /** A process has claimed the GPUs, and waits until that is stored. */
    record Starting(Lease lease) implements Holding {}

    record Running(Lease lease) implements Holding {}

    /** The lease's process has exited. The job runs on if it has left another one. */
    record Exited(Lease lease, Duration time, boolean isSearching) implements Holding {}

    /** All its processes are gone. The GPUs wait for its result until the deadline, so that no list has two running jobs on one. */
    record Finishing(Lease lease, Duration deadline) implements Holding {}

    /** It has no GPUs, as after the end of {@code --for}, but its record is still open. */
    record Released() implements Phase {}

    /** It was cancelled, and its command hasn't been told yet. That would otherwise ask again, as a new job. */
    record Cancelled(Instant time) implements Phase {}

    /** It leaves the queue once its last record is stored. */
    record Ended(JobRecord record) implements Phase {}

    /**
     * Why its runner can't start it.
     *
     * @param isSilent whether the runner hasn't responded. Otherwise, it has missed a file
     * @param retry when the runner is asked again
     */
    record Obstacle(boolean isSilent, String note, Duration since, Duration retry) {
        Obstacle retriedAt(Duration time) {
            return new Obstacle(isSilent, note, since, time);
        }
    }
}
