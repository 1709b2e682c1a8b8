package org.corelink.shared.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Uses the kernel's view of real threads. */
class FileCallsIT {
    private static final Duration TIMEOUT = Duration.ofMillis(10);

    private final FileCalls calls = new FileCalls(Path.of("folder"), TIMEOUT);

    @Test
    void callThatOnlyNeedsCpuTimeIsNotAHungDisk() {
        assertThat(calls.read(() -> {
                    long start = System.nanoTime();
                    while (System.nanoTime() - start < 30 * TIMEOUT.toNanos()) {
                        Thread.onSpinWait();
                    }
                    return "done";
                }))
                .contains("done");
    }

    @Test
    void blockedCallIsGivenUp() {
        CompletableFuture<String> disk = new CompletableFuture<>();
        assertThat(calls.read(disk::join)).isEmpty();
        assertThat(calls.read(() -> "next")).isEmpty();
        disk.complete("late");
    }
}
