package org.corelink.job.queue;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import org.corelink.node.gpu.Availability;
import org.corelink.node.gpu.Availability.Reason;
import org.corelink.node.gpu.DesktopUse;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.source.StuckLoad;
import org.corelink.shared.Impure;

/**
 * Finds the GPUs that have reported full utilization ever since a job left them, as Blackwell cards do after a kill. The next CUDA context
 * clears that, so the queue must not wait for it. One thread at a time.
 */
@Impure
final class StuckAfterJob {
    /** Those whose utilization was full in every sample since they last had a job. */
    private final Set<Integer> indexes = new HashSet<>();

    /** {@code hasJob} is true for a GPU that {@code corelink run} has just had, whose process no sample may have shown. */
    void update(List<Gpu> gpus, IntPredicate hasJob) {
        for (Gpu gpu : gpus) {
            if (hasJob.test(gpu.index()) || gpu.reading().jobs().findAny().isPresent()) {
                indexes.add(gpu.index());
            } else if (!StuckLoad.isFull(gpu.reading())) {
                indexes.remove(gpu.index());
            }
        }
    }

    /** The availability without what such a reading causes. */
    Availability correct(Gpu gpu, Availability reported) {
        return indexes.contains(gpu.index()) && StuckLoad.isClearedByNextJob(gpu)
                ? reported.without(Reason.UNLISTED_LOAD, Reason.DESKTOP, Reason.RECENT_USE, Reason.FAULT)
                        .and(DesktopUse.isInTheWay(gpu) ? Availability.of(Reason.DESKTOP) : Availability.FREE)
                : reported;
    }
}
