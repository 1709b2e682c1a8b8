package org.corelink.job.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.corelink.job.JobLabels;
import org.corelink.job.JobRecord;
import org.corelink.job.local.RunRequest;

/** Groups the jobs of {@code corelink run} that a user has submitted close in time, for one notification or one {@code wait}. A batch can have several sweeps. */
public final class JobBatches {
    /** A job joins if it is submitted while another one is queued, or within this time after one starts or ends. */
    public static final Duration GAP = Duration.ofMinutes(2);

    private JobBatches() {}

    public static boolean mayJoin(JobPart part) {
        JobLabels labels = part.record().labels();
        return labels.starter().isRun() && !labels.name().equals(RunRequest.SHELL);
    }

    /** The batches of two or more jobs, each with its oldest job first. Only jobs with an equal {@code owner} belong together. */
    public static List<List<JobPart>> find(List<JobPart> parts, Function<JobPart, Object> owner) {
        return parts.stream()
                .filter(JobBatches::mayJoin)
                .sorted(Comparator.comparing((JobPart part) -> part.record().submitted())
                        .thenComparingLong(part -> part.record().number()))
                .collect(Collectors.groupingBy(owner))
                .values()
                .stream()
                .flatMap(jobs -> split(jobs).stream())
                .filter(batch -> batch.size() > 1)
                .toList();
    }

    private static List<List<JobPart>> split(List<JobPart> jobs) {
        List<List<JobPart>> batches = new ArrayList<>();
        NavigableSet<Instant> ends = new TreeSet<>();
        Instant lastQueued = Instant.MIN;
        for (JobPart job : jobs) {
            JobRecord record = job.record();
            Instant earliest = record.submitted().minus(GAP);
            if (lastQueued.isBefore(earliest)
                    && ends.subSet(earliest, record.submitted()).isEmpty()) {
                batches.add(new ArrayList<>());
                ends.clear();
            }
            batches.getLast().add(job);
            Instant left = record.start() != null
                    ? record.start()
                    : record.result() != null ? record.result().time() : Instant.MAX;
            lastQueued = left.isAfter(lastQueued) ? left : lastQueued;
            Optional.ofNullable(record.result()).ifPresent(result -> ends.add(result.time()));
        }
        return batches;
    }
}
