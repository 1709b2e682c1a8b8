package org.corelink.cluster;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.corelink.node.NodeMetric;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.system.SystemReading;
import org.jspecify.annotations.Nullable;

/** Numbers with their units, as the console writes them. Null is unknown and becomes {@link Cell#UNKNOWN}. */
public final class Quantity {
    private static final double MIB_PER_GIB = 1_024;
    private static final double LARGE_GIB = 100;
    private static final int WITHOUT_DECIMALS = 100;
    private static final double MIB_PER_TIB = 1 << 20;
    private static final double WATTS_PER_KW = 1_000;
    private static final double KB_PER_MB = 1e3;
    private static final double KB_PER_GB = 1e6;
    private static final double WH_PER_KWH = 1_000;
    private static final double KWH_PER_MWH = 1_000;
    private static final long SECONDS_PER_DAY = 86_400;
    private static final long SECONDS_PER_MINUTE = 60;
    private static final long SECONDS_PER_HOUR = 3_600;

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private Quantity() {}

    /** {@code "2026-12-20T03:12Z"}, which pages show in the reader's time zone. */
    public static String time(Instant time) {
        return TIME.format(time);
    }

    /** {@code "97%"} with a bar of that length. */
    public static Cell percent(@Nullable Integer percent) {
        return percent == null ? Cell.UNKNOWN : new Cell(percent + "%", Math.clamp(percent, 0, 100));
    }

    /** {@code "12.3 / 24 GB"} with a bar for the share in use. */
    public static Cell memory(@Nullable Integer usedMib, @Nullable Integer totalMib) {
        if (usedMib == null || totalMib == null || totalMib <= 0) {
            return part(usedMib, null);
        }
        return memory(usedMib.longValue(), totalMib.longValue());
    }

    /** The memory of a GPU: {@code "12.3 / 24 GB"}, or {@code "0.4 / 120 GB shared"} if it is the host's. */
    public static Cell memory(GpuReading reading) {
        Integer total = reading.memoryTotalMiB();
        Cell memory = memory(reading.memoryUsedMiB(), total);
        if (!reading.isMemoryShared() || total == null) {
            return memory;
        }
        Cell known = memory.equals(Cell.UNKNOWN) ? part(total, total) : memory;
        return new Cell(known.text() + " shared", known.bar(), "The GPU shares system memory with the CPU");
    }

    /**
     * The same where both are known, and the total is more than 0. A GB has 1,024 MiB, as in the names of cards. Sizes are whole
     * numbers. From 100 GB on, tenths do not matter: {@code "98 / 140 GB"}. The bar is the share of what is written.
     */
    public static Cell memory(long usedMib, long totalMib) {
        double unit = unit(totalMib);
        long used = Math.round(usedMib / unit);
        long total = Math.max(1, Math.round(totalMib / unit));
        return new Cell(
                gib(usedMib, unit) + " / " + size(totalMib), Math.clamp(Math.round(100.0 * used / total), 0, 100));
    }

    /** {@code "24 GB"}: the size of a memory. */
    static String size(long mib) {
        return gib(mib, MIB_PER_GIB) + " GB";
    }

    /** {@code "12.3 GB"} of a memory of {@code totalMib}, as exactly as {@link #memory} has it. */
    static Cell part(@Nullable Integer mib, @Nullable Integer totalMib) {
        return mib == null ? Cell.UNKNOWN : Cell.of(gib(mib, unit(totalMib == null ? mib : totalMib)) + " GB");
    }

    /** {@code "12.3"}: GB with one decimal, or {@code "140"}. */
    public static String gib(long mib) {
        return gib(mib, unit(mib));
    }

    /** {@code "11.5 TB"}, {@code "98 GB"}: for sums over many GPUs. */
    static String amount(long mib) {
        return mib < MIB_PER_TIB ? size(mib) : amountOf(mib, mib) + " TB";
    }

    /** {@code "5.7"}: a part of {@code totalMib}, in the unit in which {@link #amount} writes the total. */
    static String amountOf(long mib, long totalMib) {
        return totalMib < MIB_PER_TIB ? gib(mib, unit(totalMib)) : brief(mib / MIB_PER_TIB, totalMib / MIB_PER_TIB);
    }

    /** {@code "42.9 kW"}, {@code "450 W"}. */
    public static String watts(long watts) {
        return watts < WATTS_PER_KW ? watts + " W" : brief(watts / WATTS_PER_KW, watts / WATTS_PER_KW) + " kW";
    }

    /** {@code "820 Wh"}, {@code "12.4 kWh"}, {@code "1.3 MWh"}. */
    public static String energy(double kilowattHours) {
        double wattHours = WH_PER_KWH * kilowattHours;
        if (Math.round(wattHours) < WH_PER_KWH) {
            return Math.round(wattHours) + " Wh";
        }
        return kilowattHours < KWH_PER_MWH
                ? brief(kilowattHours, kilowattHours) + " kWh"
                : brief(kilowattHours / KWH_PER_MWH, kilowattHours / KWH_PER_MWH) + " MWh";
    }

    /** With a decimal, unless {@code highest} is so high that it does not matter. */
    private static String brief(double value, double highest) {
        return highest < WITHOUT_DECIMALS ? tenths(value) : Long.toString(Math.round(value));
    }

    /** The least amount that is shown, MiB. */
    private static double unit(long mib) {
        return mib < LARGE_GIB * MIB_PER_GIB ? MIB_PER_GIB / 10 : MIB_PER_GIB;
    }

    private static String gib(long mib, double unit) {
        long units = Math.round(mib / unit);
        return unit == MIB_PER_GIB ? Long.toString(units) : units / 10 + "." + units % 10;
    }

    /** A metric with its unit: {@code "71 °C"}, {@code "24 GB"}, {@code "12.4 kWh"}. */
    public static Cell of(GpuMetric metric, GpuReading reading) {
        Integer value = reading.value(metric);
        if (value == null) {
            return Cell.UNKNOWN;
        }
        return switch (metric.unit()) {
            case MEMORY -> metric == GpuMetric.MEMORY_TOTAL ? Cell.of(size(value)) : part(value, null);
            case ENERGY -> Cell.of(tenths(value / WH_PER_KWH) + " kWh");
            case THROUGHPUT -> Cell.of(throughput(value));
            case PERCENT -> Cell.of(value + "%");
            default -> Cell.of((value + " " + metric.unit().usual().text()).strip());
        };
    }

    /** {@code "0.4 MB/s"}, {@code "120 MB/s"}, {@code "12.5 GB/s"}. */
    public static String rate(double kilobytesPerSecond) {
        double megabytes = kilobytesPerSecond / KB_PER_MB;
        if (Math.round(megabytes) >= KB_PER_GB / KB_PER_MB) {
            return tenths(kilobytesPerSecond / KB_PER_GB) + " GB/s";
        }
        return (megabytes < 10 ? tenths(megabytes) : Long.toString(Math.round(megabytes))) + " MB/s";
    }

    private static String throughput(int kilobytes) {
        return kilobytes < KB_PER_GB
                ? tenths(kilobytes / KB_PER_MB) + " MB/s"
                : String.format(Locale.ROOT, "%.2f GB/s", kilobytes / KB_PER_GB);
    }

    /** {@code "71 °C"}, {@code "2520 MHz"}: a whole number and its unit. */
    public static Cell whole(@Nullable Integer value, String unit) {
        return value == null ? Cell.UNKNOWN : Cell.of(value + " " + unit);
    }

    /** {@code "310 / 450 W"}; without a limit {@code "310 W"}. */
    public static Cell power(@Nullable Integer watts, @Nullable Integer limit) {
        if (watts == null) {
            return Cell.UNKNOWN;
        }
        return Cell.of(limit == null ? watts + " W" : watts + " / " + limit + " W");
    }

    /** {@code "1 / 10 Gbit/s"}, {@code "100 / 1000 Mbit/s"}: negotiated and best; 0 = unknown. */
    public static Cell link(int mbit, int maxMbit) {
        if (mbit == 0) {
            return Cell.UNKNOWN;
        }
        boolean gigabits = mbit % 1_000 == 0 && maxMbit % 1_000 == 0;
        int divisor = gigabits ? 1_000 : 1;
        String unit = gigabits ? " Gbit/s" : " Mbit/s";
        String best = maxMbit == 0 ? "" : " / " + maxMbit / divisor;
        return Cell.of(mbit / divisor + best + unit);
    }

    /** {@code "+3 ms"}, {@code "-1.25 s"}. */
    public static Cell drift(@Nullable Double seconds) {
        if (seconds == null) {
            return Cell.UNKNOWN;
        }
        return Cell.of(
                Math.abs(seconds) < 1
                        ? (seconds < 0 ? "-" : "+") + Math.round(Math.abs(seconds) * 1_000) + " ms"
                        : String.format(Locale.ROOT, "%+.2f s", seconds));
    }

    /** {@code "0.4% CPU, 148 MiB RAM, 0.1 MiB disk"}: what CoreLink uses of its node. */
    static String cost(SystemReading system) {
        return or(system.value(NodeMetric.PROCESS_CPU), "%.1f%%") + " CPU, "
                + or(system.value(NodeMetric.PROCESS_MEMORY), "%.0f MiB") + " RAM, "
                + or(system.value(NodeMetric.DISK_OWN), "%.1f MiB") + " disk";
    }

    private static String or(@Nullable Object value, String format) {
        return value == null ? Cell.UNKNOWN.text() : String.format(Locale.ROOT, format, value);
    }

    /** {@code "1,904"}. */
    public static String count(long count) {
        return String.format(Locale.ROOT, "%,d", count);
    }

    /** {@code "1.2 kbit/s"}. */
    public static String kilobits(double kbps) {
        return tenths(kbps) + " kbit/s";
    }

    /** A number of 0 or more with one decimal. Written all the time, and ten times as fast as by a format. */
    public static String tenths(double value) {
        long tenths = Math.round(10 * value);
        return tenths / 10 + "." + tenths % 10;
    }

    /** Time since the last heartbeat: {@code "34 s"}, {@code "12 min"}, {@code "5 h"}, {@code "3 d"}. As in rows.js. */
    public static String age(long seconds) {
        if (seconds < 2 * SECONDS_PER_MINUTE) {
            return seconds + " s";
        }
        if (seconds < 2 * SECONDS_PER_HOUR) {
            return seconds / SECONDS_PER_MINUTE + " min";
        }
        return seconds < 2 * SECONDS_PER_DAY ? seconds / SECONDS_PER_HOUR + " h" : seconds / SECONDS_PER_DAY + " d";
    }

    /** {@code "3 d 4 h"}, {@code "4 h 12 min"}. */
    public static Cell duration(@Nullable Long seconds) {
        if (seconds == null) {
            return Cell.UNKNOWN;
        }
        long days = seconds / SECONDS_PER_DAY;
        long hours = seconds % SECONDS_PER_DAY / SECONDS_PER_HOUR;
        long minutes = seconds % SECONDS_PER_HOUR / 60;
        return Cell.of(days > 0 ? days + " d " + hours + " h" : hours + " h " + minutes + " min");
    }
}
