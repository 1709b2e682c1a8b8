package org.corelink.cluster.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Row;
import org.corelink.cluster.Views;
import org.corelink.cluster.search.Query.QueryResult;
import org.corelink.cluster.search.QueryHints.Most;
import org.corelink.node.label.Label;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QueryHintsTest {
    private static final SearchContext CONTEXT = new SearchContext(1, "anna");

    /** Two, and one free GPU; both nodes have RTX 4090. */
    private static final List<Row> ROWS = Stream.of(
                    node("ws1", "team=robotics", 0, 0, 90), node("ws2", "team=vision", 0, 90))
            .flatMap(Row::of)
            .toList();

    private static NodeView node(String name, String label, Integer... percents) {
        NodeView node = Views.node(name, percents);
        NodeView labelled = Views.saying(node, Views.labelled(node.state(), List.of(Label.parse(label))));
        return Views.with(
                labelled,
                labelled.state().gpus().stream()
                        .map(gpu -> gpu.withFree(
                                Objects.requireNonNull(gpu.reading().utilizationPercent()) < 5))
                        .toList(),
                null);
    }

    private static Query query(String text) {
        return ((QueryResult.Understood) Query.parse(text)).query();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        rtx4090 two free     | GeForce RTX 4090, 2 or more free on a node
        4090 -free           | 4090, not free
        ws1 gpu 2            | node ws1, GPU = 2
        robotics or hot      | label robotics or hot
        team=robotics        | label team=robotics
        team!=robotics       | not label team=robotics
        temp>80 memall>=40   | Temp. > 80 °C, Memory ≥ 40 GB (more than any node has)
        user:anna fan=n/a    | User anna (no node has this right now), Fan unknown
        vram                 | “vram” (add a value, such as vram>=40)
        utilization          | “utilization” (add a value, such as utilization>80)
        held                 | allocated but idle
        type=a100            | GPU type a100 (no node has this right now)
        shut down            | node shut down
        fre                  | “fre” (no match)
        """)
    void readingIsExplained(String typed, String words) {
        assertThat(new QueryWords(ROWS).of(query(typed))).isEqualTo(words);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        mem>90               | Memory used > 90 GB (more than any node has)
        mem>20               | ``
        mem>90%              | ``
        "two h100 free"      | “two h100 free” (no match)
        model:h999 temp>80   | GPU type h999 (no node has this right now)
        rack=r9              | label rack=r9 (no node has this right now)
        node:ws9 or node:ws1 | Node ws9 (no node has this right now)
        -node:ws9 power<9999 | ``
        free>9               | Free GPUs > 9 (more than any node has)
        free<9 gpu=1         | ``
        gpu=9                | GPU = 9 (more than any node has)
        """)
    void valueThatNoNodeHasIsNamed(String typed, String remarks) {
        assertThat(new QueryWords(ROWS).remarks(query(typed))).isEqualTo(remarks);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        rob         | robotics 3
        4090 fre    | free 3
        ws          | ws1 3, ws2 2
        -rob        | ''
        free        | ''
        """)
    void lastWordIsCompletedWithTheNumberOfGpus(String typed, String hints) {
        assertThat(new QueryHints(ROWS, CONTEXT)
                        .completions(query(typed)).stream().map(hint -> hint.part() + " " + hint.found()))
                .containsExactly(hints.isEmpty() ? new String[0] : hints.split(", ", -1));
    }

    @Test
    void closestSearchesHaveAResult() {
        QueryHints hints = new QueryHints(ROWS, CONTEXT);
        assertThat(hints.closest(query("robtics fre")))
                .extracting(hint -> hint.query().toString(), QueryHints.Hint::found)
                .containsExactly(tuple("robotics free", 2L));
        assertThat(hints.closest(query("4090 temp>100")))
                .extracting(hint -> hint.part().toString(), QueryHints.Hint::found)
                .containsExactly(tuple("temp>100", 5L));
        assertThat(hints.closest(query("nothing-like-this"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        node=ws1,ws2 free   | node=ws1 free or node=ws2 free
        node=ws1,ws9        | node=ws1 or node=ws9
        "temp>20"           | temp>20
        not ws1             | -ws1
        ws1, ws2            | ws1 or ws2
        robotics, vision    | robotics or vision
        """)
    void listsAndConditionsInQuotesAreOfferedAsConditions(String typed, String offered) {
        assertThat(new QueryHints(ROWS, CONTEXT).closest(query(typed)))
                .extracting(hint -> hint.query().toString())
                .containsExactly(offered);
    }

    @Test
    void nodeWithTheMostFreeGpusIsNamed() {
        QueryHints hints = new QueryHints(ROWS, CONTEXT);
        assertThat(hints.most(query("8 free 4090"))).contains(new Most("ws1", 2));
        assertThat(hints.most(query("free>=8 vision"))).contains(new Most("ws2", 1));
        assertThat(hints.most(query("free"))).isEmpty();
    }
}
