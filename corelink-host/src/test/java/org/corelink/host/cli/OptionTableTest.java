package org.corelink.host.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.corelink.server.config.ConsoleSettings;
import org.corelink.server.config.DeclaredOption;
import org.corelink.server.config.OptionRecord;
import org.junit.jupiter.api.Test;

/** The manual's table of commands is generated from them; {@code ./verify --format} writes it. */
class OptionTableTest {
    private static final Path PAGE =
            Path.of(System.getProperty("corelink.root", ".."), "src/site/markdown/reference.md");
    private static final String START =
            "<!-- This table is generated. To write it, run verify with its option format. -->\n";
    private static final String END = "<!-- end -->\n";

    @Test
    void manualHasTheTableOfTheCommands() throws Exception {
        String page = Files.readString(PAGE);
        int start = page.indexOf(START) + START.length();
        int end = page.indexOf(END, start);
        assertThat(end).as("marks in " + PAGE).isNotNegative();
        if (System.getProperty("corelink.format", "check").equals("apply")) {
            Files.writeString(PAGE, page.substring(0, start) + table() + page.substring(end));
        } else {
            assertThat(page.substring(start, end))
                    .as("table in the manual; ./verify --format writes it")
                    .isEqualTo(table());
        }
    }

    @Test
    void variablesOfOptionsHaveTheirNamesOrAreListed() throws Exception {
        String page = Files.readString(PAGE);
        assertThat(OptionRecord.options(ConsoleSettings.class).map(DeclaredOption::variable))
                .filteredOn(variable -> !page.contains("`" + variable + "`"))
                .map(variable ->
                        variable.replace("CORELINK_", "--").replace('_', '-').toLowerCase(Locale.ROOT))
                .isNotEmpty()
                .isSubsetOf(Subcommand.SERVE.spec().optionsMap().keySet());
    }

    private static String table() {
        StringBuilder text = new StringBuilder("| Command | Description |\n|---|---|\n");
        for (Subcommand task : Subcommand.values()) {
            text.append("| `" + task.verb() + escaped(HelpText.parameters(task.spec())) + "` | "
                    + escaped(task.summary()) + " |\n");
        }
        return text.toString();
    }

    private static String escaped(String text) {
        return text.replace("|", "\\|");
    }
}
