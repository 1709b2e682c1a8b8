package org.corelink.cluster.simulation;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Stream;
import org.corelink.node.HostReading;
import org.corelink.node.NodeMetric;
import org.corelink.node.NodeSources.NodeSource;
import org.corelink.node.ReadingAges;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.label.Label;
import org.corelink.node.link.NetworkLink;
import org.corelink.node.link.NetworkLink.Duplex;
import org.corelink.node.machine.MachineReading;
import org.corelink.node.machine.MachineReading.Disk;
import org.corelink.node.machine.MachineReading.HangingMount;
import org.corelink.node.machine.MachineReading.Port;
import org.corelink.node.machine.PreviousBoot;
import org.corelink.node.machine.PreviousBoot.End;
import org.corelink.node.system.SystemReading;
import org.jspecify.annotations.Nullable;

/**
 * Host readings of a simulated node.
 *
 * @param bootId random, the same for its life
 * @param memoryMiB of the node
 * @param diskMiB of the node
 * @param labels of the node
 */
record SimulatedHost(String bootId, long memoryMiB, long diskMiB, List<Label> labels) {
    private static final int CORES = 64;
    private static final long SLOW_PERIOD = 60;
    private static final String RACK = "rack";
    private static final List<String> TEAMS = List.of("vision", "speech", "robotics");

    /** A node as {@code fixed} makes it. */
    static SimulatedHost of(SplittableRandom fixed) {
        return new SimulatedHost(
                new UUID(fixed.nextLong(), fixed.nextLong()).toString(),
                1_024L * fixed.nextInt(256, 2_048),
                1_024L * fixed.nextInt(900, 7_000),
                List.of(
                        new Label(RACK, "r" + fixed.nextInt(1, 5)),
                        new Label("team", TEAMS.get(fixed.nextInt(TEAMS.size())))));
    }

    /** The same host in another rack. */
    SimulatedHost inRack(String rack) {
        Stream<Label> others = labels.stream().filter(label -> !label.name().equals(RACK));
        return new SimulatedHost(
                bootId,
                memoryMiB,
                diskMiB,
                Stream.concat(Stream.of(new Label(RACK, rack)), others).toList());
    }

    /**
     * Its values.
     *
     * @param load mean load of its GPUs, 0 to 1
     * @param seconds since it was looked at first
     * @param gpus how its GPUs are read
     */
    HostReading reading(NetworkLink link, double load, long seconds, long uptime, double kbps, GpuSample.Origin gpus) {
        Map<NodeMetric, Double> metrics = new EnumMap<>(NodeMetric.class);
        for (NodeMetric metric : NodeMetric.values()) {
            metric.put(metrics, value(metric, load, uptime, kbps));
        }
        return HostReading.of(
                List.of(link),
                "chrony",
                new SystemReading(metrics, "6.8.0-45-generic", bootId, labels),
                gpus,
                ReadingAges.of(source -> age(source, seconds)));
    }

    private @Nullable Double value(NodeMetric metric, double load, long uptime, double kbps) {
        double tasks = CORES * load / 3;
        return switch (metric) {
            case UPTIME -> (double) uptime;
            case CPU -> tenths(3 + 35 * load);
            case LOAD_1 -> tenths(tasks);
            case LOAD_5 -> tenths(tasks * 0.9);
            case LOAD_15 -> tenths(tasks * 0.8);
            case MEMORY_TOTAL -> (double) memoryMiB;
            case MEMORY_AVAILABLE -> (double) Math.round(memoryMiB * (0.92 - 0.5 * load));
            case DISK_TOTAL -> (double) diskMiB;
            case DISK_FREE -> Math.floor(diskMiB / 3.0);
            case DISK_OWN -> 0.15;
            case PROCESS_CPU -> 0.4;
            case PROCESS_MEMORY -> 148.0;
            case PROCESS_HEAP -> 31.0;
            case PROCESS_THREADS -> 42.0;
            case PROCESS_FILES -> 87.0;
            case SENT -> tenths(kbps * 0.3);
            case RECEIVED -> tenths(kbps * 0.7);
            case SENT_DATAGRAMS -> 1.2;
            case RECEIVED_DATAGRAMS -> 4.8;
            case NETWORK_RECEIVED -> steps(load) * 30_000 + 40;
            case NETWORK_SENT -> steps(load) * 2_000 + 20;
            case INFINIBAND_RECEIVED, INFINIBAND_SENT -> steps(load) * 400_000;
            case DISK_READ -> steps(load) * 20_000;
            case DISK_WRITTEN -> steps(load) * 1_500 + 100;
            case WAITING -> 0.0;
            case MEMORY_LOW -> null;
            // These are fields of the node.
            case DRIFT, LINK, LINK_MAX, TRAFFIC, CA_PORT, HTTPS_PORT -> null;
            // A small number that differs between nodes.
            default -> (double) (diskMiB / 1_024 % 4);
        };
    }

    /** Disks and ports of the node with that number. Of each 16 nodes, some need attention. */
    MachineReading machine(int number) {
        int which = number % 16;
        long free = which == 8 ? diskMiB / 100 : diskMiB / 3;
        return new MachineReading(
                List.of(new Disk("/", 220_000, 81_000), new Disk("/data", diskMiB, free)),
                which == 12 ? List.of(new HangingMount("/home", "nas1:/export/home")) : List.of(),
                List.of(new Port("mlx5_0/1", which == 15 ? 100_000 : 400_000, 400_000, which == 15 ? 7 : 0)),
                which == 9 ? List.of("linux-image-6.8.0-50-generic") : List.of(),
                number == SimulatedNight.CRASHED ? SimulatedNight.CRASH : new PreviousBoot(End.SHUTDOWN, ""));
    }

    /** The link of a node that could do {@code maxMbit}. */
    static NetworkLink link(int mbit, int maxMbit) {
        return new NetworkLink("enp1s0f0", mbit, maxMbit, Duplex.FULL);
    }

    /** Milliseconds: the clock and the disk are looked at once a minute. */
    private static long age(NodeSource source, long seconds) {
        return switch (source) {
            case CLOCK, DISK -> 1_000 * (seconds % SLOW_PERIOD);
            case GPUS, LINKS, SYSTEM -> 400;
        };
    }

    /** The load in tenths, from 0 to 10. */
    private static double steps(double load) {
        return Math.rint(10 * load);
    }

    private static double tenths(double value) {
        return Math.round(value * 10) / 10.0;
    }
}
