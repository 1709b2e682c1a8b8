package org.corelink.job.load;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/** The {@code /proc} and cgroup files of a node with 8 cores and 64 GiB, whose counters grow at given rates. */
final class KernelFixture {
    static final int CORES = 8;
    static final long MIB = 1 << 20;

    private static final long PAGE = 4_096;

    final Path proc;
    final Path cgroups;

    /** The cores that processes outside this fixture use. */
    double otherCores;

    long availableMiB = 32_768;
    long refaultsPerSecond;

    private final Map<Long, Task> tasks = new LinkedHashMap<>();
    private final Map<String, LongFunction<String>> cgroupFiles = new HashMap<>();
    private final double[] busyTicks = new double[CORES];
    private long uptime = 1_000;

    /** A process. Its rates are per second. */
    final class Task {
        final long pid;
        long parent;
        String name;
        String command = "python\0train.py\0";
        String environment = "HOME=/home/anna\0";
        String cgroup = "0::/\n";
        String blockedIn = "";
        int allowedCores = CORES;
        double running;
        double waiting;
        double system;
        long readBytes;
        long majorFaults;
        long residentMiB = 1_000;
        long proportionalMiB = 1_000;
        boolean isPrivate;
        int threads = 1;

        /** How much its last thread runs, and also waits. */
        double lastThread;

        private final long start = uptime * 100;
        private double ran;
        private double waited;
        private double inKernel;
        private double threadRan;
        private double childrenRan;
        private long read;
        private long faults;

        Task(long pid, long parent, String name) {
            this.pid = pid;
            this.parent = parent;
            this.name = name;
        }

        private void advance(int seconds) {
            ran += running * seconds;
            waited += waiting * seconds;
            inKernel += system * seconds;
            threadRan += lastThread * seconds;
            read += readBytes * seconds;
            faults += majorFaults * seconds;
            write(
                    "stat",
                    "%d (%s) %s %d 1 1 0 -1 0 9 0 %d 0 %d %d %d 0 20 0 %d 0 %d 77 %d 0 0\n"
                            .formatted(
                                    pid,
                                    name,
                                    blockedIn.isEmpty() ? "S" : "D",
                                    parent,
                                    faults,
                                    Math.round(100 * (ran + threadRan - inKernel)),
                                    Math.round(100 * inKernel),
                                    Math.round(100 * childrenRan),
                                    threads,
                                    start,
                                    residentMiB * MIB / PAGE));
            write("schedstat", schedstat(ran, waited));
            write("status", "Name:\t%s\nCpus_allowed_list:\t0-%d\n".formatted(name, allowedCores - 1));
            write("cgroup", cgroup);
            write("cmdline", command);
            write("wchan", isPrivate || blockedIn.isEmpty() ? "0" : blockedIn);
            if (!isPrivate) {
                write("environ", environment);
                write("io", "rchar: 5\nread_bytes: %d\nwrite_bytes: 0\ncancelled_write_bytes: 9\n".formatted(read));
                write(
                        "smaps_rollup",
                        "0-f [rollup]\nRss: %d kB\nPss: %d kB\n".formatted(residentMiB << 10, proportionalMiB << 10));
            }
            for (int thread = 1; thread < threads; thread++) {
                double time = thread == threads - 1 ? threadRan : 0;
                if (time > 0 || !Files.exists(proc.resolve(pid + "/task/" + (pid + thread)))) {
                    write("task/" + (pid + thread) + "/schedstat", schedstat(time, time));
                }
            }
        }

        private void write(String file, String text) {
            KernelFixture.write(proc.resolve(pid + "/" + file), text);
        }
    }

    KernelFixture(Path root) {
        proc = root.resolve("proc");
        cgroups = root.resolve("cgroup");
    }

    Task start(long pid, long parent, String name) {
        Task task = new Task(pid, parent, name);
        tasks.put(pid, task);
        return task;
    }

    /** The parent waits for the process and inherits its counters. Its children become orphans. */
    void exit(Task task) throws IOException {
        tasks.remove(task.pid);
        Task parent = tasks.get(task.parent);
        if (parent != null) {
            parent.childrenRan += task.ran + task.childrenRan;
            parent.read += task.read;
        }
        tasks.values().stream().filter(child -> child.parent == task.pid).forEach(child -> child.parent = 1);
        try (Stream<Path> files = Files.walk(proc.resolve(Long.toString(task.pid)))) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    /** Adds a cgroup file whose text depends on the uptime. */
    void cgroupFile(String path, LongFunction<String> text) {
        cgroupFiles.put(path, text);
    }

    /** Lets time pass. The load fills the cores from the first one on. */
    void advance(int seconds) {
        uptime += seconds;
        tasks.values().forEach(task -> task.advance(seconds));
        double load = otherCores
                + tasks.values().stream().mapToDouble(task -> task.running).sum();
        StringBuilder stat = new StringBuilder("cpu  1 0 0 1 0 0 0 0 0 0\n");
        for (int cpu = 0; cpu < CORES; cpu++) {
            busyTicks[cpu] += 100 * seconds * Math.clamp(load - cpu, 0, 1);
            long busy = Math.round(busyTicks[cpu]);
            stat.append("cpu%d %d 0 0 %d 0 0 0 0 0 0\n".formatted(cpu, busy, 100 * uptime - busy));
        }
        write(proc.resolve("stat"), stat + "intr 5\n");
        write(proc.resolve("uptime"), uptime + ".00 5.00\n");
        write(proc.resolve("meminfo"), "MemTotal: 67108864 kB\nMemAvailable: %d kB\n".formatted(availableMiB << 10));
        write(
                proc.resolve("vmstat"),
                "workingset_refault_anon 0\nworkingset_refault_file %d\n".formatted(uptime * refaultsPerSecond));
        cgroupFiles.forEach((path, text) -> write(cgroups.resolve(path), text.apply(uptime)));
    }

    private static String schedstat(double ran, double waited) {
        return Math.round(ran * 1e9) + " " + Math.round(waited * 1e9) + " 5\n";
    }

    private static void write(Path file, String text) {
        try {
            if (!Files.exists(file)) {
                Files.createDirectories(file.getParent());
            } else if (Files.readString(file).equals(text)) {
                return;
            } else {
                // Truncating a file makes ext4 flush it.
                Files.delete(file);
            }
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
