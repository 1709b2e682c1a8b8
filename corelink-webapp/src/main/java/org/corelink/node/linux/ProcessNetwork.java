package org.corelink.node.linux;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The network namespace of a process. */
public record ProcessNetwork(LinuxProcess process) {
    private static final Pattern LOCAL_ADDRESS = Pattern.compile("-- ([0-9.]++)\\s++/32 host LOCAL");

    /** The TCP sockets of all processes in it. */
    public Stream<SocketTable.Row> tcp() {
        return sockets("tcp");
    }

    public Stream<SocketTable.Row> udp() {
        return sockets("udp");
    }

    private Stream<SocketTable.Row> sockets(String protocol) {
        return Stream.of(protocol, protocol + "6")
                .flatMap(table -> SocketTable.parse(ProcFiles.read(file(table))).stream());
    }

    /** The process's own TCP sockets; empty if its open files can't be read. */
    public Optional<List<SocketTable.Row>> ownTcp() {
        Set<Path> open = process.openFiles().collect(Collectors.toSet());
        return open.isEmpty()
                ? Optional.empty()
                : Optional.of(tcp().filter(row -> open.contains(row.file())).toList());
    }

    /** How many TCP connections its processes have opened; NaN if unknown. */
    public double openedConnections() {
        List<List<String>> tcp = ProcFiles.beginning(file("snmp"))
                .lines()
                .filter(line -> line.startsWith("Tcp: "))
                .map(KernelText::words)
                .toList();
        int column = tcp.size() == 2 ? tcp.getFirst().indexOf("ActiveOpens") : -1;
        return column < 0 ? Double.NaN : KernelText.field(String.join(" ", tcp.getLast()), column);
    }

    /** The bytes that its interfaces have received and sent; NaN if unknown. */
    public double transferredBytes() {
        try {
            return (double) new HostCounters(process.directory())
                    .interfaces().values().stream()
                            .mapToLong(each -> each.in() + each.out())
                            .sum();
        } catch (IOException e) {
            // The process has exited.
            return Double.NaN;
        }
    }

    /** Its IPv4 addresses. */
    public List<String> addresses() {
        return LOCAL_ADDRESS
                .matcher(ProcFiles.read(file("fib_trie")))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    public boolean isSharedWith(LinuxProcess other) {
        // Only root may read another user's ns/net link, but everyone can examine the socket table, which each
        // namespace has its own of.
        try {
            return Files.getAttribute(file("tcp"), "unix:ino")
                    .equals(Files.getAttribute(other.network().file("tcp"), "unix:ino"));
        } catch (IOException e) {
            // One of them has exited.
            return false;
        }
    }

    private Path file(String name) {
        return process.directory().resolve("net").resolve(name);
    }
}
