package org.corelink.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.NodeId;
import org.corelink.node.HostReading;
import org.corelink.node.NodeMetric;
import org.corelink.node.NodeState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeAccessTest {
    private static final NodeState STATE = Views.node("ws2").state();

    private static NodeView node(MemberState membership, boolean unverified, NodeState state) {
        return new NodeView(
                new NodeId("00c0ffee"), "ws2", false, membership, "", false, unverified, "10.1.0.2", 0, state);
    }

    @Test
    void reasonFollowsEncryptionAndWhatTheNodePublishes() {
        NodeView open = node(MemberState.ONLINE, false, STATE);
        assertThat(NodeAccess.of(open)).isEqualTo(NodeAccess.UNENCRYPTED);
        assertThat(NodeAccess.of(node(MemberState.ONLINE, true, STATE))).isEqualTo(NodeAccess.NOT_JOINED);
        assertThat(NodeAccess.of(open.withEncrypted(true))).isEqualTo(NodeAccess.NOT_SHARED);
        assertThat(NodeAccess.of(node(MemberState.ONLINE, false, STATE.withUsage(List.of()))
                        .withEncrypted(true)))
                .isEqualTo(NodeAccess.FULL);
    }

    @Test
    void ownPageUsesThePublishedPortOrElseOurs() {
        NodeState published = STATE.with(STATE.host().system().with(Map.of(NodeMetric.HTTPS_PORT, 443.0)));
        assertThat(NodeAccess.ownPage(
                        node(MemberState.ONLINE, false, published), new NodeAccess.Visit("localhost", 8_443, "ws1")))
                .contains("https://10.1.0.2/machine.xhtml?id=00c0ffee");
        assertThat(NodeAccess.ownPage(
                        node(MemberState.ONLINE, false, STATE), new NodeAccess.Visit("localhost", 8_443, "ws1")))
                .contains("https://10.1.0.2:8443/machine.xhtml?id=00c0ffee");
        assertThat(NodeAccess.ownPage(
                        node(MemberState.LEFT, false, published), new NodeAccess.Visit("localhost", 8_443, "ws1")))
                .isEmpty();
    }

    @Test
    void portIsNotGuessedWhileItCanStillArrive() {
        HostReading host = STATE.host();
        NodeState partial = STATE.withHost(new HostReading(
                host.links(),
                host.clockSource(),
                host.system(),
                host.gpuSource(),
                host.ages(),
                host.gossip(),
                0,
                host.usage(),
                host.reservations(),
                host.alerts(),
                host.hours(),
                host.failures(),
                host.sections(),
                true));
        NodeState published = partial.with(host.system().with(Map.of(NodeMetric.HTTPS_PORT, 443.0)));
        NodeAccess.Visit visit = new NodeAccess.Visit("localhost", 8_443, "ws1");

        assertThat(NodeAccess.ownSite(node(MemberState.ONLINE, false, partial), visit))
                .isEmpty();
        assertThat(NodeAccess.ownSite(node(MemberState.ONLINE, false, published), visit))
                .contains("https://10.1.0.2/");
    }

    @ParameterizedTest
    @CsvSource({
        "ws1, ws2",
        "WS1.lab.example, ws2.lab.example",
        "10.1.0.1, 10.1.0.2",
        "localhost, 10.1.0.2",
        "proxy.lab.example, 10.1.0.2"
    })
    void browserThatUsesThisNodesNameGetsTheOtherOnesName(String visited, String linked) {
        NodeView verified = node(MemberState.ONLINE, false, STATE).withEncrypted(true);
        assertThat(NodeAccess.ownSite(verified, new NodeAccess.Visit(visited, 443, "ws1")))
                .contains("https://" + linked + "/");
    }

    @Test
    void nameOfAnUnverifiedNodeIsNeverLinked() {
        assertThat(NodeAccess.ownSite(node(MemberState.ONLINE, true, STATE), new NodeAccess.Visit("ws1", 443, "ws1")))
                .contains("https://10.1.0.2/");
    }
}
