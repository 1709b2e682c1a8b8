package org.corelink.job.run;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.NodeView;
import org.corelink.gossip.NodeId;
import org.corelink.job.JobLabels;
import org.corelink.job.JobRecord;
import org.corelink.job.cluster.GpuPause;
import org.corelink.job.cluster.JobTracker;
import org.corelink.job.queue.GpuChoice;
import org.corelink.job.queue.GpuSearch;
import org.corelink.node.gpu.Availability;
import org.corelink.node.gpu.Gpu;
import org.corelink.shared.Impure;

/**
 * Keeps detached jobs off the GPUs that have a {@link GpuPause} for their sweep. Thread-safe.
 *
 * <p>A result is recorded up to a second after the next job could start, and a bad GPU can fail many jobs in that time. So a GPU also waits
 * after three jobs of which none is known to have done well, until their results have been considered.
 */
@Impure
final class PauseGate {
    /** The numbers of the last jobs on each GPU that have failed or may fail, oldest first. */
    private final Map<Place, List<Long>> streaks = new HashMap<>();

    /** The active pauses of this node. */
    private volatile List<GpuPause> paused = List.of();

    private record Place(String user, int gpu) {}

    @Impure
    private record Key(GpuSearch search, List<Integer> pausedGpus) {}

    @Impure
    private record Choice(GpuSearch search, String sweep, PauseGate gate) implements GpuChoice {
        @Override
        public Object key() {
            // A loop can have thousands of sweeps with the same pauses.
            return new Key(
                    search,
                    gate.of(search.user(), sweep).stream().map(GpuPause::gpu).toList());
        }

        @Override
        public boolean accepts(Gpu gpu) {
            return search.accepts(gpu);
        }

        @Override
        public boolean couldAccept(Gpu gpu) {
            return search.couldAccept(gpu);
        }

        @Override
        public boolean isPaused(Gpu gpu) {
            return gate.of(search.user(), sweep).stream().anyMatch(pause -> pause.gpu() == gpu.index());
        }

        @Override
        public Availability availability(Gpu gpu) {
            Availability usual = search.availability(gpu);
            return isPaused(gpu) || gate.awaitsResults(search.user(), gpu)
                    ? usual.with(Availability.Reason.UNUSABLE)
                    : usual;
        }

        @Override
        public int severity(Gpu gpu) {
            return search.severity(gpu);
        }
    }

    GpuChoice around(GpuSearch search, JobLabels job) {
        return job.options().isShared() ? search : new Choice(search, job.sweep(), this);
    }

    List<GpuPause> of(String user, String sweep) {
        return paused.isEmpty()
                ? List.of()
                : paused.stream()
                        .filter(pause -> pause.appliesTo(user, sweep, Instant.now()))
                        .toList();
    }

    /** The instances of a MIG GPU run their jobs side by side, so they don't wait for each other's results. */
    private synchronized boolean awaitsResults(String user, Gpu gpu) {
        return !gpu.isPart()
                && streaks.getOrDefault(new Place(user, gpu.index()), List.of()).size() >= GpuPause.FAILURES;
    }

    synchronized void onStart(String user, List<Integer> gpus, long number) {
        gpus.forEach(gpu -> streaks.computeIfAbsent(new Place(user, gpu), _ -> new ArrayList<>())
                .add(number));
    }

    synchronized void onSuccess(long number) {
        streaks.values()
                .forEach(streak -> streak.subList(0, streak.indexOf(number) + 1).clear());
    }

    void update(JobTracker tracker, ClusterView view, Moment now) {
        NodeId self = view.self().map(NodeView::id).orElse(null);
        Set<Long> awaited = awaited();
        Map<Long, JobRecord> records = new HashMap<>();
        if (!awaited.isEmpty()) {
            tracker.records(
                            now.time().minus(GpuPause.MEMORY),
                            part -> part.node().equals(self)
                                    && awaited.contains(part.record().number()))
                    .forEach(part -> records.put(part.record().number(), part.record()));
            // The pauses must be at least as new as those records.
            tracker.refresh(view, now);
        }
        List<GpuPause> active = tracker.pauses().stream()
                .filter(pause -> pause.node().equals(self) && pause.isActive(now.time()))
                .toList();
        synchronized (this) {
            paused = active;
            streaks.values().stream()
                    .filter(awaited::containsAll)
                    .forEach(streak -> shorten(streak, records, now.time()));
            streaks.values().removeIf(List::isEmpty);
        }
    }

    private synchronized Set<Long> awaited() {
        return streaks.values().stream()
                .filter(streak -> streak.size() >= GpuPause.FAILURES)
                .flatMap(List::stream)
                .collect(Collectors.toSet());
    }

    /** Removes the jobs up to the last one that hasn't failed quickly. If all have, one more job may start unless there is a pause. */
    private static void shorten(List<Long> streak, Map<Long, JobRecord> records, Instant now) {
        boolean isDecided = true;
        for (int index = streak.size() - 1; index >= 0; index--) {
            JobRecord job = records.get(streak.get(index));
            if (job == null
                    || (job.isOver()
                            ? !GpuPause.isQuickFailure(job)
                            : job.begin().plus(GpuPause.QUICK).isBefore(now))) {
                streak.subList(0, index + 1).clear();
                return;
            }
            isDecided &= job.isOver();
        }
        if (isDecided) {
            streak.subList(0, Math.max(0, streak.size() - GpuPause.FAILURES + 1))
                    .clear();
        }
    }
}
