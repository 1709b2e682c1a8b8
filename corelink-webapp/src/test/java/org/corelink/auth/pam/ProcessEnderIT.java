package org.corelink.auth.pam;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.corelink.auth.pam.PamSupervisor.PamProcess;
import org.corelink.auth.pam.ProcessEnder.EndResult;
import org.corelink.node.linux.RunningProcess;
import org.corelink.server.Shell;
import org.corelink.server.TestAccount;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The PAM process ends processes of a real account. Needs root. */
@Timeout(value = 60, unit = TimeUnit.SECONDS)
@NeedsRoot
class ProcessEnderIT {
    private static final int TERMINATED = 128 + 15;
    private static final int KILLED = 128 + 9;

    private TestAccount anna;
    private Process sleep;
    private RunningProcess running;

    @BeforeEach
    void startProcess() throws Exception {
        anna = TestAccount.create("corelink-end");
        sleep = anna.start("sleep", "600");
        running = RunningProcess.find(sleep.pid()).orElseThrow();
    }

    @AfterEach
    void endProcess() throws Exception {
        sleep.destroyForcibly().waitFor();
        anna.close();
    }

    private static PamProcess process() throws Exception {
        return PamProcess.start(new PamCommand(PamServiceFile.DEFAULT, Set.of()));
    }

    @Test
    void theProcessGetsTheSignal() throws Exception {
        try (PamProcess pam = process();
                TestAccount ben = TestAccount.create("corelink-enb")) {
            ProcessEnder ender = pam.processEnder().orElseThrow();
            assertThat(ender.end(running, false)).isEqualTo(EndResult.SENT);
            assertThat(sleep.waitFor()).isEqualTo(TERMINATED);
            assertThat(ender.end(running, false)).isEqualTo(EndResult.ENDED);
            Process other = ben.start("sleep", "600");
            assertThat(ender.end(RunningProcess.find(other.pid()).orElseThrow(), true))
                    .isEqualTo(EndResult.SENT);
            assertThat(other.waitFor()).isEqualTo(KILLED);
        }
    }

    @Test
    void aLaterProcessWithTheSameIdGetsNoSignal() throws Exception {
        try (PamProcess pam = process()) {
            ProcessEnder ender = pam.processEnder().orElseThrow();
            RunningProcess earlier = new RunningProcess(running.pid(), running.uid(), running.start() - 1);
            RunningProcess ofAnother = new RunningProcess(running.pid(), running.uid() + 1, running.start());
            assertThat(ender.end(earlier, true)).isEqualTo(EndResult.ENDED);
            assertThat(ender.end(ofAnother, true)).isEqualTo(EndResult.ENDED);
            assertThat(sleep.waitFor(500, TimeUnit.MILLISECONDS)).isFalse();
        }
    }

    @Test
    void processesOfTheSystemAndOfCoreLinkAreProtected() throws Exception {
        Process ofRoot = new ProcessBuilder("sleep", "600").start();
        try (PamProcess pam = process()) {
            ProcessEnder ender = pam.processEnder().orElseThrow();
            // Also if the request names a user.
            assertThat(ender.end(new RunningProcess(1, running.uid(), 1), true)).isEqualTo(EndResult.REFUSED);
            long console = ProcessHandle.current().pid();
            assertThat(ender.end(new RunningProcess(console, running.uid(), 1), true))
                    .isEqualTo(EndResult.REFUSED);
            assertThat(ender.end(RunningProcess.find(ofRoot.pid()).orElseThrow(), true))
                    .isEqualTo(EndResult.REFUSED);
            assertThat(ofRoot.isAlive()).isTrue();
        } finally {
            ofRoot.destroyForcibly().waitFor();
        }
    }

    @Test
    void aConsoleThatIsNotRootEndsNothing() throws Exception {
        Path shared = Files.createTempDirectory(Path.of("/run"), "corelink-end-it-");
        Shell.run("chgrp", "65534", shared.toString());
        Files.setPosixFilePermissions(shared, PosixFilePermissions.fromString("rwx--x---"));
        Process server = new ProcessBuilder(new PamCommand(PamServiceFile.DEFAULT, Set.of()).arguments(shared)).start();
        try (PamClient client = new PamClient(shared.resolve(PamServer.SOCKET))) {
            assertThat(client.processEnder()).isEmpty();
            assertThat(client.end(running, true)).isEqualTo(EndResult.REFUSED);
            assertThat(sleep.isAlive()).isTrue();
        } finally {
            server.getOutputStream().close();
            assertThat(server.waitFor()).isZero();
        }
    }
}
