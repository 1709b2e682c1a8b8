package org.corelink.cluster.history;

import java.time.Instant;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Gpu;

/**
 * The last reading of a GPU from before it stopped working.
 *
 * @param time when it was current
 * @param state of its node at that time
 */
public record LastReading(Instant time, Gpu gpu, NodeState state) {}
