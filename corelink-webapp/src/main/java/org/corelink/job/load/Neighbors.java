package org.corelink.job.load;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.corelink.node.launcher.ProgramName;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.ProcStat;
import org.corelink.node.linux.ProcessTree;
import org.corelink.node.owner.ProcessAccount;
import org.corelink.node.owner.ProcessContainer;
import org.corelink.node.usage.GpuWait;
import org.corelink.node.usage.GpuWait.Neighbor;
import org.jspecify.annotations.Nullable;

/** Finds the programs that use this node's CPUs. That reads every process, so it only runs while a job is short of CPU. Not thread-safe. */
final class Neighbors {
    private static final int MAX_PROCESSES = 2_048;
    private static final int MAX_BUSY_PROCESSES = 128;
    private static final double MIN_CORES = 0.05;

    /** A program is named if it accounts for this share of the cores that other processes use. */
    private static final double DOMINANT = 0.6;

    private final Path proc;
    private Map<Long, ProcStat> previous = Map.of();
    private List<Busy> busy = List.of();
    private double scannedAt = Double.NEGATIVE_INFINITY;

    private record Busy(long pid, double cores, Identity identity) {}

    private record Identity(long start, Neighbor program, BitSet cpus) {}

    Neighbors(Path proc) {
        this.proc = proc;
    }

    /** Scans the processes unless the last scan is younger than {@code interval}. The newest ones come first if there are too many. */
    void update(ProcessTree tree, double now, double interval) {
        double seconds = now - scannedAt;
        if (seconds < interval) {
            return;
        }
        Map<Long, ProcStat> current = tree.userProcesses().stream()
                .sorted(Comparator.reverseOrder())
                .limit(MAX_PROCESSES)
                .flatMap(pid -> LinuxProcess.of(proc, pid).stat().stream())
                .collect(Collectors.toMap(ProcStat::pid, stat -> stat));
        Map<Long, Identity> known = busy.stream().collect(Collectors.toMap(Busy::pid, Busy::identity));
        List<Busy> found = new ArrayList<>();
        current.values().stream()
                .filter(stat -> cores(stat, seconds) >= MIN_CORES)
                .sorted(Comparator.comparingDouble(stat -> -cores(stat, seconds)))
                .limit(MAX_BUSY_PROCESSES)
                .forEach(stat ->
                        found.add(new Busy(stat.pid(), cores(stat, seconds), identify(stat, known.get(stat.pid())))));
        busy = found;
        previous = current;
        scannedAt = now;
    }

    void clear() {
        previous = Map.of();
        busy = List.of();
        scannedAt = Double.NEGATIVE_INFINITY;
    }

    private double cores(ProcStat stat, double seconds) {
        ProcStat before = previous.get(stat.pid());
        return before == null || before.start() != stat.start()
                ? 0
                : (stat.ticks() - before.ticks()) / ProcStat.TICKS_PER_SECOND / seconds;
    }

    private Identity identify(ProcStat stat, @Nullable Identity known) {
        if (known != null && known.start() == stat.start()) {
            return known;
        }
        LinuxProcess process = LinuxProcess.of(proc, stat.pid());
        String program = ProgramName.of(process.arguments());
        // In a container, the user ID doesn't say who started the process.
        String user = ProcessContainer.of(process).isPresent() ? null : ProcessAccount.of(process);
        return new Identity(
                stat.start(),
                new Neighbor(Objects.requireNonNullElse(user, ""), Objects.requireNonNullElse(program, stat.name())),
                process.status().allowedCpus());
    }

    /** Names the program behind the contention for a job's CPUs, if a single one that is confined to them dominates. */
    GpuWait blame(GpuWait contention, Set<Long> job, BitSet allowed, BitSet online) {
        double others = Objects.requireNonNullElse(contention.cores(), Double.NaN);
        BitSet elsewhere = (BitSet) online.clone();
        elsewhere.andNot(allowed);
        Map<Neighbor, Double> cores = new HashMap<>();
        busy.stream()
                .filter(process -> !job.contains(process.pid())
                        && !process.identity().cpus().intersects(elsewhere))
                .forEach(process -> cores.merge(process.identity().program(), process.cores(), Double::sum));
        return cores.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .filter(top -> top.getValue() >= DOMINANT * others)
                .map(top -> contention.causedBy(top.getKey(), Math.min(others, top.getValue())))
                .orElse(contention);
    }
}
