package org.corelink.feature.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.corelink.cluster.Cell;
import org.corelink.cluster.ClusterTotals;
import org.junit.jupiter.api.Test;

class SitesPageTest {
    private static String power(int gpus, int watts) {
        SiteStatus site = new SiteStatus("", null, new ClusterTotals(1, 0, 1, 0, gpus, 0, watts), 0, null);
        return new SitesPage(new SiteList(true, List.of(), List.of(site)), "sites")
                .getLines()
                .getFirst()
                .power();
    }

    @Test
    void powerIsUnknownIfNoGpuReportsIt() {
        assertThat(power(8, 0)).isEqualTo(Cell.UNKNOWN.text());
        assertThat(power(8, 420)).isEqualTo("420 W");
        assertThat(power(0, 0)).isEqualTo("0 W");
    }
}
