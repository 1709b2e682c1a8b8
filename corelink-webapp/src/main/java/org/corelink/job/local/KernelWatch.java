package org.corelink.job.local;

import static org.corelink.node.usage.ExitReason.Signal.SIGKILL;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import org.corelink.job.Exit;
import org.corelink.job.WorkerActivity;
import org.corelink.node.linux.Cgroups;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.ProcStat;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.machine.KernelLog;
import org.corelink.node.syscall.ProcessEnd;
import org.corelink.node.syscall.SocketTraffic;
import org.corelink.node.usage.ExitReason;
import org.corelink.node.usage.FailedProcess;
import org.corelink.shared.Impure;

/** Asks the kernel about a process. One thread. */
@Impure
final class KernelWatch implements ProcessWatch {
    private static final long CGROUP_CHECK_SECONDS = 10;

    /** How long the cause of an exit can take: until a zombie's parent collects it, or the kernel's event or message arrives. */
    private static final long WAIT_SECONDS = 3;

    private final RunningProcess process;
    private final LinuxProcess files;
    private final Optional<KernelLog> kernel;
    private final ProcessEnd end;

    /** Otherwise, the status that arrives is that of another process with the same ID. */
    private final boolean wasThere;

    private final MemoryKills memory;
    private final ActivityWatch activity;
    private long cgroupChecked;
    private long gone = -1;
    private OptionalInt status = OptionalInt.empty();
    private boolean isStopped;
    private boolean isFrozen;

    KernelWatch(RunningProcess process, Optional<KernelLog> kernel) {
        this.process = process;
        this.kernel = kernel;
        files = LinuxProcess.of(process.pid());
        end = ProcessEnd.of(process.pid());
        wasThere = stat().isPresent();
        memory = MemoryKills.of(process.pid());
        activity = new ActivityWatch(files, SocketTraffic::read);
    }

    private Optional<ProcStat> stat() {
        return files.stat().filter(each -> each.start() == process.start());
    }

    @Override
    public Optional<Exit> poll(long uptimeSeconds) {
        Optional<ProcStat> stat = stat();
        if (stat.filter(each -> !each.isZombie() || each.threads() > 1).isPresent()) {
            observe(stat.get(), uptimeSeconds);
            return Optional.empty();
        }
        gone = gone < 0 ? uptimeSeconds : gone;
        if (status.isEmpty() && wasThere) {
            status = end.status();
        }
        if (status.isEmpty() && stat.isPresent()) {
            status = stat.get().exitStatus();
        }
        String error = kernel.map(log -> log.about(process.pid())).orElse("");
        Exit exit = Exit.of(status, error, mayBeOomVictim(uptimeSeconds), gone);
        // The OOM killer logs its victim after it has sent the signal, and another thread reads that log.
        boolean mayLearnMore = status.isEmpty() ? wasThere : exit.isSignal(SIGKILL) && kernel.isPresent();
        return mayLearnMore && uptimeSeconds - gone < WAIT_SECONDS ? Optional.empty() : Optional.of(exit);
    }

    /** The kernel log names each victim. The counter only helps without it, or for a shell that reports its child's signal. */
    private boolean mayBeOomVictim(long uptimeSeconds) {
        memory.look(uptimeSeconds);
        boolean isSignal = status.isPresent() && FailedProcess.exit(status.getAsInt()) instanceof ExitReason.Signal;
        return memory.haveHappened(uptimeSeconds)
                && !(isSignal
                        && kernel.filter(log ->
                                        log.hasOomVictim(Duration.ofSeconds(MemoryKills.LAG + CGROUP_CHECK_SECONDS)))
                                .isPresent());
    }

    private void observe(ProcStat stat, long uptimeSeconds) {
        isStopped = stat.isStopped();
        if (uptimeSeconds - cgroupChecked >= CGROUP_CHECK_SECONDS) {
            cgroupChecked = uptimeSeconds;
            memory.look(uptimeSeconds);
            isFrozen = files.cgroups()
                    .of("freezer", Cgroups.ROOT)
                    .filter(Cgroups.Cgroup::isFrozen)
                    .isPresent();
        }
    }

    @Override
    public WorkerActivity activity(long uptimeSeconds) {
        return activity.activity(uptimeSeconds);
    }

    @Override
    public boolean isSuspended() {
        return isStopped || isFrozen;
    }

    @Override
    public void close() {
        end.close();
    }
}
