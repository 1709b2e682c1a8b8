package org.corelink.ui.page.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.cluster.health.Observation;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.cluster.health.ProblemLog;
import org.corelink.cluster.history.LastReading;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.NodeId;
import org.corelink.node.Detail;
import org.corelink.node.NodeState;
import org.corelink.node.RecentViewers;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.label.Label;
import org.corelink.ui.api.Snapshots;
import org.corelink.ui.page.Plot;
import org.corelink.ui.page.dashboard.Sparklines;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodePageTest {
    private static final List<NodeView> NODES = Snapshots.full().view().nodes();

    private static NodePage page(@Nullable String id) {
        return page(id, NODES);
    }

    private static NodePage page(@Nullable String id, List<NodeView> nodes) {
        return new NodePage(
                id,
                nodes,
                (_, _) -> Optional.empty(),
                List.of("eth0 (10.0.0.7)"),
                TimeUnit.SECONDS.toNanos(34),
                () -> ZoneId.of("Asia/Tokyo"));
    }

    @Test
    void nodeIsFoundByItsId() {
        NodePage page = page("3fa2");
        assertThat(page.isKnown()).isTrue();
        assertThat(page.getName()).isEqualTo("3fa2");
        assertThat(page.getState()).isEqualTo("online");
        assertThat(page.isLive()).isTrue();
        assertThat(page.getGpus()).hasSize(1);
        assertThat(page.getSeen()).isEqualTo("34 s");
    }

    @ParameterizedTest
    @ValueSource(strings = {"nobody", "3FA2", " 3fa2"})
    @NullSource
    void unknownNodeIsSaidToBeUnknown(@Nullable String id) {
        assertThat(page(id).isKnown()).isFalse();
    }

    @Test
    void idThatCanBeNoneIsNotRepeated() {
        assertThat(page("nobody").getAsked()).isEqualTo("nobody");
        assertThat(page("line\nbreak").getAsked()).isEmpty();
        assertThat(page("x".repeat(NodeId.MAX_LENGTH + 1)).getAsked()).isEmpty();
        assertThat(page(null).getAsked()).isEmpty();
    }

    @Test
    void valuesOfSilentNodeAreTheLastThatAreKnown() {
        NodePage page = page("dead");
        assertThat(page.isLive()).isFalse();
        assertThat(page.getStyleClass()).isEqualTo("is-down");
        assertThat(page.getState()).isEqualTo("offline since Nov 23 19:00");
        assertThat(page.getWhy()).isEqualTo(" – its port is closed");
        assertThat(page.getGpus()).hasSize(2);
    }

    @Test
    void problemHasItsStartInTheReadersZoneAndItsNextStep() {
        Problem problem =
                new Problem(ProblemKind.GPU_LOST, 1, Instant.parse("2026-02-19T22:30:44Z"), Detail.NONE, "ws7");
        ProblemLine line = ProblemLine.of(problem, List.of(), ZoneId.of("Asia/Tokyo"));
        assertThat(line.since()).isEqualTo("Feb 20 07:30");
        assertThat(line.isoTime()).isEqualTo("2026-02-19T22:30Z");
        ProblemCard card = new ProblemCard(List.of(line));
        assertThat(card.level()).isEqualTo("bad");
        assertThat(card.nextStep()).startsWith("Reboot ws7");
        assertThat(card.command()).startsWith("sudo corelink may-restart");
    }

    @Test
    void problemsWithTheSameNextStepAreOneCard() {
        List<Gpu> well = Views.node("ws7", 50, 50, 50).state().gpus();
        List<Gpu> lost = well.stream()
                .map(gpu -> gpu.index() == 2
                        ? gpu
                        : new Gpu(gpu.inventory(), GpuReading.UNKNOWN, GpuCondition.ofFault("GPU is lost")))
                .toList();
        Instant now = Instant.parse("2026-02-19T22:30:44Z");
        NodeState state = Views.with(Views.node("ws7"), lost, null).state();
        ProblemLog log = ProblemLog.NONE.after(new Observation("ws7", MemberState.ONLINE, null, false, state, now));
        List<ProblemCard> cards = ProblemCard.of(log.current(), List.of(), ZoneOffset.UTC);
        assertThat(cards).hasSize(1);
        assertThat(cards.getFirst().lines()).extracting(ProblemLine::text).containsExactly("GPU 0 lost", "GPU 1 lost");
        assertThat(cards.getFirst().nextStep()).startsWith("Reboot ws7 once its jobs finish");
    }

    @Test
    void lostGpuShowsItsLastValues() {
        NodeView node = Snapshots.self();
        Gpu working = node.state().gpus().getFirst();
        LastReading last = new LastReading(Instant.parse("2026-02-19T22:30:44Z"), working, node.state());
        NodePage page = new NodePage(
                node.id().value(),
                List.of(node),
                (_, gpu) -> Optional.of(last).filter(_ -> gpu.index() == 1),
                List.of(),
                0,
                () -> ZoneOffset.UTC);
        GpuSheet lost = page.getGpus().get(1);
        assertThat(lost.condition()).isEqualTo("lost");
        assertThat(lost.lastTime()).isEqualTo("2026-02-19T22:30Z");
        assertThat(lost.meters()).isEqualTo(page.getGpus().getFirst().meters());
        assertThat(page.getProblems().getFirst().lines().getFirst().before()).endsWith("W, anna: train.py");
        assertThat(page.getSourceError()).isEqualTo("the driver hung");
        assertThat(page("3fa2").getProblems()).isEmpty();
        assertThat(page("3fa2").getSourceError()).isEmpty();
    }

    @Test
    void headingNamesTheModelThatAllGpusShare() {
        assertThat(page("dead").getModel()).isEqualTo("2 × GeForce RTX 4090");
        assertThat(page("none", List.of(Views.node("none"))).getModel()).isEmpty();
    }

    @Test
    void nodesThatReceiveTheHeartbeatsAreNamed() {
        List<NodeView> nodes = List.of(
                Views.missing(Views.node("a")), Views.missing(Views.node("b"), "a"), Views.missing(Views.node("c")));
        assertThat(heartbeats("a", nodes)).isEqualTo("received by c, not by b");
        assertThat(heartbeats("c", nodes)).isEqualTo("received by a, b");
    }

    private static String heartbeats(String id, List<NodeView> nodes) {
        return page(id, nodes).getGroups().get(1).brief().getLast().cell().text();
    }

    @Test
    void labelsLinkToTheNodesThatHaveThem() {
        NodeView node = Views.node("a");
        NodeState state = Views.labelled(node.state(), List.of(new Label("team", "a&b <c>")));
        assertThat(page("a", List.of(Views.saying(node, state))).getLabels())
                .containsExactly(new LabelLink("team=a&b <c>", "?view=nodes&q=label%3A%22team%3Da%26b+%3Cc%3E%22"));
    }

    @Test
    void processesAreShownWhereTheyAreTold() {
        NodeView self = Snapshots.self();
        assertThat(page(self.id().value()).isProcessesKnown()).isTrue();
        assertThat(page("3fa2").isProcessesKnown()).isFalse();
    }

    @Test
    void scalesOfThePlotsEndAtWhatTheCardsCanDo() {
        assertThat(page("3fa2").getPlots())
                .extracting(Plot::field, Plot::highest, Plot::unit)
                .containsExactly(
                        tuple("utilizationPercent", 100.0, "%"),
                        tuple("memoryUsedBytes", 24_564 / 1_024.0, "GB"),
                        tuple("temperatureCelsius", 100.0, "°C"),
                        tuple("powerWatts", 450.0, "W"));
        assertThat(page("3fa2").getOwnPlots()).extracting(Plot::field).containsExactly("cpuPercent", "memoryPercent");
        NodePage none = page("none", List.of(Views.node("none")));
        assertThat(none.getPlots().get(1).highest()).isZero();
    }

    @Test
    void sparklineKeepsThePlaceOfWhatIsUnknown() {
        assertThat(Sparklines.text(java.util.Arrays.asList(0, null, 97, null))).isEqualTo("0,,97,");
        assertThat(Sparklines.text(List.of())).isEmpty();
    }

    @Test
    void onlyViewersOfThisNodeShortenItsSampling() {
        RecentViewers attention = new RecentViewers(0);
        page("3fa2", List.of(Views.node("3fa2", 1))).attract(attention, 1);
        page("nobody").attract(attention, 1);
        assertThat(attention.isPaid(2)).isFalse();
        page("3fa2", List.of(Views.self(Views.node("3fa2", 1)))).attract(attention, 1);
        assertThat(attention.isPaid(2)).isTrue();
    }
}
