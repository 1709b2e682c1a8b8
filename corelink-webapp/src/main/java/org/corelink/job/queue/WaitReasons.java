package org.corelink.job.queue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.corelink.job.WaitReason;
import org.corelink.job.WaitReason.Kind;
import org.corelink.job.queue.Phase.Obstacle;
import org.corelink.job.queue.QueueJob.Shown;
import org.corelink.node.gpu.Gpu;

/** Why jobs wait at one moment. It asks the scheduler once for all equal requests. */
final class WaitReasons {
    private final Map<GpuScheduler.RequestKind, WaitReason> known = new HashMap<>();
    private final GpuScheduler scheduler;
    private final QueueClients clients;
    private final List<Gpu> unassigned;
    private final boolean isStorageFailing;
    private final Moment now;

    WaitReasons(
            GpuScheduler scheduler, QueueClients clients, List<Gpu> unassigned, boolean isStorageFailing, Moment now) {
        this.scheduler = scheduler;
        this.clients = clients;
        this.unassigned = unassigned;
        this.isStorageFailing = isStorageFailing;
        this.now = now;
    }

    Shown of(QueueJob job) {
        if (isStorageFailing) {
            return Shown.of(Kind.STORAGE, "");
        }
        Obstacle obstacle = job.obstacle();
        if (obstacle != null) {
            return Shown.of(obstacle.isSilent() ? Kind.CLIENT : Kind.FILES, obstacle.note());
        }
        if (!(job.phase instanceof Phase.Waiting) || !scheduler.sample().isOpen()) {
            return Shown.of(job.phase instanceof Phase.Cancelled ? Kind.CLIENT : Kind.JOBS, "");
        }
        String note = clients.contact(job.client()).note();
        if (!note.isEmpty() || !clients.isExpected(job.client(), now)) {
            return Shown.of(Kind.CLIENT, note);
        }
        if (scheduler.isHeldBack(job)) {
            return Shown.of(Kind.MAX_RUNNING, "");
        }
        GpuRequest request = job.request;
        if (request.isAfter(scheduler.sample().reboot())) {
            return Shown.of(Kind.REBOOT, "");
        }
        WaitReason reason = known.computeIfAbsent(
                scheduler.kind(request),
                _ -> scheduler.explain(request, unassigned).withKeptFor(scheduler.keptFor(request, unassigned)));
        // A command that has yet to reconnect can keep enough GPUs for itself.
        return new Shown(reason.keptFor() == job.number ? reason.withKeptFor(0) : reason, "");
    }
}
