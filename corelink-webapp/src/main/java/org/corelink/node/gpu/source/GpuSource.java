package org.corelink.node.gpu.source;

import org.corelink.node.gpu.GpuSample;

/** Where GPUs come from. May block up to its own time-out; never throws for what the driver does or fails to do. */
public interface GpuSource {
    GpuSample sample();

    /** Closes whatever keeps the GPUs open, until the next sample. */
    default void release() {}
}
