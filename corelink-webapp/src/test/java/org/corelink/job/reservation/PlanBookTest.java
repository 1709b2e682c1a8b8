package org.corelink.job.reservation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.corelink.node.reservation.Plan;
import org.corelink.node.reservation.PlanReading;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.reservation.ReservationAnswer;
import org.corelink.node.reservation.ReservationRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PlanBookTest {
    private static final Instant NOW = Instant.parse("2026-12-22T14:00:00Z");
    private static final Instant NIGHT = Instant.parse("2026-12-22T20:00:00Z");
    private static final List<Integer> PRESENT = List.of(0, 1, 2);

    @TempDir
    private Path data;

    private static Plan plan(String user, Instant start, int hours, Integer... gpus) {
        return Plan.of(new ReservationRequest(List.of(gpus), user, 60 * hours, "night run"), start);
    }

    @Test
    void planHoldsAfterARestartAndBeginsInTime() {
        Plan plan = plan("anna", NIGHT, 12, 0, 1);
        assertThat(new PlanBook(data).add(plan, PRESENT, List.of())).isEqualTo(ReservationAnswer.DONE);
        PlanBook book = new PlanBook(data);
        assertThat(book.plans()).containsExactly(plan);
        List<ReservationRequest> asked = new ArrayList<>();
        assertThat(book.look(NIGHT.minusSeconds(1), _ -> ReservationAnswer.DONE))
                .isFalse();
        assertThat(book.look(NIGHT, request -> {
                    asked.add(request);
                    return ReservationAnswer.DONE;
                }))
                .isTrue();
        assertThat(asked).containsExactly(new ReservationRequest(List.of(0, 1), "anna", 720, "night run"));
        assertThat(new PlanBook(data).plans()).isEmpty();
    }

    @Test
    void runningProgramKeepsItsGpuUntilItEnds() {
        PlanBook book = new PlanBook(data);
        book.add(plan("anna", NIGHT, 12, 0), PRESENT, List.of());
        assertThat(book.look(NIGHT, _ -> ReservationAnswer.TAKEN)).isFalse();
        Instant end = NIGHT.plus(Duration.ofHours(2));
        List<Integer> minutes = new ArrayList<>();
        book.look(end, request -> {
            minutes.add(request.minutes());
            return ReservationAnswer.DONE;
        });
        assertThat(minutes).containsExactly(600);
    }

    @Test
    void timesOfDifferentPeopleDoNotOverlap() {
        PlanBook book = new PlanBook(data);
        Reservation day = new Reservation(List.of(1), "ben", NIGHT.plusSeconds(60), "", null, false);
        assertThat(book.add(plan("anna", NIGHT, 12, 0, 1), PRESENT, List.of(day)))
                .isEqualTo(ReservationAnswer.TAKEN);
        assertThat(book.add(plan("anna", NIGHT, 12, 0), PRESENT, List.of(day))).isEqualTo(ReservationAnswer.DONE);
        assertThat(book.add(plan("ben", NIGHT.plusSeconds(3_600), 1, 0), PRESENT, List.of()))
                .isEqualTo(ReservationAnswer.TAKEN);
        assertThat(book.add(plan("ben", NIGHT, 1, 7), PRESENT, List.of())).isEqualTo(ReservationAnswer.UNKNOWN_GPU);
        assertThat(book.excludes(new ReservationRequest(List.of(0), "ben", 360, ""), NOW))
                .isFalse();
        assertThat(book.excludes(new ReservationRequest(List.of(0), "ben", 361, ""), NOW))
                .isTrue();
        assertThat(book.excludes(new ReservationRequest(List.of(0), "anna", 361, ""), NOW))
                .isFalse();
    }

    @Test
    void ownerAndOperatorsCancelAPlan() {
        PlanBook book = new PlanBook(data);
        Plan plan = plan("anna", NIGHT, 12, 0);
        book.add(plan, PRESENT, List.of());
        ReservationRequest ben = TypedRequest.toEnd("ben", "0");
        assertThat(book.cancel(ben, NIGHT.plusSeconds(1), true)).isEqualTo(ReservationAnswer.NOTHING);
        assertThat(book.cancel(ben, NIGHT, false)).isEqualTo(ReservationAnswer.DENIED);
        assertThat(book.plans()).containsExactly(plan);
        assertThat(book.cancel(ben, NIGHT, true)).isEqualTo(ReservationAnswer.DONE);
        assertThat(book.plans()).isEmpty();
    }

    /** All plans of a node fit into its section, with the longest names and purposes. */
    @Test
    void allPlansArePublished() {
        PlanBook book = new PlanBook(data);
        for (int gpu = 0; gpu < PlanBook.MOST; gpu++) {
            ReservationRequest request = new ReservationRequest(List.of(gpu), "u".repeat(32), 60, "ü".repeat(40));
            assertThat(book.add(Plan.of(request, NIGHT), List.of(0, 1, 2, 3, 4, 5), List.of()))
                    .isEqualTo(ReservationAnswer.DONE);
        }
        PlanReading reading = new PlanReading(book.plans(), List.of("anna", "ben"));
        byte[] bytes = PlanReading.SECTION.writer().apply(reading);
        assertThat(bytes).hasSizeLessThan(1_024);
        assertThat(PlanReading.SECTION.reader().apply(bytes)).isEqualTo(reading);
    }

    @Test
    void firmPlanStaysFirmOverAChangeAndARestartButNotARelease() throws IOException {
        PlanBook book = new PlanBook(data);
        book.add(plan("anna", NIGHT, 12, 0).withFirm(true), PRESENT, List.of());
        book.add(plan("anna", NIGHT, 14, 0), PRESENT, List.of());
        book.add(plan("anna", NIGHT, 14, 1), PRESENT, List.of());
        assertThat(new PlanBook(data).plans())
                .containsExactly(plan("anna", NIGHT, 14, 0).withFirm(true), plan("anna", NIGHT, 14, 1));
        assertThat(Files.readAllLines(data.resolve(PlanBook.FILE)))
                .as("for earlier releases")
                .first()
                .isEqualTo("0\t1797969600\t1798020000\tanna\tnight run");

        book.cancel(TypedRequest.toEnd("anna", "0"), NIGHT, false);
        book.add(plan("anna", NIGHT, 14, 0), PRESENT, List.of());
        assertThat(new PlanBook(data).plans()).noneMatch(Plan::isFirm);
    }

    @Test
    void onlyANewNodeSaysThatItSupportsFirmPlans() {
        Plan plan = plan("anna", NIGHT, 12, 0);
        PlanReading reading =
                new PlanReading(List.of(plan, plan("ben", NIGHT, 1, 1).withFirm(true)), List.of());
        assertThat(PlanReading.SECTION
                        .reader()
                        .apply(PlanReading.SECTION.writer().apply(reading)))
                .isEqualTo(reading);
        PlanReading old = PlanReading.SECTION.reader().apply(plan.line().getBytes(StandardCharsets.UTF_8));
        assertThat(old.plans()).containsExactly(plan);
        assertThat(old.supportsFirm()).isFalse();
    }

    @Test
    void newEndKeepsTheNoteAndAJobIsNoObstacle() {
        PlanBook book = new PlanBook(data);
        book.add(plan("anna", NIGHT, 12, 0), PRESENT, List.of());
        Reservation job = Reservation.ofSlurm(List.of(0), "ben", NIGHT.plusSeconds(600), "17");
        Plan shorter = Plan.of(new ReservationRequest(List.of(0), "anna", 120, ""), NIGHT);
        assertThat(book.add(shorter, PRESENT, List.of(job))).isEqualTo(ReservationAnswer.DONE);
        assertThat(book.plans()).containsExactly(plan("anna", NIGHT, 2, 0));
    }
}
