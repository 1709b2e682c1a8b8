package org.corelink.gossip.simulation;

import java.time.Duration;
import java.util.List;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.Mode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Clusters on networks that drop all multicast, where each node has the addresses of others. */
@Execution(ExecutionMode.CONCURRENT)
class NoMulticastTest {
    private static final int SIZE = 32;

    /** Two known nodes are enough, because sealed nodes introduce new members. */
    private static SimulatedCluster sealed() {
        SimulatedCluster cluster = new SimulatedCluster(SIZE);
        cluster.network().loseMulticast();
        List<SimulatedNode> nodes = cluster.addNodes(SIZE, Mode.SEALED);
        nodes.forEach(node -> node.usePeers(nodes.subList(0, 2)));
        return cluster;
    }

    private static SimulatedCluster running() {
        SimulatedCluster cluster = sealed();
        cluster.participants().forEach(node -> cluster.scheduler().after(0, ((SimulatedNode) node)::start));
        cluster.runUntil("a full view", Duration.ofSeconds(5), cluster::isComplete);
        cluster.run(Duration.ofSeconds(30));
        return cluster;
    }

    @Test
    void sealedNodesThatStartOneAfterTheOtherKnowAllFiveSecondsAfterTheLast() {
        SimulatedCluster cluster = sealed();
        for (int i = 0; i < SIZE; i++) {
            cluster.scheduler().after(Duration.ofMillis(i * 100L).toNanos(), ((SimulatedNode)
                    cluster.participants().get(SIZE - 1 - i))::start);
        }
        cluster.run(Duration.ofMillis(SIZE * 100L));

        Duration took = cluster.runUntil("a full view", Duration.ofSeconds(5), cluster::isComplete);
        System.out.println("start of " + SIZE + " without multicast: " + took);
        cluster.run(Duration.ofMinutes(2));
        Invariants.checkConverged(cluster.participants());
    }

    @Test
    void crashIsKnownWithinASecondAndASilentHostWithinFour() {
        SimulatedCluster cluster = running();
        SimulatedNode crashed = (SimulatedNode) cluster.participants().get(7);
        SimulatedNode dead = (SimulatedNode) cluster.participants().get(12);

        crashed.kill();
        cluster.runUntil("crash", Duration.ofSeconds(1), () -> cluster.isSeenByAll(crashed, MemberState.DOWN));
        cluster.network().unplug(dead.address());
        dead.kill();
        cluster.runUntil("silence", Duration.ofSeconds(4), () -> cluster.isSeenByAll(dead, MemberState.DOWN));
    }

    @Test
    void openNodesThatListAllOthersKnowAll() {
        SimulatedCluster cluster = new SimulatedCluster(1);
        cluster.network().loseMulticast();
        List<SimulatedNode> nodes = cluster.addNodes(8, Mode.OPEN);
        nodes.forEach(node -> node.usePeers(nodes));
        nodes.forEach(node -> cluster.scheduler().after(0, node::start));

        cluster.runUntil("a full view", Duration.ofSeconds(5), cluster::isComplete);
        SimulatedNode crashed = nodes.get(3);
        cluster.run(Duration.ofSeconds(30));
        crashed.kill();
        cluster.runUntil("crash", Duration.ofSeconds(1), () -> cluster.isSeenByAll(crashed, MemberState.DOWN));
    }
}
