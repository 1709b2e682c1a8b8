package org.corelink.ui.page.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.cluster.search.SearchContext;
import org.corelink.node.label.Label;
import org.corelink.ui.page.dashboard.NodeGroups.Choice;
import org.corelink.ui.page.dashboard.NodeGroups.Head;
import org.corelink.ui.page.dashboard.NodeTable.NodeLine;
import org.junit.jupiter.api.Test;

class NodeGroupsTest {
    private static final ClusterView VIEW =
            Views.view(1, node("a"), node("b", "rack=r2", "team=vision"), node("c", "rack=r1"), node("d", "rack=r2"));

    private static NodeView node(String id, String... labels) {
        NodeView node = Views.node(id, 5, 90);
        return Views.saying(
                node,
                Views.labelled(node.state(), Stream.of(labels).map(Label::parse).toList()));
    }

    private static ClusterSearch search(Map<String, String> parameters) {
        return ClusterSearch.of(name -> Optional.ofNullable(parameters.get(name)), new SearchContext(1, null));
    }

    private static NodeTable table(Map<String, String> parameters) {
        return NodeTable.of(VIEW, search(parameters));
    }

    private static List<Choice> choices(Map<String, String> parameters) {
        return NodeGroups.of(VIEW, search(parameters)).choices(VIEW, search(parameters));
    }

    @Test
    void nodesStandBelowTheHeadOfTheirLabel() {
        List<NodeLine> lines = table(Map.of("group", "rack")).getLines();
        assertThat(lines).extracting(NodeLine::id).containsExactly("c", "b", "d", "a");
        List<Head> heads = lines.stream()
                .map(line -> line.place().group())
                .filter(Objects::nonNull)
                .toList();
        assertThat(heads)
                .extracting(Head::value, Head::nodes, head -> head.totals().get("gpus"))
                .containsExactly(tuple("r1", 1, "2"), tuple("r2", 2, "4"), tuple("", 1, "2"));
        assertThat(lines.get(2).place().group()).isNull();
    }

    @Test
    void tableOfGpusHasTheSameGroups() {
        GpuTable table = GpuTable.of(
                VIEW,
                search(Map.of("view", "gpus", "group", "rack", "sort", "-util", "size", "25")),
                new StalledPrograms(List.of()));
        assertThat(table.getLines())
                .extracting(
                        TableRow::getKey,
                        row -> row.getGroup() == null ? "" : row.getGroup().title())
                .containsExactly(
                        tuple("c/1", "rack r1"),
                        tuple("c/0", ""),
                        tuple("b/1", "rack r2"),
                        tuple("d/1", ""),
                        tuple("b/0", ""),
                        tuple("d/0", ""),
                        tuple("a/1", "no rack label"),
                        tuple("a/0", ""));
        assertThat(table.getLines().get(2).getGroup().text()).startsWith("0 of 4 GPUs free · 2 nodes");
    }

    @Test
    void eachLabelIsOfferedAndTheChosenOneCanBeLeft() {
        assertThat(choices(Map.of("group", "rack")))
                .containsExactly(new Choice("rack", "?", true), new Choice("team", "?group=team", false));
        assertThat(choices(Map.of("q", "a", "view", "nodes")))
                .contains(new Choice("rack", "?view=nodes&group=rack&q=a", false));
    }

    @Test
    void labelThatNoNodeHasMakesNoGroups() {
        List<NodeLine> lines = table(Map.of("group", "floor")).getLines();
        assertThat(lines).extracting(NodeLine::id).containsExactly("a", "b", "c", "d");
        assertThat(lines).allMatch(line -> line.place().group() == null);
    }
}
