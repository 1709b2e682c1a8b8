package org.corelink.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.gossip.Condition;
import org.corelink.gossip.Format;
import org.corelink.gossip.Member;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.MembershipEvent;
import org.corelink.gossip.MembershipView;
import org.corelink.gossip.Mode;
import org.corelink.gossip.NodeId;
import org.corelink.gossip.Payload;
import org.corelink.node.Detail;
import org.corelink.node.NodeState;
import org.junit.jupiter.api.Test;

class ClusterStateTest {
    private Instant now = Instant.parse("2026-12-20T03:12:00Z");
    private final AtomicInteger changes = new AtomicInteger();
    private final AtomicInteger decoded = new AtomicInteger();
    private List<NodeView> changed = List.of();
    private final ClusterState watch = watchIn(Mode.OPEN);

    private ClusterState watchIn(Mode mode) {
        return new ClusterState(new NodeId("5e1f"), "self", mode, () -> now, this::decode, nodes -> {
            changes.incrementAndGet();
            changed = nodes;
        });
    }

    private Optional<NodeState> decode(Member member) {
        decoded.incrementAndGet();
        String text = new String(member.reading().toByteArray(), StandardCharsets.UTF_8);
        return text.contains("bad")
                ? Optional.empty()
                : Optional.of(Views.node("x", 1).state());
    }

    private static Member member(String id, String name, MemberState state, long heardNanos, String payload) {
        return new Member(
                new NodeId(id),
                name,
                state,
                "since " + state,
                Format.OPEN,
                InetAddress.ofLiteral("10.0.0." + id),
                OptionalLong.of(1),
                1,
                0,
                heardNanos,
                Payload.NONE,
                Payload.of(payload.getBytes(StandardCharsets.UTF_8)),
                Optional.empty());
    }

    private static MembershipView members(long revision, Member... members) {
        return new MembershipView(revision, new NodeId("5e1f"), "self", List.of(members), Set.of());
    }

    @Test
    void thisNodeAndItsNeighboursAreOneSortedView() {
        watch.onSelf(Views.node("x", 1).state());
        watch.onChange(
                members(
                        1,
                        member("1", "z", MemberState.ONLINE, 1, "{}"),
                        member("2", "a", MemberState.ONLINE, 1, "{}")),
                List.of());
        assertThat(watch.view().nodes()).extracting(NodeView::name).containsExactly("a", "self", "z");
        assertThat(watch.view().nodes()).noneMatch(NodeView::nameTaken);
        assertThat(watch.view().self()).map(NodeView::self).contains(true);
        assertThat(watch.view().revision()).isEqualTo(2);
        assertThat(changes).hasValue(2);
    }

    @Test
    void nodeIsEncryptedIfItsOwnTrafficIs() {
        ClusterState mixed = watchIn(Mode.MIXED);
        mixed.onSelf(Views.node("self", 1).state());
        mixed.onChange(members(1, member("1", "a", MemberState.ONLINE, 1, "{}")), List.of());
        assertThat(mixed.view().nodes()).extracting(NodeView::encrypted).containsExactly(false, true);

        NodeView self = mixed.view().self().orElseThrow();
        assertThat(self.withNameTaken(true).encrypted()).isTrue();
        assertThat(self.inState(MemberState.DOWN, "", now).encrypted()).isTrue();
        watch.onSelf(self.state());
        assertThat(watch.view().nodes()).extracting(NodeView::encrypted).containsExactly(false);
    }

    @Test
    void nodeThatTurnsOnEncryptionKeepsItsNameUntilItsInventoryArrives() {
        watch.useMode(Mode.MIXED);
        Member open = member("1", "a", MemberState.ONLINE, 1, "{}");
        watch.onChange(members(1, open), List.of());
        Member sealed = new Member(
                open.id(),
                "1",
                MemberState.ONLINE,
                "",
                Format.SEALED,
                open.address(),
                OptionalLong.of(2),
                1,
                0,
                2,
                Payload.NONE,
                open.reading(),
                Optional.empty());
        watch.onChange(members(2, sealed), List.of());
        assertThat(watch.view().nodes()).extracting(NodeView::name).containsExactly("a");
        assertThat(watch.view().nodes()).extracting(NodeView::unverified).containsExactly(true);

        watch.onChange(members(3, sealed.withInventory("a", Payload.EMPTY)), List.of());
        assertThat(watch.view().nodes()).extracting(NodeView::name).containsExactly("a");
        assertThat(watch.view().nodes()).extracting(NodeView::encrypted).containsExactly(true);
    }

    @Test
    void openNodeAmongSealedOnesIsUnverified() {
        ClusterState mixed = watchIn(Mode.MIXED);
        mixed.onChange(members(1, member("1", "a", MemberState.ONLINE, 1, "{}")), List.of());
        assertThat(mixed.view().nodes()).extracting(NodeView::unverified).containsExactly(true);
        assertThat(mixed.view().nodes())
                .extracting(node -> NodeCells.state(node).text())
                .containsExactly("online, unverified");
        watch.onChange(members(1, member("1", "a", MemberState.ONLINE, 1, "{}")), List.of());
        assertThat(watch.view().nodes()).extracting(NodeView::unverified).containsExactly(false);
    }

    @Test
    void silentMemberKeepsItsLastWordWithoutDecodingItAgain() {
        watch.onChange(members(1, member("1", "a", MemberState.ONLINE, 5, "{}")), List.of());
        watch.onChange(members(2, member("1", "a", MemberState.DOWN, 5, "{}")), List.of());
        assertThat(watch.view().nodes()).singleElement().satisfies(node -> {
            assertThat(node.membership()).isEqualTo(MemberState.DOWN);
            assertThat(node.reason()).isEqualTo("since DOWN");
            assertThat(node.state().gpus()).hasSize(1);
        });
        assertThat(decoded).hasValue(1);
    }

    @Test
    void membersFromBeforeASleepStayUntilGossipHadTimeToFindThem() {
        Member awake = member("1", "a", MemberState.ONLINE, 5, "{}");
        watch.onChange(
                members(
                        1,
                        awake,
                        member("2", "b", MemberState.ONLINE, 5, "{}"),
                        member("3", "c", MemberState.LEFT, 5, "{}")),
                List.of(event()));
        watch.onResume(0);
        watch.onChange(members(1, awake), List.of(event()));
        watch.look(TimeUnit.SECONDS.toNanos(59));
        assertThat(watch.view().nodes())
                .extracting(NodeView::membership)
                .containsExactly(MemberState.ONLINE, MemberState.ONLINE, MemberState.LEFT);

        watch.look(TimeUnit.SECONDS.toNanos(61));
        assertThat(watch.view().nodes())
                .extracting(NodeView::membership)
                .containsExactly(MemberState.ONLINE, MemberState.STALE, MemberState.LEFT);
        assertThat(watch.gone()).extracting(Member::name).containsExactly("b", "c");
    }

    @Test
    void deadMemberThatGossipRemovesStaysUntilItIsRemovedHere() {
        watch.onSelf(Views.node("x", 1).state());
        watch.onChange(members(1, member("1", "a", MemberState.ONLINE, 5, "{}")), List.of(event()));
        watch.onChange(members(2, member("1", "a", MemberState.DOWN, 5, "{}")), List.of(event()));
        assertThat(watch.remove(new NodeId("1"))).isFalse();
        now = now.plusSeconds(60);
        watch.onChange(members(3), List.of(event()));
        watch.onSelf(Views.node("x", 1).state());
        assertThat(watch.view().nodes()).extracting(NodeView::name).containsExactly("a", "self");
        assertThat(watch.view().nodes().getFirst()).satisfies(node -> {
            assertThat(node.membership()).isEqualTo(MemberState.DOWN);
            assertThat(node.since()).isEqualTo(now.minusSeconds(60));
            assertThat(node.state().gpus()).hasSize(1);
        });
        assertThat(watch.gone()).extracting(Member::name).containsExactly("a");
        NodeView before = watch.view().nodes().getFirst();
        watch.onChange(members(4), List.of());
        assertThat(watch.view().nodes().getFirst()).isSameAs(before);
        assertThat(watch.remove(new NodeId("1"))).isTrue();
        assertThat(watch.view().nodes()).extracting(NodeView::name).containsExactly("self");
    }

    @Test
    void nextRunContinuesWithTheNodesOfTheLast() {
        watch.onChange(
                members(
                        1,
                        member("1", "dead", MemberState.DOWN, 5, "{}"),
                        member("2", "live", MemberState.ONLINE, 5, "{}"),
                        member("3", "back", MemberState.ONLINE, 5, "{}")),
                List.of(event()));
        List<StoredNode> stored = watch.stored();
        ClusterState next = watchIn(Mode.OPEN);
        next.restore(stored, Map.of());
        assertThat(next.view().nodes()).extracting(NodeView::name).containsExactly("dead");
        next.onChange(members(1, member("3", "back", MemberState.ONLINE, 9, "{}")), List.of(event()));
        assertThat(next.view().nodes()).extracting(NodeView::name).containsExactly("back", "dead");
        next.look(System.nanoTime());
        assertThat(next.view().nodes()).hasSize(2);
        next.look(System.nanoTime() + Duration.ofSeconds(61).toNanos());
        assertThat(next.view().nodes())
                .extracting(NodeView::name, NodeView::membership)
                .containsExactly(
                        tuple("back", MemberState.ONLINE),
                        tuple("dead", MemberState.DOWN),
                        tuple("live", MemberState.STALE));
        assertThat(next.stored()).hasSize(3);
    }

    private static MembershipEvent event() {
        return new MembershipEvent.Joined(new NodeId("1"), "a", "a change of the members");
    }

    @Test
    void memberWhoseWordCannotBeReadIsNotShown() {
        watch.onChange(members(1, member("1", "a", MemberState.ONLINE, 5, "{\"bad\":1}")), List.of());
        assertThat(watch.view().nodes()).isEmpty();
    }

    @Test
    void nodeThatSaidNothingNewIsTheSameObject() {
        watch.onChange(
                members(
                        1,
                        member("1", "a", MemberState.ONLINE, 5, "{}"),
                        member("2", "a", MemberState.ONLINE, 5, "{}")),
                List.of());
        List<NodeView> before = watch.view().nodes();
        watch.onChange(
                members(
                        2,
                        member("1", "a", MemberState.ONLINE, 5, "{}"),
                        member("2", "a", MemberState.ONLINE, 6, "{}")),
                List.of());
        assertThat(watch.view().nodes().getFirst()).isSameAs(before.getFirst());
        assertThat(watch.view().nodes().getLast()).isNotSameAs(before.getLast());
        assertThat(changed).extracting(node -> node.id().value()).containsExactly("2");
    }

    @Test
    void problemOfTheLastHourEndsAlsoIfItsNodeSendsNothing() {
        Problem error = new Problem(ProblemKind.DRIVER_ERROR, 0, now, new Detail.Xid(79), "a");
        watch.expect(Map.of(new NodeId("1"), List.of(error)));
        watch.onChange(members(1, member("1", "a", MemberState.ONLINE, 5, "{}")), List.of());
        assertThat(watch.view().nodes().getFirst().problems())
                .extracting(Problem::kind)
                .containsExactly(ProblemKind.DRIVER_ERROR);
        now = now.plus(Duration.ofHours(2));
        watch.look(System.nanoTime() + Duration.ofSeconds(61).toNanos());
        assertThat(watch.view().nodes().getFirst().problems()).isEmpty();
    }

    @Test
    void renamedNodeKeepsItsPlaceByItsId() {
        watch.onChange(members(1, member("1", "a", MemberState.ONLINE, 5, "{}")), List.of());
        watch.onChange(members(2, member("1", "b", MemberState.ONLINE, 5, "{}")), List.of());
        assertThat(watch.view().nodes()).singleElement().satisfies(node -> {
            assertThat(node.id().value()).isEqualTo("1");
            assertThat(node.name()).isEqualTo("b");
        });
    }

    @Test
    void viewHasTheLimitsOfThisNode() {
        watch.onChange(
                new MembershipView(1, new NodeId("5e1f"), "self", List.of(), Set.of(Condition.ALONE)), List.of());
        watch.onSelf(Views.node("x", 1).state());
        assertThat(watch.view().conditions()).containsExactly(Condition.ALONE);
    }
}
