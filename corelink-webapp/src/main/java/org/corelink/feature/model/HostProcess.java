package org.corelink.feature.model;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.exec.ProcFiles;
import org.corelink.exec.RunningProcess;
import org.corelink.exec.SocketTable;
import org.corelink.shared.Impure;

/**
 * A process of this node, as the kernel describes it. What cannot be read is empty.
 *
 * @param folder in {@code /proc}
 */
@Impure
record HostProcess(Path folder) {
    private static final int MOST_GENERATIONS = 16;

    /** All processes, by id. */
    static Stream<HostProcess> all(Path proc) {
        return ProcFiles.processes(proc).stream()
                .map(HostProcess::new)
                .sorted(Comparator.comparingLong(HostProcess::pid));
    }

    long pid() {
        return Long.parseLong(String.valueOf(folder.getFileName()));
    }

    /** The id of its owner; -1 if it has ended. */
    long uid() {
        try {
            return RunningProcess.ownerOf(folder);
        } catch (IOException e) {
            return -1;
        }
    }

    HostProcess parent() {
        return new HostProcess(ProcFiles.parent(folder));
    }

    /** This process, its parent, and so on. */
    Stream<HostProcess> withParents() {
        return Stream.iterate(this, HostProcess::parent)
                .limit(MOST_GENERATIONS)
                .takeWhile(each -> Files.exists(each.folder));
    }

    /** Its command line, with the program itself. */
    List<String> arguments() {
        String line = ProcFiles.beginning(folder.resolve("cmdline"));
        return line.isEmpty() ? List.of() : List.of(line.split("\0"));
    }

    /** Its command line, if it is a model server. */
    Optional<EngineCommand> command() {
        return EngineCommand.of(arguments());
    }

    /** The TCP sockets of all processes in its network. */
    Stream<SocketTable.Row> network() {
        return Stream.of("net/tcp", "net/tcp6")
                .flatMap(table -> SocketTable.parse(ProcFiles.read(folder.resolve(table))).stream());
    }

    /** Its own TCP sockets; empty if this console may not read its open files. */
    Optional<List<SocketTable.Row>> sockets() {
        Set<String> open = ProcFiles.openFiles(folder).map(Path::toString).collect(Collectors.toSet());
        return open.isEmpty()
                ? Optional.empty()
                : Optional.of(network()
                        .filter(row -> open.contains("socket:[" + row.inode() + "]"))
                        .toList());
    }
}
