package org.corelink.job.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.corelink.job.JobRecord;

/**
 * A user's detached jobs that were each submitted within 30 seconds of the one before, whatever their scripts and directories. Only a
 * {@link GpuPause} treats them as one.
 *
 * @param openUntil until then, it can get more jobs
 */
public record JobLoop(Set<String> sweeps, Instant openUntil) {
    private static final Duration GAP = Duration.ofSeconds(30);

    /** Nobody types another command in this time. */
    private static final Duration TYPING = Duration.ofSeconds(5);

    /** Failures of this many sweeps in a row aren't tries by hand, even if each came after the last one's result. */
    private static final int MIN_SLOW_FAILURES = 6;

    /** The jobs of each loop, oldest first. */
    static List<List<JobPart>> split(List<JobPart> parts) {
        List<JobPart> sorted = parts.stream()
                .filter(part -> !part.record().labels().sweep().isEmpty())
                .sorted(Comparator.comparing(
                                (JobPart part) -> part.record().labels().user())
                        .thenComparing(part -> part.record().submitted()))
                .toList();
        List<List<JobPart>> loops = new ArrayList<>();
        for (JobPart job : sorted) {
            if (loops.isEmpty()
                    || !follows(job.record(), loops.getLast().getLast().record(), GAP)) {
                loops.add(new ArrayList<>());
            }
            loops.getLast().add(job);
        }
        return loops;
    }

    static JobLoop of(List<JobPart> jobs) {
        return new JobLoop(
                jobs.stream().map(job -> job.record().labels().sweep()).collect(Collectors.toUnmodifiableSet()),
                jobs.getLast().record().submitted().plus(GAP));
    }

    /** While it's open, that is any sweep: a new job could start before its record is considered. */
    boolean includes(String sweep, Instant now) {
        return sweeps.contains(sweep) || (!sweep.isEmpty() && now.isBefore(openUntil));
    }

    /**
     * Of a loop's failures in a row, newest first, the last one of each sweep. One broken script therefore counts once. Empty if they may be
     * tries by hand.
     */
    static List<JobPart> evidence(List<JobPart> failures) {
        Set<String> seen = new HashSet<>();
        List<JobPart> lastOfSweeps = failures.stream()
                .filter(job -> seen.add(job.record().labels().sweep()))
                .toList();
        long scripted = IntStream.range(1, failures.size())
                .filter(index -> isScripted(
                        failures.get(index - 1).record(), failures.get(index).record()))
                .count();
        return scripted >= GpuPause.FAILURES - 1 || lastOfSweeps.size() >= MIN_SLOW_FAILURES ? lastOfSweeps : List.of();
    }

    /** A person takes time to type, and waits for a try's result before the next. */
    private static boolean isScripted(JobRecord job, JobRecord previous) {
        Instant failed = Objects.requireNonNull(previous.result()).time();
        return follows(job, previous, TYPING) && job.submitted().isBefore(failed);
    }

    private static boolean follows(JobRecord job, JobRecord previous, Duration gap) {
        return job.labels().user().equals(previous.labels().user())
                && !job.submitted().isAfter(previous.submitted().plus(gap));
    }
}
