package org.corelink.job.reservation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.cluster.search.Query;
import org.corelink.cluster.search.SearchContext;
import org.corelink.node.JobTitle;
import org.corelink.node.gpu.Availability;
import org.corelink.node.gpu.Availability.Reason;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.reservation.ReservationReading;
import org.corelink.node.reservation.ReservationRequest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GpuPickerTest {
    private static final Instant NOW = Instant.parse("2026-12-21T13:00:00Z");
    private static final Instant TOMORROW = NOW.plus(Duration.ofDays(1));

    /** GPU 0 has a job without a limit, 1 one that ends today, 2 is reserved for two days, 3 is faulty, and 4 is free. */
    private static NodeView node() {
        NodeView busy = Views.node("ws1", 90, 90, 0, 0, 0);
        List<Gpu> gpus = new ArrayList<>(busy.state().gpus());
        gpus.set(2, gpus.get(2).withFree(true));
        gpus.set(3, gpus.get(3).with(Availability.of(Reason.FAULT)));
        gpus.set(4, gpus.get(4).withFree(true));
        Reservation reserved = new Reservation(List.of(2), "ben", NOW.plus(Duration.ofDays(2)), "", null, false);
        JobTitle limited = new JobTitle("a", "", List.of(1), List.of(), false, Duration.ZERO, Duration.ofHours(2));
        return Views.saying(
                busy,
                busy.state()
                        .with(gpus, null)
                        .with(new ReservationReading(List.of(reserved), null, List.of()))
                        .withJobTitles(List.of(limited)));
    }

    private static GpuPicker picker(@Nullable Instant start) {
        Booking booking = new Booking(new ReservationRequest(List.of(0), "anna", 480, ""), start);
        return new GpuPicker(booking, Query.ALL, NOW, new SearchContext(1, "anna"));
    }

    @Test
    void laterStartTakesBusyGpusLastAndNoReservedOrFaultyOne() {
        assertThat(picker(TOMORROW).available(node())).extracting(Gpu::index).containsExactly(4, 1, 0);
        assertThat(picker(TOMORROW).pick(node(), 2)).extracting(Gpu::index).containsExactlyInAnyOrder(1, 4);
    }

    @ParameterizedTest
    @CsvSource({"1, 4320, false", "1, 122, false", "1, 121, true", "0, 4320, true"})
    void warningIsOnlyAboutJobsThatMayStillRunAtTheStart(int gpu, int inMinutes, boolean warns) {
        Reservation job = new Reservation(List.of(gpu), "ben", null, "a", null, true);
        NodeView node =
                Views.saying(node(), node().state().with(new ReservationReading(List.of(job), null, List.of())));
        Booking booking = new Booking(
                new ReservationRequest(List.of(gpu), "anna", 60, ""), NOW.plus(Duration.ofMinutes(inMinutes)));
        assertThat(ReservationMessages.warnings(node, booking, NOW).contains("Still in use by"))
                .isEqualTo(warns);
    }

    @Test
    void startNowOnlyTakesFreeGpus() {
        assertThat(picker(null).available(node())).extracting(Gpu::index).containsExactly(4);
    }

    @Test
    void nodeWhoseGpusWillBeFreeGoesBeforeTheBusyOwnNode() {
        NodeView own = Views.self(Views.node("ws2", 90, 90, 90));
        assertThat(picker(TOMORROW).candidates(List.of(own, node()), 2))
                .extracting(NodeView::name)
                .containsExactly("ws1", "ws2");
        assertThat(picker(TOMORROW).candidates(List.of(node(), own), 3))
                .extracting(NodeView::name)
                .containsExactly("ws2", "ws1");
    }
}
