package org.corelink.job.command;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.job.JobLabels;
import org.corelink.job.JobRecord;
import org.corelink.job.JobResult;
import org.corelink.job.cluster.JobPart;
import org.corelink.job.cluster.Replicas;
import org.corelink.job.cluster.Sweeps;
import org.corelink.job.slurm.SlurmLookup;
import org.corelink.shared.Impure;

/** Finds the results that belong to a {@code wait} although they were there before it. Thread-safe. */
@Impure
public final class SweepResults {
    /** When a wait of each user last ended with none of their jobs left. A script's next sweep can follow immediately, and is another one. */
    private final Map<String, Instant> completed = new ConcurrentHashMap<>();

    /** The ended jobs that were submitted together with these, on any node. Their user has dealt with those that were killed or rerun. */
    Set<JobId> of(Set<JobId> active, JobLookup jobs) {
        Set<String> users = jobs.records(active).values().stream()
                .map(job -> job.labels().user())
                .collect(Collectors.toSet());
        Instant seen = completed.getOrDefault(jobs.caller().person(), Instant.MIN);
        List<JobPart> parts = new ArrayList<>(jobs.tracker()
                .records(
                        jobs.now().minus(Replicas.KEPT),
                        part -> users.contains(part.record().labels().user())));
        jobs.slurm().unrecorded().forEach(job -> parts.addAll(job.status().job().parts()));
        return Sweeps.find(parts, part -> part.record().labels().user()).stream()
                .filter(sweep -> sweep.stream().map(JobId::of).anyMatch(active::contains))
                .flatMap(List::stream)
                .filter(part -> isNews(part.record(), seen))
                .map(JobId::of)
                .collect(Collectors.toSet());
    }

    private static boolean isNews(JobRecord job, Instant seen) {
        JobResult result = job.result();
        JobLabels.Stored stored = job.labels().stored();
        return result != null
                && job.submitted().isAfter(seen)
                && result.cause() != JobResult.Cause.KILLED
                && result.cause() != JobResult.Cause.CANCELLED
                && (stored == null || stored.rerunAs().isEmpty());
    }

    /** A wait has reported its last job. */
    void onCompleted(JobLookup jobs) {
        String user = jobs.caller().person();
        if (Stream.concat(
                        jobs.tracker().all().stream(),
                        jobs.slurm().unrecorded().stream().map(SlurmLookup.Unrecorded::status))
                .noneMatch(status -> !status.state().isOver()
                        && status.job().wasQueued()
                        && status.job().user().equals(user))) {
            completed.put(user, jobs.now());
        }
    }
}
