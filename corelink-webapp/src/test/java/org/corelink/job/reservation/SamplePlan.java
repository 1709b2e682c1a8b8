package org.corelink.job.reservation;

import java.time.Instant;
import java.util.List;
import org.corelink.node.HostReading;
import org.corelink.node.reservation.Plan;
import org.corelink.node.reservation.PlanReading;

/** A planned reservation, for tests of the API. */
public final class SamplePlan {
    private static final Plan NIGHT = new Plan(
            List.of(1),
            "anna",
            Instant.parse("2026-11-23T20:00:00Z"),
            Instant.parse("2026-11-24T08:00:00Z"),
            "night run");

    private SamplePlan() {}

    public static HostReading addTo(HostReading host) {
        return host.with(PlanReading.SECTION, new PlanReading(List.of(NIGHT), List.of()));
    }
}
