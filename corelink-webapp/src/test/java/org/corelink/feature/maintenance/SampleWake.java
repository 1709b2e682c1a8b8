package org.corelink.feature.maintenance;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.corelink.ui.api.Route;

/** A node that is off, with all values, for tests of the API. */
public final class SampleWake {
    private static final OtherHost OFF = new OtherHost("3fa2", "ws4", "left", List.of("3cecef001122"));

    private static final Instant USED = Instant.parse("2026-11-23T09:00:00Z");
    private static final UseHistory HOST_USE =
            UseHistory.startingAt(USED).with(List.of(new HostUse(HostUse.Kind.JOB, "Slurm job 12")), USED);

    private SampleWake() {}

    public static Route route() {
        return Route.json(
                "/api/v1/wake",
                call -> call.answer(WakeJson.of(List.of("eth0"), true, Optional.of(USED), HOST_USE, List.of(OFF))));
    }
}
