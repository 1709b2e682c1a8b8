package org.corelink.job.slurm;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import org.corelink.cluster.ClusterState.FoundProblem;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.gossip.MemberState;
import org.corelink.job.JobRecord;
import org.corelink.job.QueueEngine;
import org.corelink.node.Detail;
import org.corelink.node.Section;
import org.corelink.node.slurm.Closure;

/**
 * Section 11 of the payload, which a node publishes while Slurm manages its GPUs: a byte that is 1 with {@code queue = slurm}, the length of
 * the name, and the name. Since 0.03.4, a closed node adds its state, a tab and the reason in UTF-8.
 *
 * @param name the node's name in Slurm
 */
public record SlurmNode(String name, QueueEngine engine, Closure closure) {
    public static final Section<SlurmNode> SECTION = new Section<>(11, SlurmNode::write, SlurmNode::read);

    public SlurmNode {
        // It ends up among the arguments of sbatch.
        if (!isName(name)) {
            throw new IllegalArgumentException("invalid node name");
        }
    }

    public static boolean isName(String text) {
        return text.matches("\\w[\\w.-]{0,254}");
    }

    public static Optional<SlurmNode> of(NodeView node) {
        return node.state().host().sections().get(SECTION);
    }

    /** Whether the node has {@code queue = slurm}. */
    public static boolean isEngineOf(NodeView node) {
        return of(node).filter(slurm -> slurm.engine == QueueEngine.SLURM).isPresent();
    }

    /** For somebody who takes GPUs past Slurm; empty unless Slurm manages the node. */
    public static Optional<String> warning(NodeView node, String what) {
        return of(node).map(_ -> "Warning: Slurm manages the GPUs on " + node.name() + " and doesn't know about this "
                + what
                + ", so it can give them to others. Use sbatch or salloc, or ask an admin to set queue = slurm.");
    }

    /** Whether it's a job of {@code run -d} whose node has gone back to the built-in queue meanwhile. */
    public static boolean hasOutlivedSlurm(JobRecord job, NodeView node) {
        return job.labels().isHandedToSlurm() && of(node).isEmpty();
    }

    /** The alert of an online node with {@code queue = slurm} that gets no jobs, unless somebody has announced that. */
    public static Optional<FoundProblem> problem(NodeView node, Instant now) {
        SlurmNode slurm = of(node).orElse(null);
        if (slurm == null || !isEngineOf(node) || node.membership() != MemberState.ONLINE) {
            return Optional.empty();
        }
        Closure closure = slurm.closure;
        boolean isAnnounced =
                closure.state().equals(Closure.PLANNED) || node.maintenance(now).isPresent();
        if (!closure.isClosed() || isAnnounced) {
            return Optional.empty();
        }
        Detail detail = new Detail.SlurmState(slurm.name, closure.state(), closure.reason());
        return Optional.of(
                new FoundProblem(node.id(), new Problem(ProblemKind.SLURM_CLOSED, null, null, detail, node.name())));
    }

    private byte[] write() {
        byte[] state =
                (closure.isClosed() ? closure.state() + "\t" + closure.reason() : "").getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(2 + name.length() + state.length)
                .put((byte) (engine == QueueEngine.SLURM ? 1 : 0))
                .put((byte) name.length())
                .put(name.getBytes(StandardCharsets.US_ASCII))
                .put(state)
                .array();
    }

    private static SlurmNode read(byte[] bytes) {
        int end = 2 + Byte.toUnsignedInt(bytes[1]);
        String[] state = new String(bytes, end, bytes.length - end, StandardCharsets.UTF_8).split("\t", -1);
        return new SlurmNode(
                new String(bytes, 2, end - 2, StandardCharsets.US_ASCII),
                bytes[0] == 1 ? QueueEngine.SLURM : QueueEngine.BUILTIN,
                state.length < 2 ? Closure.NONE : new Closure(state[0], state[1]));
    }
}
