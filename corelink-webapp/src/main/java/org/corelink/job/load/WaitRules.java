package org.corelink.job.load;

import static org.corelink.job.load.Signal.ALLOWED_CORES;
import static org.corelink.job.load.Signal.BUSY_CORES;
import static org.corelink.job.load.Signal.CORES;
import static org.corelink.job.load.Signal.IDLE_CORES;
import static org.corelink.job.load.Signal.MAIN_BLOCKED;
import static org.corelink.job.load.Signal.MAIN_RUNNING;
import static org.corelink.job.load.Signal.MAIN_WAITING;
import static org.corelink.job.load.Signal.NODE_CORES;
import static org.corelink.job.load.Signal.QUOTA_CORES;
import static org.corelink.job.load.Signal.WORKER_BLOCKED;
import static org.corelink.job.load.Signal.WORKER_RUNNING;
import static org.corelink.job.load.Signal.WORKER_WAITING;

import org.corelink.node.usage.GpuWait;
import org.corelink.node.usage.GpuWait.Cause;

/**
 * Finds the cause of low GPU utilization in a job's averages. Every rule needs positive evidence, and only threads that are hardly ever
 * idle count as a bottleneck: data loaders that keep up sleep on a full queue, however slow their disk or CPU is.
 */
final class WaitRules {
    /** Workers that are running, waiting for a core or blocked for this share of the time don't keep up. */
    private static final double OCCUPIED = 0.75;

    /** A main thread also waits for its GPU, so less is enough. */
    private static final double MAIN_OCCUPIED = 0.5;

    private static final double SATURATED = 0.85;
    private static final double WAITING = 0.3;
    private static final double BLOCKED = 0.4;
    private static final double THROTTLED = 0.5;

    /** A smaller share of the time or of the cores doesn't matter. */
    private static final double MINOR = 0.2;

    /** Other processes are the cause if they use this share of the job's cores. */
    private static final double CONTENDED = 0.4;

    private static final double AT_LIMIT = 0.9;

    /** The page cache fills any limit. Memory is only short if the processes' own pages take this share. */
    private static final double MAPPED = 0.7;

    private static final double MIN_IO_BYTES = 50e3;
    private static final double MIN_REFAULTED_BYTES = 200e3;
    private static final double MIN_MAJOR_FAULTS = 10;

    /** Copies to and from the GPU don't count as utilization, and the main thread polls while it waits for them. */
    private static final double COPYING_BYTES = 2e9;

    private static final double BYTES_PER_MIB = 1 << 20;
    private static final double BYTES_PER_KB = 1_000;

    private final Sample mean;
    private final int utilization;

    private WaitRules(Sample mean) {
        this.mean = mean;
        utilization = percent(mean.get(Signal.UTILIZATION));
    }

    static GpuWait apply(Sample mean) {
        return new WaitRules(mean).find();
    }

    /** Whether the job waits for a core so much that its neighbors are of interest. */
    static boolean isShortOfCpu(Sample sample) {
        return new WaitRules(sample).cpuWait() > 0;
    }

    private GpuWait find() {
        double cpuWait = cpuWait();
        double blocked = blocked();
        if (isThrashingAtLimit() || isNodeThrashing()) {
            return cpuWait > 0 ? unexplained() : memory();
        }
        if (cpuWait > 0) {
            return blocked > 0 ? unexplained() : cpuShortage(percent(cpuWait));
        }
        if (blocked > 0) {
            return storage(percent(blocked));
        }
        return get(WORKER_RUNNING) >= SATURATED ? workers() : mainThread();
    }

    /** The share of the time that the bottleneck waits for a core; 0 if that isn't the problem. */
    private double cpuWait() {
        boolean isMainStarved =
                get(MAIN_WAITING) >= WAITING && get(MAIN_WAITING) + get(MAIN_RUNNING) >= MAIN_OCCUPIED && !mayPoll();
        boolean areWorkersStarved = get(WORKER_WAITING) >= WAITING && workersOccupied() >= OCCUPIED;
        return Math.max(isMainStarved ? get(MAIN_WAITING) : 0, areWorkersStarved ? get(WORKER_WAITING) : 0);
    }

    /** The share of the time that the bottleneck is blocked on storage; 0 if that isn't the problem. */
    private double blocked() {
        boolean isMainBlocked = get(MAIN_BLOCKED) >= BLOCKED;
        boolean areWorkersBlocked = get(WORKER_BLOCKED) >= BLOCKED && workersOccupied() >= OCCUPIED;
        return Math.max(isMainBlocked ? get(MAIN_BLOCKED) : 0, areWorkersBlocked ? get(WORKER_BLOCKED) : 0);
    }

    private double workersOccupied() {
        return get(WORKER_RUNNING) + get(WORKER_WAITING) + get(WORKER_BLOCKED);
    }

    private boolean mayPoll() {
        return get(Signal.MAIN_MAY_POLL) > 0 || get(Signal.PCIE_BYTES) >= COPYING_BYTES;
    }

    private GpuWait cpuShortage(int waiting) {
        if (get(Signal.THROTTLED) >= THROTTLED && get(QUOTA_CORES) > 0) {
            return GpuWait.ofCpu(Cause.CPU_QUOTA, utilization, waiting, get(QUOTA_CORES), null);
        }
        double allowed = get(ALLOWED_CORES);
        double others = get(BUSY_CORES) - get(CORES);
        if (get(IDLE_CORES) <= MINOR * allowed && others >= CONTENDED * allowed) {
            return GpuWait.ofCpu(Cause.CPU_CONTENTION, utilization, waiting, others, (int) Math.round(allowed));
        }
        return fillsItsCores() ? ownCores(waiting) : unexplained();
    }

    private boolean fillsItsCores() {
        return get(CORES) >= (1 - MINOR) * get(ALLOWED_CORES);
    }

    private boolean isRestricted() {
        return Math.rint(get(ALLOWED_CORES)) < Math.rint(get(NODE_CORES));
    }

    private GpuWait ownCores(int waiting) {
        int total = (int) Math.round(get(NODE_CORES));
        return isRestricted()
                ? GpuWait.ofCpu(Cause.CPU_AFFINITY, utilization, waiting, Math.rint(get(ALLOWED_CORES)), total)
                : GpuWait.ofCpu(Cause.CPU_SATURATED, utilization, waiting, Math.min(total, get(CORES)), total);
    }

    private GpuWait workers() {
        double idle = get(IDLE_CORES);
        if (Double.isNaN(idle)) {
            return unexplained();
        }
        if (isRestricted() && fillsItsCores() && idle < 1) {
            return ownCores(percent(get(WORKER_WAITING)));
        }
        if (get(QUOTA_CORES) > 0) {
            idle = Math.min(idle, Math.max(0, get(QUOTA_CORES) - get(CORES)));
        }
        Cause cause = Math.round(get(Signal.WORKERS_ARE_LOADERS)) == 1 ? Cause.DATA_LOADERS : Cause.WORKERS;
        int workers = (int) Math.round(get(Signal.WORKERS));
        return GpuWait.ofWorkers(cause, utilization, percent(get(WORKER_RUNNING)), workers, idle);
    }

    /** The main thread must account for nearly all the time in which the GPU is idle. Polling with {@code sched_yield} is system time. */
    private GpuWait mainThread() {
        double running = get(MAIN_RUNNING);
        boolean isBottleneck = running >= MAIN_OCCUPIED
                && running + get(Signal.UTILIZATION) >= SATURATED
                && get(Signal.MAIN_SYSTEM) < WAITING
                && get(MAIN_WAITING) + get(MAIN_BLOCKED) < MINOR
                && workersOccupied() < MAIN_OCCUPIED
                && !mayPoll();
        return isBottleneck
                ? GpuWait.ofCpu(Cause.MAIN_THREAD, utilization, percent(running), null, null)
                : unexplained();
    }

    private GpuWait storage(int blocked) {
        double bytes = get(Signal.READ_BYTES) + get(Signal.WRITTEN_BYTES);
        // If it rereads what its limit has pushed out of the page cache, either more RAM or a faster disk could help.
        boolean couldBeMemory = (isAtLimit() || get(Signal.LIMIT_HIDDEN) > 0) && isRereading(Signal.LIMIT_REFAULTED);
        boolean isComputing = get(WORKER_RUNNING) >= MAIN_OCCUPIED;
        return bytes >= MIN_IO_BYTES && !couldBeMemory && !isComputing
                ? GpuWait.ofIo(Cause.STORAGE, utilization, blocked, null, Math.round(bytes / BYTES_PER_KB))
                : unexplained();
    }

    private boolean isAtLimit() {
        return get(Signal.LIMIT_USED) >= AT_LIMIT;
    }

    private boolean isThrashingAtLimit() {
        return isAtLimit() && get(Signal.LIMIT_MAPPED) >= MAPPED && isRereading(Signal.LIMIT_REFAULTED);
    }

    /** The node's counters include other jobs, so this one must have page faults of its own. */
    private boolean isNodeThrashing() {
        return get(Signal.NODE_USED) >= AT_LIMIT
                && get(Signal.MAJOR_FAULTS) >= MIN_MAJOR_FAULTS
                && isRereading(Signal.NODE_REFAULTED);
    }

    /** Whether most reads are of evicted pages. Older kernels don't count them for cgroup v1, which leaves the major faults. */
    private boolean isRereading(Signal refaulted) {
        double bytes = get(refaulted);
        if (Double.isNaN(bytes)) {
            return get(Signal.MAJOR_FAULTS) >= MIN_MAJOR_FAULTS;
        }
        return bytes >= MIN_REFAULTED_BYTES && !(bytes < get(Signal.READ_BYTES) / 2);
    }

    /** With a fast disk, a thrashing job spends its time on reclaim in the kernel instead of being blocked. */
    private GpuWait memory() {
        double lost = Math.max(
                get(MAIN_BLOCKED) + Math.min(get(Signal.MAIN_SYSTEM), get(MAIN_RUNNING)),
                workersOccupied() >= OCCUPIED ? get(WORKER_BLOCKED) + get(Signal.WORKER_SYSTEM) : 0);
        if (!(lost >= BLOCKED)) {
            return unexplained();
        }
        boolean isLimit = isThrashingAtLimit();
        long mib = Math.round(get(isLimit ? Signal.LIMIT_BYTES : Signal.NODE_BYTES) / BYTES_PER_MIB);
        return GpuWait.ofIo(isLimit ? Cause.MEMORY_LIMIT : Cause.NODE_MEMORY, utilization, percent(lost), mib, null);
    }

    private GpuWait unexplained() {
        return GpuWait.unexplained(utilization);
    }

    private double get(Signal signal) {
        return mean.get(signal);
    }

    static int percent(double share) {
        return Math.clamp(Math.round(100 * share), 0, 100);
    }
}
