package org.corelink.job.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.corelink.job.JobOptions;
import org.corelink.job.JobRecord;
import org.corelink.job.JobResult;
import org.corelink.job.JobResult.Cause;
import org.corelink.job.QueueOrder;
import org.corelink.job.WaitReason;
import org.corelink.job.local.JournalEntry;
import org.corelink.job.local.RunRequest;
import org.corelink.job.queue.QueueClient.Presence;
import org.corelink.job.queue.QueueEffect.Outcome;
import org.corelink.job.queue.QueueEffect.Reply;
import org.corelink.node.gpu.Availability;
import org.corelink.node.gpu.Availability.Reason;
import org.corelink.node.gpu.CudaObstacle;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.reservation.Reservations;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Waiting, reasons, reruns and restores. {@code QueueSimulationTest} covers crashes. */
class NodeQueueTest {
    private static final Instant BOOT = Instant.parse("2026-12-20T12:00:00Z");
    private static final List<Gpu> GPUS = List.of(GpuAssignmentTest.gpu(0), GpuAssignmentTest.gpu(1));

    private Duration uptime = Duration.ofHours(1);
    private final TestQueue queue = new TestQueue(QueueOrder.FAIR, () -> new Moment(BOOT.plus(uptime), uptime));
    private final Set<String> missing = new HashSet<>();
    private List<Gpu> gpus = GPUS;
    private List<Reservation> reserved = List.of();

    private GpuRequest request(int count, GpuChoice choice) {
        return new GpuRequest(QueueClient.runner(1_000, null), "anna", "train.py", count, choice, null, uptime, null);
    }

    private long submit(String directory, int count) {
        return queue.add(request(count, _ -> true), directory, null);
    }

    private static RunningProcess process(long number) {
        return new RunningProcess(number, 1_000, number);
    }

    /** Lets time pass, with a runner that responds to each offer. */
    private void pass(int seconds) {
        for (int second = 0; second < seconds; second++) {
            uptime = uptime.plusSeconds(1);
            queue.on(new QueueEvent.Sample(gpus, uptime, new Reservations(reserved), List.of(), null, true));
            queue.on(new QueueEvent.Tick());
            while (!queue.offers.isEmpty()) {
                QueueEffect.Offer offer = queue.offers.remove();
                queue.on(
                        missing.contains(job(offer.number()).command().directory())
                                ? new QueueEvent.Skip(
                                        offer.number(),
                                        offer.file(),
                                        1_000,
                                        offer.mayWait()
                                                ? QueueEvent.Skip.Verdict.LATER
                                                : QueueEvent.Skip.Verdict.FAILED,
                                        "gone")
                                : new QueueEvent.Claim(
                                        offer.number(), offer.file(), process(offer.number()), null, false));
            }
        }
    }

    private JobRecord job(long number) {
        return Objects.requireNonNull(queue.records.find(number));
    }

    private WaitReason.Kind reason(long number) {
        pass(2);
        return job(number).findings().waiting().kind();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 40})
    void sweepWithoutItsDirectoriesBlocksNobodyAndFailsAfterTenMinutesInAll(int directories) {
        for (int index = 0; index < 40; index++) {
            missing.add("/sweep" + index % directories);
            submit("/sweep" + index % directories, 1);
        }
        long other = submit("/other", 2);
        pass(595);
        assertThat(job(other).givenGpus()).hasSize(2);
        assertThat(reason(40)).isEqualTo(WaitReason.Kind.FILES);
        assertThat(queue.line()).hasSize(40);
        pass(15);
        assertThat(queue.records.select(JobRecord::isOver))
                .hasSize(40)
                .allMatch(job -> job.result().cause() == Cause.NOT_STARTED
                        && job.command().note().equals("gone"));
    }

    @Test
    void eachOutageGetsItsOwnTenMinutesAndTheOrderStays() {
        IntStream.range(0, 3).forEach(_ -> submit("/sweep", 2));
        for (long next = 1; next <= 3; next++) {
            missing.add("/sweep");
            queue.on(new QueueEvent.Exit(process(next - 1)));
            pass(500);
            missing.clear();
            pass(5);
            assertThat(queue.of(process(next))).isPresent();
        }
    }

    @Test
    void reservationIsOnlyTheReasonIfTheOtherGpusAreTooFew() {
        Instant end = BOOT.plus(Duration.ofHours(9));
        reserved = List.of(new Reservation(List.of(0), "ben", end, "", null, false));
        submit("/", 1);
        assertThat(reason(submit("/", 1))).isEqualTo(WaitReason.Kind.JOBS);
        assertThat(job(submit("/", 2)).findings().waiting())
                .isEqualTo(new WaitReason(WaitReason.Kind.RESERVATION, "ben", null, end, 0));
    }

    /** A job for one GPU, after one for both has waited for eleven minutes. */
    private JobRecord smallJobBehind() {
        submit("/", 2);
        pass(660);
        long small = submit("/", 1);
        pass(2);
        return job(small);
    }

    private void setGpu0(Reason reason) {
        gpus = List.of(GPUS.getFirst().with(Availability.of(reason)), GPUS.getLast());
    }

    @ParameterizedTest
    @ValueSource(strings = {"reserved", "FAULT", "NO_DATA", "DESKTOP", "missing", "AMD", "prohibited", "paused", "hot"})
    void noGpuIsKeptForAJobThatTheEndOfOthersWouldNotHelp(String gpu0) {
        switch (gpu0) {
            case "reserved" -> reserved = List.of(new Reservation(List.of(0), "ben", null, "", null, false));
            case "missing" -> gpus = GPUS.subList(1, 2);
            case "AMD" -> gpus = List.of(GPUS.getFirst().withModel("AMD Instinct MI210"), GPUS.getLast());
            case "prohibited" -> gpus = List.of(CudaObstacle.PROHIBITED.addTo(GPUS.getFirst()), GPUS.getLast());
            case "paused" -> setGpu0(Reason.UNUSABLE);
            case "hot" -> {}
            default -> setGpu0(Reason.valueOf(gpu0));
        }
        queue.add(
                request(2, new GpuChoice() {
                    @Override
                    public boolean accepts(Gpu gpu) {
                        return gpu.index() == 1 || !gpu0.equals("hot");
                    }

                    @Override
                    public boolean couldAccept(Gpu gpu) {
                        return true;
                    }

                    @Override
                    public boolean isPaused(Gpu gpu) {
                        return gpu.index() == 0 && gpu0.equals("paused");
                    }
                }),
                "/",
                null);
        pass(660);
        long small = queue.add(request(1, gpu -> gpu.index() == 1), "/", null);

        assertThat(on(1)).containsExactly(small);
    }

    @ParameterizedTest
    @ValueSource(strings = {"PROCESS", "UNLISTED_MEMORY", "RECENT_USE", "Slurm", "own reservation"})
    void gpuIsKeptForAJobThatOnlyWaitsForOthersAndTheNextSaysSo(String gpu0) {
        switch (gpu0) {
            case "Slurm" -> reserved = List.of(Reservation.ofSlurm(List.of(0), "ben", null, "7"));
            case "own reservation" -> {
                reserved = List.of(new Reservation(List.of(0), "anna", null, "", null, false));
                setGpu0(Reason.PROCESS);
            }
            default -> setGpu0(Reason.valueOf(gpu0));
        }
        WaitReason jobs = WaitReason.of(WaitReason.Kind.JOBS);

        assertThat(smallJobBehind().findings().waiting()).isEqualTo(jobs.withKeptFor(1));
        assertThat(job(1).findings().waiting()).isEqualTo(jobs);
        assertThat(job(submit("/", 2)).findings().waiting())
                .as("the kept GPU wouldn't be enough")
                .isEqualTo(jobs);
    }

    @Test
    void keptGpuIsGivenAwayOnceTheOtherIsReserved() {
        setGpu0(Reason.PROCESS);
        long small = smallJobBehind().number();
        long next = submit("/", 1);
        reserved = List.of(new Reservation(List.of(0), "ben", null, "", null, false));

        assertThat(on(1)).containsExactly(small);
        assertThat(job(next).findings().waiting().keptFor()).isZero();
    }

    @Test
    void loadThatAJobLeavesBesideADesktopDoesNotCostTheKeptGpu() {
        long first = submit("/", 1);
        smallJobBehind();
        setGpu0(Reason.DESKTOP);
        pass(2);
        exit(first);
        assertThat(on(1)).isEmpty();
        gpus = GPUS;
        assertThat(on(1)).containsExactly(2L);
    }

    @Test
    void sharedGpuDoesNotDrainForAJobThatCannotStart() {
        setGpu0(Reason.FAULT);
        submit("/", 2);
        submitShared(3, 2);
        assertThat(on(1)).containsExactly(2L, 3L);
        exit(2);
        assertThat(on(1)).containsExactly(3L, 4L);
    }

    @Test
    void searchIsOnlyTheReasonBesideAFreeGpu() {
        queue.add(request(1, gpu -> gpu.index() == 0), "/", null);
        long picky = queue.add(request(1, gpu -> gpu.index() == 0), "/", null);
        assertThat(reason(picky)).isEqualTo(WaitReason.Kind.SEARCH);
        submit("/", 1);
        assertThat(reason(picky)).isEqualTo(WaitReason.Kind.JOBS);
    }

    @ParameterizedTest
    @CsvSource({"MAINTENANCE, MAINTENANCE", "FAULT, UNAVAILABLE", "NO_DATA, UNAVAILABLE", "PROCESS, JOBS"})
    void reasonFollowsTheGpus(Reason cause, WaitReason.Kind expected) {
        gpus = GPUS.stream().map(gpu -> gpu.with(Availability.of(cause))).toList();
        assertThat(reason(submit("/", 1))).isEqualTo(expected);
    }

    @Test
    void cancellationThatIsNotStoredFailsAndTakesEffectLater() {
        long running = submit("/", 2);
        long queued = submit("/", 1);
        pass(1);
        queue.isDiskWorking = false;
        queue.replies.clear();
        Stream.of(queued, queued, running).forEach(number -> queue.on(new QueueEvent.Cancel(0, List.of(number))));
        assertThat(queue.replies)
                .map(Reply::outcome)
                .containsExactly(Outcome.NOT_STORED, Outcome.NOT_STORED, Outcome.DONE);
        assertThat(reason(queued)).isEqualTo(WaitReason.Kind.STORAGE);
        queue.isDiskWorking = true;
        pass(1);
        assertThat(job(queued).result().cause()).isEqualTo(Cause.CANCELLED);
    }

    @Test
    void runnerNeverHearsOfAJobThatCouldNotBeStored() {
        pass(1);
        queue.isDiskWorking = false;
        submit("/", 1);
        assertThat(queue.replies).map(Reply::outcome).containsExactly(Outcome.NOT_STORED);
        assertThat(queue.offers).isEmpty();
    }

    @Test
    void delayedSubmissionDoesNotPassItsUsersAcceptedJobs() {
        GpuRequest delayed = request(2, _ -> true);
        pass(5);
        long first = submit("/", 2);
        long second = queue.add(delayed, "/", null);
        pass(1);
        assertThat(job(first).givenGpus()).hasSize(2);
        assertThat(job(second).isQueued()).isTrue();
    }

    @Test
    void rerunIsLinkedAgainAfterAPowerCutLostTheOldResult() {
        long old = submit("/", 1);
        pass(1);
        JournalEntry running = queue.journal.get(old);
        JobRecord ended = job(old).ended(JobResult.unknown(BOOT.plus(uptime), BOOT.plus(uptime)));
        QueueEvent.Replaced replaced = new QueueEvent.Replaced(old, false, true);
        queue.records.put(ended);
        long rerun = queue.add(request(1, _ -> true), "/", replaced);

        queue.journal.put(old, running);
        queue.records.put(running.job());
        queue.restart(List.of());
        queue.records.put(ended);
        queue.add(request(1, _ -> true), "/", replaced);

        assertThat(queue.replies.getLast().outcome()).isEqualTo(Outcome.CONFLICT);
        assertThat(job(old).labels().stored().rerunAs()).isEqualTo("ws1/" + rerun);
    }

    /** The records of the last boot's jobs appear once its end is known. */
    @ParameterizedTest
    @CsvSource({"130, ws1/2", "310, ''"})
    void rerunOnlyWaitsSomeMinutesForTheOldRecord(int seconds, String link) {
        long old = submit("/", 1);
        queue.on(new QueueEvent.Cancel(0, List.of(old)));
        JobRecord unlinked = job(old);
        queue.add(request(1, _ -> false), "/", new QueueEvent.Replaced(old, false, true));
        queue.records.trim(0, Instant.MAX);
        assertThat(queue.records.find(old)).isNull();

        queue.restart(List.of());
        pass(seconds);
        queue.records.put(unlinked);
        pass(1);

        assertThat(job(old).labels().stored().rerunAs()).isEqualTo(link);
    }

    @Test
    void jobThatArrivesJustAfterItsRunnersDeathIsLostToo() {
        QueueClient runner = QueueClient.runner(1_000, process(900));
        for (int count = 0; count < 2; count++) {
            long job =
                    queue.add(new GpuRequest(runner, "anna", "train.py", 1, _ -> false, null, uptime, null), "/", null);
            // The server only reports a change.
            if (queue.snapshot().clients().get(runner).presence() != Presence.GONE) {
                queue.on(new QueueEvent.Contact(runner, Presence.GONE, ""));
            }
            assertThat(job(job).result()).extracting(JobResult::cause).isEqualTo(Cause.RUNNER_LOST);
        }
    }

    @Test
    void onlyARerunByIdRepeatsAJobTwice() {
        long old = submit("/", 1);
        queue.replies.clear();
        Stream.of(
                        new QueueEvent.Replaced(old, true, true),
                        new QueueEvent.Replaced(old, true, true),
                        new QueueEvent.Replaced(old, false, true),
                        new QueueEvent.Replaced(old, false, false))
                .forEach(replaced -> queue.add(request(1, _ -> true), "/", replaced));
        assertThat(queue.replies)
                .map(Reply::outcome)
                .containsExactly(Outcome.DONE, Outcome.CONFLICT, Outcome.CONFLICT, Outcome.DONE);
        assertThat(job(old).labels().stored().rerunAs()).isEqualTo("ws1/3");
    }

    private static Lease lease(long number) {
        return new Lease(
                process(number),
                RunRequest.run(process(number)),
                List.of(),
                null,
                new Reservation(List.of(0), "anna", null, "train.py", null, true));
    }

    @Test
    void restoreStartsNothingAndKeepsTheGpusOfLiveJobs() {
        long stale = submit("/", 1);
        long ran = submit("/", 1);
        queue.on(new QueueEvent.Restored(0, Map.of(77L, lease(77)), Set.of(stale)));
        assertThat(reason(submit("/", 2))).isEqualTo(WaitReason.Kind.JOBS);
        assertThat(job(stale).result().cause()).isEqualTo(Cause.CANCELLED);
        assertThat(job(ran).result().isKnown()).isFalse();
        assertThat(queue.restart(List.of()).of(process(77))).isPresent();
    }

    @Test
    void leaseOfAnEarlierReleaseHoldsUntilItsProcessExits() {
        queue.restart(List.of(lease(77)));
        long next = submit("/", 2);
        assertThat(reason(next)).isEqualTo(WaitReason.Kind.JOBS);
        queue.on(new QueueEvent.Exit(process(77)));
        pass(1);
        assertThat(job(next).givenGpus()).hasSize(2);
    }

    @Test
    void commandThatAsksForOtherGpusReturnsItsOwn() {
        for (int count = 1; count <= 2; count++) {
            GpuRequest request = new GpuRequest(
                    QueueClient.command(process(7)), "anna", "shell", count, _ -> true, null, uptime, null);
            queue.add(request, true);
            pass(1);
            assertThat(queue.gpus(request)).hasSize(count);
        }
        assertThat(queue.records.unfinished()).isOne();
    }

    private void submitShared(int jobs, int share) {
        queue.options = new JobOptions(null, share);
        IntStream.range(0, jobs).forEach(_ -> submit("/sweep", 1));
    }

    /** The numbers of the jobs on a GPU. */
    private List<Long> on(int gpu) {
        pass(2);
        return queue.snapshot().leases().stream()
                .filter(lease -> lease.reservation().gpus().contains(gpu))
                .map(lease -> lease.process().pid())
                .toList();
    }

    private void exit(long... numbers) {
        LongStream.of(numbers).forEach(number -> queue.on(new QueueEvent.Exit(process(number))));
    }

    @Test
    void jobsWithTheSameNumberFillAGpuBeforeTheNext() {
        submitShared(4, 3);
        submitShared(1, 2);
        assertThat(on(0)).containsExactly(1L, 2L, 3L);
        assertThat(on(1)).containsExactly(4L);

        submitShared(1, 3);
        assertThat(on(1)).as("job 5 is next").containsExactly(4L);
        exit(4, 2);
        assertThat(on(1)).containsExactly(5L);
        assertThat(on(0)).containsExactly(1L, 3L, 6L);
    }

    @Test
    void sharedGpuDrainsForAColleagueAndIsFilledAgainInOneTurn() {
        gpus = GPUS.subList(0, 1);
        submitShared(9, 3);
        pass(1);
        exit(1);
        assertThat(on(0)).containsExactly(2L, 3L, 4L);
        for (long pid : List.of(100L, 101L)) {
            queue.add(
                    new GpuRequest(
                            QueueClient.command(process(pid)), "ben", "eval.py", 1, _ -> true, null, uptime, null),
                    true);
        }

        exit(2, 3);
        assertThat(on(0)).containsExactly(4L);
        exit(4);
        assertThat(on(0)).containsExactly(100L);
        exit(100);
        assertThat(on(0)).containsExactly(5L, 6L, 7L);
    }

    @Test
    void jobThatCannotUseASharedGpuDoesNotDrainIt() {
        queue.add(request(1, gpu -> gpu.index() == 1), "/long", null);
        queue.add(request(1, gpu -> gpu.index() == 1), "/long", null);
        submitShared(3, 2);
        pass(1);
        exit(3);

        assertThat(on(0)).containsExactly(4L, 5L);
    }

    @Test
    void exclusiveGpuTakesOneJob() {
        Gpu gpu = GPUS.getFirst();
        GpuInventory card = gpu.inventory();
        gpus = List.of(new Gpu(
                new GpuInventory(
                        0,
                        "H200",
                        card.identity(),
                        143_000,
                        card.powerLimits(),
                        card.pcie(),
                        card.mig(),
                        GpuInventory.ComputeMode.EXCLUSIVE_PROCESS,
                        null),
                gpu.reading(),
                gpu.condition()));
        submitShared(3, 3);

        assertThat(on(0)).containsExactly(1L);
    }
}
