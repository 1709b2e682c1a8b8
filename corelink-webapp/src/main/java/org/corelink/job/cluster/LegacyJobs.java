package org.corelink.job.cluster;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.NodeView;
import org.corelink.gossip.NodeId;
import org.corelink.job.Exit;
import org.corelink.job.JobLabels;
import org.corelink.job.JobOptions;
import org.corelink.job.JobRecord;
import org.corelink.job.JobRecord.GpuUse;
import org.corelink.job.JobRecord.Processes;
import org.corelink.job.JobRecord.WorkerExit;
import org.corelink.job.JobResult;
import org.corelink.job.JobState;
import org.corelink.job.JobSummary;
import org.corelink.job.LauncherReport;
import org.corelink.job.LauncherSection;
import org.corelink.job.NodeJobs;
import org.corelink.job.WorkerActivity;
import org.corelink.job.cluster.Job.GpuKey;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.owner.Pods;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.usage.FailedProcess;
import org.jspecify.annotations.Nullable;

/**
 * Makes records for a node that publishes none: one of a release up to e696ff59, or one of {@link SimulatedRecords}. All it has are samples of the GPU processes,
 * the {@link LauncherSection}, and recent failures. One thread.
 */
final class LegacyJobs {
    /** A node publishes a launcher a moment after its workers, or never if it has too many. */
    private static final Duration LAUNCHER_TIMEOUT = Duration.ofMinutes(1);

    /** This node learns of an exit up to this much later. */
    private static final Duration LAG = Duration.ofMinutes(1);

    private final NodeId id;
    private final NodeJobs records;

    /** The launcher of each record that has one, by its ID. */
    private final Map<String, LauncherReport> launchers = new HashMap<>();

    /** Since when each process has been waiting for its launcher. */
    private final Map<Long, Instant> pending = new HashMap<>();

    private record Worker(
            int gpu,
            long pid,
            JobLabels labels,
            Instant start,
            @Nullable LauncherReport launcher) {}

    LegacyJobs(NodeId id, NodeJobs records) {
        this.id = id;
        this.records = records;
    }

    /** Applies the state of a node that is online, and whose values have all arrived. */
    void update(NodeView node, Instant now) {
        List<LauncherReport> published = LauncherSection.of(node);
        List<JobRecord> jobs = new ArrayList<>(records.select(job -> job.number() == 0 && canChange(job, now)));
        Map<String, List<Worker>> workers = new HashMap<>();
        List<Worker> all = workers(node.state(), published, now);
        pending.keySet().retainAll(all.stream().map(Worker::pid).toList());
        for (Worker worker : all) {
            JobRecord job = jobs.stream()
                    .filter(each -> continuesIn(each, worker))
                    .findFirst()
                    .orElse(null);
            if (job == null
                    && worker.launcher == null
                    && LauncherSection.isPublishedBy(node)
                    && pending.computeIfAbsent(worker.pid, _ -> now).isAfter(now.minus(LAUNCHER_TIMEOUT))) {
                continue;
            }
            if (job == null) {
                job = new JobRecord(
                        0,
                        worker.labels,
                        worker.start,
                        worker.start,
                        List.of(),
                        Processes.NONE,
                        null,
                        JobSummary.UNKNOWN,
                        null);
                jobs.add(job);
            }
            workers.computeIfAbsent(job.labels().formerId(), _ -> new ArrayList<>())
                    .add(worker);
            if (worker.launcher != null) {
                launchers.put(job.labels().formerId(), worker.launcher);
            }
        }
        launchers
                .keySet()
                .retainAll(jobs.stream().map(job -> job.labels().formerId()).toList());
        jobs.forEach(job -> records.put(next(
                job,
                workers.getOrDefault(job.labels().formerId(), List.of()),
                node.state(),
                launcher(job, published),
                now)));
    }

    /** A failure can be reported some time after the process is gone. */
    private static boolean canChange(JobRecord job, Instant now) {
        JobResult result = job.result();
        return result == null || (!result.isKnown() && result.noticed().isAfter(now.minus(JobResult.REACTION)));
    }

    /** Processes whose user, name or start is unknown belong to no job. */
    private List<Worker> workers(NodeState node, List<LauncherReport> published, Instant now) {
        List<Worker> workers = new ArrayList<>();
        for (Gpu gpu : node.gpus()) {
            gpu.reading().jobs().forEach(process -> {
                GpuProcess.Owner owner = process.owner();
                Long seconds = node.runningSeconds(process);
                if (owner.user() != null && owner.program() != null && seconds != null) {

                    LauncherReport launcher = published.stream()
                            .filter(each -> each.workers().contains(process.pid()))
                            .findFirst()
                            .orElse(null);
                    workers.add(new Worker(
                            gpu.index(),
                            process.pid(),
                            labels(node, gpu.index(), process),
                            now.minusSeconds(seconds),
                            launcher));
                }
            });
        }
        return workers.stream().sorted(Comparator.comparing(Worker::start)).toList();
    }

    private JobLabels labels(NodeState node, int gpu, GpuProcess process) {
        GpuProcess.Owner owner = process.owner();
        String user = Objects.requireNonNull(owner.user());
        String program = Objects.requireNonNull(owner.program());
        String slurmJob = node.host().reservations().on(gpu).stream()
                .filter(each -> each.isOfSlurm() && each.user().equals(user))
                .map(Reservation::jobId)
                .findFirst()
                .orElse("");
        // The ID that the node itself gives the job.
        Object[] identity = {new GpuKey(id, gpu), Map.of(process.pid(), Objects.requireNonNull(owner.startMinutes()))};
        UUID hash = UUID.nameUUIDFromBytes(Arrays.toString(identity).getBytes(StandardCharsets.UTF_8));
        return new JobLabels(
                JobLabels.Starter.OTHER,
                Pods.account(user),
                owner.isGuess(),
                program,
                program,
                slurmJob,
                owner.run(),
                0,
                Long.toUnsignedString(hash.getLeastSignificantBits(), Character.MAX_RADIX),
                null,
                JobOptions.NONE);
    }

    /** A launcher or a process proves it. Without launchers, a job that looks the same does. */
    private boolean continuesIn(JobRecord job, Worker worker) {
        JobLabels labels = job.labels();
        LauncherReport known = launchers.get(labels.formerId());
        if (known != null && worker.launcher != null) {
            return known.isSameLauncher(worker.launcher);
        }
        boolean isNear = Duration.between(job.begin(), worker.start).abs().compareTo(JobGrouping.TOGETHER) <= 0;
        boolean hasProcess = job.gpus().stream()
                .anyMatch(gpu -> gpu.index() == worker.gpu && gpu.pids().contains(worker.pid));
        return labels.formerId().equals(worker.labels.formerId())
                || (hasProcess && labels.user().equals(worker.labels.user()))
                || (known == null
                        && !job.isOver()
                        && labels.user().equals(worker.labels.user())
                        && Objects.equals(labels.group(), worker.labels.group())
                        && (labels.group() != null || (labels.program().equals(worker.labels.program()) && isNear)));
    }

    /** The job's launcher as the node reports it now; null if it doesn't. After a restart of this server, only the process ID is known. */
    private @Nullable LauncherReport launcher(JobRecord job, List<LauncherReport> published) {
        LauncherReport known = launchers.get(job.labels().formerId());
        return published.stream()
                .filter(each -> known == null
                        ? job.processes().launchers().contains(each.pid())
                                || job.gpus().stream()
                                        .anyMatch(gpu -> gpu.pids().contains(each.pid()))
                        : known.isSameLauncher(each))
                .findFirst()
                .orElse(null);
    }

    private static JobRecord next(
            JobRecord job, List<Worker> workers, NodeState node, @Nullable LauncherReport launcher, Instant now) {
        Instant boot = now.minusSeconds(Objects.requireNonNullElse(node.uptimeSeconds(), 0L));
        List<GpuUse> gpus = gpus(job, workers, node, launcher, now);
        List<WorkerExit> exits = new ArrayList<>(job.processes().exits());
        exits(job, gpus, node, launcher, boot)
                .filter(exit -> exits.stream().noneMatch(known -> isSame(known, exit)))
                .limit(LauncherSection.MAX_FAILURES)
                .toList()
                .forEach(exits::add);
        exits.subList(0, Math.max(0, exits.size() - LauncherSection.MAX_FAILURES))
                .clear();
        List<Long> above = launcher == null
                ? List.of()
                : launcher.pids()
                        .filter(pid -> !launcher.workers().contains(pid))
                        .toList();
        JobLabels labels = workers.isEmpty() ? job.labels() : relabeled(job.labels(), workers.getFirst().labels);
        JobRecord open = new JobRecord(
                0,
                labels,
                job.submitted(),
                job.start(),
                gpus,
                new Processes(above, launcher == null ? job.processes().restarts() : launcher.restarts(), exits, false),
                null,
                JobSummary.UNKNOWN,
                null);
        Exit exit = launcher == null ? null : launcher.result();
        Instant noticed = job.result() == null ? now : job.result().noticed();
        if (exit != null) {
            return open.ended(JobResult.of(
                    exit,
                    job.result() == null
                            ? boot.plusSeconds(exit.uptimeSeconds())
                            : job.result().time(),
                    noticed));
        }
        if (launcher != null || gpus.stream().anyMatch(GpuUse::hasProcesses)) {
            return open;
        }
        Instant end = gpus.stream()
                .map(GpuUse::left)
                .filter(Objects::nonNull)
                .max(Comparator.naturalOrder())
                .orElse(noticed);
        // Without a launcher, a failed worker is all there is to go by.
        return open.ended(exits.stream()
                .filter(failure -> failure.time().isAfter(end.minus(JobResult.REACTION)))
                .findFirst()
                .map(failure -> JobResult.of(new Exit(JobState.FAILED, failure.reason(), 0), end, noticed))
                .orElse(JobResult.unknown(end, noticed)));
    }

    /** A node can leave out the IDs of Slurm jobs for a moment. */
    private static JobLabels relabeled(JobLabels before, JobLabels now) {
        return before.withUser(now.user(), now.isUserGuessed())
                .withName(now.name())
                .withWorker(now.program(), now.group())
                .withSlurmJob(now.slurmJob().isEmpty() ? before.slurmJob() : now.slurmJob());
    }

    private static List<GpuUse> gpus(
            JobRecord job, List<Worker> workers, NodeState node, @Nullable LauncherReport launcher, Instant now) {
        SortedMap<Integer, GpuUse> gpus = new TreeMap<>();
        job.gpus().forEach(gpu -> gpus.put(gpu.index(), isGone(gpu, node) ? gpu.leftAt(now) : gpu));
        workers.stream()
                .collect(Collectors.groupingBy(Worker::gpu, Collectors.mapping(Worker::pid, Collectors.toList())))
                .forEach((index, pids) -> gpus.put(
                        index,
                        new GpuUse(
                                index,
                                pids,
                                launcher != null && launcher.asleep().containsAll(pids)
                                        ? WorkerActivity.ASLEEP
                                        : WorkerActivity.UNKNOWN,
                                null)));
        return List.copyOf(gpus.values());
    }

    /** Whether the node knows the processes of the GPU, and the job's aren't among them. */
    private static boolean isGone(GpuUse use, NodeState node) {
        return node.gpus().stream()
                .filter(gpu -> gpu.index() == use.index())
                .map(gpu -> gpu.reading().processes())
                .anyMatch(processes -> processes != null
                        && processes.stream()
                                .noneMatch(process -> use.pids().contains(process.pid())
                                        && !Objects.equals(
                                                process.owner().program(), GpuProcess.Owner.ENDED.program())));
    }

    private static Stream<WorkerExit> exits(
            JobRecord job, List<GpuUse> gpus, NodeState node, @Nullable LauncherReport launcher, Instant boot) {
        if (launcher != null) {
            return launcher.failures().stream()
                    .map(each -> new WorkerExit(each.gpu(), each.reason(), boot.plusSeconds(each.uptimeSeconds())));
        }
        // Older nodes also report signals that stop a process on purpose.
        return node.host().failures().stream()
                .filter(failed -> failed.user().equals(job.labels().user())
                        && failed.program().equals(job.labels().program())
                        && FailedProcess.isFailure(failed.reason()))
                .flatMap(failed -> gpus.stream()
                        .filter(gpu -> failed.gpus().contains(gpu.index())
                                && gpu.left() != null
                                && boot.plusSeconds(failed.endSeconds())
                                        .isAfter(gpu.left().minus(LAG)))
                        .limit(1)
                        .map(gpu ->
                                new WorkerExit(gpu.index(), failed.reason(), boot.plusSeconds(failed.endSeconds()))));
    }

    /** The time of a node's boot is an estimate that varies. */
    private static boolean isSame(WorkerExit one, WorkerExit other) {
        return one.gpu() == other.gpu()
                && one.reason().equals(other.reason())
                && Duration.between(one.time(), other.time()).abs().compareTo(LAG) < 0;
    }
}
