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
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Quantity;
import org.corelink.job.FailureCause;
import org.corelink.job.JobFindings;
import org.corelink.job.JobState;
import org.corelink.job.cluster.Job;
import org.corelink.job.cluster.JobStatus;
import org.corelink.job.cluster.SweepIndex;
import org.corelink.job.cluster.SweepName;
import org.corelink.job.cluster.WholeSweep;
import org.corelink.job.list.JobCells;
import org.corelink.job.list.JobEntry;
import org.corelink.job.list.JobList;
import org.corelink.shared.text.ShellWord;

/**
 * A sweep with its reruns, as one row of the Jobs tab and of {@code corelink jobs}. It counts the rows of {@code logs --all}.
 *
 * @param attempts in the grid's order; never empty
 * @param jobs the same without those that a rerun has {@linkplain SweepIndex#isReplaced replaced}
 */
public record SweepRow(WholeSweep sweep, List<JobEntry> attempts, List<JobEntry> jobs) {
    private static final int MIN_RESULTS = 3;
    private static final int MAX_REASONS = 3;

    private static final List<JobTab> PROGRESS = List.of(
            JobTab.SUCCEEDED,
            JobTab.FAILED,
            JobTab.STOPPED,
            JobTab.ENDED,
            JobTab.RUNNING,
            JobTab.STALLED,
            JobTab.UNKNOWN,
            JobTab.QUEUED);

    /** The rows of those sweeps that have a job in the list, which must have been {@linkplain SweepLookup#extend extended} by them. */
    public static List<SweepRow> of(List<WholeSweep> sweeps, JobList list, SweepIndex index) {
        Map<String, JobEntry> entries = new HashMap<>();
        list.entries().forEach(entry -> entries.put(entry.id(), entry));
        List<SweepRow> rows = new ArrayList<>();
        for (WholeSweep sweep : sweeps) {
            List<JobEntry> attempts = sweep.attempts().stream()
                    .flatMap(part -> Stream.ofNullable(entries.get(part.id())))
                    .toList();
            List<JobEntry> jobs = attempts.stream()
                    .filter(entry -> !index.isReplaced(Objects.requireNonNull(entry.status())))
                    .toList();
            if (!attempts.isEmpty()) {
                rows.add(new SweepRow(sweep, attempts, jobs.isEmpty() ? attempts : jobs));
            }
        }
        return rows;
    }

    /** Whether a search only says whose jobs it wants, so that sweeps stay folded. {@code found} are its matches. */
    public static boolean isUnfiltered(String search, JobList found) {
        String user = search.strip().replaceFirst("^user[:=]", "");
        return search.isBlank()
                || search.strip().equals("mine")
                || found.entries().stream().allMatch(entry -> entry.isOf(user));
    }

    static boolean isAnyRunning(List<JobEntry> entries) {
        Map<String, Long> sizes = entries.stream()
                .flatMap(entry -> Stream.ofNullable(entry.status()))
                .collect(Collectors.groupingBy(status -> status.job().sweep(), Collectors.counting()));
        return entries.stream()
                .filter(entry -> entry.status() != null && entry.state().isActive())
                .flatMap(entry -> Stream.ofNullable(
                        Objects.requireNonNull(entry.status()).job().stored()))
                .filter(stored -> !stored.sweep().isEmpty())
                .anyMatch(stored -> !stored.rerunOf().isEmpty()
                        || sizes.getOrDefault(stored.sweep(), 0L) >= WholeSweep.MIN_FOLDED_JOBS);
    }

    /** Identifies the row. */
    public String id() {
        return sweep.first().id();
    }

    public String shortId() {
        return sweep.first().shortId();
    }

    public String user() {
        return jobs.getFirst().user();
    }

    public String name() {
        return SweepName.of(jobs.stream().map(JobEntry::name).toList());
    }

    public String search() {
        return sweep.search();
    }

    public Instant submitted() {
        return sweep.first().record().submitted();
    }

    /** {@code "12 jobs"} or {@code "12 jobs, 3 reruns"}. */
    public String describeSize() {
        int reruns = sweep.attempts().size() - sweep.size();
        return Quantity.count(sweep.size())
                + (sweep.size() == 1 ? " job" : " jobs")
                + (reruns == 0 ? "" : ", " + Quantity.count(reruns) + (reruns == 1 ? " rerun" : " reruns"));
    }

    /** The key of the state that matters most. */
    public String state() {
        return Stream.of(
                        JobTab.STALLED,
                        JobTab.RUNNING,
                        JobTab.UNKNOWN,
                        JobTab.QUEUED,
                        JobTab.FAILED,
                        JobTab.ENDED,
                        JobTab.STOPPED)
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

    /** {@code "40 succeeded"}, {@code "6 failed"} and so on. */
    List<String> counts() {
        return segments().stream()
                .map(each -> Quantity.count(each.count) + " " + each.key)
                .toList();
    }

    /** The counts, with the time left if that can be estimated. */
    public List<String> progress(Instant now) {
        List<String> parts = new ArrayList<>(counts());
        String timeLeft = timeLeft(now);
        if (!timeLeft.isEmpty()) {
            parts.add(timeLeft);
        }
        return parts;
    }

    /** The time from its first start until it was last known to go on; empty before it starts. */
    public Optional<Duration> elapsed(Instant now) {
        Instant last = statuses()
                .map(status -> lastKnown(status, now))
                .max(Comparator.naturalOrder())
                .orElseThrow();
        return attempts.stream()
                .flatMap(entry -> entry.firstPart().stream())
                .flatMap(part -> Stream.ofNullable(part.record().start()))
                .min(Comparator.naturalOrder())
                .map(start -> start.isAfter(last) ? Duration.ZERO : Duration.between(start, last));
    }

    private static Instant lastKnown(JobStatus status, Instant now) {
        Instant lastOnline = status.job().parts().getFirst().lastOnline();
        boolean isOffline = status.state() == JobState.UNKNOWN && lastOnline.isBefore(now);
        return Objects.requireNonNullElse(status.end(), isOffline ? lastOnline : now);
    }

    /** Empty until all its jobs are over. */
    public Optional<Instant> end() {
        boolean isOver = statuses().allMatch(status -> status.state().isOver());
        return statuses()
                .filter(_ -> isOver)
                .flatMap(status -> Stream.ofNullable(status.end()))
                .max(Comparator.naturalOrder());
    }

    /** {@code "ws2 is offline."} if that is why jobs are unknown; otherwise empty. */
    public String describeOffline(ClusterView view) {
        return statuses()
                .filter(status -> status.state() == JobState.UNKNOWN)
                .map(status -> status.job().parts().getFirst())
                .filter(part -> view.node(part.node()).filter(NodeView::isAlive).isEmpty())
                .map(part -> part.host() + " is "
                        + view.node(part.node())
                                .map(node -> node.status().label())
                                .orElse("no longer in the cluster") + ".")
                .distinct()
                .limit(MAX_REASONS)
                .collect(Collectors.joining(" "));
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
        if (succeeded.size() < MIN_RESULTS || running.isEmpty() || JobTab.UNKNOWN.count(jobs) > 0) {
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
        return "corelink logs --all --tail 1 " + ShellWord.of(search());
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
        return countCauses(statuses()
                .filter(status -> status.hasFailed()
                        || (status.result() != null && status.result().isCutShort())));
    }

    static List<Cause> countCauses(Stream<JobStatus> failed) {
        return failed.collect(Collectors.groupingBy(SweepRow::cause, Collectors.counting())).entrySet().stream()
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

    static String cause(JobStatus status) {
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

    /** How many GPUs it's known to have now. */
    public long gpus() {
        return statuses()
                .filter(status -> !status.state().isOver() && status.state() != JobState.UNKNOWN)
                .flatMap(status -> status.job().gpus().stream())
                .map(Job.JobGpu::key)
                .distinct()
                .count();
    }

    public String gpusText() {
        return gpus() == 0 ? "–" : Long.toString(gpus());
    }

    List<JobStatus> queued() {
        return statuses().filter(status -> status.state() == JobState.QUEUED).toList();
    }

    /** Cancels its queued jobs from any node. */
    String cancelCommand() {
        return "corelink kill queued " + ShellWord.of(search());
    }
}
