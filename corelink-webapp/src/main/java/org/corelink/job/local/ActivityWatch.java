package org.corelink.job.local;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.corelink.job.WorkerActivity;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.ProcStat;
import org.corelink.node.linux.SchedStat;
import org.corelink.node.syscall.SocketTraffic;
import org.jspecify.annotations.Nullable;

/**
 * Tells a hung rank from one that writes a checkpoint, uploads it or evaluates on the CPU. All of them leave their GPU idle. Whatever can't be
 * read is unknown. One thread.
 */
final class ActivityWatch {
    private static final long SAMPLE_SECONDS = 30;
    private static final long WINDOW_SECONDS = 300;

    /** Watchdog threads keep polling in a hung process. A tick is 1% of a second. */
    private static final long MAX_TICKS_PER_SECOND = 3;

    private static final long MAX_FILE_BYTES_PER_SECOND = 10_000;
    private static final long MAX_NETWORK_BYTES_PER_SECOND = 1_000;

    /**
     * The kernel keeps nothing about a process's closed connections. They count as its own if they are opened in its network namespace while its
     * main thread runs for this share of the time, which is more than a loop around {@code sleep} needs.
     */
    private static final double MIN_REQUESTING_SHARE = 0.000_2;

    private static final int MIN_CONNECTIONS = 3;
    private static final int MAX_PROCESSES = 64;

    private final LinuxProcess rank;
    private final Supplier<Optional<Map<Path, Long>>> sockets;
    private @Nullable Usage last;
    private long sampled = -WINDOW_SECONDS;

    /** When each kind of activity was last seen. */
    private final Map<WorkerActivity, Long> seen = new EnumMap<>(WorkerActivity.class);

    /** Counters of the process and its descendants. NaN is unknown. */
    private static final class Usage {
        final Set<Long> pids = new HashSet<>();
        final Set<Path> files = new HashSet<>();
        boolean isBlocked;
        double ownTicks;
        double childTicks;
        double fileBytes;
        double networkBytes;
        double mainThreadSeconds;
        double connections;
    }

    /** @param sockets see {@link SocketTraffic#read} */
    ActivityWatch(LinuxProcess rank, Supplier<Optional<Map<Path, Long>>> sockets) {
        this.rank = rank;
        this.sockets = sockets;
    }

    WorkerActivity activity(long uptimeSeconds) {
        long elapsed = uptimeSeconds - sampled;
        if (elapsed >= SAMPLE_SECONDS) {
            Usage usage = read();
            // The GPU has worked since the last sample.
            if (elapsed >= WINDOW_SECONDS / 2) {
                seen.clear();
            }
            seen.put(
                    last == null || seen.isEmpty() ? WorkerActivity.UNKNOWN : compare(last, usage, elapsed),
                    uptimeSeconds);
            last = usage;
            sampled = uptimeSeconds;
        }
        return seen.keySet().stream()
                .filter(kind -> sampled - seen.get(kind) < WINDOW_SECONDS)
                .findFirst()
                .orElse(WorkerActivity.UNKNOWN);
    }

    private static WorkerActivity compare(Usage before, Usage now, long seconds) {
        boolean makesRequests = now.connections - before.connections >= MIN_CONNECTIONS
                && now.mainThreadSeconds - before.mainThreadSeconds >= MIN_REQUESTING_SHARE * seconds;
        if (makesRequests
                || !now.pids.equals(before.pids)
                || Math.abs(now.childTicks - before.childTicks) > MAX_TICKS_PER_SECOND * seconds
                || Math.abs(now.fileBytes - before.fileBytes) > MAX_FILE_BYTES_PER_SECOND * seconds
                || Math.abs(now.networkBytes - before.networkBytes) > MAX_NETWORK_BYTES_PER_SECOND * seconds) {
            return WorkerActivity.PROGRESSING;
        }
        if (now.ownTicks - before.ownTicks > MAX_TICKS_PER_SECOND * seconds) {
            return WorkerActivity.COMPUTING;
        }
        boolean isKnown = !Double.isNaN(now.fileBytes + before.fileBytes + now.networkBytes + before.networkBytes);
        return isKnown && !now.isBlocked ? WorkerActivity.ASLEEP : WorkerActivity.UNKNOWN;
    }

    private Usage read() {
        Usage usage = new Usage();
        Deque<LinuxProcess> open = new ArrayDeque<>(List.of(rank));
        while (!open.isEmpty() && usage.pids.size() < MAX_PROCESSES) {
            LinuxProcess process = open.pop();
            process.stat().filter(stat -> !stat.isZombie()).ifPresent(stat -> {
                add(usage, process, stat);
                open.addAll(process.children());
            });
        }
        usage.networkBytes = open.isEmpty() ? networkBytes(usage.files) : Double.NaN;
        usage.mainThreadSeconds = SchedStat.read(rank).running();
        usage.connections = rank.network().openedConnections();
        return usage;
    }

    private void add(Usage usage, LinuxProcess process, ProcStat stat) {
        boolean isRank = process.equals(rank);
        usage.pids.add(process.pid());
        process.openFiles().forEach(usage.files::add);
        usage.isBlocked |= stat.isBlocked();
        usage.ownTicks += isRank ? (double) stat.ticks() : 0;
        usage.childTicks += (double) (stat.childTicks() + (isRank ? 0 : stat.ticks()));
        usage.fileBytes += process.io().map(LinuxProcess.Io::anyBytes).orElse(Double.NaN);
    }

    /** In a container with its own network, all traffic counts. */
    private double networkBytes(Set<Path> files) {
        if (rank.network().isSharedWith(LinuxProcess.self(rank.proc()))) {
            return sockets.get()
                    .map(bytes -> (double) files.stream()
                            .mapToLong(file -> bytes.getOrDefault(file, 0L))
                            .sum())
                    .orElse(Double.NaN);
        }
        return rank.network().transferredBytes();
    }
}
