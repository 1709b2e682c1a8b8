package org.corelink.cluster.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.FreeGpu;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.reservation.ReservationAnswer;
import org.corelink.node.reservation.ReservationReading;
import org.corelink.node.reservation.ReservationRequest;
import org.corelink.node.reservation.Reservations;
import org.corelink.node.reservation.Reservations.Change;

/** The reservations of all simulated nodes. Not thread-safe. */
final class SimulatedReservations {
    /** Every so many nodes have a reservation from the start. */
    private static final int EVERY = 4;

    private static final int MOST_GPUS = 2;
    private static final List<String> PURPOSES = List.of("thesis run", "paper deadline", "evaluation", "");

    /** By the number of the node. */
    private final Map<Integer, Reservations> all = new HashMap<>();

    /** Reserves some free GPUs of some nodes. */
    void begin(int number, List<Gpu> gpus, Instant now) {
        List<Integer> free = gpus.stream()
                .filter(FreeGpu::isFree)
                .map(Gpu::index)
                .limit(MOST_GPUS)
                .toList();
        boolean isReserved = number % EVERY == 1 && !free.isEmpty();
        all.put(number, new Reservations(isReserved ? List.of(reservation(number, free, now)) : List.of()));
    }

    private static Reservation reservation(int number, List<Integer> gpus, Instant now) {
        String user = SimulatedJob.USERS.get(number % SimulatedJob.USERS.size());
        Instant end = now.plus(Duration.ofHours(2 + number % 12));
        return new Reservation(gpus, user, end, PURPOSES.get(number / EVERY % PURPOSES.size()), null, false);
    }

    ReservationAnswer apply(int number, ReservationRequest request, Instant now) {
        Set<Integer> present = IntStream.range(0, SimulatedNode.GPUS).boxed().collect(Collectors.toSet());
        Change change = all.get(number).apply(request, present, false, now);
        all.put(number, change.after());
        return change.answer();
    }

    List<Reservation> of(int number, Instant now) {
        return all.get(number).at(now).all();
    }

    /** The same state with the reservations of the node. */
    NodeState addTo(int number, NodeState state, Instant now) {
        ReservationReading reading = new ReservationReading(of(number, now), null, List.of());
        return state.with(reading.mark(state.gpus()), state.gpuProblem()).with(reading);
    }
}
