package org.corelink.feature.maintenance;

import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.corelink.cluster.NodeView;
import org.corelink.feature.maintenance.HostUse.Kind;
import org.corelink.node.gpu.Availability.Reason;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.source.GpuOpeners;

/** Finds the use of GPUs that the server can't read, for the {@link UseHistory}. While it can read all, this costs nothing. */
final class UnreadableGpus {
    /** A search is expensive, so there is one per minute. */
    private static final int POLLS_PER_SEARCH = 6;

    private final GpuOpeners openers;
    private final BooleanSupplier hasRunningJob;
    private volatile boolean isAnyUnreadable;
    private int polls;
    private List<HostUse> found = List.of();

    UnreadableGpus(GpuOpeners openers, BooleanSupplier hasRunningJob) {
        this.openers = openers;
        this.hasRunningJob = hasRunningJob;
    }

    /** Any thread. */
    void update(NodeView self) {
        List<Gpu> gpus = self.state().gpus();
        boolean isAnyLost =
                gpus.stream().map(self::availability).anyMatch(gpu -> gpu.has(Reason.FAULT) && gpu.has(Reason.NO_DATA));
        isAnyUnreadable = isAnyLost
                || (self.state().hasReadGpus()
                        && GpuSample.mayHideGpus(self.state().gpuProblem(), !gpus.isEmpty()));
    }

    /** The result of the latest search. One thread. */
    List<HostUse> poll() {
        if (!isAnyUnreadable) {
            polls = 0;
            return List.of();
        }
        if (polls++ % POLLS_PER_SEARCH == 0) {
            found = search();
        }
        return found;
    }

    private List<HostUse> search() {
        if (hasRunningJob.getAsBoolean()) {
            return List.of(new HostUse(Kind.JOB, "a GPU job"));
        }
        if (!openers.isComplete()) {
            return List.of(HostUse.unknown("its GPUs can't be read, and other users' processes are hidden"));
        }
        return openers.findWork(Set.of(), false).stream()
                .map(process -> new HostUse(Kind.JOB, process))
                .toList();
    }
}
