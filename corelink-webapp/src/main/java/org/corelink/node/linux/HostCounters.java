package org.corelink.node.linux;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The counters and identity of the whole host. */
public record HostCounters(Path proc) {
    public static final HostCounters OF_HOST = new HostCounters(LinuxProcess.PROC);

    private static final String LOAD_NUMBER = "([0-9]{1,7}\\.[0-9]{1,3}) ";
    private static final Pattern LOAD = Pattern.compile(LOAD_NUMBER + LOAD_NUMBER + LOAD_NUMBER);
    private static final Pattern MEMORY = Pattern.compile(
            "(?ms)^MemTotal:\\s{1,32}([0-9]{1,15}) kB\\n.{0,200}?^MemAvailable:\\s{1,32}([0-9]{1,15}) kB\\n");

    private static final Pattern ZFS_SIZE = Pattern.compile("(?m)^(size|c_min) ++[0-9] ++([0-9]{1,18})$");

    /** {@code diskstats} counts 512-byte sectors, whatever the sector size of the disk. */
    private static final int SECTOR_BYTES = 512;

    private static final double DEFAULT_PAGE_BYTES = 4_096;

    public record Memory(long totalKiB, long availableKiB) {}

    public record LoadAverage(double oneMinute, double fiveMinutes, double fifteenMinutes) {}

    /** Bytes that a device has received or read, and sent or written. */
    public record Transfers(long in, long out) {}

    public record DiskActivity(Transfers bytes, long busyMillis) {}

    /** The counters of the host with this root directory, which is {@code /} outside tests. */
    public static HostCounters under(Path root) {
        return new HostCounters(root.resolve("proc"));
    }

    public Optional<CpuTimes> cpuTimes() {
        return CpuTimes.total(ProcFiles.beginning(proc.resolve("stat")));
    }

    /** By the numbers of the online CPUs; empty if unknown. */
    public Map<Integer, CpuTimes> timesPerCpu() {
        return CpuTimes.perCpu(ProcFiles.read(proc.resolve("stat")));
    }

    public Optional<Instant> bootTime() {
        double seconds = KernelText.value(ProcFiles.read(proc.resolve("stat")), "btime ");
        return seconds <= Instant.MAX.getEpochSecond() / 2.0
                ? Optional.of(Instant.ofEpochSecond((long) seconds))
                : Optional.empty();
    }

    /** Empty if unknown. */
    public String bootId() {
        return setting("random/boot_id");
    }

    /** Empty if unknown. */
    public String kernelRelease() {
        return setting("osrelease");
    }

    /** Empty if unknown. */
    public String hostname() {
        return setting("hostname");
    }

    private String setting(String name) {
        return KernelText.readShort(proc.resolve("sys/kernel").resolve(name)).strip();
    }

    public Optional<LoadAverage> loadAverage() {
        return Optional.of(LOAD.matcher(KernelText.readShort(proc.resolve("loadavg"))))
                .filter(Matcher::lookingAt)
                .map(load -> new LoadAverage(
                        Double.parseDouble(load.group(1)),
                        Double.parseDouble(load.group(2)),
                        Double.parseDouble(load.group(3))));
    }

    public Optional<Memory> memory() {
        return Optional.of(MEMORY.matcher(KernelText.readShort(proc.resolve("meminfo"))))
                .filter(Matcher::find)
                .map(kib -> new Memory(Long.parseLong(kib.group(1)), Long.parseLong(kib.group(2))))
                .filter(memory -> memory.availableKiB <= memory.totalKiB);
    }

    /** The part of ZFS's cache that it gives up when memory runs out, which the kernel doesn't count as available; 0 without ZFS. */
    public long reclaimableZfsKiB() {
        String statistics = ProcFiles.read(proc.resolve("spl/kstat/zfs/arcstats"));
        Map<String, Long> bytes = new HashMap<>();
        ZFS_SIZE.matcher(statistics).results().forEach(row -> bytes.put(row.group(1), Long.parseLong(row.group(2))));
        return Math.max(0, bytes.getOrDefault("size", 0L) - bytes.getOrDefault("c_min", 0L)) / 1_024;
    }

    /** Pages that were read again soon after they were dropped; NaN if unknown. */
    public double refaultedPages() {
        return CgroupLimits.refaultedPages(ProcFiles.beginning(proc.resolve("vmstat")), "");
    }

    /** ARM servers often have pages of 64 KiB. */
    public double pageBytes() {
        double kib = KernelText.value(ProcFiles.beginning(proc.resolve("self/smaps")), "KernelPageSize:");
        return kib > 0 ? kib * KernelText.BYTES_PER_KIB : DEFAULT_PAGE_BYTES;
    }

    /** All block devices, by name. */
    public Map<String, DiskActivity> disks() throws IOException {
        Map<String, DiskActivity> disks = new LinkedHashMap<>();
        for (List<String> row : table("diskstats")) {
            Transfers bytes = new Transfers(number(row, 5) * SECTOR_BYTES, number(row, 9) * SECTOR_BYTES);
            disks.put(row.get(2), new DiskActivity(bytes, number(row, 12)));
        }
        return disks;
    }

    /** All network interfaces, by name. */
    public Map<String, Transfers> interfaces() throws IOException {
        Map<String, Transfers> interfaces = new LinkedHashMap<>();
        for (List<String> row : table("net/dev").stream().skip(2).toList()) {
            Transfers bytes = new Transfers(number(row, 1), number(row, 9));
            interfaces.put(row.getFirst(), bytes);
        }
        return interfaces;
    }

    private List<List<String>> table(String file) throws IOException {
        return ProcFiles.readOrThrow(proc.resolve(file))
                .lines()
                .map(line -> KernelText.words(line.replace(':', ' ')))
                .toList();
    }

    private static long number(List<String> row, int column) throws IOException {
        try {
            return Long.parseUnsignedLong(row.get(column));
        } catch (NumberFormatException | IndexOutOfBoundsException e) {
            throw new IOException("unexpected line in /proc: " + String.join(" ", row), e);
        }
    }
}
