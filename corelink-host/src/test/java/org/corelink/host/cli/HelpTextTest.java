package org.corelink.host.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.corelink.host.machine.RecordingRunner;
import org.corelink.server.Version;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class HelpTextTest {
    private static final Pattern WORD = Pattern.compile("'[^']*'|\\S+");

    @TempDir
    private Path home;

    @ParameterizedTest
    @ValueSource(strings = {"version", "--version", "-V", "stop -V", "--verbose --version"})
    void printsTheVersion(String line) {
        assertThat(printed(line)).containsExactly("CoreLink " + Version.CURRENT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "help", "--help", "-h", "help help"})
    void firstScreenFitsATerminal(String line) {
        List<String> lines = printed(line);
        assertThat(lines).hasSizeLessThan(24).allMatch(each -> each.length() <= 80);
        assertThat(String.join("\n", lines))
                .contains(
                        "Usage: ./corelink COMMAND",
                        "\n  status ",
                        "\n  top ",
                        "\n  reserve ",
                        "\n  run ",
                        "\n  logs ",
                        "\n  kill ",
                        "\n  wait ",
                        "run -d",
                        "\n  ./corelink serve ",
                        "help all")
                .doesNotContain("rotate-keys", "Docker");
        assertExamplesParse(lines);
    }

    @ParameterizedTest
    @ValueSource(strings = {"help all", "--help all"})
    void fullHelpListsEveryCommand(String line) {
        List<String> lines = printed(line);
        assertThat(lines).allMatch(each -> each.length() <= 80);
        assertThat(Subcommand.values())
                .allSatisfy(command -> assertThat(lines)
                        .anyMatch(each ->
                                each.startsWith((command.group() == Subcommand.Group.CONTAINER ? "  container " : "  ")
                                        + command.verb() + " ")));
        assertThat(String.join("\n", lines))
                .contains("Docker container", "--data DIR", "Exit codes", "/etc/corelink.conf");
    }

    @ParameterizedTest
    @EnumSource
    void helpForACommandFitsAndHasValidExamples(Subcommand command) {
        List<String> lines = printed("help " + command.verb());
        assertThat(lines)
                .isEqualTo(printed((command.hasFlagForm() ? "--" : "") + command.verb() + " --help"))
                .allMatch(each -> each.length() <= 80)
                .noneMatch(each -> each.contains("${") || each.contains("%n"));
        assertThat(lines.getFirst()).startsWith("Usage: ./corelink " + command.verb());
        assertExamplesParse(lines);
        assertThat(home).isEmptyDirectory();
    }

    @Test
    void helpForACommandHasOnlyItsOptions() {
        assertThat(String.join("\n", printed("start -h")))
                .contains("--idle-limit", "--base-image", "(default: 443)")
                .doesNotContain("--simulate");
    }

    @Test
    void helpWorksWithABrokenSettingsFile() throws IOException {
        Files.writeString(Files.createDirectory(home.resolve(".corelink")).resolve("corelink.conf"), "prot = 1");
        assertThat(printed("help serve").getFirst()).startsWith("Usage:");
    }

    private static void assertExamplesParse(List<String> lines) {
        lines.stream()
                .filter(line -> line.startsWith("  ./corelink "))
                .map(line -> WORD.matcher(line)
                        .results()
                        .skip(1)
                        .map(word -> word.group().replace("'", ""))
                        .takeWhile(word -> !List.of("|", "&&", ">", "#").contains(word))
                        .toList())
                .forEach(words -> assertThatCode(() -> ParsedLine.parse(words))
                        .as("%s", words)
                        .doesNotThrowAnyException());
    }

    private List<String> printed(String line) {
        RecordingTerminal terminal = new RecordingTerminal();
        Host host = new FixedHost(home, true, Optional.of(home));
        ExitCode exit = new CommandLineInterface(terminal, host, new RecordingStarter(), new RecordingRunner())
                .run(line.isEmpty() ? new String[0] : line.split(" ", -1));
        assertThat(exit).as(terminal.allProblems()).isEqualTo(ExitCode.DONE);
        return terminal.results;
    }
}
