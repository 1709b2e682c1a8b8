package org.corelink.host.machine;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.corelink.cluster.MissingNodes;
import org.corelink.cluster.simulation.SimulatedNodes;
import org.corelink.gossip.Condition;
import org.corelink.gossip.Format;
import org.corelink.gossip.GossipStatus;
import org.corelink.gossip.Mode;
import org.corelink.gossip.MulticastCheck;
import org.corelink.gossip.MulticastCheck.Sender;
import org.corelink.gossip.RejectReason;
import org.corelink.gossip.RejectedSource;

/** Lists the nodes from which this host receives datagrams, and reasons for missing nodes. */
public final class ClusterFindings {
    private static final String SUBJECT = "Other nodes";

    private ClusterFindings() {}

    /**
     * The settings of the cluster on this host.
     *
     * @param mode formats of gossip
     * @param port UDP port of the cluster
     * @param hasPeers whether peers are configured
     */
    public record ClusterSettings(Mode mode, int port, boolean hasPeers) {}

    /**
     * The findings.
     *
     * @param heard the multicasts that arrive here
     * @param missing causes of which the running console of this host knows
     */
    public static List<Finding> of(MulticastCheck heard, ClusterSettings settings, List<String> missing) {
        List<Sender> others =
                heard.senders().stream().filter(sender -> !sender.isOwn()).toList();
        List<RejectedSource> rejected = others.stream()
                .flatMap(sender -> rejected(sender, settings).stream())
                .toList();
        int accepted = others.size() - rejected.size();
        List<Finding> findings = new ArrayList<>();
        if (accepted > 0) {
            findings.add(Finding.ok(
                    SUBJECT,
                    (accepted == 1 ? "1 node" : accepted + " nodes") + " seen on "
                            + String.join(", ", heard.interfaces()) + ", port " + settings.port()));
        }
        MissingNodes explained = MissingNodes.of(new MissingNodes.Gossip(
                settings.mode(),
                settings.port(),
                new GossipStatus(heard.interfaces(), 0, -1),
                heard.publicInterfaces(),
                rejected,
                accepted > 0 ? Set.of() : Set.of(Condition.ALONE),
                settings.hasPeers()));
        Stream.concat(explained.causes().stream(), missing.stream())
                .distinct()
                .forEach(cause -> findings.add(Finding.warn(SUBJECT, cause, "")));
        return findings;
    }

    private static Optional<RejectedSource> rejected(Sender sender, ClusterSettings settings) {
        if (SimulatedNodes.isAddress(sender.address())) {
            // They use both formats, like the console that simulates them, which does not store this.
            return Optional.empty();
        }
        Optional<RejectReason> reason = Optional.empty();
        if (!sender.isLocal()) {
            reason = Optional.of(RejectReason.FOREIGN_SUBNET);
        } else if (sender.format().isEmpty()) {
            reason = Optional.of(RejectReason.UNKNOWN_FORMAT);
        } else if (!isSpoken(sender.format().get(), settings.mode())) {
            reason = Optional.of(RejectReason.NOT_SPOKEN);
        }
        return reason.map(why -> new RejectedSource(sender.address(), why, sender.format(), 1, 0));
    }

    private static boolean isSpoken(Format format, Mode mode) {
        return mode == Mode.MIXED || (format == Format.OPEN) == (mode == Mode.OPEN);
    }
}
