package org.corelink.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.corelink.gossip.Condition;
import org.corelink.gossip.Format;
import org.corelink.gossip.GossipStatus;
import org.corelink.gossip.Mode;
import org.corelink.gossip.RejectReason;
import org.corelink.gossip.RejectedSource;

/**
 * The causes for which nodes can be missing on this console, each with the next step.
 *
 * @param causes sentences for users, the most important first; empty if nothing indicates a missing node
 */
public record MissingNodes(List<String> causes) {
    /** Nothing indicates a missing node. */
    public static final MissingNodes NONE = new MissingNodes(List.of());

    /** A node that uses the unencrypted format sends three heartbeats in this time. */
    public static final Duration OPEN_SILENCE = Duration.ofSeconds(20);

    /** Only every twelfth encrypted heartbeat says which cluster it belongs to. */
    private static final Duration SEALED_SILENCE = Duration.ofSeconds(90);

    public MissingNodes {
        causes = List.copyOf(causes);
    }

    /**
     * The gossip of this node, as far as it explains missing nodes.
     *
     * @param publicInterfaces interfaces that are not used because their address is public
     * @param rejected sources of datagrams that this node rejects
     * @param hasPeers whether peers are configured
     */
    public record Gossip(
            Mode mode,
            int port,
            GossipStatus status,
            List<String> publicInterfaces,
            List<RejectedSource> rejected,
            Set<Condition> conditions,
            boolean hasPeers) {}

    public static MissingNodes of(Gossip gossip) {
        List<String> causes = new ArrayList<>();
        gossip.rejected().forEach(source -> causes.add(cause(source, gossip)));
        if (isAlone(gossip)) {
            gossip.publicInterfaces().stream()
                    .map(MissingNodes::unusedInterface)
                    .forEach(causes::add);
            if (gossip.rejected().isEmpty()) {
                causes.add(nothingArrives(gossip));
            }
        }
        return new MissingNodes(causes);
    }

    /** Whether it has stopped sending unencrypted packets, as each node does when encryption is turned on. Gossip remembers them for minutes. */
    public static boolean isOutdated(RejectedSource source, long nowNanos) {
        return source.reason() == RejectReason.NOT_SPOKEN
                && source.format().equals(Optional.of(Format.OPEN))
                && !isStillSending(source, nowNanos);
    }

    public static boolean isStillSending(RejectedSource source, long nowNanos) {
        Duration silence = source.format().equals(Optional.of(Format.SEALED)) ? SEALED_SILENCE : OPEN_SILENCE;
        return nowNanos - source.lastNanos() <= silence.toNanos();
    }

    /** Explains why an interface such as {@code eth0 (198.51.100.7)} is not used. */
    public static String unusedInterface(String publicInterface) {
        return publicInterface
                + " isn't used for cluster traffic because it has a public IP address. If the other nodes are on that"
                + " network, start CoreLink with"
                + " --interface"
                + " " + publicInterface.substring(0, publicInterface.indexOf(' '))
                + ".";
    }

    private static boolean isAlone(Gossip gossip) {
        return gossip.conditions().contains(Condition.ALONE)
                || gossip.conditions().contains(Condition.NO_INTERFACE);
    }

    private static String nothingArrives(Gossip gossip) {
        String interfaces = String.join(", ", gossip.status().interfaces());
        String where = interfaces.isEmpty() ? "" : " on " + interfaces;
        String silence = "No cluster traffic from other nodes" + where + ", port " + gossip.port() + ". ";
        if (gossip.hasPeers()) {
            return silence + "Check that CoreLink is running on the --peer nodes and that firewalls allow UDP ports "
                    + gossip.port() + " and " + (gossip.port() + 1) + ".";
        }
        return silence
                + "Check that all nodes use the same --gossip-port. If the network drops multicast, start each"
                + " node with --peer and the name of another node.";
    }

    private static String cause(RejectedSource source, Gossip gossip) {
        String address = source.address().getHostAddress();
        boolean sealed = source.format().filter(Format.SEALED::equals).isPresent();
        return switch (source.reason()) {
            case FOREIGN_SUBNET ->
                address + " is outside the subnet of "
                        + String.join(", ", gossip.status().interfaces())
                        + ". Check the netmask on both nodes. To connect subnets, turn on encryption and use --peer.";
            case NOT_SPOKEN -> notSpoken(address, sealed, gossip.mode());
            case UNKNOWN_EPOCH, FORGED ->
                address
                        + " is using a different cluster key. Likely cause: a missed key rotation, or a CA that was"
                        + " restored from a backup. Run corelink regen-cert on that node, which says what to do if it"
                        + " fails.";
            case TOO_MANY_MEMBERS -> address + " can't join because the cluster has reached the limit of 254 nodes.";
            default ->
                address
                        + " is sending packets that this version can't read. Either it runs a newer version of"
                        + " CoreLink, or another application is using port " + gossip.port() + ".";
        };
    }

    private static String notSpoken(String address, boolean sealed, Mode mode) {
        if (!sealed) {
            return address + " is unencrypted, but this cluster is encrypted. To add it, run corelink invite here, then"
                    + " corelink join on that node.";
        }
        return mode == Mode.OPEN
                ? address + " is in an encrypted cluster that this node hasn't joined. To join it, run corelink invite"
                        + " on that node, then corelink join here."
                : address + " is in a different encrypted cluster. To move it to this one, run corelink invite"
                        + " here, then corelink join on that node with --merge.";
    }
}
