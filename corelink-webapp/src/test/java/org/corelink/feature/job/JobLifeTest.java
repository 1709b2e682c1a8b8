package org.corelink.feature.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.feature.job.TestNode.LAUNCHER;
import static org.corelink.testing.ExpectedFailure.expectFailure;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.Views;
import org.corelink.gpu.Launcher.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One job from its start to its end. At every sample it must be listed exactly once. */
class JobLifeTest {
    private static final Instant START = Instant.parse("2026-12-21T01:00:00Z");
    private static final int ERROR = 256;

    private final TestNode ws1 = new TestNode("ws1");
    private final TestNode ws2 = new TestNode("ws2");
    private final List<JobStatus> news = new ArrayList<>();
    private JobTracker tracker = new JobTracker();
    private int second;

    private void sample() {
        second += 10;
        Moment now =
                new Moment(START.plusSeconds(second), Duration.ofSeconds(second).toNanos());
        news.addAll(tracker.look(Views.view(1, ws1.at(second), ws2.at(second)), now));
    }

    /** Returns the states that the job was in. */
    private Set<JobState> pass(int seconds) {
        Set<JobState> states = EnumSet.noneOf(JobState.class);
        for (int i = 0; i < seconds; i += 10) {
            sample();
            states.add(job().state());
        }
        return states;
    }

    private JobStatus job() {
        assertThat(tracker.all()).hasSize(1);
        return tracker.all().getFirst();
    }

    private void startTwoRanks() {
        ws1.start(0, 101);
        ws1.start(1, 102);
        assertThat(pass(30)).containsExactly(JobState.RUNNING);
    }

    private void restartServer() {
        String text = JobFile.write(tracker.save());
        tracker = new JobTracker();
        tracker.restore(JobFile.read(text, damaged -> assertThat(damaged).isZero()), START.plusSeconds(second));
        ws1.restartCoreLink();
    }

    /** Statuses are as {@code wait} returns them: a signal, or 256 times the exit code. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "success, RANKS, 0, 0, 0, FINISHED, exit code 0",
        "a rank fails, RANKS, 15, 256, 256, FAILED, exit code 1",
        "Ctrl-C in torchrun, RANKS, 2, 256, 256, STOPPED, exit code 1",
        "kill torchrun, RANKS, 15, 15, 256, STOPPED, exit code 1",
        "torchrun aborts after a kill, RANKS, 15, 15, 6, STOPPED, SIGABRT",
        "Lightning kills itself after a rank failed, RANKS, 9, 256, 9, FAILED, SIGKILL",
        "kill -9, RANKS, 9, 9, 9, STOPPED, SIGKILL",
        "Ray succeeds, RAY, 256, 256, 0, FINISHED, exit code 0",
        "Ray fails, RAY, 256, 256, 256, FAILED, exit code 1",
        "kill Ray, RAY, 256, 256, 3840, STOPPED, exit code 15",
        "a shared Ray cluster, RAY_WORKER, 256, 256, 256, FINISHED, ''",
        "a script fails and stops its pool, PLAIN, 15, 15, 256, FAILED, exit code 1",
        "a script tolerates a crash, PLAIN, 11, 0, 0, FINISHED, exit code 0",
        "Slurm's warning signal, PLAIN, 10, 10, 10, STOPPED, SIGUSR1",
        "a closed pipe in a shell, PLAIN, 13, 13, 36096, STOPPED, exit code 141",
        "an old kernel, RANKS, -1, -1, -1, FINISHED, ''"
    })
    void resultIsTheLaunchers(String name, Kind kind, int first, int other, int launcher, JobState state, String exit) {
        ws1.kind = kind;
        startTwoRanks();
        ws1.exit(101, first);
        ws1.exit(102, other);
        ws1.exit(LAUNCHER, launcher);
        assertThat(pass(600)).as(name).containsExactly(state);
        assertThat(job().exitText()).isEqualTo(exit);
        assertThat(job().failure().isPresent()).isEqualTo(state == JobState.FAILED);
        assertThat(news).containsExactly(job());
        restartServer();
        assertThat(pass(20)).containsExactly(state);
        assertThat(job().exitText()).isEqualTo(exit);
        assertThat(news).hasSize(1);
    }

    /** With cgroup v1, the OOM counter disappears with the job's cgroup, which can happen before the next poll. */
    @Test
    void rankKilledWithoutAnOomCounterFailsTheJob() {
        ws1.kind = Kind.RANKS;
        startTwoRanks();
        ws1.exit(101, 9);
        ws1.exit(102, 15);
        ws1.exit(LAUNCHER, 256);

        var states = pass(10);

        expectFailure(
                "a job whose rank is killed is stopped",
                () -> assertThat(states).containsExactly(JobState.FAILED));
    }

    @Test
    void oomKillNeedsNoExitStatus() {
        startTwoRanks();
        ws1.outOfMemory.add(102L);
        List.of(101L, 102L, LAUNCHER).forEach(pid -> ws1.exit(pid, -1));
        assertThat(pass(10)).containsExactly(JobState.FAILED);
        assertThat(job().failure().orElseThrow().evidence()).contains("GPU 1 ran out of RAM");
    }

    @Test
    void restartOnTwoNodesIsOneJob() {
        ws1.start(0, 101);
        ws2.start(0, 101);
        pass(600);
        String id = job().job().id();
        ws1.exit(101, 15);
        ws2.exit(101, ERROR);
        assertThat(pass(300)).containsExactly(JobState.RUNNING);
        assertThat(KillCommands.commands(job().job())).containsExactly("ssh ws1 kill 100", "ssh ws2 kill 100");
        for (TestNode node : List.of(ws1, ws2)) {
            node.restarts = 1;
            node.number = 8;
            node.start(0, 102);
        }
        assertThat(pass(300)).containsExactly(JobState.RUNNING);
        assertThat(KillCommands.commands(job().job()))
                .containsExactly(
                        "ssh ws1 'kill 100 102; sleep 30; kill -9 100 102 2>/dev/null'",
                        "ssh ws2 'kill 100 102; sleep 30; kill -9 100 102 2>/dev/null'");
        assertThat(job().job().matches("train.py", "7")).as("its first URL").isTrue();
        for (TestNode node : List.of(ws1, ws2)) {
            node.exit(102, 0);
            node.exit(LAUNCHER, 0);
        }
        assertThat(pass(10)).containsExactly(JobState.FINISHED);
        assertThat(job().job().id()).isEqualTo(id);
        assertThat(job().job().restarts()).isOne();
        assertThat(job().workerExits()).extracting(Suspect::place).containsExactly("ws2, GPU 0");
    }

    @Test
    void workersWaitForTheirLaunchersReport() {
        ws1.isReportLate = true;
        ws1.start(0, 101);
        sample();
        assertThat(tracker.all()).as("no kill command without the launcher").isEmpty();
        ws1.isReportLate = false;
        pass(600);
        ws1.exit(101, ERROR);
        ws1.restarts = 1;
        ws1.number = 8;
        ws1.start(0, 102);
        ws1.isReportLate = true;
        assertThat(pass(30)).containsExactly(JobState.RUNNING);
        ws1.isReportLate = false;
        assertThat(pass(30)).containsExactly(JobState.RUNNING);
        assertThat(job().job().restarts()).isOne();
    }

    @Test
    void jobIsListedEvenIfItsLauncherIsNeverReported() {
        ws1.isReportLate = true;
        ws1.start(0, 101);
        sample();
        second += 60;
        assertThat(pass(10)).containsExactly(JobState.RUNNING);
    }

    @Test
    void nextJobOnTheSamePortIsAnotherJob() {
        startTwoRanks();
        List.of(101L, 102L, LAUNCHER).forEach(pid -> ws1.exit(pid, ERROR));
        ws1.launcher = 200;
        ws1.start(0, 201);
        sample();
        assertThat(tracker.all()).extracting(JobStatus::state).containsExactly(JobState.RUNNING, JobState.FAILED);
    }

    @Test
    void orphansKeepTheJobRunning() {
        startTwoRanks();
        ws1.exit(LAUNCHER, 9);
        assertThat(pass(600)).containsExactly(JobState.RUNNING);
        assertThat(job().job().pids(job().job().gpus().getFirst().key().node())).containsExactly(101L, 102L);
    }

    @Test
    void jobOnAnUnreachableNodeIsUnknownUntilTheNodeReports() {
        startTwoRanks();
        ws1.isOnline = false;
        assertThat(pass(7_200)).containsExactly(JobState.UNKNOWN);
        List.of(101L, 102L, LAUNCHER).forEach(pid -> ws1.exit(pid, ERROR));
        ws1.restartCoreLink();
        ws1.isOnline = true;
        assertThat(pass(10)).containsExactly(JobState.FINISHED);
        assertThat(job().exit()).isNull();
    }

    private void hang() {
        startTwoRanks();
        ws1.load(0, 100, 150);
        ws1.load(1, 0, 70);
        ws1.asleep.add(102L);
        assertThat(pass(340)).containsExactly(JobState.RUNNING);
        assertThat(pass(60)).contains(JobState.STALLED);
        assertThat(job().suspects()).extracting(Suspect::place).containsExactly("ws1, GPU 1");
    }

    @Test
    void busyRankIsWaitedFor() {
        startTwoRanks();
        ws1.load(0, 100, 150);
        ws1.load(1, 0, 70);
        assertThat(pass(1_700)).containsExactly(JobState.RUNNING);
    }

    @Test
    void stallOutlastsEverythingButProgress() {
        hang();
        Instant since = job().stalledSince();
        ws1.lag = 200;
        assertThat(pass(60)).as("late heartbeats").containsExactly(JobState.STALLED);
        ws1.lag = 0;
        second += 600;
        assertThat(pass(60)).as("an overloaded server").containsExactly(JobState.STALLED);
        ws1.asleep.clear();
        restartServer();
        assertThat(job().problem()).as("right after a restart").isPresent();
        assertThat(pass(600)).containsExactly(JobState.STALLED);
        ws1.isOnline = false;
        assertThat(pass(7_200)).containsExactly(JobState.STALLED);
        ws1.isOnline = true;
        ws1.isDriverHung = true;
        assertThat(pass(7_200)).as("unknown processes").containsExactly(JobState.STALLED);
        ws1.isDriverHung = false;
        ws1.load(0, 0, 70);
        assertThat(pass(60)).as("idle GPUs").containsExactly(JobState.STALLED);
        ws1.load(0, 90, 160);
        ws1.load(1, 98, 600);
        assertThat(pass(60)).as("only the awaited GPU works").containsExactly(JobState.STALLED);
        assertThat(job().stalledSince()).isEqualTo(since);
        ws1.load(0, 98, 600);
        pass(20);
        assertThat(pass(600)).containsExactly(JobState.RUNNING);
    }

    @Test
    void stallEndsWhenTheWorkersExit() {
        hang();
        ws1.exit(101, 6);
        ws1.exit(102, 15);
        assertThat(pass(20)).containsExactly(JobState.RUNNING);
        ws1.exit(LAUNCHER, ERROR);
        assertThat(pass(10)).containsExactly(JobState.FAILED);
    }

    @Test
    void jobThatWasNeverSeenWorkingIsNotShownAsRunning() {
        ws1.start(0, 101);
        ws1.start(1, 102);
        ws1.load(0, 100, 150);
        ws1.load(1, 100, 150);
        assertThat(pass(900)).containsExactly(JobState.UNKNOWN);
        assertThat(job().unknownReason()).contains("may be hung");
    }

    @Test
    void damagedLinesOfTheFileAreSkipped() {
        startTwoRanks();
        String line = JobFile.write(tracker.save());
        String text = "{}\n" + line.substring(0, 50) + "\n" + line.replace("2026-", "x") + line;
        assertThat(JobFile.read(text, damaged -> assertThat(damaged).isEqualTo(3)))
                .hasSize(1);
    }
}
