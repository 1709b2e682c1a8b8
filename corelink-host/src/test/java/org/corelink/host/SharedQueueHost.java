package org.corelink.host;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** For tests that share one {@link QueueHost}. Each starts without jobs. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class SharedQueueHost {
    Path folder;
    QueueHost node;

    int gpus() {
        return 1;
    }

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        folder = directory;
        node = new QueueHost(folder, gpus());
    }

    @AfterAll
    void stop() {
        node.close();
    }

    @AfterEach
    void killAllJobs() throws Exception {
        node.killAllJobs();
    }
}
