package org.corelink.gossip.lan;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.corelink.gossip.Mode;
import org.corelink.testing.Eventually;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Nodes whose network interfaces go, come, change their address, or are several. */
@ParameterizedClass
@EnumSource(names = {"OPEN", "SEALED"})
@Timeout(900)
@Execution(ExecutionMode.CONCURRENT)
@NeedsRoot
class ChangingNetworkIT {
    private static final Duration START = Eventually.PATIENCE;

    @Parameter
    private Mode mode;

    private Lan lan;
    private Cluster cluster;

    @AfterEach
    void removeAll() throws IOException {
        try (Lan _ = lan;
                Cluster _ = cluster) {
            return;
        }
    }

    private void start(int hosts) throws IOException {
        lan = Lan.of(hosts);
        cluster = Cluster.on(lan.hosts(), mode);
        cluster.all().awaitExactly(hosts, START);
    }

    @Test
    void nodeFindsItsWayBackAfterItsInterfaceWasDown() throws IOException {
        start(3);
        LanNode node = cluster.node(3);

        node.host().interfacesDown();
        cluster.allBut(node)
                .await("loss of n3", START, view -> !view.get("n3").state().isAlive());
        node.host().interfacesUp();

        cluster.all().awaitExactly(3, START);
    }

    @Test
    void nodeIsNewEverywhereAfterItsAddressChanged() throws IOException {
        start(3);
        LanNode node = cluster.node(3);

        node.host().changeAddress("10.77.9.9");
        double changeSeconds = System.currentTimeMillis() / 1e3;

        cluster.allBut(node).awaitNews("n3", changeSeconds, START);
        cluster.all().awaitExactly(3, START);
    }

    @Test
    void changeOfTheAddressRaisesNoAlarm() throws IOException {
        start(3);
        cluster.all().awaitHeartbeatsAfter(Duration.ofSeconds(5));

        try (Watch watch = cluster.all().watch()) {
            for (String address : List.of("10.77.9.9", "10.77.9.10", "10.77.9.11")) {
                cluster.node(3).host().changeAddress(address);
                cluster.all().awaitHeartbeatsAfter(Duration.ofSeconds(5));
            }

            assertThat(watch.losses()).isEmpty();
            assertThat(watch.changes()).noneMatch(change -> change.state() == State.SUSPECT);
        }
    }

    @Test
    void unpluggedNodeOfTwoDoesNotReportTheOtherAsDown() throws IOException {
        start(2);
        cluster.all().awaitHeartbeatsAfter(Duration.ZERO);
        LanNode unplugged = cluster.node(1);

        try (Watch watch = Observers.of(unplugged).watch()) {
            unplugged.host().unplug();
            cluster.allBut(unplugged).awaitState("n1", State.DOWN, START);
            Observers.of(unplugged)
                    .await("NO_INTERFACE", START, view -> view.conditions().contains("NO_INTERFACE"));
            Observers.of(unplugged).awaitState("n2", State.STALE, START);

            assertThat(watch.statesOf("n2")).doesNotContain(State.SUSPECT, State.DOWN);
        }
    }

    @Test
    void nodeThatStartsBeforeItsNetworkFindsTheOthersOnceItIsThere() throws IOException {
        lan = Lan.of(3);
        cluster = Cluster.on(lan.hosts().subList(0, 2), mode);
        Host late = lan.hosts().getLast();
        late.interfacesDown();
        LanNode early = cluster.add(late);
        Observers.of(early).awaitExactly(1, START);

        late.interfacesUp();

        cluster.all().awaitExactly(3, START);
    }

    @Test
    void nodeOnTwoLansSeesBothAndOutlivesTheLossOfOne() throws IOException {
        lan = Lan.create();
        Segment left = lan.addSegment(false);
        Segment right = lan.addSegment(false);
        List<Host> both = lan.addHosts(2, left, right);
        lan.addHosts(1, left);
        lan.addHosts(1, right);
        cluster = Cluster.on(lan.hosts(), mode);
        Observers onBoth = Observers.of(cluster.node(1), cluster.node(2));
        onBoth.awaitExactly(4, START);
        Observers.of(cluster.node(3), cluster.node(4)).awaitExactly(3, START);

        try (Watch watch = Observers.of(cluster.node(2)).watch()) {
            both.getFirst().unplug(0);
            Observers.of(cluster.node(3))
                    .await("loss of n1", START, view -> !view.get("n1").state().isAlive());

            assertThat(watch.losses()).isEmpty();
        }
    }
}
