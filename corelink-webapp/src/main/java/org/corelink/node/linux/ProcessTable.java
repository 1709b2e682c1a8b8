package org.corelink.node.linux;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/** The list of processes in a {@code /proc}. All samplers share one scan of the host's. Thread-safe. */
public record ProcessTable(Path proc) {
    public static final ProcessTable OF_HOST = new ProcessTable(LinuxProcess.PROC);

    /** A little less than the shortest sampling interval. */
    private static final Duration MAX_AGE = Duration.ofMillis(900);

    private static final AtomicReference<Scan> HOST_SCAN = new AtomicReference<>(new Scan(List.of(), 0));

    private record Scan(List<LinuxProcess> processes, long nanos) {}

    /** The table of the host with this root directory, which is {@code /} outside tests. */
    public static ProcessTable under(Path root) {
        return new ProcessTable(root.resolve("proc"));
    }

    public LinuxProcess get(long pid) {
        return LinuxProcess.of(proc, pid);
    }

    /** For periodic samples: the processes of the last scan if that is less than a second old. */
    public List<LinuxProcess> recent() {
        synchronized (HOST_SCAN) {
            Scan last = HOST_SCAN.get();
            boolean isRecent = !last.processes.isEmpty() && System.nanoTime() - last.nanos < MAX_AGE.toNanos();
            return isRecent && equals(OF_HOST) ? last.processes : scan();
        }
    }

    /** For decisions that must not miss a new process: all processes now, by ID. Empty if unknown. */
    public List<LinuxProcess> scan() {
        long now = System.nanoTime();
        List<LinuxProcess> processes = ProcFiles.list(proc, "*").stream()
                .map(entry -> String.valueOf(entry.getFileName()))
                .filter(name -> Character.isDigit(name.charAt(0)))
                .mapToLong(Long::parseLong)
                .sorted()
                .mapToObj(this::get)
                .toList();
        if (equals(OF_HOST)) {
            HOST_SCAN.set(new Scan(processes, now));
        }
        return processes;
    }

    /** Whether other users' processes can be read, which the mount option {@code hidepid} prevents. */
    public boolean showsOtherUsers() {
        return get(1).stat().isPresent();
    }

    /** Whether it has all of the host's processes, which it doesn't in a container with its own PID namespace. */
    public boolean isComplete() {
        return PidNamespace.isOfHost(proc) && showsOtherUsers();
    }
}
