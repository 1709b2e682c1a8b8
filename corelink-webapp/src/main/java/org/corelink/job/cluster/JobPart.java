package org.corelink.job.cluster;

import java.time.Instant;
import org.corelink.gossip.NodeId;
import org.corelink.job.JobRecord;

/**
 * A job's record, and the node that it is from.
 *
 * @param lastOnline when this node last saw that one online
 */
public record JobPart(NodeId node, String host, JobRecord record, Instant lastOnline, boolean isSimulated) {
    /** Stands in for the node of a job that is only known from Slurm's own list. */
    public static final NodeId SLURM = new NodeId("slurm-job");

    public JobPart(NodeId node, String host, JobRecord record, Instant lastOnline) {
        this(node, host, record, lastOnline, false);
    }

    /** {@code "slurm/4711"}. */
    public static String slurmId(String slurmJob) {
        return "slurm/" + slurmJob;
    }

    /** The 4711 of {@code 4711_3} or {@code 4711+1}. */
    public static long slurmNumber(String slurmJob) {
        return Long.parseLong(slurmJob.split("[_+]", 2)[0]);
    }

    public boolean isOnlyInSlurm() {
        return node.equals(SLURM);
    }

    /** The same on all nodes. */
    public String id() {
        return record.labels().formerId().isEmpty()
                ? node.value() + "-" + record.number()
                : record.labels().formerId();
    }

    /** {@code "ws2/17"}, or the ID with which it was submitted to Slurm; empty on a node of a release without records. */
    public String shortId() {
        return isOnlyInSlurm() || record.labels().isHandedToSlurm()
                ? slurmId(record.labels().slurmJob())
                : idOnNode();
    }

    private String idOnNode() {
        return record.number() == 0 || isOnlyInSlurm() ? "" : host + "/" + record.number();
    }

    public boolean hasId(String id) {
        return !id.isEmpty()
                && (id().equals(id)
                        || idOnNode().equals(id)
                        || (record.labels().isSlurmJob()
                                && slurmId(record.labels().slurmJob()).equals(id)));
    }
}
