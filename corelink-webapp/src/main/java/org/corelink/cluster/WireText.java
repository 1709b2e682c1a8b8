package org.corelink.cluster;

import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuSample;

/** Display text for strings that can't be reworded at their source, because earlier releases match on them. */
public final class WireText {
    private WireText() {}

    /** Why the GPUs of a node can't be read. */
    public static String gpuProblem(String published) {
        return published.equals(GpuSample.DRIVER_REPLACED) ? "driver updated, reboot required" : published;
    }

    /** Why a GPU doesn't work normally. */
    public static String gpuCondition(String published) {
        return switch (published) {
            case GpuCondition.REMAPPING_PENDING -> "row remapping pending until the next GPU reset";
            case GpuCondition.REMAPPING_FAILED -> "row remapping failed";
            default ->
                published.equals(GpuCondition.NO_READINGS.reason()) ? "the driver reports no metrics" : published;
        };
    }

    /** The name of a process. */
    public static String program(String published) {
        return published.equals(GpuProcess.Owner.ENDED.program()) ? "exited, memory not freed" : published;
    }
}
