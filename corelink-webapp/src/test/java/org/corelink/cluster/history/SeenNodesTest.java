package org.corelink.cluster.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.corelink.cluster.history.SeenNodes.SeenNode;
import org.corelink.gossip.Format;
import org.corelink.gossip.MembershipEvent;
import org.corelink.gossip.NodeId;
import org.corelink.gossip.RejectReason;
import org.corelink.gossip.RejectedSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The file with the nodes whose gossip arrives. */
class SeenNodesTest {
    private static final Instant NOW = Instant.parse("2026-12-20T07:00:00Z");
    private static final SeenNode ALPHA = new SeenNode("10.1.2.3", "alpha 2", 47_203);
    private static final SeenNode UNREADABLE = new SeenNode("10.1.2.4", "");

    @TempDir
    private Path data;

    private final List<Runnable> tasks = new ArrayList<>();
    private List<SeenNode> gossip = List.of(ALPHA, UNREADABLE);
    private Instant time = NOW;

    @Test
    void nodesAreReadAsTheyWereWritten() throws Exception {
        SeenNodesWatch watch = watch(data);
        watch.update();
        assertThat(SeenNodes.read(data)).isEqualTo(new SeenNodes(gossip, NOW));
    }

    @Test
    void timeAdvancesWhileTheConsoleRunsAndShowsItsEnd() throws Exception {
        SeenNodesWatch watch = watch(data);
        watch.update();
        time = NOW.plus(SeenNodes.REFRESH);
        watch.update();
        assertThat(SeenNodes.read(data).time()).isEqualTo(time);
        assertThat(SeenNodes.read(data).isCurrent(time.plusSeconds(60))).isTrue();
        assertThat(SeenNodes.read(data).isCurrent(time.plus(Duration.ofMinutes(5))))
                .isFalse();
    }

    @Test
    void changesOfMembershipAreWrittenTogetherBeforeTheNextRound() throws Exception {
        List<MembershipEvent> joined = List.of(new MembershipEvent.Joined(new NodeId("00c0ffee"), "alpha 2", ""));
        SeenNodesWatch watch = watch(data);
        watch.onMembership(List.of());
        assertThat(tasks).isEmpty();

        for (List<SeenNode> nodes : List.of(List.of(ALPHA), List.of(ALPHA, UNREADABLE))) {
            gossip = nodes;
            watch.onMembership(joined);
            watch.onMembership(joined);
            assertThat(tasks).hasSize(1);
            tasks.removeFirst().run();
            assertThat(SeenNodes.read(data).nodes()).isEqualTo(nodes);
        }
    }

    @Test
    void nodeThatEndsIsRemovedAtOnce() throws Exception {
        SeenNodesWatch watch = watch(data);
        watch.update();
        gossip = List.of(ALPHA);
        watch.update();
        assertThat(SeenNodes.read(data).nodes()).containsExactly(ALPHA);
    }

    @Test
    void folderWithoutTheFileHasNoNodesAndAConsoleThatDoesNotRun() throws Exception {
        assertThat(SeenNodes.read(data)).isEqualTo(new SeenNodes(List.of(), Instant.EPOCH));
        assertThat(SeenNodes.read(data).isCurrent(NOW)).isFalse();
    }

    @Test
    void damagedLinesAreNoNodesAndTheConsoleReplacesThem() throws Exception {
        Files.writeString(data.resolve(SeenNodes.FILE), "\0\0\n\nhost.example alpha\n10.1.2.4\n10.1.");
        assertThat(SeenNodes.read(data).nodes()).containsExactly(UNREADABLE);
        SeenNodesWatch watch = watch(data);
        watch.update();
        assertThat(SeenNodes.read(data).nodes()).isEqualTo(gossip);
    }

    @Test
    void fileIsWrittenAsSoonAsTheFolderIsUsableAgain() throws Exception {
        Path later = data.resolve("later");
        SeenNodesWatch watch = watch(later);
        watch.update();
        Files.createDirectory(later);
        watch.update();
        assertThat(SeenNodes.read(later).nodes()).isEqualTo(gossip);
    }

    @Test
    void sourcesWithOtherKeysAreNodesWithoutANameAndOtherSourcesAreNot() {
        assertThat(SeenNodesWatch.nodes(
                        List.of(),
                        List.of(
                                rejected("10.1.2.9", RejectReason.UNKNOWN_EPOCH),
                                rejected("10.1.2.8", RejectReason.FORGED),
                                rejected("192.0.2.1", RejectReason.FOREIGN_SUBNET)),
                        _ -> null))
                .containsExactly(new SeenNode("10.1.2.8", ""), new SeenNode("10.1.2.9", ""));
    }

    private static RejectedSource rejected(String address, RejectReason reason) {
        return new RejectedSource(InetAddress.ofLiteral(address), reason, Optional.of(Format.SEALED), 1, 0);
    }

    private SeenNodesWatch watch(Path folder) {
        InstantSource clock = () -> time;
        return new SeenNodesWatch(folder, () -> gossip, clock, tasks::add);
    }
}
