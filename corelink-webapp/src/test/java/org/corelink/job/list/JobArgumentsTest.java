package org.corelink.job.list;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.corelink.job.JobRecord;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
        assertThat(JobArguments.differing(Stream.of(one, other)
                        .map(line -> new JobRecord.JobCommand(line, "/", ""))
                        .toList()))
                .containsExactly(expected.split(";", -1));
    }
}
