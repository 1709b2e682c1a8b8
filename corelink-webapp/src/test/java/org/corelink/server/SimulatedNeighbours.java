package org.corelink.server;

import java.io.IOException;
import org.corelink.cluster.simulation.SimulatedLab;
import org.corelink.cluster.simulation.SimulatedNodes;
import org.corelink.gossip.GossipConfig;

/** Simulated nodes in the test's process, beside the console under test, so that its measured cost is its own. */
public final class SimulatedNeighbours implements AutoCloseable {
    private final SimulatedNodes nodes;

    private SimulatedNeighbours(SimulatedNodes nodes) {
        this.nodes = nodes;
    }

    /** Starts {@code count} nodes of 8 GPUs beside the console with this gossip port. */
    public static SimulatedNeighbours start(int count, int gossipPort) throws IOException {
        return new SimulatedNeighbours(SimulatedNodes.start(
                new SimulatedLab(count, true).numbers(),
                GossipConfig.lan("console").withPort(gossipPort),
                Version.CURRENT,
                _ -> {}));
    }

    @Override
    public void close() {
        nodes.close();
    }
}
