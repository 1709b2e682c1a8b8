package org.corelink.host.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.corelink.ui.table.TerminalSyntax;
import org.corelink.ui.terminal.CommandArguments;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.UnmatchedArgumentException;

class HabitsTest {
    @ParameterizedTest
    @CsvSource({
        "show, corelink jobs",
        "rm, corelink kill",
        "history, jobs --all",
        "retry, corelink rerun",
        "add, run -d",
        "install, corelink setup",
        "watch, corelink logs -f ID",
        "switch, edit ID --first",
        "setpu, corelink setup"
    })
    void commandsOfOtherToolsNameOurs(String typed, String hint) {
        assertThat(UsageErrors.noCommand(Invocation.of(List.of(typed)), "corelink"))
                .contains(hint);
    }

    @ParameterizedTest
    @CsvSource({"rm, ws3", "delete, node", "retire, ws3", "remvoe, ws3", "uninstall, --all", "kil, ws3", "leave, 3"})
    void nothingButAJobLeadsToKill(String typed, String operand) {
        assertThat(UsageErrors.noCommand(Invocation.of(List.of(typed, operand)), "corelink"))
                .startsWith("Unknown command")
                .doesNotContain("corelink kill");
    }

    @ParameterizedTest
    @CsvSource({
        "STOP, 2, corelink kill 2",
        "RESTART, ws2/1, corelink rerun ws2/1",
        "STATUS, 1, corelink jobs 1",
        "RUN, --timeout=2:00:00, --time 2h",
        "RUN, --nice, --first",
        "RUN, --array, --param",
        "RUN, --max-concurrent, --max-running N",
        "EDIT, --max-running, keeps its limit",
        "RUN, --gpu, --search gpu=1",
        "RERUN, --failed, write failed without dashes",
        "TOP, 17, corelink edit 17 --first",
        "RUN, -e, NAME=value",
        "JOBS, --me, mine"
    })
    void argumentsOfOtherToolsNameOurs(Subcommand command, String typed, String hint) {
        assertThat(UsageErrors.describe(command, new UnmatchedArgumentException(command.parser(), List.of(typed))))
                .contains(hint);
    }

    @Test
    void noTypoSuggestsADestructiveCommand() {
        for (Subcommand command : Subcommand.values()) {
            for (int i = 0; i < command.verb().length(); i++) {
                String typo =
                        new StringBuilder(command.verb()).replace(i, i + 1, "z").toString();
                assertThat(UsageErrors.noCommand(Invocation.of(List.of(typo)), "corelink"))
                        .doesNotContainPattern("corelink (kill|stop|restart|evict|restore|drain|release|regen-cert)");
            }
        }
    }

    @Test
    void searchTermsThatStartLikeTheFlagForAllStayTerms() throws Exception {
        CommandArguments arguments = CommandArguments.parse(TerminalSyntax.JOBS, List.of("-a", "-anna", "-a100"));
        assertThat(arguments.has(TerminalSyntax.ALL)).isTrue();
        assertThat(arguments.words()).containsExactly("-anna", "-a100");
    }
}
