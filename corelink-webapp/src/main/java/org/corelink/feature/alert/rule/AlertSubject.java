package org.corelink.feature.alert.rule;

import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.health.Problem;
import org.corelink.gossip.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * What an alert is about. Every console names it in the same way.
 *
 * @param rule name of the rule
 * @param node null for an alert about many nodes
 * @param gpu index of the GPU; null for an alert about the whole node
 */
public record AlertSubject(
        String rule, @Nullable NodeId node, @Nullable Integer gpu) {
    public static AlertSubject of(NodeView node, Problem problem) {
        return new AlertSubject(problem.key(), node.id(), problem.gpu());
    }

    public String key() {
        return Integer.toHexString(hash());
    }

    /** Its hash in records. */
    public int hash() {
        return hash(rule + '\n' + (node == null ? "" : node.value()) + '\n' + (gpu == null ? "" : gpu));
    }

    /** The hash of a text, the same on all nodes. */
    public static int hash(String text) {
        CRC32 crc = new CRC32();
        crc.update(text.getBytes(StandardCharsets.UTF_8));
        return (int) crc.getValue();
    }
}
