package org.corelink.job.command;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.job.JobLabels;
import org.corelink.job.JobRecord;
import org.corelink.job.JobResult;
import org.corelink.job.cluster.JobBatches;
import org.corelink.job.cluster.JobPart;
import org.corelink.job.cluster.Replicas;
import org.corelink.job.list.JobPeriod;
import org.corelink.node.linux.RunningProcess;
import org.corelink.shared.Impure;

/**
 * Finds the results that belong to a {@code wait} although they were there before it. No user gets a result twice: a foreground {@code run}
 * has given it, and so has an earlier {@code wait}. Thread-safe.
 *
 * @param processes those of this node's unfinished jobs, by their numbers
 */
@Impure
public record SweepResults(ReportedResults reported, Supplier<Map<Long, RunningProcess>> processes) {
    /** The ended jobs that were submitted together with these, on any node. Their user has dealt with those that were killed or rerun. */
    Set<JobId> of(Set<JobId> active, JobLookup jobs) {
        Set<String> users = jobs.records(active).values().stream()
                .map(job -> job.labels().user())
                .collect(Collectors.toSet());
        List<JobPart> parts = jobs.slurm()
                .recordsAndRows(
                        jobs.now().minus(Replicas.KEPT),
                        part -> users.contains(part.record().labels().user()));
        return JobBatches.find(parts, part -> part.record().labels().user()).stream()
                .filter(sweep -> sweep.stream().map(JobId::of).anyMatch(active::contains))
                .flatMap(List::stream)
                .filter(part -> isUnreported(part, jobs))
                .map(JobId::of)
                .collect(Collectors.toSet());
    }

    private boolean isUnreported(JobPart part, JobLookup jobs) {
        JobRecord job = part.record();
        JobResult result = job.result();
        JobLabels.Stored stored = job.labels().stored();
        return result != null
                && !isCallersForeground(job, jobs)
                && !reported.contains(jobs.caller().person(), JobId.of(part), job.submitted(), jobs.now())
                && result.cause() != JobResult.Cause.KILLED
                && result.cause() != JobResult.Cause.CANCELLED
                && (stored == null || stored.rerunAs().isEmpty());
    }

    private static boolean isCallersForeground(JobRecord job, JobLookup jobs) {
        return job.labels().starter() == JobLabels.Starter.RUN && jobs.isCallers(job);
    }

    /** The caller's foreground jobs among these whose command may have exited. A record only ends a moment after that. */
    Set<JobId> returned(Set<JobId> ids, JobLookup jobs) {
        Map<Long, RunningProcess> running = processes.get();
        return jobs.records(ids).entrySet().stream()
                .filter(job -> isCallersForeground(job.getValue(), jobs))
                .map(Map.Entry::getKey)
                .filter(id -> !jobs.isHere(id)
                        || Stream.ofNullable(running.get(id.number())).noneMatch(RunningProcess::isThere))
                .collect(Collectors.toSet());
    }

    /** A wait is complete. If its user has no job left, a sweep that follows immediately is another one. */
    void onCompleted(ReportedResults.Wait wait, JobLookup jobs) {
        String user = wait.user();
        List<JobId> ids = reported.takeHeld(wait);
        if (jobs.list(JobPeriod.HOUR).entries().stream()
                .flatMap(entry -> Stream.ofNullable(entry.status()))
                .noneMatch(status -> !status.state().isOver()
                        && status.job().wasQueued()
                        && status.job().user().equals(user))) {
            reported.addAll(user, jobs.now());
        } else {
            reported.add(user, ids, jobs.now());
        }
    }
}
