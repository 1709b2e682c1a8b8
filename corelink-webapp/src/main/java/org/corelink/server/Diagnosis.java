package org.corelink.server;

import java.time.Instant;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterState;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.history.EventLog;
import org.corelink.cluster.history.LastMinutes;
import org.corelink.gossip.Mode;

/** Collects problems that only a comparison shows: those of features, and of a lost node with its last minute. */
final class Diagnosis {
    final LastMinutes lastMinutes;
    private final ClusterState watch;

    Diagnosis(Mode mode, ClusterState watch) {
        this.watch = watch;
        lastMinutes = new LastMinutes(mode != Mode.OPEN);
    }

    /** Continues with the reports among the events from before the start. */
    void restore(EventLog log) {
        lastMinutes.restore(log.events());
    }

    /** Called about once a second. */
    void look(Features features) {
        ClusterView view = watch.view();
        Moment now = new Moment(Instant.now(), System.nanoTime());
        features.look(view, now);
        lastMinutes.look(view, now);
        watch.compare(Stream.concat(features.problems(), lastMinutes.problems()));
    }
}
