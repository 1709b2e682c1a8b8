package org.corelink.cluster.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.PeopleTest;
import org.corelink.cluster.Row;
import org.corelink.cluster.search.Query.QueryResult;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UserQueryTest {
    private static final List<NodeView> NODES = List.of(
            PeopleTest.node("a", null, "container:thesis"),
            PeopleTest.node("b", null, "jupyterhub:anna"),
            PeopleTest.node("c", null, "anna"));

    /** As people copy them from the table, and as the page "Usage" links to them. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        container:thesis         | a
        "container:thesis"       | a
        user:container:thesis    | a
        user="container:thesis"  | a
        thesis                   | a
        jupyterhub:anna          | bc
        user=jupyterhub:anna     | b
        user=anna                | c
        """)
    void namesWithAColonAreFound(String text, String nodes) {
        assertThat(Query.parse(text))
                .isInstanceOfSatisfying(
                        QueryResult.Understood.class,
                        understood -> assertThat(NODES.stream()
                                        .flatMap(Row::of)
                                        .filter(understood.query().at(new SearchContext(0, null)))
                                        .map(row -> row.node().name())
                                        .collect(Collectors.joining()))
                                .isEqualTo(nodes));
    }
}
