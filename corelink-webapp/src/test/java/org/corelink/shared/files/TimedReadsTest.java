package org.corelink.shared.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class TimedReadsTest {
    private static final Path HUNG = Path.of("/nfs/slurm.conf");

    @Test
    void blockedPathIsSkippedUntilItRespondsAndOthersAreStillRead() {
        TimedReads reads = new TimedReads(Duration.ofMillis(100));
        CompletableFuture<String> server = new CompletableFuture<>();
        assertThatExceptionOfType(UnansweredException.class).isThrownBy(() -> reads.run(HUNG, server::join));
        assertThatExceptionOfType(UnansweredException.class).isThrownBy(() -> reads.run(HUNG, () -> "not called"));
        eventually(() ->
                assertThat(reads.run(Path.of("/etc/passwd"), () -> "root")).isEqualTo("root"));
        server.complete("late");
        eventually(() -> assertThat(reads.run(HUNG, () -> "fresh")).isEqualTo("fresh"));
    }

    @Test
    void errorsKeepTheirType() {
        assertThatExceptionOfType(IOException.class)
                .isThrownBy(() -> new TimedReads(Duration.ofMinutes(1)).run(HUNG, () -> {
                    throw new NoSuchFileException("slurm.conf");
                }))
                .isInstanceOf(NoSuchFileException.class);
    }
}
