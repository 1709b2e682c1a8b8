package org.corelink.job.slurm;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Optional;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.gossip.MemberState;
import org.corelink.job.QueueEngine;
import org.corelink.node.slurm.Closure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlurmNodeTest {
    private static NodeView node(QueueEngine engine, String state) {
        NodeView node = Views.node("ws7", 0, 0);
        SlurmNode slurm = new SlurmNode("gpu07", engine, new Closure(state, state.isEmpty() ? "" : "Lüfter\tdefekt"));
        return Views.telling(node, node.state().host().with(SlurmNode.SECTION, slurm));
    }

    private static Optional<String> command(NodeView node) {
        return SlurmNode.problem(node, Instant.EPOCH)
                .map(found -> found.problem().command());
    }

    @ParameterizedTest
    @CsvSource({
        "SLURM,drained,sudo scontrol update NodeName=gpu07 State=RESUME",
        "SLURM,down,sudo scontrol update NodeName=gpu07 State=RESUME",
        "SLURM,not responding,sudo systemctl restart slurmd",
        "SLURM,in maintenance,",
        "SLURM,'',",
        "BUILTIN,drained,"
    })
    void aClosedNodeHasAnAlertWithItsCure(QueueEngine engine, String state, String cure) {
        assertThat(command(node(engine, state))).isEqualTo(Optional.ofNullable(cure));
    }

    @Test
    void anOfflineNodeHasNoSecondAlert() {
        assertThat(command(Views.with(node(QueueEngine.SLURM, "down"), MemberState.DOWN, "")))
                .isEmpty();
    }

    @Test
    void otherNodesReadTheReasonAndEarlierReleasesSendNone() {
        SlurmNode slurm = SlurmNode.of(node(QueueEngine.SLURM, "drained")).orElseThrow();

        assertThat(SlurmNode.SECTION.reader().apply(SlurmNode.SECTION.writer().apply(slurm)))
                .isEqualTo(slurm);
        assertThat(SlurmNode.SECTION.reader().apply(new byte[] {1, 2, 'w', '1'}))
                .isEqualTo(new SlurmNode("w1", QueueEngine.SLURM, Closure.NONE));
    }
}
