package org.corelink.ui.page.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.cluster.search.SearchContext;
import org.corelink.gossip.MemberState;
import org.corelink.ui.page.dashboard.NodeTable.NodeLine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProblemGroupTest {
    private static final String KEY = "*down";

    /** Healthy nodes, and some that are down. */
    private static NodeTable table(int down, Map<String, String> parameters) {
        Stream<NodeView> broken = IntStream.range(0, down)
                .mapToObj(number -> Views.with(Views.node("down" + number, 50), MemberState.DOWN, "no heartbeat"));
        Stream<NodeView> healthy = Stream.of(Views.node("a", 10), Views.node("b", 20));
        return NodeTable.of(
                Views.view(1, Stream.concat(broken, healthy).toArray(NodeView[]::new)),
                ClusterSearch.of(name -> Optional.ofNullable(parameters.get(name)), new SearchContext(1, null)));
    }

    private static List<String> rows(NodeTable table) {
        return table.getRows().stream()
                .map(line -> line.head() == null ? line.id() : line.head().text())
                .toList();
    }

    @Test
    void manyEqualProblemsAreOneRow() {
        assertThat(rows(table(5, Map.of()))).hasSize(7).startsWith("down0");
        NodeTable table = table(6, Map.of());
        assertThat(rows(table)).containsExactly("6 nodes", "a", "b");
        assertThat(table.getLines()).hasSize(8);
        assertThat(table.getRows().getFirst().head())
                .extracting(head -> head.kind().title(), ProblemGroup::level)
                .containsExactly("Offline", "bad");
    }

    @Test
    void rowOpensToItsNodesAndStaysOpenWithTheGpusOfOne() {
        assertThat(rows(table(6, Map.of("open", KEY)))).hasSize(9).startsWith("6 nodes", "down0");
        NodeTable table = table(6, Map.of("open", KEY + " down3"));
        assertThat(table.getRows().stream().filter(NodeLine::open).map(NodeLine::id))
                .containsExactly("down3");
        NodeLine line =
                table.getRows().stream().filter(NodeLine::open).findFirst().orElseThrow();
        assertThat(line.link()).isEqualTo("?open=*down");
        assertThat(table.getRows().getFirst().head().link()).isEqualTo("?");
        assertThat(rows(table(6, Map.of("open", "down3")))).hasSize(9);
    }

    @ParameterizedTest
    @ValueSource(strings = {"free", "down", "util<60"})
    void searchForNodesShowsEachOfThem(String query) {
        NodeTable table = table(6, Map.of("view", "nodes", "q", query));
        assertThat(table.getRows()).hasSameSizeAs(table.getLines());
    }

    @Test
    void searchForProblemsShowsEqualOnesOnceUnlessAllAreEqual() {
        assertThat(rows(table(6, Map.of("view", "nodes", "q", "problem")))).hasSize(6);
        assertThat(rows(table(6, Map.of("view", "nodes", "sort", "node")))).hasSize(8);
    }

    /** No state has enough nodes for a group of its own. */
    private static NodeTable withAlerts(int count, Map<String, String> parameters) {
        List<MemberState> states = List.of(MemberState.DOWN, MemberState.STALE, MemberState.SUSPECT);
        Stream<NodeView> broken = IntStream.range(0, count)
                .mapToObj(number -> Views.with(Views.node("n" + number, 50), states.get(number % 3), ""));
        return NodeTable.of(
                Views.view(
                        1, Stream.concat(broken, Stream.of(Views.node("a", 10))).toArray(NodeView[]::new)),
                ClusterSearch.of(name -> Optional.ofNullable(parameters.get(name)), new SearchContext(1, null)));
    }

    @Test
    void longListOfAlertsLeavesRoomForOtherNodes() {
        assertThat(rows(withAlerts(13, Map.of()))).hasSize(7).endsWith("8 nodes", "a");
        assertThat(rows(withAlerts(13, Map.of("open", "*more")))).hasSize(15);
        assertThat(rows(withAlerts(12, Map.of()))).hasSize(13);
        assertThat(rows(withAlerts(13, Map.of("kiosk", "")))).hasSize(14);
        assertThat(rows(withAlerts(13, Map.of("view", "nodes", "q", "problem"))))
                .hasSize(13);
    }
}
