package org.corelink.job.reservation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.cluster.search.Query;
import org.corelink.cluster.search.Query.QueryResult;
import org.corelink.gossip.MemberState;
import org.corelink.job.queue.GpuSearch;
import org.corelink.node.machine.WakeReading;
import org.corelink.node.system.SystemReading;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SleepingNodeTest {
    private static NodeView node(String name, MemberState state, boolean isProven) {
        NodeView node = Views.node(name, 97, 97);
        SystemReading system = node.state().host().system();
        WakeReading wake = new WakeReading(List.of("3cecef001122"), isProven, List.of());
        return Views.with(
                Views.telling(
                        node,
                        node.state().host().with(system.with(system.machine().with(wake)))),
                state,
                "");
    }

    private static GpuSearch search(String text, ClusterView view) {
        return new GpuSearch(((QueryResult.Understood) Query.parse(text)).query(), "anna", () -> view);
    }

    @ParameterizedTest
    @CsvSource({"2, '', 'ws4 is sleeping. To wake it: corelink wake ws4'", "3, '', ''", "1, h100, ''"})
    void waitingCommandNamesASleepingNodeWithEnoughGpus(int count, String search, String expected) {
        ClusterView view = Views.view(
                1,
                node("ws2", MemberState.ONLINE, true),
                node("ws3", MemberState.LEFT, false),
                node("ws4", MemberState.LEFT, true),
                node("ws5", MemberState.DOWN, true));
        assertThat(ReservationMessages.asleep(view, count, search(search, view)))
                .isEqualTo(expected);
    }
}
