package org.corelink.feature.maintenance;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.corelink.feature.maintenance.HostUse.Kind;
import org.corelink.node.linux.CpuTimes;
import org.corelink.node.linux.HostCounters;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.ProcStat;
import org.corelink.shared.Impure;

/**
 * Detects CPU, disk and network load from the kernel's counters. The thresholds are absolute, so one busy core of 128 is load. They are
 * averages, high enough for the daemons of an idle host, cluster traffic, and the start of {@code corelink --may-restart}. One thread.
 */
@Impure
final class LoadMeter {

    private final HostCounters counters;
    private final Duration window;
    private final Deque<Sample> samples = new ArrayDeque<>();

    private enum Counter {
        CPU_TICKS(Kind.CPU, 50, 100, "CPU load (%2$.1f cores)"),
        DISK_BYTES(Kind.DISK, 1e6, 1e6, "disk I/O on %s (%.1f MB/s)"),
        /** Random access keeps a hard disk busy with few bytes. */
        DISK_MILLIS(Kind.DISK, 250, 10, "disk I/O on %s (%.0f%% busy)"),
        NETWORK_BYTES(Kind.NETWORK, 2e5, 1e6, "network traffic on %s (%.1f MB/s)");

        private final Kind kind;
        private final double thresholdPerSecond;
        private final double unit;
        private final String format;

        Counter(Kind kind, double thresholdPerSecond, double unit, String format) {
            this.kind = kind;
            this.thresholdPerSecond = thresholdPerSecond;
            this.unit = unit;
            this.format = format;
        }
    }

    private record Key(Counter counter, String device) {}

    private record Sample(Duration time, Map<Key, Long> values) {}

    /**
     * Reads under {@code root}, which is {@code /} outside tests.
     *
     * @param window the shortest time over which load is averaged
     */
    LoadMeter(Path root, Duration window) {
        counters = HostCounters.under(root);
        this.window = window;
    }

    /**
     * The load since the newest call that is at least one window ago, or else since the first call.
     *
     * @param time of a monotonic clock
     */
    List<HostUse> measure(Duration time) {
        return HostUse.read("CPU and I/O counters", () -> {
            Sample now = new Sample(time, read());
            samples.addLast(now);
            Sample start = samples.removeFirst();
            while (!samples.isEmpty() && time.minus(samples.getFirst().time).compareTo(window) >= 0) {
                start = samples.removeFirst();
            }
            samples.addFirst(start);
            return load(start, now);
        });
    }

    private List<HostUse> load(Sample start, Sample end) {
        double seconds = Math.max(window.toMillis(), end.time.minus(start.time).toMillis()) / 1e3;
        List<HostUse> load = new ArrayList<>();
        end.values.forEach((key, value) -> {
            Counter counter = key.counter;
            double rate = (value - start.values.getOrDefault(key, value)) / seconds;
            if (rate >= counter.thresholdPerSecond) {
                load.add(new HostUse(
                        counter.kind, String.format(Locale.ROOT, counter.format, key.device, rate / counter.unit)));
            }
        });
        return load;
    }

    private Map<Key, Long> read() throws IOException {
        Map<Key, Long> values = new LinkedHashMap<>();
        ProcStat own = LinuxProcess.self(counters.proc())
                .stat()
                .orElseThrow(() -> new IOException("CoreLink's own CPU time is unknown"));
        CpuTimes cpu = counters.cpuTimes().orElseThrow(() -> new IOException("the CPU times are unknown"));
        values.put(new Key(Counter.CPU_TICKS, ""), cpu.busy() - own.ticks() - own.childTicks());
        counters.disks().forEach((name, disk) -> {
            values.put(
                    new Key(Counter.DISK_BYTES, name),
                    disk.bytes().in() + disk.bytes().out());
            values.put(new Key(Counter.DISK_MILLIS, name), disk.busyMillis());
        });
        counters.interfaces()
                .forEach((name, bytes) -> values.put(new Key(Counter.NETWORK_BYTES, name), bytes.in() + bytes.out()));
        values.remove(new Key(Counter.NETWORK_BYTES, "lo"));
        return values;
    }
}
