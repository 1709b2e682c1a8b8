package org.corelink.job.queue;

import static org.assertj.core.api.Assertions.assertThat;

import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.PeopleTest;
import org.corelink.cluster.Views;
import org.corelink.cluster.search.Query;
import org.corelink.cluster.search.Query.QueryResult;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GpuSearchTest {
    private static final NodeView NODE = PeopleTest.node("ws7", null, "anna");
    private static final ClusterView VIEW = Views.view(1, NODE);

    private static GpuSearch search(String text) {
        return Query.parse(text) instanceof QueryResult.Understood(Query query)
                ? new GpuSearch(query, "ben", () -> VIEW)
                : null;
    }

    /** Who uses the GPU now does not matter for a command that waits. */
    @ParameterizedTest
    @CsvSource({
        "'', 1",
        "node:ws7, 1",
        "node:ws8, 0",
        "h9999, 0",
        "util<10, 1",
        "temp<10, 1",
        "user=anna, 0",
        "free, 1",
        "9999 GB free, 0",
        "h9999 free, 0"
    })
    void busyGpusCanMatchLater(String text, int possible) {
        assertThat(search(text).possible(NODE)).isEqualTo(possible);
        assertThat(search(text).free(NODE)).isZero();
    }
}
