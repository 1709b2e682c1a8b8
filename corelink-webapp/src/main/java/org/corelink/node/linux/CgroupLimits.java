package org.corelink.node.linux;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.corelink.node.linux.Cgroups.Cgroup;

/**
 * The tightest CPU and memory limits on a process, in cgroup v1 or v2. Slurm, systemd and Kubernetes often set them on an ancestor of
 * the process's own cgroup.
 *
 * @param isHidden whether the process's cgroup isn't visible from here, so that its limits are unknown
 */
public record CgroupLimits(Optional<Limit> cpu, Optional<Limit> memory, boolean isHidden) {
    public static final CgroupLimits UNKNOWN = new CgroupLimits(Optional.empty(), Optional.empty(), true);

    /** Cgroup v1 shows "no limit" as a huge number. */
    private static final double UNLIMITED = 1L << 60;

    /**
     * A cgroup with a limit.
     *
     * @param value cores or bytes
     */
    public record Limit(Path directory, boolean isV1, double value) {}

    /**
     * What has happened at the limits; NaN if unknown. The first three only grow.
     *
     * @param mappedBytes the part of the used memory that can't simply be dropped
     */
    public record Usage(
            double periods, double throttledPeriods, double refaultedPages, double usedBytes, double mappedBytes) {
        public static final Usage UNKNOWN = new Usage(Double.NaN, Double.NaN, Double.NaN, Double.NaN, Double.NaN);
    }

    /** Finds the limits of a process, in the cgroups mounted at {@code root}. */
    public static CgroupLimits of(LinuxProcess process, Path root) {
        Cgroups groups = process.cgroups();
        Optional<Cgroup> memory = groups.of("memory", root).filter(group -> Files.isDirectory(group.directory()));
        return new CgroupLimits(
                groups.of("cpu", root)
                        .filter(group -> Files.isDirectory(group.directory()))
                        .flatMap(group -> tightest(group, CgroupLimits::coresV1, CgroupLimits::coresV2)),
                memory.flatMap(
                        group -> tightest(group, each -> number(each, "memory.limit_in_bytes"), CgroupLimits::bytesV2)),
                memory.isEmpty());
    }

    /** The smallest limit of a cgroup and its ancestors. */
    private static Optional<Limit> tightest(Cgroup group, ToDoubleFunction<Path> v1, ToDoubleFunction<Path> v2) {
        return Stream.iterate(
                        group.directory(), each -> each != null && each.startsWith(group.mount()), Path::getParent)
                .map(each -> new Limit(each, group.isV1(), (group.isV1() ? v1 : v2).applyAsDouble(each)))
                .filter(limit -> limit.value() > 0 && limit.value() < UNLIMITED)
                // Of equal limits, the outer one has the counters of the whole job.
                .min(Comparator.comparingDouble(Limit::value)
                        .thenComparingInt(limit -> limit.directory().getNameCount()));
    }

    private static double coresV1(Path group) {
        return number(group, "cpu.cfs_quota_us") / number(group, "cpu.cfs_period_us");
    }

    private static double coresV2(Path group) {
        String max = KernelText.readShort(group.resolve("cpu.max"));
        return KernelText.field(max, 0) / KernelText.field(max, 1);
    }

    private static double bytesV2(Path group) {
        double max = number(group, "memory.max");
        double high = number(group, "memory.high");
        return Double.isNaN(max) || high < max ? high : max;
    }

    private static double number(Path group, String file) {
        return KernelText.field(KernelText.readShort(group.resolve(file)), 0);
    }

    /** Reads the counters at both limits. */
    public Usage usage() {
        String cpuStat = cpu.map(limit -> KernelText.readShort(limit.directory().resolve("cpu.stat")))
                .orElse("");
        String memoryStat = memory.map(
                        limit -> ProcFiles.beginning(limit.directory().resolve("memory.stat")))
                .orElse("");
        boolean isV1 = memory.filter(Limit::isV1).isPresent();
        return new Usage(
                KernelText.value(cpuStat, "nr_periods "),
                KernelText.value(cpuStat, "nr_throttled "),
                refaultedPages(memoryStat, isV1 ? "total_" : ""),
                memory.map(limit -> number(limit.directory(), isV1 ? "memory.usage_in_bytes" : "memory.current"))
                        .orElse(Double.NaN),
                mappedBytes(memoryStat, isV1));
    }

    private static double mappedBytes(String stat, boolean isV1) {
        // Shared memory can't be dropped even if nobody maps it.
        double files = Math.max(
                KernelText.value(stat, isV1 ? "total_mapped_file " : "file_mapped "),
                KernelText.value(stat, isV1 ? "total_shmem " : "shmem "));
        return files + KernelText.value(stat, isV1 ? "total_rss " : "anon ");
    }

    /** Reads {@code memory.stat} or {@code /proc/vmstat}. Before Linux 5.9, they have a single counter. */
    static double refaultedPages(String stat, String prefix) {
        String key = prefix + "workingset_refault";
        double both = KernelText.value(stat, key + "_file ") + KernelText.value(stat, key + "_anon ");
        return Double.isNaN(both) ? KernelText.value(stat, key + " ") : both;
    }
}
