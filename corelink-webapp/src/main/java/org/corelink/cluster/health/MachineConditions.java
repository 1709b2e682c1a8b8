package org.corelink.cluster.health;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.corelink.node.Detail;
import org.corelink.node.NodeMetric;
import org.corelink.node.machine.MachineReading;
import org.corelink.node.machine.MachineReading.Disk;
import org.jspecify.annotations.Nullable;

/** The conditions of memory, disks, network ports and updates in the table of problems. Each gives the details of the problem, or null. */
final class MachineConditions {
    private static final int LEAST_FREE_PERCENT = 5;
    private static final int PERCENT = 100;

    /** More than this is enough for a while, also on a disk of many terabytes. */
    private static final long ENOUGH_MIB = 100L * 1_024;

    private static final int MAX_PACKAGES = 3;

    private MachineConditions() {}

    private static MachineReading machine(Observation node) {
        return node.state().host().system().machine();
    }

    static @Nullable Detail memoryLow(Observation node) {
        return node.state().value(NodeMetric.MEMORY_LOW) == null ? null : Detail.NONE;
    }

    /** The disk with the least share of free space. */
    static @Nullable Detail diskFull(Observation node) {
        return machine(node).disks().stream()
                .filter(disk -> disk.totalMiB() > 0
                        && disk.freeMiB() < ENOUGH_MIB
                        && disk.freeMiB() * PERCENT < disk.totalMiB() * LEAST_FREE_PERCENT)
                .min(Comparator.comparingLong(MachineConditions::freePercent))
                .map(disk -> new Detail.DiskSpace(disk.mount(), (int) freePercent(disk)))
                .orElse(null);
    }

    /** The disk with the fewest free inodes. */
    static @Nullable Detail inodesLow(Observation node) {
        return NodeConditions.diskFull(node) != null
                ? null
                : machine(node).disks().stream()
                        .filter(disk -> disk.freeInodesPercent() != null)
                        .min(Comparator.comparing(disk -> Objects.requireNonNull(disk.freeInodesPercent())))
                        .map(disk -> new Detail.Inodes(disk.mount(), Objects.requireNonNull(disk.freeInodesPercent())))
                        .orElse(null);
    }

    private static long freePercent(Disk disk) {
        return disk.freeMiB() * PERCENT / disk.totalMiB();
    }

    static @Nullable Detail fileSystemHangs(Observation node) {
        return machine(node).hanging().isEmpty()
                ? null
                : new Detail.HungMounts(machine(node).hanging());
    }

    static @Nullable Detail diskReadOnly(Observation node) {
        return mountPoints(machine(node).mountFaults().readOnly());
    }

    static @Nullable Detail mountMissing(Observation node) {
        return mountPoints(machine(node).mountFaults().missing());
    }

    private static @Nullable Detail mountPoints(List<String> mounts) {
        return mounts.isEmpty() ? null : new Detail.MountPoints(mounts);
    }

    static @Nullable Detail linkSlow(Observation node) {
        List<Detail.SlowPort> slow = machine(node).ports().stream()
                .filter(port -> port.mbit() < port.bestMbit())
                .map(Detail.SlowPort::of)
                .toList();
        return slow.isEmpty() ? null : new Detail.SlowPorts(slow);
    }

    static @Nullable Detail restartDue(Observation node) {
        List<String> packages = machine(node).restart();
        // A replaced driver needs the same restart, and is more urgent.
        return packages.isEmpty() || NodeConditions.driverReplaced(node) != null
                ? null
                : new Detail.Updates(
                        packages.stream().limit(MAX_PACKAGES).toList(), Math.max(0, packages.size() - MAX_PACKAGES));
    }
}
