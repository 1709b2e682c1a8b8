package org.corelink.host.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.nio.file.Files;
import java.nio.file.Path;
import org.corelink.host.release.Shell;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.Test;

@NeedsRoot
class SandboxIT {
    @Test
    void processesOfTheMachineAreHiddenAndOrphansAreCollected() throws Exception {
        assertThat(Files.readString(Path.of("/proc/1/cmdline"))).contains("sandbox/bin/java");
        String orphan =
                Shell.run("sh", "-c", "sleep 0.2 & echo $!").lines().findFirst().orElseThrow();
        eventually(() -> assertThat(Path.of("/proc", orphan)).doesNotExist());
    }
}
