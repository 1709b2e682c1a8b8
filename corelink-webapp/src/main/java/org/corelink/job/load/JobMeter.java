package org.corelink.job.load;

import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import org.corelink.node.linux.CgroupLimits;
import org.corelink.node.linux.ProcessTree;
import org.corelink.node.usage.GpuWait;
import org.corelink.node.usage.JobLoad;
import org.jspecify.annotations.Nullable;

/** Measures one job from sample to sample. Not thread-safe. */
final class JobMeter {
    /** Affinity masks and the cgroups with limits seldom change. */
    private static final int SAMPLES_PER_LIMITS = 6;

    private static final double BYTES_PER_MIB = 1 << 20;
    private static final double BYTES_PER_KB = 1_000;

    private final Path cgroups;
    private final JobProcesses processes;
    private final MemoryMeter memory = new MemoryMeter();
    private final SampleWindow window;
    private double sampledAt = Double.NaN;
    private int lowSamples;
    private BitSet allowed = new BitSet();
    private CgroupLimits limits = CgroupLimits.UNKNOWN;
    private CgroupLimits.Usage counters = CgroupLimits.Usage.UNKNOWN;

    /**
     * What all jobs share in one sample.
     *
     * @param now the uptime in seconds
     * @param node the node's counters now; null unless a job has low utilization
     * @param nodeBefore the same in the last sample
     * @param maxThreads how many threads each job may read
     */
    record Context(
            double now,
            double pageBytes,
            ProcessTree tree,
            @Nullable NodeSnapshot node,
            @Nullable NodeSnapshot nodeBefore,
            Neighbors neighbors,
            MemoryMeter.Budget budget,
            int maxThreads) {}

    JobMeter(Path proc, Path cgroups, double windowSeconds) {
        this.cgroups = cgroups;
        processes = new JobProcesses(proc);
        window = new SampleWindow(windowSeconds);
    }

    /** Whether the job's utilization has been low recently. Only then are its limits and the node read. */
    boolean isLow() {
        return window.isLow();
    }

    boolean isShortOfCpu() {
        return isLow() && WaitRules.isShortOfCpu(window.recent());
    }

    /** Measures the job, which consists of these processes. Null if none of them is visible. */
    @Nullable
    JobLoad sample(JobActivity job, Set<Long> pids, Context context) {
        Set<Long> onGpu = Set.copyOf(job.workers());
        double seconds = context.now() - sampledAt;
        processes.update(pids, onGpu, context.tree(), sampledAt, context.now());
        sampledAt = context.now();
        if (processes.all().isEmpty()) {
            return null;
        }
        Sample sample = new Sample()
                .set(Signal.UTILIZATION, job.utilization())
                .set(Signal.MAX_UTILIZATION, job.maxUtilization())
                .set(Signal.PCIE_BYTES, job.pcieBytesPerSecond());
        if (seconds > 0) {
            processes.addTo(sample, seconds, context.maxThreads());
            addLimits(sample, seconds, context);
            window.add(context.now(), sample);
        }
        double bytes = memory.sample(processes.all(), onGpu, context.pageBytes(), context.now(), context.budget());
        double cores = sample.get(Signal.CORES);
        double read = sample.get(Signal.READ_BYTES);
        return new JobLoad(
                job.launcher(),
                job.workers().isEmpty() ? 0 : job.workers().getFirst(),
                processes.all().size(),
                Double.isNaN(cores) ? null : (Double) cores,
                percent(sample.get(Signal.CPU_WAIT)),
                rounded(bytes / BYTES_PER_MIB),
                rounded(read / BYTES_PER_KB),
                rounded(sample.get(Signal.WRITTEN_BYTES) / BYTES_PER_KB),
                // Without access to its I/O counters, it is also unknown what a process is blocked on.
                Double.isNaN(read) ? null : percent(window.ioWait()),
                diagnose(context));
    }

    private void addLimits(Sample sample, double seconds, Context context) {
        List<ProcessMeter> feeders = processes.feeders();
        NodeSnapshot node = context.node();
        NodeSnapshot before = context.nodeBefore();
        if (!isLow() || feeders.isEmpty() || node == null || before == null) {
            lowSamples = 0;
            counters = CgroupLimits.Usage.UNKNOWN;
            return;
        }
        if (lowSamples++ % SAMPLES_PER_LIMITS == 0) {
            allowed = new BitSet();
            feeders.forEach(meter -> allowed.or(meter.process().status().allowedCpus()));
            CgroupLimits found = CgroupLimits.of(feeders.getFirst().process(), cgroups);
            counters = found.equals(limits) ? counters : CgroupLimits.Usage.UNKNOWN;
            limits = found;
        }
        node.addTo(sample, before, allowed, seconds, context.pageBytes());
        addLimitUsage(sample, seconds, context.pageBytes());
    }

    private void addLimitUsage(Sample sample, double seconds, double pageBytes) {
        CgroupLimits.Usage before = counters;
        CgroupLimits.Usage now = limits.usage();
        counters = now;
        sample.set(Signal.LIMIT_HIDDEN, limits.isHidden() ? 1 : 0);
        limits.cpu()
                .ifPresent(limit -> sample.set(Signal.QUOTA_CORES, limit.value())
                        .set(
                                Signal.THROTTLED,
                                (now.throttledPeriods() - before.throttledPeriods())
                                        / (now.periods() - before.periods())));
        limits.memory()
                .ifPresent(limit -> sample.set(Signal.LIMIT_BYTES, limit.value())
                        .set(Signal.LIMIT_USED, now.usedBytes() / limit.value())
                        .set(Signal.LIMIT_MAPPED, now.mappedBytes() / limit.value())
                        .set(
                                Signal.LIMIT_REFAULTED,
                                (now.refaultedPages() - before.refaultedPages()) * pageBytes / seconds));
    }

    private @Nullable GpuWait diagnose(Context context) {
        GpuWait found = window.diagnose();
        NodeSnapshot node = context.node();
        if (found == null || found.cause() != GpuWait.Cause.CPU_CONTENTION || node == null) {
            return found;
        }
        BitSet online = new BitSet();
        node.cpus().keySet().forEach(online::set);
        return context.neighbors().blame(found, processes.pids(), allowed, online);
    }

    private static @Nullable Integer percent(double share) {
        return Double.isNaN(share) ? null : (Integer) WaitRules.percent(share);
    }

    private static @Nullable Long rounded(double value) {
        return Double.isNaN(value) ? null : (Long) Math.round(value);
    }
}
