package org.corelink.job.cluster;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.corelink.gossip.GossipNode;
import org.corelink.gossip.NodeId;
import org.corelink.gossip.Payload;
import org.corelink.job.JobResult;
import org.corelink.job.NodeJobs;
import org.corelink.job.NodeJobs.Revision;
import org.corelink.job.cluster.RecordMessage.Batch;
import org.corelink.job.cluster.RecordMessage.Request;
import org.corelink.node.HostReading;

/**
 * Copies job records between nodes. A node sends each change to the others once, and publishes its latest revision in its heartbeats. A node that
 * finds itself behind asks for the rest. Nothing is sent while nothing changes. Thread-safe.
 */
public final class JobExchange {
    /** About so many records fit into a packet. */
    static final int BATCH = 16;

    /** Gossip accepts 50 packets a second from a node, and needs half of them itself. */
    private static final int MAX_PACKETS = 20;

    /** What this node asks for in a second, from all nodes. A default socket buffer holds that many. */
    private static final int MAX_REQUESTED_PACKETS = 80;

    /** More changes in a second than this many packets hold are left to requests. */
    private static final int MAX_PUSHED_PACKETS = 4;

    private static final System.Logger LOG = System.getLogger(JobExchange.class.getName());

    private final int log;
    private final Optional<NodeJobs> own;
    private final Replicas replicas;
    private final BiConsumer<NodeId, Payload> network;

    /** The tick in which each node that is ahead was last asked. */
    private final Map<NodeId, Long> asked = new HashMap<>();

    private long ticks;
    private long pushed;

    /**
     * @param log see {@link RecordHead}
     * @param own empty if this node writes no records
     */
    public JobExchange(int log, Optional<NodeJobs> own, Replicas replicas, BiConsumer<NodeId, Payload> network) {
        this.log = log;
        this.own = own;
        this.replicas = replicas;
        this.network = network;
        pushed = own.map(NodeJobs::revision).orElse(0L);
    }

    public HostReading addTo(HostReading host) {
        return own.map(records -> host.with(RecordHead.SECTION, new RecordHead(log, records.revision())))
                .orElse(host);
    }

    /** Sends this node's changes, and asks for those of others. Called once a second. */
    public synchronized void tick(Instant now) {
        long revision = own.map(NodeJobs::revision).orElse(0L);
        if (revision > pushed) {
            List<NodeId> receivers = replicas.receivers();
            List<Payload> packets =
                    receivers.isEmpty() ? List.of() : packets(pushed, Integer.MAX_VALUE, MAX_PUSHED_PACKETS, now);
            receivers.forEach(node -> packets.forEach(packet -> network.accept(node, packet)));
            if (packets.size() == MAX_PUSHED_PACKETS) {
                // This shows the others their gap. The next heartbeat can be many seconds away.
                Payload end = new Batch(log, revision, revision, null, List.of()).encode();
                receivers.forEach(node -> network.accept(node, end));
            }
            pushed = revision;
        }
        request();
    }

    /** Nodes take turns, so one that doesn't respond delays no other. */
    private void request() {
        ticks++;
        List<Replicas.Gap> gaps = replicas.gaps();
        asked.keySet().retainAll(gaps.stream().map(Replicas.Gap::node).collect(Collectors.toSet()));
        long budget = MAX_REQUESTED_PACKETS;
        for (Replicas.Gap gap : gaps.stream()
                .sorted(Comparator.comparing(each -> asked.getOrDefault(each.node(), 0L)))
                .toList()) {
            budget -= Math.min(
                    MAX_PACKETS, 1 + Math.min(gap.changes(), gap.request().limit()) / BATCH);
            if (budget < 0) {
                return;
            }
            asked.put(gap.node(), ticks);
            network.accept(gap.node(), gap.request().encode());
        }
    }

    public void onMessage(NodeId from, Payload data, Instant now) {
        try {
            switch (RecordMessage.decode(data).orElse(null)) {
                case Request request
                when request.log() == log ->
                    packets(request.after(), request.limit(), MAX_PACKETS, now)
                            .forEach(packet -> network.accept(from, packet));
                case Batch batch -> replicas.accept(from, batch);
                case null, default -> {}
            }
        } catch (IllegalArgumentException e) {
            LOG.log(System.Logger.Level.DEBUG, "Ignored an invalid message from node " + from, e);
        }
    }

    /** The first changes after a revision. Of the finished jobs, only the newest of the last days are sent. */
    private List<Payload> packets(long after, int limit, int maxPackets, Instant now) {
        // Read first, so that a change in between is sent rather than skipped.
        long revision = own.map(NodeJobs::revision).orElse(0L);
        List<Revision> changes = own.map(records -> records.after(after)).orElse(List.of());
        Deque<Revision> wanted = new ArrayDeque<>();
        Instant omitted = null;
        int finished = 0;
        for (Revision change : changes.reversed()) {
            JobResult result = change.job().result();
            if (result == null || (result.noticed().isAfter(now.minus(Replicas.KEPT)) && ++finished <= limit)) {
                wanted.addFirst(change);
            } else if (omitted == null) {
                omitted = result.time();
            }
        }

        long last = changes.isEmpty() ? revision : changes.getLast().number();
        return pack(List.copyOf(wanted), new Batch(log, after, last, omitted, List.of()), maxPackets);
    }

    private static List<Payload> pack(List<Revision> changes, Batch whole, int maxPackets) {
        List<Payload> packets = new ArrayList<>();
        long after = whole.after();
        int start = 0;
        int size = BATCH;
        while (after < whole.upTo() && packets.size() < maxPackets) {
            int end = Math.min(changes.size(), start + size);
            long upTo =
                    end == changes.size() ? whole.upTo() : changes.get(end - 1).number();
            Instant omitted = packets.isEmpty() ? whole.omitted() : null;
            Payload packet = new Batch(
                            whole.log(),
                            after,
                            upTo,
                            omitted,
                            changes.subList(start, end).stream()
                                    .map(Revision::job)
                                    .toList())
                    .encode();
            if (packet.length() > GossipNode.MAX_DIRECT_BYTES && end - start > 1) {
                size = (end - start) * 3 / 4;
                continue;
            }
            if (packet.length() > GossipNode.MAX_DIRECT_BYTES) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "Job {0} has too many processes to be shown on other nodes until it ends.",
                        changes.get(start).job().number());
                packet = new Batch(whole.log(), after, upTo, omitted, List.of()).encode();
            }
            packets.add(packet);
            after = upTo;
            start = end;
        }
        return packets;
    }
}
