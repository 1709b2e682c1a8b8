package org.corelink.host.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.OptionSpec;

/** The manual's tables of commands and options are generated from the commands; {@code ./verify --format} writes them. */
class OptionTableTest {
    private static final Path PAGE =
            Path.of(System.getProperty("corelink.root", ".."), "src/site/markdown/reference.md");
    private static final String START =
            "<!-- These tables are generated. To write them, run verify with its option format. -->\n";
    private static final String END = "<!-- end -->\n";

    @Test
    void manualHasTheTablesOfTheCommands() throws Exception {
        String page = Files.readString(PAGE);
        int start = page.indexOf(START) + START.length();
        int end = page.indexOf(END, start);
        assertThat(end).as("marks in " + PAGE).isNotNegative();
        if (System.getProperty("corelink.format", "check").equals("apply")) {
            Files.writeString(PAGE, page.substring(0, start) + tables() + page.substring(end));
        } else {
            assertThat(page.substring(start, end))
                    .as("tables in the manual; ./verify --format writes them")
                    .isEqualTo(tables());
        }
    }

    private static String tables() {
        StringBuilder text = new StringBuilder("| Command | Description |\n|---|---|\n");
        for (Subcommand task : Subcommand.values()) {
            text.append("| `" + task.verb() + escaped(HelpText.parameters(task.spec())) + "` | "
                    + escaped(task.summary()) + " |\n");
        }
        text.append("\n| Option | Commands | Description |\n|---|---|---|\n");
        Map<String, List<String>> commands = new LinkedHashMap<>();
        for (Subcommand task : Subcommand.values()) {
            for (OptionSpec option : task.spec().options()) {
                if (!option.hidden()) {
                    commands.computeIfAbsent(row(option), _ -> new ArrayList<>())
                            .add("`" + task.verb() + "`");
                }
            }
        }
        commands.forEach((row, tasks) -> text.append(row.formatted(inWords(tasks))));
        return text.toString();
    }

    private static String inWords(List<String> tasks) {
        List<String> others = Stream.of(Subcommand.values())
                .map(task -> "`" + task.verb() + "`")
                .filter(task -> !tasks.contains(task))
                .toList();
        return others.isEmpty()
                ? "all"
                : others.size() < tasks.size() / 2 ? "all but " + String.join(", ", others) : String.join(", ", tasks);
    }

    private static String row(OptionSpec option) {
        String value = option.arity().max() > 0 ? " " + option.paramLabel() : "";
        String names = Arrays.stream(option.names()).collect(Collectors.joining("`, `", "`", value + "`"));
        return "| " + escaped(names) + " | %s | "
                + escaped(HelpText.description(option)).replace("%", "%%") + " |\n";
    }

    private static String escaped(String text) {
        return text.replace("|", "\\|");
    }
}
