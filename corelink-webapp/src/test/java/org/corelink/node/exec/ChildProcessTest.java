package org.corelink.node.exec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.corelink.testing.Eventually.eventually;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChildProcessTest {
    private final ProgramRunner runner = ChildProcess::run;

    @TempDir
    private Path folder;

    @Test
    void argumentsArriveAsTheyAreAndNoShellReadsThem() throws Exception {
        ProgramResult result = runner.run(Command.of("printf", "[%s]", "$HOME; a b", "'\"*", ""));
        assertThat(result.isSuccess()).isTrue();
        assertThat(result.text()).isEqualTo("[$HOME; a b]['\"*][]");
    }

    @Test
    void failureHasTheCommandItsNumberAndItsOwnWords() throws Exception {
        ProgramResult result = runner.run(Command.of("ls", "/no such folder"));
        assertThat(result.isSuccess()).isFalse();
        assertThat(result.failure()).startsWith("`ls '/no such folder'` exited with code 2: ls: cannot access");
    }

    /** Desktops set {@code LANGUAGE}, which glibc also reads if {@code LC_ALL} is {@code C.UTF-8}. */
    @Test
    void messagesAreEnglishOnAllHosts() {
        assertThat(ChildProcess.environment(Map.of("LANGUAGE", "de:en", "LC_ALL", "de_DE.UTF-8", "PATH", "/bin")))
                .containsOnly(entry("LC_ALL", "C.UTF-8"), entry("LANG", "C.UTF-8"), entry("PATH", "/bin"));
    }

    @Test
    void missingProgramIsNotInstalled() throws Exception {
        assertThat(runner.run(Command.of("corelink-no-such-program")))
                .isInstanceOf(ProgramResult.NotInstalled.class)
                .extracting(ProgramResult::failure)
                .isEqualTo("corelink-no-such-program is not installed");
    }

    @Test
    void fileThatIsNoProgramCannotBeStarted() throws Exception {
        Path file = Files.writeString(folder.resolve("text"), "no program");
        assertThat(runner.run(Command.of(file.toString()))).isInstanceOf(ProgramResult.NotStarted.class);
    }

    @Test
    void hangingProgramThatIgnoresSigtermIsKilledWithItsChildren() throws Exception {
        Path pid = folder.resolve("pid");
        String script = "trap '' TERM; sleep 1000 & echo $! > \"$0\"; echo still here >&2; wait; wait";
        Command command = Command.of("bash", "-c", script, pid.toString()).within(Duration.ofSeconds(2));
        // On a busy host, the script may be killed before it has started its child.
        eventually(() -> {
            ProgramResult result = runner.run(command);
            assertThat(result).isInstanceOf(ProgramResult.TimedOut.class);
            assertThat(result.failure()).contains("timed out after 2 s: still here");
        });
        ProcessHandle.of(Long.parseLong(Files.readString(pid).strip()))
                .ifPresent(sleeper -> sleeper.onExit().join());
    }

    @Test
    void ofAFloodOnlyTheBeginningIsKept() throws Exception {
        ProgramResult result = runner.run(Command.of("head", "-c", "20000000", "/dev/zero"));
        assertThat(((ProgramResult.Ended) result).output()).hasSize(ProgramRunner.MAX_OUTPUT);
    }

    @Test
    void linesComeOneByOneTheLastOneAlsoWithoutItsEnd() throws Exception {
        List<String> lines = Collections.synchronizedList(new ArrayList<>());
        ProgramResult result = runner.run(Command.of("printf", "one\\r\\n\\ntwo"), lines::add);
        assertThat(result.isSuccess()).isTrue();
        assertThat(lines).containsExactly("one", "", "two");
    }

    @Test
    void programsGetNoInput() throws Exception {
        assertThat(runner.run(Command.of("cat")).isSuccess()).isTrue();
    }

    @Test
    void logHasEachCommandAsAUserWouldTypeIt() throws Exception {
        List<String> log = new ArrayList<>();
        ProgramRunner absent = (command, _) -> new ProgramResult.NotInstalled(command);
        absent.loggedTo(log::add).run(Command.of("docker", "run", "a b", "it's"));
        assertThat(log).containsExactly("runs docker run 'a b' 'it'\\''s'");
    }
}
