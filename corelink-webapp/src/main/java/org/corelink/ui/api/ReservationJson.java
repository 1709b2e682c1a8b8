package org.corelink.ui.api;

import org.corelink.node.reservation.Reservation;
import org.corelink.shared.EnumWords;
import org.corelink.shared.JsonFields;

/** A reservation as JSON. */
public final class ReservationJson {
    private ReservationJson() {}

    /** All but the GPUs. */
    public static void write(JsonFields json, Reservation reservation) {
        json.text("user", reservation.user())
                .text("until", reservation.end())
                .text("purpose", reservation.purpose())
                .text("unusedSince", reservation.unusedSince())
                .flag("slurm", reservation.isOfSlurm())
                .text("scheduler", reservation.job() ? EnumWords.of(reservation.scheduler()) : null)
                .text("jobId", reservation.jobId());
    }
}
