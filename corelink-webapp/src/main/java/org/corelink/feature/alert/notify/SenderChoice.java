package org.corelink.feature.alert.notify;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.feature.alert.rule.AlertSubject;
import org.corelink.gossip.NodeId;
import org.corelink.node.alert.AlertCopy;
import org.jspecify.annotations.Nullable;

/**
 * Decides which console sends. Nodes with a copy of the file of alerts are candidates. The copy that was edited last wins; among equal
 * copies, a hash decides. For one thread.
 */
final class SenderChoice {
    /** A new sender waits for the records of the others. */
    private static final long TAKEOVER = Duration.ofSeconds(8).toNanos();

    private @Nullable Long sinceNanos;

    record Candidate(NodeId id, String name, AlertCopy copy) {
        private long rank() {
            return Integer.toUnsignedLong(AlertSubject.hash(copy.hash() + " " + id.value()));
        }
    }

    /** All consoles that can send, as far as this console sees them. */
    static List<Candidate> candidates(ClusterView view, @Nullable AlertCopy own) {
        Stream<Candidate> others = view.nodes().stream()
                .filter(node -> !node.self() && node.isAlive())
                .flatMap(node -> candidate(node, node.state().host().alerts().copy()));
        return Stream.concat(others, view.self().stream().flatMap(self -> candidate(self, own)))
                .toList();
    }

    private static Stream<Candidate> candidate(NodeView node, @Nullable AlertCopy copy) {
        return copy == null ? Stream.empty() : Stream.of(new Candidate(node.id(), node.name(), copy));
    }

    /** The console that sends; empty if there is none. */
    static Optional<Candidate> sender(List<Candidate> candidates) {
        return newest(candidates)
                .flatMap(copy -> candidates.stream()
                        .filter(each -> each.copy().hash() == copy.hash())
                        .max(Comparator.comparingLong(Candidate::rank)));
    }

    /** The copy that was edited last. */
    static Optional<AlertCopy> newest(List<Candidate> candidates) {
        return candidates.stream()
                .map(Candidate::copy)
                .max(Comparator.comparing(AlertCopy::edited).thenComparingInt(AlertCopy::hash));
    }

    /** Whether this console sends: it was chosen some seconds ago. */
    boolean isReady(boolean isChosen, long nowNanos) {
        sinceNanos = isChosen ? Objects.requireNonNullElse(sinceNanos, nowNanos) : null;
        return sinceNanos != null && nowNanos - sinceNanos >= TAKEOVER;
    }
}
