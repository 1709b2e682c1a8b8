package org.corelink.feature.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.Views;
import org.corelink.gossip.MemberState;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WakingTest {
    private static final Instant START = Instant.parse("2026-12-20T03:00:00Z");
    private static final String ADDRESS = "3cecef001122";
    private static final OtherHost HOST = new OtherHost("ws4", "ws4", "left", List.of(ADDRESS));
    private static final ClusterView OFF =
            Views.view(1, Views.with(Views.node("ws4", 0), MemberState.LEFT, "it was stopped"));

    @TempDir
    Path data;

    private final List<String> sent = new ArrayList<>();
    private WokenHosts woken;
    private Waking waking;

    @BeforeEach
    void start() {
        woken = new WokenHosts(data);
        waking = new Waking(
                (addresses, interfaces) -> {
                    sent.addAll(addresses);
                    return interfaces;
                },
                woken);
    }

    @Test
    void packetsAreSentUntilTheNodeRuns() throws Exception {
        assertThat(waking.begin(HOST, List.of("eth0"), START)).containsExactly("eth0");
        for (int second = 1; second <= 25; second++) {
            waking.look(OFF, START.plusSeconds(second));
        }
        assertThat(sent).hasSize(3);
        assertThat(woken.read()).isEmpty();
        waking.look(Views.view(2, Views.node("ws4", 0)), START.plusSeconds(70));
        waking.look(OFF, START.plusSeconds(100));
        assertThat(sent).hasSize(3);
        assertThat(woken.read()).containsExactly(java.util.Map.entry(ADDRESS, START.plusSeconds(70)));
    }

    @Test
    void nodeThatDoesNotStartIsNotProven() throws Exception {
        waking.begin(HOST, List.of("eth0"), START);
        waking.look(OFF, START.plus(Waking.LONGEST).plusSeconds(1));
        waking.look(
                Views.view(2, Views.node("ws4", 0)), START.plus(Waking.LONGEST).plusSeconds(2));
        assertThat(woken.read()).isEmpty();
    }

    @Test
    void withoutInterfaceNothingBegins() {
        assertThat(waking.begin(HOST, List.of(), START)).isEmpty();
        sent.clear();
        waking.look(OFF, START.plusSeconds(20));
        assertThat(sent).isEmpty();
    }
}
