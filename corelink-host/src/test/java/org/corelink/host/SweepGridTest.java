package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.corelink.host.release.Shell;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The jobs that {@code run --param} makes, as {@code --dry-run} prints them. No server has the port that it names. */
class SweepGridTest {
    private static final Path RUN = Path.of("src/main/image/lib/run").toAbsolutePath();

    @TempDir
    private Path directory;

    /** The output with its errors, and the exit code. */
    private String dryRun(String arguments) throws IOException, InterruptedException {
        return Shell.run(List.of(
                "bash",
                "-c",
                "cd \"$1\"; \"$0\" run --port 1 -d --dry-run " + arguments,
                RUN.toString(),
                directory.toString()));
    }

    private List<String> commands(String arguments) throws IOException, InterruptedException {
        String output = dryRun(arguments);
        assertThat(output).endsWith("\n0");
        return output.lines().takeWhile(line -> !line.startsWith("corelink: ")).toList();
    }

    @Test
    void lastParameterChangesFastest() throws Exception {
        assertThat(commands("--param lr=1e-4,3e-4 --param=seed=1..2 SEED={seed} echo --lr={lr} {lr}/{seed}"))
                .containsExactly(
                        "SEED=1 echo --lr=1e-4 1e-4/1",
                        "SEED=2 echo --lr=1e-4 1e-4/2",
                        "SEED=1 echo --lr=3e-4 3e-4/1",
                        "SEED=2 echo --lr=3e-4 3e-4/2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        3..1           | 3 2 1
        -1..1          | -1 0 1
        08..10         | 08 09 10
        1..10..4       | 1 5 9
        4..-1..2       | 4 2 0
        1..2,7         | 1 2 7
        a, b           | a b
        ../a,b..c,a=b  | ../a b..c a=b
        """)
    void valuesAreListsAndRanges(String typed, String values) throws Exception {
        assertThat(String.join(" ", commands("--param 'x=" + typed + "' echo {x}"))
                        .replace("echo ", ""))
                .isEqualTo(values);
    }

    @Test
    void valuesAndOtherBracesStayText() throws Exception {
        Files.writeString(directory.resolve("values"), "{b} $(touch ran) * & \\1 it's, %s\n");

        assertThat(commands("--param a=@values --param b=2 echo {a} '${b} {c} {} {{b}} {b'"))
                .containsExactly("echo '{b} $(touch ran) * & \\1 it'\\''s, %s' '${b} {c} {} {2} {b'");
        assertThat(directory.resolve("ran")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a\nb c", "\uFEFFa\r\n\r\nb c\r\n", "a\rb c\r", "\n a\t\n  \nb c \n\n"})
    void fileIsReadAsPeopleSaveIt(String text) throws Exception {
        Files.writeString(directory.resolve("my values"), text);

        assertThat(commands("--param 'x=@my values' echo {x}")).containsExactly("echo a", "echo 'b c'");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        --param x=1 echo                                  | 2   | Nothing uses the parameter x
        --param x=1 echo '${x}'                           | 2   | without a dollar sign
        --param x= echo {x}                               | 2   | empty value
        --param x=1,,2 echo {x}                           | 2   | empty value
        --param x=1, 2 echo {x}                           | 2   | without spaces
        --param x=1 --param x=2 echo {x}                  | 2   | given twice
        --param 1,2 echo                                  | 2   | takes a name and its values
        --param x 1,2 echo {x}                            | 2   | takes a name and its values
        --param 'x=[1,2],[3,4]' echo {x}                  | 2   | --param x=@FILE
        --param 'x=a\\,b' echo {x}                        | 2   | --param x=@FILE
        --param x=1..5..0 echo {x}                        | 2   | isn't a range of two integers
        --param x=0.1..0.5 echo {x}                       | 2   | isn't a range of two integers
        --param x={1..3} echo {x}                         | 2   | without braces
        --param x=1,2 y=3,4 echo {x} {y}                  | 2   | Put --param in front of each
        --param x=1..999999999999 echo {x}                | 2   | up to 10,000 jobs
        --param x=1..101 --param y=1..100 echo {x}{y}     | 2   | up to 10,000 jobs
        --param x=@missing echo {x}                       | 2   | Can't read the values of x
        --param x=@/dev/null echo {x}                     | 2   | has no values
        --param x=@utf16 echo {x}                         | 2   | isn't UTF-8
        --param x=@<(yes) echo {x}                        | 2   | limit of 1 MiB
        --param x=1,123456789 --name {x}{x}{x}{x}{x} echo | 2   | x=123456789
        --param x=.,gone --output {x}/log echo            | 1   | Can't write the log gone/log
        --param x=echo,ehco {x}                           | 127 | Command not found: 'ehco'
        --param x=@<(seq 150000) echo {x}                 | 2   | up to 10,000 jobs
        --param x=1 --max-running 0 echo {x}              | 2   | from 1 to 10000
        --param x=1 --max-running=50% echo {x}            | 2   | from 1 to 10000
        --max-running 2 echo                              | 2   | the jobs of one --param command
        --param x=1 --no-wait echo {x}                    | 2   | --no-wait can't be used
        """)
    void invalidSweepIsRefusedAsAWhole(String arguments, int code, String message) throws Exception {
        Files.writeString(directory.resolve("utf16"), "a\r\nb\r\n", StandardCharsets.UTF_16);

        assertThat(dryRun(arguments)).startsWith("corelink: ").contains(message).endsWith("\n" + code);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        echo {x} --seed {seed}           | No --param is named seed
        echo {x} --seed={seed}           | No --param is named seed
        --output log echo {x}            | Add {x} to --output
        --output log-{x} echo '{ a }' {} | ``
        --output /dev/null echo {x}      | ``
        echo {x} 'print(f"a={loss}")'    | ``
        --param y=1 2 -- echo {x}{y}     | --param y=1,2
        --param y=1 -n 2 echo {x}{y}     | ``
        2 -- echo {x}                    | ``
        echo {x} --max-running 2         | put that option in front
        echo -u trian.py {x}             | trian.py doesn't exist
        echo --gpus=2 src/a.sh {x}       | src/a.sh doesn't exist
        echo {x}.py                      | f(1).py doesn't exist
        echo train.py {x} new.py         | ``
        echo --out new.py {x} a=b.py     | ``
        echo --directory src run.py {x}  | ``
        echo 'cd src; python a.py' {x}   | ``
        ./docker run image a.py {x}      | ``
        """)
    void likelyMistakesGetAWarning(String arguments, String warning) throws Exception {
        Files.createFile(directory.resolve("train.py"));
        Files.createFile(Files.createDirectory(directory.resolve("src")).resolve("run.py"));
        Files.copy(Path.of("/bin/true"), directory.resolve("docker"));

        String output = dryRun("--param 'x=f(1),[2]' " + arguments);
        assertThat(output).contains(warning).endsWith("\n0");
        assertThat(output.contains("Warning")).isEqualTo(!warning.isEmpty());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        1-3              | 1 2 3
        08-10            | 08 09 10
        0:4:2            | 0 2 4
        1-5:2            | 1 3 5
        1-3%2            | 1 2 3
        1..3%2           | 1 2 3
        1..3             | ``
        0.1:0.5:0.1      | 0.1 0.2 0.3
        1e-4-1e-2        | 0.1 0.2 0.3
        *.yaml           | a.yaml
        my configs/*     | 'my configs/b' 'my configs/c,d'
        1e-5             | ``
        -5               | ``
        2024-01          | ``
        2024-01-05       | ``
        16:9             | ``
        1-5,7-9          | ``
        layer.*.weight_g | ``
        2*3              | ``
        """)
    void loneRangeOrPatternGetsAWarningWithAFormThatWorks(String value, String advised) throws Exception {
        Files.createFile(directory.resolve("a.yaml"));
        Path configs = Files.createDirectory(directory.resolve("my configs"));
        Files.createFile(configs.resolve("b"));
        Files.createFile(configs.resolve("c,d"));

        String output = dryRun("--param 'x=" + value + "' echo {x}");

        assertThat(output)
                .startsWith(advised.isEmpty() ? "echo " : "corelink: ")
                .endsWith("\n0");
        assertThat(output.lines().filter(line -> line.contains("Warning")))
                .hasSize(advised.isEmpty() ? 0 : 1)
                .allSatisfy(line -> assertThat(
                                String.join(" ", commands(line.substring(line.indexOf("--param")) + " echo {x}"))
                                        .replace("echo ", ""))
                        .isEqualTo(advised));
    }

    @Test
    void variablesThatOnlyLookLikeParametersAreKept() throws Exception {
        assertThat(commands("--param x=1 x={x} GPUS=0,1 echo '${GPUS}'"))
                .containsExactly("x=1 GPUS=0,1 echo '${GPUS}'");
    }
}
