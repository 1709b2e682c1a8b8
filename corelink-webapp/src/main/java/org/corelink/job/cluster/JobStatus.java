package org.corelink.job.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterState.FoundProblem;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.job.FailureCause;
import org.corelink.job.JobFindings;
import org.corelink.job.JobRecord;
import org.corelink.job.JobResult;
import org.corelink.job.JobState;
import org.corelink.node.Detail;
import org.corelink.node.usage.ExitReason;
import org.jspecify.annotations.Nullable;

/**
 * A job as this node sees it now.
 *
 * @param suspects the likely causes of a stall or a failure, the most likely first
 * @param result null unless it is over
 * @param isFinal whether it is over, and no late heartbeat can change its result
 */
public record JobStatus(
        Job job,
        JobState state,
        Progress progress,
        List<Suspect> suspects,
        @Nullable JobResult result,
        boolean isFinal) {
    /** Users watch a shorter job themselves. */
    private static final Duration UNWATCHED = Duration.ofMinutes(10);

    public JobStatus {
        suspects = List.copyOf(suspects);
    }

    /**
     * Whether a running job gets on.
     *
     * @param stalledSince since when its GPUs have been waiting for each other; null unless it is stalled
     * @param noProgressSince since when it has shown no progress, without a known cause; null if that is short
     * @param waiting number of GPUs that wait
     * @param all number of GPUs of the job, including those it has lost
     * @param hasRecovered whether it was stalled, and works again
     */
    public record Progress(
            @Nullable Instant stalledSince,
            @Nullable Instant noProgressSince,
            int waiting,
            int all,
            boolean hasRecovered) {
        public static final Progress NONE = new Progress(null, null, 0, 0, false);
    }

    /** The same with this command in its first record. */
    public JobStatus withCommand(JobRecord.JobCommand command) {
        List<JobPart> parts = new ArrayList<>(job.parts());
        JobPart first = parts.getFirst();
        parts.set(
                0,
                new JobPart(
                        first.node(),
                        first.host(),
                        first.record().with(command),
                        first.lastOnline(),
                        first.isSimulated()));
        return new JobStatus(new Job(parts, job.gpus()), state, progress, suspects, result, isFinal);
    }

    public boolean isStalled() {
        return state == JobState.STALLED;
    }

    public @Nullable Instant stalledSince() {
        return progress.stalledSince();
    }

    /** Null unless it is over. */
    public @Nullable Instant end() {
        return result == null ? null : result.time();
    }

    /** The launcher's exit status; null if unknown. */
    public @Nullable ExitReason exit() {
        return result == null ? null : result.exit();
    }

    /** See {@link JobResult#describe}; empty unless it is over. */
    public String resultText() {
        return result == null
                ? ""
                : (!job.hasStarted() && result.isLost() ? "lost from the queue because " : "")
                        + result.describe()
                        + findingsText();
    }

    /** The same with the cause first: {@code "out of GPU memory (exit code 1)"}. */
    public String causeText() {
        return failureCause()
                .map(cause ->
                        cause.describe() + " (" + Objects.requireNonNull(result).describe() + ")")
                .orElseGet(this::resultText);
    }

    /** See {@link JobFindings#afterResult}. */
    public String findingsText() {
        return JobFindings.afterResult(failureCause(), hiddenCrash())
                + loggedError()
                        .map(cause -> ", but its log ends with an error (" + cause.describe() + ")")
                        .orElse("");
    }

    /** The error at the end of the log of a job that has exited with 0 without using a GPU. */
    public Optional<FailureCause> loggedError() {
        return job.records()
                .filter(_ -> state == JobState.FINISHED)
                .flatMap(record -> Stream.ofNullable(record.findings().failure()))
                .findFirst();
    }

    public Optional<JobFindings.Leftover> leftover() {
        return job.records()
                .flatMap(record -> Stream.ofNullable(record.findings().leftover()))
                .findFirst();
    }

    /** Why it has failed, according to its log. On several nodes, the others only lose their connection to the first that fails. */
    public Optional<FailureCause> failureCause() {
        return job.records()
                .filter(record -> state == JobState.FAILED && record.failure().isPresent())
                .min(Comparator.comparing(
                        record -> Objects.requireNonNull(record.result()).time()))
                .flatMap(JobRecord::failure);
    }

    /** The GPU program that crashed in a job that has finished. */
    public Optional<JobFindings.Crash> hiddenCrash() {
        return job.records()
                .filter(_ -> state == JobState.FINISHED)
                .flatMap(record -> record.hiddenCrash().stream())
                .findFirst();
    }

    /** The GPU program that crashed in a job that still runs but has nothing on its GPUs, as when its script ends with {@code tail -f}. */
    public Optional<JobFindings.Crash> idleAfterCrash() {
        return job.records()
                .filter(record -> !record.isOver() && record.gpus().stream().noneMatch(JobRecord.GpuUse::hasProcesses))
                .flatMap(record -> Stream.ofNullable(record.findings().crash()))
                .findFirst();
    }

    /** GPUs that it used without being given them, and its own that others used. */
    public List<JobFindings.Conflict> conflicts() {
        return job.records()
                .flatMap(record -> record.findings().conflicts().stream())
                .toList();
    }

    /** Whether it has failed, or its script has hidden a crash. */
    public boolean hasFailed() {
        return state == JobState.FAILED || hiddenCrash().isPresent();
    }

    public boolean isResultUnknown() {
        return result != null && !result.isKnown();
    }

    /** Why its state is unknown, as a sentence; empty in any other state. */
    public String unknownReason() {
        if (state != JobState.UNKNOWN) {
            return "";
        }
        if (!job.hasStarted()) {
            return "It was queued when its node went offline, and may start when the node is back, unless it was"
                    + " reinstalled.";
        }
        return job.utilization() == null
                ? "Its nodes are unreachable, so it may still be running."
                : "Its GPUs are at full utilization but draw little power, and CoreLink hasn't seen it work. It may be"
                        + " hung. Check the job's log.";
    }

    /** Workers that crashed or exited with an error, earliest first. They don't determine the result. */
    public List<Suspect> workerExits() {
        return job.parts().stream()
                .flatMap(part -> part.record().processes().exits().stream().map(exit -> Suspect.of(part, exit)))
                .sorted(Suspect.BY_TIME)
                .toList();
    }

    /** Why it has failed; empty if it has not. */
    public Optional<Suspect> failure() {
        return result == null ? Optional.empty() : suspects.stream().findFirst();
    }

    /** Why it has failed, if its user may not have seen that. */
    public Optional<Suspect> newsOfFailure() {
        return failure().filter(_ -> isUnwatched());
    }

    /** Whether it ended long after its user started it, or together with its node. */
    public boolean isUnwatched() {
        return result != null
                && (result.boot().isPresent()
                        || Duration.between(job.submitted(), result.time()).compareTo(UNWATCHED) >= 0);
    }

    /** For how long a job that is over ran. */
    public Duration duration() {
        return result == null || !job.hasStarted() || result.time().isBefore(job.start())
                ? Duration.ZERO
                : Duration.between(job.start(), result.time());
    }

    /** For how long it waited or has waited for GPUs; null if unknown. */
    public @Nullable Duration waited(Instant now) {
        Instant until = job.hasStarted() ? job.start() : Objects.requireNonNullElse(end(), now);
        return job.wasQueued()
                ? Duration.between(job.submitted(), until.isBefore(job.submitted()) ? job.submitted() : until)
                : null;
    }

    /** A stalled job as a problem of the node and GPU that likely cause it. */
    public Optional<FoundProblem> problem() {
        return suspects.stream().findFirst().filter(_ -> isStalled()).map(this::problem);
    }

    private FoundProblem problem(Suspect suspect) {
        Detail detail =
                new Detail.StalledJob(job.user(), job.name(), progress.waiting(), progress.all(), suspect.cause());
        return new FoundProblem(
                suspect.node(),
                new Problem(ProblemKind.RUN_STALLED, suspect.gpu(), stalledSince(), detail, suspect.host()));
    }
}
