package org.corelink.ui.page.node;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.corelink.cluster.Cell;
import org.corelink.cluster.Quantity;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink.PcieLinks;
import org.corelink.node.gpu.ThrottleReason;
import org.corelink.node.gpu.Xid;
import org.jspecify.annotations.Nullable;

/** The readings of a GPU as labelled values. */
final class GpuReadingFacts {
    /** Metrics in the other groups of the page. */
    private static final Set<GpuMetric> SHOWN_ELSEWHERE = EnumSet.of(
            GpuMetric.UTILIZATION,
            GpuMetric.MEMORY_USED,
            GpuMetric.MEMORY_TOTAL,
            GpuMetric.HOST_MEMORY_USED,
            GpuMetric.TEMPERATURE,
            GpuMetric.SLOWDOWN_TEMPERATURE,
            GpuMetric.SHUTDOWN_TEMPERATURE,
            GpuMetric.POWER,
            GpuMetric.POWER_LIMIT,
            GpuMetric.FAN,
            GpuMetric.SM_CLOCK,
            GpuMetric.MEMORY_CLOCK,
            GpuMetric.PERFORMANCE_STATE,
            GpuMetric.CORRECTED_ERRORS,
            GpuMetric.UNCORRECTED_ERRORS,
            GpuMetric.LIFETIME_CORRECTED_ERRORS,
            GpuMetric.LIFETIME_UNCORRECTED_ERRORS,
            GpuMetric.RETIRED_PAGES_SINGLE_BIT,
            GpuMetric.RETIRED_PAGES_DOUBLE_BIT,
            GpuMetric.REMAPPED_ROWS_CORRECTED,
            GpuMetric.REMAPPED_ROWS_UNCORRECTED,
            GpuMetric.XID);

    private GpuReadingFacts() {}

    /** Utilisation, memory, temperature and power. */
    static List<Fact> meters(GpuReading reading) {
        return List.of(
                Fact.of("util", Quantity.percent(reading.utilizationPercent())),
                Fact.of("mem", Quantity.memory(reading)),
                Fact.of("temp", temperature(reading)),
                Fact.of("power", power(reading)));
    }

    /** Its bar ends where the card slows down. */
    private static Cell temperature(GpuReading reading) {
        Integer celsius = reading.temperatureCelsius();
        Integer slowdown = reading.value(GpuMetric.SLOWDOWN_TEMPERATURE);
        Integer shutdown = reading.value(GpuMetric.SHUTDOWN_TEMPERATURE);
        List<String> limits = new ArrayList<>();
        if (slowdown != null) {
            limits.add("throttles at " + slowdown + " °C");
        }
        if (shutdown != null) {
            limits.add("shuts down at " + shutdown + " °C");
        }
        return new Cell(Quantity.whole(celsius, "°C").text(), share(celsius, slowdown), String.join(", ", limits));
    }

    private static Cell power(GpuReading reading) {
        Integer watts = reading.powerWatts();
        Integer limit = reading.powerLimitWatts();
        return new Cell(Quantity.power(watts, limit).text(), share(watts, limit));
    }

    private static int share(@Nullable Integer part, @Nullable Integer whole) {
        return part == null || whole == null || whole <= 0
                ? Cell.NO_BAR
                : Math.clamp(Math.round(100.0 * part / whole), 0, 100);
    }

    /** The most important readings after the four main ones. */
    static List<Fact> others(GpuReading reading, PcieLinks pcie) {
        Integer pState = reading.value(GpuMetric.PERFORMANCE_STATE);
        return List.of(
                Fact.of("fan", Quantity.of(GpuMetric.FAN, reading)),
                Fact.of("smClock", Quantity.whole(reading.smClockMhz(), "MHz")),
                Fact.of("pState", pState == null ? null : "P" + pState),
                Fact.of("throttle", throttle(reading.throttleReasons())),
                Fact.of("pcieNow", PcieCells.now(pcie)),
                Fact.of("pcieBest", PcieCells.best(pcie)));
    }

    /** All other readings. */
    static List<Fact> more(GpuReading reading) {
        List<Fact> facts = new ArrayList<>(List.of(
                Fact.of("memExact", memory(reading.memoryUsedMiB(), reading.memoryTotalMiB())),
                Fact.of("memClock", Quantity.whole(reading.memoryClockMhz(), "MHz"))));
        Arrays.stream(GpuMetric.values())
                .filter(metric -> !SHOWN_ELSEWHERE.contains(metric))
                .forEach(metric -> facts.add(Fact.of(metric, reading)));
        return facts;
    }

    /** {@code "12282 / 24564 MiB"}, as nvidia-smi has it. */
    private static @Nullable String memory(@Nullable Integer used, @Nullable Integer total) {
        return used == null ? null : used + (total == null ? "" : " / " + total) + " MiB";
    }

    private static @Nullable String throttle(@Nullable Set<ThrottleReason> reasons) {
        if (reasons == null) {
            return null;
        }
        return reasons.isEmpty()
                ? "none"
                : reasons.stream().map(ThrottleReason::label).collect(Collectors.joining(", "));
    }

    /** What only grows. */
    static List<Fact> counters(GpuReading reading) {
        Integer xid = reading.value(GpuMetric.XID);
        return List.of(
                Fact.of("errors", errors(reading, GpuMetric.CORRECTED_ERRORS, GpuMetric.UNCORRECTED_ERRORS)),
                Fact.of(
                        "errorsEver",
                        errors(reading, GpuMetric.LIFETIME_CORRECTED_ERRORS, GpuMetric.LIFETIME_UNCORRECTED_ERRORS)),
                Fact.of(
                        "pages",
                        pair(
                                reading.value(GpuMetric.RETIRED_PAGES_SINGLE_BIT),
                                " single-bit",
                                reading.value(GpuMetric.RETIRED_PAGES_DOUBLE_BIT),
                                " double-bit")),
                Fact.of(
                        "rows",
                        errors(reading, GpuMetric.REMAPPED_ROWS_CORRECTED, GpuMetric.REMAPPED_ROWS_UNCORRECTED)),
                Fact.of("xid", xid == null ? null : Xid.inWords(xid)));
    }

    private static @Nullable String errors(GpuReading reading, GpuMetric corrected, GpuMetric uncorrected) {
        return pair(reading.value(corrected), " corrected", reading.value(uncorrected), " uncorrected");
    }

    private static @Nullable String pair(
            @Nullable Integer one, String what, @Nullable Integer other, String otherWhat) {
        if (one == null && other == null) {
            return null;
        }
        return count(one) + what + ", " + count(other) + otherWhat;
    }

    private static String count(@Nullable Integer number) {
        return number == null ? Cell.UNKNOWN.text() : number.toString();
    }
}
