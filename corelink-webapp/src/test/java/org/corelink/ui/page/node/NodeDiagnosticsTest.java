package org.corelink.ui.page.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.ui.page.node.Fact.FactGroup;
import org.junit.jupiter.api.Test;

class NodeDiagnosticsTest {
    private final NodeView healthy = Views.node("ws1", 50);

    private static List<String> folded(NodeView node, boolean isBehind) {
        return NodeSheet.of(node, List.of(), "", 0).groups().stream()
                .filter(group -> NodeDiagnostics.isFolded(group, node, isBehind))
                .map(FactGroup::key)
                .toList();
    }

    @Test
    void healthyInternalsAreFolded() {
        assertThat(folded(healthy, false)).containsExactly("clock", "source", "corelink");
    }

    @Test
    void eachRowAppearsWithItsOwnFault() {
        assertThat(folded(Views.drifting(healthy, 30.0), false)).containsExactly("source", "corelink");
        assertThat(folded(Views.with(healthy, List.of(), "nvidia-smi failed"), false))
                .containsExactly("clock", "corelink");
        assertThat(folded(healthy, true)).containsExactly("clock", "source");
    }
}
