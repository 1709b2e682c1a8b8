package org.corelink.job.reservation;

import java.time.Instant;
import java.util.Objects;
import org.corelink.node.reservation.Plan;
import org.corelink.node.reservation.ReservationRequest;
import org.jspecify.annotations.Nullable;

/**
 * A request with its start.
 *
 * @param start null for now. A request to end a reservation has the start of the planned one
 * @param isFirm see {@link Plan#isFirm}. It needs a start, because a reservation that has started keeps all other users' jobs off anyway
 */
public record Booking(ReservationRequest request, @Nullable Instant start, boolean isFirm) {
    public Booking(ReservationRequest request, @Nullable Instant start) {
        this(request, start, false);
    }

    static Booking now(ReservationRequest request) {
        return new Booking(request, null);
    }

    Booking withFirm(boolean firm) {
        return new Booking(request, start, firm && start != null);
    }

    /** Only for one with a start. */
    Plan plan() {
        return Plan.of(request, Objects.requireNonNull(start)).withFirm(isFirm);
    }
}
