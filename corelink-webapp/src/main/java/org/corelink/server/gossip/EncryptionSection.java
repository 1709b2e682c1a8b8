package org.corelink.server.gossip;

import java.nio.ByteBuffer;
import java.util.Optional;
import org.corelink.cluster.NodeView;
import org.corelink.node.NodeState;
import org.corelink.node.Section;

/**
 * What a node publishes about its encryption. Sections only travel in the encrypted format, which authenticates the order.
 *
 * <p>A byte of flags is followed by the order's cluster and number, 8 bytes each. The number is 1 to 10^15 - 1: seconds since 1970, or one more
 * than the highest known number if that is greater.
 *
 * @param isEncryptedOnly whether the node has turned off unencrypted traffic
 * @param isFixed whether its mode comes from an option
 * @param order the newest order that it knows
 */
public record EncryptionSection(boolean isEncryptedOnly, boolean isFixed, Optional<EncryptionOrder> order) {
    public static final Section<EncryptionSection> SECTION =
            new Section<>(20, EncryptionSection::write, EncryptionSection::read);

    private static final int ENCRYPTED_ONLY = 1;
    private static final int FIXED = 2;
    private static final int HAS_ORDER = 4;
    private static final int ORDER_ACTIVE = 8;

    /** Empty if the node is too old to publish it, or hasn't proven that it has the cluster keys. */
    static Optional<EncryptionSection> of(NodeView node) {
        return node.encrypted() ? in(node.state()) : Optional.empty();
    }

    public static Optional<EncryptionSection> in(NodeState state) {
        return state.host().sections().get(SECTION);
    }

    private byte[] write() {
        int flags = (isEncryptedOnly ? ENCRYPTED_ONLY : 0) | (isFixed ? FIXED : 0);
        if (order.isEmpty()) {
            return new byte[] {(byte) flags};
        }
        return ByteBuffer.allocate(1 + 2 * Long.BYTES)
                .put((byte) (flags | HAS_ORDER | (order.get().isActive() ? ORDER_ACTIVE : 0)))
                .putLong(order.get().cluster())
                .putLong(order.get().number())
                .array();
    }

    private static EncryptionSection read(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        int flags = in.get();
        Optional<EncryptionOrder> order = (flags & HAS_ORDER) == 0
                ? Optional.empty()
                : Optional.of(new EncryptionOrder(in.getLong(), in.getLong(), (flags & ORDER_ACTIVE) != 0));
        return new EncryptionSection(
                (flags & ENCRYPTED_ONLY) != 0,
                (flags & FIXED) != 0,
                order.filter(found -> found.number() > 0 && found.number() <= EncryptionOrder.MAX_NUMBER));
    }
}
