package org.corelink.job.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.corelink.cluster.KnownNodes;
import org.corelink.cluster.Views;
import org.corelink.job.JobFindings;
import org.corelink.job.JobRecord;
import org.corelink.job.JobState;
import org.corelink.job.cluster.GpuProblems;
import org.corelink.job.cluster.JobStatus;
import org.corelink.job.list.JobEntries;
import org.corelink.node.launcher.Launcher;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The results of jobs whose scripts leave processes behind, hide a crash, or use other GPUs. */
class TrueResultsTest {
    private static final long SCRIPT = 100;
    private static final long TRAINING = 101;
    private static final long TENSORBOARD = 102;

    private final TestNode node;
    private int second;

    TrueResultsTest(@TempDir Path data) throws IOException {
        node = new TestNode("ws1", data, (_, _) -> {});
        node.kind = Launcher.Kind.PLAIN;
        node.grant(node.queue(SCRIPT, "train.sh"), 1);
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            var _ = node.tracker.look(
                    Views.view(1, Views.self(node.at(++second))),
                    new KnownNodes.Moment(node.now(), Duration.ofSeconds(second).toNanos()));
        }
    }

    private JobStatus job(int number) {
        return node.tracker.all().stream()
                .filter(status -> status.job().hasId("ws1/" + number))
                .findFirst()
                .orElseThrow();
    }

    private String outcome() {
        return job(1).state().key() + " " + job(1).resultText();
    }

    private void train(int status) {
        node.start(1, TRAINING);
        pass(30);
        node.exit(TRAINING, status);
    }

    private void exitLeavingTensorBoard(int status) {
        node.exit(SCRIPT, status);
        node.leases.put(node.run, node.process(TENSORBOARD));
    }

    @ParameterizedTest
    @CsvSource({"768, failed exit code 3", "11, failed SIGSEGV", "2, stopped SIGINT"})
    void commandThatFailsIsOverDespiteItsLeftovers(int status, String expected) {
        train(status);
        exitLeavingTensorBoard(status);
        pass(1);

        assertThat(outcome()).isEqualTo(expected);
        assertThat(node.finished).containsExactly(1L);
        assertThat(node.records().getFirst().command())
                .extracting(JobRecord.JobCommand::note)
                .isEqualTo("It has left tensorboard (PID 102) running.");
    }

    @Test
    void workerThatOutlivesAFailedCommandBecomesAJobOfItsOwn() {
        node.start(1, TRAINING);
        pass(60);
        node.exit(SCRIPT, 256);
        node.leases.put(node.run, node.process(TRAINING));
        pass(15);

        assertThat(outcome()).isEqualTo("failed exit code 1");
        assertThat(job(2).state()).isEqualTo(JobState.RUNNING);
        assertThat(job(2).job().parts()).hasSize(1);
        assertThat(job(2).conflicts()).isEmpty();
    }

    @Test
    void killedJobIsOnlyOverWithItsLastProcess() {
        node.recorder.onKill(node.process(SCRIPT));
        exitLeavingTensorBoard(15);
        pass(60);
        assertThat(job(1).state()).isEqualTo(JobState.RUNNING);
        assertThat(node.finished).isEmpty();

        node.exit(TENSORBOARD, 15);
        pass(10);
        assertThat(job(1).state()).isEqualTo(JobState.STOPPED);
        assertThat(job(1).duration()).isGreaterThanOrEqualTo(Duration.ofSeconds(60));
    }

    @Test
    void successIsOverFiveMinutesAfterTheGpusWereLastUsed() {
        train(0);
        exitLeavingTensorBoard(0);
        pass(295);
        assertThat(job(1).state()).isEqualTo(JobState.RUNNING);
        pass(10);

        assertThat(outcome()).isEqualTo("finished exit code 0");
        assertThat(job(1).duration()).isLessThan(Duration.ofSeconds(35));
        assertThat(node.finished).containsExactly(1L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void backgroundWorkKeepsGpusThatWereNeverUsedOrCannotBeRead(boolean isDriverHung) {
        if (isDriverHung) {
            train(0);
        }
        node.isDriverHung = isDriverHung;
        exitLeavingTensorBoard(0);
        pass(900);
        assertThat(job(1).state().isOver()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        PLAIN | 768 | finished exit code 0, but train.py exited with 3
        PLAIN | 11  | finished exit code 0, but train.py crashed (SIGSEGV)
        PLAIN | 15  | finished exit code 0
        RANKS | 256 | finished exit code 0
        RAY   | 6   | finished exit code 0
        """)
    void crashThatAScriptHidesIsReportedUnlessALauncherHasDealtWithIt(Launcher.Kind kind, int status, String expected) {
        node.kind = kind;
        train(status);
        pass(200);
        node.exit(SCRIPT, 0);
        pass(1);
        node.stopServer();
        node.startServer();
        pass(1);
        assertThat(outcome()).isEqualTo(expected);
    }

    @Test
    void scriptThatKeepsRunningAfterACrashSaysSoUntilItUsesItsGpuAgain() {
        train(256);
        pass(1);
        assertThat(JobEntries.progress(job(1), node.now()))
                .contains("train.py exited with 1, and nothing is on the job's GPUs now.");
        node.start(1, 103);
        pass(1);
        assertThat(JobEntries.progress(job(1), node.now())).isEmpty();
    }

    @Test
    void bothJobsKnowThatOneUsesTheGpuOfTheOther() {
        node.start(1, TRAINING);
        node.number++;
        node.grant(node.queue(200, "seeds.sh"), 2);
        node.start(1, 201);
        pass(2);

        assertThat(job(1).conflicts()).containsExactly(new JobFindings.Conflict(1, false, "anna"));
        assertThat(job(2).conflicts()).containsExactly(new JobFindings.Conflict(1, true, "anna"));
        assertThat(GpuProblems.of(node.tracker.runs(), List.of(), node.now()))
                .map(found -> found.problem().text())
                .containsExactly("anna's seeds.sh is using GPU 1, which it wasn't given");
        node.stopServer();
        node.startServer();
        assertThat(node.queue.snapshot().leases())
                .map(lease -> lease.reservation().gpus())
                .containsExactlyInAnyOrder(List.of(1), List.of(2));
    }

    @Test
    void queuedJobThatEndsUnobservedHasNoKnownResult() {
        node.queue(200, "second");
        node.stopServer();
        node.exit(200, 0);
        node.startServer();
        node.leave(200);
        pass(1);
        assertThat(job(2).isResultUnknown()).isTrue();
    }

    @Test
    void queuedJobOfAnOfflineNodeIsUnknown() {
        node.queue(200, "second");
        pass(1);
        node.isOnline = false;
        pass(11);

        assertThat(job(2).state()).isEqualTo(JobState.UNKNOWN);
        assertThat(job(2).unknownReason()).contains("queued");
        assertThat(node.tracker.runs()).hasSize(1);
    }

    @Test
    void queuedAndRunningJobsOfAReplacedNodeAreUnknownForADay() {
        node.queue(200, "second");
        pass(1);

        assertThat(statesWithoutTheNode(Duration.ofHours(23))).containsExactly(JobState.UNKNOWN, JobState.UNKNOWN);
        assertThat(statesWithoutTheNode(Duration.ofHours(25))).isEmpty();
    }

    private List<JobState> statesWithoutTheNode(Duration later) {
        var _ = node.tracker.look(
                Views.view(2), new KnownNodes.Moment(node.now().plus(later), later.toNanos()));
        return node.tracker.all().stream().map(JobStatus::state).toList();
    }
}
