package org.corelink.ui.page.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.cluster.search.SearchContext;
import org.corelink.gossip.MemberState;
import org.corelink.node.gpu.Gpu;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LabTableTest {
    private static final ClusterView LAB = Views.view(
            1, Views.node("head"), Views.node("ws1", 90, 10), Views.with(Views.node("ws2", 95), MemberState.DOWN, ""));

    private static List<GpuListRow> rows(ClusterView view, Map<String, String> parameters) {
        ClusterSearch search =
                ClusterSearch.of(name -> Optional.ofNullable(parameters.get(name)), new SearchContext(1, null));
        return LabTable.rows(NodeTable.of(view, search), search);
    }

    @ParameterizedTest
    @CsvSource({"1, 16, true", "3, 8, true", "8, 3, true", "16, 1, true", "5, 5, false", "17, 1, false", "33, 0, false"
    })
    void labHasAtMost24GpusAndFitsAScreen(int nodes, int gpus, boolean fits) {
        Integer[] loads = Collections.nCopies(gpus, 50).toArray(Integer[]::new);
        NodeView[] all = IntStream.range(0, nodes)
                .mapToObj(number -> Views.node("ws" + number, loads))
                .toArray(NodeView[]::new);
        assertThat(LabTable.fits(Views.view(1, all))).isEqualTo(fits);
    }

    @Test
    void nodesKeepTheirPlacesWhenOneFails() {
        List<GpuListRow> rows = rows(LAB, Map.of());
        assertThat(rows).extracting(GpuListRow::key).containsExactly("head/-", "ws1/0", "ws1/1", "ws2/0");
        assertThat(rows).extracting(GpuListRow::nodeNumber).containsExactly(0, 1, 1, 2);
        assertThat(rows)
                .extracting(GpuListRow::page)
                .containsExactly("", "nodes/ws1?gpu=0", "nodes/ws1?gpu=1", "nodes/ws2?gpu=0");
    }

    @Test
    void savedSearchAndOrderApply() {
        assertThat(rows(LAB, Map.of("view", "nodes", "q", "util>80", "sort", "-node")))
                .extracting(GpuListRow::key)
                .containsExactly("ws2/0", "ws1/0");
    }

    @Test
    void onlyANodeWithSeveralTypesNamesThemInItsRows() {
        NodeView node = Views.node("ws1", 90, 10);
        List<Gpu> gpus = node.state().gpus();
        NodeView mixed =
                Views.with(node, List.of(gpus.getFirst(), gpus.getLast().withModel("L4")), null);
        assertThat(rows(Views.view(1, mixed, Views.node("ws2", 5)), Map.of()))
                .extracting(GpuListRow::note)
                .containsExactly("RTX 4090", "L4", "");
    }
}
