package org.corelink.job.list;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeAccess;
import org.corelink.cluster.NodeView;
import org.corelink.gossip.NodeId;
import org.corelink.job.cluster.RecordHead;
import org.corelink.job.cluster.Replicas;
import org.corelink.node.gpu.GpuProcess;

/** A node whose jobs are missing from the list, or some of them. */
public record UnlistedNode(NodeId node, String host, Reason reason) {
    public enum Reason {
        UNENCRYPTED("Cluster traffic is unencrypted, so user and job names are hidden."),
        NOT_SHARED("User names aren't shared because of --people no or an older CoreLink release."),
        INCOMPLETE("Some GPU processes came without a user or a name. The node runs an older release, can't identify"
                + " them, or has too many to send."),
        UNREADABLE("CoreLink can't identify some GPU processes. The driver doesn't report them, or they are outside"
                + " CoreLink's container."),
        TRUNCATED("This node keeps only part of the other nodes' job records, to limit its memory."),
        LOADING("Their job records are still being fetched."),
        /** Its node is {@link JobPart#SLURM}. */
        SLURM("Slurm's queue can't be read, so its waiting jobs are missing. Check its controller with: scontrol ping");

        private final String text;

        Reason(String text) {
            this.text = text;
        }

        public String key() {
            return name().toLowerCase(Locale.ROOT);
        }

        public String text() {
            return text;
        }
    }

    /** {@code since} is the start of the listed period. */
    static List<UnlistedNode> of(ClusterView view, Replicas replicas, Instant since) {
        List<NodeId> truncated = replicas.truncated(since);
        List<NodeId> loading = replicas.loading();
        List<UnlistedNode> unlisted = new ArrayList<>();
        for (NodeView node : view.nodes()) {
            if (node.isAlive() && !node.state().host().isPartial() && (lacksProcesses(node) || lacksNames(node))) {
                unlisted.add(new UnlistedNode(node.id(), node.name(), reason(node)));
            } else if (loading.contains(node.id()) || truncated.contains(node.id())) {
                unlisted.add(new UnlistedNode(
                        node.id(), node.name(), loading.contains(node.id()) ? Reason.LOADING : Reason.TRUNCATED));
            }
        }
        return unlisted;
    }

    /** A failed GPU has an alert instead. Without access, even free GPUs can have future reservations. */
    private static boolean lacksProcesses(NodeView node) {
        // Records need no room in a heartbeat.
        return (node.self() || RecordHead.of(node).isEmpty())
                && node.state().gpus().stream()
                        .filter(gpu -> gpu.reading().processes() == null)
                        .anyMatch(gpu -> gpu.condition().isWorking()
                                && (NodeAccess.of(node) != NodeAccess.FULL || !node.isFree(gpu)));
    }

    /** Other nodes send the names of a new process a moment after its ID, so a few missing ones don't count there. */
    private static boolean lacksNames(NodeView node) {
        List<Boolean> isNamed = node.state().gpus().stream()
                .flatMap(gpu -> gpu.reading().jobs())
                .map(GpuProcess::owner)
                .filter(owner -> !Objects.equals(owner.program(), GpuProcess.Owner.ENDED.program()))
                .map(owner -> owner.user() != null && owner.program() != null && owner.startMinutes() != null)
                .toList();
        return isNamed.contains(false) && (node.self() || !isNamed.contains(true));
    }

    private static Reason reason(NodeView node) {
        if (node.self()) {
            return Reason.UNREADABLE;
        }
        return switch (NodeAccess.of(node)) {
            case UNENCRYPTED, NOT_JOINED -> Reason.UNENCRYPTED;
            case NOT_SHARED -> Reason.NOT_SHARED;
            case FULL -> Reason.INCOMPLETE;
        };
    }
}
