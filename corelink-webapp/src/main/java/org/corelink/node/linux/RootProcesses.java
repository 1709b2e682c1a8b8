package org.corelink.node.linux;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Finds system daemons by name. Any user can pick a process name, so only root's processes count, and only those outside of containers.
 * Not thread-safe.
 */
public final class RootProcesses {
    /** A process is checked again after this many scans, because it may have run another program since. */
    private static final int SCANS_UNTIL_RECHECK = 12;

    private final ProcessTable table;
    private final Pattern names;
    private final Set<LinuxProcess> others = new HashSet<>();
    private int scans;

    /** Finds the processes whose name matches a regular expression. */
    public RootProcesses(ProcessTable table, String names) {
        this.table = table;
        this.names = Pattern.compile(names);
    }

    /**
     * The daemons that are running.
     *
     * @param skipCache whether one that has started within the last second must be among them
     */
    public List<LinuxProcess> scan(boolean skipCache) throws IOException {
        List<LinuxProcess> processes = skipCache ? table.scan() : table.recent();
        if (processes.isEmpty()) {
            // Throws the cause if the list is unknown.
            var _ = ProcFiles.entries(table.proc(), "*");
        }
        scans = (scans + 1) % SCANS_UNTIL_RECHECK;
        others.retainAll(scans == 0 ? Set.of() : new HashSet<>(processes));
        List<LinuxProcess> found = new ArrayList<>();
        for (LinuxProcess process : processes) {
            if (!others.contains(process) && names.matcher(process.name()).matches() && isRootOnHost(process)) {
                found.add(process);
            } else {
                others.add(process);
            }
        }
        return found;
    }

    private static boolean isRootOnHost(LinuxProcess process) throws IOException {
        ProcStatus status =
                new ProcStatus(ProcFiles.readUnlessGone(process.directory().resolve("status")));
        return status.isRoot() && status.pidDepth() <= 1;
    }

    /** The value of a daemon's option: {@code -f FILE}, {@code -fFILE}, {@code --dir DIR} or {@code --dir=DIR}. */
    public static Optional<String> option(LinuxProcess daemon, String name) throws IOException {
        List<String> arguments = daemon.argumentsOrThrow();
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
}
