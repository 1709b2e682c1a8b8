package org.corelink.node.gpu;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.corelink.node.gpu.GpuProcess.Owner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SharedMemoryTest {
    private static final int TOTAL = 122_549;
    private static final int USED = 6_590;

    private static Gpu gpu(String model, Map<GpuMetric, Integer> values, List<GpuProcess> processes, String... faults) {
        return Gpu.of(
                GpuInventory.of(0, model, PcieLink.UNKNOWN), new GpuReading(values, null, processes), List.of(faults));
    }

    private static GpuProcess process(long pid, Integer mib) {
        return new GpuProcess(pid, GpuProcess.Type.COMPUTE, mib, Owner.UNKNOWN);
    }

    @ParameterizedTest
    @CsvSource({
        "GB10, true",
        "NVIDIA-GB10, true",
        "Orin (nvgpu), true",
        "Thor, true",
        "GB100, false",
        "L4, false",
        "unknown model, false"
    })
    void onlySomeModelsUseTheMemoryOfTheHost(String model, boolean isShared) {
        Gpu filled = SharedMemory.fill(gpu(model, Map.of(GpuMetric.TEMPERATURE, 35), List.of()), TOTAL, USED);
        assertThat(filled.reading().isMemoryShared()).isEqualTo(isShared);
        assertThat(filled.reading().memoryTotalMiB()).isEqualTo(isShared ? TOTAL : null);
    }

    @Test
    void theMemoryInUseIsTheSumOfTheProcesses() {
        GpuReading reading = SharedMemory.fill(
                        gpu("GB10", Map.of(), List.of(process(7, 43), process(8, 18), process(9, null))), TOTAL, USED)
                .reading();
        assertThat(reading.memoryUsedMiB()).isEqualTo(61);
        assertThat(reading.value(GpuMetric.HOST_MEMORY_USED)).isEqualTo(USED);
    }

    @Test
    void gpuOfAmdKeepsTheMemoryThatItsDriverReports() {
        Gpu known = gpu(
                "AMD Radeon 890M Graphics",
                Map.of(GpuMetric.MEMORY_TOTAL, 16_191, GpuMetric.MEMORY_USED, 7, GpuMetric.HOST_MEMORY_USED, 0),
                List.of());
        GpuReading reading = SharedMemory.fill(known, TOTAL, USED).reading();
        assertThat(reading.memoryTotalMiB()).isEqualTo(16_191);
        assertThat(reading.memoryUsedMiB()).isEqualTo(7);
        assertThat(reading.value(GpuMetric.HOST_MEMORY_USED)).isEqualTo(USED);
    }

    @Test
    void aLostGpuGetsNoMemory() {
        Gpu lost = gpu("GB10", Map.of(), List.of(), GpuCondition.LOST);
        assertThat(SharedMemory.fill(lost, TOTAL, USED)).isEqualTo(lost);
        assertThat(lost.condition().state()).isEqualTo(GpuCondition.State.LOST);
    }

    @Test
    void memoryThatTheDriverReportsIsKept() {
        Gpu known = gpu("GB10", Map.of(GpuMetric.MEMORY_TOTAL, 100, GpuMetric.MEMORY_USED, 7), List.of());
        assertThat(SharedMemory.fill(known, TOTAL, USED)).isEqualTo(known);
    }

    @Test
    void processesOfUnknownSizeDoNotAddUpToZero() {
        Gpu gpu = SharedMemory.fill(gpu("GB10", Map.of(), List.of(process(9, null))), TOTAL, USED);
        assertThat(gpu.reading().memoryUsedMiB()).isNull();
    }
}
