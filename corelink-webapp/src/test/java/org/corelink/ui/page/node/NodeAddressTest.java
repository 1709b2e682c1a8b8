package org.corelink.ui.page.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.junit.jupiter.api.Test;

class NodeAddressTest {
    private static final NodeView ONLY = Views.named("ws7", Views.node("0a", 1));
    private static final NodeView FIRST = Views.named("twin", Views.node("0b", 1));
    private static final NodeView SECOND = Views.named("twin", Views.node("0c", 1));
    private static final NodeView SPACED = Views.named("lab 3", Views.node("0d", 1));
    private static final List<NodeView> NODES = List.of(ONLY, FIRST, SECOND, SPACED);

    @Test
    void addressHasTheNameWhereItIsClear() {
        assertThat(NODES.stream().map(node -> NodeAddress.of(node, NODES)))
                .containsExactly("nodes/ws7", "nodes/twin", "machine.xhtml?id=0c", "machine.xhtml?id=0d");
    }
}
