package org.corelink.job.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.corelink.gossip.NodeId;
import org.corelink.job.FailureCause;
import org.corelink.job.JobLabels;
import org.corelink.job.JobRecord;
import org.corelink.job.JobResult;
import org.corelink.job.JobState;
import org.jspecify.annotations.Nullable;

/**
 * A GPU that gets no jobs of one sweep for a while, because it seems to fail them all.
 *
 * <p>Each node derives the pauses from the job records, so they need no storage and no messages. A pause begins when the sweep's last three
 * jobs on the GPU have failed quickly, while another did well elsewhere. It ends when a job fails in the same way on another GPU, when its user runs a
 * command in the foreground that succeeds on this one, or after {@link #LENGTH}. If the next job then fails too, that is again the last of three.
 *
 * <p>A {@link JobLoop} with a script or directory for each job has many sweeps. The same rule applies to it as a whole, with failures of three sweeps.
 *
 * @param sweep that of the last failure
 * @param loop null if the pause is only for that sweep
 * @param firstJob the number of the earliest of the failures in a row
 * @param end it can be in the past, until another job has tried
 */
public record GpuPause(
        NodeId node,
        String host,
        int gpu,
        String user,
        String sweep,
        @Nullable JobLoop loop,
        long firstJob,
        Instant end) {
    public static final int FAILURES = 3;

    /** A job that fails later than this has had a working GPU. */
    public static final Duration QUICK = Duration.ofMinutes(1);

    /** Older results don't count. */
    public static final Duration MEMORY = Duration.ofHours(3);

    static final Duration LENGTH = Duration.ofMinutes(30);

    public boolean isActive(Instant now) {
        return now.isBefore(end);
    }

    public boolean appliesTo(String jobUser, String jobSweep, Instant now) {
        return user.equals(jobUser) && (loop == null ? sweep.equals(jobSweep) : loop.includes(jobSweep, now));
    }

    /** The GPUs of a node that are paused for a sweep now, in order. */
    public static List<Integer> gpus(List<GpuPause> pauses, String user, String sweep, NodeId node, Instant now) {
        return pauses.stream()
                .filter(pause -> pause.isActive(now) && pause.appliesTo(user, sweep, now) && pause.node.equals(node))
                .map(GpuPause::gpu)
                .distinct()
                .sorted()
                .toList();
    }

    /** For its user. */
    public String explain(Function<Instant, String> clock) {
        String jobs = loop == null
                ? "your jobs of sweep:" + host + "/" + firstJob
                : "the jobs that you submitted together with " + host + "/" + firstJob;
        return "GPU " + gpu + " on " + host + " gets none of " + jobs + " until " + clock.apply(end)
                + ", because " + FAILURES
                + " in a row failed on it within a minute. If the GPU is fine, end the pause by running this on " + host
                + ": corelink run --search gpu=" + gpu + " -- true";
    }

    /** Running out of memory says nothing about the GPU. */
    public static boolean isQuickFailure(JobRecord job) {
        JobResult result = job.result();
        return !job.labels().sweep().isEmpty()
                && !job.labels().isHandedToSlurm()
                && !job.labels().options().isShared()
                && result != null
                && result.state() == JobState.FAILED
                && result.cause() == JobResult.Cause.EXIT
                && !result.isOutOfMemory()
                && job.failure().stream().noneMatch(cause -> cause.kind() == FailureCause.Kind.GPU_OUT_OF_MEMORY)
                && !job.begin().plus(QUICK).isBefore(result.time());
    }

    /** {@code parts} are the cluster's jobs within {@link #MEMORY}. */
    static List<GpuPause> find(List<JobPart> parts) {
        List<GpuPause> pauses = new ArrayList<>();
        List<JobPart> checks = parts.stream()
                .filter(part ->
                        part.record().labels().starter() == JobLabels.Starter.RUN && isIn(part, JobState.FINISHED))
                .toList();
        parts.stream()
                .filter(part -> !part.record().labels().sweep().isEmpty())
                .collect(Collectors.groupingBy(
                        part -> part.record().labels().user() + " "
                                + part.record().labels().sweep(),
                        TreeMap::new,
                        Collectors.toList()))
                .values()
                .forEach(sweep -> pauses.addAll(find(sweep, null, checks)));
        for (List<JobPart> jobs : JobLoop.split(parts)) {
            JobLoop loop = JobLoop.of(jobs);
            if (loop.sweeps().size() >= FAILURES) {
                pauses.addAll(find(jobs, loop, checks));
            }
        }
        return pauses;
    }

    private static List<GpuPause> find(List<JobPart> jobs, @Nullable JobLoop loop, List<JobPart> checks) {
        List<JobPart> started = jobs.stream()
                .filter(job -> job.record().start() != null)
                .sorted(Comparator.comparing((JobPart job) -> job.record().begin())
                        .thenComparingLong(job -> job.record().number()))
                .toList();
        return started.stream()
                .filter(job -> isQuickFailure(job.record()))
                .flatMap(job -> job.record().givenGpus().stream().map(gpu -> new Job.GpuKey(job.node(), gpu)))
                .distinct()
                .flatMap(gpu -> of(gpu, started, loop, checks).stream())
                .toList();
    }

    /** {@code jobs} are those of one sweep or loop, in the order of their starts. {@code checks} have succeeded in the foreground. */
    private static Optional<GpuPause> of(
            Job.GpuKey gpu, List<JobPart> jobs, @Nullable JobLoop loop, List<JobPart> checks) {
        Predicate<JobPart> isHere =
                job -> job.node().equals(gpu.node()) && job.record().givenGpus().contains(gpu.gpu());
        JobLabels labels = jobs.getFirst().record().labels();
        Instant checked = checks.stream()
                .filter(isHere)
                .map(JobPart::record)
                .filter(job -> job.labels().user().equals(labels.user()))
                .map(JobRecord::begin)
                .max(Comparator.naturalOrder())
                .orElse(Instant.MIN);
        List<JobPart> streak = jobs.reversed().stream()
                .filter(job -> isHere.test(job) && !isIn(job, JobState.STOPPED))
                .takeWhile(job ->
                        isQuickFailure(job.record()) && job.record().begin().isAfter(checked))
                .toList();
        List<JobPart> failures = loop == null ? streak : JobLoop.evidence(streak);
        if (failures.size() < FAILURES
                || !isGpuAtFault(
                        failures.subList(0, FAILURES).reversed(),
                        jobs.stream().filter(isHere.negate()).toList())) {
            return Optional.empty();
        }
        JobPart last = streak.getFirst();
        return Optional.of(new GpuPause(
                last.node(),
                last.host(),
                gpu.gpu(),
                labels.user(),
                last.record().labels().sweep(),
                loop,
                streak.getLast().record().number(),
                result(last).time().plus(LENGTH)));
    }

    /** If only other nodes run the same sweep well, the whole node may be at fault. Its other GPUs then prove nothing by failing too. */
    private static boolean isGpuAtFault(List<JobPart> failures, List<JobPart> others) {
        JobPart first = failures.getFirst();
        List<JobPart> healthy =
                others.stream().filter(job -> didWell(job, failures)).toList();
        boolean isNodeSuspect = healthy.stream().noneMatch(job -> job.node().equals(first.node()));
        // Three different errors come from the jobs' arguments.
        boolean isRepeated = IntStream.range(0, FAILURES)
                .anyMatch(index -> isAlike(failures.get(index), failures.get((index + 1) % FAILURES)));
        return isRepeated
                && !healthy.isEmpty()
                && others.stream()
                        .filter(job -> isQuickFailure(job.record())
                                && !result(job).time().isBefore(first.record().begin()))
                        .filter(job -> !isNodeSuspect || !job.node().equals(first.node()))
                        .noneMatch(job -> failures.stream().anyMatch(failure -> isAlike(job, failure)));
    }

    /** Whether it has succeeded since the failures began, or has outlasted the last two of them. */
    private static boolean didWell(JobPart job, List<JobPart> failures) {
        JobResult result = job.record().result();
        if (isIn(job, JobState.FINISHED)
                && result(job).isKnown()
                && !result(job).time().isBefore(failures.getFirst().record().begin())) {
            return true;
        }
        return !job.record().begin().isAfter(failures.get(1).record().begin())
                && (result == null
                        || result.time().isAfter(result(failures.getLast()).time()));
    }

    private static boolean isAlike(JobPart one, JobPart other) {
        return Objects.equals(result(one).exit(), result(other).exit())
                && one.record().failure().equals(other.record().failure());
    }

    private static boolean isIn(JobPart job, JobState state) {
        return job.record().isOver() && result(job).state() == state;
    }

    private static JobResult result(JobPart job) {
        return Objects.requireNonNull(job.record().result());
    }
}
