package org.corelink.node.gpu.nvml;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.ValueLayout;
import java.util.List;

/**
 * The NVML functions that CoreLink calls, with alternative names from newest to oldest that take the same arguments.
 * Versions that fill a different structure are separate calls.
 */
enum NvmlCall {
    INIT(NvmlShape.NOTHING, "nvmlInit_v2", "nvmlInit"),
    SHUTDOWN(NvmlShape.NOTHING, "nvmlShutdown"),
    DRIVER_VERSION(NvmlShape.PI, "nvmlSystemGetDriverVersion"),
    CUDA_VERSION(NvmlShape.P, "nvmlSystemGetCudaDriverVersion_v2", "nvmlSystemGetCudaDriverVersion"),
    PROCESS_NAME(NvmlShape.IPI, "nvmlSystemGetProcessName"),
    COUNT(NvmlShape.P, "nvmlDeviceGetCount_v2", "nvmlDeviceGetCount"),
    HANDLE(NvmlShape.IP, "nvmlDeviceGetHandleByIndex_v2", "nvmlDeviceGetHandleByIndex"),
    NAME(NvmlShape.HPI, "nvmlDeviceGetName"),
    UUID(NvmlShape.HPI, "nvmlDeviceGetUUID"),
    SERIAL(NvmlShape.HPI, "nvmlDeviceGetSerial"),
    VBIOS(NvmlShape.HPI, "nvmlDeviceGetVbiosVersion"),
    PCI_INFO(NvmlShape.HP, "nvmlDeviceGetPciInfo_v3"),
    PCI_INFO_OLD(NvmlShape.HP, "nvmlDeviceGetPciInfo_v2", "nvmlDeviceGetPciInfo"),
    MEMORY(NvmlShape.HP, "nvmlDeviceGetMemoryInfo_v2"),
    MEMORY_OLD(NvmlShape.HP, "nvmlDeviceGetMemoryInfo"),
    NUMA_NODE(NvmlShape.HP, "nvmlDeviceGetNumaNodeId"),
    UTILIZATION(NvmlShape.HP, "nvmlDeviceGetUtilizationRates"),
    ENCODER(NvmlShape.HPP, "nvmlDeviceGetEncoderUtilization"),
    DECODER(NvmlShape.HPP, "nvmlDeviceGetDecoderUtilization"),
    TEMPERATURE(NvmlShape.HP, "nvmlDeviceGetTemperatureV"),
    TEMPERATURE_OLD(NvmlShape.HIP, "nvmlDeviceGetTemperature"),
    TEMPERATURE_LIMIT(NvmlShape.HIP, "nvmlDeviceGetTemperatureThreshold"),
    TEMPERATURE_MARGIN(NvmlShape.HP, "nvmlDeviceGetMarginTemperature"),
    FIELD_VALUES(NvmlShape.HIP, "nvmlDeviceGetFieldValues"),
    POWER(NvmlShape.HP, "nvmlDeviceGetPowerUsage"),
    POWER_LIMIT(NvmlShape.HP, "nvmlDeviceGetEnforcedPowerLimit"),
    ENERGY(NvmlShape.HP, "nvmlDeviceGetTotalEnergyConsumption"),
    POWER_STANDARD(NvmlShape.HP, "nvmlDeviceGetPowerManagementDefaultLimit"),
    POWER_RANGE(NvmlShape.HPP, "nvmlDeviceGetPowerManagementLimitConstraints"),
    FAN(NvmlShape.HP, "nvmlDeviceGetFanSpeed"),
    CLOCK(NvmlShape.HIP, "nvmlDeviceGetClockInfo"),
    PERFORMANCE_STATE(NvmlShape.HP, "nvmlDeviceGetPerformanceState"),
    THROTTLE_REASONS(
            NvmlShape.HP, "nvmlDeviceGetCurrentClocksEventReasons", "nvmlDeviceGetCurrentClocksThrottleReasons"),
    ECC_ERRORS(NvmlShape.HIIP, "nvmlDeviceGetTotalEccErrors"),
    RETIRED_PAGES(NvmlShape.HIPP, "nvmlDeviceGetRetiredPages"),
    REMAPPED_ROWS(NvmlShape.HPPPP, "nvmlDeviceGetRemappedRows"),
    PCIE_THROUGHPUT(NvmlShape.HIP, "nvmlDeviceGetPcieThroughput"),
    PCIE_GENERATION(NvmlShape.HP, "nvmlDeviceGetCurrPcieLinkGeneration"),
    PCIE_LANES(NvmlShape.HP, "nvmlDeviceGetCurrPcieLinkWidth"),
    PCIE_GENERATION_BOTH(NvmlShape.HP, "nvmlDeviceGetMaxPcieLinkGeneration"),
    PCIE_GENERATION_CARD(NvmlShape.HP, "nvmlDeviceGetGpuMaxPcieLinkGeneration"),
    PCIE_LANES_BOTH(NvmlShape.HP, "nvmlDeviceGetMaxPcieLinkWidth"),
    COMPUTE_MODE(NvmlShape.HP, "nvmlDeviceGetComputeMode"),
    NVLINK_STATE(NvmlShape.HIP, "nvmlDeviceGetNvLinkState"),
    NVLINK_REMOTE(NvmlShape.HIP, "nvmlDeviceGetNvLinkRemotePciInfo_v2", "nvmlDeviceGetNvLinkRemotePciInfo"),
    COMMON_ANCESTOR(NvmlShape.HHP, "nvmlDeviceGetTopologyCommonAncestor"),
    MIG_MODE(NvmlShape.HPP, "nvmlDeviceGetMigMode"),
    MIG_MAX(NvmlShape.HP, "nvmlDeviceGetMaxMigDeviceCount"),
    MIG_HANDLE(NvmlShape.HIP, "nvmlDeviceGetMigDeviceHandleByIndex"),
    MIG_GPU_INSTANCE(NvmlShape.HP, "nvmlDeviceGetGpuInstanceId"),
    MIG_COMPUTE_INSTANCE(NvmlShape.HP, "nvmlDeviceGetComputeInstanceId"),
    MIG_ATTRIBUTES(NvmlShape.HP, "nvmlDeviceGetAttributes_v2", "nvmlDeviceGetAttributes"),
    COMPUTE_PROCESSES(
            NvmlShape.HPP, "nvmlDeviceGetComputeRunningProcesses_v3", "nvmlDeviceGetComputeRunningProcesses_v2"),
    COMPUTE_PROCESSES_OLD(NvmlShape.HPP, "nvmlDeviceGetComputeRunningProcesses"),
    GRAPHICS_PROCESSES(
            NvmlShape.HPP, "nvmlDeviceGetGraphicsRunningProcesses_v3", "nvmlDeviceGetGraphicsRunningProcesses_v2"),
    GRAPHICS_PROCESSES_OLD(NvmlShape.HPP, "nvmlDeviceGetGraphicsRunningProcesses"),
    MPS_PROCESSES(
            NvmlShape.HPP, "nvmlDeviceGetMPSComputeRunningProcesses_v3", "nvmlDeviceGetMPSComputeRunningProcesses_v2"),
    MPS_PROCESSES_OLD(NvmlShape.HPP, "nvmlDeviceGetMPSComputeRunningProcesses"),
    FABRIC(NvmlShape.HP, "nvmlDeviceGetGpuFabricInfoV"),
    FABRIC_OLD(NvmlShape.HP, "nvmlDeviceGetGpuFabricInfo"),
    VIRTUALIZATION(NvmlShape.HP, "nvmlDeviceGetVirtualizationMode"),
    VGPU_LICENSES(NvmlShape.HP, "nvmlDeviceGetGridLicensableFeatures_v4"),
    CONFIDENTIAL_STATE(NvmlShape.P, "nvmlSystemGetConfComputeState"),
    CONFIDENTIAL_READY(NvmlShape.P, "nvmlSystemGetConfComputeGpusReadyState"),
    GPM_SUPPORT(NvmlShape.HP, "nvmlGpmQueryDeviceSupport"),
    GPM_ALLOCATE(NvmlShape.P, "nvmlGpmSampleAlloc"),
    GPM_FREE(NvmlShape.H, "nvmlGpmSampleFree"),
    GPM_SAMPLE(NvmlShape.HH, "nvmlGpmSampleGet"),
    GPM_METRICS(NvmlShape.P, "nvmlGpmMetricsGet"),
    EVENT_SET(NvmlShape.P, "nvmlEventSetCreate"),
    EVENT_SET_FREE(NvmlShape.H, "nvmlEventSetFree"),
    EVENT_REGISTER(NvmlShape.HHH, "nvmlDeviceRegisterEvents"),
    // The older one fills a part of the same structure.
    EVENT_WAIT(NvmlShape.HPI, "nvmlEventSetWait_v2", "nvmlEventSetWait");

    private final NvmlShape shape;

    @SuppressWarnings("ImmutableEnumChecker") // An immutable list.
    private final List<String> names;

    NvmlCall(NvmlShape shape, String... names) {
        this.shape = shape;
        this.names = List.of(names);
    }

    NvmlShape shape() {
        return shape;
    }

    List<String> names() {
        return names;
    }

    /** What functions of NVML return: {@code nvmlReturn_t} of nvml.h. */
    static final class NvmlResult {
        static final int SUCCESS = 0;
        static final int UNINITIALIZED = 1;
        static final int NOT_SUPPORTED = 3;
        static final int NO_PERMISSION = 4;
        static final int NOT_FOUND = 6;
        static final int INSUFFICIENT_SIZE = 7;
        static final int INSUFFICIENT_POWER = 8;
        static final int IRQ_ISSUE = 11;
        static final int FUNCTION_NOT_FOUND = 13;
        static final int GPU_IS_LOST = 15;
        static final int RESET_REQUIRED = 16;
        static final int ARGUMENT_VERSION_MISMATCH = 25;
        static final int DEPRECATED = 26;

        private NvmlResult() {}

        /** Whether it means that this card, driver or version has no such value. */
        static boolean isAbsence(int result) {
            return switch (result) {
                case NOT_SUPPORTED,
                        NO_PERMISSION,
                        NOT_FOUND,
                        FUNCTION_NOT_FOUND,
                        ARGUMENT_VERSION_MISMATCH,
                        DEPRECATED -> true;
                default -> false;
            };
        }
    }

    /**
     * The arguments that functions of NVML take; all return an {@code nvmlReturn_t}. In the names, H is a handle or a
     * number of 64 bits, I a number of 32 bits, P a pointer.
     */
    enum NvmlShape {
        NOTHING(),
        P(ValueLayout.ADDRESS),
        PI(ValueLayout.ADDRESS, ValueLayout.JAVA_INT),
        IP(ValueLayout.JAVA_INT, ValueLayout.ADDRESS),
        IPI(ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.JAVA_INT),
        H(ValueLayout.JAVA_LONG),
        HH(ValueLayout.JAVA_LONG, ValueLayout.JAVA_LONG),
        HP(ValueLayout.JAVA_LONG, ValueLayout.ADDRESS),
        HPI(ValueLayout.JAVA_LONG, ValueLayout.ADDRESS, ValueLayout.JAVA_INT),
        HIP(ValueLayout.JAVA_LONG, ValueLayout.JAVA_INT, ValueLayout.ADDRESS),
        HPP(ValueLayout.JAVA_LONG, ValueLayout.ADDRESS, ValueLayout.ADDRESS),
        HIPP(ValueLayout.JAVA_LONG, ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.ADDRESS),
        HIIP(ValueLayout.JAVA_LONG, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.ADDRESS),
        HPPPP(
                ValueLayout.JAVA_LONG,
                ValueLayout.ADDRESS,
                ValueLayout.ADDRESS,
                ValueLayout.ADDRESS,
                ValueLayout.ADDRESS),
        HHP(ValueLayout.JAVA_LONG, ValueLayout.JAVA_LONG, ValueLayout.ADDRESS),
        HHH(ValueLayout.JAVA_LONG, ValueLayout.JAVA_LONG, ValueLayout.JAVA_LONG);

        @SuppressWarnings("ImmutableEnumChecker") // A descriptor never changes.
        private final FunctionDescriptor descriptor;

        NvmlShape(MemoryLayout... arguments) {
            descriptor = FunctionDescriptor.of(ValueLayout.JAVA_INT, arguments);
        }

        FunctionDescriptor descriptor() {
            return descriptor;
        }
    }
}
