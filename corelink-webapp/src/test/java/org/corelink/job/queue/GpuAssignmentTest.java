package org.corelink.job.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.job.JobOptions;
import org.corelink.job.QueueOrder;
import org.corelink.job.queue.QueueClient.Presence;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuInventory.MigPartition;
import org.corelink.node.gpu.GpuInventory.MigPartition.Instance;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.reservation.Reservations;
import org.corelink.shared.text.PeriodEnd;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GpuAssignmentTest {
    private static final List<Gpu> GPUS =
            IntStream.range(0, 4).mapToObj(GpuAssignmentTest::gpu).toList();
    private static final Reservations NONE = new Reservations(List.of());

    /** How far the clock is ahead. */
    private Duration ahead = Duration.ZERO;

    private static final Instant BOOT = Instant.parse("2026-12-19T12:00:00Z");

    private final Set<RunningProcess> running = new HashSet<>();

    private Instant now = Instant.parse("2026-12-20T12:00:00Z");
    private int pid;
    private @Nullable Duration restart;

    private TestQueue open() {
        return new TestQueue(QueueOrder.FAIR, this::moment);
    }

    private Moment moment() {
        return new Moment(now.plus(ahead), uptime());
    }

    private Duration uptime() {
        return Duration.between(BOOT, now);
    }

    static Gpu gpu(int index) {
        return new Gpu(
                GpuInventory.of(index, "H200", PcieLink.UNKNOWN),
                new GpuReading(Map.of(GpuMetric.MEMORY_USED, 0, GpuMetric.MEMORY_TOTAL, 143_000), null, List.of()),
                GpuCondition.WORKING);
    }

    private GpuRequest request(String user, int count) {
        return request(user, count, _ -> true, null);
    }

    private GpuRequest request(String user, int count, GpuChoice choice, @Nullable Duration duration) {
        RunningProcess process = new RunningProcess(++pid, 1_000, pid);
        running.add(process);
        PeriodEnd end = duration == null ? null : new PeriodEnd.After(duration);
        return new GpuRequest(QueueClient.command(process), user, "train.py", count, choice, end, uptime(), null);
    }

    private void look(TestQueue queue, Reservations reserved) {
        look(queue, GPUS, reserved);
    }

    private void look(TestQueue queue, List<Gpu> gpus, Reservations reserved) {
        queue.on(new QueueEvent.Sample(gpus, uptime().plusSeconds(1), reserved, List.of(), restart, true));
        queue.snapshot().leases().stream()
                .map(Lease::process)
                .filter(process -> !running.contains(process))
                .map(QueueEvent.Exit::new)
                .forEach(queue::on);
        queue.on(new QueueEvent.Tick());
    }

    private GpuRequest add(TestQueue queue, GpuRequest request) {
        look(queue, NONE);
        queue.add(request, true);
        look(queue, NONE);
        return request;
    }

    private static RunningProcess process(GpuRequest request) {
        return request.client().process();
    }

    private static List<Integer> gpus(TestQueue queue, GpuRequest request) {
        return queue.of(process(request))
                .map(lease -> lease.reservation().gpus())
                .orElse(List.of());
    }

    @Test
    void gpusReturnWithTheEndOfTheirProgram() {
        TestQueue queue = open();
        GpuRequest first = add(queue, request("anna", 3));
        GpuRequest second = add(queue, request("ben", 2));
        assertThat(gpus(queue, first)).containsExactly(0, 1, 2);
        assertThat(gpus(queue, second)).isEmpty();
        running.remove(process(first));
        look(queue, NONE);
        assertThat(gpus(queue, second)).containsExactly(0, 1);
        assertThat(queue.line()).isEmpty();
    }

    @Test
    void smallRequestsPassALargerOneForTenMinutes() {
        TestQueue queue = open();
        GpuRequest running3 = add(queue, request("anna", 3));
        GpuRequest large = add(queue, request("ben", 2));
        GpuRequest small = add(queue, request("chen", 1));
        assertThat(gpus(queue, small)).containsExactly(3);
        running.remove(process(small));
        now = now.plus(Duration.ofMinutes(11));
        GpuRequest late = add(queue, request("chen", 1));
        assertThat(gpus(queue, late)).isEmpty();
        running.remove(process(running3));
        look(queue, NONE);
        assertThat(gpus(queue, large)).containsExactly(0, 1);
        assertThat(gpus(queue, late)).containsExactly(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {9, 11})
    void largeJobOnlyUsesItsUsersTurnOnceItKeepsGpus(int minutes) {
        TestQueue queue = open();
        add(queue, request("anna", 1));
        add(queue, request("chen", 2));
        GpuRequest ending = add(queue, request("chen", 1));
        add(queue, request("ben", 2));
        GpuRequest small = add(queue, request("ben", 1));
        GpuRequest colleagues = add(queue, request("anna", 1));
        now = now.plus(Duration.ofMinutes(minutes));
        running.remove(process(ending));
        look(queue, NONE);
        assertThat(gpus(queue, small)).hasSize(minutes < 10 ? 1 : 0);
        assertThat(gpus(queue, colleagues)).isEmpty();
    }

    /** Two GPUs get free at once. Chen is first, and takes the one without which Ben's older job can't start. */
    @ParameterizedTest
    @CsvSource({"2, false", "1, true"})
    void jobThatLosesItsGpuToAColleagueLeavesItsUsersTurnToTheNext(int count, boolean isPicky) {
        TestQueue queue = open();
        GpuRequest ending = add(queue, request("dana", 2));
        add(queue, request("anna", 1));
        add(queue, request("dana", 1));
        long first = addJob(queue, "chen", 1, gpu -> gpu.index() == 0, null);
        addJob(queue, "ben", count, gpu -> !isPicky || gpu.index() == 0, null);
        long younger = addJob(queue, "ben", 1, null);
        addJob(queue, "anna", 1, null);
        running.remove(process(ending));
        look(queue, NONE);
        assertThat(queue.snapshot().starting()).containsExactlyInAnyOrder(first, younger);
    }

    @Test
    void usersAlternateWhenAllGpusGetFreeAtOnce() {
        TestQueue queue = open();
        GpuRequest ending = add(queue, request("chen", 4));
        List<GpuRequest> waiting = Stream.of("anna", "anna", "anna", "ben", "ben", "ben")
                .map(user -> add(queue, request(user, 1)))
                .toList();
        running.remove(process(ending));
        look(queue, NONE);
        assertThat(waiting).map(request -> gpus(queue, request).size()).containsExactly(1, 1, 0, 1, 1, 0);
    }

    private long addJob(TestQueue queue, String user, int count, @Nullable RunningProcess runner) {
        return addJob(queue, user, count, _ -> true, runner);
    }

    private long addJob(TestQueue queue, String user, int count, GpuChoice choice, @Nullable RunningProcess runner) {
        look(queue, NONE);
        return queue.add(
                new GpuRequest(
                        QueueClient.runner(1_000, runner), user, "train.py", count, choice, null, uptime(), null),
                "/",
                null);
    }

    private List<Integer> claim(TestQueue queue, long job) {
        GpuRequest claimant = request("anna", 1);
        queue.on(new QueueEvent.Claim(job, TestQueue.file(job), process(claimant), null, false));
        return gpus(queue, claimant);
    }

    @Test
    void jobWithoutAProcessKeepsOnlyItsOwnGpusUntilTheyAreClaimed() {
        TestQueue queue = open();
        long first = addJob(queue, "anna", 2, null);
        long second = addJob(queue, "anna", 1, null);
        long third = addJob(queue, "anna", 2, null);
        assertThat(queue.snapshot().starting()).containsExactlyInAnyOrder(first, second);
        assertThat(queue.reservations()).isEmpty();

        assertThat(claim(queue, third)).as("before its turn").isEmpty();
        assertThat(claim(queue, second)).containsExactly(2);
        assertThat(claim(queue, first)).containsExactly(0, 1);
        assertThat(claim(queue, first)).as("a second time").isEmpty();
        assertThat(queue.line()).hasSize(1);
    }

    @Test
    void jobWhoseRunnerIsAwayBlocksNobodyAndCanStillClaimFreeGpus() {
        TestQueue queue = open();
        long job = addJob(queue, "anna", 4, null);
        GpuRequest other = add(queue, request("ben", 1));
        assertThat(gpus(queue, other)).isEmpty();

        now = now.plusSeconds(10);
        look(queue, NONE);
        assertThat(gpus(queue, other)).hasSize(1);
        assertThat(queue.snapshot().starting()).isEmpty();

        finish(queue, other);
        assertThat(claim(queue, job)).hasSize(4);
    }

    @Test
    void onlyJobsThatSurviveARebootWaitForIt() {
        TestQueue queue = open();
        restart = uptime().minusSeconds(1);
        addJob(queue, "anna", 1, null);
        long bound = addJob(queue, "ben", 1, new RunningProcess(900, 1_000, 900));

        look(queue, NONE);
        assertThat(queue.snapshot().starting()).containsExactly(bound);
    }

    /** No program can use such a pair. */
    @Test
    void aProgramGetsGpusOfOneVendor() {
        List<Gpu> mixed =
                List.of(gpu(0), gpu(1).withModel("AMD Instinct MI210"), gpu(2).withModel("AMD Instinct MI210"), gpu(3));
        TestQueue queue = open();
        GpuRequest one = request("anna", 1);
        GpuRequest two = request("ben", 2);
        queue.add(one, true);
        queue.add(two, true);
        look(queue, mixed, NONE);
        assertThat(gpus(queue, one)).containsExactly(0);
        assertThat(gpus(queue, two)).containsExactly(1, 2);
    }

    @Test
    void gpusThatALargeRequestCannotUseAreNotKeptForIt() {
        TestQueue queue = open();
        add(queue, request("anna", 1, gpu -> gpu.index() == 0, null));
        add(queue, request("ben", 1, gpu -> gpu.index() == 0, null));
        now = now.plus(Duration.ofMinutes(11));
        assertThat(gpus(queue, add(queue, request("chen", 3)))).containsExactly(1, 2, 3);
    }

    @Test
    void ownReservedGpusAreTakenFirstAndThoseOfOthersNever() {
        TestQueue queue = open();
        Reservations reserved = new Reservations(List.of(
                new Reservation(List.of(0), "ben", now.plusSeconds(600), "", null, false),
                new Reservation(List.of(2), "anna", now.plusSeconds(600), "", null, false),
                Reservation.ofSlurm(List.of(3), "anna", null, "7")));
        GpuRequest one = request("anna", 1);
        GpuRequest another = request("anna", 1);
        GpuRequest third = request("anna", 1);
        List.of(one, another, third).forEach(each -> queue.add(each, true));
        look(queue, reserved);
        assertThat(gpus(queue, one)).containsExactly(2);
        assertThat(gpus(queue, another)).containsExactly(1);
        assertThat(gpus(queue, third)).isEmpty();
    }

    @Test
    void leasesSurviveARestartUnlessTheirProgramHasEnded() {
        TestQueue killed = open();
        GpuRequest first = add(killed, request("anna", 1, _ -> true, Duration.ofHours(1)));
        GpuRequest second = add(killed, request("ben", 1));
        List<Reservation> before = killed.reservations();
        TestQueue next = killed.restart(List.of());
        assertThat(next.reservations()).isEqualTo(before).hasSize(2);
        running.remove(process(second));
        look(next, NONE);
        assertThat(gpus(next, first)).containsExactly(0);
        assertThat(gpus(next, second)).isEmpty();
        now = now.plus(Duration.ofHours(1));
        look(next, NONE);
        assertThat(next.reservations()).isEmpty();
    }

    /** A container is recognized by its GPUs, which a server that has just started doesn't know yet. */
    @Test
    void jobThatExitedDuringARestartKeepsItsGpusUntilTheyAreSampled() {
        TestQueue queue = open();
        GpuRequest job = add(queue, request("anna", 1));
        running.remove(process(job));
        TestQueue restarted = queue.restart(List.of());
        look(restarted, List.of(), NONE);
        assertThat(restarted.reservations()).hasSize(1);

        RunningProcess container = new RunningProcess(900, 0, 900);
        running.add(container);
        queue.leftovers.put(process(job), container);
        look(restarted, NONE);
        assertThat(restarted.snapshot().leases()).extracting(Lease::process).containsExactly(container);
    }

    @Test
    void jobWhoseGpuIsMissingFromTheSampleKeepsItWithoutDelayingOtherJobs() {
        TestQueue queue = open();
        GpuRequest missing = add(queue, request("anna", 1));
        GpuRequest sampled = add(queue, request("ben", 1));
        List<Integer> own = gpus(queue, missing);
        running.clear();
        look(queue, GPUS.stream().filter(gpu -> !own.contains(gpu.index())).toList(), NONE);
        assertThat(gpus(queue, missing)).isEqualTo(own).hasSize(1);
        assertThat(gpus(queue, sampled)).isEmpty();
        look(queue, NONE);
        assertThat(queue.reservations()).isEmpty();
    }

    @Test
    void eachGapInTheSamplesGetsItsOwnMinute() {
        TestQueue queue = open();
        GpuRequest job = add(queue, request("anna", 2));
        look(queue, List.of(), NONE);
        look(queue, NONE);
        now = now.plusSeconds(120);
        running.clear();
        look(queue, GPUS.subList(0, 1), NONE);
        assertThat(gpus(queue, job)).hasSize(2);
    }

    @Test
    void jobThatExitedReleasesItsGpusAfterAMinuteWithoutASample() {
        TestQueue queue = open();
        running.remove(process(add(queue, request("anna", 1))));
        look(queue, List.of(), NONE);
        now = now.plusSeconds(59);
        look(queue, List.of(), NONE);
        assertThat(queue.reservations()).hasSize(1);
        now = now.plusSeconds(1);
        look(queue, List.of(), NONE);
        assertThat(queue.reservations()).isEmpty();
    }

    @Test
    void gpuBelongsToAllThatAProgramHasLeftRunning() {
        TestQueue queue = open();
        GpuRequest first = add(queue, request("anna", 4));
        GpuRequest second = add(queue, request("ben", 1));
        RunningProcess child = new RunningProcess(900, 1_000, 900);
        running.add(child);
        queue.leftovers.put(process(first), child);
        running.remove(process(first));
        look(queue, NONE);
        assertThat(gpus(queue, second)).isEmpty();
        assertThat(queue.of(child)).isPresent();
        running.remove(child);
        look(queue, NONE);
        assertThat(gpus(queue, second)).containsExactly(0);
    }

    /** By the time service, another system on the same host, or a person. */
    @ParameterizedTest
    @ValueSource(longs = {-100, 100})
    void durationIgnoresThatTheClockIsSetAndATimeDoesNot(long hours) {
        TestQueue queue = open();
        Instant noon = now;
        add(queue, request("anna", 1, _ -> true, Duration.ofHours(2)));
        GpuRequest until = request("ben", 1);
        add(
                queue,
                new GpuRequest(
                        until.client(),
                        "ben",
                        "train.py",
                        1,
                        until.choice(),
                        new PeriodEnd.At(noon.plus(Duration.ofHours(2))),
                        uptime(),
                        null));
        ahead = Duration.ofHours(hours);
        TestQueue next = queue.restart(List.of());
        look(next, NONE);
        assertThat(next.reservations().getFirst().end()).isEqualTo(noon.plus(Duration.ofHours(hours + 2)));
        assertThat(next.reservations()).hasSize(hours > 0 ? 1 : 2);
        now = now.plus(Duration.ofMinutes(119));
        look(next, NONE);
        assertThat(next.reservations()).hasSize(hours > 0 ? 1 : 2);
        now = now.plus(Duration.ofMinutes(1));
        look(next, NONE);
        assertThat(next.reservations()).hasSize(hours > 0 ? 0 : 1);
    }

    @Test
    void returnedGpuNeedsAReadingWithFreeMemory() {
        TestQueue queue = open();
        GpuRequest first = add(queue, request("anna", 4));
        GpuRequest second = add(queue, request("ben", 1));
        running.remove(process(first));
        now = now.plusSeconds(2);
        queue.on(new QueueEvent.Exit(process(first)));
        Duration end = uptime();
        now = now.plusSeconds(5);
        queue.on(new QueueEvent.Sample(GPUS, end.minusSeconds(1), NONE, List.of(), null, true));
        assertThat(gpus(queue, second)).as("an older reading").isEmpty();
        List<Gpu> full = GPUS.stream()
                .map(gpu -> gpu.with(GpuMetric.MEMORY_TOTAL, 140_000).with(GpuMetric.MEMORY_USED, 90_000))
                .toList();
        queue.on(new QueueEvent.Sample(full, uptime(), NONE, List.of(), null, true));
        assertThat(gpus(queue, second)).as("memory in use").isEmpty();
        queue.on(new QueueEvent.Sample(GPUS, uptime(), NONE, List.of(), null, true));
        assertThat(gpus(queue, second)).containsExactly(0);
    }

    @Test
    void restartHasAPlaceInTheLine() {
        TestQueue queue = open();
        GpuRequest before = add(queue, request("anna", 4));
        GpuRequest waiting = add(queue, request("anna", 1));
        now = now.plusSeconds(1);
        restart = uptime();
        now = now.plusSeconds(1);
        GpuRequest after = add(queue, request("ben", 1));
        running.remove(process(before));
        look(queue, NONE);
        assertThat(gpus(queue, waiting)).containsExactly(0);
        assertThat(gpus(queue, after)).isEmpty();
        restart = null;
        look(queue, NONE);
        assertThat(gpus(queue, after)).containsExactly(1);
    }

    @Test
    void healthyGpusComeFirst() {
        TestQueue queue = open();
        GpuRequest request = request(
                "anna",
                2,
                new GpuChoice() {
                    @Override
                    public boolean accepts(Gpu gpu) {
                        return true;
                    }

                    @Override
                    public int severity(Gpu gpu) {
                        return gpu.index() < 2 ? 5 : 0;
                    }
                },
                null);
        assertThat(gpus(queue, add(queue, request))).containsExactly(2, 3);
    }

    private static Gpu divided(int... used) {
        List<Instance> parts = IntStream.range(0, 3)
                .mapToObj(i -> new Instance(
                        i, i, 0, 14, 10, 10_000, "MIG-" + i, IntStream.of(used).anyMatch(each -> each == i) ? 1 : 0))
                .toList();
        GpuInventory card = GpuInventory.of(0, "A100", PcieLink.UNKNOWN);
        GpuInventory inventory = new GpuInventory(
                0,
                "A100",
                card.identity(),
                80_000,
                card.powerLimits(),
                card.pcie(),
                new MigPartition(true, parts),
                null,
                null);
        return new Gpu(
                inventory,
                new GpuReading(Map.of(GpuMetric.MEMORY_TOTAL, 80_000), null, List.of()),
                GpuCondition.WORKING);
    }

    @Test
    void partsOfAGpuAreGivenAsGpusAre() {
        List<Gpu> gpus = List.of(divided(0));
        TestQueue queue = open();
        GpuRequest one = request("anna", 1);
        GpuRequest two = request("ben", 1);
        GpuRequest three = request("chen", 1);
        List.of(one, two, three).forEach(each -> queue.add(each, true));
        look(queue, gpus, NONE);
        assertThat(queue.of(process(one)).orElseThrow().parts()).containsExactly("MIG-1");
        assertThat(queue.of(process(two)).orElseThrow().parts()).containsExactly("MIG-2");
        assertThat(queue.of(process(three))).isEmpty();
        assertThat(queue.of(process(one)).orElseThrow().of(gpus))
                .singleElement()
                .satisfies(part -> assertThat(part.inventory().memoryMiB()).isEqualTo(10_000));
        Optional<Lease> before = queue.of(process(two));
        assertThat(queue.restart(List.of()).of(process(two)))
                .as("after a restart")
                .isEqualTo(before);
    }

    @Test
    void searchForMoreThanAPartGetsTheWholeGpu() {
        GpuChoice large = gpu -> gpu.reading().memoryTotalMiB() > 40_000;
        TestQueue queue = open();
        GpuRequest request = request("anna", 1, large, null);
        queue.add(request, true);
        look(queue, List.of(divided(0)), NONE);
        assertThat(queue.of(process(request))).as("a part is in use").isEmpty();
        look(queue, List.of(divided()), NONE);
        assertThat(queue.of(process(request)).orElseThrow().parts()).hasSize(3);
    }

    @Test
    void noGpuIsGivenTwiceAndEqualRequestsKeepTheirOrder() {
        Random random = new Random(42);
        TestQueue queue = open();
        List<GpuRequest> waiting = new ArrayList<>();
        List<GpuRequest> working = new ArrayList<>();
        for (int step = 0; step < 2_000; step++) {
            now = now.plusSeconds(random.nextInt(60));
            if (random.nextBoolean()) {
                GpuRequest request = request("anna", 1 + random.nextInt(2));
                queue.add(request, true);
                waiting.add(request);
            } else if (!working.isEmpty()) {
                running.remove(process(working.remove(random.nextInt(working.size()))));
            }
            look(queue, NONE);
            List<GpuRequest> started = waiting.stream()
                    .filter(request -> queue.of(process(request)).isPresent())
                    .toList();
            waiting.removeAll(started);
            working.addAll(started);
            assertThat(queue.reservations().stream().flatMap(each -> each.gpus().stream()))
                    .doesNotHaveDuplicates();
            started.forEach(request -> assertThat(waiting)
                    .noneMatch(other -> other.count() == request.count()
                            && process(other).pid() < process(request).pid()));
        }
        assertThat(pid).isGreaterThan(500);
    }

    private List<String> queuedUsers(TestQueue queue) {
        return queue.line().stream().map(GpuRequest::user).toList();
    }

    private void finish(TestQueue queue, GpuRequest request) {
        running.remove(process(request));
        look(queue, NONE);
    }

    @Test
    void freeGpuGoesToTheUserWhoHoldsTheFewest() {
        TestQueue queue = open();
        List<GpuRequest> sweep = IntStream.range(0, 7)
                .mapToObj(_ -> add(queue, request("anna", 1)))
                .toList();
        GpuRequest later = add(queue, request("ben", 1));
        assertThat(queuedUsers(queue)).containsExactly("ben", "anna", "anna", "anna");

        finish(queue, sweep.get(0));
        finish(queue, sweep.get(1));

        assertThat(gpus(queue, later)).containsExactly(0);
        assertThat(gpus(queue, sweep.get(4))).containsExactly(1);
    }

    /** Anna's sweep has GPUs 0 and 1, and the others stay in use. Ben holds none, and his three oldest jobs can't start. */
    @ParameterizedTest
    @ValueSource(strings = {"a reservation", "a queue's job", "another program", "suspension"})
    void jobsThatCannotUseTheFreeGpuCostTheirUserNoTurn(String obstacle) {
        TestQueue queue = open();
        List<GpuRequest> sweep = IntStream.range(0, 4)
                .mapToObj(_ -> add(queue, request("anna", 1, gpu -> gpu.index() < 2, null)))
                .toList();
        add(queue, request("chen", 1));
        List<Gpu> gpus = new ArrayList<>(GPUS);
        gpus.set(3, gpu(3).with(GpuMetric.MEMORY_USED, 90_000));
        Reservations reserved = obstacle.equals("a reservation")
                ? new Reservations(List.of(new Reservation(List.of(3), "chen", null, "", null, false)))
                : NONE;
        look(queue, gpus, reserved);
        for (int job = 0; job < 3; job++) {
            GpuRequest blocked = switch (obstacle) {
                case "a reservation" -> request("ben", 4);
                case "a queue's job" -> request("ben", 1, gpu -> gpu.index() == 2, null);
                case "another program" -> request("ben", 1, gpu -> gpu.index() == 3, null);
                default -> request("ben", 1);
            };
            queue.add(blocked, true);
            if (obstacle.equals("suspension")) {
                queue.on(new QueueEvent.Contact(blocked.client(), Presence.SUSPENDED, ""));
            }
        }
        GpuRequest small = request("ben", 1);
        GpuRequest next = request("ben", 1);
        List.of(small, next).forEach(each -> queue.add(each, true));

        running.remove(process(sweep.get(0)));
        look(queue, gpus, reserved);
        assertThat(gpus(queue, small)).containsExactly(0);

        running.remove(process(sweep.get(1)));
        look(queue, gpus, reserved);
        assertThat(gpus(queue, sweep.get(2))).as("no extra turn").containsExactly(1);
    }

    @Test
    void usersStillAlternateWhenSeveralGpusBecomeFreeAtOnce() {
        TestQueue queue = open();
        GpuRequest all = add(queue, request("chen", 4));
        add(queue, request("ben", 1, _ -> false, null));
        for (String user : List.of("ben", "anna")) {
            IntStream.range(0, 4).forEach(_ -> add(queue, request(user, 1)));
        }

        finish(queue, all);

        assertThat(queue.reservations())
                .extracting(Reservation::user)
                .containsExactlyInAnyOrder("anna", "anna", "ben", "ben");
    }

    @Test
    void sharedGpuEmptiesForAUserWhoseOldestJobCannotUseIt() {
        TestQueue queue = open();
        add(queue, request("chen", 3, gpu -> gpu.index() > 0, null));
        queue.options = new JobOptions(null, 2, 0);
        assertThat(claim(queue, addJob(queue, "anna", 1, null))).containsExactly(0);
        add(queue, request("ben", 1, gpu -> gpu.index() == 3, null));
        add(queue, request("ben", 1));

        addJob(queue, "anna", 1, null);

        assertThat(queue.snapshot().starting()).isEmpty();
    }

    @Test
    void fifoStartsTheOldestJob() {
        TestQueue queue = new TestQueue(QueueOrder.FIFO, this::moment);
        IntStream.range(0, 6).forEach(_ -> add(queue, request("anna", 1)));
        add(queue, request("ben", 1));

        assertThat(queuedUsers(queue)).containsExactly("anna", "anna", "ben");
    }

    /** Ben has one GPU for good, so Anna holds fewer whenever her last job ends. */
    @Test
    void largeJobGetsItsGpusAlthoughAnotherUserComesToHoldFewer() {
        TestQueue queue = open();
        add(queue, request("ben", 1));
        List<GpuRequest> sweep = IntStream.range(0, 9)
                .mapToObj(_ -> add(queue, request("anna", 1)))
                .toList();
        GpuRequest large = add(queue, request("ben", 3));
        now = now.plus(Duration.ofMinutes(11));

        sweep.subList(0, 3).forEach(job -> finish(queue, job));

        assertThat(gpus(queue, large)).containsExactly(1, 2, 3);
    }

    @Test
    void suspendedRequestBlocksNobodyAndKeepsItsPosition() {
        TestQueue queue = open();
        GpuRequest first = add(queue, request("anna", 4));
        GpuRequest paused = add(queue, request("ben", 4));
        GpuRequest next = add(queue, request("chen", 1));
        GpuRequest last = add(queue, request("dana", 4));
        queue.on(new QueueEvent.Contact(paused.client(), Presence.SUSPENDED, ""));
        now = now.plus(Duration.ofMinutes(11));

        finish(queue, first);
        assertThat(gpus(queue, next)).hasSize(1);
        queue.on(new QueueEvent.Contact(last.client(), Presence.GONE, ""));
        GpuRequest later = add(queue, request("ben", 1));
        assertThat(gpus(queue, later)).hasSize(1);

        assertThat(queue.line()).containsExactly(paused);
    }

    @ParameterizedTest
    @ValueSource(strings = {"returns", "exits", "is suspended", "hangs"})
    void storedRequestKeepsItsTurnUnlessItCannotComeBack(String fate) {
        GpuRequest first = request("anna", 4);
        GpuRequest second = request("anna", 4);
        TestQueue queue = open();
        queue.add(first, true);
        queue.add(second, true);
        queue.restart(List.of());
        assertThat(gpus(queue, add(queue, second))).isEmpty();

        switch (fate) {
            case "returns" -> queue.add(first, true);
            case "exits" -> queue.on(new QueueEvent.Contact(first.client(), Presence.GONE, ""));
            case "is suspended" -> queue.on(new QueueEvent.Contact(first.client(), Presence.SUSPENDED, ""));
            default -> now = now.plus(Duration.ofMinutes(2));
        }
        look(queue, NONE);

        assertThat(gpus(queue, fate.equals("returns") ? first : second)).hasSize(4);
    }
}
