package org.corelink.job.list;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.corelink.cluster.Cell;
import org.corelink.cluster.Quantity;
import org.corelink.job.JobSummary;
import org.corelink.job.list.JobEntry.Metrics;
import org.corelink.job.list.JobEntry.State;
import org.jspecify.annotations.Nullable;

/** The cells of a row that change while a job runs. The page and its live updates show the same texts. */
public record JobCells(String waited, String runtime, String utilization, String gpuMemory, String cpu, String ram) {
    private static final long BYTES_PER_MIB = 1 << 20;

    public static JobCells of(JobEntry entry, Instant now) {
        Metrics metrics = entry.metrics();
        String missing = (entry.state().isActive() ? Cell.UNKNOWN : Cell.NONE).text();
        JobSummary summary = entry.status() != null && entry.status().state().isOver()
                ? entry.status().job().summary()
                : JobSummary.UNKNOWN;
        boolean hasNoRuntime = entry.state().group() == State.RESERVED
                || entry.queue() != null
                || (entry.start() == null && entry.end() != null);
        return new JobCells(
                text(entry.waited(now), JobCells::duration, Cell.NONE.text()),
                hasNoRuntime ? Cell.NONE.text() : text(entry.runtime(now), JobCells::duration, Cell.UNKNOWN.text()),
                text(
                        metrics.utilizationPercent(),
                        percent -> percent + "%",
                        text(summary.utilizationPercent(), mean -> Math.round(mean) + "% mean", missing)),
                text(
                        metrics.gpuMemoryBytes(),
                        JobCells::gigabytes,
                        text(summary.peakGpuMemoryMiB(), peak -> gigabytes(peak * BYTES_PER_MIB) + " peak", missing)),
                text(metrics.cpuCores(), Quantity::tenths, missing),
                text(metrics.ramBytes(), JobCells::gigabytes, missing));
    }

    /** The same without spaces, for the terminal: {@code 4h12m}, {@code 38.5G}. With totals, a job that is over has its mean and peak. */
    public static JobCells compact(JobEntry entry, Instant now, boolean hasTotals) {
        JobSummary summary =
                hasTotals && entry.status() != null && entry.status().state().isOver()
                        ? entry.status().job().summary()
                        : JobSummary.UNKNOWN;
        Metrics metrics = entry.metrics();
        String missing = entry.state().isActive() ? Cell.UNKNOWN.text() : "-";
        return new JobCells(
                text(entry.waited(now), JobCells::shortDuration, "-"),
                text(entry.runtime(now), JobCells::shortDuration, missing),
                text(
                        metrics.utilizationPercent(),
                        percent -> percent + "%",
                        text(summary.utilizationPercent(), mean -> Math.round(mean) + "%", missing)),
                text(
                        metrics.gpuMemoryBytes(),
                        bytes -> Quantity.gib(bytes / BYTES_PER_MIB) + "G",
                        text(summary.peakGpuMemoryMiB(), peak -> Quantity.gib(peak) + "G", missing)),
                text(metrics.cpuCores(), Quantity::tenths, missing),
                text(metrics.ramBytes(), bytes -> Quantity.gib(bytes / BYTES_PER_MIB) + "G", missing));
    }

    /** {@code "4h12m"}. */
    public static String shortDuration(Duration runtime) {
        if (runtime.toDays() > 0) {
            return runtime.toDays() + "d" + runtime.toHoursPart() + "h";
        }
        return (runtime.toHours() > 0 ? runtime.toHours() + "h" : "") + runtime.toMinutesPart() + "m";
    }

    private static <T> String text(@Nullable T value, Function<T, String> format, String missing) {
        return value == null ? missing : format.apply(value);
    }

    private static String gigabytes(long bytes) {
        return Quantity.gib(bytes / BYTES_PER_MIB) + " GB";
    }

    /** {@code "8 s"}, {@code "12 min"} or {@code "4 h 12 min"}. */
    public static String duration(Duration runtime) {
        if (runtime.toHours() > 0) {
            return Quantity.duration(runtime.toSeconds()).text();
        }
        return runtime.toMinutes() == 0 ? runtime.toSeconds() + " s" : runtime.toMinutes() + " min";
    }

    /** Those that the Jobs tab has. */
    public List<String> pageTexts() {
        return List.of(waited, runtime, utilization, gpuMemory);
    }
}
