package org.corelink.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.corelink.cluster.MissingNodes.Gossip;
import org.corelink.gossip.Condition;
import org.corelink.gossip.Format;
import org.corelink.gossip.GossipStatus;
import org.corelink.gossip.Mode;
import org.corelink.gossip.RejectReason;
import org.corelink.gossip.RejectedSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each test has a cluster in which a node is missing. */
class MissingNodesTest {
    private static final GossipStatus ETH0 = new GossipStatus(List.of("eth0 (10.1.2.1)"), 4_096, 0);

    private static List<String> causes(Mode mode, RejectReason reason, Format format) {
        RejectedSource source =
                new RejectedSource(InetAddress.ofLiteral("10.1.2.9"), reason, Optional.of(format), 3, 0);
        return MissingNodes.of(new Gossip(mode, 8649, ETH0, List.of(), List.of(source), Set.of(), false))
                .causes();
    }

    private static List<String> alone(List<String> publicInterfaces, boolean hasPeers) {
        return MissingNodes.of(new Gossip(
                        Mode.OPEN, 8649, ETH0, publicInterfaces, List.of(), Set.of(Condition.ALONE), hasPeers))
                .causes();
    }

    @ParameterizedTest
    @CsvSource({
        "SEALED, NOT_SPOKEN, OPEN, is unencrypted, corelink join on that node",
        "OPEN, NOT_SPOKEN, SEALED, is in an encrypted cluster, corelink join here",
        "SEALED, NOT_SPOKEN, SEALED, is in a different encrypted cluster, corelink join on that node",
        "SEALED, UNKNOWN_EPOCH, SEALED, is using a different cluster key, corelink regen-cert on that node",
        "SEALED, FORGED, SEALED, is using a different cluster key, corelink regen-cert on that node",
        "OPEN, FOREIGN_SUBNET, OPEN, is outside the subnet of eth0 (10.1.2.1), Check the netmask",
        "OPEN, TOO_MANY_MEMBERS, OPEN, join because, the limit of 254 nodes",
        "OPEN, UNKNOWN_FORMAT, OPEN, is sending packets, another application is using port 8649",
    })
    void rejectedSourceIsExplainedWithTheNextStep(
            Mode mode, RejectReason reason, Format format, String cause, String step) {
        assertThat(causes(mode, reason, format))
                .singleElement()
                .satisfies(text -> assertThat(text).startsWith("10.1.2.9 ").contains(cause, step));
    }

    @Test
    void silenceNamesPortAndInterfaceAndTheOptionForNetworksWithoutMulticast() {
        assertThat(alone(List.of(), false))
                .singleElement()
                .satisfies(
                        text -> assertThat(text).contains("eth0 (10.1.2.1)", "port 8649", "--gossip-port", "--peer"));
        assertThat(alone(List.of(), true))
                .singleElement()
                .satisfies(text -> assertThat(text).contains("8649 and 8650", "firewalls"));
    }

    @Test
    void unusedPublicInterfaceComesFirst() {
        assertThat(alone(List.of("enp1s0 (193.0.2.7)"), false))
                .hasSize(2)
                .first()
                .satisfies(text -> assertThat(text).contains("enp1s0 (193.0.2.7) isn't used", "--interface enp1s0"));
    }

    @Test
    void completeClusterNeedsNoExplanation() {
        assertThat(MissingNodes.of(new Gossip(
                                Mode.OPEN, 8649, ETH0, List.of("enp1s0 (193.0.2.7)"), List.of(), Set.of(), false))
                        .causes())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "NOT_SPOKEN, OPEN, 60, true",
        "NOT_SPOKEN, OPEN, 15, false",
        "NOT_SPOKEN, SEALED, 60, false",
        "FOREIGN_SUBNET, OPEN, 60, false"
    })
    void unencryptedPacketsFromBeforeTheSwitchExplainNothing(
            RejectReason reason, Format format, int seconds, boolean isOutdated) {
        RejectedSource source =
                new RejectedSource(InetAddress.ofLiteral("10.1.2.9"), reason, Optional.of(format), 3, 0);
        assertThat(MissingNodes.isOutdated(source, Duration.ofSeconds(seconds).toNanos()))
                .isEqualTo(isOutdated);
    }
}
