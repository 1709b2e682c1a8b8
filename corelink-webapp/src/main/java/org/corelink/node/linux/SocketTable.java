package org.corelink.node.linux;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The kernel's list of sockets as {@code /proc/net/tcp}, {@code tcp6}, {@code udp} and {@code udp6} print it. */
public final class SocketTable {
    /** {@code TCP_LISTEN} of the kernel's {@code tcp_states.h}. */
    public static final int LISTENING = 0x0A;

    /** Slot, local and remote address, state, queues, timers, retransmits, uid, time-out, inode. */
    private static final Pattern ROW = Pattern.compile(
            "\\s*+\\d++: ([0-9A-F]{8}|[0-9A-F]{32}):([0-9A-F]{4}) [0-9A-F]++:([0-9A-F]{4}) ([0-9A-F]{2})"
                    + " \\S++ \\S++ \\S++\\s++(\\d++)\\s++\\d++ (\\d++).*");

    private static final int HEXADECIMAL = 16;

    private SocketTable() {}

    /**
     * One socket.
     *
     * @param address local address; all zeros for every address of the host
     * @param port local port
     * @param remotePort port of the other end; 0 without a connection
     * @param state the kernel's number of the connection's state
     * @param uid user that opened it
     * @param inode the socket's number, as links in {@code /proc/<pid>/fd} name it; 0 = without a process
     */
    public record Row(InetAddress address, int port, int remotePort, int state, long uid, long inode) {
        /** As {@link LinuxProcess#openFiles} lists it. */
        public Path file() {
            return Path.of("socket:[" + inode + "]");
        }
    }

    /** The sockets in {@code text}; lines of another form are ignored. */
    public static List<Row> parse(String text) {
        return text.lines()
                .map(ROW::matcher)
                .filter(Matcher::matches)
                .map(row -> new Row(
                        address(row),
                        Integer.parseInt(row.group(2), HEXADECIMAL),
                        Integer.parseInt(row.group(3), HEXADECIMAL),
                        Integer.parseInt(row.group(4), HEXADECIMAL),
                        Long.parseLong(row.group(5)),
                        Long.parseLong(row.group(6))))
                .toList();
    }

    /** The kernel prints each 32 bits as a number, whose bytes are in reverse order on all processors that CoreLink supports. */
    private static InetAddress address(MatchResult row) {
        byte[] printed = HexFormat.of().parseHex(row.group(1));
        byte[] address = new byte[printed.length];
        for (int i = 0; i < printed.length; i++) {
            address[i] = printed[i / Integer.BYTES * Integer.BYTES + Integer.BYTES - 1 - i % Integer.BYTES];
        }
        try {
            return InetAddress.getByAddress(address);
        } catch (UnknownHostException e) {
            throw new AssertionError("the pattern only accepts 4 or 16 bytes", e);
        }
    }
}
