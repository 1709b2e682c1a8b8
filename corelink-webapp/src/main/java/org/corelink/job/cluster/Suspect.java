package org.corelink.job.cluster;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.corelink.cluster.health.DetailText;
import org.corelink.gossip.NodeId;
import org.corelink.job.JobRecord;
import org.corelink.node.Detail;
import org.jspecify.annotations.Nullable;

/**
 * A GPU or node that may stop a run.
 *
 * @param rank the most likely reasons have the lowest
 * @param host name of the node
 * @param gpu index of the GPU; null for the whole node
 * @param cause what is wrong there
 * @param since when that began; null if unknown
 */
public record Suspect(
        Rank rank,
        NodeId node,
        String host,
        @Nullable Integer gpu,
        Detail cause,
        @Nullable Instant since) {

    static final Comparator<Suspect> BY_TIME = Comparator.comparing(
                    Suspect::since, Comparator.nullsLast(Comparator.<Instant>naturalOrder()))
            .thenComparing(Suspect::host)
            .thenComparing(Suspect::gpu, Comparator.nullsLast(Comparator.naturalOrder()));

    static Suspect of(JobPart part, JobRecord.WorkerExit exit) {
        return new Suspect(
                Rank.PROCESS_ENDED,
                part.node(),
                part.host(),
                exit.gpu(),
                new Detail.ProcessExit(exit.reason()),
                exit.time());
    }

    /** The reasons, the most likely first. */
    public enum Rank {
        /** The GPU is lost, or the driver reports an error. */
        GPU_FAILED,
        /** The node does not answer. */
        NODE_DOWN,
        /** The process of the run has ended. */
        PROCESS_ENDED,
        /** The GPU does nothing, while all others wait. */
        DIFFERENT
    }

    /** {@code "ws5, GPU 3"}. */
    public String place() {
        return gpu == null ? host : host + ", GPU " + gpu;
    }

    /** The cause as a clause that follows "Likely cause:": {@code "the process on GPU 5 exited with code 1"}. */
    public String evidence() {
        return DetailText.jobCause(cause, host, gpu == null ? List.of() : List.of(gpu), false);
    }
}
