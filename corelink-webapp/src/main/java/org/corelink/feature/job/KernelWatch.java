package org.corelink.feature.job;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.LongFunction;
import org.corelink.exec.ProcessEnd;
import org.corelink.linux.LinuxProcess;
import org.corelink.linux.ProcStat;
import org.corelink.linux.RunningProcess;
import org.corelink.shared.Impure;

/** Asks the kernel about a process. One thread. */
@Impure
final class KernelWatch implements ProcessWatch {

    private static final long MEMORY_CHECK_SECONDS = 10;

    /** How long a zombie's parent gets to collect the exit status. */
    private static final long ZOMBIE_SECONDS = 5;

    private final RunningProcess process;

    private final LongFunction<String> kernelErrors;
    private final ProcessEnd end;
    private final MemoryKills memory;
    private final SleepWatch sleep;
    private long memoryChecked;
    private long lastAlive = -1;

    /** {@code kernelErrors} returns what the kernel has logged about a process ID; empty for nothing. */
    KernelWatch(RunningProcess process, LongFunction<String> kernelErrors) {
        this.process = process;
        this.kernelErrors = kernelErrors;

        end = ProcessEnd.of(process.pid());
        memory = MemoryKills.of(process.pid());
        sleep = new SleepWatch(LinuxProcess.of(process.pid()));
    }

    @Override
    public Optional<Exit> poll(long uptimeSeconds) {
        // Read first: the kernel has the exit status before the process disappears.
        Optional<ProcStat> stat = LinuxProcess.of(process.pid()).stat().filter(each -> each.start() == process.start());
        if (stat.filter(each -> !each.isZombie() || each.threads() > 1).isPresent()) {
            observe(uptimeSeconds);
            return Optional.empty();
        }
        OptionalInt status = end.status();
        if (stat.isPresent() && status.isEmpty()) {
            status = stat.get().exitStatus();
            if (status.isEmpty() && uptimeSeconds - lastAlive <= ZOMBIE_SECONDS) {
                return Optional.empty();
            }
        }
        memory.look(uptimeSeconds);
        return Optional.of(
                Exit.of(status, kernelErrors.apply(process.pid()), memory.haveHappened(uptimeSeconds), uptimeSeconds));
    }

    private void observe(long uptimeSeconds) {
        lastAlive = uptimeSeconds;
        if (uptimeSeconds - memoryChecked >= MEMORY_CHECK_SECONDS) {
            memoryChecked = uptimeSeconds;
            memory.look(uptimeSeconds);
        }
    }

    @Override
    public boolean isAsleep(long uptimeSeconds) {
        return sleep.isAsleep(uptimeSeconds);
    }

    @Override
    public void close() {
        end.close();
    }
}
