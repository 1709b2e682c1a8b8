package org.corelink.feature.drift;

import java.util.List;
import org.corelink.gossip.NodeId;
import org.corelink.ui.api.Route;

/** A difference with all values, for tests of the API. */
public final class SampleDifferences {
    private static final Difference NARROW =
            new Difference(Trait.PCIE, new NodeId("3fa2"), "ws7", List.of(2), "4.0 x 4", "4.0 x 16", 11, true);

    private SampleDifferences() {}

    public static Route route() {
        return Route.json("/api/v1/differences", call -> call.answer(DifferenceJson.of(List.of(NARROW))));
    }
}
