package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.corelink.host.release.Shell;
import org.corelink.testing.NeedsPrograms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code lib/print-log} against tail and sed, which earlier releases used. */
@NeedsPrograms("perl")
class PrintLogTest {
    private static final String SCRIPT = "src/main/image/lib/print-log";

    @TempDir
    private Path directory;

    @Test
    void lastLinesAreThoseOfTailAndSed() throws Exception {
        Random random = new Random(1);
        List<String> parts =
                List.of("\n", "\n", "\r", "\r\n", "a", "0", "\0", "é", "x".repeat(65_534), "y".repeat(65_535));
        for (int round = 0; round < 300; round++) {
            String text = random.ints(random.nextInt(12), 0, parts.size())
                    .mapToObj(parts::get)
                    .collect(Collectors.joining());
            Path log = Files.writeString(directory.resolve("log"), text);
            assertThat(Shell.run(
                            "bash",
                            "-c",
                            "cmp <($0 $1 '' <$2) <(tail -n $1 $2 | LC_ALL=C sed -E 's/\\r"
                                    + "+$//; s/.*\\r"
                                    + "//') && $0 +1 '' <$2 | cmp - $2",
                            SCRIPT,
                            Integer.toString(random.nextInt(5)),
                            log.toString()))
                    .as("round %d", round)
                    .isEqualTo("\n0");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        +1 | 0   | 4  | a;b
        +1 | 4   | '' | cd;e
        1  | 0   | 4  | b
        9  | 5   | 7  | d
        1  | 4   | 5  | c
        1  | 4   | 4  | ''
        1  | 9   | '' | ''
        +1 | end | '' | ''
        1  | 50  | '' | e
        """)
    void sectionHasNothingOfItsNeighbors(String lines, String start, String end, String expected) throws Exception {
        Path log = Files.writeString(directory.resolve("log"), "a\nb\ncd\ne\n");

        assertThat(Shell.run(
                        "bash",
                        "-c",
                        "$0 $1 '' key $2 $3 \"$4\" | cut -f 2 | paste -sd ';'",
                        SCRIPT,
                        lines,
                        log.toString(),
                        start,
                        end))
                .isEqualTo(expected + "\n0");
    }

    @ParameterizedTest
    @CsvSource({"'\\r', 4", "x, 100000000"})
    void longLineNeedsLittleMemory(String separator, int bytes) throws Exception {
        assertThat(Shell.run(
                        "bash",
                        "-c",
                        "yes step | head -c 100000000 | tr '\\n"
                                + "' $1 >$2; (ulimit -v 50000; LC_ALL=C $0 20 '' <$2) | wc -c",
                        SCRIPT,
                        separator,
                        directory + "/log"))
                .isEqualTo(bytes + "\n0");
    }
}
