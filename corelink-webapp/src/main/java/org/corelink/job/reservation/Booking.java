package org.corelink.job.reservation;

import java.time.Instant;
import org.corelink.node.reservation.ReservationRequest;
import org.jspecify.annotations.Nullable;

/**
 * A request with its start.
 *
 * @param start null for now. A request to end a reservation has the start of the planned one
 */
public record Booking(ReservationRequest request, @Nullable Instant start) {
    static Booking now(ReservationRequest request) {
        return new Booking(request, null);
    }
}
