package org.corelink.server.process;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.ProcessTable;
import org.corelink.node.linux.SocketTable;
import org.jspecify.annotations.Nullable;

/**
 * Finds the process that uses a port, by {@code /proc}. Without root, processes of the same user are found by name, and
 * for the rest only the user is reported.
 *
 * @param pid the process; null if it is not ours to see
 * @param command its command line; empty if it is not ours to see
 * @param uid number of the user that opened the socket
 */
public record PortOwner(@Nullable Long pid, String command, long uid) {
    /** A longer command line is cut to so many characters of its beginning and its end: the program and its arguments. */
    private static final int HEAD_LENGTH = 40;

    private static final int TAIL_LENGTH = 70;

    /** Who listens on a TCP port; empty if nobody does. */
    public static Optional<PortOwner> ofTcp(int port) {
        return find(
                LinuxProcess.self().network().tcp(), row -> row.port() == port && row.state() == SocketTable.LISTENING);
    }

    /** Who has bound a UDP port; empty if nobody has. */
    public static Optional<PortOwner> ofUdp(int port) {
        return find(LinuxProcess.self().network().udp(), row -> row.port() == port);
    }

    /** For a sentence: {@code "process 4711 (nginx -g daemon off;)"}; the program is named without its folder. */
    public String describe() {
        return pid == null
                ? "a process of user " + uid + " (root can see which)"
                : "process " + pid + (command.isEmpty() ? "" : " (" + command + ")");
    }

    private static Optional<PortOwner> find(Stream<SocketTable.Row> sockets, Predicate<SocketTable.Row> wanted) {
        return sockets.filter(wanted).findFirst().map(PortOwner::of);
    }

    private static PortOwner of(SocketTable.Row row) {
        Long pid = pidWithSocket(row.file());
        return new PortOwner(pid, pid == null ? "" : commandOf(pid), row.uid());
    }

    /** Null if the process belongs to a different user. */
    private static @Nullable Long pidWithSocket(Path socket) {
        return ProcessTable.OF_HOST.scan().stream()
                .filter(process -> process.openFiles().anyMatch(socket::equals))
                .findFirst()
                .map(LinuxProcess::pid)
                .orElse(null);
    }

    private static String commandOf(long pid) {
        String line = String.join(" ", LinuxProcess.of(pid).arguments())
                .replaceFirst("^/[^ ]*/", "")
                .replaceAll("\\p{Cntrl}", "?")
                .strip();
        return line.length() <= HEAD_LENGTH + TAIL_LENGTH
                ? line
                : line.substring(0, HEAD_LENGTH) + " ... " + line.substring(line.length() - TAIL_LENGTH);
    }
}
