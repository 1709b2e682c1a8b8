package org.corelink.job.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QueueServerTest {
    @Test
    void onlyAJobFileWithoutAMarkProvesThatAJobNeverStarted(@TempDir Path directory) throws IOException {
        String file = directory.resolve("1.job").toString();
        assertThat(QueueServer.isUnstarted("")).as("a job in the foreground").isFalse();
        assertThat(QueueServer.isUnstarted(file)).as("deleted or not mounted").isFalse();
        Files.createFile(Path.of(file));
        assertThat(QueueServer.isUnstarted(file)).isTrue();
        Files.createFile(Path.of(file + ".started"));
        assertThat(QueueServer.isUnstarted(file)).isFalse();
    }
}
