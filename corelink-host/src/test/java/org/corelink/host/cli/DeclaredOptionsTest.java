package org.corelink.host.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.corelink.server.config.ConsoleSettings;
import org.corelink.server.config.OptionRecord;
import org.corelink.server.config.Variables;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** An option of the console needs nothing but its declaration. */
class DeclaredOptionsTest {
    /** Each type has one of them as a value. */
    private static final List<String> TEXTS = List.of(
            "no",
            "30",
            "1.2",
            "2GB",
            "0.30EUR",
            "mixed",
            "rack=r3",
            "10.1.2.3",
            "yes",
            "blender=desktop",
            "fifo",
            "slurm");

    /** A certificate is refused without its key. */
    private static final List<String> BOTH_FILES = List.of("--certificate=site.crt", "--private-key=site.key");

    static Stream<String> options() {
        return OptionRecord.options(ConsoleSettings.class)
                .map(option -> option.declaration().name());
    }

    @ParameterizedTest
    @MethodSource("options")
    void containerGetsTheOption(String name) {
        ConsoleSettings standard = parse(BOTH_FILES).orElseThrow();
        ConsoleSettings typed = TEXTS.stream()
                .map(text -> Stream.concat(BOTH_FILES.stream(), Stream.of(name + "=" + text))
                        .toList())
                .flatMap(line -> parse(line).stream())
                .filter(settings -> !settings.equals(standard))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no text here is a value of " + name));
        Map<String, String> variables = typed.toEnvironment();
        assertThat(ConsoleSettings.fromEnvironment(new Variables(variables))).isEqualTo(typed);
    }

    @ParameterizedTest
    @MethodSource("options")
    void commandsAndSettingsFileHaveTheOption(String name) {
        assertThat(Subcommand.with(name)).contains(Subcommand.SERVE, Subcommand.START);
        assertThat(Settings.options()).containsKey(name.substring(2));
    }

    private static Optional<ConsoleSettings> parse(List<String> line) {
        CommandSpec options = DeclaredOptions.of(ConsoleSettings.class);
        try {
            new CommandLine(options).setOverwrittenOptionsAllowed(true).parseArgs(line.toArray(String[]::new));
            return Optional.of(DeclaredOptions.read(ConsoleSettings.class, options));
        } catch (ParameterException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}
