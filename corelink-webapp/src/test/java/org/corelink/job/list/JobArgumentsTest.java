package org.corelink.job.list;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JobArgumentsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        t.py --lr 1e-3 --batch 8  | t.py --lr 3e-4 --batch 8  | --lr 1e-3;--lr 3e-4
        t.py lr=1 seed=2          | t.py lr=1 seed=3          | seed=2;seed=3
        t.py --amp --lr=1         | t.py --lr=1               | --amp;
        t.py 1 2                  | t.py 2 1                  | 1 2;2 1
        t.py --bias -1            | t.py --bias -2            | --bias -1;--bias -2
        sh -c 't.py -s 1 >out'    | sh -c 't.py -s 2 >out'    | -s 1;-s 2
        t.py --token secret       | t.py --token secret       | ;
        """)
    void showsOnlyWhatDiffers(String one, String other, String expected) {
        assertThat(JobArguments.differing(List.of(one, other))).containsExactly(expected.split(";", -1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"t.py %s --seed %d", "t.py --config %s/%d.yaml", "t.py --json=%s%d%1$s"})
    void commandsThatOnlyDifferLateStayDifferentAndShort(String format) {
        List<String> lines = IntStream.range(0, 3)
                .mapToObj(seed -> format.formatted("x".repeat(5_000), seed))
                .toList();

        assertThat(JobArguments.differing(lines)).doesNotHaveDuplicates().allMatch(text -> text.length() <= 60);
    }
}
