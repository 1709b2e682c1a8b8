package org.corelink.cluster.simulation;

import java.util.List;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuMetric;

/** Half of the GPUs of a simulated node, which nobody uses. One of them is as hot as under load: its fan is blocked. */
final class SimulatedIdle {
    private static final int NODE = 4;
    private static final int GPUS = 4;
    private static final int HOT_GPU = 2;
    private static final int HOT_CELSIUS = 76;

    private SimulatedIdle() {}

    /** The GPU without a program, if it is one of them. */
    static Gpu on(int node, Gpu gpu) {
        if (node != NODE || gpu.index() >= GPUS || gpu.reading().processes() == null) {
            return gpu;
        }
        Gpu idle = SimulatedRun.reading(gpu, 0, 0, List.of()).withFree(true);
        return gpu.index() == HOT_GPU ? idle.with(GpuMetric.TEMPERATURE, HOT_CELSIUS) : idle;
    }
}
