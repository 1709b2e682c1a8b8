package org.corelink.cluster.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import org.corelink.cluster.Row;
import org.corelink.cluster.Views;
import org.corelink.cluster.search.Query.QueryResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Searches as people type and paste them. */
class TypedQueryTest {
    private static Query query(String text) {
        assertThat(Query.parse(text)).isInstanceOf(QueryResult.Understood.class);
        return ((QueryResult.Understood) Query.parse(text)).query();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        –model:h100                 | -model:h100
        !model:h100                 | -model:h100
        −free                       | -free
        not model:h100              | -model:h100
        util>80 and not free        | util>80 -free
        util>80 AND temp<50         | util>80 temp<50
        util>80 && temp<50          | util>80 temp<50
        util>80, temp<50            | util>80 temp<50
        free, idle                  | free idle
        util≥80                     | util>=80
        util => 80                  | util>=80
        temp≤50                     | temp<=50
        node≠ws1                    | node!=ws1
        node==ws1                   | node=ws1
        util＞８０                   | util>80
        “A 100”                     | "A 100"
        util>80\u00A0%              | util>80%
        mem>20\u202F000\u202FMB     | mem>20000MB
        mem>20 000 MB               | mem>20000MB
        gpu-*                       | gpu-
        node:gpu*                   | node:gpu
        h100\u200B                  | h100
        node='ws 1' user='anna'     | node="ws 1" user=anna
        o'neill                     | o'neill
        up>1 week                   | up>1w
        temp over 85                | temp>85
        temperature is above 85 °C  | temp>85°C
        util less than 5            | util<5
        mem at least 40GB           | mem>=40GB
        GPU temperature > 85        | temp>85
        gpu util > 80 %             | util>80%
        GPU-Util > 80%              | util>80%
        memory.free > 40000 MiB     | memfree>40000MiB
        memory used > 40 GB         | mem>40GB
        Fan speed > 90              | fan>90
        driver version != 580       | driver!=580
        pstate>P2                   | pstate>2
        """)
    void theObviousSpellingHasTheObviousMeaning(String typed, String usual) {
        assertThat(query(typed.translateEscapes()).toString()).isEqualTo(usual);
    }

    @Test
    void aBarSeparatesAlternatives() {
        assertThat(query("free || idle | hot")).hasToString("free or idle or hot");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        sand and dune      | sand and dune
        not here           | not here
        "and"              | "and"
        free "and" idle    | free "and" idle
        and                | "and"
        label:owner=Müller–Schmidt | label:owner=Müller-Schmidt
        """)
    void textCanStillBeSearched(String typed, String usual) {
        assertThat(query(typed).toString().replace("\"", "")).isEqualTo(usual.replace("\"", ""));
        assertThat(query(query(typed).toString())).isEqualTo(query(typed));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        mem>20.000 MB        | "20.000" is ambiguous. Use 20000, or 20.00 with fewer decimals
        util>1.500           | is ambiguous
        util>1,500           | "1,500" is ambiguous. Use 1500, or 1,50 with fewer decimals
        ~model:h100          | Unknown column "~model". Did you mean "model"?
        model!="RTX 40..."   | is truncated. Use -model:"RTX 40"
        """)
    void ambiguousInputIsAnError(String typed, String message) {
        assertThat(Query.parse(typed))
                .isInstanceOfSatisfying(
                        QueryResult.Misunderstood.class,
                        wrong -> assertThat(wrong.message()).contains(message));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        NVIDIA GeForce RTX 40...        | 3
        "NVIDIA GeForce RTX 40..."      | 3
        GeForce RTX 40…                 | 3
        model:"NVIDIA GeForce RTX 40.." | 3
        model="NVIDIA GeForce RTX 40..."| 3
        model="NVIDIA GeForce RTX 4090" | 3
        RTX 4090 24GB                   | 3
        RTX 4090 16GB                   | 0
        model:nvidia                    | 3
        model:vidia                     | 0
        gpu‑07                          | 3
        GPU–07                          | 3
        """)
    void namesAreFoundAsOtherProgramsShowThem(String typed, int rows) {
        assertThat(Row.of(Views.node("gpu-07", 97, 5, 0))
                        .filter(query(typed).at(new SearchContext(1, null)))
                        .collect(Collectors.toList()))
                .hasSize(rows);
    }
}
