package org.corelink.job.kill;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.corelink.node.linux.RunningProcess;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which processes belong to a job, with a real launcher that has two children. */
class KillPlanIT {
    private Process launcher;
    private long worker;
    private long sibling;

    @BeforeEach
    void start() throws IOException {
        launcher = new ProcessBuilder("sh", "-c", "sleep 600 & echo $!; sleep 600 & echo $!; wait").start();
        worker = Long.parseLong(launcher.inputReader().readLine());
        sibling = Long.parseLong(launcher.inputReader().readLine());
    }

    @AfterEach
    void stop() {
        launcher.descendants().forEach(ProcessHandle::destroyForcibly);
        launcher.destroyForcibly();
    }

    private List<Long> tree(long claimedLauncher, Set<Long> foreign) {
        List<RunningProcess> workers = List.of(RunningProcess.find(worker).orElseThrow());
        return KillPlan.tree(List.of(claimedLauncher, worker), workers, foreign).stream()
                .map(RunningProcess::pid)
                .toList();
    }

    @Test
    void launcherComesFirstAndItsOtherChildrenFollow() {
        assertThat(tree(launcher.pid(), Set.of())).containsExactly(launcher.pid(), worker, sibling);
    }

    @Test
    void launcherThatAnotherJobSharesIsSpared() {
        assertThat(tree(launcher.pid(), Set.of(sibling))).containsExactly(worker);
    }

    @Test
    void outdatedLauncherPidIsSpared() {
        assertThat(tree(sibling, Set.of())).containsExactly(worker);
    }
}
