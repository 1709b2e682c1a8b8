package org.corelink.job.load;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.NodeView;
import org.corelink.job.LauncherReport;
import org.corelink.node.HostReading;
import org.corelink.node.NodeState;
import org.corelink.node.linux.Cgroups;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.usage.JobLoad;
import org.corelink.shared.Impure;
import org.corelink.shared.TaskThread;
import org.corelink.ui.Feature;
import org.jspecify.annotations.Nullable;

/** Publishes the CPU, RAM and I/O of this node's jobs. While no job runs, it reads nothing and has no timer. */
@Impure
public final class JobLoadFeature implements Feature {
    /** How long the utilization must be low for a diagnosis. Tests shorten it with the system property. */
    private static final Duration WINDOW =
            Duration.ofSeconds(Math.clamp(Long.getLong("corelink.diagnosisSeconds", 600), 15, 3_600));

    /** A stuck process can block a sample. Older values than this are unknown. */
    private static final Duration MAX_AGE = Duration.ofMinutes(2);

    /** {@link #look} is called about once a second. */
    private static final Duration SLACK = Duration.ofMillis(500);

    private final Supplier<List<LauncherReport>> jobs;
    private final TaskThread thread = new TaskThread("job-load");
    private final AtomicBoolean isSampling = new AtomicBoolean();
    private final Map<Long, GpuActivity> activities = new HashMap<>();
    private long startedNanos;
    private @Nullable LoadSampler sampler;
    private volatile List<JobLoad> loads = List.of();

    public JobLoadFeature(Supplier<List<LauncherReport>> jobs) {
        this.jobs = jobs;
    }

    @Override
    public void look(ClusterView view, Moment now) {
        List<LauncherReport> running =
                jobs.get().stream().filter(LauncherReport::isRunning).toList();
        if (running.isEmpty()) {
            activities.clear();
            sampler = null;
            loads = List.of();
        } else {
            view.self().map(NodeView::state).ifPresent(state -> update(running, state, now.nanos()));
        }
    }

    private void update(List<LauncherReport> running, NodeState state, long nanos) {
        Duration age = Duration.ofNanos(nanos - startedNanos);
        if (isSampling.get()) {
            if (age.compareTo(MAX_AGE) > 0) {
                loads = List.of();
            }
            return;
        }
        activities.keySet().retainAll(running.stream().map(LauncherReport::pid).toList());
        running.forEach(job -> activity(job).add(state, job.workers()));
        if (sampler == null || age.plus(SLACK).compareTo(LoadSampler.interval(WINDOW, loads)) >= 0) {
            startedNanos = nanos;
            start(running.stream()
                    .map(job ->
                            activity(job).drain(state, job.pid(), job.workers()).withLauncherAlive(job.isAlive()))
                    .toList());
        }
    }

    private GpuActivity activity(LauncherReport job) {
        return activities.computeIfAbsent(job.pid(), _ -> new GpuActivity());
    }

    private void start(List<JobActivity> running) {
        if (sampler == null) {
            sampler = new LoadSampler(LinuxProcess.PROC, Cgroups.ROOT, WINDOW);
        }
        LoadSampler current = sampler;
        isSampling.set(true);
        thread.run("Measuring the jobs", () -> {
            List<JobLoad> measured = List.of();
            try {
                measured = current.sample(running);
            } finally {
                loads = measured;
                isSampling.set(false);
            }
        });
    }

    @Override
    public HostReading published(HostReading host) {
        List<JobLoad> current = loads;
        return current.isEmpty() ? host : host.with(JobLoad.SECTION, current);
    }

    @Override
    public void close() {
        thread.close();
    }
}
