package org.corelink.feature.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.corelink.server.Shell;
import org.corelink.server.Version;

/** The manual's examples of the manager, with other names. The answers have the printed words, with other numbers. */
final class ManagerExamples {
    private static final Path PAGE = Path.of("../src/site/markdown/manager.md");
    private static final String CURL = "    curl ";

    /** Stands on the page for what is left out there. */
    private static final String LEFT_OUT = "…";

    private ManagerExamples() {}

    /**
     * An example of the page.
     *
     * @param answer as it is printed there
     */
    private record Example(String command, List<String> answer) {}

    private static List<Example> examples() throws IOException {
        List<Example> examples = new ArrayList<>();
        List<String> lines = Files.readAllLines(PAGE);
        for (int at = 0; at < lines.size(); at++) {
            if (lines.get(at).startsWith(CURL)) {
                List<String> answer = lines.subList(at + 2, lines.size()).stream()
                        .takeWhile(line -> line.startsWith("    "))
                        .map(String::strip)
                        .toList();
                examples.add(new Example(lines.get(at).strip(), answer));
            }
        }
        return examples;
    }

    /**
     * Runs all examples.
     *
     * @param changes what stands on the page, and what takes its place
     */
    static void run(Map<String, String> changes) throws IOException {
        List<Example> examples = examples();
        assertThat(examples).hasSizeGreaterThan(4);
        for (Example example : examples) {
            String command = example.command();
            for (Map.Entry<String, String> change : changes.entrySet()) {
                command = command.replace(change.getKey(), change.getValue());
            }
            Shell.Ended ended = Shell.end(List.of("bash", "-c", command));
            assertThat(ended.code()).as(ended.output()).isZero();
            requireAlike(example, ended.output().lines().toList());
        }
    }

    private static void requireAlike(Example example, List<String> said) {
        // The page shows a release. The version of a build between two releases also has the commit.
        assertThat(said.getFirst().replace(Version.CURRENT, Version.CURRENT.replaceFirst("\\+.*", "")))
                .as(example.command())
                .matches(pattern(example.answer().getFirst()));
        for (String line : said.subList(1, said.size())) {
            assertThat(line.split("\t", -1))
                    .as(line)
                    .hasSameSizeAs(example.answer().get(1).split(" {2,}", -1));
        }
    }

    /** The same words, with any numbers; singular where the page has plural; and anything where it leaves out something. */
    private static Pattern pattern(String line) {
        String words = Pattern.compile(LEFT_OUT)
                .splitAsStream(line)
                .map(part -> Pattern.compile("\\d+")
                        .splitAsStream(part)
                        .map(Pattern::quote)
                        .collect(Collectors.joining("\\d+")))
                .collect(Collectors.joining(".*"));
        return Pattern.compile(words.replaceAll("s\\\\E$", "\\\\Es?"));
    }
}
