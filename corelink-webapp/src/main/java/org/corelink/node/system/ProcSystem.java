package org.corelink.node.system;

import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.corelink.node.NodeMetric;
import org.corelink.node.linux.CpuTimes;
import org.corelink.node.linux.HostCounters;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.Uptime;
import org.jspecify.annotations.Nullable;

/**
 * Reads system values from {@code /proc}, without a library: OSHI reads the same files, but adds dependencies and an
 * inventory at each start. One thread at a time: rates are computed from the previous reading.
 */
public final class ProcSystem implements Supplier<SystemReading> {

    private static final Pattern KERNEL = Pattern.compile("([\\x21-\\x7e]{1,64})");
    private static final Pattern BOOT_ID = Pattern.compile("([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})");

    /** The users who are logged in need several files, and change seldom. */
    private static final int SAMPLES_PER_COUNT = 10;

    private static final double KIB_PER_MIB = 1_024;

    private final HostCounters counters;
    private final LoggedInUsers users;
    private final Throughput throughput;
    private final LowMemory lowMemory;
    private int samples;
    private @Nullable Integer userCount;
    private @Nullable String kernel;
    private @Nullable String bootId;
    private @Nullable CpuTimes before;

    /** Reads under {@code proc}, the sessions under {@code run}, and the devices under {@code sys} next to it. */
    ProcSystem(Path proc, Path run) {
        counters = new HostCounters(proc);
        throughput = new Throughput(proc, run.resolveSibling("sys"));
        lowMemory = new LowMemory(counters);
        users = new LoggedInUsers(run, proc);
    }

    public static ProcSystem ofThisHost() {
        return new ProcSystem(LinuxProcess.PROC, Path.of("/run"));
    }

    @Override
    public SystemReading get() {
        Map<NodeMetric, Double> metrics = new EnumMap<>(NodeMetric.class);
        CpuTimes now = counters.cpuTimes().orElse(null);
        NodeMetric.CPU.put(metrics, now == null || before == null ? null : now.percentSince(before));
        before = now;
        counters.loadAverage()
                .ifPresent(load -> metrics.putAll(Map.of(
                        NodeMetric.LOAD_1,
                        load.oneMinute(),
                        NodeMetric.LOAD_5,
                        load.fiveMinutes(),
                        NodeMetric.LOAD_15,
                        load.fifteenMinutes())));
        Optional<HostCounters.Memory> ram = counters.memory();
        ram.ifPresent(memory -> metrics.putAll(Map.of(
                NodeMetric.MEMORY_TOTAL,
                Math.floor(memory.totalKiB() / KIB_PER_MIB),
                NodeMetric.MEMORY_AVAILABLE,
                Math.floor(memory.availableKiB() / KIB_PER_MIB))));
        Uptime.read(counters.proc()).ifPresent(uptime -> {
            NodeMetric.UPTIME.put(metrics, uptime.toSeconds());
            NodeMetric.MEMORY_LOW.put(metrics, lowMemory.update(ram.orElse(null), uptime));
            metrics.putAll(throughput.at(uptime.toMillis() / 1e3));
        });
        if (samples++ % SAMPLES_PER_COUNT == 0) {
            userCount = users.count();
            kernel = matching(KERNEL, counters.kernelRelease());
            bootId = matching(BOOT_ID, counters.bootId());
        }
        NodeMetric.USERS.put(metrics, userCount);
        return new SystemReading(metrics, kernel, bootId, List.of());
    }

    private static @Nullable String matching(Pattern form, String text) {
        return form.matcher(text).matches() ? text : null;
    }
}
