package org.corelink.cluster.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Row;
import org.corelink.cluster.Views;
import org.corelink.cluster.search.Query.QueryResult;
import org.corelink.node.label.Label;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LabelQueryTest {
    private static final List<NodeView> NODES = List.of(
            node("a", "rack=r3", "team=vision lab"), node("b", "rack=r30"), node("c", "team=speech"), node("d"));

    private static NodeView node(String id, String... labels) {
        NodeView node = Views.node(id, 5);
        return Views.saying(
                node,
                Views.labelled(node.state(), Stream.of(labels).map(Label::parse).toList()));
    }

    private static String wanted(Query query) {
        return NODES.stream()
                .flatMap(Row::of)
                .filter(query.at(new SearchContext(0, null)))
                .map(row -> row.node().name())
                .collect(Collectors.joining());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        label:vision             | a
        label:rack               | ab
        label:rack=r3            | a
        label=rack=r3            | a
        labels:RACK=R3           | a
        label:"team=vision lab"  | a
        -label:rack=r3           | bcd
        label!=rack=r3           | bc
        label=n/a                | d
        label:rack util<10       | ab
        rack=r3                  | a
        rack:r3                  | a
        team="vision lab"        | a
        rack!=r3                 | bc
        r3                       | a
        speech                   | c
        vis                      | ''
        """)
    void labelsAreFoundByTextOrAsAWhole(String text, String names) {
        assertThat(Query.parse(text))
                .isInstanceOfSatisfying(
                        QueryResult.Understood.class,
                        understood -> assertThat(wanted(understood.query())).isEqualTo(names));
    }

    @Test
    void theQueryOfALabelCanBeWritten() {
        for (String text : List.of("rack=r3", "team=vision lab", "x=a\"b\\", "x=-y or z", "x=n/a")) {
            Query query = LabelQuery.of(Label.parse(text));
            assertThat(Query.parse(query.toString())).isEqualTo(new QueryResult.Understood(query));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        lable:vision | Did you mean "label"?
        lable=vision | Did you mean "label"?
        row:3        | For a label, use label:row=
        """)
    void aMisspeltSearchIsExplained(String text, String message) {
        assertThat(Query.parse(text))
                .isInstanceOfSatisfying(
                        QueryResult.Misunderstood.class,
                        wrong -> assertThat(wrong.message()).contains(message));
    }
}
