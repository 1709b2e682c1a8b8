package org.corelink.feature.sleep;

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
import org.corelink.exec.ProcFiles;
import org.corelink.feature.sleep.HostUse.Kind;
import org.corelink.shared.Impure;

/**
 * Detects CPU, disk and network load from the kernel's counters. The thresholds are absolute, so one busy core of 128 is load. They are
 * averages, high enough for the daemons of an idle host, cluster traffic, and the start of {@code corelink --may-restart}. One thread.
 */
@Impure
final class LoadMeter {
    private static final int SECTOR_BYTES = 512;

    /** user, nice, system, irq and softirq in {@code /proc/stat}. Steal time is the load of other VMs. */
    private static final int[] BUSY_TICKS = {1, 2, 3, 6, 7};

    /** utime, stime, cutime and cstime in {@code /proc/self/stat}, counted from the state. */
    private static final int[] OWN_TICKS = {11, 12, 13, 14};

    private final Path proc;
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
        proc = root.resolve("proc");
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
        String own = ProcFiles.readOrThrow(proc.resolve("self/stat"));
        long ownTicks = sum(columns(own.substring(own.lastIndexOf(')') + 1)), OWN_TICKS);
        String cpu =
                ProcFiles.readOrThrow(proc.resolve("stat")).lines().findFirst().orElse("");
        values.put(new Key(Counter.CPU_TICKS, ""), sum(columns(cpu), BUSY_TICKS) - ownTicks);
        for (String line :
                ProcFiles.readOrThrow(proc.resolve("diskstats")).lines().toList()) {
            List<String> disk = columns(line);
            long bytes = sum(disk, 5, 9) * SECTOR_BYTES;
            values.put(new Key(Counter.DISK_BYTES, disk.get(2)), bytes);
            values.put(new Key(Counter.DISK_MILLIS, disk.get(2)), sum(disk, 12));
        }
        for (String line :
                ProcFiles.readOrThrow(proc.resolve("net/dev")).lines().skip(2).toList()) {
            List<String> link = columns(line);
            long bytes = sum(link, 1, 9);
            if (!link.getFirst().equals("lo")) {
                values.put(new Key(Counter.NETWORK_BYTES, link.getFirst()), bytes);
            }
        }
        return values;
    }

    private static List<String> columns(String line) {
        List<String> columns = new ArrayList<>();
        for (String word : line.strip().replace(':', ' ').split(" ", -1)) {
            if (!word.isEmpty()) {
                columns.add(word);
            }
        }
        return columns;
    }

    private static long sum(List<String> columns, int... positions) throws IOException {
        long sum = 0;
        try {
            for (int position : positions) {
                sum += Long.parseUnsignedLong(columns.get(position));
            }
        } catch (NumberFormatException | IndexOutOfBoundsException e) {
            throw new IOException("unexpected line in /proc: " + String.join(" ", columns), e);
        }
        return sum;
    }
}
