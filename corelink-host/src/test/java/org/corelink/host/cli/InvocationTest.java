package org.corelink.host.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class InvocationTest {
    @ParameterizedTest
    @EnumSource
    void everyCommandIsAVerbAndAFlag(Subcommand command) {
        for (String verb : command.verbs()) {
            assertThat(Invocation.of(List.of(verb))).isEqualTo(new Invocation(List.of(command), List.of(), false));
            assertThat(Invocation.of(List.of("--" + verb)))
                    .isEqualTo(
                            command.hasFlagForm()
                                    ? new Invocation(List.of(command), List.of(), true)
                                    : new Invocation(List.of(), List.of("--" + verb), false));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --port 8443 serve            | SERVE   | --port 8443
        --port=8443 serve            | SERVE   | --port=8443
        --json nodes                 | NODES   | --json
        --hostname status serve      | SERVE   | --hostname status
        --label nodes --serve        | SERVE   | --label nodes
        wake top                     | WAKE    | top
        wake help                    | WAKE    | help
        --evict=stop                 | EVICT   | stop
        models --fits                | FITS    | models
        backup --restore             | RESTORE | backup
        run 2 -- python x.py --check | RUN     | 2 -- python x.py --check
        help evict                   | EVICT   | --help
        help --evict                 | EVICT   | --help
        -h seal                      | SEAL    | -h
        —stop —verbose               | STOP    | --verbose
        """)
    void findsTheCommand(String line, Subcommand command, String arguments) {
        Invocation invocation = Invocation.of(List.of(line.split(" ", -1)));
        assertThat(invocation.commands()).containsExactly(command);
        assertThat(String.join(" ", invocation.arguments())).isEqualTo(arguments);
    }
}
