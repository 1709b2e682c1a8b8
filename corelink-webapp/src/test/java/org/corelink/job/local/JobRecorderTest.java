package org.corelink.job.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.job.local.TestNode.START;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.corelink.job.Exit;
import org.corelink.job.JobChange;
import org.corelink.job.JobLabels;
import org.corelink.job.JobRecord;
import org.corelink.job.JobResult;
import org.corelink.job.JobSummary;
import org.corelink.job.queue.GpuRequest;
import org.corelink.job.queue.QueueClient;
import org.corelink.job.queue.QueueEffect;
import org.corelink.job.queue.QueueEffect.Outcome;
import org.corelink.job.queue.QueueEffect.Reply;
import org.corelink.job.queue.QueueEvent;
import org.corelink.node.gpu.ThrottleReason;
import org.corelink.node.launcher.Launcher;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.machine.PreviousBoot;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.slurm.SlurmStatus;
import org.corelink.node.usage.ExitReason;
import org.corelink.shared.text.PeriodEnd;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The records that a node writes about its own jobs. */
class JobRecorderTest {
    private static final int ERROR = 256;

    private final TestNode node;
    private int second;

    JobRecorderTest(@TempDir Path data) throws IOException {
        node = new TestNode("ws1", data, (_, _) -> {});
        node.kind = Launcher.Kind.PLAIN;
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            node.at(++second);
        }
    }

    private JobRecord job() {
        assertThat(node.records()).hasSize(1);
        return node.records().getFirst();
    }

    private JobResult result() {
        return Objects.requireNonNull(job().result(), "the job isn't over");
    }

    private String outcome() {
        return result().state().key() + ": " + result().describe();
    }

    private void run(long pid) {
        node.grant(node.queue(pid, "train.py"), 0);
    }

    @Test
    void jobThatFailsBeforeItUsesAGpuHasItsResult() {
        run(100);
        node.exit(100, ERROR);
        pass(1);

        assertThat(outcome()).isEqualTo("failed: exit code 1");
        assertThat(job().summary()).isEqualTo(JobSummary.UNKNOWN);
    }

    @Test
    void jobStartedByHandHasAllOfItsLaunchersCommand() {
        String data = "/data".repeat(100);
        node.kind = Launcher.Kind.RANKS;
        node.commands.put(TestNode.LAUNCHER, List.of("torchrun", "train.py", data, "two words"));
        node.commands.put(101L, List.of("python", "-c", "from multiprocessing.spawn import spawn_main"));
        node.start(0, 101);
        pass(15);

        assertThat(Objects.requireNonNull(job().command()).line())
                .isEqualTo("torchrun train.py " + data + " 'two words'");
    }

    @Test
    void waitingIsNotRuntimeAndTheNameNeverChanges() {
        RunRequest request = node.queue(100, "pipeline.sh");
        pass(660);
        assertThat(job().isQueued()).isTrue();
        node.grant(request, 2);
        for (String step : List.of("fit.py", "plot.py")) {
            node.program = step;
            node.start(2, 100 + second);
            pass(15);
            node.exit(100 + second - 15, 0);
        }
        node.exit(100, 0);
        pass(1);

        assertThat(job().number()).isOne();
        assertThat(job().labels().name()).isEqualTo("pipeline.sh");
        assertThat(job().submitted()).isEqualTo(START);
        assertThat(job().start()).isEqualTo(START.plusSeconds(660));
        assertThat(result().time()).isEqualTo(START.plusSeconds(691));
    }

    @Test
    void summaryHasTheTimeLostToHeatButNotToThePowerLimit() {
        run(100);
        node.start(0, 100);
        node.throttled = Set.of(ThrottleReason.POWER_CAP);
        pass(45);
        node.throttled = Set.of(ThrottleReason.SOFTWARE_THERMAL);
        node.load(0, 58, 360);
        pass(15);
        node.exit(100, 0);
        pass(1);
        node.startServer();

        assertThat(job().summary()).isEqualTo(new JobSummary(60, 88.0, 1_024L, null, 9.0, 15L));
    }

    @Test
    void workerThatIsListedAfterItsJobEndedIsNoSecondJob() {
        run(100);
        node.exit(100, 0);
        pass(1);
        node.start(0, 100);
        pass(5);

        assertThat(outcome()).isEqualTo("finished: exit code 0");
    }

    @Test
    void queuedJobKeepsItsRecordAcrossARestartUntilItIsCancelled() {
        node.queue(100, "train.py");
        pass(10);
        node.startServer();
        pass(5);
        RunRequest request = node.queue(100, "train.py");
        pass(5);
        assertThat(job().isQueued()).isTrue();

        node.leave(request.process().pid());
        node.exit(100, 2);
        pass(1);

        assertThat(outcome()).isEqualTo("stopped: cancelled");
        assertThat(job().start()).isNull();
        assertThat(result().time()).isEqualTo(START.plusSeconds(20));
    }

    /** The command exits with 0 after this many seconds, and leaves the work to a process in the background. */
    @ParameterizedTest
    @CsvSource({"0, true", "0, false", "20, true"})
    void workInTheBackgroundDecides(int seconds, boolean usesGpu) {
        run(100);
        if (seconds > 0) {
            node.start(0, 101);
            pass(seconds);
        }
        node.exit(100, 0);
        node.leases.put(node.run, node.process(101));
        pass(2);
        if (usesGpu && seconds == 0) {
            node.launcher = 101;
            node.start(0, 101);
        }
        pass(30);
        assertThat(job().isOver()).isFalse();
        node.exit(101, 11);
        pass(2);

        assertThat(outcome()).isEqualTo("failed: SIGSEGV");
    }

    @Test
    void helperThatCleansUpDoesNotChangeTheResult() {
        run(100);
        node.exit(100, 0);
        node.leases.put(node.run, node.process(101));
        pass(2);
        node.exit(101, 15);
        pass(1);

        assertThat(outcome()).isEqualTo("finished: exit code 0");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, ERROR, 6, -1})
    void jobThatWasKilledThroughCoreLinkIsStopped(int status) {
        node.start(0, 101);
        pass(1);
        node.recorder.onKill(node.process(101));
        node.exit(101, status);
        node.exit(100, status);
        pass(1);

        assertThat(outcome()).isEqualTo("stopped: killed through CoreLink");
    }

    @Test
    void runningJobIsFollowedAfterTheServerWasKilled() {
        run(100);
        node.startServer();
        pass(5);
        node.exit(100, ERROR);
        pass(1);

        assertThat(outcome()).isEqualTo("failed: exit code 1");
    }

    @Test
    void jobThatEndedWhileTheServerWasDownHasNoResult() {
        run(100);
        pass(5);
        node.stopServer();
        node.exit(100, 0);
        node.startServer();
        pass(1);

        assertThat(outcome()).isEqualTo("finished: unknown");
        assertThat(result().isKnown()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "POWER, failed: the node lost power or was reset",
        "CRASH, failed: the node crashed",
        "UNKNOWN, failed: the node crashed or lost power",
        "SHUTDOWN, stopped: the node was shut down or rebooted"
    })
    void jobEndsWithItsNode(PreviousBoot.End end, String expected) {
        run(100);
        pass(600);
        second = 30_000;
        node.boot(second, end);
        // The server can stop again before it knows the cause.
        node.stopServer();
        node.startServer();
        pass(1);

        assertThat(outcome()).isEqualTo(expected);
        assertThat(result().time()).isBetween(START.plusSeconds(540), START.plusSeconds(600));
        assertThat(result().noticed()).isEqualTo(node.now());
    }

    /** A shutdown stops the job before, while or after it stops the server. */
    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 3})
    void shutdownStopsAJob(int secondsBeforeTheServer) {
        run(100);
        pass(5);
        if (secondsBeforeTheServer >= 0) {
            node.exit(100, 15);
            pass(secondsBeforeTheServer);
        }
        node.isShuttingDown = true;
        node.stopServer();
        node.boot(second + 120, PreviousBoot.End.SHUTDOWN);

        assertThat(outcome()).isEqualTo("stopped: the node was shut down or rebooted");
    }

    @ParameterizedTest
    @CsvSource({"0, true", "0, false", "25, true", "25, false"})
    void shutdownStopsAJobAlthoughTheServerStopsSlowlyOrIsKilled(int secondsUntilTheExit, boolean isClosed) {
        run(100);
        pass(5);
        node.isShuttingDown = true;
        node.recorder.onStopping();
        pass(secondsUntilTheExit);
        node.exit(100, 15);
        pass(28 - secondsUntilTheExit);
        if (isClosed) {
            node.stopServer();
        }
        node.boot(second + 120, PreviousBoot.End.SHUTDOWN);

        assertThat(outcome()).isEqualTo("stopped: the node was shut down or rebooted");
    }

    @Test
    void jobThatWasKilledWellBeforeAShutdownIsNotLost() {
        run(100);
        node.exit(100, 15);
        pass(30);
        run(101);
        node.isShuttingDown = true;
        node.recorder.onStopping();
        node.stopServer();
        node.boot(second + 120, PreviousBoot.End.SHUTDOWN);

        assertThat(node.records())
                .map(job -> Objects.requireNonNull(job.result()).isLost())
                .containsExactly(false, true);
    }

    @Test
    void rebootLongAfterTheServerStoppedSaysNothingAboutAJob() {
        run(100);
        node.stopServer();
        node.boot(86_400, PreviousBoot.End.POWER);

        assertThat(outcome()).isEqualTo("finished: unknown");
    }

    private Reply store(@Nullable RunningProcess runner, String file) {
        PeriodEnd end = new PeriodEnd.After(Duration.ofHours(2));
        node.effects.clear();
        node.apply(new QueueEvent.Submit(
                0,
                new GpuRequest(
                        QueueClient.runner(1_000, runner),
                        "anna",
                        "train.py",
                        1,
                        _ -> false,
                        end,
                        Duration.ofSeconds(TestNode.UPTIME),
                        null),
                JobLabels.of(JobLabels.Starter.DETACHED, "anna", "train.py", "", 1)
                        .with(new JobLabels.Stored("h100", runner == null, "", "", "")),
                new JobRecord.JobCommand("python", "/home/anna", "/home/anna/a  log").withFile(file),
                new StoredRequest(1_000, runner, "h100", end, "/train.py", "1 2", "", 0),
                true,
                null));
        return (Reply) node.effects.getLast();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyQueuedJobsOfSystemdsRunnerSurviveABoot(boolean isShutdown) {
        run(100);
        store(node.process(50), "/2.job");
        store(null, "/3.job");
        store(null, "/4.job");
        List<GpuRequest> before = node.queue.snapshot().line().get().subList(1, 3);
        if (isShutdown) {
            node.isShuttingDown = true;
            node.stopServer();
        }

        for (int second : List.of(600, 1_200)) {
            node.boot(second, isShutdown ? PreviousBoot.End.SHUTDOWN : PreviousBoot.End.POWER);
            pass(2);
            assertThat(node.queue.snapshot().line().get())
                    .allMatch(job -> job.since().isNegative())
                    .usingRecursiveFieldByFieldElementComparatorIgnoringFields("since", "choice")
                    .containsExactlyElementsOf(before);
        }
        assertThat(node.recorder
                        .records()
                        .select(job -> job.result() != null && job.result().isLost()))
                .extracting(JobRecord::number)
                .containsExactlyInAnyOrder(1L, 2L);
    }

    @Test
    void jobsInABackupOfAnEarlierBootAreNotLostWithThatBoot() {
        run(100);
        store(node.process(50), "/2.job");
        node.boot(600, PreviousBoot.End.POWER);
        node.recorder.onRestored();
        pass(2);

        assertThat(node.recorder.records().select(JobRecord::isOver))
                .hasSize(2)
                .noneMatch(job -> job.result().isKnown());
    }

    @Test
    void jobThatCannotBeWrittenIsNotOnDisk() throws Exception {
        Path records = node.data.resolve("job-records");
        Files.move(records, records.resolveSibling("away"));
        Files.createFile(records);
        assertThat(store(null, "/1.job").outcome()).isEqualTo(Outcome.NOT_STORED);
    }

    @Test
    void crashBetweenTheJournalsTwoWritesQueuesNoJobAgain() throws IOException {
        RunRequest request = node.queue(100, "train.py");
        node.recorder.store();
        Path current = node.data.resolve("job-records/current");
        String queued = Files.readString(current.resolveSibling("2026-12-21.jsonl"));
        node.grant(request, 0);
        node.recorder.store();
        // What a full disk had left there.
        Files.writeString(current, queued);
        node.startServer();

        assertThat(job().isQueued()).isFalse();
        assertThat(node.queue.snapshot().leases())
                .singleElement()
                .extracting(lease -> lease.reservation().gpus())
                .isEqualTo(List.of(0));
    }

    @Test
    void settingTheClockChangesNoRuntime() {
        run(100);
        pass(10);
        node.clockError = Duration.ofHours(-3);
        pass(10);
        node.exit(100, 0);
        pass(1);

        assertThat(Duration.between(job().begin(), result().time())).hasSeconds(21);
    }

    @Test
    void suspendedJobSaysSo() {
        node.start(0, 101);
        node.suspended.add(101L);
        pass(1);
        assertThat(job().processes().isSuspended()).isTrue();

        node.suspended.clear();
        pass(1);
        assertThat(job().processes().isSuspended()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "COMPLETED, 0, finished: exit code 0",
        "FAILED, 3, failed: exit code 3",
        "TIMEOUT, 0, stopped: reached its time limit",
        "CANCELLED, 0, stopped: cancelled",
        "OUT_OF_MEMORY, 0, failed: out of memory",
        "PENDING, 0, stopped: preempted or requeued",
        "A_LATER_STATE, 0, finished: unknown"
    })
    void slurmJobThatNeverUsedAGpuHasSlurmsResult(String state, int code, String expected) {
        node.allocations.add(Reservation.ofSlurm(List.of(1), "anna", null, "12_3"));
        node.slurm.put("12_3", new SlurmStatus("COMPLETING", "lr-sweep", START.minusSeconds(300), START, null, null));
        pass(3);
        node.allocations.clear();
        pass(20);
        assertThat(job().isOver()).isFalse();
        node.slurm.put(
                "12_3",
                new SlurmStatus(
                        state,
                        "lr-sweep",
                        START.minusSeconds(300),
                        START,
                        START.plusSeconds(2),
                        new ExitReason.Code(code)));
        pass(7);

        assertThat(outcome()).isEqualTo(expected);
        assertThat(job().labels().name()).isEqualTo("lr-sweep");
        assertThat(Duration.between(job().submitted(), job().begin())).hasMinutes(5);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void slurmJobIsOneRecordWhicheverIsSeenFirst(boolean isWorkerFirst) {
        node.evidence = Launcher.Evidence.SLURM_BATCH;
        node.slurm.put("12", new SlurmStatus("RUNNING", "wrap", START, START, null, null));
        List<Runnable> steps = List.of(
                () -> node.start(1, 101),
                () -> node.allocations.add(Reservation.ofSlurm(List.of(1), "anna", null, "12")));
        for (Runnable step : isWorkerFirst ? steps : steps.reversed()) {
            step.run();
            pass(2);
        }

        assertThat(job().labels())
                .extracting(JobLabels::name, JobLabels::slurmJob)
                .containsExactly("train.py", "12");
    }

    @ParameterizedTest
    @CsvSource({"anna, 12, 1", "ben, 12, 0", "anna, 13, 0"})
    void slurmJobGetsTheGpusThatASlowControllerNamesLater(String user, String id, int expectedCount) {
        RunRequest request = new RunRequest(
                node.process(100),
                "anna",
                "train.py",
                1,
                Duration.ZERO,
                new JobRecord.JobCommand("python train.py", "/home/anna", ""),
                node.process(99));
        long number = node.recorder.onStartedInSlurm(
                request, JobLabels.of(JobLabels.Starter.DETACHED, "anna", "train.py", "12", 1), List.of());
        pass(2);

        node.allocations.add(Reservation.ofSlurm(List.of(1), user, null, id));
        pass(2);

        assertThat(node.records())
                .filteredOn(job -> job.number() == number)
                .singleElement()
                .satisfies(job -> assertThat(job.gpus()).hasSize(expectedCount));
    }

    private void allocate(Instant start) {
        node.allocations.add(Reservation.ofSlurm(List.of(1), "anna", null, "12"));
        node.slurm.put("12", new SlurmStatus("RUNNING", "train", START, start, null, null));
        pass(3);
    }

    private void cutPowerDuringSlurmJob() {
        allocate(START);
        node.recorder.store();
        second += 600;
        node.boot(second, PreviousBoot.End.POWER);
    }

    @ParameterizedTest
    @ValueSource(strings = {"nothing", "a server restart", "another boot", "a silent controller", "an unknown cause"})
    void slurmJobThatIsStillListedAfterAPowerCutHasOneRecord(String complication) {
        cutPowerDuringSlurmJob();
        switch (complication) {
            case "a server restart" -> {
                pass(300);
                node.stopServer();
                node.startServer();
            }
            case "another boot" -> {
                pass(3);
                second += 600;
                node.boot(second, PreviousBoot.End.POWER);
            }
            case "a silent controller" -> node.slurm.clear();
            case "an unknown cause" -> node.previousBoot = null;
            default -> {}
        }
        pass(200);

        assertThat(result().isLost()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        a power cut,             finished: unknown
        a shutdown,              finished: unknown
        the controller is back,  failed: the node lost power or was reset
        a worker is running,     failed: the node lost power or was reset
        only another job is out, failed: the node lost power or was reset
        """)
    void rebootIsNotBlamedForASlurmJobThatMayHaveEndedBefore(String situation, String expected) {
        allocate(START);
        node.unconfirmed.add(situation.equals("only another job is out") ? "13" : "12");
        pass(2);
        switch (situation) {
            case "a shutdown" -> {
                node.isShuttingDown = true;
                node.stopServer();
            }
            case "the controller is back" -> node.unconfirmed.clear();
            case "a worker is running" -> {
                node.evidence = Launcher.Evidence.SLURM_BATCH;
                node.start(1, 101);
            }
            default -> {}
        }
        if (!node.isShuttingDown) {
            pass(2);
        }
        node.allocations.clear();
        second += 600;
        node.boot(second, node.isShuttingDown ? PreviousBoot.End.SHUTDOWN : PreviousBoot.End.POWER);
        pass(3);

        assertThat(outcome()).isEqualTo(expected);
    }

    @Test
    void slurmJobThatEndedWhileTheControllerWasSilentGetsItsResultLater() {
        allocate(START);
        Instant end = node.now();
        node.unconfirmed.add("12");
        pass(300);
        assertThat(job().isOver()).isFalse();
        node.unconfirmed.clear();
        node.allocations.clear();
        node.slurm.put("12", new SlurmStatus("FAILED", "train", START, START, end, new ExitReason.Code(3)));
        pass(3);

        assertThat(outcome()).isEqualTo("failed: exit code 3");
        assertThat(result().time()).isEqualTo(end);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void slurmJobThatIsRequeuedAfterAPowerCutGetsASecondRecord(boolean wasStillListed) {
        cutPowerDuringSlurmJob();
        if (wasStillListed) {
            pass(10);
        }
        node.allocations.clear();
        pass(120);
        allocate(node.now());

        assertThat(node.records()).map(JobRecord::isOver).containsExactly(true, false);
    }

    @Test
    void requeuedSlurmJobGetsItsRecordWhenTheControllerAnswersAgain() {
        cutPowerDuringSlurmJob();
        node.slurm.clear();
        pass(10);
        node.slurm.put("12", new SlurmStatus("RUNNING", "train", START, node.now(), null, null));
        pass(40);

        assertThat(node.records()).map(JobRecord::isOver).containsExactly(true, false);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void endedSlurmJobThatIsListedAgainHasOneRecord(boolean restartsServer) {
        allocate(START);
        node.allocations.clear();
        node.slurm.put("12", new SlurmStatus("COMPLETED", "train", START, START, node.now(), null));
        node.allocations.add(Reservation.ofSlurm(List.of(0), "ben", null, "13"));
        pass(600);
        if (restartsServer) {
            node.stopServer();
            node.startServer();
        }
        node.allocations.add(Reservation.ofSlurm(List.of(1), "anna", null, "12"));
        pass(100);

        assertThat(node.records()).map(job -> job.labels().slurmJob()).containsExactly("12", "13");
    }

    @Test
    void containerEngineKnowsWhatTheKernelDoesNot() {
        node.containerExit = Exit.of(OptionalInt.of(137 << 8), "", true, 0);
        node.start(0, 100);
        pass(1);
        node.exit(100, -1);
        pass(4);

        assertThat(outcome()).isEqualTo("failed: out of memory");
        assertThat(result().source()).isEqualTo(JobResult.Source.CONTAINER_ENGINE);
    }

    @Test
    void recordsExpireAfterThirtyDaysButTheirNumbersAreNotReused() throws IOException {
        run(100);
        node.exit(100, 0);
        pass(1);
        node.at((int) Duration.ofDays(29).toSeconds());
        assertThat(node.records()).hasSize(1);

        node.at((int) Duration.ofDays(32).toSeconds());
        node.startServer();
        assertThat(node.records()).isEmpty();
        try (Stream<Path> files = Files.list(node.data.resolve("job-records"))) {
            assertThat(files).extracting(file -> file.getFileName().toString()).containsExactly("current");
        }
        run(101);
        assertThat(job().number()).isEqualTo(2);
    }

    @Test
    void recordsSurviveARestartWhileNothingCanBeAppended() throws IOException {
        Path blocked = Files.createDirectory(node.data.resolve("job-records/2026-12-21.jsonl"));
        run(100);
        node.exit(100, ERROR);
        pass(10);
        List<JobRecord> before = node.records();

        node.startServer();
        assertThat(node.records()).isEqualTo(before);

        Files.delete(blocked);
        pass(10);
        Files.delete(node.data.resolve("job-records/current"));
        node.startServer();
        assertThat(node.records()).isEqualTo(before);
        assertThat(outcome()).isEqualTo("failed: exit code 1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"number\":2,\"sta",
                "\0\0\0\0",
                "{}\n",
                "{\"number\":-1,\"name\":\"x\",\"user\":\"y\",\"submitted\":1}\n"
            })
    void damagedLineCostsNoOtherRecord(String damage) throws IOException {
        run(100);
        node.exit(100, 0);
        pass(1);
        Files.writeString(node.data.resolve("job-records/2026-12-21.jsonl"), damage, StandardOpenOption.APPEND);
        node.startServer();
        run(101);
        node.exit(101, ERROR);
        pass(1);
        List<JobRecord> before = node.records();
        node.startServer();

        assertThat(node.records()).hasSize(2).isEqualTo(before);
    }

    private RunningProcess runDetached() {
        RunningProcess wrapper = node.process(99);
        node.wrapper = wrapper;
        run(100);
        return wrapper;
    }

    private static Duration uptime(int second) {
        return Duration.ofSeconds(TestNode.UPTIME + second);
    }

    @Test
    void wrapperGivesTheResultAndEndOfAJobThatExitedWhileTheServerWasDown() {
        RunningProcess wrapper = runDetached();
        pass(5);
        node.stopServer();
        node.exit(100, ERROR);
        second += 600;
        node.startServer();
        pass(3);
        assertThat(job().isOver()).isFalse();

        node.recorder.onReport(wrapper, 3, uptime(300), LogEnd.NONE);
        assertThat(node.recorder.store()).isTrue();
        node.startServer();
        pass(1);

        assertThat(outcome()).isEqualTo("failed: exit code 3");
        assertThat(result().time()).isEqualTo(START.plusSeconds(300));
    }

    /** The limit passes at second 1200. The server learns of the limit's own signal like of any kill, unless it is down or has just sent one. */
    @ParameterizedTest
    @CsvSource(textBlock = """
        1190 kill; 1210 report,                               KILLED
        1190 kill; 1210 old-report,                           KILLED
        1190 kill; 1205 crash; 1210 report,                   KILLED
        900 kill; 1201 kill; 1205 crash; 1323 kill; 1324 report, KILLED
        610 kill; 1201 kill; 1323 kill; 1324 exit,            KILLED
        100 kill; 650 kill; 1201 kill; 1210 exit,             KILLED
        1190 kill; 1195 clock-jumps; 1201 kill; 1210 exit,    KILLED
        1201 kill; 1210 report,                               TIME_LIMIT
        1201 kill; 1205 crash; 1210 exit,                     TIME_LIMIT
        1201 kill; 1205 clock-jumps; 1210 exit,               TIME_LIMIT
        1210 report,                                          TIME_LIMIT
        1210 old-report,                                      TIME_LIMIT
        1205 kill; 1210 report,                               TIME_LIMIT
        500 kill; 1201 kill; 1210 exit,                       TIME_LIMIT
        500 kill; 1210 report,                                TIME_LIMIT
        500 clock-slips; 1201 kill; 1210 report,              TIME_LIMIT
        500 kill; 1150 exit,                                  EXIT
        1190 process; 1201 kill; 1210 exit,                   TIME_LIMIT
        1190 process; 1195 crash; 1201 kill; 1210 exit,       TIME_LIMIT
        1190 process; 1195 crash; 1210 report,                TIME_LIMIT
        1190 process; 1210 old-report,                        TIME_LIMIT
        100 kill; 1190 process; 1201 kill; 1210 exit,         TIME_LIMIT
        1201 kill; 1205 process; 1210 exit,                   TIME_LIMIT
        1190 process; 1195 exit,                              KILLED
        1190 process; 1192 crash; 1195 exit,                  KILLED
        1180 process; 1190 kill; 1201 kill; 1210 exit,        KILLED
        1180 kill; 1190 process; 1210 report,                 KILLED
        100 kill; 650 process; 1201 kill; 1210 exit,          KILLED
        100 kill; 550 process; 1201 kill; 1210 exit,          TIME_LIMIT
        500 process; 1150 exit,                               EXIT
        """)
    void firstOfAKillAndATimeLimitIsTheCause(String events, JobResult.Cause cause) {
        RunningProcess wrapper = runDetached();
        assertThat(node.recorder.change(1, JobChange.parse(0, "20m"))).isTrue();
        for (String event : events.split("; ", -1)) {
            String[] parts = event.split(" ", 2);
            pass(Integer.parseInt(parts[0]) - second);
            switch (parts[1]) {
                case "kill" -> node.recorder.onKill(node.process(100));
                case "process" -> node.recorder.onProcessKill(node.process(100));
                case "clock-jumps" -> node.clockError = Duration.ofHours(1);
                case "clock-slips" -> node.clockError = Duration.ofSeconds(-4);
                case "crash" -> {
                    assertThat(node.recorder.store()).isTrue();
                    node.startServer();
                }
                case "report" -> node.recorder.onTimeLimit(wrapper, Optional.of(uptime(1_200)));
                case "old-report" -> node.recorder.onTimeLimit(wrapper, Optional.empty());
                default -> assertThat(parts[1]).isEqualTo("exit");
            }
        }
        node.exit(100, 0);
        node.recorder.onReport(wrapper, 0, uptime(second), LogEnd.NONE);
        pass(1);

        assertThat(result().cause()).isEqualTo(cause);
    }

    @Test
    void kernelsStatusIsMoreExactThanTheWrappers() {
        RunningProcess wrapper = runDetached();
        node.exit(100, 11);
        node.recorder.onReport(wrapper, 139, uptime(0), LogEnd.NONE);
        pass(1);

        assertThat(outcome()).isEqualTo("failed: SIGSEGV");
    }

    @Test
    void resultIsUnknownIfTheWrapperIsGoneTooAndOthersCannotReport() {
        runDetached();
        node.exit(100, -1);
        node.recorder.onReport(node.process(98), 0, uptime(0), LogEnd.NONE);
        node.exit(99, -1);
        pass(1);

        assertThat(result().isKnown()).isFalse();
    }

    @Test
    void cancellationIsStoredForACommandThatHasNotReconnected() {
        RunRequest request = node.queue(100, "train.py");
        node.apply(new QueueEvent.Cancel(0, List.of(1L)));
        node.startServer();

        node.effects.clear();
        node.queue(100, "train.py");
        assertThat(node.effects).contains(new QueueEffect.Dismiss(request.process()));
        assertThat(node.queue.snapshot().line().get()).isEmpty();
    }

    @Test
    void shutdownLosesQueuedJobsButDoesNotRelabelCancelledOnes() {
        RunRequest lost = node.queue(100, "lost.py");
        RunRequest cancelled = node.queue(101, "cancelled.py");
        node.apply(new QueueEvent.Cancel(0, List.of(2L)));
        node.leave(cancelled.process().pid());
        node.leave(lost.process().pid());
        node.exit(100, 15);
        pass(1);
        node.isShuttingDown = true;
        node.stopServer();
        node.boot(600, PreviousBoot.End.SHUTDOWN);

        assertThat(node.records())
                .map(job -> job.labels().name() + " "
                        + Objects.requireNonNull(job.result()).cause())
                .containsExactlyInAnyOrder("lost.py REBOOT", "cancelled.py CANCELLED");
    }
}
