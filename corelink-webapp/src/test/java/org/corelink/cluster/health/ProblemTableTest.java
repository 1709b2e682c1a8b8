package org.corelink.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Row;
import org.corelink.cluster.Views;
import org.corelink.gossip.MemberState;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.gpu.ThrottleReason;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProblemTableTest {
    private static Row row(int celsius, @Nullable Integer slowdown, Set<ThrottleReason> reasons) {
        Map<GpuMetric, Integer> values = new EnumMap<>(GpuMetric.class);
        values.put(GpuMetric.TEMPERATURE, celsius);
        if (slowdown != null) {
            values.put(GpuMetric.SLOWDOWN_TEMPERATURE, slowdown);
        }
        Gpu gpu = new Gpu(0, "H100", PcieLink.UNKNOWN, new GpuReading(values, reasons, null));
        return Row.of(Views.with(Views.node("a"), List.of(gpu), null))
                .findFirst()
                .orElseThrow();
    }

    private static Optional<ProblemKind> kind(Row row) {
        return row.problem().map(Problem::kind);
    }

    @ParameterizedTest
    @CsvSource({"84, , false", "85, , true", "85, 93, false", "90, 93, true", "70, 72, true"})
    void hotIsCloseToTheTemperatureAtWhichTheCardSlowsDown(int celsius, Integer slowdown, boolean hot) {
        assertThat(kind(row(celsius, slowdown, Set.of())).stream().toList())
                .isEqualTo(hot ? List.of(ProblemKind.HOT) : List.of());
    }

    @Test
    void powerLimitAndIdlenessAreNoTroubleButHeatAndPowerSupplyAre() {
        assertThat(kind(row(50, null, Set.of(ThrottleReason.IDLE, ThrottleReason.POWER_CAP))))
                .isEmpty();
        assertThat(kind(row(50, null, Set.of(ThrottleReason.SOFTWARE_THERMAL)))).contains(ProblemKind.HEAT);
        assertThat(kind(row(50, null, Set.of(ThrottleReason.POWER_BRAKE)))).contains(ProblemKind.THROTTLED);
    }

    @Test
    void brokenIsOnlyTheGpuThatFailsOrIsMissing() {
        Gpu well = Views.node("x", 1).state().gpus().getFirst();
        Gpu lost = new Gpu(well.inventory().withIndex(1), GpuReading.UNKNOWN, GpuCondition.ofFault("GPU is lost"));
        assertThat(Row.of(Views.with(Views.node("x"), List.of(well, lost), "GPU 1 is lost"))
                        .map(ProblemTableTest::kind)
                        .map(trouble -> trouble.map(ProblemKind::state).orElse("none")))
                .containsExactly("none", "broken");
        NodeView missing =
                Views.with(Views.node("x"), List.of(well), "GPU missing: GeForce RTX 4090 at 00000000:C1:00.0");
        assertThat(Row.of(missing).map(ProblemTableTest::kind)).containsExactly(Optional.empty());
        assertThat(texts(missing)).containsExactly("GPU missing");
        assertThat(missing.problems().getFirst().describe().cause()).contains("GeForce RTX 4090 at 00000000:C1:00.0");
        assertThat(Row.of(Views.node("x")).map(ProblemTableTest::kind))
                .allMatch(trouble ->
                        trouble.filter(ProblemKind.DRIVER_FAILS::equals).isPresent());
    }

    @Test
    void aNodeThatHasNoCardIsWellWhateverItsDriver() {
        NodeView without = Views.with(Views.node("x"), List.of(), GpuSample.NO_DEVICE);
        assertThat(Row.of(without).map(Row::severity)).containsExactly(0);
        assertThat(without.isInTrouble()).isFalse();
        Gpu silent = Views.node("x", 1).state().gpus().getFirst().withoutReading();
        NodeView gone = Views.with(Views.node("x"), List.of(silent), GpuSample.NO_DEVICE);
        assertThat(texts(gone)).as("it had one").containsExactly("GPU 0 returns no metrics");
        assertThat(gone.isInTrouble()).isTrue();
    }

    @Test
    void nodesThatAreGoneComeBeforeAllOthersAndThoseThatLeftAreWell() {
        List<Integer> severities = Stream.of(MemberState.DOWN, MemberState.STALE, MemberState.SUSPECT, MemberState.LEFT)
                .map(state -> Views.with(Views.node("a", 1), state, "").severity())
                .toList();
        assertThat(severities)
                .isSortedAccordingTo(Comparator.reverseOrder())
                .doesNotHaveDuplicates()
                .endsWith(0);
        assertThat(row(99, null, Set.of()).severity()).isBetween(1, severities.get(2));
    }

    private static List<String> texts(NodeView node) {
        return node.problems().stream().map(node::inWords).toList();
    }

    @Test
    void reasonNamesTheAffectedGpuOnly() {
        Gpu well = Views.node("x", 1).state().gpus().getFirst();
        Gpu lost = new Gpu(well.inventory().withIndex(3), GpuReading.UNKNOWN, GpuCondition.ofFault("GPU is lost"));
        Gpu hot = row(91, null, Set.of(ThrottleReason.HARDWARE_THERMAL)).gpu();
        assertThat(texts(Views.with(Views.node("x"), List.of(hot, lost), "GPU 3: GPU is lost")))
                .containsExactly("GPU 3 lost", "GPU 0 overheating, throttled at 91 °C");
        assertThat(Views.with(Views.node("x"), List.of(hot, lost), "GPU 3: GPU is lost").problems().stream()
                        .map(Problem::level))
                .containsExactly(Level.BAD, Level.WARN);
    }

    @Test
    void driverThatFailsIsOneProblemOfTheNode() {
        Gpu silent = Views.node("x", 1).state().gpus().getFirst().withoutReading();
        Gpu other = new Gpu(silent.inventory().withIndex(1), silent.reading(), silent.condition());
        assertThat(texts(
                        Views.with(Views.node("x"), List.of(silent, other), "no answer from the GPU driver for 2 min")))
                .containsExactly("GPU driver not responding");
        String message = "nvidia-smi exited with 9: it has failed because it could not communicate with the driver";
        assertThat(texts(Views.with(Views.node("x"), List.of(), message))).containsExactly("GPU driver not responding");
    }

    @Test
    void nodeThatHasJustStartedIsWell() {
        assertThat(texts(Views.with(Views.node("x"), List.of(), NodeState.GPUS_NOT_READ)))
                .isEmpty();
    }

    @Test
    void nodeThatIsNotOnlineHasOneProblem() {
        Instant since = Instant.parse("2026-12-20T03:00:00Z");
        assertThat(texts(Views.since(Views.with(Views.node("a", 1), MemberState.DOWN, "port closed"), since)))
                .containsExactly("Offline since 2026-12-20T03:00Z");
        assertThat(texts(Views.with(Views.node("a", 1), MemberState.SUSPECT, "")))
                .containsExactly("Unreachable");
    }
}
