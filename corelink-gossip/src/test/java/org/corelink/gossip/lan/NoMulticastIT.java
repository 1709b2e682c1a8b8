package org.corelink.gossip.lan;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.MembershipEvent;
import org.corelink.gossip.Mode;
import org.corelink.testing.Eventually;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Hosts in two subnets with a router between them, none of which receives multicast. Each node has the addresses of two
 * nodes.
 */
@Timeout(900)
@NeedsRoot
class NoMulticastIT {
    /** Several processes start on two cores, beside other tests. */
    private static final Duration START = Eventually.PATIENCE;

    /** A member whose heartbeats do not arrive is stale by then. */
    private static final Duration STABLE = Duration.ofSeconds(20);

    @AutoClose
    private Lan lan;

    @AutoClose
    private Cluster cluster;

    private final List<EmbeddedNode> embedded = new ArrayList<>();

    @AfterEach
    void closeEmbedded() {
        embedded.forEach(EmbeddedNode::close);
    }

    private List<Host> hosts(int count) throws IOException {
        lan = Lan.create();
        Segment left = lan.addSegment(false);
        Segment right = lan.addSegment(false);
        Host router = lan.addHosts(1, left, right).getFirst();
        router.becomeRouter();
        List<Host> hosts = new ArrayList<>(lan.addHosts(count / 2, left));
        hosts.addAll(lan.addHosts(count / 2, right));
        for (Host host : hosts) {
            host.dropMulticast();
            host.useRouter(router, hosts.indexOf(host) * 2 / count);
        }
        return hosts;
    }

    private static List<String> peers(List<Host> hosts) {
        return List.of(hosts.getFirst().address(), hosts.getLast().address());
    }

    @Test
    void fourNodesFindEachOtherAcrossARouter() throws IOException {
        List<Host> hosts = hosts(4);
        cluster = Cluster.on(hosts, Mode.SEALED, peers(hosts));
        for (int number = 1; number <= 4; number++) {
            cluster.node(number).view().close();
        }
        cluster.all().awaitExactly(4, START);
        try (Watch watch = cluster.all().watch()) {
            cluster.all().awaitHeartbeatsAfter(STABLE);
            assertThat(watch.losses()).isEmpty();
        }

        LanNode crashed = cluster.node(2);
        crashed.kill();
        cluster.allBut(crashed).awaitState("n2", State.DOWN, START);
    }

    /** Nearly all nodes are in this JVM, since two cores cannot start 32 others at once. */
    @Test
    void thirtyTwoNodesFindEachOtherAcrossARouter() throws IOException {
        List<Host> hosts = hosts(32);
        cluster = Cluster.on(hosts.subList(3, 4), Mode.SEALED, peers(hosts));
        LanNode crashing = cluster.node(1);
        crashing.view().close();
        for (Host host : hosts) {
            if (host != crashing.host()) {
                embedded.add(EmbeddedNode.start("e" + hosts.indexOf(host), host, peers(hosts)));
            }
        }
        await("all", START, node -> online(node) == 31);
        embedded.forEach(node -> node.events().clear());
        long end = System.nanoTime() + STABLE.toNanos();
        await("heartbeats", START.plus(STABLE), node -> online(node) == 31 && isHeardAfter(end, node));
        assertThat(embedded)
                .allSatisfy(node -> assertThat(node.events())
                        .doesNotHaveAnyElementsOfTypes(
                                MembershipEvent.WentDown.class, MembershipEvent.WentStale.class));

        crashing.kill();
        await("crash", START, node -> online(node) == 30);
        EmbeddedNode dead = embedded.remove(20);
        dead.host().unplug();
        await("silence", START, node -> online(node) == 29);
        dead.close();
    }

    private void await(String what, Duration limit, Predicate<EmbeddedNode> condition) {
        long start = System.nanoTime();
        embedded.forEach(node -> node.await(what, limit.minusNanos(System.nanoTime() - start), condition));
        System.out.println(what + " at " + embedded.size() + " nodes without multicast: "
                + (System.nanoTime() - start) / 1_000_000 + " ms");
    }

    private static boolean isHeardAfter(long nanos, EmbeddedNode node) {
        return node.node().view().members().stream().allMatch(member -> member.heardNanos() - nanos > 0);
    }

    private static long online(EmbeddedNode node) {
        return node.node().view().members().stream()
                .filter(member -> member.state() == MemberState.ONLINE)
                .count();
    }
}
