package org.corelink.feature.admin;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.corelink.cluster.HeartbeatMatrix;
import org.corelink.cluster.NodeView;
import org.corelink.feature.admin.ClusterControl.GossipReport;
import org.corelink.feature.admin.ClusterControl.MemberEntry;
import org.corelink.gossip.GossipCounters;
import org.corelink.gossip.GroupKey;
import org.corelink.gossip.Keyring;
import org.corelink.gossip.MessageType;
import org.corelink.gossip.RejectReason;
import org.corelink.shared.EnumWords;
import org.corelink.ui.manager.AdminCommand;
import org.corelink.ui.manager.AdminCommand.Arguments;
import org.corelink.ui.manager.AdminCommand.CommandResult;
import org.corelink.ui.manager.AdminCommand.Effect;
import org.corelink.ui.manager.AdminCommand.Parameter;

/** The commands that are about the cluster. */
final class ClusterCommands {
    /** Stands where nothing is known. */
    static final String UNKNOWN = "-";

    private static final Parameter NODE = Parameter.required("node", "node name or ID");

    private final ClusterControl cluster;

    private ClusterCommands(ClusterControl cluster) {
        this.cluster = cluster;
    }

    /** @param page of this node */
    static List<AdminCommand> of(ClusterControl cluster, String page) {
        ClusterCommands commands = new ClusterCommands(cluster);
        return List.of(
                AdminCommand.plain(
                        "list",
                        Effect.READS,
                        "Lists all nodes, starting with this one: name, state, IP address, incarnation, seconds since"
                                + " the last heartbeat, and ID.",
                        _ -> commands.list()),
                new AdminCommand(
                        "gossip",
                        Effect.READS,
                        "Shows cluster traffic details: mode, keys, interfaces, limits, why nodes may be missing, and"
                                + " all counters.",
                        List.of(Parameter.flag("matrix", "Shows which nodes receive whose heartbeats.")),
                        arguments -> arguments.get("matrix").isPresent() ? commands.matrix() : commands.gossip()),
                AdminCommand.plain(
                                "resample",
                                Effect.REFRESHES,
                                "Refreshes this node's GPU, network, clock and disk metrics immediately.",
                                _ -> commands.resample())
                        .onPage(page),
                new AdminCommand(
                                "remove",
                                Effect.CHANGES,
                                "Removes an offline, unreachable or shut down node from this node's list.",
                                List.of(NODE),
                                commands::remove)
                        .onPage("/manager/nodes"));
    }

    private CommandResult remove(Arguments arguments) {
        String wanted = arguments.required(NODE.name());
        List<MemberEntry> named = cluster.members().stream()
                .filter(node -> node.id().value().equals(wanted) || node.name().equals(wanted))
                .toList();
        if (named.isEmpty()) {
            return CommandResult.failed("No node has the name or ID [" + wanted + "]. Use [list] to see all nodes.");
        }
        NodeRemoval removal = new NodeRemoval(cluster, named);
        List<MemberEntry> gone = removal.gone();
        if (gone.size() > 1) {
            return CommandResult.failed("Several nodes are named [" + wanted + "]. Use one of these IDs instead: "
                    + gone.stream().map(node -> node.id().value()).collect(Collectors.joining(", ")));
        }
        return removal.run()
                .map(obstacle -> CommandResult.failed("[" + wanted + "] " + obstacle))
                .orElseGet(() -> CommandResult.ok("Removed [" + wanted + "] from this node's list"));
    }

    private CommandResult list() {
        List<MemberEntry> members = cluster.members();
        String number = members.size() == 1 ? "1 node" : members.size() + " nodes";
        return CommandResult.ok(
                "Listed " + number, members.stream().map(ClusterCommands::line).toList());
    }

    /** Fields between tabs: a name can hold any other character that separates. */
    private static String line(MemberEntry member) {
        return String.join(
                "\t",
                member.name(),
                EnumWords.of(member.state()),
                member.address().orElse(UNKNOWN),
                member.incarnation().isPresent()
                        ? Long.toString(member.incarnation().getAsLong())
                        : UNKNOWN,
                member.age().map(ClusterCommands::seconds).orElse(UNKNOWN),
                member.id().value());
    }

    private static String seconds(Duration age) {
        return Long.toString(age.toSeconds());
    }

    private CommandResult gossip() {
        GossipReport report = cluster.gossip();
        List<String> lines = new ArrayList<>();
        lines.add("Mode: [" + EnumWords.of(report.mode()) + "]");
        lines.add("Keys: [" + report.keys().map(ClusterCommands::epochs).orElse("none: cluster traffic is unencrypted")
                + "]");
        lines.add("Interfaces: " + report.status().interfaces());
        lines.add("Receive buffer: [" + report.status().receiveBufferBytes() + " bytes]");
        lines.add("Dropped by the kernel: ["
                + known(report.status().kernelDrops()).map(Object::toString).orElse(UNKNOWN) + "]");
        lines.add("Limited by: " + report.limits());
        report.missing().causes().forEach(cause -> lines.add("Missing node: " + cause));
        counters(report.counters(), lines);
        return CommandResult.ok("Cluster traffic on this node", lines);
    }

    /** A row for each receiver, and a mark for each sender in the order of the rows. */
    private CommandResult matrix() {
        HeartbeatMatrix matrix = cluster.gossip().heartbeats();
        List<NodeView> nodes = matrix.senders();
        List<String> lines = new ArrayList<>();
        lines.add("Rows are receivers and columns are senders, in the same order:");
        lines.add(". received, X missing, - the node itself, ? not reported");
        for (NodeView receiver : nodes) {
            String marks =
                    nodes.stream().map(sender -> mark(matrix, receiver, sender)).collect(Collectors.joining());
            lines.add(marks + "\t" + receiver.name());
        }
        matrix.oneWayLinks()
                .map(link -> link.receiver().name() + " doesn't receive heartbeats from "
                        + link.sender().name() + ", but " + link.sender().name() + " receives them from "
                        + link.receiver().name() + ". Check the cable, switch port and firewall.")
                .forEach(lines::add);
        return CommandResult.ok("Heartbeats of " + nodes.size() + (nodes.size() == 1 ? " node" : " nodes"), lines);
    }

    private static String mark(HeartbeatMatrix matrix, NodeView receiver, NodeView sender) {
        if (receiver.id().equals(sender.id())) {
            return "-";
        }
        if (!receiver.state().host().gossip().isKnown()) {
            return "?";
        }
        return matrix.isMissing(receiver, sender) ? "X" : ".";
    }

    /** Which keys there are; never the keys. */
    private static String epochs(Keyring keys) {
        return "current " + keys.current().epoch() + ", previous " + epoch(keys.previous()) + ", next "
                + epoch(keys.next());
    }

    private static String epoch(Optional<GroupKey> key) {
        return key.map(present -> Integer.toString(present.epoch())).orElse(UNKNOWN);
    }

    private static Optional<Long> known(long count) {
        return count < 0 ? Optional.empty() : Optional.of(count);
    }

    private static void counters(GossipCounters counters, List<String> lines) {
        lines.add("Received: [" + counters.received() + " datagrams, " + counters.receivedBytes() + " bytes]");
        lines.add("Sent: [" + counters.sentDatagrams() + " datagrams, " + counters.sentBytes() + " bytes]");
        lines.add("Own echoes: [" + counters.ownEchoes() + "]");
        lines.add("Failed to send: [" + counters.sendFailures() + "]");
        lines.add("Refused by peers: [" + counters.refusals() + "]");
        lines.add("Suspected: [" + counters.suspected() + "]");
        lines.add("Condemned: [" + counters.condemned() + "]");
        lines.add("Refuted: [" + counters.refuted() + "]");
        lines.add("Faults: [" + counters.faults() + "]");
        Arrays.stream(MessageType.values())
                .forEach(type -> lines.add("Accepted " + EnumWords.underscored(type) + ": ["
                        + counters.accepted().getOrDefault(type, 0L) + "], sent ["
                        + counters.sent().getOrDefault(type, 0L) + "]"));
        Arrays.stream(RejectReason.values())
                .forEach(reason -> lines.add("Rejected " + EnumWords.underscored(reason) + ": ["
                        + counters.rejected().getOrDefault(reason, 0L) + "]"));
    }

    private CommandResult resample() {
        cluster.resample();
        return CommandResult.ok("Refreshing this node's metrics");
    }
}
