package org.corelink.job.cluster;

import java.time.Instant;
import org.corelink.gossip.NodeId;
import org.corelink.job.JobRecord;

/**
 * A job's record, and the node that it is from.
 *
 * @param lastOnline when this node last saw that one online
 */
public record JobPart(NodeId node, String host, JobRecord record, Instant lastOnline) {
    /** The same on all nodes. */
    public String id() {
        return record.labels().formerId().isEmpty()
                ? node.value() + "-" + record.number()
                : record.labels().formerId();
    }

    /** {@code "ws2/17"}; empty on a node of a release without records. */
    public String shortId() {
        return record.number() == 0 ? "" : host + "/" + record.number();
    }

    public boolean hasId(String id) {
        return !id.isEmpty() && (id().equals(id) || shortId().equals(id));
    }
}
