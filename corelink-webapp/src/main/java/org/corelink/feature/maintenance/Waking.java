package org.corelink.feature.maintenance;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.shared.Impure;
import org.corelink.shared.files.FileErrors;

/** Wakes nodes for the page: sends packets until the node runs again. One thread looks, any thread may begin. */
@Impure
final class Waking {
    /** Time for a server to start. */
    static final Duration LONGEST = Duration.ofMinutes(10);

    /** Some cards miss a packet while their host shuts down. */
    private static final Duration STEP = Duration.ofSeconds(10);

    private static final System.Logger LOG = System.getLogger(Waking.class.getName());

    private final BiFunction<List<String>, List<String>, List<String>> sender;
    private final WokenHosts woken;
    private final Map<String, Attempt> attempts = new ConcurrentHashMap<>();

    /** @param sender sends packets for addresses on interfaces, and returns the interfaces on which that was possible */
    Waking(BiFunction<List<String>, List<String>, List<String>> sender, WokenHosts woken) {
        this.sender = sender;
        this.woken = woken;
    }

    private record Attempt(OtherHost host, List<String> interfaces, Instant start, Instant sent) {}

    /** Begins to wake a host. Returns the interfaces on which packets are sent; none if that is impossible. */
    List<String> begin(OtherHost host, List<String> interfaces, Instant now) {
        List<String> used = sender.apply(host.addresses(), interfaces);
        if (!used.isEmpty()) {
            attempts.put(host.id(), new Attempt(host, used, now, now));
        }
        return used;
    }

    void look(ClusterView view, Instant now) {
        for (Attempt attempt : List.copyOf(attempts.values())) {
            OtherHost host = attempt.host;
            if (view.nodes().stream()
                    .filter(NodeView::isAlive)
                    .anyMatch(node -> node.id().value().equals(host.id()))) {
                attempts.remove(host.id());
                store(host, now);
            } else if (now.isAfter(attempt.start.plus(LONGEST))) {
                attempts.remove(host.id());
                LOG.log(
                        System.Logger.Level.WARNING,
                        "{0} didn''t come online within {1} minutes of the Wake-on-LAN packet.",
                        host.name(),
                        LONGEST.toMinutes());
            } else if (!now.isBefore(attempt.sent.plus(STEP))) {
                attempts.put(host.id(), new Attempt(host, attempt.interfaces, attempt.start, now));
                var _ = sender.apply(host.addresses(), attempt.interfaces);
            }
        }
    }

    private void store(OtherHost host, Instant now) {
        LOG.log(System.Logger.Level.INFO, "{0} woke up.", host.name());
        try {
            woken.add(host.addresses(), now);
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Couldn''t record that {0} was woken: {1}",
                    host.name(),
                    FileErrors.describe(e));
        }
    }
}
