package org.corelink.server.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.gossip.Format;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.Mode;
import org.corelink.gossip.RejectReason;
import org.corelink.gossip.RejectedSource;
import org.corelink.node.HostReading;
import org.corelink.node.NodeState;
import org.corelink.ui.context.EncryptionStatus;
import org.corelink.ui.context.NodeEncryption;
import org.corelink.ui.context.NodeEncryption.State;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EncryptionReportTest {
    private static final long NOW = Duration.ofMinutes(10).toNanos();
    private static final String CURRENT = "0.02.1+1234567";
    private static final String OLD = "0.02.1+bfe7d44";
    private static final EncryptionOrder ORDER = new EncryptionOrder(1, 5, true);

    /** Of all nodes that {@link Views} makes. */
    private static final String ADDRESS = "10.0.0.1";

    private static NodeView node(String name, String version) {
        return Views.saying(Views.node(name), new NodeState(version, false, List.of(), null, 0, 0, null, 0, null));
    }

    private static NodeView publishing(EncryptionSection section) {
        return Views.telling(node("ws2", CURRENT), HostReading.UNKNOWN.with(EncryptionSection.SECTION, section))
                .withEncrypted(true);
    }

    private static RejectedSource rejected(String address, Format format, int secondsAgo) {
        return new RejectedSource(
                InetAddress.ofLiteral(address),
                RejectReason.NOT_SPOKEN,
                Optional.of(format),
                1,
                NOW - Duration.ofSeconds(secondsAgo).toNanos());
    }

    private static EncryptionStatus status(Mode mode, NodeView other, RejectedSource... rejected) {
        Optional<EncryptionOrder> order = Optional.of(ORDER).filter(_ -> mode == Mode.SEALED);
        EncryptionReport.Self self = new EncryptionReport.Self(
                new EncryptionSettings(mode, Optional.empty(), order, List.of()),
                new EncryptionSection(mode == Mode.SEALED, false, order),
                Optional.empty(),
                false,
                0);
        return new EncryptionReport(self, List.of(Views.self(node("ws1", CURRENT)), other), List.of(rejected), NOW)
                .status(Optional.empty());
    }

    private static NodeEncryption other(Mode mode, NodeView other, RejectedSource... rejected) {
        return status(mode, other, rejected).nodes().getLast();
    }

    @ParameterizedTest
    @CsvSource({
        "'', NOT_JOINED_OLD",
        "0.02.0, NOT_JOINED_OLD",
        "0.02.1+bfe7d44, NOT_JOINED_OLD",
        "0.02.1+1234567, NOT_JOINED",
        "0.03.0, NOT_JOINED"
    })
    void nodesThatHaveNotJoinedAreToldApartByVersion(String version, State state) {
        assertThat(status(Mode.MIXED, node("ws2", version)).notJoined())
                .extracting(NodeEncryption::state)
                .containsExactly(state);
    }

    @Test
    void oldNodeNeedsAManualStepUntilItStopsSendingUnencryptedPackets() {
        NodeView old = node("ws2", OLD).withEncrypted(true);
        assertThat(other(Mode.MIXED, old).state()).isEqualTo(State.TOO_OLD);
        EncryptionStatus sending = status(Mode.SEALED, old, rejected(ADDRESS, Format.OPEN, 4));
        assertThat(sending.isComplete()).isFalse();
        assertThat(sending.advice()).singleElement().asString().contains("ws2", "corelink --seal --gossip sealed");
        assertThat(other(Mode.SEALED, Views.with(old, MemberState.DOWN, "").withEncrypted(true))
                        .state())
                .isEqualTo(State.TOO_OLD);
        assertThat(other(Mode.SEALED, old, rejected(ADDRESS, Format.OPEN, 30)).state())
                .isEqualTo(State.ENCRYPTED_ONLY);
    }

    @Test
    void currentNodeWhoseSectionIsLateIsNotCalledOld() {
        assertThat(other(Mode.SEALED, node("ws2", CURRENT).withEncrypted(true)).state())
                .isEqualTo(State.JOINED);
    }

    @Test
    void publishedModeDecides() {
        assertThat(status(Mode.SEALED, publishing(new EncryptionSection(true, true, Optional.empty())))
                        .isComplete())
                .isTrue();
        assertThat(other(Mode.SEALED, publishing(new EncryptionSection(false, false, Optional.empty())))
                        .state())
                .isEqualTo(State.JOINED);
        NodeEncryption fixed = other(Mode.MIXED, publishing(new EncryptionSection(false, true, Optional.empty())));
        assertThat(fixed.state()).isEqualTo(State.BLOCKED);
        assertThat(fixed.nextStep().orElseThrow()).contains("--gossip mixed");
        NodeView switchedBack = publishing(new EncryptionSection(false, false, Optional.of(ORDER.withdrawn())));
        assertThat(other(Mode.SEALED, switchedBack).state()).isEqualTo(State.BLOCKED);
        assertThat(other(Mode.MIXED, switchedBack).state()).isEqualTo(State.JOINED);
    }

    @Test
    void secondClusterIsNamedIfItsNodeIsVisible() {
        NodeView node = node("ws2", CURRENT);
        EncryptionStatus status =
                status(Mode.MIXED, node, rejected(ADDRESS, Format.SEALED, 50), rejected("10.0.0.9", Format.SEALED, 50));
        assertThat(status.nodes().getLast().state()).isEqualTo(State.OTHER_CLUSTER);
        assertThat(status.advice())
                .satisfiesExactly(
                        note -> assertThat(note).contains("on 10.0.0.9,", "--merge"),
                        step -> assertThat(step).contains("on ws2,", "--merge"));
        assertThat(other(Mode.OPEN, node, rejected(ADDRESS, Format.SEALED, 1))
                        .nextStep()
                        .orElseThrow())
                .contains("already on for ws2")
                .doesNotContain("--merge");
        assertThat(other(Mode.MIXED, node, rejected(ADDRESS, Format.SEALED, 200))
                        .state())
                .isEqualTo(State.NOT_JOINED);
    }

    @Test
    void newNodeAfterTheSwitchIsPointedOut() {
        NodeView joined = publishing(new EncryptionSection(true, false, Optional.of(ORDER)));
        assertThat(status(Mode.SEALED, joined, rejected(ADDRESS, Format.OPEN, 1), rejected("10.0.0.7", Format.OPEN, 1))
                        .notes())
                .singleElement()
                .asString()
                .contains("from 10.0.0.7.", "invitation");
    }
}
