package org.corelink.job.queue;

import org.corelink.node.gpu.Availability;
import org.corelink.node.gpu.FreeGpu;
import org.corelink.node.gpu.Gpu;

/** Which GPUs a command can use. */
@FunctionalInterface
public interface GpuChoice {
    /** Whether a GPU, or a part of one, is suitable. */
    boolean accepts(Gpu gpu);

    /** Whether it is free, busy or unknown. */
    default Availability availability(Gpu gpu) {
        return FreeGpu.availability(gpu, Availability.FREE);
    }

    /** How much the GPU needs attention; the command gets a healthy one first. */
    default int severity(Gpu gpu) {
        return 0;
    }

    /** Whether it can be suitable as soon as it is unused. */
    default boolean couldAccept(Gpu gpu) {
        return accepts(gpu);
    }

    /** Equal for choices that treat all GPUs alike right now. */
    default Object key() {
        return this;
    }

    /** Whether it is held back from this job after failures. */
    default boolean isPaused(Gpu gpu) {
        return false;
    }
}
