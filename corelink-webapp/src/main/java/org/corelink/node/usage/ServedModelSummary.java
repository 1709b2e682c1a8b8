package org.corelink.node.usage;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.corelink.node.NodeState;
import org.corelink.node.Section;

/**
 * What a node's list of served models leaves out. It's section 8 of the payload: the total (4 bytes), then the idle servers as in {@link
 * ServedModelBytes}. It's sent only if the list is truncated or a server is idle.
 *
 * @param total how many models the node serves, including those that have no room in the list
 * @param idleServers servers that load models on request, and have none on a GPU now. They have no name and no GPUs
 */
public record ServedModelSummary(int total, List<ServedModel> idleServers) {
    /** The total as four bytes, then the idle servers in the format of served models. */
    public static final Section<ServedModelSummary> SECTION =
            new Section<>(8, ServedModelSummary::write, ServedModelSummary::read);

    /** All sections of a node share 4 kB. */
    private static final int MAX_IDLE_BYTES = 300;

    public ServedModelSummary {
        idleServers = List.copyOf(idleServers);
    }

    /** Empty for a node that publishes none. */
    public static ServedModelSummary of(NodeState state) {
        return state.host().sections().get(SECTION).orElseGet(() -> new ServedModelSummary(0, List.of()));
    }

    /** How many models of a node are missing from {@link ServedModel#of}. */
    public static int unlisted(NodeState state) {
        return Math.max(0, Math.max(0, of(state).total) - ServedModel.of(state).size());
    }

    private byte[] write() {
        byte[] servers = ServedModelBytes.write(idleServers, MAX_IDLE_BYTES);
        return ByteBuffer.allocate(Integer.BYTES + servers.length)
                .putInt(total)
                .put(servers)
                .array();
    }

    private static ServedModelSummary read(byte[] bytes) {
        return new ServedModelSummary(
                ByteBuffer.wrap(bytes).getInt(),
                ServedModelBytes.read(Arrays.copyOfRange(bytes, Integer.BYTES, bytes.length)));
    }
}
