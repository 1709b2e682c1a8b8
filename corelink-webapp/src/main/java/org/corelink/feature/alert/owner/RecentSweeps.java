package org.corelink.feature.alert.owner;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.corelink.job.cluster.JobBatches;
import org.corelink.job.cluster.JobStatus;
import org.corelink.job.cluster.JobTracker;
import org.corelink.job.cluster.Replicas;

/** The sweeps of the jobs that have just ended. It only searches again after a change. One thread. */
public final class RecentSweeps {
    private final JobTracker tracker;
    private List<JobStatus> ended = List.of();
    private List<Sweep> sweeps = List.of();

    public RecentSweeps(JobTracker tracker) {
        this.tracker = tracker;
    }

    @SuppressWarnings("ReferenceEquality")
    public // The tracker replaces its list with each change.
    List<Sweep> of(List<JobStatus> latest, Instant now) {
        if (latest != ended) {
            ended = latest;
            Set<Object> owners = latest.stream()
                    .flatMap(status -> status.job().parts().stream())
                    .filter(JobBatches::mayJoin)
                    .map(Sweep::owner)
                    .collect(Collectors.toSet());
            sweeps = owners.isEmpty()
                    ? List.of()
                    : Sweep.find(tracker.records(now.minus(Replicas.KEPT), part -> owners.contains(Sweep.owner(part))))
                            .stream()
                            .filter(sweep -> sweep.jobs().stream()
                                    .anyMatch(job -> job.record().result() != null
                                            && job.record()
                                                    .result()
                                                    .noticed()
                                                    .isAfter(now.minus(JobTracker.RECENT)
                                                            .minus(JobBatches.GAP))))
                            .toList();
        }
        return sweeps;
    }
}
