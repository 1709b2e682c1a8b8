package org.corelink.job.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.corelink.job.local.RunRequest;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.reservation.Reservation;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The search for what a job has left running, while those processes are still starting. */
class HostProgramsIT {
    private static final int ROUNDS = 40;
    private static final AtomicLong NEXT_PID = new AtomicLong(5_000_000);

    private final HostPrograms programs = new HostPrograms(Path.of("/"));
    private final RunningProcess self =
            RunningProcess.find(ProcessHandle.current().pid()).orElseThrow();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "setsid cat",
                "env env env env env env env env env env env env env env env env cat",
                "setsid -f setsid -f setsid -f setsid -f setsid -f setsid -f cat",
                "nohup nice sh -c '(cat <&3 &) &'"
            })
    void processIsFoundWhileItExecsAndForks(String command) throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            Lease lease = lease();
            // The last cat keeps the pipe open, and has no variable. All of them exit when it's closed.
            Process shell = new ProcessBuilder(
                            "sh",
                            "-c",
                            "exec 3<&0; %s=%s sh -c \"$0 <&3 &\"; echo; exec cat"
                                    .formatted(RunRequest.VARIABLE, lease.run()),
                            command)
                    .start();
            try {
                assertThat(shell.getInputStream().read()).isEqualTo('\n');
                for (int search = 0; search < 5; search++) {
                    assertThat(programs.successor(lease, List.of(), Set.of()))
                            .as("round %d", round)
                            .isPresent();
                }
            } finally {
                shell.getOutputStream().close();
            }
            assertThat(shell.waitFor()).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"echo; exec env -i cat", "echo; while :; do env true; done"})
    void unrelatedProcessKeepsNoGpu(String script) throws Exception {
        Process other = new ProcessBuilder("sh", "-c", script).start();
        try {
            assertThat(other.getInputStream().read()).isEqualTo('\n');
            for (int round = 0; round < ROUNDS; round++) {
                assertThat(programs.successor(lease(), List.of(), Set.of())).isEmpty();
            }
        } finally {
            other.destroyForcibly();
        }
    }

    /** Of a first process whose ID is too large to exist. */
    private Lease lease() {
        return new Lease(
                self,
                NEXT_PID.incrementAndGet() + "." + self.start(),
                List.of(),
                null,
                new Reservation(List.of(0), "anna", null, "train", null, Reservation.Scheduler.CORELINK, ""));
    }
}
