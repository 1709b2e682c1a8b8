package org.corelink.exec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Finds system daemons by name. Any user can pick a process name, so only root's processes count, and only those outside of containers. One
 * thread.
 */
public final class RootProcesses {
    /** A process is checked again after this many scans, because it may have run another program since. */
    private static final int SCANS_UNTIL_RECHECK = 12;

    private static final Pattern ROOT = Pattern.compile("(?m)^Uid:\\h++0\\h++0\\h");

    /** A process in a container has one ID per PID namespace. */
    private static final Pattern IN_CONTAINER = Pattern.compile("(?m)^NSpid:\\h++\\d++\\h++\\d");

    private final Path proc;
    private final Pattern names;
    private final Set<Path> others = new HashSet<>();
    private int scans;

    /**
     * A running daemon.
     *
     * @param directory in {@code /proc}
     */
    public record Daemon(String name, Path directory) {
        public String pid() {
            return String.valueOf(directory.getFileName());
        }

        /** Its command line; empty if it has exited. */
        public List<String> arguments() throws IOException {
            return List.of(KernelFiles.read(directory.resolve("cmdline")).split("\0", -1));
        }

        /** The value of a command line option: {@code -f FILE}, {@code -fFILE}, {@code --dir DIR} or {@code --dir=DIR}. */
        public Optional<String> option(String name) throws IOException {
            List<String> arguments = arguments();
            String joined = name.startsWith("--") ? name + "=" : name;
            for (int i = 1; i < arguments.size(); i++) {
                if (arguments.get(i).equals(name)) {
                    return arguments.stream().skip(i + 1L).findFirst();
                } else if (arguments.get(i).startsWith(joined)) {
                    return Optional.of(arguments.get(i).substring(joined.length()));
                }
            }
            return Optional.empty();
        }

        /** Its program file; empty if that can't be read, or if the path leads to another file here. */
        public Optional<Path> executable() {
            Path link = directory.resolve("exe");
            try {
                Path target = Files.readSymbolicLink(link);
                return Files.isSameFile(link, target) ? Optional.of(target) : Optional.empty();
            } catch (IOException e) {
                // It needs root, and an upgrade deletes the file.
                return Optional.empty();
            }
        }
    }

    /** Finds the processes in {@code proc} whose name matches a regular expression. */
    public RootProcesses(Path proc, String names) {
        this.proc = proc;
        this.names = Pattern.compile(names);
    }

    /** The daemons that are running now. */
    public List<Daemon> scan() throws IOException {
        Set<Path> processes = new HashSet<>(KernelFiles.list(proc, "[0-9]*"));
        scans = (scans + 1) % SCANS_UNTIL_RECHECK;
        others.retainAll(scans == 0 ? Set.of() : processes);
        processes.removeAll(others);
        List<Daemon> found = new ArrayList<>();
        for (Path process : processes.stream().sorted().toList()) {
            // With hidepid, the processes of other users can't be read.
            String name = ProcFiles.beginning(process.resolve("comm")).strip();
            if (names.matcher(name).matches() && isRootOnHost(process)) {
                found.add(new Daemon(name, process));
            } else {
                others.add(process);
            }
        }
        return found;
    }

    private static boolean isRootOnHost(Path process) throws IOException {
        String status = KernelFiles.read(process.resolve("status"));
        return ROOT.matcher(status).find() && !IN_CONTAINER.matcher(status).find();
    }
}
