package org.corelink.job.cluster;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.health.DetailText;
import org.corelink.gossip.NodeId;
import org.corelink.job.cluster.Job.JobGpu;
import org.corelink.job.cluster.Suspect.Rank;
import org.corelink.node.Detail;

/**
 * A stall that has been reported. It lasts until the job makes progress or its waiting workers exit, whatever else becomes unknown.
 *
 * @param waiting the GPUs that were waiting when it was found, with their processes
 * @param suspects never empty. The first one keeps its place, because the alert is about it
 * @param progress the number of consecutive samples in which the job has worked
 */
record Stall(Instant since, List<JobGpu> waiting, List<Suspect> suspects, int progress) {
    /** A single sample can be a glitch. */
    private static final int MIN_PROGRESS = 2;

    Stall {
        waiting = List.copyOf(waiting);
        suspects = List.copyOf(suspects);
    }

    /** The stall after another sample, in which these causes were found. */
    Stall after(boolean isWorking, List<Suspect> found, Map<NodeId, NodeView> nodes) {
        Suspect first = suspects.getFirst();
        Suspect updated = found.stream()
                .filter(each -> isSamePlace(each, first) && !losesReason(each, first))
                .findFirst()
                .orElseGet(() -> inPastIfBack(first, nodes));
        List<Suspect> all = Stream.concat(Stream.of(updated), found.stream().filter(each -> !isSamePlace(each, first)))
                .toList();
        return new Stall(since, waiting, all, isWorking ? progress + 1 : 0);
    }

    private static boolean isSamePlace(Suspect one, Suspect other) {
        return one.node().equals(other.node()) && Objects.equals(one.gpu(), other.gpu());
    }

    /** A node only publishes an exit reason for a few minutes. */
    private static boolean losesReason(Suspect newer, Suspect older) {
        return newer.cause().equals(new Detail.ProcessExit(null)) && older.cause() instanceof Detail.ProcessExit;
    }

    private static Suspect inPastIfBack(Suspect suspect, Map<NodeId, NodeView> nodes) {
        NodeView node = nodes.get(suspect.node());
        if (!(suspect.cause() instanceof Detail.NodeOffline) || node == null || !node.isAlive()) {
            return suspect;
        }
        Detail past = new Detail.Text(DetailText.jobCause(suspect.cause(), suspect.host(), List.of(), true));
        return new Suspect(Rank.NODE_DOWN, suspect.node(), suspect.host(), null, past, suspect.since());
    }

    boolean hasProgress() {
        return progress >= MIN_PROGRESS;
    }
}
