package org.corelink.feature.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.corelink.cluster.ClusterState.FoundProblem;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.cluster.history.EventKind;
import org.corelink.cluster.history.EventLog;
import org.corelink.cluster.history.EventLog.ClusterEvent;
import org.corelink.cluster.history.EventLog.EventDetails;
import org.corelink.feature.event.CardRecords.Suspect;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuInventory.GpuIdentity;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink;
import org.corelink.shared.JsonObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CardRecordsTest {
    private static final Instant NOW = Instant.parse("2026-12-21T03:04:00Z");

    private final List<CardEvent> stored = new ArrayList<>();
    private CardRecords records = CardRecords.of(List.of(), 0);
    private EventLog log = EventLog.EMPTY;

    private static NodeView host(String name, String card) {
        GpuInventory bare = GpuInventory.of(3, "H100", PcieLink.UNKNOWN);
        GpuInventory inventory = new GpuInventory(
                3,
                "H100",
                new GpuIdentity(null, card, null, null, null, null),
                null,
                bare.powerLimits(),
                bare.pcie(),
                bare.mig(),
                null,
                null);
        return Views.with(
                Views.node(name), List.of(new Gpu(inventory, GpuReading.UNKNOWN, GpuCondition.WORKING)), null);
    }

    private void look(NodeView... nodes) {
        List<CardEvent> news = new ArrayList<>();
        records = records.after(List.of(nodes), log, NOW, news);
        stored.addAll(news);
    }

    private void lose(NodeView node) {
        log = log.with(
                List.of(new EventDetails(EventKind.GPU_LOST, node.id(), node.name(), List.of(3), 1, "GPU is lost")),
                NOW);
        look(node);
    }

    /** An event is recorded after a delay, so the node's state may be the same as at the previous look. */
    @Test
    void storeRecordsAFaultOfANodeThatHasNotChanged(@TempDir Path data) {
        NodeView node = host("ws1", "GPU-a");
        ClusterView view = Views.view(1, node, host("ws2", "GPU-b"));
        try (CardStore store = new CardStore(data, () -> view, () -> log)) {
            store.look(NOW);
            lose(node);
            store.look(NOW);
            store.look(NOW);
        }
        assertThat(CardStore.in(data).of("GPU-a"))
                .extracting(CardEvent::problem)
                .containsExactly("", "gpu-lost");
        assertThat(CardStore.in(data).of("GPU-b")).hasSize(1);
    }

    @Test
    void cardKeepsItsRecordInAnotherHost() {
        look(host("ws3", "GPU-a"));
        look(host("ws3", "GPU-a"));
        lose(host("ws3", "GPU-a"));
        look(host("ws7", "GPU-a"), host("ws3", "GPU-b"));
        assertThat(records.of("GPU-a"))
                .extracting(CardEvent::host, CardEvent::problem)
                .containsExactly(tuple("ws3", ""), tuple("ws3", "gpu-lost"), tuple("ws7", ""));
        assertThat(records.suspect("GPU-a")).isEqualTo(Suspect.NONE);
        lose(host("ws7", "GPU-a"));
        assertThat(records.suspect("GPU-a")).isEqualTo(Suspect.CARD);
        assertThat(CardRecords.of(stored, 0).events()).isEqualTo(records.events());
    }

    @Test
    void cardThatFailsInASecondHostIsToBeReturned() {
        lose(host("ws3", "GPU-a"));
        NodeView lost = Views.with(
                host("ws7", "GPU-a"),
                List.of(
                        new Gpu(
                                host("ws7", "GPU-a").state().gpus().getFirst().inventory(),
                                GpuReading.UNKNOWN,
                                GpuCondition.ofFault(GpuCondition.LOST)),
                        Views.node("ws7", 50).state().gpus().getFirst()),
                null);
        look(lost);
        assertThat(CardRecords.advice(List.of(lost), records.brokenSlots())).isEmpty();
        lose(lost);
        ClusterView view = Views.view(1, lost)
                .compared(
                        CardRecords.advice(List.of(lost), records.brokenSlots())
                                .collect(Collectors.groupingBy(
                                        FoundProblem::node,
                                        Collectors.mapping(FoundProblem::problem, Collectors.toList()))),
                        NOW);
        assertThat(view.nodes().getFirst().log().problems())
                .singleElement()
                .satisfies(problem -> assertThat(problem.nextStep()).startsWith("Return the card"));
    }

    @Test
    void afterALossTheCardIsToBeReturnedIfItHasFailedInASecondHost() {
        lose(host("ws3", "GPU-a"));
        ClusterEvent first = log.events().getLast();
        assertThat(records.stepAfter(first)).isEmpty();
        lose(host("ws7", "GPU-a"));
        assertThat(log.events())
                .allSatisfy(loss -> assertThat(records.stepAfter(loss))
                        .hasValueSatisfying(step -> assertThat(step).startsWith("Return the card")));
    }

    @Test
    void slotInWhichTwoCardsFailIsSuspected() {
        lose(host("ws3", "GPU-a"));
        assertThat(records.suspect("GPU-a")).isEqualTo(Suspect.NONE);
        lose(host("ws3", "GPU-b"));
        assertThat(records.suspect("GPU-b")).isEqualTo(Suspect.SLOT);
    }

    @Test
    void lineHasAllFields() {
        lose(host("ws3", "GPU-a"));
        assertThat(stored)
                .isNotEmpty()
                .allSatisfy(event -> assertThat(
                                CardEvent.read(JsonObject.read(new String(event.toLine(), StandardCharsets.UTF_8))))
                        .isEqualTo(event));
    }
}
