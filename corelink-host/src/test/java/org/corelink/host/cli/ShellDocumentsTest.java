package org.corelink.host.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.corelink.host.machine.RecordingRunner;
import org.corelink.node.exec.ChildProcess;
import org.corelink.node.exec.Command;
import org.corelink.node.exec.ProgramResult;
import org.corelink.testing.NeedsPrograms;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is made from the option parser: completion and manual page, against bash and the rules of man(7). */
class ShellDocumentsTest {
    @TempDir
    private Path folder;

    /** The words are split as bash splits them, and the cursor is at the end of the last one. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        logs                         | logs-follow logs
        --logs                       | --logs-follow --logs
        enc                          | encrypt
        --sea                        | --seal
        help a                       | all agent
        --invite --u                 | --uses
        --data nodes invite --u      | --uses
        seal --gossip m              | mixed
        serve --gossip = e           | encrypted
        serve --gossip =             | unencrypted mixed encrypted
        serve --gossip=u             | --gossip=unencrypted
        serve --gossip = mixed --sim | --simulate --simulate-faults
        serve --port 8               |
        wake w                       | ws1 ws2
        serve --peer g               | gpu-7
        run --no-w                   | --no-wait
        run 2 -- corelin             | corelink
        run 2 python --no-w          |
        """)
    void bashCompletes(String line, @Nullable String expected) throws Exception {
        Path script = Files.writeString(folder.resolve("completion"), printed("completion"));
        String complete = """
            source "$0"
            PATH=/usr/bin:/bin
            corelink() { [[ $* == 'nodes --names' ]] && printf '%s\\n' ws1 ws2 gpu-7 'w$(echo s3)'; }
            COMP_WORDS=(corelink $1)
            COMP_CWORD=$((${#COMP_WORDS[@]} - 1))
            _complete_corelink
            printf '%s\\n' "${COMPREPLY[@]}" | uniq
            """;
        ProgramResult result = ChildProcess.run(Command.of("bash", "-c", complete, script.toString(), line), _ -> {});
        assertThat(result.isSuccess()).as(result.failure()).isTrue();
        assertThat(result.text().replace('\n', ' ')).isEqualTo(expected == null ? "" : expected);
    }

    @Test
    @NeedsPrograms("shellcheck")
    void completionPassesShellCheck() throws Exception {
        Path script = Files.writeString(folder.resolve("completion"), printed("completion"));
        ProgramResult result = ChildProcess.run(Command.of("shellcheck", "--shell=bash", script.toString()), _ -> {});
        assertThat(result.isSuccess()).as(result.text()).isTrue();
    }

    @Test
    void manualPageHasEveryOptionAndExitCode() {
        String page = printed("--man");
        assertThat(page)
                .startsWith(".TH CORELINK 1")
                .contains(
                        ".SH SYNOPSIS",
                        "\\fBencrypt\\fR",
                        "\\fB\\-\\-port\\fR \\fIN\\fR",
                        "(default: 443)",
                        ".SH EXIT STATUS",
                        "corelink.conf")
                .contains(".B 4\nCoreLink isn\\(aqt running")
                .doesNotContain("${", "%n", "@|");
        assertThat(page.lines().filter(line -> line.startsWith(".")))
                .allMatch(line -> line.matches("\\.(TH|SH|SS|TP|PP|B|I|RS|RE|nh|ad)\\b.*"));
    }

    private String printed(String option) {
        RecordingTerminal terminal = new RecordingTerminal();
        new CommandLineInterface(
                        terminal,
                        new FixedHost(folder, true, Optional.empty()),
                        new RecordingStarter(),
                        new RecordingRunner())
                .run(option);
        return terminal.allResults() + "\n";
    }
}
