package org.corelink.host.enrolment;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.corelink.cluster.history.SeenNodes;
import org.corelink.host.certificates.CertificateStore;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.certificates.HostNames;
import org.corelink.host.certificates.JoinedNodes.JoinedNode;
import org.corelink.shared.Impure;

/**
 * Waits until the joined nodes have fetched the present keys of the cluster, and finds out which have not. For the node with
 * the CA. Blocks.
 */
@Impure
public final class KeyDistribution {
    /** Interval of the agents (15 s), time limit of a request (10 s), a search for the CA (20 s), and a reserve. */
    public static final Duration LIMIT = Duration.ofSeconds(60);

    /** Two intervals of the agents: enough for a node that runs although its gossip does not arrive here. */
    static final Duration ABSENT_LIMIT = Duration.ofSeconds(30);

    /** Time between two looks at the deliveries. */
    static final Duration INTERVAL = Duration.ofSeconds(2);

    /** Time in which a running console uses keys that its node has fetched: it looks every 5 s. */
    public static final Duration USE_TIME = Duration.ofSeconds(10);

    private final CertificateStore store;
    private final HostNames self;
    private final InstantSource clock;
    private final Pause pause;

    public KeyDistribution(CertificateStore store, HostNames self, InstantSource clock, Pause pause) {
        this.store = store;
        this.self = self;
        this.clock = clock;
        this.pause = pause;
    }

    public interface Pause {
        void of(Duration time) throws InterruptedException;
    }

    public enum Presence {
        /** Its gossip arrives here. */
        RUNNING,
        /** No gossip of it arrives here. */
        ABSENT,
        /** No console runs here that could receive its gossip. */
        UNKNOWN
    }

    /**
     * A node that has not fetched the present keys.
     *
     * @param name name of the node
     * @param lastRequest when it has fetched keys last; empty if it never has
     */
    public record MissingNode(String name, Presence presence, Optional<Instant> lastRequest) {
        /** The cause, as far as it is known, and the next step. */
        public String explanation() {
            String last = lastRequest
                    .map(time -> "last request " + time.truncatedTo(ChronoUnit.SECONDS))
                    .orElse("no request yet");
            return switch (presence) {
                case RUNNING ->
                    name + " is online but hasn't fetched the new keys (" + last
                            + "). To fetch them or see why it fails, run 'corelink regen-cert' there.";
                case ABSENT ->
                    name + " is offline (" + last + "). It will fetch the new keys when CoreLink starts there.";
                case UNKNOWN ->
                    name + " hasn't fetched the new keys (" + last
                            + "). Can't tell whether it's online, because CoreLink isn't running on this node."
                            + " Start it here.";
            };
        }
    }

    /**
     * Waits until all joined nodes have the present keys, or until the limit.
     *
     * @return the nodes that do not have them
     * @throws StoreException if the files of this node must not be used
     */
    public List<MissingNode> await(Duration limit) throws StoreException, InterruptedException {
        Duration waited = Duration.ZERO;
        List<MissingNode> missing = missing();
        while (!isOver(missing, waited, limit)) {
            pause.of(INTERVAL);
            waited = waited.plus(INTERVAL);
            missing = missing();
        }
        return missing;
    }

    private static boolean isOver(List<MissingNode> missing, Duration waited, Duration limit) {
        boolean allAreAbsent = missing.stream().allMatch(node -> node.presence() == Presence.ABSENT);
        return missing.isEmpty()
                || waited.compareTo(limit) >= 0
                || (allAreAbsent && waited.compareTo(ABSENT_LIMIT) >= 0);
    }

    /**
     * The nodes that do not have the present keys now.
     *
     * @throws StoreException if the files of this node must not be used
     */
    public List<MissingNode> missing() throws StoreException {
        SeenNodes seen = store.seenNodes(self);
        boolean isCurrent = seen.isCurrent(clock.instant());
        return store.joinedNodes(self).withoutPresentKeys().stream()
                .map(node -> new MissingNode(
                        node.name(), isCurrent ? presence(node, seen) : Presence.UNKNOWN, node.lastRequest()))
                .toList();
    }

    /** A node is known by its name or its address: it can be renamed, and the names of nodes with other keys are unknown. */
    private static Presence presence(JoinedNode node, SeenNodes seen) {
        return seen.nodes().stream()
                        .anyMatch(other -> other.name().equals(node.name())
                                || node.certified().contains(other.address()))
                ? Presence.RUNNING
                : Presence.ABSENT;
    }
}
