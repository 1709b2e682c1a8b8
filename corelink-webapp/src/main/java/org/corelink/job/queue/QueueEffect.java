package org.corelink.job.queue;

import java.util.List;
import org.corelink.job.local.JournalEntry;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.linux.RunningProcess;

/** What a {@link NodeQueue} asks its caller to do, in order. */
public sealed interface QueueEffect {
    /** List this version of a job. */
    record Publish(JournalEntry entry) implements QueueEffect {}

    /** Ask the client for a claim. Without {@code mayWait}, a runner that misses a file fails the job. */
    record Offer(long number, QueueClient client, String file, boolean mayWait) implements QueueEffect {}

    /** Tell the lease's process to run the command. The warning may be empty. */
    record Start(long number, Lease lease, String warning, boolean isRepeated) implements QueueEffect {}

    /** Tell a runner's process that it doesn't get the job, or a command that its job is cancelled. */
    record Dismiss(RunningProcess process) implements QueueEffect {}

    record Watch(RunningProcess process) implements QueueEffect {}

    /** Find what a job has left running. */
    record Search(long number, Lease lease, List<Gpu> gpus) implements QueueEffect {}

    /** Have the recorder look for results now. */
    record Settle() implements QueueEffect {}

    record SampleGpus() implements QueueEffect {}

    /** {@code numbers} are the jobs that the call has concerned. */
    record Reply(long call, Outcome outcome, List<Long> numbers) implements QueueEffect {}

    enum Outcome {
        DONE,
        /** A new job won't run. A cancellation or rerun takes effect once the disk works, unless the server stops before. */
        NOT_STORED,
        /** A job that is submitted again, after a lost reply, has left the queue without a start. */
        WITHDRAWN,
        FULL,
        NONE_FREE,
        /** The job to rerun or edit isn't in the expected state. */
        CONFLICT
    }
}
