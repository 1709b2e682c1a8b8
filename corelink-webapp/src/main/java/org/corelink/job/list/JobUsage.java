package org.corelink.job.list;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.corelink.cluster.Cell;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Quantity;
import org.corelink.gossip.NodeId;
import org.corelink.job.cluster.Job;
import org.corelink.node.gpu.Unit;
import org.corelink.node.usage.GpuWait;
import org.corelink.node.usage.GpuWait.Cause;
import org.corelink.node.usage.JobLoad;
import org.corelink.shared.JsonFields;
import org.jspecify.annotations.Nullable;

/** A job's CPU, RAM and I/O on all its nodes, and why its GPUs are waiting. A total is unknown if one of its parts is. */
public final class JobUsage {
    /** For jobs that aren't running. */
    public static final JobUsage UNKNOWN = new JobUsage(List.of(), null);

    private static final long MIB_PER_GIB = 1_024;

    private final List<JobLoad> parts;
    private final @Nullable JobDiagnosis diagnosis;

    private JobUsage(List<JobLoad> parts, @Nullable JobDiagnosis diagnosis) {
        this.parts = parts;
        this.diagnosis = diagnosis;
    }

    /** What the job's nodes have published. */
    public static JobUsage of(ClusterView view, Job job) {
        List<JobLoad> parts = new ArrayList<>();
        List<JobDiagnosis> diagnoses = new ArrayList<>();
        boolean isComplete = true;
        for (NodeId id :
                job.gpus().stream().map(gpu -> gpu.key().node()).distinct().toList()) {
            List<JobLoad> loads = view.node(id)
                    .filter(NodeView::isAlive)
                    .map(node -> loads(node, job))
                    .orElse(List.of());
            isComplete &= !loads.isEmpty();
            parts.addAll(loads);
            for (JobLoad load : loads) {
                GpuWait wait = load.gpuWait();
                if (wait != null && !job.isSuspended() && !job.options().isShared()) {
                    diagnoses.add(new JobDiagnosis(job, id, wait));
                }
            }
        }
        return new JobUsage(isComplete ? parts : List.of(), choose(diagnoses).orElse(null));
    }

    private static List<JobLoad> loads(NodeView node, Job job) {
        List<Long> pids = job.pids(node.id());
        return JobLoad.of(node.state()).stream()
                .filter(load -> pids.contains(load.launcher()) || pids.contains(load.worker()))
                .toList();
    }

    /** The node with a cause and the lowest utilization. If nodes found different causes, none of them dominates. */
    private static Optional<JobDiagnosis> choose(List<JobDiagnosis> diagnoses) {
        long causes = diagnoses.stream()
                .map(each -> each.facts().cause())
                .filter(cause -> cause != Cause.NONE)
                .distinct()
                .count();
        return diagnoses.stream()
                .min(Comparator.comparing((JobDiagnosis each) -> each.facts().cause() == Cause.NONE)
                        .thenComparingInt(each -> each.facts().utilizationPercent()))
                .map(chosen -> causes > 1 ? chosen.withoutCause() : chosen);
    }

    public @Nullable Double cpuCores() {
        Double cores = sum(JobLoad::cpuCores);
        return cores == null ? null : (Double) (Math.round(cores * 100) / 100.0);
    }

    public @Nullable Long ramBytes() {
        return inBaseUnits(JobLoad::memoryMiB, Unit.MEMORY);
    }

    /** {@code "3.9 cores"}. */
    public Cell cpu() {
        Double cores = cpuCores();
        return cores == null ? Cell.UNKNOWN : Cell.of(Quantity.tenths(cores) + " cores");
    }

    /** {@code "12.4 GB"}, {@code "310 MB"}. */
    public Cell ram() {
        Double mib = sum(JobLoad::memoryMiB);
        return mib == null ? Cell.UNKNOWN : Cell.of(memory(Math.round(mib)));
    }

    public static String memory(long mib) {
        return mib < MIB_PER_GIB ? mib + " MB" : Quantity.gib(mib) + " GB";
    }

    /** {@code "120 MB/s read, 2.0 MB/s write"}. */
    public Cell io() {
        Double read = sum(JobLoad::readKbPerSecond);
        Double write = sum(JobLoad::writeKbPerSecond);
        return read == null || write == null
                ? Cell.UNKNOWN
                : Cell.of(Quantity.rate(read) + " read, " + Quantity.rate(write) + " write");
    }

    /** The share of the time that the job waits for a CPU, on the node where it is highest. */
    public Cell cpuWait() {
        return Quantity.percent(max(JobLoad::cpuWaitPercent));
    }

    /** The share of the time that the job is blocked on I/O, on the node where it is highest. */
    public Cell ioWait() {
        return Quantity.percent(max(JobLoad::ioWaitPercent));
    }

    /** Why its GPUs are waiting; empty unless their utilization has been low for some time. */
    public String diagnosis() {
        return diagnosis == null ? "" : diagnosis.text();
    }

    /** Whether {@link #diagnosis} names a cause. */
    public boolean hasCause() {
        return diagnosis != null && diagnosis.facts().cause() != Cause.NONE;
    }

    /** Adds the fields {@code resources} and {@code diagnosis} to a job's object, if they are known. */
    public void write(JsonFields json) {
        if (!parts.isEmpty()) {
            json.object(
                    "resources",
                    fields -> fields.number("cpuCores", cpuCores())
                            .number("cpuWaitPercent", max(JobLoad::cpuWaitPercent))
                            .number("memoryBytes", ramBytes())
                            .number("readBytesPerSecond", inBaseUnits(JobLoad::readKbPerSecond, Unit.THROUGHPUT))
                            .number("writeBytesPerSecond", inBaseUnits(JobLoad::writeKbPerSecond, Unit.THROUGHPUT))
                            .number("ioWaitPercent", max(JobLoad::ioWaitPercent))
                            .number("processes", sum(JobLoad::processes)));
        }
        if (diagnosis != null) {
            json.object("diagnosis", diagnosis::write);
        }
    }

    private @Nullable Long inBaseUnits(Function<JobLoad, @Nullable Number> value, Unit unit) {
        Double sum = sum(value);
        return sum == null ? null : (Long) unit.toJson(Math.round(sum));
    }

    private @Nullable Double sum(Function<JobLoad, @Nullable Number> value) {
        List<Number> known = known(value);
        return known.isEmpty()
                ? null
                : (Double) known.stream().mapToDouble(Number::doubleValue).sum();
    }

    private @Nullable Integer max(Function<JobLoad, @Nullable Number> value) {
        return known(value).stream().map(Number::intValue).reduce(Math::max).orElse(null);
    }

    /** The value of each part; empty if one is unknown. */
    private List<Number> known(Function<JobLoad, @Nullable Number> value) {
        List<Number> known = parts.stream().map(value).filter(Objects::nonNull).toList();
        return known.size() == parts.size() ? known : List.of();
    }
}
