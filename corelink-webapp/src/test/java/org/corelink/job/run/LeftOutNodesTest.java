package org.corelink.job.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.gossip.MemberState;
import org.junit.jupiter.api.Test;

class LeftOutNodesTest {
    private static final NodeView SELF = Views.self(Views.node("ws1", 0));
    private static final NodeView OTHER = Views.node("ws2", 0);

    private static List<String> notes(NodeView node) {
        return LeftOutNodes.forSearch(Views.view(1, SELF, node), List.of());
    }

    @Test
    void eachReasonIsNamed() {
        assertThat(notes(OTHER.withEncrypted(false)).getFirst()).contains("ws2 (cluster traffic is unencrypted)");
        assertThat(notes(OTHER.withEncrypted(true)).getFirst()).contains("ws2 (jobs aren't shared)");
        assertThat(notes(Views.with(OTHER, MemberState.LEFT, "")).getFirst()).contains("ws2 (not online)");
        assertThat(LeftOutNodes.forSearch(Views.view(1, SELF), List.of(SELF.id()))
                        .getFirst())
                .contains("still being fetched");
    }

    @Test
    void nodesThatCannotHaveJobsAreNotNamed() {
        assertThat(notes(Views.node("ws2"))).isEmpty();
        assertThat(notes(Views.saying(OTHER, Views.simulated(OTHER.state())))).isEmpty();
    }

    @Test
    void longLoopHearsEachNoteOnce() {
        LeftOutNodes leftOut = new LeftOutNodes();
        assertThat(leftOut.unheard("anna", List.of("a"), Instant.ofEpochSecond(0)))
                .containsExactly("a");
        assertThat(leftOut.unheard("anna", List.of("a"), Instant.ofEpochSecond(4)))
                .isEmpty();
        assertThat(leftOut.unheard("anna", List.of("a", "b"), Instant.ofEpochSecond(8)))
                .containsExactly("b");
        assertThat(leftOut.unheard("ben", List.of("a"), Instant.ofEpochSecond(8)))
                .containsExactly("a");
        assertThat(leftOut.unheard("anna", List.of("a"), Instant.ofEpochSecond(13)))
                .containsExactly("a");
    }
}
