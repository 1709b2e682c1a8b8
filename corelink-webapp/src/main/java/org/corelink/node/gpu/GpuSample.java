package org.corelink.node.gpu;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A sample of all GPUs of a host.
 *
 * @param gpus sorted by index; empty where there is none
 * @param problem why there is no GPU ("nvidia-smi is not installed"), or what is wrong with one of those listed ("GPU
 *     1: GPU is lost"), in words for a person; null when all is well
 * @param origin who was asked, and why
 */
public record GpuSample(List<Gpu> gpus, @Nullable String problem, Origin origin) {
    /** The problem of a node whose driver runs and sees no card. */
    public static final String NO_GPU = "the driver reports no GPUs";

    /** Published by a node without any GPU, also one of AMD: nothing is wrong with it. All releases know this text. */
    public static final String NO_DEVICE = "no NVIDIA device on the PCI bus";

    /** The driver was updated without a reboot, so new processes can't use the GPUs. All releases know this text. */
    public static final String DRIVER_REPLACED = "driver replaced: restart this host";

    public GpuSample {
        gpus = List.copyOf(gpus);
    }

    public GpuSample(List<Gpu> gpus, @Nullable String problem) {
        this(gpus, problem, Origin.UNKNOWN);
    }

    /** No GPU, for the given reason. */
    public static GpuSample none(String problem) {
        return new GpuSample(List.of(), problem);
    }

    /** These GPUs, and as the problem what is wrong with the first that does not work. */
    public static GpuSample of(List<Gpu> gpus) {
        return new GpuSample(
                gpus,
                gpus.stream()
                        .filter(gpu -> !gpu.condition().isWorking())
                        .map(gpu ->
                                "GPU " + gpu.index() + ": " + gpu.condition().reason())
                        .findFirst()
                        .orElse(null));
    }

    /** Whether a node with this problem can have GPUs in use that it doesn't list. A server that outlives a driver update still lists all. */
    public static boolean mayHideGpus(@Nullable String problem, boolean listsAny) {
        return problem != null && !problem.equals(NO_DEVICE) && !(listsAny && problem.equals(DRIVER_REPLACED));
    }

    /** The same sample, with that problem unless it has one of its own. */
    public GpuSample orProblem(@Nullable String other) {
        return problem == null ? new GpuSample(gpus, other, origin) : this;
    }

    /** The same sample with other GPUs. */
    public GpuSample with(List<Gpu> others) {
        return new GpuSample(others, problem, origin);
    }

    /** The same sample, from there. */
    public GpuSample from(Origin where) {
        return new GpuSample(gpus, problem, where);
    }

    /**
     * Who was asked for the GPUs.
     *
     * @param source {@code "NVML"}, {@code "nvidia-smi"}, {@code "amdgpu"} or {@code "none"}; empty if unknown
     * @param reason why that one, in words for a person
     * @param lastError the newest problem that it reported, even if it works since; null if none
     * @param detachedGpus number of GPUs that are installed but not bound to their driver, usually because a VM has them
     */
    public record Origin(
            String source, String reason, @Nullable String lastError, int detachedGpus) {
        public static final Origin UNKNOWN = new Origin("", "", null);

        public Origin(String source, String reason, @Nullable String lastError) {
            this(source, reason, lastError, 0);
        }

        public Origin withDetachedGpus(int count) {
            return new Origin(source, reason, lastError, count);
        }
    }
}
