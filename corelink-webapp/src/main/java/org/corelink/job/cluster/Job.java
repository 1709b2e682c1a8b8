package org.corelink.job.cluster;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.corelink.cluster.Quantity;
import org.corelink.gossip.NodeId;
import org.corelink.job.JobLabels;
import org.corelink.job.JobOptions;
import org.corelink.job.JobRecord;
import org.corelink.job.JobSummary;
import org.corelink.job.WaitReason;
import org.corelink.job.WorkerActivity;
import org.corelink.node.JobTitle;
import org.corelink.node.LegacyText;
import org.jspecify.annotations.Nullable;

/**
 * A job of the cluster: one record, or several that share a rendezvous.
 *
 * @param parts never empty; the first to start comes first, and names the job
 * @param gpus by node and index
 */
public record Job(List<JobPart> parts, List<JobGpu> gpus) {
    public Job {
        parts = List.copyOf(parts);
        gpus = gpus.stream()
                .sorted(Comparator.comparing(JobGpu::host)
                        .thenComparingInt(gpu -> gpu.key().gpu()))
                .toList();
    }

    public record GpuKey(NodeId node, int gpu) {}

    /**
     * A GPU of a job. Null is unknown.
     *
     * @param host name of the node
     * @param utilization percent
     * @param memoryUtilization percent of the time in which its memory is used
     * @param memoryMiB what the job's own processes hold
     * @param processes the job's processes on it
     * @param isShared whether other jobs may compute on it, so that its load says nothing about this one
     */
    public record JobGpu(
            GpuKey key,
            String host,
            @Nullable Integer utilization,
            @Nullable Integer watts,
            @Nullable Integer powerLimit,
            @Nullable Integer memoryUtilization,
            @Nullable Integer memoryMiB,
            Set<Long> processes,
            boolean isShared,
            WorkerActivity activity) {
        public JobGpu {
            processes = Set.copyOf(processes);
        }

        /** A GPU without a current sample. */
        public static JobGpu unmeasured(GpuKey key, String host, Set<Long> processes) {
            return new JobGpu(key, host, null, null, null, null, null, processes, false, WorkerActivity.UNKNOWN);
        }
    }

    private JobLabels labels() {
        return parts.getFirst().record().labels();
    }

    public String id() {
        return parts.getFirst().id();
    }

    public String shortId() {
        return parts.getFirst().shortId();
    }

    /** Whether this is its ID or its short ID, or that of one of its parts. */
    public boolean hasId(String id) {
        return parts.stream().anyMatch(part -> part.hasId(id));
    }

    /** Null unless it has a job file. */
    public JobLabels.@Nullable Stored stored() {
        return labels().stored();
    }

    /** See {@link JobLabels#sweep}. */
    public String sweep() {
        return labels().sweep();
    }

    public JobOptions options() {
        return labels().options();
    }

    /** When its time limit ends it; empty without one, or unless it is running. */
    public Optional<Instant> deadline() {
        return Optional.ofNullable(options().timeLimit())
                .filter(_ -> hasStarted() && !parts.getFirst().record().isOver())
                .map(start()::plus);
    }

    public String user() {
        return labels().user();
    }

    /** Whether one of its processes can belong to somebody else than {@link #user}. */
    public boolean isUserGuessed() {
        return records().anyMatch(record -> record.labels().isUserGuessed());
    }

    public String name() {
        return labels().name();
    }

    /** {@code "lr-1e-3 (ws2/17)"}. */
    public String title() {
        return JobTitle.withId(name(), shortId());
    }

    public boolean isSimulated() {
        return parts.stream().anyMatch(JobPart::isSimulated);
    }

    /** See {@link JobLabels#program}. */
    public String program() {
        return labels().program().isEmpty() ? name() : labels().program();
    }

    /** Of its Slurm job; empty for none. */
    public String jobId() {
        return labels().slurmJob();
    }

    /** Its Slurm job as URLs and the API name it: {@code "job 1240"}; empty for none. */
    public String slurmLabel() {
        return jobId().isEmpty() ? "" : LegacyText.slurmPurpose(jobId());
    }

    /** See {@link JobLabels#group}. */
    public @Nullable Long number() {
        return labels().group();
    }

    public Instant submitted() {
        return parts.getFirst().record().submitted();
    }

    /** When it started, or was queued if it never did. */
    public Instant start() {
        return parts.getFirst().record().begin();
    }

    public boolean hasStarted() {
        return parts.getFirst().record().start() != null;
    }

    /** Whether it went through the queue of CoreLink or Slurm, so that its waiting time is known. */
    public boolean wasQueued() {
        return labels().starter() != JobLabels.Starter.OTHER;
    }

    /** Whether it was started with {@code corelink run -d}. */
    public boolean isDetached() {
        return labels().starter() == JobLabels.Starter.DETACHED;
    }

    /** How many GPUs it has, had or needs. */
    public int gpuCount() {
        return hasStarted() && !gpus.isEmpty() ? gpus.size() : labels().requestedGpus();
    }

    Stream<JobRecord> records() {
        return parts.stream().map(JobPart::record);
    }

    /** Whether all its processes are suspended. */
    public boolean isSuspended() {
        return records().anyMatch(record -> !record.isOver())
                && records()
                        .allMatch(
                                record -> record.isOver() || record.processes().isSuspended());
    }

    /** Unknown until it is over. */
    public JobSummary summary() {
        return JobSummary.total(records().map(JobRecord::summary).toList());
    }

    /** Whether a URL with this name and number can mean this job. A notebook can be renamed, and a restart can change the number. */
    public boolean matches(@Nullable String otherProgram, String otherNumber) {
        Long number = number();
        return (number != null && otherNumber.equals(number.toString()))
                || (program().equals(otherProgram) && (otherNumber.isEmpty() || restarts() > 0));
    }

    /** How often its launcher has restarted the workers. */
    public int restarts() {
        return records().mapToInt(record -> record.processes().restarts()).max().orElse(0);
    }

    /** Its processes on a node in the order to kill them: launchers, helpers, workers. */
    public List<Long> pids(NodeId node) {
        List<JobRecord> there = parts.stream()
                .filter(part -> part.node().equals(node))
                .map(JobPart::record)
                .toList();
        return Stream.concat(
                        there.stream().flatMap(record -> record.processes().launchers().stream()),
                        there.stream()
                                .flatMap(record -> record.gpus().stream())
                                .flatMap(gpu -> gpu.pids().stream())
                                .sorted())
                .distinct()
                .toList();
    }

    /** Relative URL of its page. Nodes of earlier releases find the job by everything but its ID. */
    public String address() {
        return "run?user=" + encoded(user()) + "&program=" + encoded(program()) + "&since="
                + encoded(Quantity.time(start())) + (jobId().isEmpty() ? "" : "&job=" + encoded(slurmLabel()))
                + (number() == null ? "" : "&run=" + number()) + "&id=" + encoded(id());
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    public List<String> hosts() {
        return parts.stream().map(JobPart::host).distinct().sorted().toList();
    }

    /** Mean utilization of its GPUs in percent; null if unknown. */
    public @Nullable Integer utilization() {
        return mean(gpus.stream().map(JobGpu::utilization));
    }

    static @Nullable Integer mean(Stream<@Nullable Integer> values) {
        double mean = values.filter(Objects::nonNull)
                .mapToInt(Integer::intValue)
                .average()
                .orElse(-1);
        return mean < 0 ? null : (Integer) (int) Math.round(mean);
    }

    /** Empty unless it is queued on a node of 0.03.2 or later. */
    public Optional<WaitReason> waitReason() {
        return Optional.ofNullable(parts.getFirst().record().findings().waiting());
    }

    /** The short ID of the job for which the GPUs are kept that this one could start on. */
    public Optional<String> keptFor() {
        return waitReason()
                .filter(reason -> reason.keptFor() > 0)
                .map(reason -> parts.getFirst().host() + "/" + reason.keptFor());
    }

    /** Why it is queued, as a sentence. */
    public String describeWait() {
        Optional<String> keptFor = keptFor();
        if (keptFor.isPresent()) {
            return WaitReason.describeKept(keptFor.get());
        }
        String search = stored() == null ? null : stored().search();
        return waitReason()
                .map(reason -> reason.kind() == WaitReason.Kind.SEARCH && search != null && !search.isEmpty()
                        ? "Waiting for GPUs that match " + search + "."
                        : reason.describe())
                .orElse("");
    }

    public Optional<String> shareAdvice() {
        return parts.getFirst().record().shareAdvice();
    }
}
