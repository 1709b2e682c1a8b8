package org.corelink.job.cluster;

import java.nio.ByteBuffer;
import java.util.Optional;
import org.corelink.cluster.NodeView;
import org.corelink.node.Section;

/**
 * Section 0 of the payload, which tells other nodes whether they have missed a record. It has two numbers of 4 bytes.
 *
 * @param log chosen at random when the server starts, because revisions then start over; never 0
 * @param revision of the node's latest change
 */
public record RecordHead(int log, long revision) {
    static final Section<RecordHead> SECTION = new Section<>(0, RecordHead::write, RecordHead::read);

    /** Empty for a node that writes no records, or doesn't share them. */
    public static Optional<RecordHead> of(NodeView node) {
        return node.state().host().sections().get(SECTION);
    }

    private byte[] write() {
        return ByteBuffer.allocate(2 * Integer.BYTES)
                .putInt(log)
                .putInt((int) revision)
                .array();
    }

    private static RecordHead read(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        return new RecordHead(in.getInt(), Integer.toUnsignedLong(in.getInt()));
    }
}
