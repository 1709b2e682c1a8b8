package org.corelink.ui.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.corelink.auth.access.TokenFile;
import org.corelink.server.MadeUpAccounts;
import org.corelink.server.SharedConsole;
import org.corelink.server.TestAccount;
import org.corelink.shared.PrivateFile;
import org.corelink.testing.NeedsPrograms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the manual's examples for programs, with another node, account and data folder. */
@NeedsPrograms({"curl", "jq"})
class ApiExamplesIT extends SharedConsole {
    private static final List<Path> PAGES = List.of(
            Path.of("../src/site/markdown/api.md"),
            Path.of("../src/site/markdown/prometheus.md"),
            Path.of("../src/site/markdown/readings.md"));

    /** What curl exits with when a stream has not ended in its time. */
    private static final int TIMED_OUT = 28;

    private static final String TOKEN = "0123456789abcdef".repeat(4);

    @TempDir
    Path folder;

    private record Outcome(int exit, String said) {}

    private Outcome run(String example, TestAccount account) throws IOException, InterruptedException {
        String command = example.replace("https://ws1:8443/", url.toString())
                .replace("node=ws7", "node=console-under-test")
                .replace("/var/lib/corelink/data/$(hostname)", console().data().toString())
                .replace("/var/lib/corelink/data/ws1", console().data().toString())
                .replace("-u anna", "-u " + account.name() + ":" + account.password())
                .replace("curl ", "curl --silent --show-error --fail-with-body --max-time " + limit(example) + " ");
        ProcessBuilder builder = new ProcessBuilder("bash", "-c", command)
                .directory(folder.toFile())
                .redirectErrorStream(true);
        if (Files.exists(tokens())) {
            builder.environment().put("TOKEN", Files.readString(tokens()).strip());
        }
        Process process = builder.start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Outcome(process.waitFor(), said);
    }

    private static Path tokens() {
        return console().data().resolve(TokenFile.NAME);
    }

    /** Seconds: a stream is looked at for a moment; everything else has all the time of a slow node. */
    private static int limit(String example) {
        return isStream(example) ? 5 : 60;
    }

    private static boolean isStream(String example) {
        return example.contains("/api/v1/stream");
    }

    @Test
    void everyExampleWorks() throws Exception {
        List<String> examples = new ArrayList<>();
        for (Path page : PAGES) {
            examples.addAll(Files.readAllLines(page).stream()
                    .filter(line -> line.matches(" {4,}(curl |zcat |\\(umask ).*"))
                    .map(String::strip)
                    .toList());
        }
        assertThat(examples).hasSizeGreaterThan(20);
        // The history begins with the first minute that has ended.
        eventually(
                () -> assertThat(console().data().resolve("history/now.csv.gz")).exists());
        try (TestAccount account = MadeUpAccounts.add("corelink-curl")) {
            for (String example : examples) {
                Outcome outcome = run(example, account);
                int expected = isStream(example) ? TIMED_OUT : 0;
                assertThat(outcome.exit()).as(example + "\n" + outcome.said()).isEqualTo(expected);
            }
        } finally {
            Files.delete(tokens());
        }
    }

    @Test
    void lineForLoginsPrintsTheFreeGpusInATerminalOnly() throws Exception {
        String profile = block("[ ! -t 1 ]")
                .replace("/etc/corelink.curl", "corelink.curl")
                // A busy machine may need longer.
                .replace("-fsm 2 ", "-fsm 60 ");
        Files.writeString(folder.resolve("corelink.sh"), profile);
        String login = "script --quiet --command 'sh corelink.sh' /dev/null </dev/null";
        withToken(() -> {
            assertThat(shell(login)).matches("\\d+ of [1-9]\\d* GPUs are free\r\n");
            assertThat(shell("sh corelink.sh")).isEmpty();
            Files.writeString(tokens(), "f".repeat(64) + "\n");
            eventually(() -> assertThat(shell(login)).as("the token is revoked").isEmpty());
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        rest:      | value_json\\.(\\w+)
        - Cluster: | field: (\\w+)
        """)
    void widgetsNameNumbersOfTheAnswer(String firstLine, String field) throws Exception {
        String widget = block(firstLine);
        List<String> fields = groups(field, widget);
        String request = "curl --silent --fail --cacert corelink-ca.pem --header Accept: --header '%s' %s"
                .formatted(
                        groups("(Authorization: .*)", widget).getFirst(),
                        groups("(?:resource|url): (.*)", widget).getFirst());
        withToken(() -> {
            for (String name : fields) {
                assertThat(shell(request + " | jq -r '." + name + " | type'")).isEqualTo("number\n");
            }
        });
    }

    private static List<String> groups(String pattern, String text) {
        List<String> found = Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
        assertThat(found).as(pattern).isNotEmpty();
        return found;
    }

    /** A block of api.md, for this console. */
    private String block(String start) throws IOException {
        List<String> lines = Files.readAllLines(PAGES.getFirst()).stream()
                .dropWhile(line -> !line.startsWith("    " + start))
                .takeWhile(line -> !line.isEmpty())
                .toList();
        assertThat(lines).as(start).isNotEmpty();
        return String.join("\n", lines)
                .replace("https://ws1:8443/", url.toString())
                .replace("Bearer TOKEN", "Bearer " + TOKEN)
                .replace("/etc/ssl/", "");
    }

    /** Runs checks with the CA and the settings of curl in the folder, while the console accepts {@link #TOKEN}. */
    private void withToken(ThrowingCallable checks) throws IOException, InterruptedException {
        shell("curl --silent --insecure --output corelink-ca.pem " + url + "ca.pem");
        Files.writeString(folder.resolve("corelink.curl"), block("url = ") + "\n");
        PrivateFile.replace(tokens(), (TOKEN + "\n").getBytes(StandardCharsets.UTF_8));
        try {
            eventually(() -> assertThat(shell("curl --silent -K corelink.curl")).contains("gpuCount"));
            assertThatCode(checks).doesNotThrowAnyException();
        } finally {
            Files.delete(tokens());
        }
    }

    private String shell(String script) throws IOException, InterruptedException {
        Process process = new ProcessBuilder("bash", "-c", script)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return output;
    }
}
