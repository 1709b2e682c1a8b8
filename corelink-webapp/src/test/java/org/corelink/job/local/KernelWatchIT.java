package org.corelink.job.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.corelink.job.Exit;
import org.corelink.job.JobState;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.ProcStat;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.machine.TestKernelLog;
import org.corelink.node.usage.ExitReason;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A real process whose parent never collects it, so that every kernel tells its exit status without root. */
class KernelWatchIT {
    private TestKernelLog kernel;
    private Process parent;
    private ProcessHandle child;
    private RunningProcess process;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        kernel = new TestKernelLog(directory);
        parent = new ProcessBuilder("sh", "-c", "sleep 600 & exec sleep 601").start();
        eventually(() -> assertThat(parent.info().arguments().orElseThrow()).containsExactly("601"));
        child = parent.children().findFirst().orElseThrow();
        process = RunningProcess.find(child.pid()).orElseThrow();
    }

    @AfterEach
    void stop() {
        child.destroyForcibly();
        parent.destroyForcibly();
        kernel.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Out of memory", "Memory cgroup out of memory"})
    void oomKillThatIsLoggedAfterTheExitIsAFailure(String cause) throws IOException {
        String message = cause + ": Killed process " + child.pid() + " (sleep)";
        try (KernelWatch watch = new KernelWatch(process, Optional.of(kernel.log()))) {
            kill();
            assertThat(watch.poll(100)).isEmpty();

            kernel.add(message);

            assertThat(watch.poll(101)).contains(new Exit(JobState.FAILED, new ExitReason.KernelError(message), 100));
        }
    }

    @Test
    void sigkillBesideAnotherVictimIsAStopAtTheTimeOfTheExit() throws IOException {
        try (KernelWatch watch = new KernelWatch(process, Optional.of(kernel.log()))) {
            kill();
            kernel.add("Out of memory: Killed process " + parent.pid() + " (sleep)");
            assertThat(watch.poll(100)).isEmpty();

            parent.destroyForcibly();
            eventually(() -> assertThat(parent.isAlive()).isFalse());

            assertThat(watch.poll(103)).contains(stopped(9));
        }
    }

    @Test
    void sigkillIsNotDelayedWithoutAKernelLog() {
        try (KernelWatch watch = new KernelWatch(process, Optional.empty())) {
            kill();

            assertThat(watch.poll(100)).contains(stopped(9));
        }
    }

    @Test
    void sigtermIsNotDelayed() {
        try (KernelWatch watch = new KernelWatch(process, Optional.of(kernel.log()))) {
            child.destroy();
            awaitExit();

            assertThat(watch.poll(100)).contains(stopped(15));
        }
    }

    private void kill() {
        child.destroyForcibly();
        awaitExit();
    }

    private void awaitExit() {
        eventually(() -> assertThat(LinuxProcess.of(child.pid()).stat().filter(ProcStat::isZombie))
                .isPresent());
    }

    private static Exit stopped(int signal) {
        return new Exit(JobState.STOPPED, new ExitReason.Signal(signal), 100);
    }
}
