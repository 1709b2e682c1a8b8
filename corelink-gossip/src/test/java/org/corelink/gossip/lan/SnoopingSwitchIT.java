package org.corelink.gossip.lan;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import org.corelink.gossip.Mode;
import org.corelink.testing.Eventually;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** A switch that forwards multicast only to those that have answered its router's queries, and whose router dies. */
@ParameterizedClass
@EnumSource(names = {"OPEN", "SEALED"})
@Timeout(900)
@NeedsRoot
class SnoopingSwitchIT {
    private static final int NODES = 4;
    private static final Duration START = Eventually.PATIENCE;

    @Parameter
    private Mode mode;

    @AutoClose
    private Lan lan;

    @AutoClose
    private Cluster cluster;

    @Test
    void nodesStayInViewWithoutMulticastAndSayThatItIsSilent() throws IOException {
        lan = Lan.create();
        Segment segment = lan.addSegment(true);
        segment.startQuerier();
        cluster = Cluster.on(lan.addHosts(NODES, segment), mode);
        cluster.all().awaitExactly(NODES, START);

        try (Watch watch = cluster.all().watch()) {
            segment.stopQuerier();
            cluster.all()
                    .await("MULTICAST_SILENT", START, view -> view.conditions().contains("MULTICAST_SILENT"));
            assertThat(watch.losses()).isEmpty();

            segment.startQuerier();
            cluster.all().await("multicast", START, view -> !view.conditions().contains("MULTICAST_SILENT"));
            assertThat(watch.losses()).isEmpty();
        }
    }
}
