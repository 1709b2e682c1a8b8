package org.corelink.gossip.net;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.DatagramChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.StringTokenizer;
import org.corelink.shared.RegularFile;

/**
 * Counts the datagrams that the kernel dropped before this node could read them. All nodes of a host have a socket with
 * the address of the group: the inode distinguishes processes, but not two nodes of one process.
 */
final class KernelDrops {
    /** The kernel has no such table, or it is not readable. */
    static final long UNKNOWN = -1;

    private static final Path TABLE = Path.of("/proc/net/udp");
    private static final int MAX_TABLE_BYTES = 16 << 20;
    private static final Path OWN_FILES = Path.of("/proc/self/fd");
    private static final String SOCKET = "socket:[";

    /** What each socket has dropped, those included that are closed by now. */
    private final Map<Long, Long> dropsByInode = new HashMap<>();

    private List<DatagramChannel> followed = List.of();
    private UdpTable table = new UdpTable(List.of(), ByteOrder.nativeOrder());
    private Set<Long> ownInodes = Set.of();

    /**
     * Datagrams that this node's sockets have dropped since the start, or {@link #UNKNOWN}.
     *
     * @param sockets those open now
     */
    long count(List<DatagramChannel> sockets) {
        if (!sockets.equals(followed)) {
            follow(sockets);
        }
        try {
            for (UdpTable.Row row : table.rows(lines())) {
                if (ownInodes.isEmpty() || ownInodes.contains(row.inode())) {
                    dropsByInode.put(row.inode(), row.drops());
                }
            }
        } catch (IOException e) {
            return UNKNOWN;
        }
        long sum = 0;
        for (long drops : dropsByInode.values()) {
            sum += drops;
        }
        return sum;
    }

    /** Read at once: line by line costs several times as much. */
    private static List<String> lines() throws IOException {
        return List.of(new String(RegularFile.head(TABLE, MAX_TABLE_BYTES), US_ASCII).split("\n", -1));
    }

    private void follow(List<DatagramChannel> sockets) {
        followed = sockets;
        List<InetSocketAddress> addresses = new ArrayList<>();
        sockets.forEach(socket -> addAddress(socket, addresses));
        table = new UdpTable(addresses, ByteOrder.nativeOrder());
        ownInodes = ownInodes();
    }

    private static void addAddress(DatagramChannel socket, List<InetSocketAddress> addresses) {
        try {
            if (socket.getLocalAddress() instanceof InetSocketAddress address) {
                addresses.add(address);
            }
        } catch (IOException _) {
            // Closed in the meantime: it drops nothing any more.
        }
    }

    private static Set<Long> ownInodes() {
        Set<Long> inodes = new HashSet<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(OWN_FILES)) {
            for (Path file : files) {
                addInode(file, inodes);
            }
        } catch (IOException | DirectoryIteratorException e) {
            inodes.clear(); // Then only their addresses identify the sockets.
        }
        return inodes;
    }

    private static void addInode(Path file, Set<Long> inodes) {
        try {
            String target = Files.readSymbolicLink(file).toString();
            if (target.startsWith(SOCKET)) {
                inodes.add(Long.parseLong(target.substring(SOCKET.length(), target.length() - 1)));
            }
        } catch (IOException | NumberFormatException _) {
            // Closed between the list and the look.
        }
    }

    /**
     * Reads {@code /proc/net/udp}: a head line, then a line per IPv4 UDP socket, of which these columns matter (proc(5)):
     *
     * <pre>
     *    sl  local_address rem_address   st tx_queue rx_queue (more columns) inode ref pointer drops
     *   215: 4D4D4DEF:B7FC 00000000:0000 07 00000000:00000000 (more columns) 10211 2 0000000000000000 7
     * </pre>
     *
     * <p>The address is a number in the byte order of the host, in hexadecimal.
     */
    static final class UdpTable {
        private static final int INODE = 9;
        private static final int DROPS = 12;

        /**
         * A socket.
         *
         * @param inode the kernel's number of it, as in {@code /proc/self/fd}
         * @param drops datagrams that it lost because its buffer was full, or their checksum wrong
         */
        record Row(long inode, long drops) {}

        private final Set<String> wanted = new HashSet<>();

        /**
         * A table of which only some sockets matter.
         *
         * @param sockets their IPv4 addresses and ports
         * @param order byte order of the host
         */
        UdpTable(Collection<InetSocketAddress> sockets, ByteOrder order) {
            sockets.forEach(socket -> wanted.add(text(socket, order)));
        }

        private static String text(InetSocketAddress socket, ByteOrder order) {
            int number = ByteBuffer.wrap(socket.getAddress().getAddress())
                    .order(order)
                    .getInt();
            return String.format(Locale.ROOT, "%08X:%04X", number, socket.getPort());
        }

        /** The wanted sockets of a table. Lines that make no sense are passed over. */
        List<Row> rows(List<String> lines) {
            List<Row> rows = new ArrayList<>();
            for (String line : lines) {
                int address = line.indexOf(": ") + 2;
                int end = line.indexOf(' ', address);
                if (end > address && wanted.contains(line.substring(address, end))) {
                    addRow(new StringTokenizer(line), rows);
                }
            }
            return rows;
        }

        private static void addRow(StringTokenizer columns, List<Row> rows) {
            if (columns.countTokens() <= DROPS) {
                return;
            }
            skip(INODE, columns);
            OptionalLong inode = number(columns.nextToken());
            skip(DROPS - INODE - 1, columns);
            OptionalLong drops = number(columns.nextToken());
            if (inode.isPresent() && drops.isPresent()) {
                rows.add(new Row(inode.getAsLong(), drops.getAsLong()));
            }
        }

        private static void skip(int count, StringTokenizer columns) {
            for (int i = 0; i < count; i++) {
                columns.nextToken();
            }
        }

        private static OptionalLong number(String text) {
            try {
                return OptionalLong.of(Long.parseLong(text));
            } catch (NumberFormatException e) {
                return OptionalLong.empty();
            }
        }
    }
}
