package org.corelink.cluster.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.cluster.history.MetricHistory.MetricSeries;
import org.corelink.cluster.history.MetricHistory.NodeHistory;
import org.corelink.cluster.history.MetricHistory.NodeTracks;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.NodeId;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class MetricHistoryTest {
    private static final Instant START = Instant.parse("2026-11-27T10:00:00Z");
    private static final NodeId NODE = new NodeId("3fa2");

    private final MetricHistory history = new MetricHistory(_ -> List.of());

    private void add(long step, NodeView... nodes) {
        history.add(Views.view(step, nodes), step, START.plus(MetricHistory.STEP.multipliedBy(step)));
    }

    private List<@Nullable Integer> utilization(int gpu) {
        return history.recent(NODE, gpu, GpuMetric.UTILIZATION, MetricHistory.STEPS);
    }

    @Test
    void valuesComeBackTheOldestFirst() {
        add(100, Views.node("3fa2", 10));
        add(101, Views.node("3fa2", 20));
        add(102, Views.node("3fa2", 30));
        assertThat(utilization(0)).containsExactly(10, 20, 30);
        assertThat(history.of(NODE).step()).isEqualTo(102);
        assertThat(history.of(NODE).end()).isEqualTo(START.plusSeconds(1_020));
    }

    @Test
    void readingsFromBeforeTheStartComeFirst() {
        MetricHistory restored = new MetricHistory(_ ->
                List.of(Views.node("3fa2", 1).state(), Views.node("3fa2", 2).state()));
        restored.add(Views.view(7, Views.node("3fa2", 3)), 7, START);
        assertThat(restored.recent(NODE, 0, GpuMetric.UTILIZATION, MetricHistory.STEPS))
                .containsExactly(1, 2, 3);
    }

    @Test
    void historyOfANodeThatIsGoneEndsAfterAnHour() {
        NodeView gone = Views.with(Views.node("3fa2", 10), MemberState.DOWN, "silent");
        add(0, Views.node("3fa2", 10));
        add(MetricHistory.STEPS - 1, gone);
        assertThat(utilization(0)).startsWith(10);
        add(MetricHistory.STEPS, gone);
        assertThat(history.of(NODE)).isEqualTo(NodeHistory.NONE);
    }

    @Test
    void allQuantitiesOfGpuAreKept() {
        add(1, Views.node("3fa2", 97));
        assertThat(history.of(NODE).gpus().get(0))
                .extracting(series -> series.metric().jsonName(), MetricSeries::values)
                .containsExactly(
                        tuple("utilizationPercent", List.of(97)),
                        tuple("memoryUsedBytes", List.of(12_282)),
                        tuple("temperatureCelsius", List.of(71)),
                        tuple("powerWatts", List.of(310)));
    }

    @Test
    void unknownStaysUnknownAndZeroStaysZero() {
        add(1, Views.node("3fa2", 0, null));
        assertThat(utilization(0)).containsExactly(0);
        assertThat(utilization(1)).containsExactly((Integer) null);
        assertThat(history.of(NODE).node())
                .extracting(MetricSeries::values)
                .containsOnly(Collections.singletonList(null));
    }

    @Test
    void afterAnHourTheOldestGoes() {
        for (int step = 0; step < MetricHistory.STEPS + 5; step++) {
            add(step, Views.node("3fa2", step % 100));
        }
        assertThat(utilization(0))
                .hasSize(MetricHistory.STEPS)
                .startsWith(5, 6, 7)
                .endsWith((MetricHistory.STEPS + 4) % 100);
    }

    @Test
    void stepsThatNobodySawAreUnknown() {
        add(7, Views.node("3fa2", 50));
        add(10, Views.node("3fa2", 60));
        assertThat(utilization(0)).isEqualTo(Arrays.asList(50, null, null, 60));
    }

    @Test
    void afterPauseOfMoreThanAnHourNothingOldIsLeft() {
        for (int step = 0; step < MetricHistory.STEPS; step++) {
            add(step, Views.node("3fa2", 50));
        }
        add(10L * MetricHistory.STEPS + 3, Views.node("3fa2", 60));
        assertThat(utilization(0)).hasSize(MetricHistory.STEPS).endsWith(60).containsOnlyOnce(60);
        assertThat(utilization(0).subList(0, MetricHistory.STEPS - 1)).containsOnlyNulls();
    }

    @Test
    void lastKnownValuesOfSilentNodeAreNotKeptAsItsCourse() {
        add(1, Views.node("3fa2", 50));
        long step = 2;
        for (MemberState state : List.of(MemberState.SUSPECT, MemberState.DOWN, MemberState.STALE, MemberState.LEFT)) {
            add(step++, Views.with(Views.node("3fa2", 50), state, "silent"));
        }
        assertThat(utilization(0)).startsWith(50);
        assertThat(utilization(0).subList(1, utilization(0).size())).containsOnlyNulls();
    }

    @Test
    void nodeThatComesLaterHasNoPast() {
        add(1, Views.node("other", 1));
        add(2, Views.node("other", 2), Views.node("3fa2", 30));
        assertThat(utilization(0)).isEqualTo(Arrays.asList(null, 30));
    }

    @Test
    void nodeThatIsForgottenTakesItsHistoryWithIt() {
        add(1, Views.node("3fa2", 10, 20));
        add(2);
        assertThat(history.of(NODE)).isEqualTo(NodeHistory.NONE);
        assertThat(history.gpuTracks()).isZero();
        add(3, Views.node("3fa2", 40));
        assertThat(utilization(0)).isEqualTo(Arrays.asList(null, null, 40));
    }

    @Test
    void gpuThatIsNotListedForAWhileKeepsItsCourse() {
        add(1, Views.node("3fa2", 10, 20));
        add(2, Views.node("3fa2"));
        add(3, Views.node("3fa2", 30, 40));
        assertThat(utilization(1)).isEqualTo(Arrays.asList(20, null, 40));
    }

    @Test
    void nodeThatNumbersItsGpusAnewAllTheTimeFillsNoMemory() {
        for (int step = 0; step < 200; step++) {
            Gpu gpu = new Gpu(step, "any", new PcieLink(4, 16), GpuReading.UNKNOWN);
            add(step, Views.with(Views.node("3fa2", 1), List.of(gpu), null));
            assertThat(history.gpuTracks()).isBetween(1, NodeTracks.MAX_GPUS);
        }
    }

    @Test
    void recentValuesAreTheNewest() {
        for (int step = 0; step < 50; step++) {
            add(step, Views.node("3fa2", step));
        }
        assertThat(history.recent(NODE, 0, GpuMetric.UTILIZATION, 3)).containsExactly(47, 48, 49);
        assertThat(history.recent(NODE, 9, GpuMetric.UTILIZATION, 3)).isEmpty();
        assertThat(history.recent(new NodeId("nobody"), 0, GpuMetric.UTILIZATION, 3))
                .isEmpty();
    }

    @Test
    void stepsFollowTheClockAlsoWhereItIsNegative() {
        long step = MetricHistory.STEP.toNanos();
        assertThat(steps(-step - 1, -step, -1, 0, step - 1, step)).containsExactly(-2L, -1L, -1L, 0L, 0L, 1L);
        add(-2, Views.node("3fa2", 1));
        add(-1, Views.node("3fa2", 2));
        add(0, Views.node("3fa2", 3));
        assertThat(utilization(0)).containsExactly(1, 2, 3);
        assertThat(history.isNew(0)).isFalse();
        assertThat(history.isNew(1)).isTrue();
    }

    /** The page on readings states these figures. */
    @Test
    void anHourOf254NodesWith8GpusTakesLessThan7MB() {
        assertThat(MetricHistory.bytes(254, 8)).isEqualTo(6_035_040).isLessThan(7_000_000);
        assertThat(MetricHistory.bytes(255, NodeTracks.MAX_GPUS)).isEqualTo(11_934_000);
        NodeView[] nodes = IntStream.range(0, 254)
                .mapToObj(i -> Views.node("node-%03d".formatted(i), 1, 2, 3, 4, 5, 6, 7, 8))
                .toArray(NodeView[]::new);
        add(1, nodes);
        assertThat(history.gpuTracks()).isEqualTo(254 * 8);
    }

    static List<TrackedMetric<?>> metrics() {
        return Stream.concat(TrackedMetric.OF_GPU.stream(), TrackedMetric.OF_NODE.stream())
                .<TrackedMetric<?>>map(metric -> metric)
                .toList();
    }

    @ParameterizedTest
    @MethodSource("metrics")
    void everyMetricKeepsItsRangeAndNothingElse(TrackedMetric<?> metric) {
        int highest = Math.min(metric.highest(), metric.lowest() + metric.unknown() - 1);
        assertThat(metric.value(metric.code(metric.lowest()))).isEqualTo(metric.lowest());
        assertThat(metric.value(metric.code(highest))).isEqualTo(highest);
        assertThat(highest).isGreaterThan(metric.highest() - 3);
        assertThat(metric.value(metric.code(null))).isNull();
        assertThat(metric.value(metric.code(metric.lowest() - 1))).isNull();
        assertThat(metric.value(metric.code(metric.highest() + 1))).isNull();
        assertThat(metric.value(metric.code(Integer.MIN_VALUE))).isNull();
        assertThat(metric.value(metric.code(Integer.MAX_VALUE))).isNull();
    }

    @Test
    void emptyViewIsAStepToo() {
        history.add(ClusterView.EMPTY, 1, START);
        add(2, Views.node("3fa2", 5));
        assertThat(utilization(0)).isEqualTo(Arrays.asList(null, 5));
    }

    private List<Long> steps(long... nanos) {
        return Arrays.stream(nanos).mapToObj(history::stepAt).toList();
    }

    @Test
    void pastOfManySimulatedNodesIsComputedOverSeveralSteps() {
        List<NodeId> replayed = new ArrayList<>();
        MetricHistory simulated = new MetricHistory(id -> {
            replayed.add(id);
            return List.of();
        });
        NodeView[] nodes = IntStream.range(0, 30)
                .mapToObj(number -> Views.node("sim" + number, 10))
                .map(node -> Views.saying(node, Views.simulated(node.state())))
                .toArray(NodeView[]::new);
        simulated.add(Views.view(1, nodes), 100, START);
        assertThat(replayed).hasSize(24);
        simulated.add(Views.view(2, nodes), 101, START.plus(MetricHistory.STEP));
        assertThat(replayed).hasSize(30).doesNotHaveDuplicates();
    }
}
