package org.corelink.node.gpu;

import java.util.Arrays;
import java.util.Optional;

/** Why CUDA can't use a GPU that otherwise works. The numbers are those of {@link GpuMetric#CUDA_OBSTACLE}. */
public enum CudaObstacle {
    /** On an NVSwitch host, Fabric Manager hasn't registered the GPU, or has failed to. */
    FABRIC(1, "not registered with Fabric Manager"),
    NO_MIG_INSTANCE(2, "MIG is enabled without any instances"),
    PROHIBITED(3, "compute mode is set to prohibited"),
    VGPU_HOST(4, "set up to host vGPUs"),
    UNLICENSED(5, "vGPU without a license"),
    CONFIDENTIAL(6, "waiting for confidential computing to be set ready");

    private final int number;
    private final String description;

    CudaObstacle(int number, String description) {
        this.number = number;
        this.description = description;
    }

    /** Empty if there is none, or if only a later release knows it. */
    public static Optional<CudaObstacle> of(Gpu gpu) {
        Integer reported = gpu.reading().value(GpuMetric.CUDA_OBSTACLE);
        if (reported != null) {
            return Arrays.stream(values())
                    .filter(each -> each.number == reported)
                    .findFirst();
        }
        return gpu.inventory().computeMode() == GpuInventory.ComputeMode.PROHIBITED
                ? Optional.of(PROHIBITED)
                : Optional.empty();
    }

    /** The GPU with this obstacle. */
    public Gpu addTo(Gpu gpu) {
        return gpu.with(GpuMetric.CUDA_OBSTACLE, number);
    }

    public String describe() {
        return description;
    }
}
