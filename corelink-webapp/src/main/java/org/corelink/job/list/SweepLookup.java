package org.corelink.job.list;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.job.cluster.JobPart;
import org.corelink.job.cluster.JobTracker;
import org.corelink.job.cluster.Replicas;
import org.corelink.job.cluster.SweepIndex;
import org.corelink.job.cluster.WholeSweep;
import org.corelink.job.slurm.SlurmLookup;
import org.corelink.shared.Impure;
import org.jspecify.annotations.Nullable;

/** Finds whole sweeps among all records, whatever the period of a list is. For one command or page. One thread. */
@Impure
public final class SweepLookup {
    private final JobTracker tracker;
    private final SlurmLookup slurm;
    private final ClusterView view;
    private @Nullable SweepIndex index;

    public SweepLookup(JobTracker tracker, SlurmLookup slurm, ClusterView view) {
        this.tracker = tracker;
        this.slurm = slurm;
        this.view = view;
    }

    public SweepIndex index() {
        if (index == null) {
            index = new SweepIndex(
                    slurm
                            .recordsAndRows(
                                    Instant.MIN, part -> part.record().labels().stored() != null)
                            .stream());
        }
        return index;
    }

    /** The sweeps that these IDs name. */
    public List<WholeSweep> named(List<String> ids) {
        return ids.stream().flatMap(id -> index().named(id).stream()).distinct().toList();
    }

    /** The sweeps that are shown as one row, and have a job in the list. */
    public List<WholeSweep> folded(JobList list) {
        return list.entries().stream()
                .flatMap(entry -> index().sweepOf(entry.id()).stream())
                .filter(WholeSweep::isFolded)
                .distinct()
                .toList();
    }

    /** The list with the jobs of these sweeps that ended before its period. */
    public JobList extend(JobList list, Collection<WholeSweep> sweeps) {
        Set<String> missing = findMissing(list, sweeps);
        if (missing.isEmpty()) {
            return list;
        }
        JobList older =
                list(part -> missing.contains(part.id()), list.time()).filter(entry -> missing.contains(entry.id()));
        List<JobEntry> entries =
                Stream.concat(list.entries().stream(), older.entries().stream()).toList();
        return new JobList(list.time(), entries, list.unlisted(), list.period(), list.hints());
    }

    /** The recent jobs, and the older ones with a matching record. */
    public JobList list(Predicate<JobPart> filter, Instant now) {
        return JobList.of(tracker, tracker.all(JobPeriod.ALL.length(), filter), JobPeriod.ALL, view, now)
                .with(slurm, view);
    }

    private static Set<String> findMissing(JobList list, Collection<WholeSweep> sweeps) {
        Set<String> missing = sweeps.stream()
                .flatMap(sweep -> sweep.attempts().stream())
                .map(JobPart::id)
                .collect(Collectors.toCollection(HashSet::new));
        list.entries().forEach(entry -> missing.remove(entry.id()));
        return missing;
    }

    /** Says why a list that was extended by this sweep may lack some of its jobs; empty if it has all. */
    public Optional<String> describeGaps(WholeSweep sweep, JobList list) {
        Duration kept = view.nodes().size() > 1 ? Replicas.KEPT : JobPeriod.ALL.length();
        boolean isOld = sweep.first().record().submitted().isBefore(list.time().minus(kept));
        boolean hasGaps =
                sweep.hasBrokenLinks() || !findMissing(list, List.of(sweep)).isEmpty();
        boolean isPartial = list.unlisted().stream()
                .anyMatch(node ->
                        node.reason() == UnlistedNode.Reason.LOADING || node.reason() == UnlistedNode.Reason.TRUNCATED);
        if (!hasGaps && !isOld && !isPartial) {
            return Optional.empty();
        }
        return Optional.of("Some jobs of " + sweep.search() + (hasGaps ? " are missing" : " may be missing")
                + ", because their records are gone or haven't arrived. A node keeps its own for "
                + JobPeriod.ALL.text()
                + ", and those of other nodes for " + JobPeriod.WEEK.text());
    }
}
