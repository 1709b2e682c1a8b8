package org.corelink.node.linux;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RunningProcessTest {
    @TempDir
    Path proc;

    private void stat(String text) throws IOException {
        Files.writeString(Files.createDirectories(proc.resolve("7")).resolve("stat"), text);
    }

    private static String stat(String name, String state, long start) {
        return "7 (" + name + ") " + state + " -1".repeat(18) + " " + start + " 5 5\n";
    }

    @Test
    void aProcessHasItsOwnerAndItsStartWhateverItsNameIs() throws IOException {
        stat(stat("a) S" + " 1".repeat(18) + " 9 (b", "S", 4_711));
        assertThat(RunningProcess.find(proc, 7)).contains(new RunningProcess(7, RunningProcess.ownerOf(proc), 4_711));
        assertThat(RunningProcess.find(proc, 8)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Z", "X"})
    void aProcessThatWaitsForItsParentHasEnded(String state) throws IOException {
        stat(stat("a", state, 1));
        assertThat(RunningProcess.find(proc, 7)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "7", "7 (a)", "7 (a) S 1 2 3", "7 a S 1"})
    void damagedTextIsNoProcess(String text) throws IOException {
        stat(text);
        assertThat(RunningProcess.find(proc, 7)).isEmpty();
    }

    @Test
    void thisProcessRunsAndALaterOneWithItsIdIsNotTheSame() {
        RunningProcess own = RunningProcess.find(ProcessHandle.current().pid()).orElseThrow();
        assertThat(own.isThere()).isTrue();
        assertThat(new RunningProcess(own.pid(), own.uid(), own.start() + 1).isThere())
                .isFalse();
        assertThat(new RunningProcess(own.pid(), own.uid() + 1, own.start()).isThere())
                .isFalse();
    }
}
