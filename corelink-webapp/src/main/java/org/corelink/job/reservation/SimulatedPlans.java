package org.corelink.job.reservation;

import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.corelink.cluster.simulation.SimulatedNode;
import org.corelink.cluster.simulation.SimulatedNodes;
import org.corelink.gossip.NodeId;
import org.corelink.node.NodeState;
import org.corelink.node.reservation.Plan;
import org.corelink.node.reservation.PlanReading;
import org.corelink.node.reservation.ReservationAnswer;
import org.corelink.node.reservation.ReservationRequest;
import org.corelink.shared.Impure;

/** The reservations of simulated nodes that begin later, and the people who wait for their GPUs. Any thread. */
@Impure
public final class SimulatedPlans {
    /** Of so many nodes, one has GPUs that are reserved for the night. */
    private static final int EVERY = 16;

    private static final int FIRST = 4;
    private static final List<Integer> GPUS = List.of(6, 7);
    private static final List<Integer> ALL_GPUS =
            IntStream.range(0, SimulatedNode.GPUS).boxed().toList();
    private static final LocalTime EVENING = LocalTime.of(20, 0);
    private static final int NIGHT_HOURS = 12;

    private final SimulatedNodes nodes;
    private final Map<NodeId, PlanBook> books = new ConcurrentHashMap<>();

    private SimulatedPlans(SimulatedNodes nodes, Instant now) {
        this.nodes = nodes;
        nodes.numbers()
                .forEach((id, number) -> books.put(
                        id,
                        new PlanBook(
                                number % EVERY == FIRST ? List.of(night(now, ZoneId.systemDefault())) : List.of())));
    }

    /** The plans that these nodes publish from now on. */
    public static SimulatedPlans of(SimulatedNodes nodes, Instant now) {
        SimulatedPlans plans = new SimulatedPlans(nodes, now);
        nodes.publishWith(plans::addTo);
        return plans;
    }

    /** A reservation for the next night that has not begun. */
    static Plan night(Instant now, ZoneId zone) {
        ZonedDateTime today = now.atZone(zone).with(EVENING);
        ZonedDateTime start = today.toInstant().isAfter(now) ? today : today.plusDays(1);
        return new Plan(
                GPUS, "emma", start.toInstant(), start.plusHours(NIGHT_HOURS).toInstant(), "long training");
    }

    /** The answer of a simulated node; empty if the node is none. */
    public Optional<ReservationAnswer> apply(NodeId node, Booking booking) {
        return Optional.ofNullable(books.get(node)).map(plans -> {
            ReservationRequest request = booking.request();
            Instant start = booking.start();
            if (start != null) {
                return request.isEnd()
                        ? plans.cancel(request, start, false)
                        : plans.add(booking.plan(), ALL_GPUS, nodes.reservations(node));
            }
            return !request.isEnd() && plans.excludes(request, Instant.now())
                    ? ReservationAnswer.TAKEN
                    : nodes.apply(node, request).orElseThrow();
        });
    }

    /** The state of a simulated node with its plans. Those whose time has come begin. */
    private NodeState addTo(NodeId node, NodeState state) {
        PlanBook plans = books.get(node);
        var _ = plans.look(Instant.now(), request -> nodes.apply(node, request).orElseThrow());
        List<String> waiting = SimulatedNodes.queuedUsers(state);
        return plans.plans().isEmpty() && waiting.isEmpty()
                ? state
                : state.withHost(state.host().with(PlanReading.SECTION, new PlanReading(plans.plans(), waiting)));
    }
}
