package org.corelink.job.page;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.corelink.cluster.Quantity;
import org.corelink.job.FailureCause;
import org.corelink.job.JobFindings;
import org.corelink.job.JobRecord;
import org.corelink.job.JobState;
import org.corelink.job.cluster.Job;
import org.corelink.job.cluster.JobStatus;
import org.corelink.job.cluster.SweepName;
import org.corelink.job.list.JobCells;
import org.corelink.job.list.JobEntry;
import org.corelink.shared.text.ShellWord;

/**
 * The jobs of one sweep, as one row of the Jobs tab.
 *
 * @param jobs oldest first
 */
public record SweepRow(List<JobEntry> jobs) {
    /** Two jobs are easier to read than their summary. */
    private static final int MIN_JOBS = 3;

    private static final int MIN_RESULTS = 3;
    private static final int MAX_REASONS = 3;

    /** A command line takes arguments of 16 KiB. */
    private static final int IDS_PER_ARGUMENT = 100;

    private static final List<JobTab> PROGRESS = List.of(
            JobTab.SUCCEEDED,
            JobTab.FAILED,
            JobTab.STOPPED,
            JobTab.ENDED,
            JobTab.RUNNING,
            JobTab.STALLED,
            JobTab.QUEUED);

    /** The sweep of each job that has one, by the ID of its row. */
    static Map<String, SweepRow> find(List<JobEntry> entries) {
        Map<String, SweepRow> sweeps = new HashMap<>();
        entries.stream()
                .filter(entry ->
                        entry.status() != null && !first(entry).labels().sweep().isEmpty())
                .sorted(Comparator.comparing(
                        SweepRow::first,
                        Comparator.comparing(JobRecord::submitted).thenComparingLong(JobRecord::number)))
                .collect(Collectors.groupingBy(
                        entry -> List.of(entry.user(), first(entry).labels().sweep())))
                .values()
                .stream()
                .filter(jobs -> jobs.size() >= MIN_JOBS)
                .map(SweepRow::new)
                .forEach(sweep -> sweep.jobs.forEach(job -> sweeps.put(job.id(), sweep)));
        return sweeps;
    }

    static boolean isAnyRunning(List<JobEntry> entries) {
        Map<String, Long> sizes = entries.stream()
                .filter(entry ->
                        entry.status() != null && !first(entry).labels().sweep().isEmpty())
                .collect(Collectors.groupingBy(entry -> first(entry).labels().sweep(), Collectors.counting()));
        return entries.stream()
                .filter(entry -> entry.status() != null && entry.state().isActive())
                .anyMatch(entry -> sizes.getOrDefault(first(entry).labels().sweep(), 0L) >= MIN_JOBS);
    }

    private static JobRecord first(JobEntry entry) {
        return Objects.requireNonNull(entry.status()).job().parts().getFirst().record();
    }

    public String id() {
        return jobs.getFirst().id();
    }

    public String name() {
        return SweepName.of(jobs.stream().map(JobEntry::name).toList());
    }

    /** Selects its jobs, on the Jobs tab and in commands. */
    public String search() {
        return "sweep:" + first(jobs.getFirst()).labels().sweep();
    }

    /** The key of the state that matters most. */
    public String state() {
        return Stream.of(JobTab.STALLED, JobTab.RUNNING, JobTab.QUEUED, JobTab.FAILED, JobTab.ENDED, JobTab.STOPPED)
                .filter(tab -> tab.count(jobs) > 0)
                .findFirst()
                .orElse(JobTab.SUCCEEDED)
                .key();
    }

    /** The state for people. */
    public String label() {
        boolean hasFailed = state().equals(JobTab.FAILED.key());
        return hasFailed && JobTab.SUCCEEDED.count(jobs) > 0 ? "some failed" : state();
    }

    /** A part of the progress bar. Its start and its width are in jobs. */
    public record Segment(String key, int start, int count) {}

    public List<Segment> segments() {
        List<Segment> segments = new ArrayList<>();
        int start = 0;
        for (JobTab tab : PROGRESS) {
            int count = tab.count(jobs);
            if (count > 0) {
                segments.add(new Segment(tab.key(), start, count));
            }
            start += count;
        }
        return segments;
    }

    /** {@code "40 succeeded · 6 failed · 4 running · 10 queued"}. */
    public String counts() {
        return segments().stream()
                .map(each -> Quantity.count(each.count) + " " + each.key)
                .collect(Collectors.joining(" · "));
    }

    /** The time from its first start until now, or until its last end; empty before it starts. */
    public String elapsed(Instant now) {
        Optional<Instant> start = statuses()
                .map(JobStatus::job)
                .filter(Job::hasStarted)
                .map(Job::start)
                .min(Comparator.naturalOrder());
        Instant end = statuses()
                .map(status -> Objects.requireNonNullElse(status.end(), now))
                .max(Comparator.naturalOrder())
                .orElseThrow();
        return start.map(time -> JobCells.duration(Duration.between(time, end))).orElse("");
    }

    /** {@code "about 40 min left"}, if its jobs go on as fast and on as many GPUs as now; empty without enough results or running jobs, or if one takes far longer than the others did. */
    public String timeLeft(Instant now) {
        List<JobStatus> succeeded = jobs.stream()
                .filter(job -> JobTab.SUCCEEDED.count(List.of(job)) > 0)
                .map(job -> Objects.requireNonNull(job.status()))
                .toList();
        List<JobStatus> running = statuses()
                .filter(status -> status.job().hasStarted() && !status.state().isOver())
                .toList();
        if (succeeded.size() < MIN_RESULTS || running.isEmpty()) {
            return "";
        }
        long mean = Math.round(succeeded.stream()
                .mapToLong(status -> status.duration().toSeconds())
                .average()
                .orElseThrow());
        Duration longest = succeeded.stream()
                .map(JobStatus::duration)
                .max(Comparator.naturalOrder())
                .orElseThrow();
        Instant tooOld = now.minus(longest.multipliedBy(2));
        if (running.stream().anyMatch(status -> status.job().start().isBefore(tooOld))) {
            return "";
        }
        LongSummaryStatistics rests = running.stream()
                .mapToLong(status -> Math.max(
                        0, mean - Duration.between(status.job().start(), now).toSeconds()))
                .summaryStatistics();
        long seconds = Math.max(rests.getMax(), (rests.getSum() + mean * queued().size()) / running.size());
        return seconds == 0
                ? ""
                : "about " + JobCells.duration(Duration.ofMinutes(Math.ceilDiv(seconds, 60))) + " left";
    }

    /** Prints the last line of each job. */
    public String resultsCommand() {
        return "corelink logs --all --tail 1 " + search();
    }

    /** Why some of its jobs failed, such as {@code "out of GPU memory"}. */
    public record Cause(String text, long count) {
        /** Selects these jobs. It needs no escapes in a URL or a shell. */
        public String search() {
            return "cause:" + text.replaceAll("\\W++", " ").strip().replace(' ', '-');
        }
    }

    /** Why its jobs have failed or were cut short, the most frequent first. */
    public List<Cause> causes() {
        return statuses()
                .filter(status -> status.hasFailed()
                        || (status.result() != null && status.result().isCutShort()))
                .collect(Collectors.groupingBy(SweepRow::cause, Collectors.counting()))
                .entrySet()
                .stream()
                .map(cause -> new Cause(cause.getKey(), cause.getValue()))
                .sorted(Comparator.comparingLong(Cause::count).reversed().thenComparing(Cause::text))
                .toList();
    }

    /** Why its jobs are queued; empty if they only wait for other jobs. */
    public String waitText() {
        return jobs.stream()
                .filter(job -> job.state() == JobEntry.State.QUEUED)
                .map(JobEntry::detail)
                .distinct()
                .limit(MAX_REASONS)
                .collect(Collectors.joining(" "))
                .strip();
    }

    private static String cause(JobStatus status) {
        return status.failureCause()
                .map(FailureCause::describe)
                .or(() -> status.hiddenCrash().map(JobFindings.Crash::describe))
                .orElseGet(status::resultText);
    }

    private Stream<JobStatus> statuses() {
        return jobs.stream().map(job -> Objects.requireNonNull(job.status()));
    }

    /** {@code "ws1,ws2"} or {@code "8 nodes"}. */
    public String nodes() {
        List<String> hosts = jobs.stream()
                .flatMap(job -> job.places().stream())
                .map(JobEntry.Place::host)
                .distinct()
                .sorted()
                .toList();
        return hosts.size() <= 2 ? String.join(",", hosts) : hosts.size() + " nodes";
    }

    /** How many GPUs it has now; a dash if none of its jobs is running. */
    public String gpusText() {
        long count = statuses()
                .filter(status -> !status.state().isOver())
                .flatMap(status -> status.job().gpus().stream())
                .map(Job.JobGpu::key)
                .distinct()
                .count();
        return count == 0 ? "–" : Long.toString(count);
    }

    List<JobStatus> queued() {
        return statuses().filter(status -> status.state() == JobState.QUEUED).toList();
    }

    /** The command that stops these jobs from any node; empty without jobs. */
    static String killCommand(List<JobStatus> jobs) {
        return jobs.isEmpty()
                ? ""
                : jobs.stream()
                        .map(status -> status.job().shortId())
                        .gather(Gatherers.windowFixed(IDS_PER_ARGUMENT))
                        .map(ids -> ShellWord.of(String.join(",", ids)))
                        .collect(Collectors.joining(" ", "corelink kill ", ""));
    }
}
