package org.corelink.node.syscall;

import java.lang.foreign.Arena;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.ProcFiles;
import org.corelink.node.linux.SocketTable;

/** Finds the owner of an IPv4 connection in this network namespace. */
public final class TcpConnections {
    // From linux/sock_diag.h and linux/inet_diag.h.
    private static final int NETLINK_SOCK_DIAG = 4;
    private static final int BY_FAMILY = 20;
    private static final int REQUEST = 1;
    private static final byte AF_INET = 2;
    private static final byte TCP = 6;
    private static final int ESTABLISHED = 1;
    private static final int REQUEST_BYTES = 56;
    private static final int PORTS = 8;
    private static final int SOURCE = 12;
    private static final int DESTINATION = 28;
    private static final int COOKIE = 48;
    private static final int UID = 64;
    private static final int INODE = 68;
    private static final int MAX_PACKET_BYTES = 1_024;

    private TcpConnections() {}

    /** The socket at {@code from}. Only an established one certainly belongs to a process: the kernel shows closed ones as root's. */
    public static Optional<SocketTable.Row> find(InetSocketAddress from, InetSocketAddress to) {
        return ask(from, to).or(() -> search(from, to)).filter(TcpConnections::isOwned);
    }

    private static boolean isOwned(SocketTable.Row row) {
        return row.state() == ESTABLISHED && row.inode() != 0;
    }

    /** Takes the same time with thousands of connections, but needs the kernel's sock_diag. */
    private static Optional<SocketTable.Row> ask(InetSocketAddress from, InetSocketAddress to) {
        ByteBuffer request = NetlinkSocket.allocate(REQUEST_BYTES)
                .order(ByteOrder.BIG_ENDIAN)
                .put(AF_INET)
                .put(TCP)
                .putShort(PORTS, (short) from.getPort())
                .putShort(PORTS + Short.BYTES, (short) to.getPort())
                .put(SOURCE, from.getAddress().getAddress())
                .put(DESTINATION, to.getAddress().getAddress())
                .putLong(COOKIE, -1);
        try (NetlinkSocket socket = NetlinkSocket.open(NETLINK_SOCK_DIAG);
                Arena arena = Arena.ofConfined()) {
            if (!socket.send(BY_FAMILY, REQUEST, request)) {
                return Optional.empty();
            }
            return socket.receive(arena.allocate(MAX_PACKET_BYTES), false).stream()
                    .filter(message -> message.type() == BY_FAMILY)
                    .map(NetlinkSocket.Message::body)
                    .map(body -> new SocketTable.Row(
                            from.getAddress(),
                            from.getPort(),
                            to.getPort(),
                            body.get(1),
                            Integer.toUnsignedLong(body.getInt(UID)),
                            Integer.toUnsignedLong(body.getInt(INODE))))
                    .findFirst();
        }
    }

    private static Optional<SocketTable.Row> search(InetSocketAddress from, InetSocketAddress to) {
        String ends = " " + tableAddress(from) + " " + tableAddress(to) + " ";
        Optional<SocketTable.Row> found = Optional.empty();
        // The kernel can skip a row if other connections close while the table is being read.
        for (int attempt = 0; attempt < 3 && found.isEmpty(); attempt++) {
            found = ProcFiles.read(LinuxProcess.PROC.resolve("net/tcp"))
                    .lines()
                    .filter(line -> line.contains(ends))
                    .flatMap(line -> SocketTable.parse(line).stream())
                    .filter(TcpConnections::isOwned)
                    .findFirst();
        }
        return found;
    }

    private static String tableAddress(InetSocketAddress end) {
        byte[] address = end.getAddress().getAddress();
        return "%02X%02X%02X%02X:%04X".formatted(address[3], address[2], address[1], address[0], end.getPort());
    }
}
