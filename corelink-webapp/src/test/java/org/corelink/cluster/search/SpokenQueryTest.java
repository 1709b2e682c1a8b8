package org.corelink.cluster.search;

import static org.assertj.core.api.Assertions.assertThat;

import org.corelink.cluster.search.Query.QueryResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests searches in plain words. */
class SpokenQueryTest {
    private static Query query(String text) {
        assertThat(Query.parse(text)).isInstanceOf(QueryResult.Understood.class);
        return ((QueryResult.Understood) Query.parse(text)).query();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        two h100 free                       | free>=2 h100 free
        2x h100                             | free>=2 h100
        2 h100 free                         | free>=2 h100 free
        at least 2 free                     | free>=2 free
        free gpus                           | free
        free gpu                            | free
        available                           | free
        any free gpu                        | free
        40gb free                           | memall>=40GB free
        free 40 GB                          | free memall>=40GB
        a100 40gb                           | a100 40gb
        more than 40GB                      | memall>=40GB
        >40GB                               | memall>=40GB
        2xH200                              | free>=2 H200
        H100 oder A100                      | H100 or A100
        freie GPUs                          | free
        temperature > 80                    | temp>80
        temp 80                             | temp>=80
        vram>40                             | memall>40
        sim-007 gpu 3                       | sim-007 gpu=3
        GPU #3                              | gpu=3
        team=robotics                       | label:team=robotics
        broken                              | lost
        not free                            | -free
        me                                  | mine
        reserved by ben                     | reserved=ben
        h100 reserved for two               | h100 reserved=two
        reserved by me                      | reserved mine
        reserved for me                     | reserved mine
        used by anna.smith                  | user=anna.smith
        used by me                          | mine
        gpus of ben                         | ben
        is ws5 free now                     | ws5 free
        free is                             | free "is"
        "by" ben                            | "by" ben
        stuck                               | stalled
        Waiting                             | waiting
        2 or more free on one node          | free>=2 free
        two free GPUs with 40 GB on one node| free>=2 free memall>=40GB
        two free or h200                    | free>=2 free or h200
        power > 300 watts                   | power>300W
        memory free > 10 GB                 | memfree>10GB
        h100 power limit >= 300             | h100 cap>=300
        free memory>=40                     | memfree>=40
        mem > 90 percent                    | mem>90%
        up > 2 days                         | up>2d
        hostname:ws1                        | node:ws1
        https://ws1:8443/                   | ws1
        https://ws1.lab.example/?q=free     | ws1
        ws1:8443 free                       | ws1 free
        192.168.1.10:8443                   | 192.168.1.10
        """)
    void peopleAreUnderstood(String typed, String usual) {
        assertThat(query(typed)).hasToString(usual);
        assertThat(query(usual)).isEqualTo(query(typed));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"gpu", "gpu-03", "two-gpus", "rack 7", "a 40", "node 12", "\"gpu\" \"3\"", "\"two\"", "\"down\""
            })
    void namesStayText(String typed) {
        assertThat(query(typed).alternatives().getFirst())
                .allSatisfy(term -> assertThat(term.criterion()).isInstanceOf(Criterion.Anywhere.class));
        assertThat(query(query(typed).toString())).isEqualTo(query(typed));
    }

    @Test
    void wordsWithoutMeaningAloneFindEverything() {
        assertThat(query("gpus")).isEqualTo(Query.ALL);
    }
}
