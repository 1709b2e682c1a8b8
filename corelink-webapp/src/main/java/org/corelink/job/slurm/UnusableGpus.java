package org.corelink.job.slurm;

import java.util.List;
import java.util.Optional;
import org.corelink.cluster.NodeView;
import org.corelink.node.gpu.Availability;
import org.corelink.node.gpu.Availability.Reason;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.source.StuckLoad;

/**
 * Finds the GPUs on which Slurm would start a job, but the built-in queue wouldn't: those that are in use outside of Slurm, faulty, unreadable or
 * in maintenance. Use that has ended doesn't count, because it's usually that of Slurm's previous job.
 */
public record UnusableGpus(NodeView node) {
    /** A sentence without its period about the first of these GPUs that is unusable; empty if none is. It names no user. */
    public Optional<String> describe(List<Gpu> gpus) {
        if (GpuSample.DRIVER_REPLACED.equals(node.state().gpuProblem())) {
            return Optional.of(node.name() + " needs a reboot after a driver update");
        }
        return gpus.stream()
                .flatMap(gpu -> reason(gpu).stream()
                        .map(reason -> "GPU " + gpu.index() + " on " + node.name() + " isn't available ("
                                + reason.describe(gpu) + ")"))
                .findFirst();
    }

    /** How many GPUs Slurm hasn't allocated, if one of them is unusable. Otherwise, it's 0, as it is while Slurm starts nothing there. */
    public int countIfAnyUnusable() {
        if (SlurmNode.of(node).filter(slurm -> slurm.closure().isClosed()).isPresent()) {
            return 0;
        }
        List<Gpu> unallocated = node.state().gpus().stream()
                .filter(gpu -> !node.availability(gpu).has(Reason.JOB))
                .toList();
        return describe(unallocated).isPresent() ? unallocated.size() : 0;
    }

    private Optional<Reason> reason(Gpu gpu) {
        Availability availability = node.availability(gpu).withoutReservations().without(Reason.RECENT_USE);
        // The next job clears a utilization that was left at 100%, and a load without memory is the last job's.
        if (StuckLoad.isClearedByNextJob(gpu)) {
            availability = availability.without(Reason.DESKTOP, Reason.FAULT);
        }
        return availability.without(Reason.UNLISTED_LOAD).reason();
    }
}
