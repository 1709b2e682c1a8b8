package org.corelink.job.load;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.corelink.node.linux.HostCounters;
import org.corelink.node.linux.ProcessTable;
import org.corelink.node.linux.ProcessTree;
import org.corelink.node.linux.Uptime;
import org.corelink.node.usage.JobLoad;
import org.jspecify.annotations.Nullable;

/** Measures all jobs of this node. Its clock is the kernel's uptime. Not thread-safe. */
final class LoadSampler {
    /** All jobs together read this many threads in a sample, besides their processes' main threads. */
    private static final int MAX_THREADS = 64;

    private static final int SAMPLES_PER_WINDOW = 60;
    private static final int FEW_PROCESSES = 50;
    private static final int MANY_PROCESSES = 150;
    private static final int NEIGHBOR_SCANS_PER_WINDOW = 5;

    private final Path proc;
    private final Path cgroups;
    private final double windowSeconds;
    private final ProcessTree tree;
    private final Neighbors neighbors;
    private final MemoryMeter.Budget budget = new MemoryMeter.Budget();
    private final Map<Long, JobMeter> meters = new HashMap<>();
    private @Nullable NodeSnapshot node;
    private double pageBytes;
    private double sampledAt;
    private int turn;

    /** @param window how long the utilization must be low for a diagnosis */
    LoadSampler(Path proc, Path cgroups, Duration window) {
        this.proc = proc;
        this.cgroups = cgroups;
        windowSeconds = window.toMillis() / 1e3;
        tree = new ProcessTree(new ProcessTable(proc));
        neighbors = new Neighbors(proc);
    }

    /** The time until the next sample: 10 seconds for a window of 10 minutes, and up to 30 for jobs with many processes. */
    static Duration interval(Duration window, List<JobLoad> jobs) {
        int processes = jobs.stream().mapToInt(JobLoad::processes).sum();
        return window.dividedBy(SAMPLES_PER_WINDOW)
                .multipliedBy(Math.clamp(processes, FEW_PROCESSES, MANY_PROCESSES))
                .dividedBy(FEW_PROCESSES);
    }

    /** What these jobs have used since the last call. */
    List<JobLoad> sample(List<JobActivity> jobs) {
        meters.keySet().retainAll(jobs.stream().map(JobActivity::launcher).collect(Collectors.toSet()));
        tree.update();
        double now = Uptime.read(proc).map(uptime -> uptime.toMillis() / 1e3).orElse(Double.NaN);
        if (Double.isNaN(now)) {
            return List.of();
        }
        if (pageBytes == 0) {
            pageBytes = new HostCounters(proc).pageBytes();
        }
        NodeSnapshot before = node;
        node = meters.values().stream().anyMatch(JobMeter::isLow) ? NodeSnapshot.read(proc) : null;
        budget.refill(now - sampledAt);
        sampledAt = now;
        int maxThreads = MAX_THREADS / Math.max(1, jobs.size());
        List<JobLoad> loads =
                sample(jobs, new JobMeter.Context(now, pageBytes, tree, node, before, neighbors, budget, maxThreads));
        if (meters.values().stream().anyMatch(JobMeter::isShortOfCpu)) {
            neighbors.update(tree, now, windowSeconds / NEIGHBOR_SCANS_PER_WINDOW);
        } else {
            neighbors.clear();
        }
        return loads;
    }

    private List<JobLoad> sample(List<JobActivity> jobs, JobMeter.Context context) {
        Set<Long> allRoots = jobs.stream().flatMap(job -> job.roots().stream()).collect(Collectors.toSet());
        // Each job is the first to draw on the budget in turn.
        List<JobActivity> rotated = new ArrayList<>(jobs);
        Collections.rotate(rotated, turn++);
        List<JobLoad> loads = new ArrayList<>();
        for (JobActivity job : rotated) {
            JobLoad load = meters.computeIfAbsent(job.launcher(), _ -> new JobMeter(proc, cgroups, windowSeconds))
                    .sample(job, tree.below(job.roots(), allRoots), context);
            if (load != null) {
                loads.add(load);
            }
        }
        loads.sort(Comparator.comparingLong(JobLoad::launcher));
        return List.copyOf(loads);
    }
}
