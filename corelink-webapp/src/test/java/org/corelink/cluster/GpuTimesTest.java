package org.corelink.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.corelink.gossip.MemberState;
import org.corelink.node.JobTitle;
import org.corelink.node.NodeMetric;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.reservation.Plan;
import org.corelink.node.reservation.PlanReading;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.reservation.ReservationReading;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class GpuTimesTest {
    private static final Instant EVENING = Instant.parse("2026-12-21T18:00:00Z");
    private static final NodeView BUSY = Views.node("ws1", 90);
    private static final NodeView FREE =
            withGpu(gpu(0).with(GpuMetric.MEMORY_USED, 0).withFree(true));

    private static Gpu gpu(int percent) {
        return Views.node("ws1", percent).state().gpus().getFirst();
    }

    private static NodeView withGpu(Gpu gpu) {
        return Views.with(BUSY, List.of(gpu), null);
    }

    private static JobTitle job(long minutes, @Nullable Integer minutesLeft) {
        Duration left = minutesLeft == null ? null : Duration.ofMinutes(minutesLeft);
        return new JobTitle("train", "ws1/1", List.of(0), List.of(), false, Duration.ofMinutes(minutes), left);
    }

    private static NodeView running(NodeView node, JobTitle... jobs) {
        return Views.saying(node, node.state().withJobTitles(List.of(jobs)));
    }

    private static NodeView reserved(NodeView node, Reservation reservation) {
        return Views.saying(node, node.state().with(new ReservationReading(List.of(reservation), null, List.of())));
    }

    private static String text(NodeView node) {
        return GpuTimes.cell(Row.of(node).findFirst().orElseThrow()).text();
    }

    @Test
    void jobShowsItsRuntimeAndItsTimeLeft() {
        assertThat(text(running(BUSY, job(0, null)))).isEqualTo("running for < 1 min");
        assertThat(text(running(BUSY, job(12, 48)))).isEqualTo("running for 12 min, limit in 48 min");
        assertThat(text(running(BUSY, job(51 * 60 + 7, 120)))).isEqualTo("running for 2 d 3 h, limit in 2 h");
        assertThat(text(running(BUSY, job(70, 10 * 60 + 30))))
                .isEqualTo("running for 1 h 10 min, limit in 10 h 30 min");
    }

    @Test
    void sharedGpuOnlyHasATimeLeftIfEveryJobHasALimit() {
        assertThat(text(running(BUSY, job(5, 50), job(20, 10)))).isEqualTo("running for 20 min, limit in 50 min");
        assertThat(text(running(BUSY, job(5, 50), job(20, null)))).isEqualTo("running for 20 min");
    }

    @Test
    void idleTimeIsShownWhileTheGpuIsIdle() {
        assertThat(text(withGpu(gpu(0).with(GpuMetric.IDLE_SECONDS, 5 * 3_600))))
                .isEqualTo("idle for 5 h");
        assertThat(text(withGpu(gpu(90).with(GpuMetric.IDLE_SECONDS, 5 * 3_600))))
                .isEmpty();
    }

    @Test
    void unknownTimesAreLeftOut() {
        assertThat(text(BUSY)).isEmpty();
        assertThat(text(withGpu(gpu(0)))).as("idle on an earlier release").isEmpty();
        assertThat(text(Views.with(running(BUSY, job(12, 48)), MemberState.DOWN, "")))
                .isEmpty();
    }

    @Test
    void reservationsShowTheirEndOrTheirStart() {
        assertThat(text(reserved(FREE, new Reservation(List.of(0), "chen", EVENING, "", null, false))))
                .isEqualTo("reserved until 2026-12-21T18:00Z");
        assertThat(text(reserved(running(BUSY, job(3, null)), Reservation.ofSlurm(List.of(0), "ben", EVENING, "17"))))
                .isEqualTo("running for 3 min, allocated until 2026-12-21T18:00Z");
        List<Plan> plans = List.of(
                new Plan(List.of(0), "ben", EVENING.plusSeconds(7_200), EVENING.plusSeconds(9_000), ""),
                new Plan(List.of(0), "chen", EVENING, EVENING.plusSeconds(3_600), ""),
                new Plan(List.of(1), "anna", EVENING.minusSeconds(3_600), EVENING, ""));
        PlanReading reading = new PlanReading(plans, List.of());
        assertThat(text(Views.telling(FREE, FREE.state().host().with(PlanReading.SECTION, reading))))
                .isEqualTo("reserved for chen from 2026-12-21T18:00Z");
    }

    @Test
    void freeGpuIsNotPromisedWhileJobsWait() {
        assertThat(text(FREE)).isEmpty();
        assertThat(text(withQueue(FREE))).isEqualTo("a queued job may take it");
        assertThat(text(withQueue(BUSY))).isEmpty();
    }

    private static NodeView withQueue(NodeView node) {
        return Views.saying(
                node, node.state().with(node.state().host().system().with(Map.of(NodeMetric.WAITING, 3.0))));
    }

    @Test
    void jobKeepsItsRowWhenAReservationStartsUnderIt() {
        Reservation job = new Reservation(List.of(0), "ben", null, "train", null, true);
        Reservation booked = new Reservation(List.of(0), "anna", EVENING, "", null, false);
        NodeView node = running(FREE, job(3, null));
        Row row = Row.of(Views.saying(
                        node, node.state().with(new ReservationReading(List.of(job, booked), null, List.of()))))
                .findFirst()
                .orElseThrow();
        assertThat(List.of(Column.USER.cell(row), Column.RUN.cell(row), GpuTimes.cell(row)))
                .extracting(Cell::text)
                .containsExactly("ben ⚑ anna", "train (ws1/1)", "running for 3 min, reserved until 2026-12-21T18:00Z");
    }
}
