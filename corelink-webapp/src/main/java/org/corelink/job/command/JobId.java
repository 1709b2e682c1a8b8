package org.corelink.job.command;

import java.util.List;
import java.util.stream.Gatherers;
import org.corelink.gossip.NodeId;
import org.corelink.job.cluster.JobPart;

/**
 * A job's number on its node, or its ID in Slurm.
 *
 * @param slurmJob empty unless the node is {@link JobPart#SLURM}
 */
public record JobId(NodeId node, long number, String slurmJob) {
    /** A local command takes 256 arguments. */
    private static final int PER_ARGUMENT = 100;

    public JobId(NodeId node, long number) {
        this(node, number, "");
    }

    public static JobId of(JobPart part) {
        return part.isOnlyInSlurm()
                ? inSlurm(part.record().labels().slurmJob())
                : new JobId(part.node(), part.record().number());
    }

    /** For an ID such as {@code 4711} or {@code 4711_3}. */
    static JobId inSlurm(String id) {
        return new JobId(JobPart.SLURM, JobPart.slurmNumber(id), id);
    }

    boolean isInSlurm() {
        return !slurmJob.isEmpty();
    }

    /** Arguments that mean these jobs on every node, whatever names the nodes have. */
    public static List<String> arguments(List<JobId> ids) {
        return ids.stream()
                .map(id -> id.node.value() + "/" + (id.isInSlurm() ? id.slurmJob : Long.toString(id.number)))
                .gather(Gatherers.windowFixed(PER_ARGUMENT))
                .map(some -> String.join(",", some))
                .toList();
    }
}
