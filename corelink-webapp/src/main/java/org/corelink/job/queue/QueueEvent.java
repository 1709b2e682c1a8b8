package org.corelink.job.queue;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.corelink.job.JobChange;
import org.corelink.job.JobLabels;
import org.corelink.job.JobRecord.JobCommand;
import org.corelink.job.local.StoredRequest;
import org.corelink.job.queue.QueueClient.Presence;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.reservation.Plan;
import org.corelink.node.reservation.Reservations;
import org.jspecify.annotations.Nullable;

/** What happens to a {@link NodeQueue}. An event with a {@code call} gets one {@link QueueEffect.Reply} with that value. */
public sealed interface QueueEvent {
    /**
     * A new job, or one whose client asks again.
     *
     * @param stored null for a job in the foreground
     * @param waits false for {@code --no-wait}
     * @param replaced the job of this node that it reruns; null for none
     * @param time what its record has as the time of the submission; null for when its request began to wait
     */
    record Submit(
            long call,
            GpuRequest request,
            JobLabels labels,
            JobCommand command,
            @Nullable StoredRequest stored,
            boolean waits,
            @Nullable Replaced replaced,
            @Nullable Instant time)
            implements QueueEvent {
        public Submit(
                long call,
                GpuRequest request,
                JobLabels labels,
                JobCommand command,
                @Nullable StoredRequest stored,
                boolean waits,
                @Nullable Replaced replaced) {
            this(call, request, labels, command, stored, waits, replaced, null);
        }

        public Submit withCall(long other) {
            return new Submit(other, request, labels, command, stored, waits, replaced, time);
        }
    }

    /**
     * The job that a submission reruns.
     *
     * @param isQueued whether it must still be queued, and is cancelled. Otherwise, it must be over
     * @param isOnce whether it must have no rerun yet
     */
    record Replaced(long number, boolean isQueued, boolean isOnce) {}

    /** A process wants to become the job. {@code file} is empty in the foreground. */
    record Claim(
            long number,
            String file,
            RunningProcess process,
            @Nullable RunningProcess supervisor,
            boolean isScriptChanged)
            implements QueueEvent {}

    /** A runner of that user can't start the job. */
    record Skip(long number, String file, long uid, Verdict verdict, String note) implements QueueEvent {
        public enum Verdict {
            LATER,
            FAILED,
            /** It has run, but its record was lost. */
            STARTED,
            /** Its submitter was told that it won't run. */
            DISCARDED
        }
    }

    /** Cancels those of these jobs that haven't started. */
    record Cancel(long call, Collection<Long> numbers) implements QueueEvent {}

    /** Changes a job if it's still queued. */
    record Edit(long call, long number, JobChange change) implements QueueEvent {}

    /** Notes that a job that is over was submitted again, elsewhere. */
    record Link(long call, long number, String rerunAs) implements QueueEvent {}

    /** A client has connected, disconnected or exited. {@code note} tells its jobs' owner why it's missing, and may be empty. */
    record Contact(QueueClient client, Presence presence, String note) implements QueueEvent {}

    /** A {@linkplain QueueEffect.Watch watched} process has exited. */
    record Exit(RunningProcess process) implements QueueEvent {}

    /** The result of a {@link QueueEffect.Search}; null if the job has left nothing running. */
    record Found(long number, @Nullable RunningProcess successor) implements QueueEvent {}

    /** The job's record has its result. */
    record Finished(long number) implements QueueEvent {}

    /**
     * The journal is from a backup.
     *
     * @param live the jobs that are running, by their numbers
     * @param unstarted the numbers of those that are known never to have started
     */
    record Restored(long call, Map<Long, Lease> live, Set<Long> unstarted) implements QueueEvent {}

    /** The entries of all steps up to this one are stored, or that has failed and is tried again. */
    record Written(long step, boolean isStored) implements QueueEvent {}

    /**
     * What is known of the node.
     *
     * @param read the uptime at which the GPUs were read
     * @param reserved by users and other schedulers
     * @param plans the reservations that start later
     * @param reboot the uptime since which a reboot has been waiting, which has a place in the queue; null for none
     * @param isOpen whether GPUs may be given out
     */
    record Sample(
            List<Gpu> gpus,
            Duration read,
            Reservations reserved,
            List<Plan> plans,
            @Nullable Duration reboot,
            boolean isOpen)
            implements QueueEvent {
        static final Sample NONE =
                new Sample(List.of(), Duration.ZERO, new Reservations(List.of()), List.of(), null, false);
    }

    /** About once a second while there are jobs. */
    record Tick() implements QueueEvent {}
}
