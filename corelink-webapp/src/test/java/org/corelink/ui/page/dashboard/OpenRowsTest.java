package org.corelink.ui.page.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.cluster.search.SearchContext;
import org.corelink.ui.page.dashboard.NodeTable.NodeLine;
import org.junit.jupiter.api.Test;

class OpenRowsTest {
    private static final Integer[] FOUR = {10, 20, 30, 40};
    private static final Integer[] EIGHT = {1, 2, 3, 4, 5, 6, 7, 8};

    private static List<NodeLine> lines(Map<String, String> parameters, NodeView... nodes) {
        ClusterView view = Views.view(1, nodes);
        return NodeTable.of(
                        view,
                        ClusterSearch.of(name -> Optional.ofNullable(parameters.get(name)), new SearchContext(1, null)))
                .getLines();
    }

    private static List<String> open(List<NodeLine> lines) {
        return lines.stream().filter(NodeLine::open).map(NodeLine::id).toList();
    }

    @Test
    void smallClusterShowsItsGpus() {
        NodeView[] nodes = {Views.node("ws1", FOUR), Views.node("ws2", FOUR), Views.node("ws3", FOUR)};
        assertThat(open(lines(Map.of(), nodes))).containsExactlyInAnyOrder("ws1", "ws2", "ws3");
        assertThat(open(lines(Map.of("view", "nodes", "q", "util>1"), nodes))).isEmpty();
        assertThat(open(lines(Map.of("kiosk", ""), nodes))).isEmpty();
    }

    @Test
    void nodeOfTheConsoleIsOpenFirstWhileThereIsRoom() {
        NodeView[] nodes = {
            Views.node("ws1", EIGHT), Views.node("ws2", EIGHT), Views.self(Views.node("ws3", EIGHT)),
        };
        assertThat(open(lines(Map.of(), nodes))).containsExactlyInAnyOrder("ws1", "ws3");
    }

    @Test
    void largeClusterShowsNodesOnly() {
        NodeView[] nodes = IntStream.range(0, 7)
                .mapToObj(number -> Views.node("ws" + number, 50))
                .toArray(NodeView[]::new);
        assertThat(open(lines(Map.of(), nodes))).isEmpty();
    }

    @Test
    void allNodesOfASmallClusterCanBeClosed() {
        NodeView[] nodes = {Views.node("ws1", FOUR), Views.node("ws2", FOUR)};
        NodeLine first = lines(Map.of(), nodes).getFirst();
        assertThat(first.link()).contains("open=ws2");
        NodeLine last = lines(Map.of("open", "ws2"), nodes).get(1);
        assertThat(last.link()).contains("open=-");
        assertThat(open(lines(Map.of("open", "-"), nodes))).isEmpty();
        assertThat(lines(Map.of("open", "ws2"), nodes).getFirst().link()).contains("open=ws1+ws2");
    }
}
