package org.corelink.feature.alert.owner;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.job.FailureCause;
import org.corelink.job.JobFindings;
import org.corelink.job.JobLabels;
import org.corelink.job.JobRecord;
import org.corelink.job.JobResult;
import org.corelink.job.JobState;
import org.corelink.job.cluster.JobBatches;
import org.corelink.job.cluster.JobPart;
import org.corelink.job.cluster.JobTracker;

/**
 * Two or more {@code corelink run} jobs that a user submitted together on one node. They get one notification about their first failure, and
 * one summary.
 *
 * @param jobs oldest first
 * @param ids of these jobs
 */
record Sweep(List<JobPart> jobs, Set<String> ids) {
    private static final Duration UNWATCHED = Duration.ofMinutes(10);
    private static final int MAX_LISTED = 10;

    /** The sweeps that these jobs form. */
    static List<Sweep> find(List<JobPart> parts) {
        return JobBatches.find(parts, Sweep::owner).stream()
                .map(jobs -> new Sweep(jobs, jobs.stream().map(JobPart::id).collect(Collectors.toSet())))
                .toList();
    }

    static Object owner(JobPart part) {
        return List.of(part.node(), part.record().labels().user());
    }

    private List<JobPart> inState(JobState state) {
        return jobs.stream()
                .filter(job -> job.record().isOver() && result(job).state() == state)
                .toList();
    }

    private static JobResult result(JobPart job) {
        return Objects.requireNonNull(job.record().result());
    }

    /** The first failure that the user hasn't watched. */
    Optional<JobPart> firstFailure() {
        return inState(JobState.FAILED).stream()
                .filter(job -> isUnwatched(job) && result(job).boot().isEmpty())
                .min(Comparator.comparing(job -> result(job).noticed()));
    }

    private static boolean isUnwatched(JobPart job) {
        return job.record().labels().starter() == JobLabels.Starter.DETACHED
                || result(job).boot().isPresent()
                || isLong(job.record().submitted(), result(job).time());
    }

    private static boolean isLong(Instant from, Instant to) {
        return Duration.between(from, to).compareTo(UNWATCHED) >= 0;
    }

    /** Its summary, once no job can join it any more. There is none if nothing went wrong in a short sweep. */
    Optional<PersonalMessages.Personal> summary(Instant now) {
        if (!jobs.reversed().stream().allMatch(job -> job.record().isOver())) {
            return Optional.empty();
        }
        Instant end = jobs.stream()
                .map(job -> result(job).noticed())
                .max(Comparator.naturalOrder())
                .orElseThrow();
        boolean isNews = firstFailure().isPresent()
                || isLong(jobs.getFirst().record().submitted(), end)
                || jobs.stream()
                        .anyMatch(job -> result(job).isLost()
                                || result(job).isCutShort()
                                || (isCrashed(job) && isUnwatched(job)));
        if (!isNews || end.plus(JobBatches.GAP).isAfter(now) || end.isBefore(now.minus(JobTracker.RECENT))) {
            return Optional.empty();
        }
        JobPart last = jobs.getLast();
        String user = last.record().labels().user();
        List<JobPart> failed = inState(JobState.FAILED);
        List<JobPart> crashed = jobs.stream().filter(Sweep::isCrashed).toList();
        List<JobPart> stopped = inState(JobState.STOPPED);
        List<JobPart> unknown = inState(JobState.FINISHED).stream()
                .filter(job -> !result(job).isKnown())
                .toList();
        List<JobPart> others = Stream.of(failed, crashed, stopped, unknown)
                .flatMap(List::stream)
                .toList();
        String counts = (jobs.size() - others.size()) + " finished" + count(failed, "failed")
                + count(crashed, "finished with a crash")
                + count(
                        stopped.stream()
                                .filter(job -> !result(job).isCutShort())
                                .toList(),
                        "stopped")
                + count(
                        stopped.stream().filter(job -> result(job).isCutShort()).toList(),
                        "stopped by a time limit or preemption")
                + count(unknown, "unknown");
        String list = causes(failed)
                + others.stream().limit(MAX_LISTED).map(Sweep::line).collect(Collectors.joining());
        return Optional.of(new PersonalMessages.Personal(
                user,
                List.of(PersonalMessages.key("sweep", user, last.id())),
                List.of(),
                "Your " + jobs.size() + " jobs on " + last.host() + " have ended: " + counts,
                (others.isEmpty() ? "All of them exited with code 0.\n" : list)
                        + (others.size() > MAX_LISTED ? "and " + (others.size() - MAX_LISTED) + " more\n" : "")
                        + "To list them: corelink jobs --all mine",
                last.node(),
                "jobs?q=mine&period=7d"));
    }

    private static boolean isCrashed(JobPart job) {
        return job.record().hiddenCrash().isPresent();
    }

    private static String count(List<JobPart> some, String word) {
        return some.isEmpty() ? "" : ", " + some.size() + " " + word;
    }

    /** {@code "Causes: 7 out of GPU memory, 2 missing module."}; empty if no log has named one. */
    private static String causes(List<JobPart> failed) {
        if (failed.stream().allMatch(job -> job.record().failure().isEmpty())) {
            return "";
        }
        return "Causes: "
                + JobFindings.countCauses(failed.stream()
                        .map(job -> job.record()
                                .failure()
                                .map(FailureCause::describe)
                                .orElse("other")))
                + ".\n";
    }

    private static String line(JobPart job) {
        JobRecord record = job.record();
        return job.shortId() + " " + record.labels().name() + ": " + result(job).describe()
                + JobFindings.afterResult(record.failure(), record.hiddenCrash())
                + (record.start() == null && result(job).isKnown() ? " (never started)" : "") + "\n";
    }
}
