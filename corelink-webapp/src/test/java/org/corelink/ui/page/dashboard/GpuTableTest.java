package org.corelink.ui.page.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.Set;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.Column;
import org.corelink.cluster.Views;
import org.corelink.cluster.search.SearchContext;
import org.corelink.gossip.NodeId;
import org.corelink.ui.page.Labels;
import org.junit.jupiter.api.Test;

class GpuTableTest {
    private static final ClusterView VIEW = Views.view(1, Views.node("a", 50, 90), Views.node("b", 10));

    /** The process of a/1 has ended, and b/0 waits for it. */
    private static final List<StalledProgram> STALLED = List.of(new StalledProgram(
            "anna",
            "train.py",
            "run?user=anna",
            Instant.parse("2026-12-20T01:08:00Z"),
            new NodeId("a"),
            1,
            "a GPU 1",
            "its process has ended",
            Set.of("b/0")));

    private static GpuTable table(Map<String, String> parameters) {
        return GpuTable.of(
                VIEW,
                ClusterSearch.of(name -> Optional.ofNullable(parameters.get(name)), new SearchContext(1, null)),
                new StalledPrograms(STALLED));
    }

    private static GpuTable.Head head(GpuTable table, String column) {
        return table.getHeads().stream()
                .filter(head -> head.key().equals(column))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void headTurnsFromUnsortedToAscendingToDescendingAndBack() {
        assertThat(head(table(Map.of("view", "gpus")), "util"))
                .returns("none", GpuTable.Head::direction)
                .returns("?view=gpus&sort=util", GpuTable.Head::link);
        assertThat(head(table(Map.of("sort", "util")), "util"))
                .returns("ascending", GpuTable.Head::direction)
                .returns("?view=gpus&sort=-util", GpuTable.Head::link);
        assertThat(head(table(Map.of("sort", "-util")), "util"))
                .returns("descending", GpuTable.Head::direction)
                .returns("?view=gpus", GpuTable.Head::link);
    }

    @Test
    void otherHeadsTakeOverOrJoin() {
        assertThat(head(table(Map.of("sort", "-util,mem")), "temp"))
                .returns("?view=gpus&sort=temp", GpuTable.Head::link)
                .returns("?view=gpus&sort=-util%2Cmem%2Ctemp", GpuTable.Head::also);
        assertThat(head(table(Map.of("sort", "-util,mem")), "mem")).returns("2", GpuTable.Head::place);
    }

    @Test
    void searchForAProgramThatStandsStillBeginsWithTheCause() {
        GpuTable found = table(Map.of("q", "node=b"));
        assertThat(found.getStalled()).isEqualTo(STALLED);
        assertThat(found.getLines()).extracting(TableRow::getAwaited).containsExactly("", "a GPU 1");
        assertThat(found.getLines().getFirst().getPage()).isEqualTo("nodes/a");
    }

    @Test
    void otherSearchesOnlyMarkTheGpusThatWait() {
        for (String query : List.of("", "node=a")) {
            assertThat(table(Map.of("q", query)).getStalled()).as(query).isEmpty();
        }
        assertThat(table(Map.of()).getLines()).extracting(TableRow::getAwaited).containsExactly("", "", "a GPU 1");
    }

    @Test
    void nodesHaveReadableAddresses() {
        assertThat(table(Map.of()).getLines())
                .extracting(TableRow::getPage)
                .containsExactly("nodes/a", "nodes/a", "nodes/b");
    }

    @Test
    void pageBeyondTheLastIsTheLast() {
        GpuTable table = table(Map.of("page", "99"));
        assertThat(table.getFirst()).isEqualTo(1);
        assertThat(table.getLast()).isEqualTo(3);
        assertThat(table(Map.of("q", "nothing")).getFirst()).isZero();
        assertThat(table(Map.of("page", "-1", "size", "7")).getLines()).hasSize(3);
    }

    @Test
    void rowsOfOneNodeRepeatItsName() {
        assertThat(table(Map.of()).getLines().stream().map(TableRow::getStyleClass))
                .containsExactly("is-online", "is-online repeat", "is-online");
    }

    @Test
    void everyColumnHasItsNameAndItsExplanation() {
        ResourceBundle messages = ResourceBundle.getBundle("org.corelink.ui.page.messages", Locale.ROOT);
        assertThat(Column.all())
                .allMatch(column -> messages.containsKey("column." + column.key()))
                .allMatch(column -> !Labels.hint(column).isEmpty());
    }
}
