package org.corelink.feature.job;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.exec.Pods;
import org.corelink.feature.job.Job.GpuKey;
import org.corelink.feature.job.Job.JobGpu;
import org.corelink.gpu.Gpu;
import org.corelink.gpu.GpuMetric;
import org.corelink.gpu.GpuProcess;
import org.corelink.node.reservation.Reservation;
import org.jspecify.annotations.Nullable;

/**
 * Groups the GPU processes of a cluster into jobs. A user's processes belong together if they share a launcher or a number. Without a
 * number, as on CoreLink 0.02.0, processes with the same name do if they are in the same Slurm job or started within two minutes. The pods
 * of a namespace count as one user, because the pods of a job have different names.
 */
final class JobGrouping {
    /** A forest over the keys that processes share. Keys with the same root are one job. */
    private final Map<Object, Object> parents = new HashMap<>();

    /** For processes without a number: when the latest group of each name started. */
    private final Map<List<String>, Instant> groupStarts = new HashMap<>();

    private record Worker(
            String user,
            String program,
            String slurmJob,
            @Nullable Long number,
            Instant start,
            JobGpu gpu,
            @Nullable JobLauncher launcher) {}

    private JobGrouping() {}

    /** Processes whose user, name or start is unknown belong to no job, and a node only counts once all its values have arrived. */
    static List<Job> jobs(ClusterView view, Instant now) {
        List<Worker> workers = view.nodes().stream()
                .filter(JobGrouping::isComplete)
                .flatMap(node -> workers(node, now))
                .sorted(Comparator.comparing(Worker::start))
                .toList();
        JobGrouping grouping = new JobGrouping();
        List<Object> keys = workers.stream().map(grouping::link).toList();
        Map<Object, List<Worker>> groups = new LinkedHashMap<>();
        for (int i = 0; i < workers.size(); i++) {
            groups.computeIfAbsent(grouping.root(keys.get(i)), _ -> new ArrayList<>())
                    .add(workers.get(i));
        }
        return groups.values().stream()
                .map(JobGrouping::job)
                .sorted(Comparator.comparing(Job::user)
                        .thenComparing(Job::program)
                        .thenComparing(Job::jobId))
                .toList();
    }

    static boolean isComplete(NodeView node) {
        return node.isAlive() && !node.state().host().isPartial();
    }

    private Object link(Worker worker) {
        Object key = worker.number == null ? keyByName(worker) : List.of(worker.user, worker.number);
        if (worker.launcher != null) {
            Object one = root(key);
            Object other = root(List.of(
                    worker.user,
                    worker.launcher.node(),
                    worker.launcher.report().pid()));
            if (!one.equals(other)) {
                parents.put(other, one);
            }
        }
        return key;
    }

    private Object keyByName(Worker worker) {
        List<String> name = List.of(worker.user, worker.program, worker.slurmJob);
        Instant start = groupStarts.merge(
                name,
                worker.start,
                (first, next) -> worker.slurmJob.isEmpty() && next.isAfter(first.plus(Job.TOGETHER)) ? next : first);
        return List.of(name, start);
    }

    private Object root(Object key) {
        Object root = key;
        while (parents.containsKey(root)) {
            root = parents.get(root);
        }
        return root;
    }

    private static Stream<Worker> workers(NodeView node, Instant now) {
        List<JobLauncher> launchers = JobLauncher.of(node, now);
        return node.state().gpus().stream()
                .flatMap(gpu -> gpu.reading().jobs().flatMap(process -> worker(node, gpu, process, launchers, now)));
    }

    private static Stream<Worker> worker(
            NodeView node, Gpu gpu, GpuProcess process, List<JobLauncher> launchers, Instant now) {
        String user = process.owner().user();
        String program = process.owner().program();
        Long seconds = node.state().runningSeconds(process);
        if (user == null || program == null || seconds == null) {
            return Stream.empty();
        }
        String slurmJob = node.state().host().reservations().on(gpu.index()).stream()
                .filter(each -> each.isOfSlurm() && each.user().equals(user))
                .map(Reservation::jobId)
                .findFirst()
                .orElse("");
        JobLauncher launcher = launchers.stream()
                .filter(each -> each.report().workers().contains(process.pid()))
                .findFirst()
                .orElse(null);
        return Stream.of(new Worker(
                Pods.account(user),
                program,
                slurmJob,
                process.owner().run(),
                now.minusSeconds(seconds),
                gpu(node, gpu, process),
                launcher));
    }

    private static JobGpu gpu(NodeView node, Gpu gpu, GpuProcess process) {
        return new JobGpu(
                new GpuKey(node.id(), gpu.index()),
                node.name(),
                gpu.reading().utilizationPercent(),
                gpu.reading().powerWatts(),
                gpu.reading().powerLimitWatts(),
                gpu.reading().values().get(GpuMetric.MEMORY_UTILIZATION),
                process.memoryMiB(),
                Map.of(process.pid(), Objects.requireNonNull(process.owner().startMinutes())),
                gpu.reading().jobs().anyMatch(other -> !isRelated(process.owner(), other.owner())),
                process.owner().isGuess());
    }

    private static boolean isRelated(GpuProcess.Owner one, GpuProcess.Owner other) {
        return Objects.equals(one.user(), other.user())
                && (Objects.equals(one.program(), other.program())
                        || (one.run() != null && one.run().equals(other.run())));
    }

    private static Job job(List<Worker> workers) {
        Worker first = workers.getFirst();
        return new Job(
                first.user,
                first.program,
                first.slurmJob,
                first.number,
                first.start,
                workers.stream().map(Worker::gpu).toList(),
                workers.stream()
                        .map(Worker::launcher)
                        .filter(Objects::nonNull)
                        .distinct()
                        .toList(),
                Job.idOf(first.gpu.key(), first.gpu.starts()));
    }
}
