package org.corelink.job.reservation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.corelink.gossip.NodeId;
import org.corelink.node.reservation.PlanReading;
import org.corelink.node.reservation.ReservationAnswer;
import org.corelink.node.reservation.ReservationReading;
import org.corelink.node.reservation.ReservationRequest;
import org.junit.jupiter.api.Test;

class ReservationExchangeTest {
    private static final NodeId ASKED = new NodeId("ws7");
    private static final Booking REQUEST = Booking.now(new ReservationRequest(List.of(3), "anna", 60, ""));

    private final List<ReservationExchange> all = new ArrayList<>();
    private final List<NodeId> ids = new ArrayList<>();

    /** Every node receives what a node publishes. */
    private ReservationExchange join(NodeId id, ReservationAnswer... answers) {
        AtomicInteger asked = new AtomicInteger();
        ReservationExchange[] self = new ReservationExchange[1];
        self[0] = new ReservationExchange(id, (_, _) -> answers[asked.getAndIncrement()], () -> {
            ReservationReading said = self[0].reading(List.of());
            PlanReading planned = self[0].plans(List.of(), List.of());
            for (ReservationExchange other : List.copyOf(all)) {
                if (other != self[0]) {
                    other.onReading(id, said, planned);
                }
            }
        });
        all.add(self[0]);
        ids.add(id);
        return self[0];
    }

    @Test
    void eachQuestionIsAnsweredOnce() throws Exception {
        join(ASKED, ReservationAnswer.DONE, ReservationAnswer.TAKEN);
        ReservationExchange first = join(new NodeId("ws1"));
        ReservationExchange second = join(new NodeId("ws2"));
        List<Optional<ReservationAnswer>> answers = new ArrayList<>();
        try (ExecutorService people = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Optional<ReservationAnswer>>> waiting = List.of(
                    people.submit(() -> first.ask(ASKED, REQUEST)), people.submit(() -> second.ask(ASKED, REQUEST)));
            for (Future<Optional<ReservationAnswer>> one : waiting) {
                answers.add(one.get());
            }
        }
        assertThat(answers)
                .containsExactlyInAnyOrder(Optional.of(ReservationAnswer.DONE), Optional.of(ReservationAnswer.TAKEN));
    }

    @Test
    void questionOfALaterReservationIsInvisibleToOlderNodes() throws Exception {
        Instant start = Instant.parse("2026-12-22T20:00:00Z");
        List<Booking> asked = new ArrayList<>();
        ReservationExchange[] node = new ReservationExchange[2];
        node[0] = new ReservationExchange(
                ASKED,
                (_, booking) -> {
                    asked.add(booking);
                    return ReservationAnswer.DONE;
                },
                () -> node[1].onReading(ASKED, node[0].reading(List.of()), PlanReading.NONE));
        NodeId self = new NodeId("ws1");
        node[1] = new ReservationExchange(self, (_, _) -> ReservationAnswer.FAILED, () -> {
            assertThat(node[1].reading(List.of()).question()).isNull();
            byte[] sent = PlanReading.SECTION.writer().apply(node[1].plans(List.of(), List.of()));
            node[0].onReading(
                    self, ReservationReading.NONE, PlanReading.SECTION.reader().apply(sent));
        });
        Booking booking = new Booking(REQUEST.request(), start, true);
        assertThat(node[1].ask(ASKED, booking)).contains(ReservationAnswer.DONE);
        assertThat(asked).containsExactly(booking);
    }

    @Test
    void nothingIsPublishedWithoutAQuestion() {
        ReservationExchange quiet = join(ASKED);
        assertThat(quiet.reading(List.of())).isEqualTo(ReservationReading.NONE);
    }
}
