package org.corelink.cluster.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.corelink.cluster.ClusterState;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.StoredNode;
import org.corelink.cluster.Views;
import org.corelink.cluster.history.EventLog.ClusterEvent;
import org.corelink.gossip.Format;
import org.corelink.gossip.GossipCounters;
import org.corelink.gossip.Member;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.MembershipEvent;
import org.corelink.gossip.MembershipView;
import org.corelink.gossip.Mode;
import org.corelink.gossip.NodeId;
import org.corelink.gossip.Payload;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryStoreTest {
    private static final NodeId SELF = new NodeId("5e1f");
    private static final Instant NOW = Instant.parse("2026-12-20T03:12:00Z");

    @TempDir
    private Path data;

    /** One run of a console, without gossip. */
    private record Run(EventRecorder events, ClusterState nodes, HistoryStore store) {
        void heartbeat(String name, OptionalLong incarnation, MemberState state) {
            Member member = new Member(
                    new NodeId(name),
                    name,
                    state,
                    "its port is closed",
                    Format.OPEN,
                    InetAddress.ofLiteral("10.1.2.3"),
                    incarnation,
                    7,
                    1.5,
                    System.nanoTime() - Duration.ofMinutes(5).toNanos(),
                    Payload.NONE,
                    Payload.of("{\"gpus\":[]}".getBytes(StandardCharsets.UTF_8)),
                    Optional.empty());
            List<MembershipEvent> news = List.of(new MembershipEvent.WentDown(member.id(), name, "its port is closed"));
            events.onMembership(news);
            nodes.onChange(new MembershipView(1, SELF, "self", List.of(member), Set.of()), news);
        }

        List<Long> numbers() {
            return events.log().events().stream().map(ClusterEvent::number).toList();
        }
    }

    private Run start(Instant now) {
        ClusterState nodes = new ClusterState(
                SELF,
                "self",
                Mode.OPEN,
                InstantSource.system(),
                _ -> Optional.of(Views.node("x", 1).state()),
                _ -> {});
        EventRecorder events = new EventRecorder(
                HistoryStore.eventsIn(data),
                Clock.fixed(now, ZoneOffset.UTC),
                () -> ClusterView.EMPTY,
                () -> GossipCounters.ZERO);
        nodes.restore(HistoryStore.nodesIn(data), Map.of());
        return new Run(events, nodes, new HistoryStore(data, events, nodes));
    }

    @Test
    void nextRunContinuesWithEventsAndNodesAlsoIfTheClockWasSetBack() {
        Run first = start(NOW);
        first.heartbeat("ws1", OptionalLong.empty(), MemberState.DOWN);
        first.store().close();
        for (Instant now : List.of(NOW.plusSeconds(60), NOW.minusSeconds(86_400))) {
            Run next = start(now);
            assertThat(next.numbers()).isEqualTo(first.numbers());
            assertThat(next.events().log().count()).isZero();
            assertThat(next.events().log().last())
                    .isGreaterThanOrEqualTo(first.events().log().last());
            assertThat(next.nodes().view().nodes()).singleElement().satisfies(node -> {
                assertThat(node.name()).isEqualTo("ws1");
                assertThat(node.membership()).isEqualTo(MemberState.DOWN);
                assertThat(node.reason()).isEqualTo("its port is closed");
                assertThat(node.address()).isEqualTo("10.1.2.3");
                assertThat(Duration.ofNanos(System.nanoTime() - node.heardNanos()))
                        .isBetween(Duration.ofMinutes(5), Duration.ofMinutes(6));
            });
            next.store().close();
        }
    }

    @Test
    void nodeIsStoredWithAllThatGossipKnew() {
        Run first = start(NOW);
        first.heartbeat("ws1", OptionalLong.of(9), MemberState.ONLINE);
        first.store().close();
        assertThat(HistoryStore.nodesIn(data))
                .extracting(StoredNode::member)
                .extracting(Member::state, Member::incarnation, Member::sequence, Member::epochSeconds, Member::reading)
                .containsExactly(tuple(
                        MemberState.ONLINE,
                        OptionalLong.of(9),
                        7L,
                        1.5,
                        Payload.of("{\"gpus\":[]}".getBytes(StandardCharsets.UTF_8))));
    }

    @Test
    void damagedNodeIsSkipped() throws IOException {
        Run first = start(NOW);
        first.heartbeat("ws1", OptionalLong.empty(), MemberState.DOWN);
        first.store().close();
        Path file = data.resolve("history/nodes.jsonl");
        String line = Files.readAllLines(file).getLast();
        Files.writeString(
                file, Files.readString(file) + line.replace("down", "up") + "\n" + line.replace("ws1", "ws2"));
        assertThat(HistoryStore.nodesIn(data))
                .extracting(node -> node.member().name())
                .containsExactly("ws1", "ws2");
    }

    @Test
    void failedWritesStayInMemoryAndAreStoredLater() throws IOException {
        Files.writeString(data.resolve("history"), "a file where the folder should be");
        Run run = start(NOW);
        run.heartbeat("ws1", OptionalLong.empty(), MemberState.DOWN);
        run.store().look(System.nanoTime());
        assertThat(run.numbers()).hasSize(1);
        Files.delete(data.resolve("history"));
        run.store().close();
        assertThat(HistoryStore.eventsIn(data)).extracting(ClusterEvent::number).isEqualTo(run.numbers());
    }

    @Test
    void eventIsStoredInTheBackground() throws IOException {
        Run run = start(NOW);
        run.heartbeat("ws1", OptionalLong.empty(), MemberState.DOWN);
        run.store().look(System.nanoTime());
        eventually(() -> assertThat(HistoryStore.eventsIn(data)).hasSize(1));
        run.store().close();
        Path folder = data.resolve("history");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder)))
                .isEqualTo("rwx------");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve("nodes.jsonl"))))
                .isEqualTo("rw-------");
    }
}
