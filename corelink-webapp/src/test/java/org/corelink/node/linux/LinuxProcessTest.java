package org.corelink.node.linux;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LinuxProcessTest {
    @TempDir
    private Path proc;

    private static String stat(String name) {
        return "4711 (" + name + ") S 1 4711 4711 34816 -1 4194304 9000 0 12 1 5 2 30 40 20 0 42 0 777 0 99\n";
    }

    @ParameterizedTest
    @ValueSource(strings = {"java", "", "a) R 1 2 3 4 5 6 7 8 9 10 900 900 ", "((", "two\nlines"})
    void nameMayHoldAnything(String name) {
        assertThat(ProcStat.parse(stat(name)))
                .contains(new ProcStat(
                        4711,
                        name,
                        'S',
                        1,
                        34_816,
                        true,
                        false,
                        7,
                        2,
                        70,
                        13,
                        0,
                        42,
                        777,
                        99,
                        OptionalLong.of(0),
                        OptionalInt.empty()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1 (java", "1 (java) S 1 2 3", "1 (java) S 1 1 1 0 -1 4194304 1 0 0 0 7", "1 (java)"})
    void textThatIsCutOffIsUnknown(String text) {
        assertThat(ProcStat.parse(text)).isEmpty();
    }

    @Property
    void anyTextIsUnknownButNeverThrows(@ForAll String text) {
        assertThat(CpuTimes.total("cpu  " + text)).isEmpty();
        assertThat(ProcStat.parse(text)).isEmpty();
        assertThat(ProcStat.parse("1 (java) " + text)).isEmpty();
        assertThat(Mount.parse(text)).isEmpty();
    }

    @Test
    void unreadableFilesAreUnknownAndNeverZero() throws IOException {
        LinuxProcess process = LinuxProcess.of(proc, 7);
        for (String file : List.of("stat", "status", "io", "schedstat", "loginuid", "cmdline", "smaps_rollup")) {
            Files.createDirectories(process.directory().resolve(file));
        }

        assertThat(process.stat()).isEmpty();
        assertThat(process.io()).isEmpty();
        assertThat(process.loginUid()).isEmpty();
        assertThat(process.status().residentBytes()).isNaN();
        assertThat(process.status().isRoot()).isFalse();
        assertThat(process.proportionalShare()).isNaN();
        assertThat(SchedStat.read(process).isKnown()).isFalse();
        assertThatIOException().isThrownBy(process::argumentsOrThrow);
        assertThat(LinuxProcess.of(proc, 8).argumentsOrThrow())
                .as("it has exited")
                .isEmpty();
    }

    @Test
    void childrenOfBackgroundThreadsCount() throws IOException {
        Files.writeString(Files.createDirectories(proc.resolve("7/task/7")).resolve("children"), "20 ");
        Files.writeString(Files.createDirectories(proc.resolve("7/task/9")).resolve("children"), "21 22 ");

        assertThat(LinuxProcess.of(proc, 7).children())
                .extracting(LinuxProcess::pid)
                .containsExactlyInAnyOrder(20L, 21L, 22L);
    }

    @Test
    void parserAgreesWithTheJdkAboutThisProcess() {
        ProcessHandle handle = ProcessHandle.current();
        LinuxProcess process = LinuxProcess.of(handle.pid());

        assertThat(process.parent().map(LinuxProcess::pid))
                .isEqualTo(handle.parent().map(ProcessHandle::pid));
        assertThat(process.environment()).containsEntry("PATH", System.getenv("PATH"));
        assertThat(process.executable().map(Path::toString))
                .isEqualTo(handle.info().command());
        assertThat(ProcessTable.OF_HOST.scan()).contains(process);
    }

    @Test
    void samplersShareTheLatestScan() {
        eventually(() -> assertThat(ProcessTable.OF_HOST.scan()).isSameAs(ProcessTable.OF_HOST.recent()));
    }

    @ParameterizedTest
    @CsvSource({
        "4000, 0, do_wait, true",
        "0, 4000, do_epoll_wait, true",
        "10000, 0, do_sigtimedwait.isra.0, true",
        "10002, 10000, do_wait, false",
        "0, 0, 0, false"
    })
    void sigtermIsHandledInThreeWays(String caught, String blocked, String channel, boolean isHandled)
            throws IOException {
        Path directory = Files.createDirectory(proc.resolve("7"));
        Files.writeString(directory.resolve("status"), "SigBlk:\t%s\nSigCgt:\t%s\n".formatted(blocked, caught));
        Files.writeString(directory.resolve("wchan"), channel);
        assertThat(LinuxProcess.of(proc, 7).handles(15)).isEqualTo(isHandled);
    }
}
