package org.corelink.ui.api;

import io.prometheus.metrics.model.snapshots.Labels;
import java.util.Map;
import java.util.Set;
import org.corelink.gossip.Condition;
import org.corelink.gossip.GossipCounters;
import org.corelink.gossip.GossipStatus;
import org.corelink.shared.EnumWords;
import org.corelink.ui.api.ClusterMetrics.Families;

/** CoreLink's own counters, of the node that is scraped. */
final class GossipMetrics {
    private GossipMetrics() {}

    static void add(Families families, GossipCounters counters, GossipStatus status, Set<Condition> conditions) {
        received(families, counters, status);
        sent(families, counters);
        verdicts(families, counters);
        for (Condition condition : Condition.values()) {
            families.gauge(
                    "corelink_gossip_limited",
                    "Whether this condition is limiting the node's cluster traffic",
                    Labels.of("limit", EnumWords.of(condition)),
                    conditions.contains(condition));
        }
        families.gauge(
                "corelink_gossip_receive_buffer_bytes",
                "Smallest socket receive buffer",
                Labels.EMPTY,
                status.receiveBufferBytes());
    }

    private static void received(Families families, GossipCounters counters, GossipStatus status) {
        counter(families, "received_datagrams", "Packets received", counters.received());
        counter(families, "received_bytes", "UDP bytes received", counters.receivedBytes());
        byWord(families, "accepted_datagrams", "Packets accepted, by type", "type", counters.accepted());
        byWord(families, "rejected_datagrams", "Packets rejected, by reason", "reason", counters.rejected());
        counter(families, "own_echoes", "The node's own multicast packets that were looped back", counters.ownEchoes());
        if (status.kernelDrops() >= 0) {
            counter(
                    families,
                    "kernel_dropped_datagrams",
                    "Packets dropped by the kernel because a buffer was full",
                    status.kernelDrops());
        }
    }

    private static void sent(Families families, GossipCounters counters) {
        byWord(families, "sent_messages", "Messages sent, by type", "type", counters.sent());
        counter(families, "sent_datagrams", "Packets sent", counters.sentDatagrams());
        counter(families, "sent_bytes", "UDP bytes sent", counters.sentBytes());
        counter(families, "send_failures", "Packets that failed to send", counters.sendFailures());
        counter(families, "refusals", "ICMP port unreachable errors from other nodes", counters.refusals());
    }

    private static void verdicts(Families families, GossipCounters counters) {
        counter(families, "suspected_members", "Times a node was suspected to be offline", counters.suspected());
        counter(families, "condemned_members", "Times a node was confirmed offline", counters.condemned());
        counter(
                families,
                "refutations",
                "Times this node refuted a report that it was unreachable",
                counters.refuted());
        counter(families, "faults", "Errors in the gossip thread", counters.faults());
    }

    private static void counter(Families families, String name, String help, long value) {
        families.counter("corelink_gossip_" + name, help, Labels.EMPTY, value);
    }

    private static void byWord(
            Families families, String name, String help, String label, Map<? extends Enum<?>, Long> counts) {
        counts.entrySet().stream()
                .sorted(Map.Entry.comparingByKey((one, other) -> one.name().compareTo(other.name())))
                .forEach(count -> families.counter(
                        "corelink_gossip_" + name,
                        help,
                        Labels.of(label, EnumWords.of(count.getKey())),
                        count.getValue()));
    }
}
