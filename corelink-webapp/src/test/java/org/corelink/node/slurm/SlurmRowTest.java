package org.corelink.node.slurm;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlurmRowTest {
    private static final String SEPARATOR = "@5f3a@";

    private static List<SlurmRow> squeue(String... lines) {
        return SlurmRow.parse(
                String.join("\n", lines).replace("¦", SEPARATOR) + "\n", SEPARATOR, SlurmRow.SQUEUE_FIELDS);
    }

    private static String pending(String id, String name, String resources) {
        return id + "¦PENDING¦1798618631¦N/A¦N/A¦0¦" + name + "¦anna¦¦cpu=1,node=1¦Resources¦(null)¦" + resources
                + "¦(null)¦UNLIMITED¦";
    }

    /** The fields are tres-per-job, tres-per-node, NumNodes, tres-per-task, NumTasks and tres-per-socket. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        N/A¦gres:gpu:2¦1¦N/A¦1¦N/A                     | 2
        N/A¦gres:gpu¦1¦N/A¦1¦N/A                       | 1
        N/A¦gpu:a100:4¦2-3¦N/A¦1¦N/A                   | 8
        N/A¦gres/gpu:1g.10gb:3¦1¦N/A¦1¦N/A             | 3
        N/A¦gres/scratch:9,gres/gpu:2080ti¦1¦N/A¦1¦N/A | 1
        gres/gpu=6¦N/A¦2¦N/A¦1¦N/A                     | 6
        N/A¦N/A¦1¦cpu=4,gres/gpu:h100=1¦4¦N/A          | 4
        N/A¦gres:shard:5¦1¦N/A¦1¦N/A                   | 1
        N/A¦gres:gpu:0¦1¦N/A¦1¦N/A                     | 0
        N/A¦gres:gpumem:20¦1¦N/A¦1¦N/A                 | 0
        N/A¦N/A¦1¦N/A¦1¦N/A                            | 0
        """)
    void countsGpusHoweverTheyWereAskedFor(String resources, int gpus) {
        assertThat(squeue(pending("7", "train", resources)))
                .extracting(SlurmRow::gpus)
                .containsExactly(gpus);
    }

    @ParameterizedTest
    @CsvSource({"28-00:00:00,PT672H", "8:30:00,PT8H30M", "5:00,PT5M", "UNLIMITED,", "NOT_SET,"})
    void readsTheTimeLimit(String text, @Nullable Duration limit) {
        String line = pending("7", "train", "N/A¦N/A¦1¦N/A¦1¦N/A").replace("UNLIMITED", text);

        assertThat(squeue(line).getFirst().timeLimit()).isEqualTo(limit);
    }

    @Test
    void aNameCanNotForgeAnotherJob() {
        String none = "N/A¦N/A¦1¦N/A¦1¦N/A";

        List<SlurmRow> rows = squeue(pending("7", "a|b\n8|COMPLETED|1|1|1|0|x", none), pending("9_3", "next", none));

        assertThat(rows).extracting(SlurmRow::id).containsExactly("7", "9_3");
        assertThat(rows.getFirst().status().name()).startsWith("a|b").doesNotContain("\n");
        assertThat(rows.getLast().comment()).isEmpty();
        assertThat(Stream.of("9", "9_3", "9_", "93", "9_30").filter(rows.getLast()::isNamedBy))
                .containsExactly("9", "9_3");
    }

    @Test
    void readsTheAccountingDatabase() {
        String line = "12¦CANCELLED by 1001¦1798618631¦None¦1798618640¦0:0¦unwanted¦anna¦None assigned¦¦\n";

        assertThat(SlurmRow.parse(line.replace("¦", SEPARATOR), SEPARATOR, SlurmRow.SACCT_FIELDS))
                .singleElement()
                .satisfies(row -> {
                    assertThat(row.status().state()).isEqualTo("CANCELLED");
                    assertThat(row.status().isOver()).isTrue();
                    assertThat(row.nodes()).isEmpty();
                });
    }
}
