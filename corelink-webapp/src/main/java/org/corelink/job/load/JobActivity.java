package org.corelink.job.load;

import java.util.List;
import java.util.stream.Stream;

/**
 * A running job of this node, and what its GPUs did in the last interval. NaN is unknown.
 *
 * @param launcher the process ID of its launcher
 * @param isLauncherAlive false once another process may have its ID
 * @param workers its processes on GPUs, by GPU index. They need not be descendants of the launcher
 * @param utilization the mean of its GPUs, from 0 to 1. Unknown if it says nothing about the job, which then gets no diagnosis
 * @param maxUtilization that of its busiest GPU
 * @param pcieBytesPerSecond the highest PCIe traffic of its GPUs
 */
record JobActivity(
        long launcher,
        boolean isLauncherAlive,
        List<Long> workers,
        double utilization,
        double maxUtilization,
        double pcieBytesPerSecond) {
    JobActivity(
            long launcher, List<Long> workers, double utilization, double maxUtilization, double pcieBytesPerSecond) {
        this(launcher, true, workers, utilization, maxUtilization, pcieBytesPerSecond);
    }

    JobActivity withLauncherAlive(boolean isAlive) {
        return new JobActivity(launcher, isAlive, workers, utilization, maxUtilization, pcieBytesPerSecond);
    }

    /** The processes whose descendants belong to the job. */
    List<Long> roots() {
        return isLauncherAlive
                ? Stream.concat(workers.stream(), Stream.of(launcher)).toList()
                : workers;
    }
}
