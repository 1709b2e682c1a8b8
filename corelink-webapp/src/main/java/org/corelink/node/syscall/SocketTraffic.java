package org.corelink.node.syscall;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.corelink.node.linux.LinuxProcess;

/** The bytes that TCP connections have carried (sock_diag(7)). {@code /proc/PID/io} doesn't count {@code send} and {@code recv}. */
public final class SocketTraffic {
    // From linux/sock_diag.h, linux/inet_diag.h and linux/tcp.h.
    private static final int NETLINK_SOCK_DIAG = 4;
    private static final int BY_FAMILY = 20;
    private static final int REQUEST_ALL = 0x301;
    private static final int[] FAMILIES = {2, 10};
    private static final byte TCP = 6;
    private static final int ESTABLISHED = 1 << 1;
    private static final int REQUEST_BYTES = 56;
    private static final int INODE = 68;
    private static final int ATTRIBUTES = 72;
    private static final int TCP_INFO = 2;
    private static final int BYTES_ACKED = 120;
    private static final int BYTES_RECEIVED = 128;

    private static final int MAX_PACKET_BYTES = 32 * 1_024;

    private SocketTraffic() {}

    /** For each connection in this network namespace, named as in {@link LinuxProcess#openFiles}; empty if unknown. */
    public static Optional<Map<Path, Long>> read() {
        Map<Path, Long> bytes = new HashMap<>();
        try (NetlinkSocket socket = NetlinkSocket.open(NETLINK_SOCK_DIAG);
                Arena arena = Arena.ofConfined()) {
            MemorySegment buffer = arena.allocate(MAX_PACKET_BYTES);
            for (int family : FAMILIES) {
                ByteBuffer request = NetlinkSocket.allocate(REQUEST_BYTES);
                request.put((byte) family)
                        .put(TCP)
                        .putShort((short) (1 << (TCP_INFO - 1)))
                        .putInt(ESTABLISHED);
                if (!socket.send(BY_FAMILY, REQUEST_ALL, request) || !readList(socket, buffer, bytes)) {
                    return Optional.empty();
                }
            }
        }
        return Optional.of(bytes);
    }

    private static boolean readList(NetlinkSocket socket, MemorySegment buffer, Map<Path, Long> bytes) {
        for (var messages = socket.receive(buffer, false);
                !messages.isEmpty();
                messages = socket.receive(buffer, false)) {
            for (NetlinkSocket.Message message : messages) {
                if (message.type() != BY_FAMILY) {
                    return message.type() == NetlinkSocket.DONE;
                }
                add(message.body(), bytes);
            }
        }
        return false;
    }

    /** Each attribute starts with its length and its type. */
    private static void add(ByteBuffer socket, Map<Path, Long> bytes) {
        int start = ATTRIBUTES;
        while (start + Integer.BYTES <= socket.limit()) {
            int length = Math.max(Integer.BYTES, socket.getShort(start));
            int data = start + Integer.BYTES;
            if (socket.getShort(start + Short.BYTES) == TCP_INFO
                    && length >= Integer.BYTES + BYTES_RECEIVED + Long.BYTES) {
                bytes.put(
                        Path.of("socket:[" + Integer.toUnsignedLong(socket.getInt(INODE)) + "]"),
                        socket.getLong(data + BYTES_ACKED) + socket.getLong(data + BYTES_RECEIVED));
            }
            start += Math.ceilDiv(length, Integer.BYTES) * Integer.BYTES;
        }
    }
}
