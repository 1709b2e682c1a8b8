package org.corelink.feature.event;

import java.time.Instant;
import org.corelink.cluster.history.EventLog.ClusterEvent;
import org.jspecify.annotations.Nullable;

/**
 * A problem that has ended, or a change of several nodes at the same time.
 *
 * @param event the one that explains it best
 * @param nodes number of nodes; 1 for a problem
 * @param start of the problem, or time of the first change
 * @param end of a problem, or time of the last change; null if no event has it, for example because this console was off
 */
public record Incident(
        ClusterEvent event,
        int nodes,
        Instant start,
        @Nullable Instant end) {}
