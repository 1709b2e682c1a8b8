package org.corelink.node.system;

import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.corelink.node.NodeMetric;
import org.corelink.node.linux.HostCounters;
import org.corelink.node.linux.HostCounters.DiskActivity;
import org.corelink.node.linux.HostCounters.Transfers;
import org.corelink.node.linux.ProcFiles;
import org.corelink.shared.files.TimedReads;
import org.jspecify.annotations.Nullable;

/** The network and disk throughput of this node, from the byte counters of its {@link PhysicalDevices}. Not thread-safe. */
final class Throughput {
    /** A little less than 10 seconds, so that every second idle sample reads the counters. */
    private static final double INTERVAL_SECONDS = 9.5;

    private static final int READS_PER_DEVICE_SCAN = 6;
    private static final double BYTES_PER_KB = 1_000;

    /** InfiniBand's data counters count 4-byte words. */
    private static final int WORD_BYTES = 4;

    /** The 32-bit counters of old InfiniBand adapters stop here. */
    private static final long SATURATED = 0xFFFF_FFFFL;

    private final HostCounters counters;
    private final Path sys;
    private final Meter network = new Meter(NodeMetric.NETWORK_RECEIVED, NodeMetric.NETWORK_SENT);
    private final Meter infiniband = new Meter(NodeMetric.INFINIBAND_RECEIVED, NodeMetric.INFINIBAND_SENT);
    private final Meter disks = new Meter(NodeMetric.DISK_READ, NodeMetric.DISK_WRITTEN);
    private PhysicalDevices devices = new PhysicalDevices(Set.of(), List.of(), Set.of());
    private Map<NodeMetric, Double> rates = Map.of();
    private double readAt = Double.NEGATIVE_INFINITY;
    private long reads;

    Throughput(Path proc, Path sys) {
        counters = new HostCounters(proc);
        this.sys = sys;
    }

    /** The rates in KB/s over the last interval. Rates that are unknown are missing. */
    Map<NodeMetric, Double> at(double uptimeSeconds) {
        double seconds = uptimeSeconds - readAt;
        if (seconds >= INTERVAL_SECONDS) {
            if (reads++ % READS_PER_DEVICE_SCAN == 0) {
                devices = PhysicalDevices.scan(sys);
            }
            rates = new EnumMap<>(NodeMetric.class);
            network.update(select(counters::interfaces, devices.interfaces(), bytes -> bytes), seconds, rates);
            infiniband.update(ports(), seconds, rates);
            disks.update(select(counters::disks, devices.disks(), DiskActivity::bytes), seconds, rates);
            readAt = uptimeSeconds;
        }
        return rates;
    }

    /** The counters of these devices; none if they can't be read. */
    private static <T> Map<String, Transfers> select(
            TimedReads.Read<Map<String, T>> table, Set<String> names, Function<T, Transfers> bytes) {
        try {
            return table.run().entrySet().stream()
                    .filter(device -> names.contains(device.getKey()))
                    .collect(Collectors.toMap(Map.Entry::getKey, device -> bytes.apply(device.getValue())));
        } catch (IOException e) {
            return Map.of();
        }
    }

    /** These counters come from the adapter's firmware, which can hang. */
    private Map<String, Transfers> ports() {
        List<Path> ports = devices.rdmaPorts();
        try {
            return ports.isEmpty() ? Map.of() : TimedReads.call(ports.getFirst(), () -> ports(ports));
        } catch (IOException e) {
            return Map.of();
        }
    }

    private static Map<String, Transfers> ports(List<Path> ports) {
        Map<String, Transfers> counters = new HashMap<>();
        for (Path port : ports) {
            Transfers bytes = bytes(
                    ProcFiles.beginning(port.resolve("counters/port_rcv_data")).strip(),
                    ProcFiles.beginning(port.resolve("counters/port_xmit_data")).strip(),
                    WORD_BYTES);
            if (bytes == null) {
                continue;
            }
            if (bytes.in() == SATURATED * WORD_BYTES || bytes.out() == SATURATED * WORD_BYTES) {
                return Map.of();
            }
            counters.put(port.toString(), bytes);
        }
        return counters;
    }

    private static @Nullable Transfers bytes(String in, String out, int unitBytes) {
        try {
            return new Transfers(Long.parseUnsignedLong(in) * unitBytes, Long.parseUnsignedLong(out) * unitBytes);
        } catch (NumberFormatException e) {
            return null;
        }
    }

    /** Compares each device with itself, so that one that appears or disappears causes no spike. */
    private static final class Meter {
        private final NodeMetric in;
        private final NodeMetric out;
        private Map<String, Transfers> previous = Map.of();

        Meter(NodeMetric in, NodeMetric out) {
            this.in = in;
            this.out = out;
        }

        void update(Map<String, Transfers> current, double seconds, Map<NodeMetric, Double> rates) {
            List<Transfers> changes = current.entrySet().stream()
                    .filter(device -> previous.containsKey(device.getKey()))
                    .map(device -> {
                        Transfers before = previous.getOrDefault(device.getKey(), device.getValue());
                        return new Transfers(
                                device.getValue().in() - before.in(),
                                device.getValue().out() - before.out());
                    })
                    .toList();
            previous = current;
            boolean wasReset = changes.stream().anyMatch(change -> change.in() < 0 || change.out() < 0);
            if (!changes.isEmpty() && !wasReset) {
                in.put(
                        rates,
                        Math.rint(changes.stream().mapToDouble(Transfers::in).sum() / seconds / BYTES_PER_KB));
                out.put(
                        rates,
                        Math.rint(changes.stream().mapToDouble(Transfers::out).sum() / seconds / BYTES_PER_KB));
            }
        }
    }
}
