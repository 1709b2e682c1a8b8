package org.corelink.job.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.corelink.job.QueueOrder;
import org.corelink.job.reservation.TypedRequest;
import org.corelink.node.gpu.Availability;
import org.corelink.node.gpu.Availability.Reason;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.reservation.ReservationAnswer;
import org.corelink.node.reservation.ReservationRequest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReservationBookTest {
    @TempDir
    Path data;

    private Instant now = Instant.parse("2026-12-20T12:00:00Z");
    private List<Reservation> jobs = List.of();

    private ReservationBook open() {
        return new ReservationBook(data, () -> new Moment(now, Duration.between(Instant.EPOCH, now)), () -> jobs);
    }

    private ReservationBook openWithAReservation() {
        ReservationBook book = open();
        book.onGpus(List.of(gpu(0, null), gpu(1, null)), Duration.ZERO);
        assertThat(book.apply(new ReservationRequest(List.of(0), "anna", 300, "thesis run"), false))
                .isEqualTo(ReservationAnswer.DONE);
        return book;
    }

    private static Gpu gpu(int index, @Nullable String user) {
        List<GpuProcess> processes = user == null
                ? List.of()
                : List.of(new GpuProcess(
                        7, GpuProcess.Type.COMPUTE, 512, GpuProcess.Owner.ofProgram(user, "train.py", 1L)));
        return new Gpu(
                GpuInventory.of(index, "H200", PcieLink.UNKNOWN),
                new GpuReading(Map.of(GpuMetric.MEMORY_USED, 0, GpuMetric.MEMORY_TOTAL, 143_000), null, processes),
                GpuCondition.WORKING);
    }

    private void pass(Duration time) {
        now = now.plus(time);
    }

    @Test
    void killedConsoleKeepsReservations() throws IOException {
        ReservationBook killed = openWithAReservation();
        Files.writeString(data.resolve(ReservationBook.FILE), "damaged\n", StandardOpenOption.APPEND);
        assertThat(open().current()).isEqualTo(killed.current()).hasSize(1);
    }

    @Test
    void reservationEndsByItself() {
        ReservationBook book = openWithAReservation();
        pass(Duration.ofMinutes(299));
        assertThat(book.current()).hasSize(1);
        pass(Duration.ofMinutes(1));
        assertThat(book.look()).isTrue();
        assertThat(book.current()).isEmpty();
        assertThat(open().current()).isEmpty();
    }

    /** Another system on the same host has left its local time, until the time service corrects it. */
    @Test
    void clockThatIsAheadAfterAStartEndsNoReservation() {
        ReservationBook before = openWithAReservation();
        pass(Duration.ofHours(6));
        ReservationBook book = open();
        assertThat(book.current()).isEmpty();
        pass(Duration.ofHours(-6));
        book.look();
        assertThat(book.current()).isEqualTo(before.current()).hasSize(1);
    }

    @Test
    void aProgramGetsNoGpuOfANewJob() {
        ReservationBook book = open();
        book.onGpus(List.of(gpu(0, null), gpu(1, null)), Duration.ZERO);
        GpuRequest request = requestForOneGpu();
        assertThat(gpus(book, request)).containsExactly(0);
        jobs = List.of(job(0));
        assertThat(gpus(book, request)).containsExactly(1);
        jobs = List.of(job(0), job(1));
        assertThat(gpus(book, request)).isEmpty();
    }

    /** An admin has raised the time limit, which the job's environment does not show. */
    @Test
    void jobThatOutlivesItsEndKeepsItsGpus() {
        jobs = List.of(job(0).withEnd(now.plusSeconds(60)));
        ReservationBook book = open();
        book.onGpus(List.of(gpu(0, null)), Duration.ZERO);
        pass(Duration.ofSeconds(70));
        book.look();
        assertThat(book.current()).containsExactly(job(0));
        assertThat(book.apply(new ReservationRequest(List.of(0), "anna", 60, ""), false))
                .isEqualTo(ReservationAnswer.TAKEN);
    }

    @Test
    void ownReservationDoesNotMakeADoubtfulGpuFree() {
        ReservationBook book = openWithAReservation();
        book.onGpus(List.of(gpu(0, null).with(Availability.of(Reason.RESERVED, Reason.NO_DATA))), Duration.ZERO);
        GpuRequest request = requestForOneGpu();
        assertThat(gpus(book, request)).isEmpty();
        book.onGpus(List.of(gpu(0, null).with(Availability.of(Reason.RESERVED, Reason.RECENT_USE))), Duration.ZERO);
        book.look();
        assertThat(gpus(book, request)).containsExactly(0);
    }

    /** On a busy node, a reading that began just before the end arrives late first, and then at once with the next state. */
    @Test
    void aReadingThatArrivesAgainDoesNotBecomeOlder() {
        ReservationBook book = open();
        book.onGpus(List.of(gpu(0, null)), Duration.ofMillis(100));
        Duration read = book.sample(now, true).read();
        pass(Duration.ofMillis(500));
        book.onGpus(List.of(gpu(0, null)), Duration.ofMillis(1_100));
        assertThat(book.sample(now, true).read()).isEqualTo(read);
    }

    private static GpuRequest requestForOneGpu() {
        RunningProcess process =
                RunningProcess.find(ProcessHandle.current().pid()).orElseThrow();
        return new GpuRequest(
                QueueClient.command(process), "anna", "train.py", 1, _ -> true, null, Duration.ZERO, null);
    }

    private static Reservation job(int gpu) {
        return new Reservation(List.of(gpu), "ben", null, "job " + gpu, null, true);
    }

    private List<Integer> gpus(ReservationBook book, GpuRequest request) {
        TestQueue queue = new TestQueue(QueueOrder.FAIR, () -> new Moment(now, Duration.ZERO));
        queue.on(book.sample(now, true));
        queue.add(request, true);
        return queue.gpus(request);
    }

    @Test
    void reservationWithoutAProcessOfItsOwnerIsUnusedAfterTwoHours() {
        ReservationBook book = openWithAReservation();
        Instant begin = now;
        pass(Duration.ofMinutes(30));
        book.onGpus(List.of(gpu(0, "ben"), gpu(1, "anna")), Duration.ZERO);
        book.look();
        pass(Duration.ofMinutes(90));
        assertThat(book.look()).isTrue();
        assertThat(book.current().getFirst().unusedSince()).isEqualTo(begin);
        assertThat(open().current()).as("after a restart").isEqualTo(book.current());
        book.onGpus(List.of(gpu(0, "anna")), Duration.ZERO);
        book.look();
        assertThat(book.current().getFirst().unusedSince()).isNull();
    }

    /** It may be a container of the owner, or of somebody else with such a name. */
    @Test
    void containerOfAnUnknownPersonUsesTheReservation() {
        ReservationBook book = openWithAReservation();
        for (int hour = 0; hour < 3; hour++) {
            pass(Duration.ofHours(1));
            book.onGpus(List.of(gpu(0, "container:ben")), Duration.ZERO);
            book.look();
        }
        assertThat(book.current().getFirst().unusedSince()).isNull();
    }

    @Test
    void allocationBySlurmHidesTheReservationOfTheSameGpu() {
        ReservationBook book = openWithAReservation();
        Reservation job = Reservation.ofSlurm(List.of(0), "ben", null, "4711");
        jobs = List.of(job);
        assertThat(book.look()).isTrue();
        assertThat(book.current()).containsExactly(job);
        jobs = List.of();
        book.look();
        assertThat(book.current()).extracting(Reservation::user).containsExactly("anna");
    }

    @Test
    void reservationThatCannotBeStoredIsNotMade() throws IOException {
        ReservationBook book = open();
        book.onGpus(List.of(gpu(0, null)), Duration.ZERO);
        Files.createDirectories(data.resolve(ReservationBook.FILE + "/in-the-way"));
        assertThat(book.apply(new ReservationRequest(List.of(0), "anna", 60, ""), false))
                .isEqualTo(ReservationAnswer.FAILED);
        assertThat(book.current()).isEmpty();
    }

    @Test
    void aGpuThatRemainsReservedIsStillUnused() {
        ReservationBook book = openWithAReservation();
        book.apply(new ReservationRequest(List.of(0, 1), "anna", 300, ""), false);
        pass(Duration.ofHours(3));
        book.look();
        assertThat(book.apply(TypedRequest.toEnd("anna", "0"), false)).isEqualTo(ReservationAnswer.DONE);
        assertThat(book.current()).singleElement().satisfies(rest -> {
            assertThat(rest.gpus()).containsExactly(1);
            assertThat(rest.unusedSince()).isEqualTo(now.minus(Duration.ofHours(3)));
        });
    }

    @Test
    void plannedReservationBeginsUnderAJobAndKeepsTheNextOneOut() {
        ReservationBook book = open();
        book.onGpus(List.of(gpu(0, null)), Duration.ZERO);
        RunningProcess process = new RunningProcess(7, 1_000, 1);
        List<Lease> leases = new ArrayList<>(List.of(new Lease(process, "7.1", List.of(), null, job(0))));
        book.useQueue(() -> leases, () -> {});
        ReservationRequest request = new ReservationRequest(List.of(0), "chen", 60, "");
        assertThat(book.apply(request, false)).isEqualTo(ReservationAnswer.TAKEN);
        assertThat(book.begin(request)).isEqualTo(ReservationAnswer.DONE);
        assertThat(book.current()).extracting(Reservation::user).containsExactly("ben", "chen");
        leases.clear();
        assertThat(gpus(book, requestForOneGpu())).as("anna's queued job").isEmpty();
        assertThat(book.apply(TypedRequest.toEnd("chen", "0"), false)).isEqualTo(ReservationAnswer.DONE);
        assertThat(gpus(book, requestForOneGpu())).containsExactly(0);
    }

    @Test
    void plannedReservationWaitsForSlurm() {
        jobs = List.of(Reservation.ofSlurm(List.of(0), "ben", null, "4711"));
        ReservationBook book = open();
        book.onGpus(List.of(gpu(0, null)), Duration.ZERO);
        assertThat(book.begin(new ReservationRequest(List.of(0), "chen", 60, "")))
                .isEqualTo(ReservationAnswer.TAKEN);
    }
}
