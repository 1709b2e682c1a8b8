package org.corelink.job.queue;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.corelink.job.JobOptions.MaxRunning;

/**
 * Applies {@code --max-running}. A sweep has that many slots on this node. Its running jobs have one each, and the rest go to its next queued
 * jobs. Only those compete for GPUs, so the others cost their user no turn, and have no GPUs kept for them.
 */
final class RunningLimits {
    private RunningLimits() {}

    private record Sweep(String user, MaxRunning limit) {}

    /**
     * The queued jobs that have no slot.
     *
     * @param couldStart any other job leaves its slot to a later one
     */
    static Set<QueueJob> heldBack(Collection<QueueJob> jobs, Predicate<QueueJob> couldStart) {
        Map<Sweep, List<QueueJob>> sweeps = new HashMap<>();
        for (QueueJob job : jobs) {
            MaxRunning limit = job.labels.options().maxRunning();
            if (limit != null) {
                sweeps.computeIfAbsent(new Sweep(job.labels.user(), limit), _ -> new ArrayList<>())
                        .add(job);
            }
        }
        Set<QueueJob> held = new HashSet<>();
        sweeps.forEach((sweep, members) -> {
            long slots = sweep.limit.jobs()
                    - members.stream().filter(RunningLimits::isRunning).count();
            members.removeIf(job -> !(job.phase instanceof Phase.Queued));
            members.sort(Comparator.comparingLong(job -> -job.request.first()));
            for (QueueJob job : members) {
                if (slots <= 0) {
                    held.add(job);
                } else if (couldStart.test(job)) {
                    slots--;
                }
            }
        });
        return held;
    }

    /** After the end of {@code --for}, a job runs on without its GPUs. */
    private static boolean isRunning(QueueJob job) {
        return job.phase instanceof Phase.Holding || job.phase instanceof Phase.Released;
    }
}
