package org.corelink.feature.job;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.corelink.linux.LinuxProcess;
import org.corelink.linux.ProcStat;

/**
 * Tells a hung rank from one that writes a checkpoint or evaluates on the CPU. Both leave their GPU idle, but only the hung one and its
 * children use neither the CPU nor files. Whatever can't be read counts as activity. One thread.
 */
final class SleepWatch {
    private static final long SAMPLE_SECONDS = 30;
    private static final long ASLEEP_SECONDS = 300;

    /** Watchdog threads keep polling in a hung process. A tick is 1% of a second. */
    private static final long MAX_TICKS_PER_SECOND = 3;

    private static final long MAX_BYTES_PER_SECOND = 10_000;
    private static final int MAX_PROCESSES = 64;

    private final LinuxProcess rank;
    private Optional<Usage> last = Optional.empty();
    private long sampled = -SAMPLE_SECONDS;
    private long active;

    private record Usage(long ticks, long bytes) {}

    SleepWatch(LinuxProcess rank) {
        this.rank = rank;
    }

    boolean isAsleep(long uptimeSeconds) {
        long elapsed = uptimeSeconds - sampled;
        if (elapsed >= SAMPLE_SECONDS) {
            Optional<Usage> usage = usage();
            boolean isQuiet = usage.isPresent()
                    && last.isPresent()
                    && Math.abs(usage.get().ticks - last.get().ticks) <= MAX_TICKS_PER_SECOND * elapsed
                    && Math.abs(usage.get().bytes - last.get().bytes) <= MAX_BYTES_PER_SECOND * elapsed;
            active = isQuiet ? active : uptimeSeconds;
            last = usage;
            sampled = uptimeSeconds;
        }
        return sampled - active >= ASLEEP_SECONDS;
    }

    /** Empty if it is unknown, or if a process is waiting for a disk. */
    private Optional<Usage> usage() {
        List<LinuxProcess> processes = new ArrayList<>(List.of(rank));
        long ticks = 0;
        long bytes = 0;
        for (int i = 0; i < processes.size(); i++) {
            LinuxProcess process = processes.get(i);
            ProcStat stat = process.stat().orElse(null);
            if (i == MAX_PROCESSES || stat == null || stat.isBlocked()) {
                return Optional.empty();
            }
            if (!stat.isZombie()) {
                double io = process.io().map(LinuxProcess.Io::anyBytes).orElse(Double.NaN);
                if (Double.isNaN(io)) {
                    return Optional.empty();
                }
                ticks += stat.ticks() + stat.childTicks();
                bytes += (long) io;
                processes.addAll(process.children());
            }
        }
        return Optional.of(new Usage(ticks, bytes));
    }
}
