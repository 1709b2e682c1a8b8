package org.corelink.node.reservation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The reservations of a node, and the rules by which they change. Only jobs can share a GPU. Immutable.
 *
 * @param all in the order in which they were made
 */
public record Reservations(List<Reservation> all) {
    public Reservations {
        all = List.copyOf(all);
    }

    /**
     * What a request does.
     *
     * @param answer to the user
     * @param after the reservations afterwards; the same as before unless the answer is {@link ReservationAnswer#DONE}
     */
    public record Change(ReservationAnswer answer, Reservations after) {}

    /** Those that hold at that time. */
    public Reservations at(Instant now) {
        return new Reservations(all.stream().filter(each -> each.isCurrent(now)).toList());
    }

    /**
     * Applies a request, whole or not at all.
     *
     * @param present indexes of the node's GPUs
     * @param isOperator whether the user may end the reservations of others
     */
    public Change apply(ReservationRequest request, Set<Integer> present, boolean isOperator, Instant now) {
        Reservations current = at(now);
        return request.isEnd() ? current.end(request, isOperator) : current.reserve(request, present, now);
    }

    /** Those of a GPU, by its index. */
    public List<Reservation> on(int gpu) {
        return all.stream().filter(each -> each.gpus().contains(gpu)).toList();
    }

    private Change refused(ReservationAnswer answer) {
        return new Change(answer, this);
    }

    private List<Reservation> of(ReservationRequest request) {
        return all.stream().filter(each -> each.hasAny(request.gpus())).toList();
    }

    private Change end(ReservationRequest request, boolean isOperator) {
        List<Reservation> found = of(request);
        if (found.isEmpty()) {
            return refused(ReservationAnswer.NOTHING);
        }
        boolean isAllowed = found.stream()
                .allMatch(each -> !each.job() && (isOperator || each.user().equals(request.user())));
        return isAllowed
                ? new Change(ReservationAnswer.DONE, new Reservations(without(request.gpus())))
                : refused(ReservationAnswer.DENIED);
    }

    /** The other GPUs of a reservation stay reserved. */
    private List<Reservation> without(List<Integer> gpus) {
        return all.stream().flatMap(each -> each.without(gpus).stream()).toList();
    }

    /** A user can reserve the same GPUs again: they leave the older reservation, so that it ends later or earlier. */
    private Change reserve(ReservationRequest request, Set<Integer> present, Instant now) {
        if (!present.containsAll(request.gpus())) {
            return refused(ReservationAnswer.UNKNOWN_GPU);
        }
        List<Reservation> found = of(request);
        if (found.stream().anyMatch(each -> each.job() || !each.user().equals(request.user()))) {
            return refused(ReservationAnswer.TAKEN);
        }
        String purpose = request.purpose().isEmpty() && !found.isEmpty()
                ? found.getFirst().purpose()
                : request.purpose();
        List<Reservation> next = new ArrayList<>(without(request.gpus()));
        next.add(new Reservation(
                request.gpus(), request.user(), now.plus(Duration.ofMinutes(request.minutes())), purpose, null, false));
        return next.stream().filter(each -> !each.job()).count() > Reservation.MOST
                ? refused(ReservationAnswer.TOO_MANY)
                : new Change(ReservationAnswer.DONE, new Reservations(next));
    }
}
