package org.corelink.node.gpu.nvml;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.Optional;
import java.util.stream.LongStream;
import org.corelink.node.gpu.CudaObstacle;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.nvml.NvmlCall.NvmlResult;

/** Asks whether CUDA can use a device. Most devices don't support these calls, so an error is no obstacle. Not thread-safe. */
final class NvmlReadiness {
    private static final int SAMPLES_PER_CHECK = 3;

    /** {@code nvmlGpuFabricInfo_t}: cluster UUID, status, clique, and the state as one byte. {@code _v2_t} has its version in front. */
    private static final int FABRIC_STATUS = 16;

    private static final int FABRIC_STATE = 24;
    private static final int FABRIC_VERSION_2 = 36 | 2 << 24;

    /** {@code NVML_GPU_FABRIC_STATE_*}. */
    private static final int NOT_STARTED = 1;

    private static final int IN_PROGRESS = 2;
    private static final int COMPLETED = 3;

    /** {@code NVML_GPU_VIRTUALIZATION_MODE_*}. */
    private static final int VGPU = 2;

    private static final int HOST_VGPU = 3;
    private static final int HOST_VSGA = 4;

    /** {@code nvmlGridLicensableFeatures_t}: whether licensing applies, a count, and three features with their state after their code. */
    private static final int FEATURES = 8;

    private static final int FEATURE_BYTES = 284;
    private static final int FEATURE_STATE = 4;
    private static final int MAX_FEATURES = 3;

    /** {@code nvmlConfComputeSystemState_t}: environment, then whether the feature is on. */
    private static final int CONFIDENTIAL_FEATURE = 4;

    private final NvmlReader reader;
    private final NvmlLibrary library;
    private final RareValues<Optional<CudaObstacle>> obstacles = new RareValues<>(SAMPLES_PER_CHECK, this::find);
    private final MemorySegment licenses = Arena.ofAuto().allocate(FEATURES + MAX_FEATURES * FEATURE_BYTES, Long.BYTES);

    NvmlReadiness(NvmlReader reader) {
        this.reader = reader;
        this.library = reader.library();
    }

    /** Call once per sample. */
    Gpu addTo(Gpu gpu, long device) {
        GpuInventory.MigPartition mig = gpu.inventory().mig();
        boolean lacksInstance = mig.isEnabled()
                && mig.instances().isEmpty()
                && library.call(NvmlCall.MIG_HANDLE, device, 0, reader.cleared()) == NvmlResult.NOT_FOUND
                && !gpu.condition().equals(GpuCondition.MIG_DENIED);
        return obstacles
                .of(device)
                .or(() -> Optional.of(CudaObstacle.NO_MIG_INSTANCE).filter(_ -> lacksInstance))
                .map(obstacle -> obstacle.addTo(gpu))
                .orElse(gpu);
    }

    void forget() {
        obstacles.forget();
    }

    private Optional<CudaObstacle> find(long device) {
        long mode = library.call(NvmlCall.VIRTUALIZATION, device, reader.cleared()) == NvmlResult.SUCCESS
                ? reader.intAt(0)
                : 0;
        if (mode == HOST_VGPU || mode == HOST_VSGA) {
            return Optional.of(CudaObstacle.VGPU_HOST);
        }
        if (mode == VGPU && isUnlicensed(device)) {
            return Optional.of(CudaObstacle.UNLICENSED);
        }
        if (isOutsideFabric(device)) {
            return Optional.of(CudaObstacle.FABRIC);
        }
        return awaitsAttestation() ? Optional.of(CudaObstacle.CONFIDENTIAL) : Optional.empty();
    }

    private boolean isOutsideFabric(long device) {
        MemorySegment info = reader.cleared();
        info.set(ValueLayout.JAVA_INT, 0, FABRIC_VERSION_2);
        int start = Integer.BYTES;
        if (library.call(NvmlCall.FABRIC, device, info) != NvmlResult.SUCCESS) {
            start = 0;
            if (library.call(NvmlCall.FABRIC_OLD, device, reader.cleared()) != NvmlResult.SUCCESS) {
                return false;
            }
        }
        byte state = info.get(ValueLayout.JAVA_BYTE, start + FABRIC_STATE);
        int status = info.get(ValueLayout.JAVA_INT, start + FABRIC_STATUS);
        return state == NOT_STARTED
                || state == IN_PROGRESS
                || (state == COMPLETED && status != NvmlResult.SUCCESS && !NvmlResult.isAbsence(status));
    }

    private boolean isUnlicensed(long device) {
        if (library.call(NvmlCall.VGPU_LICENSES, device, licenses.fill((byte) 0)) != NvmlResult.SUCCESS) {
            return false;
        }
        int count = Math.min(MAX_FEATURES, licenses.get(ValueLayout.JAVA_INT, Integer.BYTES));
        return licenses.get(ValueLayout.JAVA_INT, 0) != 0
                && count > 0
                && LongStream.range(0, count)
                        .allMatch(feature ->
                                licenses.get(ValueLayout.JAVA_INT, FEATURES + feature * FEATURE_BYTES + FEATURE_STATE)
                                        == 0);
    }

    private boolean awaitsAttestation() {
        return library.call(NvmlCall.CONFIDENTIAL_STATE, reader.cleared()) == NvmlResult.SUCCESS
                && reader.intAt(CONFIDENTIAL_FEATURE) != 0
                && library.call(NvmlCall.CONFIDENTIAL_READY, reader.cleared()) == NvmlResult.SUCCESS
                && reader.intAt(0) == 0;
    }
}
