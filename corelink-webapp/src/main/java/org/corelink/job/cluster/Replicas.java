package org.corelink.job.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.gossip.NodeId;
import org.corelink.job.JobRecord;
import org.corelink.job.NodeJobs;
import org.jspecify.annotations.Nullable;

/** The records of all nodes: this node's own, and copies of the others'. Thread-safe. */
public final class Replicas {
    /** How long other nodes' finished jobs are kept. */
    public static final Duration KEPT = Duration.ofDays(7);

    /** How many of them are kept. Each node gets an equal share. */
    static final int MAX_RECORDS = 20_000;

    private final Map<NodeId, Replica> nodes = new HashMap<>();
    private @Nullable NodeId self;

    /** This node writes these records itself. */
    public synchronized void useOwn(NodeId id, String host, NodeJobs records) {
        self = id;
        nodes.put(id, new Replica(id, host, Instant.MAX, records));
    }

    synchronized int limit() {
        return MAX_RECORDS / Math.max(1, nodes.size() - (self == null ? 0 : 1));
    }

    /** Follows the cluster. {@code isSample} is whether to look at the processes of nodes without records. */
    synchronized void update(ClusterView view, boolean isSample, Instant now) {
        nodes.values().forEach(replica -> replica.head = null);
        for (NodeView node : view.nodes()) {
            if (node.isAlive()) {
                Replica replica =
                        nodes.computeIfAbsent(node.id(), id -> new Replica(id, node.name(), now, new NodeJobs()));
                replica.host = node.name();
                replica.lastOnline = now;
                replica.isSimulated = node.state().simulated();
                if (!node.id().equals(self)) {
                    update(replica, node, isSample, now);
                }
            }
        }
        if (isSample) {
            trim(now);
        }
    }

    private static void update(Replica replica, NodeView node, boolean isSample, Instant now) {
        Optional<RecordHead> head = RecordHead.of(node).filter(_ -> !node.unverified());
        head.ifPresent(replica::onHead);
        if (head.isEmpty()
                && isSample
                && node.state().hasReadGpus()
                && !node.state().host().isPartial()) {
            if (replica.isSimulated) {
                replica.simulated.update(node, now);
            } else {
                replica.onNoHead();
                replica.legacy.update(node, now);
            }
        }
    }

    private void trim(Instant now) {
        nodes.values().removeIf(replica -> !replica.node.equals(self) && replica.lastOnline.isBefore(now.minus(KEPT)));
        others().forEach(replica ->
                replica.records.trim(limit(), now.minus(KEPT)).ifPresent(replica::omit));
    }

    private Stream<Replica> others() {
        return nodes.values().stream().filter(replica -> !replica.node.equals(self));
    }

    synchronized void accept(NodeId from, RecordMessage.Batch batch) {
        Replica replica = nodes.get(from);
        if (replica != null && !from.equals(self)) {
            replica.accept(batch, limit());
            replica.records.trim(limit(), Instant.MIN).ifPresent(replica::omit);
        }
    }

    /** A node that has changes which haven't arrived. */
    record Gap(NodeId node, RecordMessage.Request request, long changes) {}

    synchronized List<Gap> gaps() {
        return others().filter(Replica::isBehind)
                .map(replica -> new Gap(replica.node, replica.request(limit()), replica.missing()))
                .toList();
    }

    /** The other nodes that are online and take records. */
    synchronized List<NodeId> receivers() {
        return others().filter(replica -> replica.head != null)
                .map(replica -> replica.node)
                .toList();
    }

    /** The nodes of which the limits hide jobs that are queued or ended after this time. */
    public synchronized List<NodeId> truncated(Instant since) {
        return others().filter(replica -> replica.lacksQueued || replica.omitted.isAfter(since))
                .map(replica -> replica.node)
                .toList();
    }

    /** The nodes whose records are still being fetched, as after a start. */
    public synchronized List<NodeId> loading() {
        return others().filter(replica -> replica.missing() > JobExchange.BATCH)
                .map(replica -> replica.node)
                .toList();
    }

    /** Changes whenever a record is added or changed. */
    synchronized long version() {
        return nodes.values().stream()
                .mapToLong(replica -> replica.records.revision())
                .sum();
    }

    /** The unfinished records and those that ended since a time, if they match, with all that may be parts of the same jobs. */
    synchronized List<JobPart> select(Instant since, Predicate<JobPart> filter) {
        Predicate<JobRecord> isRecent =
                job -> job.result() == null || !job.result().noticed().isBefore(since);
        List<JobPart> parts = parts(nodes.values().stream(), isRecent);
        parts.removeIf(filter.negate());
        Set<JobRecord> selected = Collections.newSetFromMap(new IdentityHashMap<>());
        parts.forEach(part -> selected.add(part.record()));
        Map<Object, Instant> starts = new HashMap<>();
        parts.forEach(part -> Optional.ofNullable(JobGrouping.key(part.record()))
                .ifPresent(key ->
                        starts.merge(key, part.record().begin(), BinaryOperator.minBy(Comparator.naturalOrder()))));
        Instant first = starts.values().stream().min(Comparator.naturalOrder()).orElse(null);
        if (first != null) {
            parts.addAll(parts(
                    nodes.values().stream(),
                    job -> (job.result() == null || job.result().time().isAfter(first))
                            && !selected.contains(job)
                            && starts.containsKey(JobGrouping.key(job))));
        }
        return parts;
    }

    private static List<JobPart> parts(Stream<Replica> replicas, Predicate<JobRecord> filter) {
        return replicas.flatMap(replica -> replica.records.select(filter).stream()
                        .filter(job -> !job.wasGivenBack())
                        .map(replica::part))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /** What can't be fetched again after a restart, or not soon enough to keep a stall. Simulated nodes start over. */
    synchronized List<JobPart> save() {
        return parts(others().filter(replica -> !replica.isSimulated), job -> job.number() == 0 || !job.isOver());
    }

    synchronized void restore(JobPart part) {
        Replica replica = nodes.computeIfAbsent(
                part.node(), id -> new Replica(id, part.host(), part.lastOnline(), new NodeJobs()));
        if (!part.node().equals(self) && replica.records.find(part.record()) == null) {
            replica.lastOnline = part.lastOnline().isAfter(replica.lastOnline) ? part.lastOnline() : replica.lastOnline;
            replica.records.put(part.record());
        }
    }

    /** Replaces the nodes that {@code other} has. */
    synchronized void adopt(Replicas other) {
        nodes.putAll(other.nodes);
    }
}
