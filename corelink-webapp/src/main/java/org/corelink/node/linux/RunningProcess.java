package org.corelink.node.linux;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * A process of this node. The kernel reuses process ids; owner and start distinguish the processes.
 *
 * @param pid process id
 * @param uid user id of the owner
 * @param start in ticks of the kernel after its boot
 */
public record RunningProcess(long pid, long uid, long start) {

    /** The kernel counts 100 ticks a second for programs, on all architectures. */
    private static final int MILLIS_PER_TICK = 10;

    /** The process with this id; empty if there is none or it has ended. Any thread. */
    public static Optional<RunningProcess> find(long pid) {
        return find(LinuxProcess.PROC, pid);
    }

    public static Optional<RunningProcess> find(Path proc, long pid) {
        LinuxProcess process = LinuxProcess.of(proc, pid);
        return process.stat().filter(stat -> !stat.isZombie()).flatMap(process::identity);
    }

    /** The user id of the owner of a process, given its folder in {@code /proc}. */
    public static long ownerOf(Path folder) throws IOException {
        return Integer.toUnsignedLong((int) Files.getAttribute(folder, "unix:uid"));
    }

    /** When it started, after the start of the host. */
    public Duration sinceBoot() {
        return Duration.ofMillis(MILLIS_PER_TICK * start);
    }

    public boolean isThere() {
        return find(pid).filter(this::equals).isPresent();
    }
}
