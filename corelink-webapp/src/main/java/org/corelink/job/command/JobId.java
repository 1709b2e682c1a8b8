package org.corelink.job.command;

import java.util.List;
import java.util.stream.Gatherers;
import org.corelink.gossip.NodeId;
import org.corelink.job.cluster.JobPart;

/** A job's number on its node. */
public record JobId(NodeId node, long number) {
    /** A local command takes 256 arguments. */
    private static final int PER_ARGUMENT = 100;

    public static JobId of(JobPart part) {
        return new JobId(part.node(), part.record().number());
    }

    /** Arguments that mean these jobs on every node, whatever names the nodes have. */
    public static List<String> arguments(List<JobId> ids) {
        return ids.stream()
                .map(id -> id.node.value() + "/" + id.number)
                .gather(Gatherers.windowFixed(PER_ARGUMENT))
                .map(some -> String.join(",", some))
                .toList();
    }
}
