package org.corelink.node.reservation;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.corelink.gossip.NodeId;
import org.corelink.node.gpu.Availability;
import org.corelink.node.gpu.FreeGpu;
import org.corelink.node.gpu.Gpu;
import org.jspecify.annotations.Nullable;

/**
 * What a node publishes about reservations. Only the sealed format has it, because it names users.
 *
 * @param reservations of its GPUs
 * @param question that one of its users has for another node; null for none
 * @param replies to questions of other nodes
 */
public record ReservationReading(
        List<Reservation> reservations, @Nullable Question question, List<Reply> replies) {
    public static final ReservationReading NONE = new ReservationReading(List.of(), null, List.of());

    public static final int MOST_REPLIES = 8;

    public ReservationReading {
        reservations = List.copyOf(reservations);
        replies = List.copyOf(replies);
    }

    /**
     * A request to another node.
     *
     * @param node that is asked
     * @param number distinguishes it from the node's other questions
     */
    public record Question(NodeId node, int number, ReservationRequest request) {}

    /**
     * The answer to a question.
     *
     * @param node that has asked
     * @param number of its question
     */
    public record Reply(NodeId node, int number, ReservationAnswer answer) {}

    /** The reservations of the GPU with that index. Jobs and pods can share a GPU; a known one comes before an unidentified one. */
    public List<Reservation> on(int gpu) {
        return reservations.isEmpty()
                ? List.of()
                : new Reservations(reservations)
                        .on(gpu).stream()
                                .sorted(Comparator.comparing(Reservation::isUnidentified))
                                .toList();
    }

    /** The first reservation of the GPU with that index; empty for none. */
    public Optional<Reservation> of(int gpu) {
        return on(gpu).stream().findFirst();
    }

    /** The availability of a GPU of this node, with its reservations. */
    public Availability availability(Gpu gpu) {
        Availability reserved = Availability.FREE;
        for (Reservation each : reservations) {
            reserved = each.gpus().contains(gpu.index()) ? reserved.with(each.reason()) : reserved;
        }
        return FreeGpu.availability(gpu, reserved);
    }

    /** The same GPUs, reported with their reservations, because not all nodes receive the reservations themselves. */
    public List<Gpu> mark(List<Gpu> gpus) {
        return reservations.isEmpty()
                ? gpus
                : gpus.stream().map(gpu -> gpu.with(availability(gpu))).toList();
    }

    /**
     * The same by the clock of this node, so that the remaining time is right. The delay of a heartbeat does not count.
     *
     * @param sent by the clock of the other node
     * @param received by the clock of this node
     */
    public ReservationReading byClock(Instant sent, Instant received) {
        Duration ahead =
                Duration.ofMinutes(Math.round(Duration.between(sent, received).toSeconds() / 60.0));
        return ahead.isZero() || reservations.isEmpty()
                ? this
                : new ReservationReading(
                        reservations.stream().map(each -> each.ahead(ahead)).toList(), question, replies);
    }

    /** The same with at most so many reservations, and purposes of at most so many characters. */
    public ReservationReading cut(int most, int length) {
        return reservations.isEmpty()
                ? this
                : new ReservationReading(
                        reservations.stream()
                                .limit(most)
                                .map(each -> each.cut(length))
                                .toList(),
                        question,
                        replies);
    }
}
