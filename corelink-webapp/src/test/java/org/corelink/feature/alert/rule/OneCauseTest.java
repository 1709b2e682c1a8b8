package org.corelink.feature.alert.rule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.cluster.history.EventLog.ClusterEvent;
import org.corelink.cluster.history.EventLog.EventDetails;
import org.corelink.feature.alert.ProblemExamples;
import org.corelink.feature.alert.notify.AlertCluster;
import org.corelink.feature.alert.notify.AlertCluster.Node;
import org.corelink.feature.alert.notify.AlertCluster.Sent;
import org.corelink.feature.event.Incidents;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuMetric;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A cause with several symptoms is a single alert, with a single message at its end. */
class OneCauseTest {
    private static final Duration SHORT = Duration.ofMinutes(2);
    private static final Duration END = Duration.ofMinutes(5);
    private static final GpuCondition LOST = GpuCondition.ofFault(GpuCondition.LOST);

    private final AlertCluster cluster = AlertCluster.withRules(new SplittableRandom(1), 4, 2, BuiltInRules.ALL);
    private final Node victim = cluster.nodes.getLast();

    /** The errors of a GPU, and what they lead to. */
    @SuppressWarnings("ImmutableEnumChecker") // Readings never change.
    enum Cause {
        OFF_THE_BUS(with(GpuMetric.XID, 79), LOST, "GPU 1 lost (XID 79)"),
        HALT(with(GpuMetric.XID, 62), GpuCondition.ofFault("GPU requires reset"), "GPU 1 failed (XID 62)"),
        ADVICE(with(GpuMetric.XID, 150), GpuMetric.RECOVERY_ACTION, "GPU 1 needs a reset (XID 150)"),
        MEMORY(
                with(GpuMetric.XID, 48).with(GpuMetric.UNCORRECTED_ERRORS, 1),
                GpuMetric.RECOVERY_ACTION,
                "GPU 1 needs a reset (XID 48)"),
        COUNTED(with(GpuMetric.UNCORRECTED_ERRORS, 2), GpuMetric.RECOVERY_ACTION, "GPU 1 needs a reset (ECC errors)"),
        WORN(
                with(GpuMetric.XID, 64),
                GpuCondition.ofFault(GpuCondition.REMAPPING_FAILED),
                "GPU 1 has faulty VRAM (XID 64)");

        private final Gpu error;
        private final Gpu failure;
        private final String text;

        Cause(Gpu error, GpuCondition condition, String text) {
            this.error = error;
            this.failure = new Gpu(error.inventory(), error.reading(), condition);
            this.text = text;
        }

        Cause(Gpu error, GpuMetric advice, String text) {
            this.error = error;
            this.failure = error.with(advice, 1);
            this.text = text;
        }
    }

    private static Gpu with(GpuMetric metric, int value) {
        return ProblemExamples.gpu(1).with(metric, value);
    }

    private static Gpu lost(int index) {
        Gpu gpu = ProblemExamples.gpu(index);
        return new Gpu(gpu.inventory(), gpu.reading(), LOST);
    }

    private void show(NodeView node, Duration time) {
        victim.shown = node.state();
        cluster.run(time);
    }

    private void show(Gpu second, Duration time) {
        show(Views.with(ProblemExamples.WELL, List.of(ProblemExamples.gpu(0), second), null), time);
    }

    private void repair() {
        show(ProblemExamples.FIRST, END);
    }

    private List<Problem> problems() {
        return Stream.of(cluster.nodes.getFirst().console)
                .map(Objects::requireNonNull)
                .flatMap(console ->
                        console.view.node(victim.id).orElseThrow().log().current())
                .toList();
    }

    private List<Boolean> messages() {
        return cluster.sent.stream().map(Sent::open).toList();
    }

    @ParameterizedTest
    @EnumSource
    void anErrorAndTheFailureOfItsGpuAreOneProblem(Cause cause) {
        show(ProblemExamples.FIRST, SHORT);
        show(cause.error, Duration.ofSeconds(20));
        assertThat(problems()).hasSize(1);
        show(cause.failure, SHORT);
        assertThat(problems()).extracting(Problem::text).containsExactly(cause.text);
        // The errors are known from the events.
        cluster.nodes.getFirst().stop(true);
        cluster.run(SHORT);
        cluster.nodes.getFirst().start();
        cluster.run(Duration.ofHours(2));
        assertThat(problems()).extracting(Problem::text).containsExactly(cause.text);
        repair();
        assertThat(problems()).isEmpty();
        assertThat(messages()).isEqualTo(cause == Cause.WORN ? List.of(true) : List.of(true, false));
        assertThat(Incidents.problems(cluster.nodes.getFirst().events)).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource
    void theErrorsOfAFailureDoNotReturnAfterIt(Cause cause) {
        show(ProblemExamples.FIRST, SHORT);
        show(cause.failure, SHORT);
        repair();
        assertThat(problems()).isEmpty();
        assertThat(cluster.sent).hasSize(cause == Cause.WORN ? 1 : 2);
    }

    /** A former release has reported two problems, and one of them is not over. */
    @Test
    void anUpgradeSendsNoSecondMessage() {
        show(ProblemExamples.FIRST, SHORT);
        show(Cause.OFF_THE_BUS.error, Duration.ofSeconds(20));
        show(Cause.OFF_THE_BUS.failure, SHORT);
        List<Node> consoles = cluster.nodes.subList(0, 2);
        consoles.forEach(node -> node.stop(true));
        consoles.forEach(node -> node.events =
                node.events.stream().map(OneCauseTest::ofFormerRelease).toList());
        cluster.run(SHORT);
        consoles.forEach(Node::start);
        cluster.run(SHORT);
        assertThat(problems()).extracting(Problem::text).containsExactly(Cause.OFF_THE_BUS.text);
        assertThat(messages()).containsExactly(true);
        repair();
        assertThat(messages()).containsExactly(true, false);
    }

    private static ClusterEvent ofFormerRelease(ClusterEvent event) {
        EventDetails news = event.news();
        String reason = news.storedText().replaceFirst(" \\(XID.*", "");
        return new ClusterEvent(
                event.number(),
                event.time(),
                new EventDetails(
                        news.kind(), news.node(), news.host(), news.gpus(), news.count(), reason, news.problem()));
    }

    @Test
    void anErrorWithAnotherRepairStaysAProblem() {
        show(ProblemExamples.FIRST, SHORT);
        Gpu cable = with(GpuMetric.XID, 54);
        show(new Gpu(cable.inventory(), cable.reading(), LOST), SHORT);
        assertThat(problems())
                .extracting(Problem::text)
                .containsExactly("GPU 1 lost", "GPU 1 reported XID 54 (auxiliary power is not connected)");
    }

    @Test
    void anErrorOfAnotherGpuStaysAProblem() {
        show(ProblemExamples.FIRST, SHORT);
        Gpu first = ProblemExamples.gpu(0).with(GpuMetric.XID, 62);
        show(Views.with(ProblemExamples.WELL, List.of(first, lost(1)), null), SHORT);
        assertThat(problems()).extracting(Problem::gpu).containsExactly(1, 0);
    }

    /** Somebody waits with the reset, and the card has another error a day later. */
    @Test
    void aLaterErrorOfAGpuThatAnswersIsNews() {
        show(ProblemExamples.FIRST, SHORT);
        show(Cause.ADVICE.failure, Duration.ofHours(3));
        show(Cause.ADVICE.failure.with(GpuMetric.XID, 95), SHORT);
        assertThat(problems()).hasSize(2);
        assertThat(messages()).containsExactly(true, true);
    }

    @Test
    void historyHasTheStartThatTheActiveAlertHadAndItsTrueEnd() {
        show(ProblemExamples.FIRST, SHORT);
        show(with(GpuMetric.TEMPERATURE, 99), Duration.ofMinutes(20));
        Instant since = Objects.requireNonNull(problems().getFirst().since());
        show(ProblemExamples.FIRST, Duration.ofMinutes(20));

        assertThat(Incidents.problems(cluster.nodes.getFirst().events))
                .singleElement()
                .satisfies(incident -> {
                    assertThat(incident.start()).isCloseTo(since, within(10, ChronoUnit.SECONDS));
                    assertThat(incident.end())
                            .isCloseTo(since.plus(Duration.ofMinutes(20)), within(10, ChronoUnit.SECONDS));
                });
    }

    /** A reset is due, and the GPU is lost before anybody has reset it. */
    @Test
    void aProblemDoesNotEndByAWorseOne() {
        show(ProblemExamples.FIRST, SHORT);
        show(Cause.ADVICE.failure, SHORT);
        show(lost(1), END);
        assertThat(messages()).containsExactly(true, true);
        show(Views.with(ProblemExamples.WELL, List.of(lost(0), lost(1)), "GPU is lost"), END);
        assertThat(messages()).containsExactly(true, true, true);
        repair();
        assertThat(messages()).containsExactly(true, true, true, false, false, false);
        assertThat(Incidents.problems(cluster.nodes.getFirst().events)).allMatch(incident -> incident.end() != null);
    }

    /** After the restart that its problem needs, the driver lists no GPU at all. */
    @Test
    void theOnlyGpuOfANodeIsLostOnce() {
        NodeView node = Views.with(ProblemExamples.WELL, List.of(ProblemExamples.gpu(0)), null);
        show(node, SHORT);
        show(Views.with(node, List.of(lost(0)), null), SHORT);
        victim.stop(true);
        cluster.run(SHORT);
        victim.start();
        show(Views.with(node, List.of(), "no GPU found"), END);
        assertThat(messages()).containsExactly(true);
        show(node, END);
        assertThat(messages()).containsExactly(true, false);
    }

    @Test
    void aGpuThatIsMissingAfterARestartWasLostBefore() {
        show(ProblemExamples.FIRST, SHORT);
        show(lost(1), SHORT);
        victim.stop(true);
        cluster.run(SHORT);
        victim.start();
        NodeView rebooted = ProblemExamples.of(ProblemKind.REBOOT);
        show(Views.with(rebooted, List.of(ProblemExamples.gpu(0)), "GPU missing at 0000:41:00.0"), END);
        assertThat(messages()).containsExactly(true);
        show(Views.with(rebooted, ProblemExamples.FIRST.state().gpus(), null), END);
        assertThat(messages()).containsExactly(true, false);
    }

    /** Each error replaces the one before. */
    @Test
    void errorsThatFollowEachOtherAreReportedInTime() {
        show(ProblemExamples.FIRST, SHORT);
        for (int count = 1; count <= 8; count++) {
            show(with(GpuMetric.XID, 74).with(GpuMetric.XID_COUNT, count), Duration.ofSeconds(20));
        }
        assertThat(messages()).containsExactly(true);
    }

    @Test
    void aDriverThatFailsIncludesTheErrorsOfAllItsGpus() {
        show(ProblemExamples.FIRST, SHORT);
        List<Gpu> errors = Stream.of(0, 1)
                .map(index -> ProblemExamples.gpu(index).with(GpuMetric.XID, 119))
                .toList();
        show(Views.with(ProblemExamples.WELL, errors, null), Duration.ofSeconds(10));
        show(Views.with(ProblemExamples.WELL, List.of(errors.getFirst(), lost(1)), null), Duration.ofSeconds(10));
        show(Views.with(ProblemExamples.WELL, List.of(lost(0), lost(1)), "GPU is lost"), SHORT);
        assertThat(problems()).extracting(Problem::text).containsExactly("GPU driver not responding (XID 119)");
        repair();
        assertThat(messages()).containsExactly(true, false);
    }
}
