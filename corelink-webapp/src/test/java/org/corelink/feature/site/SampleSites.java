package org.corelink.feature.site;

import java.net.URI;
import java.util.List;
import org.corelink.cluster.ClusterTotals;
import org.corelink.feature.site.SiteStatus.Failure;
import org.corelink.ui.api.Route;

/** Two sites with all values, for tests of the API. */
public final class SampleSites {
    private static final SiteList SITES = new SiteList(
            true,
            List.of("line 3: the token must be at least 32 characters"),
            List.of(
                    new SiteStatus("", null, new ClusterTotals(3, 1, 2, 1, 16, 5, 4_200), 0, null),
                    new SiteStatus(
                            "berlin",
                            URI.create("https://gpu1.berlin.example:8443/"),
                            new ClusterTotals(24, 0, 23, 1, 192, 40, 51_300),
                            40,
                            new Failure(true, "gpu1.berlin.example:8443 didn't respond within 5 s"))));

    private SampleSites() {}

    public static Route route() {
        return Route.json("/api/v1/sites", call -> call.answer(SiteJson.of(SITES)));
    }
}
