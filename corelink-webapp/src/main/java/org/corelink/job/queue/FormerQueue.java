package org.corelink.job.queue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.corelink.job.JobRecord;
import org.corelink.job.JobResult;
import org.corelink.job.JobResult.Cause;
import org.corelink.job.JobState;
import org.corelink.job.NodeJobs;
import org.corelink.job.OwnOrder;
import org.corelink.job.local.JournalEntry;
import org.corelink.job.local.RunRequest;

/**
 * What the last server has left of the queue.
 *
 * @param entries its unfinished jobs, by number
 * @param leases from the lease files. Earlier releases have no records, or keep the details of a lease only there
 * @param choices the GPUs that a job can use. Throws an {@link IllegalArgumentException} if its search is no longer valid
 */
public record FormerQueue(
        List<JournalEntry> entries, List<Lease> leases, NodeJobs records, Function<JournalEntry, GpuChoice> choices) {
    /** The user of each earlier start, oldest first. */
    List<String> servedUsers() {
        return records
                .select(job -> job.start() != null && job.labels().starter().isRun())
                .stream()
                .sorted(Comparator.comparing(JobRecord::begin))
                .map(job -> job.labels().user())
                .toList();
    }

    /** The places of the jobs that went first, and have started. */
    List<OwnOrder.Place<Duration>> leftPlaces(Moment now) {
        return records
                .select(job -> job.start() != null && job.labels().options().first() != 0)
                .stream()
                .map(job -> new OwnOrder.Place<>(
                        job.labels().user(), Duration.between(now.timeAt(Duration.ZERO), job.submitted())))
                .toList();
    }

    /** The leases that the journal doesn't have in full. */
    public List<Lease> unrecordedLeases() {
        return leases.stream()
                .filter(lease -> entries.stream()
                        .map(JournalEntry::checkpoint)
                        .filter(Objects::nonNull)
                        .noneMatch(each -> each.grant() != null
                                && RunRequest.run(Objects.requireNonNull(each.command()))
                                        .equals(lease.run())))
                .toList();
    }

    List<QueueJob> jobs(Moment now) {
        List<QueueJob> jobs = new ArrayList<>();
        // The clock may have been set between two submissions, but the numbers have their order.
        Duration latest = now.uptime();
        for (JournalEntry entry : entries.reversed()) {
            boolean isDetached = entry.job().isQueued() && entry.job().labels().stored() != null;
            jobs.addFirst(job(entry, isDetached ? latest : now.uptime(), now));
            latest = isDetached ? jobs.getFirst().request.since() : latest;
        }
        unrecordedLeases().forEach(lease -> adopt(lease, jobs, now));
        return jobs;
    }

    private QueueJob job(JournalEntry entry, Duration latest, Moment now) {
        try {
            return QueueJob.of(entry, entry.job().isQueued() ? choices.apply(entry) : _ -> true, latest, now);
        } catch (IllegalArgumentException e) {
            QueueJob job = QueueJob.of(entry, _ -> false, latest, now);
            job.phase = new Phase.Ended(job.ended(
                    JobResult.unknown(now.time(), now.time()).because(Cause.NOT_STARTED, JobState.FAILED),
                    "Its search is no longer valid. " + e.getMessage()));
            return job;
        }
    }

    private static void adopt(Lease lease, List<QueueJob> jobs, Moment now) {
        Optional<QueueJob> recorded = jobs.stream()
                .filter(job ->
                        job.process != null && RunRequest.run(job.process).equals(lease.run()))
                .findFirst();
        QueueJob job = recorded.orElseGet(() -> QueueJob.of(-1L - jobs.size(), lease, now));
        job.phase = new Phase.Running(lease);
        if (recorded.isEmpty()) {
            job.process = lease.firstProcess();
            jobs.addFirst(job);
        }
    }
}
