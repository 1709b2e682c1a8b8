package org.corelink.job.queue;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.corelink.node.gpu.Gpu;

/** The GPUs that have room for more jobs of {@code --share}, during one assignment. Each belongs to one user's jobs with the same number. */
final class SharedGpus {
    private final List<Group> groups = new ArrayList<>();

    /** {@code isNew} is true while none of its jobs has started. */
    record Group(Gpu gpu, List<QueueJob> jobs, boolean isNew) {
        boolean matches(QueueJob job) {
            return job.share() == jobs.getFirst().share()
                    && job.client().uid() == jobs.getFirst().client().uid();
        }

        boolean isFull() {
            return jobs.size() >= jobs.getFirst().share();
        }
    }

    SharedGpus(List<Gpu> gpus, List<QueueJob> holders) {
        for (Gpu gpu : holders.stream().anyMatch(job -> job.share() > 1) ? gpus : List.<Gpu>of()) {
            open(gpu, holders.stream().filter(job -> job.lease().has(gpu)).toList(), false);
        }
    }

    void open(Gpu gpu, List<QueueJob> jobs, boolean isNew) {
        Group group = new Group(gpu, new ArrayList<>(jobs), isNew);
        if (!jobs.isEmpty()
                && !group.isFull()
                && jobs.stream().allMatch(group::matches)
                && !gpu.isPart()
                && gpu.inventory().canBeShared()) {
            groups.add(group);
        }
    }

    boolean isEmpty() {
        return groups.isEmpty();
    }

    /** Adds the job to the fullest group that it can use, so that the other GPUs are returned sooner. A group whose turn is over takes no more jobs. */
    Optional<Gpu> join(QueueJob job, Predicate<Gpu> isUsable, Predicate<Group> hasTurn) {
        for (Group group : groups.stream()
                .filter(each -> each.matches(job) && isUsable.test(each.gpu))
                .sorted(Comparator.comparingInt(each -> -each.jobs.size()))
                .toList()) {
            if (hasTurn.test(group)) {
                group.jobs.add(job);
                groups.removeIf(Group::isFull);
                return Optional.of(group.gpu);
            }
            groups.remove(group);
        }
        return Optional.empty();
    }
}
