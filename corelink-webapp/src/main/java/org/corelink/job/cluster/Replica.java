package org.corelink.job.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.corelink.gossip.NodeId;
import org.corelink.job.JobRecord;
import org.corelink.job.NodeJobs;
import org.corelink.job.cluster.RecordMessage.Batch;
import org.jspecify.annotations.Nullable;

/** What this node has of one node's records. Guarded by {@link Replicas}. */
final class Replica {
    /** A node watches no more processes than this. */
    private static final int MAX_RUNNING = 1_024;

    private static final int MAX_WAITING = 32;

    final NodeId node;
    final NodeJobs records;
    final LegacyJobs legacy;
    final SimulatedRecords simulated;
    String host;
    Instant lastOnline;
    boolean isSimulated;

    /** Null unless the node is online and publishes records. */
    @Nullable
    RecordHead head;

    /** The latest end among the finished jobs that are missing because of the limits. */
    Instant omitted = Instant.MIN;

    /** Whether queued jobs are missing because of the limit. */
    boolean lacksQueued;

    private boolean hasLegacyJobs = true;
    private int log;

    /** All changes up to this revision have arrived. */
    private long cursor;

    /** Batches that arrived after a gap, by the revision that they follow. They wait, so that no older version replaces a newer one. */
    private final NavigableMap<Long, Batch> ahead = new TreeMap<>();

    /** Unfinished jobs until the node has sent them again, after its restart or a long gap. */
    private final Map<Long, JobRecord> unconfirmed = new HashMap<>();

    Replica(NodeId node, String host, Instant lastOnline, NodeJobs records) {
        this.node = node;
        this.host = host;
        this.lastOnline = lastOnline;
        this.records = records;
        legacy = new LegacyJobs(node, records);
        simulated = new SimulatedRecords(node, records);
    }

    /** The node publishes records, so its running jobs will come from there. */
    void onHead(RecordHead next) {
        if (next.log() != log) {
            log = next.log();
            startOver();
        }
        head = next;
        if (!isBehind() && records.unfinished() > 0) {
            unconfirmed.values().forEach(records::remove);
            unconfirmed.clear();
            if (hasLegacyJobs) {
                records.select(job -> !job.isOver() && job.number() == 0).forEach(records::remove);
            }
            hasLegacyJobs = false;
        }
        lacksQueued &= records.unfinished() > 0;
    }

    private void startOver() {
        cursor = 0;
        ahead.clear();
        unconfirmed.clear();
        records.select(job -> !job.isOver() && job.number() > 0).forEach(job -> unconfirmed.put(job.number(), job));
    }

    /** The node publishes no records, as after a downgrade. */
    void onNoHead() {
        head = null;
        hasLegacyJobs = true;
        log = 0;
        records.select(job -> !job.isOver() && job.number() > 0).forEach(records::remove);
    }

    boolean isBehind() {
        return missing() > 0;
    }

    long missing() {
        long announced = ahead.isEmpty() ? 0 : ahead.lastKey();
        return head == null ? 0 : Math.max(head.revision(), announced) - cursor;
    }

    RecordMessage.Request request(int limit) {
        return new RecordMessage.Request(log, cursor, limit);
    }

    void accept(Batch batch, int limit) {
        if (batch.log() != log || batch.upTo() <= cursor) {
            return;
        }
        // A job that is running here may be among the finished ones that were left out.
        if (batch.omitted() != null && batch.after() > 0) {
            startOver();
            return;
        }
        if (batch.after() > cursor && ahead.size() < MAX_WAITING) {
            ahead.merge(batch.after(), batch, Replica::longer);
        }
        for (Batch next = batch; next != null && next.after() <= cursor; ) {
            apply(next, limit);
            next = !ahead.isEmpty() && ahead.firstKey() <= cursor
                    ? ahead.pollFirstEntry().getValue()
                    : null;
        }
    }

    private static Batch longer(Batch one, Batch other) {
        return other.upTo() >= one.upTo() ? other : one;
    }

    private void apply(Batch batch, int limit) {
        if (batch.upTo() > cursor) {
            cursor = batch.upTo();
            omit(batch.omitted());
            batch.jobs().stream().filter(job -> job.number() > 0).forEach(job -> put(job, limit));
        }
    }

    private void put(JobRecord job, int limit) {
        unconfirmed.remove(job.number());
        JobRecord known = records.find(job);
        if (known == null && !job.isOver() && records.unfinished() >= limit + (job.isQueued() ? 0 : MAX_RUNNING)) {
            lacksQueued = true;
            return;
        }
        if (known == null && !job.labels().formerId().isEmpty()) {
            // This node has followed the same job before that one was upgraded.
            records.select(other -> other.number() == 0 && isSameJob(other, job))
                    .forEach(records::remove);
        }
        records.put(job);
    }

    private static boolean isSameJob(JobRecord one, JobRecord other) {
        return Objects.equals(JobGrouping.key(one), JobGrouping.key(other))
                && Duration.between(one.begin(), other.begin()).abs().compareTo(JobGrouping.TOGETHER) <= 0;
    }

    void omit(@Nullable Instant end) {
        omitted = end != null && end.isAfter(omitted) ? end : omitted;
    }

    JobPart part(JobRecord job) {
        return new JobPart(node, host, job, lastOnline, isSimulated);
    }
}
