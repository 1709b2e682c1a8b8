package org.corelink.node.syscall;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.OptionalInt;
import org.corelink.node.linux.ProcFiles;
import org.corelink.testing.OldKernel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProcessEndTest {
    private static final int[] FIRST_LINUX = {6, 15};

    @ParameterizedTest
    @CsvSource({"exit 3, 768", "exit 0, 0", "kill -SEGV $$, 11"})
    void theKernelHasTheExitStatus(String command, int status) throws Exception {
        int[] linux = Arrays.stream(
                        ProcFiles.read(Path.of("/proc/sys/kernel/osrelease")).split("[^0-9]+", 3))
                .limit(2)
                .mapToInt(Integer::parseInt)
                .toArray();
        assumeTrue(Arrays.compare(linux, FIRST_LINUX) >= 0, "Linux 6.15");
        assertThat(statusOf(command)).hasValue(status);
    }

    private static OptionalInt statusOf(String command) throws Exception {
        Process process = new ProcessBuilder("sh", "-c", "read line; " + command).start();
        try (ProcessEnd end = ProcessEnd.of(process.pid())) {
            assertThat(end.status()).isEmpty();
            try (OutputStream input = process.getOutputStream()) {
                input.write('\n');
            }
            process.waitFor();
            // An event can arrive a moment after the exit.
            eventually(() -> assertThat(end.status()).isPresent());
            return end.status();
        }
    }

    @ParameterizedTest
    @CsvSource({"exit 3, 768", "exit 0, 0", "kill -SEGV $$, 11", "sh -c false; exit 0, 0", "exec sh -c false, 256"})
    void anOldKernelSendsAnEvent(String command, int status) {
        assumeTrue(ProcessEnd.hasExitEvents(), "the host's namespaces, and root before Linux 6.6");

        assertThat(OldKernel.call(() -> statusOf(command))).hasValue(status);
    }

    /** A JVM exits from another thread than its first, after others have returned 0. */
    @Test
    void processWithThreadsHasItsOwnStatus(@TempDir Path directory) {
        assumeTrue(ProcessEnd.hasExitEvents(), "the host's namespaces, and root before Linux 6.6");
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");

        assertThat(OldKernel.call(() -> statusOf("exec " + java + " -cp " + directory + " Missing 2>/dev/null")))
                .hasValue(256);
    }

    @Test
    void aProcessThatDoesNotExistHasNone() {
        try (ProcessEnd end = ProcessEnd.of(Integer.MAX_VALUE)) {
            assertThat(end.status()).isEmpty();
        }
    }
}
