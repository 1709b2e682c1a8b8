package org.corelink.cluster.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.cluster.health.ProblemLog;
import org.corelink.cluster.history.EventLog.EventDetails;
import org.corelink.gossip.MemberState;
import org.corelink.node.DetailExamples;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.GpuSample;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A problem causes an event after its delay, and a second event when it is over. */
class ProblemEventsTest {
    private static final NodeView THREE_GPUS = Views.node("1", 50, 60, 70);

    private static final Instant BEGIN = Instant.parse("2026-12-20T12:00:00Z");

    private ProblemEvents events = ProblemEvents.NONE;
    private ClusterView view = ClusterView.EMPTY;
    private Instant now = BEGIN;

    /** The events of a look at these nodes, a second after the one before. */
    private List<EventDetails> look(NodeView... nodes) {
        List<EventDetails> news = new ArrayList<>();
        now = now.plusSeconds(1);
        view = Views.withOthers(view, List.of(nodes), now);
        events = events.after(view, now, news);
        return news;
    }

    private List<EventDetails> lookFor(int seconds, NodeView... nodes) {
        return IntStream.range(0, seconds)
                .mapToObj(_ -> look(nodes))
                .flatMap(List::stream)
                .toList();
    }

    private static EventDetails event(EventKind kind, List<Integer> gpus, String reason, String problem) {
        return new EventDetails(kind, THREE_GPUS.id(), "1", gpus, 1, reason, problem);
    }

    private static NodeView withCondition(NodeView node, int index, GpuCondition condition) {
        List<Gpu> gpus = new ArrayList<>(node.state().gpus());
        Gpu before = gpus.get(index);
        gpus.set(index, new Gpu(before.inventory(), before.reading(), condition));
        return Views.with(node, gpus, null);
    }

    private static NodeView without(NodeView node, int index) {
        List<Gpu> gpus = new ArrayList<>(node.state().gpus());
        gpus.remove(index);
        return Views.with(node, gpus, null);
    }

    @Test
    void healthyNodeIsNoNews() {
        assertThat(look(THREE_GPUS)).isEmpty();
        assertThat(look(THREE_GPUS, Views.node("2", 1))).isEmpty();
    }

    @Test
    void lostGpuIsReportedAtOnceAndItsReturnAfterAMinute() {
        look(THREE_GPUS);
        NodeView lost = withCondition(THREE_GPUS, 1, GpuCondition.ofFault("GPU is lost"));
        assertThat(look(lost)).containsExactly(event(EventKind.GPU_LOST, List.of(1), "GPU 1 lost", "gpu-lost"));
        assertThat(look(lost)).isEmpty();
        assertThat(lookFor(30, THREE_GPUS)).isEmpty();
        assertThat(lookFor(30, lost)).as("it has not worked for a minute").isEmpty();
        assertThat(lookFor(62, THREE_GPUS))
                .containsExactly(event(EventKind.GPU_BACK, List.of(1), "over: GPU 1 lost", "gpu-lost"));
    }

    @Test
    void gpuThatIsNotListedAnyMoreIsLost() {
        look(THREE_GPUS);
        assertThat(look(without(THREE_GPUS, 2)))
                .containsExactly(event(EventKind.GPU_LOST, List.of(2), "GPU 2 missing", "gpu-lost"));
    }

    @Test
    void driverThatHangsLosesAllGpusInOneEvent() {
        look(THREE_GPUS);
        List<Gpu> silent =
                THREE_GPUS.state().gpus().stream().map(Gpu::withoutReading).toList();
        assertThat(look(Views.with(THREE_GPUS, silent, "the driver hangs")))
                .containsExactly(event(EventKind.GPU_LOST, List.of(0, 1, 2), "the driver hangs", "gpu-lost"));
    }

    @Test
    void replacedDriverIsReported() {
        look(THREE_GPUS);
        NodeView replaced = Views.with(THREE_GPUS, THREE_GPUS.state().gpus(), GpuSample.DRIVER_REPLACED);
        assertThat(look(replaced)).singleElement().satisfies(event -> {
            assertThat(event.kind()).isEqualTo(EventKind.PROBLEM);
            assertThat(event.problem()).isEqualTo("driver-replaced");
        });
        assertThat(lookFor(62, THREE_GPUS)).extracting(EventDetails::kind).containsExactly(EventKind.PROBLEM_OVER);
    }

    private static NodeView withError(NodeView node, @Nullable Integer xid, int... indices) {
        List<Gpu> gpus = new ArrayList<>(node.state().gpus());
        for (int index : indices) {
            Gpu before = gpus.get(index);
            Map<GpuMetric, Integer> values = new EnumMap<>(before.reading().values());
            values.compute(GpuMetric.XID, (_, _) -> xid);
            gpus.set(index, new Gpu(before.inventory(), new GpuReading(values, null, null), before.condition()));
        }
        return Views.with(node, gpus, null);
    }

    @Test
    void errorNumberOfTheDriverIsToldOnceInWordsWithAllItsGpus() {
        look(THREE_GPUS);
        NodeView faulty = withError(THREE_GPUS, 31, 0, 2);
        assertThat(look(faulty))
                .containsExactly(event(
                        EventKind.GPU_ERROR, List.of(0, 2), "GPUs 0, 2 reports XID 31: GPU memory page fault", "xid"));
        assertThat(look(faulty)).isEmpty();
        assertThat(look(withError(faulty, 7, 2)))
                .containsExactly(event(EventKind.GPU_ERROR, List.of(2), "GPU 2 reports XID 7", "xid"));
    }

    @Test
    void errorNumberThatAHeartbeatHasNoRoomForIsNotToldAgain() {
        look(THREE_GPUS);
        look(withError(THREE_GPUS, 31, 1));
        assertThat(look(THREE_GPUS)).isEmpty();
        assertThat(look(withError(THREE_GPUS, 31, 1))).isEmpty();
    }

    @Test
    void equalErrorNumberAfterARestartIsAnotherError() {
        look(THREE_GPUS);
        look(withError(THREE_GPUS, 31, 1));
        look(Views.saying(THREE_GPUS, NodeState.starting("0.02.0")));
        assertThat(look(withError(THREE_GPUS, 31, 1))).hasSize(1);
    }

    @Test
    void nodeThatHasNotReadItsGpusYetHasNotLostThem() {
        look(THREE_GPUS);
        NodeView restarted = Views.saying(THREE_GPUS, NodeState.starting("0.02.0"));
        assertThat(look(restarted)).isEmpty();
        assertThat(look(THREE_GPUS)).isEmpty();
    }

    @Test
    void lastWordOfANodeThatIsDownIsNoNews() {
        look(THREE_GPUS);
        assertThat(look(Views.with(without(THREE_GPUS, 0), MemberState.DOWN, "its port is closed")))
                .isEmpty();
        assertThat(look(without(THREE_GPUS, 0))).hasSize(1);
    }

    @Test
    void clockIsReportedWhenItIsOffAndWhenItHasBeenRightForTenMinutes() {
        assertThat(look(Views.drifting(THREE_GPUS, 0.9))).isEmpty();
        assertThat(look(Views.drifting(THREE_GPUS, -1.25)))
                .containsExactly(event(EventKind.CLOCK_OFF, List.of(), "clock off by -1.3 s", "clock"));
        assertThat(lookFor(60, Views.drifting(THREE_GPUS, 0.9))).isEmpty();
        assertThat(look(Views.drifting(THREE_GPUS, -1.25))).isEmpty();
        assertThat(lookFor(602, Views.drifting(THREE_GPUS, 0.1)))
                .extracting(EventDetails::kind)
                .containsExactly(EventKind.CLOCK_RIGHT);
    }

    private static NodeView at(int celsius) {
        NodeView node = Views.node("1", 90);
        Gpu gpu = node.state().gpus().getFirst();
        GpuReading reading = new GpuReading(Map.of(GpuMetric.TEMPERATURE, celsius), null, List.of());
        return Views.with(node, List.of(new Gpu(gpu.inventory(), reading, GpuCondition.WORKING)), null);
    }

    private static final NodeView COOL = at(60);
    private static final NodeView HOT = at(92);

    @Test
    void gpuIsReportedAfterFiveMinutesOfHeat() {
        assertThat(lookFor(300, HOT)).isEmpty();
        assertThat(look(HOT)).containsExactly(event(EventKind.GPU_HOT, List.of(0), "GPU 0 at 92 °C", "heat"));
    }

    @Test
    void shortPeaksOfHeatAreNoNews() {
        for (int peak = 0; peak < 5; peak++) {
            assertThat(lookFor(20, HOT)).isEmpty();
            assertThat(lookFor(90, COOL)).isEmpty();
        }
    }

    @Test
    void heatOfSeveralJobsIsOneProblem() {
        List<EventKind> kinds = new ArrayList<>();
        for (int job = 0; job < 5; job++) {
            lookFor(400, HOT).forEach(event -> kinds.add(event.kind()));
            lookFor(300, COOL).forEach(event -> kinds.add(event.kind()));
        }
        assertThat(kinds).containsExactly(EventKind.GPU_HOT);
        assertThat(lookFor(302, COOL)).extracting(EventDetails::kind).containsExactly(EventKind.GPU_COOL);
    }

    @Test
    void problemOfTheRunBeforeHasItsStartAndIsNotReportedAgain() {
        look(THREE_GPUS);
        NodeView lost = withCondition(THREE_GPUS, 1, GpuCondition.ofFault("GPU is lost"));
        EventLog log = EventLog.EMPTY.with(look(lost), now);
        Instant start = now;
        ProblemEvents next = ProblemEvents.continuing(log.events());
        now = now.plusSeconds(3_600);
        view = ClusterView.EMPTY;
        events = next;
        NodeView known = with(lost, ProblemLog.continuing(next.byNode().get(lost.id())));
        assertThat(look(known)).isEmpty();
        assertThat(view.nodes().getFirst().problems())
                .extracting(Problem::since)
                .containsExactly(start);
        assertThat(lookFor(62, THREE_GPUS)).extracting(EventDetails::kind).containsExactly(EventKind.GPU_BACK);
    }

    /** Events as CoreLink 0.02.0 has stored them: without the problem, and with other texts. */
    private void continueAfter(EventDetails... stored) {
        EventLog log = EventLog.EMPTY.with(List.of(stored), now);
        events = ProblemEvents.continuing(log.events());
    }

    @Test
    void problemOfSeveralGpusIsNotReportedAgainAfterAnUpgrade() {
        NodeView lost = withCondition(THREE_GPUS, 1, GpuCondition.ofFault("GPU is lost"));
        NodeView both = withCondition(lost, 2, GpuCondition.ofFault("GPU is lost"));
        continueAfter(event(EventKind.GPU_LOST, List.of(1, 2), "GPU is lost", "gpu-lost"));
        assertThat(look(both)).isEmpty();
        assertThat(lookFor(62, lost))
                .extracting(EventDetails::kind, EventDetails::gpus)
                .containsExactly(tuple(EventKind.GPU_BACK, List.of(2)));
    }

    /** CoreLink 0.02.0 reports heat after a minute. */
    @Test
    void heatThatWasReportedBeforeARestartGoesOn() {
        continueAfter(event(EventKind.GPU_HOT, List.of(0), "GPU 0 at 92 °C", "heat"));
        assertThat(lookFor(400, HOT)).isEmpty();
        assertThat(lookFor(602, COOL)).extracting(EventDetails::kind).containsExactly(EventKind.GPU_COOL);
    }

    @Test
    void endBeforeAnUpgradeIsNotReportedAgain() {
        continueAfter(
                event(EventKind.GPU_LOST, List.of(0, 1, 2), "the driver hangs", "gpu-lost"),
                event(EventKind.GPU_HOT, List.of(1), "GPU 1 throttled: power brake", "throttled"),
                event(EventKind.GPU_BACK, List.of(0, 1, 2), "gives readings again", "gpu-lost"),
                event(EventKind.GPU_COOL, List.of(1), "neither hot nor throttled for 10 minutes", "heat"));
        assertThat(events.open()).isEmpty();
        assertThat(lookFor(62, THREE_GPUS)).isEmpty();
    }

    private List<EventDetails> compare(List<Problem> found) {
        List<EventDetails> news = new ArrayList<>();
        now = now.plusSeconds(1);
        view = view.compared(Map.of(THREE_GPUS.id(), found), now);
        events = events.after(view, now, news);
        return news;
    }

    @Test
    void lossOfTheRunBeforeIsNotReportedWhenTheConsoleFindsItAgain() {
        look(THREE_GPUS);
        Problem loss = new Problem(ProblemKind.LAST_MINUTE, null, now, DetailExamples.OUTAGE, "1");
        assertThat(compare(List.of(loss))).hasSize(1);
        assertThat(compare(List.of())).isEmpty();
        assertThat(compare(List.of(loss))).isEmpty();
    }

    private static NodeView with(NodeView node, ProblemLog log) {
        return new NodeView(
                node.id(),
                node.name(),
                false,
                node.membership(),
                "",
                false,
                false,
                node.address(),
                node.heardNanos(),
                node.state(),
                null,
                log);
    }

    @Test
    void replacedDriverOfASingleGpuIsNotReportedAgainAfterARestart() {
        NodeView one = Views.node("1", 50);
        NodeView replaced = Views.with(one, one.state().gpus(), GpuSample.DRIVER_REPLACED);
        continueAfter(look(replaced).getFirst());
        assertThat(look(replaced)).isEmpty();
    }

    @Test
    void heatOfANodeThatIsGoneIsNotOver() {
        lookFor(400, HOT);
        assertThat(lookFor(2_000, Views.with(COOL, MemberState.DOWN, "silent"))).isEmpty();
        assertThat(lookFor(602, COOL)).extracting(EventDetails::kind).containsExactly(EventKind.GPU_COOL);
    }
}
