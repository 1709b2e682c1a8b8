package org.corelink.ui.page.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeColumn;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.cluster.search.SearchContext;
import org.corelink.gossip.MemberState;
import org.corelink.node.Detail;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Availability;
import org.corelink.node.gpu.Availability.Reason;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuProcess.Owner;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.reservation.ReservationReading;
import org.corelink.ui.page.dashboard.NodeTable.NodeLine;
import org.junit.jupiter.api.Test;

class NodeTableTest {
    private static final NodeView HALF_FREE = withFree(Views.node("c", 0, 60, 0));
    private static final NodeView LOST = lost(Views.node("d", 20, 30));
    private static final ClusterView VIEW = Views.view(
            1, Views.node("a", 90), Views.with(Views.node("b", 10), MemberState.DOWN, "port closed"), HALF_FREE, LOST);

    private static NodeView withFree(NodeView node) {
        return Views.with(
                node,
                node.state().gpus().stream()
                        .map(gpu -> gpu.withFree(
                                Integer.valueOf(0).equals(gpu.reading().utilizationPercent())))
                        .toList(),
                null);
    }

    private static NodeView lost(NodeView node) {
        List<Gpu> gpus = node.state().gpus();
        Gpu broken = new Gpu(gpus.get(1).inventory(), gpus.get(1).reading(), GpuCondition.ofFault(GpuCondition.LOST));
        return Views.with(node, List.of(gpus.get(0), broken), "GPU 1: GPU is lost");
    }

    private static NodeTable table(Map<String, String> parameters) {
        return NodeTable.of(
                VIEW, ClusterSearch.of(name -> Optional.ofNullable(parameters.get(name)), new SearchContext(1, null)));
    }

    private static List<String> ids(NodeTable table) {
        return table.getLines().stream().map(NodeLine::id).toList();
    }

    @Test
    void nodesThatNeedAttentionComeFirst() {
        assertThat(ids(table(Map.of()))).containsExactly("b", "d", "a", "c");
        assertThat(table(Map.of()).getLines().stream().map(NodeLine::styleClass))
                .containsExactly("is-down bad open", "is-online bad open", "is-online open", "is-online open");
        assertThat(ids(table(Map.of("view", "nodes", "sort", "-free")))).startsWith("c");
        assertThat(ids(table(Map.of("view", "nodes", "sort", "node")))).containsExactly("a", "b", "c", "d");
    }

    @Test
    void lineSaysWhatIsWrongAndWhatIsFree() {
        NodeLine lost = table(Map.of()).getLines().get(1);
        assertThat(lost.cells().get("trouble").text()).isEqualTo("GPU 1 lost");
        assertThat(lost.tiles())
                .isEqualTo("<i class=\"l2\" data-gpu=\"0\">20</i><i class=\"lost\" data-gpu=\"1\">✕</i>");
        NodeLine free = table(Map.of()).getLines().get(3);
        assertThat(free.cells().get("free").text()).isEqualTo("2 free");
        assertThat(free.cells().get("model").text()).isEqualTo("3 × RTX 4090");
    }

    /** A node whose driver fails may have GPUs. */
    @Test
    void onlyNodeWithoutAnyGpuSaysSo() {
        ClusterView view = Views.view(
                1, Views.with(Views.node("head"), List.of(), GpuSample.NO_DEVICE), Views.node("without-driver"));
        assertThat(NodeTable.of(view, ClusterSearch.of(_ -> Optional.empty(), new SearchContext(1, null)))
                        .getLines())
                .extracting(line -> line.cells().get("model").text())
                .containsExactlyInAnyOrder("no GPU", "");
    }

    @Test
    void searchShowsNodesWithMatchingGpusAndMarksTheOthers() {
        NodeTable found = table(Map.of("view", "nodes", "q", "free>=2"));
        assertThat(ids(found)).containsExactly("c");
        assertThat(found.getLines().getFirst().tiles())
                .isEqualTo("<i class=\"free\" data-gpu=\"0\">free</i><i class=\"l6 other\" data-gpu=\"1\">60</i>"
                        + "<i class=\"free\" data-gpu=\"2\">free</i>");
        assertThat(ids(table(Map.of("view", "nodes", "q", "free>=3")))).isEmpty();
        assertThat(ids(table(Map.of("view", "nodes", "q", "problem")))).containsExactly("b", "d");
    }

    private static Gpu usedBy(String user, Gpu gpu) {
        GpuProcess process = new GpuProcess(7, GpuProcess.Type.COMPUTE, null, Owner.ofProgram(user, "train.py", 1L));
        return gpu.with(new GpuReading(gpu.reading().values(), gpu.reading().throttleReasons(), List.of(process)));
    }

    @Test
    void searchNamesTheUsersOfTheGpusThatItFinds() {
        NodeView node = Views.node("e", 10, 90);
        List<Gpu> gpus = node.state().gpus();
        ClusterView view = Views.view(
                1, Views.with(node, List.of(usedBy("anna", gpus.getFirst()), usedBy("ben", gpus.getLast())), null));
        Map.of("util>80", "ben", "util>0", "anna, ben").forEach((query, users) -> {
            Map<String, String> parameters = Map.of("view", "nodes", "q", query);
            NodeTable table = NodeTable.of(
                    view,
                    ClusterSearch.of(name -> Optional.ofNullable(parameters.get(name)), new SearchContext(1, null)));
            NodeLine line = table.getLines().getFirst();
            assertThat(line.cells().get("user").text()).isEqualTo(users);
            assertThat(line.partial()).isEqualTo(users.equals("ben"));
        });
    }

    @Test
    void freeGpusCanBeReservedWhereTheyWereFound() {
        assertThat(table(Map.of("view", "nodes", "q", "two free"))
                        .getLines()
                        .getFirst()
                        .offer())
                .isEqualTo(new FreeOffer("c", "0,2", 2));
        assertThat(table(Map.of("view", "nodes", "q", "4090")).getLines())
                .allSatisfy(line -> assertThat(line.offer()).isNull());
    }

    @Test
    void gpuThatDiffersFromItsEqualsIsOfferedLast() {
        NodeView differing = withFree(Views.node("a", 0, 0, 0));
        NodeView usual = withFree(Views.node("b", 0, 0, 50));
        Problem remark = new Problem(ProblemKind.CARD_DIFFERS, 0, null, Detail.NONE, "a");
        ClusterView view =
                Views.view(1, differing, usual).compared(Map.of(differing.id(), List.of(remark)), Instant.EPOCH);
        Map.of("two free", "1,2", "three free", "0,1,2").forEach((query, gpus) -> {
            Map<String, String> parameters = Map.of("view", "nodes", "q", query);
            NodeTable table = NodeTable.of(
                    view,
                    ClusterSearch.of(name -> Optional.ofNullable(parameters.get(name)), new SearchContext(1, null)));
            assertThat(table.getLines().getFirst().offer().gpus()).as(query).isEqualTo(gpus);
        });
    }

    @Test
    void messageIsOfferedForWhatExists() {
        assertThat(table(Map.of("view", "nodes", "q", "4090 free>=8")).isPossible())
                .isTrue();
        assertThat(table(Map.of("view", "nodes", "q", "stukc free")).isPossible())
                .isFalse();
    }

    @Test
    void searchForFreeGpusBeginsWithHealthyNodesAndTheMostFreeGpus() {
        assertThat(ids(table(Map.of("view", "nodes", "q", "free>=0")))).containsExactly("c", "a", "d", "b");
    }

    @Test
    void firstClickOnProblemsShowsTheWorstFirst() {
        String link = table(Map.of()).getHeads().get("trouble").link();
        assertThat(link).isEqualTo("?view=nodes&sort=trouble");
        assertThat(ids(table(Map.of("sort", "trouble")))).startsWith("b", "d");
    }

    @Test
    void longNameKeepsItsEnd() {
        ClusterView view =
                Views.view(1, Views.named("gpu-cluster-feld-node-017", Views.node("a", 1)), Views.node("b", 1));
        NodeTable table = NodeTable.of(view, ClusterSearch.of(_ -> Optional.empty(), new SearchContext(1, null)));
        assertThat(table.getLines().stream().map(NodeLine::shortName)).containsExactly(null, "gpu-cluste…d-node-017");
        assertThat(table.getStyleClass()).contains("long-names");
    }

    @Test
    void gpusOfTheOpenNodeAreListed() {
        List<NodeLine> lines = table(Map.of("open", "c")).getLines();
        assertThat(lines.getLast().gpus()).hasSize(3);
        assertThat(lines.getLast().link()).isEqualTo("?open=-");
        assertThat(lines.getFirst().gpus()).isEmpty();
        assertThat(lines.getFirst().link()).isEqualTo("?open=b+c");
    }

    @Test
    void gpuThatAJobHoldsWithoutAProcessDiffersFromARecentlyUsedOne() {
        NodeView node = Views.node("a", 0, 0);
        List<Gpu> recent = node.state().gpus().stream()
                .map(gpu -> gpu.with(GpuMetric.MEMORY_USED, 0).with(Availability.of(Reason.RECENT_USE)))
                .toList();
        Reservation notebook = new Reservation(List.of(0), "ben", null, "jupyter", null, true);
        NodeState state =
                node.state().with(recent, null).with(new ReservationReading(List.of(notebook), null, List.of()));
        assertThat(NodeColumn.tiles(Views.saying(node, state))).isEqualTo("held 0");
    }
}
