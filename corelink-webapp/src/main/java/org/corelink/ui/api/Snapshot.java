package org.corelink.ui.api;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.MissingNodes;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.history.EventLog;
import org.corelink.gossip.GossipCounters;
import org.corelink.gossip.GossipStatus;
import org.corelink.gossip.MemberState;
import org.corelink.node.LegacyText;

/**
 * The state of the cluster that API, metrics and status report, captured at a single moment.
 *
 * @param release what answers
 * @param view the cluster
 * @param events what has happened
 * @param counters of gossip
 * @param status of the sockets of gossip
 * @param missing why nodes can be missing
 * @param nowNanos the moment, in the time base of {@link System#nanoTime()}
 * @param time the same moment by the clock of this node
 */
public record Snapshot(
        Release release,
        ClusterView view,
        EventLog events,
        GossipCounters counters,
        GossipStatus status,
        MissingNodes missing,
        long nowNanos,
        Instant time) {
    private static final double NANOS_PER_MILLI = 1e6;

    /**
     * The running server.
     *
     * @param version of CoreLink
     * @param boot distinguishes this run of the server from the next: revisions begin anew with each
     */
    public record Release(String version, String boot) {}

    /** Whether the node's readings are current; otherwise they are the last known ones. */
    public static boolean isLive(NodeView node) {
        return node.membership() == MemberState.ONLINE || node.membership() == MemberState.SUSPECT;
    }

    /** Time since the node's last heartbeat, in seconds, to the millisecond. */
    public double lastSeenSeconds(NodeView node) {
        return Math.round(Math.max(0, nowNanos - node.heardNanos()) / NANOS_PER_MILLI) / 1_000.0;
    }

    /** The addresses of the node that answers, without the names of its interfaces. */
    List<String> ownAddresses() {

        return status.interfaces().stream()
                .map(LegacyText::interfaceAddress)
                .distinct()
                .toList();
    }

    /** The tag that changes with each revision of the view. Weak: ages go on without a revision. */
    String viewTag() {
        return tag(view.revision());
    }

    /** The tag that changes with each event. */
    String eventTag() {
        return tag(events.last());
    }

    /** The tag of what changes with a number that grows. */
    String tag(long number) {
        return "W/\"" + release.boot() + "-" + number + "\"";
    }

    /** Whether the node is ready: gossip has sent a heartbeat, and the node's own state is in the view. */
    static final class Readiness {
        private Readiness() {}

        /** What is not done yet, in words; empty when all is. */
        static Optional<String> missing(Snapshot snapshot) {
            if (snapshot.counters().sentDatagrams() + snapshot.counters().sendFailures() == 0) {
                return Optional.of("This node hasn't sent a heartbeat yet.");
            }
            if (snapshot.view().self().isEmpty()) {
                return Optional.of("This node is still collecting its first metrics.");
            }
            return Optional.empty();
        }
    }
}
