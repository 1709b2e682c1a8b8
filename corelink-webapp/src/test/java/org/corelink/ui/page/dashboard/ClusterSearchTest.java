package org.corelink.ui.page.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.corelink.cluster.search.SearchContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterSearchTest {
    private static ClusterSearch search(Map<String, String> parameters) {
        return ClusterSearch.of(name -> Optional.ofNullable(parameters.get(name)), new SearchContext(1, "anna"));
    }

    @Test
    void addressIsEmptyUntilSomethingIsAskedFor() {
        assertThat(search(Map.of()).getAddress()).isEqualTo("?");
        assertThat(search(Map.of("view", "nodes", "q", "free")).getAddress()).isEqualTo("?view=nodes&q=free");
        assertThat(search(Map.of("view", "map", "kiosk", "")).getAddress()).isEqualTo("?view=map&kiosk=");
    }

    /** In 549b3bb, the table of GPUs was the start page. */
    @ParameterizedTest
    @CsvSource({"q, util > 40", "sort, -util", "cols, util", "trouble, first", "page, 2", "size, 100", "view, table"})
    void olderAddressesLeadToTheTableOfGpus(String name, String value) {
        assertThat(search(Map.of(name, value)).getAddress()).startsWith("?view=gpus");
    }

    @Test
    void invalidSearchStaysInTheBoxAndIsExplained() {
        ClusterSearch search = search(Map.of("q", "utl>40", "sort", "util"));
        assertThat(search.getFault()).contains("Did you mean \"util\"?");
        assertThat(search.getQuery()).isEqualTo("utl>40");
        assertThat(search.getAddress()).isEqualTo("?q=utl%3E40&view=gpus&sort=util");
    }

    @Test
    void typedWordsStayInTheBoxAndInTheAddress() {
        ClusterSearch search = search(Map.of("view", "nodes", "q", " two h100 free "));
        assertThat(search.getQuery()).isEqualTo("two h100 free");
        assertThat(search.getAddress()).isEqualTo("?view=nodes&q=two+h100+free");
        assertThat(search.getButtons())
                .extracting(ClusterSearch.FilterButton::pressed)
                .contains(true);
    }

    @Test
    void filterOfAColumnGoesIntoTheSearch() {
        assertThat(search(Map.of("q", "a util>1", "f.util", "60")).getQuery()).isEqualTo("a util>=60");
        assertThat(search(Map.of("q", "a util>1", "f.gpu", "3")).getQuery()).isEqualTo("a util>1 gpu=3");
        assertThat(search(Map.of("q", "a util>1", "f.util", "")).getQuery()).isEqualTo("a");
        assertThat(search(Map.of("q", "a util>1", "f.util", ">many")).getFault())
                .contains("many");
    }

    @Test
    void buttonsAddTheirConditionAndRemoveIt() {
        assertThat(search(Map.of("view", "nodes", "q", "h200")).getButtons().getFirst())
                .isEqualTo(new ClusterSearch.FilterButton("filter.free", "free", "?view=nodes&q=h200+free", false));
        assertThat(search(Map.of("view", "nodes", "q", "h200 free"))
                        .getButtons()
                        .getFirst())
                .isEqualTo(new ClusterSearch.FilterButton("filter.free", "free", "?view=nodes&q=h200", true));
    }
}
