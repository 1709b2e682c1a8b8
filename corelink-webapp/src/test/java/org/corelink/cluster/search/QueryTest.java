package org.corelink.cluster.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.corelink.cluster.Column;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Row;
import org.corelink.cluster.Views;
import org.corelink.cluster.search.Query.QueryResult;
import org.corelink.gossip.MemberState;
import org.corelink.shared.files.LongWords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class QueryTest {
    private static final long NOW = TimeUnit.MINUTES.toNanos(10);

    /** Three GPUs of an RTX 4090, 12.0 of 24.0 GiB, 71 °C, 310 of 450 W, no fan; the last does not tell its use. */
    private static final NodeView BUSY =
            Views.heardAt(Views.node("gpu-07", 97, 5, null), NOW - TimeUnit.SECONDS.toNanos(12));

    private static final NodeView BARE =
            Views.heardAt(Views.with(Views.node("rack 7"), MemberState.DOWN, "port closed"), 0);

    /** Keys of the wanted rows of both nodes. */
    private static String wanted(String query) {
        assertThat(Query.parse(query)).isInstanceOf(QueryResult.Understood.class);
        Query understood = ((QueryResult.Understood) Query.parse(query)).query();
        return String.join(
                " ",
                Stream.concat(Row.of(BUSY), Row.of(BARE))
                        .filter(understood.at(new SearchContext(NOW, "anna")))
                        .map(row -> row.key().replace("gpu-07/", "").replace("rack 7/", ""))
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "''                        | 0 1 2 -",
                "'  '                      | 0 1 2 -",
                "4090                      | 0 1 2",
                "nvidia rtx 4090           | 0 1 2",
                "\"NVIDIA GeForce RTX 4090\" | 0 1 2",
                "Utilisation>5             | 0",
                "utilization>5             | 0",
                "temp.>70                  | 0 1 2",
                "\"memory used\">11         | 0 1 2",
                "memory>=24                | 0 1 2",
                "memory>=23                | 0 1 2",
                "problem                   | -",
                "free                      | ''",
                "idle                      | ''",
                "hot                       | ''",
                "mine                      | ''",
                "\"free\"                  | ''",
                "free=0                    | 0 1 2 -",
                "GPU-07                    | 0 1 2",
                "10.0.0.                   | 0 1 2 -",
                "\"rack 7\"                | -",
                "nothing                   | ''",
                "util>5                    | 0",
                "util>=5                   | 0 1",
                "util<97                   | 1",
                "util<=97                  | 0 1",
                "util=97                   | 0",
                "util:97                   | 0",
                "util!=97                  | 1",
                "util=n/a                  | 2 -",
                "util!=n/a                 | 0 1",
                "-util>5                   | 1 2 -",
                "util > 5 temp<80          | 0",
                "util>5 or state:down      | 0 -",
                "gpu:1 or gpu:2            | 1 2",
                "UTIL>5                    | 0",
                "model:4090 -gpu=0         | 1 2",
                "model=\"geforce rtx 4090\"| 0 1 2",
                "model=4090                | ''",
                "model!=4090               | 0 1 2 -",
                "state:down                | -",
                "state:do                  | -",
                "state=online              | 0 1 2",
                "trouble:down              | -",
                "mem>11.9                  | 0 1 2",
                "mem>11.9GiB               | 0 1 2",
                "mem > 11.9 gib            | 0 1 2",
                "mem=12                    | 0 1 2",
                "mem>=12283MiB             | ''",
                "mem<13GB                  | 0 1 2",
                "mem>=50%                  | 0 1 2",
                "mem>50.1 %                | ''",
                "memfree>11                | 0 1 2",
                "power>0.3kW               | 0 1 2",
                "power>60%                 | 0 1 2",
                "temp>70°C                 | 0 1 2",
                "nic<10                    | 0 1 2 -",
                "nic<100%                  | 0 1 2 -",
                "nic=1Gbit/s               | 0 1 2 -",
                "drift>2                   | 0 1 2 -",
                "drift<0.1s                | 0 1 2 -",
                "seen>3m                   | -",
                "seen<1min                 | 0 1 2",
                "seen>=10min               | -",
                "up>1d up<2d               | 0 1 2 -",
                "pcie:gen4                 | 0 1 2",
                "pcie=x16                  | 0 1 2",
                "fan>0                     | ''",
                "-fan>0                    | 0 1 2 -",
            })
    void rowsAreWantedByName(String query, String keys) {
        assertThat(wanted(query)).isEqualTo(keys);
    }

    @Test
    void negationTakesExactlyTheOtherRows() {
        List<String> all =
                Stream.concat(Row.of(BUSY), Row.of(BARE)).map(Row::key).toList();
        for (String query : List.of("util>5", "model:4090", "state:down", "fan=n/a", "4090")) {
            assertThat(wanted(query).length() + wanted("-" + query).length())
                    .as(query)
                    .isPositive();
            assertThat(Stream.of(
                            (wanted(query) + " " + wanted("-" + query)).strip().split(" +")))
                    .as(query)
                    .hasSize(all.size())
                    .doesNotHaveDuplicates();
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "utl>80          | Unknown column \"utl\". Did you mean \"util\"?          | 1",
                "zzzzzzz>1       | Common columns are node, user, util                           | 1",
                ">80             | Add a column before the operator                             | 1",
                "util>           | Add a value after \"util>\"                          | 6",
                "util>many       | \"many\" isn't a number. Example: util>80%               | 6",
                "util>-          | \"-\" isn't a number                                          | 6",
                "util>80GHz      | \"GHz\" isn't a unit for util. Use %                        | 8",
                "gpu=1W          | \"W\" isn't a unit for gpu. Use a plain number                     | 6",
                "mem>1m          | Use GiB, MiB, TiB, GB, MB, TB, %                         | 6",
                "temp>50%        | \"%\" isn't a unit for temp                                    | 8",
                "util>1e3        | \"e3\" isn't a unit for util                                   | 7",
                "model>a         | model is text, so \">\" doesn't apply            | 6",
                "state:gone      | Unknown state \"gone\". Try online, unreachable                | 7",
                "state=dow       | Unknown state \"dow\"                                      | 7",
                "model:\"a6000   | The closing quote is missing                                    | 7",
                "a \"\"          | The quotes are empty                         | 3",
                "or a            | \"or\" needs a condition on both sides                      | 1",
                "a or            | \"or\" needs a condition on both sides                      | 3",
                "a or or b       | \"or\" needs a condition on both sides                      | 6",
            })
    void wrongQueryIsExplainedWithItsPlace(String query, String message, int character) {
        assertThat(Query.parse(query)).isInstanceOfSatisfying(QueryResult.Misunderstood.class, wrong -> {
            assertThat(wrong.message()).contains(message).endsWith("(at character " + character + ")");
            assertThat(wrong.place()).isEqualTo(character - 1);
        });
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "' util > 80  %  '     | util>80%",
                "UTIL:080.50           | util=80.50",
                "a   OR  b             | a or b",
                "\"a\" \"b c\"         | a \"b c\"",
                "model:\"n/a\"         | model:\"n/a\"",
                "fan:N/A               | fan=n/a",
                "\"or\" \"-a\" \"a:b\" | \"or\" \"-a\" \"a:b\"",
                "up>3 D                | up>3d",
                "'say \"a \\\" b\"'    | 'say \"a \\\" b\"'",
            })
    void everyQueryHasOneUsualForm(String written, String usual) {
        assertThat(Query.parse(written))
                .isInstanceOfSatisfying(
                        QueryResult.Understood.class,
                        understood -> assertThat(understood.query().toString()).isEqualTo(usual));
    }

    @Test
    void lengthAndConditionsAreBounded() {
        assertThat(Query.parse("a".repeat(Query.MAX_LENGTH))).isInstanceOf(QueryResult.Understood.class);
        assertThat(Query.parse("a".repeat(Query.MAX_LENGTH + 1))).isInstanceOf(QueryResult.Misunderstood.class);
        assertThat(Query.parse("a ".repeat(Query.MAX_TERMS))).isInstanceOf(QueryResult.Understood.class);
        assertThat(Query.parse("a ".repeat(Query.MAX_TERMS + 1))).isInstanceOf(QueryResult.Misunderstood.class);
        assertThat(Query.parse("a or ".repeat(Query.MAX_TERMS) + "a")).isInstanceOf(QueryResult.Misunderstood.class);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "''                  | util  | >80          | util>80",
                "util>80             | util  | ''           | ''",
                "a util>80 gpu=1     | util  | <5           | a gpu=1 util<5",
                "a6000               | model | a100         | a6000 model:a100",
                "a                   | util  | '>=40 <=60'  | a util>=40 util<=60",
                "a                   | model | '-\"b c\"'   | a -model:\"b c\"",
                "a                   | model | '=b !=c'     | a model=b model!=c",
                "a or b              | temp  | >80          | a temp>80 or b temp>80",
                "util>1              | util  | 97           | util>=97",
            })
    void filterOfAColumnIsPartOfTheQuery(String query, String column, String filter, String expected) {
        Query before = ((QueryResult.Understood) Query.parse(query)).query();
        QueryResult after = before.withFilter(Column.ofKey(column).orElseThrow(), filter);
        assertThat(after).isInstanceOfSatisfying(QueryResult.Understood.class, understood -> {
            assertThat(understood.query().toString()).isEqualTo(expected);
            // The text in the filter has the same meaning.
            String shown = understood
                    .query()
                    .filter(Column.ofKey(column).orElseThrow())
                    .orElseThrow();
            assertThat(before.withFilter(Column.ofKey(column).orElseThrow(), shown))
                    .isEqualTo(after);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {">", "80 or 90", ">many", "\"a"})
    void wrongFilterIsExplained(String filter) {
        assertThat(Query.ALL.withFilter(Column.UTILIZATION, filter)).isInstanceOf(QueryResult.Misunderstood.class);
    }

    @Test
    void columnThatDiffersBetweenAlternativesHasNoFilter() {
        Query query = ((QueryResult.Understood) Query.parse("util>80 or state:down")).query();
        assertThat(query.filter(Column.UTILIZATION)).isEmpty();
        assertThat(query.filter(Column.MODEL)).contains("");
        assertThat(query.withFilter(Column.UTILIZATION, ">1")).isInstanceOf(QueryResult.Misunderstood.class);
        assertThat(query.columns()).containsExactlyInAnyOrder(Column.UTILIZATION, Column.STATE);
    }

    /** Of the two free GPUs of the first node, only one has the memory. */
    @ParameterizedTest
    @CsvSource({
        "free, a/0 a/1 b/0",
        "free>=2, a/0 a/1",
        "free>=2 util<1, ''",
        "free=1, b/0",
        "free>=1 -b, a/0 a/1",
        "free<2, b/0 c/0"
    })
    void freeGpusAreCountedPerNodeAmongThoseThatMatchTheOtherTerms(String query, String rows) {
        List<NodeView> nodes = List.of(free(Views.node("a", 0, 1, 90)), free(Views.node("b", 0)), Views.node("c", 70));
        Query understood = ((QueryResult.Understood) Query.parse(query)).query();
        assertThat(nodes.stream()
                        .flatMap(Row::of)
                        .filter(understood.at(new SearchContext(NOW, null)))
                        .map(Row::key))
                .containsExactly(rows.isEmpty() ? new String[0] : rows.split(" ", -1));
    }

    private static NodeView free(NodeView node) {
        return Views.with(
                node,
                node.state().gpus().stream()
                        .map(gpu -> gpu.withFree(
                                Objects.requireNonNull(gpu.reading().utilizationPercent()) < 5))
                        .toList(),
                null);
    }

    @Test
    void longWordsTakeLinearTime() {
        LongWords.requireLinearTime(Query::parse, "%s", "temp>%s", "node=%s", "\"%s");
    }
}
