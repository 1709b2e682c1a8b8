package org.corelink.job.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.corelink.cluster.NodeView;
import org.corelink.gossip.NodeId;
import org.corelink.job.JobLabels;
import org.corelink.job.JobRecord;
import org.corelink.job.JobRecord.GpuUse;
import org.corelink.job.JobResult;
import org.corelink.job.cluster.Job.GpuKey;
import org.corelink.job.cluster.Job.JobGpu;
import org.corelink.node.gpu.FreeGpu;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuReading;
import org.jspecify.annotations.Nullable;

/**
 * Groups records into jobs. A user's records belong together if they ran at the same time, and share a Slurm job or a rendezvous. CoreLink
 * 0.02.0 publishes neither, so its records do if they have the same name and started together.
 */
final class JobGrouping {
    /** Nodes of earlier releases report starts to the minute. */
    static final Duration TOGETHER = Duration.ofMinutes(2);

    private static final Duration EXIT_LAG = Duration.ofSeconds(10);

    private static final Comparator<JobPart> ORDER = Comparator.comparing(
                    (JobPart part) -> part.record().begin())
            .thenComparing(JobPart::node)
            .thenComparingLong(part -> part.record().number());

    private JobGrouping() {}

    /** What the records of a job have in common; null for a job on its own. */
    static @Nullable Object key(JobRecord record) {
        JobLabels labels = record.labels();
        if (labels.isSlurmJob()) {
            return List.of(labels.user(), labels.slurmJob());
        }
        if (labels.group() != null && !labels.options().isShared()) {
            return List.of(labels.user(), labels.group());
        }
        return labels.formerId().isEmpty() ? null : List.of(labels.user(), labels.program(), labels.slurmJob());
    }

    static List<List<JobPart>> group(List<JobPart> parts) {
        List<List<JobPart>> groups = new ArrayList<>();
        Map<Object, List<JobPart>> latest = new HashMap<>();
        for (JobPart part : parts.stream().sorted(ORDER).toList()) {
            Object key = key(part.record());
            List<JobPart> group = key == null ? null : latest.get(key);
            if (group == null || !belongs(part, group)) {
                group = new ArrayList<>(1);
                groups.add(group);
                latest.put(key, group);
            }
            group.add(part);
        }
        return groups;
    }

    /** The next job of a sweep has the same rendezvous, but starts after one of this job's parts has ended. */
    private static boolean belongs(JobPart part, List<JobPart> group) {
        JobRecord record = part.record();
        JobLabels labels = record.labels();
        if (labels.group() == null
                && labels.slurmJob().isEmpty()
                && record.begin().isAfter(group.getFirst().record().begin().plus(TOGETHER))) {
            return false;
        }
        return group.stream().allMatch(other -> {
            JobResult result = other.record().result();
            // An exit is noticed a moment late, when the next job may have started on that node.
            Duration lag =
                    !other.node().equals(part.node()) ? Duration.ZERO : record.number() == 0 ? TOGETHER : EXIT_LAG;
            // Slurm gives all nodes the same start, and a job can end within that second.
            return result == null
                    || result.time().isAfter(record.begin().plus(lag))
                    || (!labels.slurmJob().isEmpty() && other.record().begin().equals(record.begin()));
        });
    }

    /** A job that is over, with all GPUs that it had. */
    static Job past(List<JobPart> parts) {
        return new Job(
                parts,
                parts.stream()
                        .flatMap(part -> part.record().gpus().stream()
                                .map(gpu ->
                                        JobGpu.unmeasured(new GpuKey(part.node(), gpu.index()), part.host(), Set.of())))
                        .distinct()
                        .toList());
    }

    /** A job with the GPUs that it has now and their latest samples. Between two restarts of its workers, it keeps all. */
    static Job present(List<JobPart> parts, Map<NodeId, NodeView> nodes) {
        Map<GpuKey, List<GpuUse>> uses = new LinkedHashMap<>();
        parts.stream()
                .filter(part -> !part.record().isOver())
                .forEach(part -> part.record().gpus().stream()
                        .filter(gpu -> gpu.left() == null)
                        .forEach(gpu -> uses.computeIfAbsent(
                                        new GpuKey(part.node(), gpu.index()), _ -> new ArrayList<>())
                                .add(gpu)));
        Job past = past(parts);
        return uses.isEmpty()
                ? past
                : new Job(
                        parts,
                        past.gpus().stream()
                                .filter(gpu -> uses.containsKey(gpu.key()))
                                .map(gpu -> measured(
                                        gpu,
                                        Objects.requireNonNull(uses.get(gpu.key())),
                                        nodes.get(gpu.key().node())))
                                .toList());
    }

    private static JobGpu measured(JobGpu gpu, List<GpuUse> uses, @Nullable NodeView node) {
        Set<Long> pids = uses.stream().flatMap(use -> use.pids().stream()).collect(Collectors.toSet());
        GpuReading reading = node == null || !node.isAlive()
                ? null
                : node.state().gpus().stream()
                        .filter(each -> each.index() == gpu.key().gpu())
                        .map(Gpu::reading)
                        .findFirst()
                        .orElse(null);
        if (reading == null) {
            return JobGpu.unmeasured(gpu.key(), gpu.host(), pids);
        }
        Set<Long> groups = reading.jobs()
                .filter(each -> pids.contains(each.pid()))
                .map(each -> each.owner().run())
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
        // A record lists only the first few processes of a GPU.
        List<GpuProcess> own = reading.jobs()
                .filter(each -> pids.contains(each.pid())
                        || groups.contains(each.owner().run()))
                .toList();
        boolean isMemoryKnown = reading.processes() != null
                && own.size() >= pids.size()
                // The driver's process IDs can be those of another namespace.
                && (!own.isEmpty() || Objects.requireNonNullElse(reading.memoryUsedMiB(), 0) < FreeGpu.OVERHEAD_MIB)
                && own.stream().allMatch(each -> each.memoryMiB() != null);
        return new JobGpu(
                gpu.key(),
                gpu.host(),
                reading.utilizationPercent(),
                reading.powerWatts(),
                reading.powerLimitWatts(),
                reading.value(GpuMetric.MEMORY_UTILIZATION),
                isMemoryKnown
                        ? (Integer) own.stream()
                                .mapToInt(each -> Objects.requireNonNull(each.memoryMiB()))
                                .sum()
                        : null,
                pids,
                reading.processes() == null || reading.jobs().count() > own.size(),
                uses.stream()
                        .map(GpuUse::activity)
                        .min(Comparator.naturalOrder())
                        .orElseThrow());
    }
}
