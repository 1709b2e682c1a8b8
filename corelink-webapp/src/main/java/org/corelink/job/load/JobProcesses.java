package org.corelink.job.load;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import org.corelink.job.load.ProcessMeter.Counters;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.ProcStat;
import org.corelink.node.linux.ProcessTree;
import org.corelink.node.linux.SchedStat;

/** The processes of one job, and what they did in the last interval. Not thread-safe. */
final class JobProcesses {
    /** The name that PyTorch 2.4 and later gives the processes of a {@code DataLoader}. */
    private static final String DATA_LOADER = "pt_data_worker";

    /** Other forks count as workers if they have run for this share of their life. Those that only log or monitor run less. */
    private static final double MIN_WORKER_SHARE = 0.02;

    private final Path proc;
    private Map<Long, ProcessMeter> processes = Map.of();
    private List<ProcessMeter> main = List.of();
    private List<ProcessMeter> workers = List.of();
    private Counters change = Counters.ZERO;

    JobProcesses(Path proc) {
        this.proc = proc;
    }

    /** Reads the processes with these IDs. {@code since} and {@code now} are the uptimes of the last and of this sample. */
    void update(Set<Long> pids, Set<Long> onGpu, ProcessTree tree, double since, double now) {
        Map<Long, ProcessMeter> gone = new HashMap<>(processes);
        Map<Long, ProcessMeter> current = new HashMap<>();
        change = Counters.ZERO;
        for (long pid : pids) {
            ProcStat stat = LinuxProcess.of(proc, pid).stat().orElse(null);
            ProcessMeter meter = processes.get(pid);
            if (stat == null) {
                continue;
            }
            if (meter == null) {
                meter = new ProcessMeter(proc, stat, stat.start() / ProcStat.TICKS_PER_SECOND >= since);
            } else if (meter.stat().start() == stat.start()) {
                meter.update(stat);
                gone.remove(pid);
            } else {
                tree.forget(pid);
                continue;
            }
            current.put(pid, meter);
            change = change.plus(meter.change(), 1);
        }
        // A parent inherits the lifetime counters of its children, but their earlier intervals are counted already.
        gone.values().stream()
                .filter(meter -> processes.containsKey(meter.stat().parent()))
                .forEach(meter -> change = change.plus(meter.total(), -1));
        processes = current;
        assignRoles(onGpu, now);
    }

    private void assignRoles(Set<Long> onGpu, double now) {
        List<ProcessMeter> alive = processes.values().stream()
                .filter(meter -> !meter.stat().isZombie())
                .toList();
        main = alive.stream()
                .filter(meter -> onGpu.contains(meter.stat().pid()) && !isDataLoader(meter))
                .toList();
        workers = alive.stream().filter(JobProcesses::isDataLoader).toList();
        if (workers.isEmpty()) {
            List<ProcessMeter> forks = alive.stream()
                    .filter(meter -> isWorkingFork(meter, onGpu, now))
                    .toList();
            // A single busy child may just as well be an evaluation or an upload.
            workers = forks.size() > main.size() ? forks : List.of();
        }
    }

    private static boolean isDataLoader(ProcessMeter meter) {
        return meter.stat().name().equals(DATA_LOADER);
    }

    private boolean isWorkingFork(ProcessMeter meter, Set<Long> onGpu, double now) {
        ProcStat stat = meter.stat();
        ProcessMeter parent = processes.get(stat.parent());
        double ageTicks = now * ProcStat.TICKS_PER_SECOND - stat.start();
        return parent != null
                && onGpu.contains(stat.parent())
                && !onGpu.contains(stat.pid())
                && parent.stat().name().equals(stat.name())
                && (stat.ticks() >= MIN_WORKER_SHARE * ageTicks || meter.isWaitingForStorage());
    }

    Collection<ProcessMeter> all() {
        return processes.values();
    }

    Set<Long> pids() {
        return processes.keySet();
    }

    /** The processes that feed the GPUs: those on them, then their workers. */
    List<ProcessMeter> feeders() {
        List<ProcessMeter> feeders = new ArrayList<>(main);
        feeders.addAll(workers);
        return feeders;
    }

    /** Adds the last interval to a sample. Reads the statistics of at most {@code maxThreads} threads besides the main threads. */
    void addTo(Sample sample, double seconds, int maxThreads) {
        ToDoubleFunction<ProcessMeter> blocked = meter -> meter.isWaitingForStorage() ? 1 : 0;
        sample.set(Signal.CORES, Math.max(0, change.cpuSeconds()) / seconds)
                .set(Signal.CPU_WAIT, cpuWait(seconds, maxThreads))
                .set(Signal.READ_BYTES, Math.max(0, change.readBytes()) / seconds)
                .set(Signal.WRITTEN_BYTES, Math.max(0, change.writtenBytes()) / seconds)
                .set(Signal.MAJOR_FAULTS, Math.max(0, change.majorFaults()) / seconds)
                .set(Signal.WORKERS, workers.size())
                .set(Signal.WORKERS_ARE_LOADERS, workers.stream().anyMatch(JobProcesses::isDataLoader) ? 1 : 0)
                .set(
                        Signal.WORKER_RUNNING,
                        mean(workers, meter -> meter.mainThread().running()) / seconds)
                .set(
                        Signal.WORKER_WAITING,
                        mean(workers, meter -> meter.mainThread().waiting()) / seconds)
                .set(Signal.WORKER_SYSTEM, mean(workers, ProcessMeter::systemSeconds) / seconds)
                .set(Signal.WORKER_BLOCKED, mean(workers, blocked));
        if (!main.isEmpty()) {
            sample.set(
                            Signal.MAIN_RUNNING,
                            mean(main, meter -> meter.mainThread().running()) / seconds)
                    .set(
                            Signal.MAIN_WAITING,
                            mean(main, meter -> meter.mainThread().waiting()) / seconds)
                    .set(Signal.MAIN_SYSTEM, mean(main, ProcessMeter::systemSeconds) / seconds)
                    .set(Signal.MAIN_BLOCKED, mean(main, blocked))
                    .set(Signal.MAIN_MAY_POLL, main.getFirst().usesMpi(main.size() > 1) ? 1 : 0);
        }
    }

    /** The share of the time that threads waited for a core. A job that mostly sleeps has a small share even on a busy node. */
    private double cpuWait(double seconds, int maxThreads) {
        long threaded =
                all().stream().filter(meter -> meter.hasBusyThreads(seconds)).count();
        int readsEach = (int) Math.max(2, maxThreads / Math.max(1, threaded));
        int readsLeft = maxThreads;
        SchedStat total = SchedStat.ZERO;
        for (ProcessMeter meter : all()) {
            total = total.plus(meter.mainThread());
            if (meter.hasBusyThreads(seconds) && readsLeft >= readsEach) {
                readsLeft -= readsEach;
                total = total.plus(meter.sampleThreads(readsEach));
            } else {
                meter.skipThreads();
            }
        }
        return total.waiting() / Math.max(seconds, total.running() + total.waiting());
    }

    private static double mean(List<ProcessMeter> group, ToDoubleFunction<ProcessMeter> value) {
        return group.stream().mapToDouble(value).average().orElse(0);
    }
}
