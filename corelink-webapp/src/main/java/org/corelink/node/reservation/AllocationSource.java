package org.corelink.node.reservation;

import java.io.IOException;
import java.util.List;
import org.corelink.node.gpu.Gpu;

/** Finds the GPUs that a scheduler, such as Slurm, has allocated on this node. Used by one thread; may block. */
public interface AllocationSource {
    /** The scheduler's name, as users know it. */
    String scheduler();

    /**
     * The current allocations.
     *
     * @param gpus the GPUs of this node
     * @param skipCache whether a GPU is about to be handed out, so that no earlier response will do
     * @throws IOException if any of the GPUs may be allocated
     */
    Allocations read(List<Gpu> gpus, boolean skipCache) throws IOException, InterruptedException;
}
