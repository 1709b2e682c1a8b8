package org.corelink.job.slurm;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.corelink.cluster.NodeView;
import org.corelink.job.QueueEngine;
import org.corelink.node.Section;

/**
 * Section 11 of the payload, which a node publishes while Slurm manages its GPUs: a byte that is 1 with {@code queue = slurm}, the length of
 * the name, and the name.
 *
 * @param name the node's name in Slurm
 */
public record SlurmNode(String name, QueueEngine engine) {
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

    private byte[] write() {
        return ByteBuffer.allocate(2 + name.length())
                .put((byte) (engine == QueueEngine.SLURM ? 1 : 0))
                .put((byte) name.length())
                .put(name.getBytes(StandardCharsets.US_ASCII))
                .array();
    }

    private static SlurmNode read(byte[] bytes) {
        return new SlurmNode(
                new String(bytes, 2, Byte.toUnsignedInt(bytes[1]), StandardCharsets.US_ASCII),
                bytes[0] == 1 ? QueueEngine.SLURM : QueueEngine.BUILTIN);
    }
}
