package org.corelink.job.load;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.ProcStat;
import org.corelink.node.linux.SchedStat;
import org.jspecify.annotations.Nullable;

/** The counters of one process of a job, and how they have changed in the last interval. Not thread-safe. */
final class ProcessMeter {
    /** Kernel functions in which a thread sleeps uninterruptibly for a GPU driver, a lock or a child, and not for storage. */
    private static final Pattern NOT_STORAGE =
            Pattern.compile("^(?:os_|_?nv[0-9_k]|nvidia|uvm_|rm_)|amdgpu|kfd|dma_fence|rwsem|mutex|vfork|kernel_clone");

    /** Other threads are only read if they have used this much of a core. */
    private static final double MIN_THREAD_CORES = 0.05;

    private final LinuxProcess process;
    private ProcStat stat;
    private Counters total = Counters.ZERO;
    private Counters change = Counters.ZERO;
    private SchedStat mainTotal = SchedStat.ZERO;
    private SchedStat mainThread = SchedStat.ZERO;
    private double ownSeconds;
    private double systemSeconds;
    private boolean isWaitingForStorage;
    private @Nullable ThreadSampler threads;
    private @Nullable Boolean usesMpi;

    /** Counters that the kernel adds to those of the parent when a process exits. NaN is unknown. */
    record Counters(double cpuSeconds, double readBytes, double writtenBytes, double majorFaults) {
        static final Counters ZERO = new Counters(0, 0, 0, 0);

        Counters plus(Counters other, int sign) {
            return new Counters(
                    cpuSeconds + sign * other.cpuSeconds,
                    readBytes + sign * other.readBytes,
                    writtenBytes + sign * other.writtenBytes,
                    majorFaults + sign * other.majorFaults);
        }
    }

    /** @param isNew whether the process has started in the last interval, so that all it has done belongs to it */
    ProcessMeter(Path proc, ProcStat stat, boolean isNew) {

        this.stat = stat;
        process = LinuxProcess.of(proc, stat.pid());
        readCounters();
        if (isNew) {
            ownSeconds = stat.ticks() / ProcStat.TICKS_PER_SECOND;
        } else {
            // Unknown values stay unknown.
            change = total.plus(total, -1);
            mainThread = mainTotal.since(mainTotal);
        }
    }

    void update(ProcStat now) {
        boolean hasSlept = now.state() == 'S'
                && now.ticks() == stat.ticks()
                && now.childTicks() == stat.childTicks()
                && now.majorFaults() == stat.majorFaults();
        ownSeconds = (now.ticks() - stat.ticks()) / ProcStat.TICKS_PER_SECOND;
        systemSeconds = (now.systemTicks() - stat.systemTicks()) / ProcStat.TICKS_PER_SECOND;
        stat = now;
        if (hasSlept) {
            change = total.plus(total, -1);
            mainThread = mainTotal.since(mainTotal);
            isWaitingForStorage = false;
        } else {
            readCounters();
        }
    }

    private void readCounters() {
        // Delay accounting would be exact, but is off by default, and then reports 0. So the state is sampled.
        isWaitingForStorage =
                stat.isBlocked() && !NOT_STORAGE.matcher(process.waitChannel()).find();
        Optional<LinuxProcess.Io> io = process.io();
        boolean isExiting = io.isEmpty() && (stat.isZombie() || process.stat().isEmpty());
        Counters now = new Counters(
                (stat.ticks() + stat.childTicks()) / ProcStat.TICKS_PER_SECOND,
                isExiting
                        ? total.readBytes()
                        : io.map(LinuxProcess.Io::readBytes).orElse(Double.NaN),
                isExiting
                        ? total.writtenBytes()
                        : io.map(LinuxProcess.Io::writtenBytes).orElse(Double.NaN),
                (double) stat.majorFaults());
        change = now.plus(total, -1);
        total = now;
        SchedStat main = isExiting ? mainTotal : SchedStat.read(process);
        mainThread = main.since(mainTotal);
        mainTotal = main;
    }

    /** Whether threads other than the main thread have worked in the last interval. */
    boolean hasBusyThreads(double seconds) {
        return stat.threads() > 1 && ownSeconds - mainThread.running() > MIN_THREAD_CORES * seconds;
    }

    /** What these threads have done since the last interval, if they were sampled then. */
    SchedStat sampleThreads(int maxReads) {
        if (threads == null) {
            threads = new ThreadSampler(process);
        }
        return threads.sample(stat.threads(), maxReads);
    }

    void skipThreads() {
        threads = null;
    }

    /** MPI libraries wait for other ranks in a busy loop. If the environment is unreadable, the answer is {@code fallback}. */
    boolean usesMpi(boolean fallback) {
        if (usesMpi == null) {
            Map<String, String> environment = process.environment();
            if (environment.isEmpty()) {
                return fallback;
            }
            usesMpi = Stream.of("OMPI_COMM_WORLD_RANK", "PMI_RANK", "PMIX_RANK").anyMatch(environment::containsKey);
        }
        return usesMpi;
    }

    LinuxProcess process() {
        return process;
    }

    ProcStat stat() {
        return stat;
    }

    Counters total() {
        return total;
    }

    Counters change() {
        return change;
    }

    SchedStat mainThread() {
        return mainThread;
    }

    double systemSeconds() {
        return systemSeconds;
    }

    boolean isWaitingForStorage() {
        return isWaitingForStorage;
    }
}
