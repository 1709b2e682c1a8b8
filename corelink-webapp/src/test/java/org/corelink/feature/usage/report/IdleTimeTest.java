package org.corelink.feature.usage.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.corelink.cluster.history.MetricHistory.MetricSeries;
import org.corelink.cluster.history.TrackedMetric;
import org.corelink.cluster.history.metric.HistoryPeriod;
import org.corelink.cluster.history.metric.StoredReadings.PeriodHistory;
import org.corelink.feature.usage.report.IdleHosts.IdleHost;
import org.corelink.node.gpu.GpuMetric;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IdleTimeTest {
    private static final long START = Instant.parse("2026-11-20T00:00:00Z").getEpochSecond();
    private static final HistoryPeriod HOURS = new HistoryPeriod(START, START + 6 * 3_600, 3_600);
    private static final int TOTAL_MIB = 80_000;

    /** A GPU with this utilisation and memory in each hour, and 50 W. */
    private static List<MetricSeries> gpu(List<@Nullable Integer> percent, Integer memory) {
        List<@Nullable Integer> mib = new ArrayList<>(percent);
        mib.replaceAll(value -> value == null ? null : memory);
        List<@Nullable Integer> watts = new ArrayList<>(percent);
        watts.replaceAll(value -> value == null ? null : (Integer) 50);
        return List.of(
                new MetricSeries(TrackedMetric.of(GpuMetric.UTILIZATION), percent),
                new MetricSeries(TrackedMetric.of(GpuMetric.UTILIZATION).maximum(), percent),
                new MetricSeries(TrackedMetric.of(GpuMetric.MEMORY_USED), mib),
                new MetricSeries(TrackedMetric.of(GpuMetric.POWER), watts));
    }

    @SafeVarargs
    private static IdleTime of(List<MetricSeries>... gpus) {
        TreeMap<Integer, List<MetricSeries>> byIndex = new TreeMap<>();
        for (List<MetricSeries> gpu : gpus) {
            byIndex.put(byIndex.size(), gpu);
        }
        return IdleTime.of(HOURS, List.of(IdleHours.of(new PeriodHistory(HOURS, List.of(), byIndex), _ -> TOTAL_MIB)));
    }

    @Test
    void hostIsIdleWhileNoneOfItsGpusIsUsed() {
        IdleTime time = of(gpu(List.of(0, 0, 97, 0, 4, 0), 500), gpu(List.of(0, 60, 0, 0, 0, 0), 500));
        assertThat(time.seconds()).isEqualTo(4 * 3_600);
        assertThat(time.kilowattHours().get(LocalDate.parse("2026-11-20"))).isCloseTo(0.4, within(1e-9));
    }

    @Test
    void heldMemoryIsUse() {
        assertThat(of(gpu(List.of(0, 0, 0, 0, 0, 0), TOTAL_MIB / 2)).seconds()).isZero();
    }

    /** The node was perhaps switched off within the hours beside the gap. */
    @Test
    void unknownHoursAndTheirNeighboursAreNotIdle() {
        IdleTime time = of(gpu(Arrays.asList(null, 0, 0, 0, null, 0), 500));
        assertThat(time.seconds()).isEqualTo(3_600);
        assertThat(time.first()).isEqualTo(START + 3_600);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1 | ws1
        2 | ws1 and ws2
        5 | ws1, ws2, ws3, ws4 and ws5
        6 | ws1, ws2, ws3, ws4 and 2 more
        """)
    void idleHostsAreNamed(int count, String expected) {
        List<IdleHost> hosts = new ArrayList<>(List.of(new IdleHost("busy", 0.2, 9, Cost.NONE)));
        for (int i = 1; i <= count; i++) {
            hosts.add(new IdleHost("ws" + i, 0.71, 14, Cost.NONE));
        }
        IdleHosts idle = IdleHosts.of(hosts);
        assertThat(idle.hosts()).isEqualTo(expected);
        assertThat(idle.percent()).isEqualTo(71);
        assertThat(idle.energy()).startsWith(14 * count + "").endsWith("kWh");
    }

    private static IdleHours part(int firstHour, Map<Integer, List<MetricSeries>> gpus) {
        long start = START + firstHour * 3_600L;
        HistoryPeriod period = new HistoryPeriod(start, start + 3 * 3_600, 3_600);
        return IdleHours.of(new PeriodHistory(period, List.of(), new TreeMap<>(gpus)), _ -> TOTAL_MIB);
    }

    @Test
    void storedPartsCountLikeOneHistory() {
        List<MetricSeries> idle = gpu(List.of(0, 0, 0), 500);
        IdleHours first = part(0, Map.of(1, idle));
        assertThat(IdleTime.of(HOURS, List.of(first, part(3, Map.of(1, idle)))).seconds())
                .isEqualTo(6 * 3_600);
        assertThat(IdleTime.of(HOURS, List.of(first)).seconds())
                .as("a gap follows")
                .isEqualTo(2 * 3_600);
        List<IdleHours> extended = List.of(first, part(3, Map.of(0, idle, 1, idle)));
        assertThat(IdleTime.of(HOURS, extended).seconds())
                .as("GPU 0 is unknown at first")
                .isEqualTo(2 * 3_600);
        assertThat(IdleTime.of(new HistoryPeriod(START + 3_600, START + 3 * 3_600, 3_600), extended)
                        .seconds())
                .as("GPU 0 is outside of the period")
                .isEqualTo(2 * 3_600);
    }
}
