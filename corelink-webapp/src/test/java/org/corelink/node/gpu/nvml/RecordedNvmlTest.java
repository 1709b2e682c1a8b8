package org.corelink.node.gpu.nvml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.groups.Tuple.tuple;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.corelink.node.gpu.FakeNode;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.ThrottleReason;
import org.corelink.node.gpu.source.GpuSurroundings;
import org.corelink.testing.NeedsPrograms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The functions and structures of the oldest and the newest driver: those of CUDA 11.4 (driver 470) and of CUDA 13.3. */
@NeedsPrograms("gcc")
class RecordedNvmlTest {
    @ParameterizedTest
    @ValueSource(strings = {"11.4", "13.2-additions", "13.3"})
    void functionsTakeTheirArguments(String release) throws IOException {
        RecordedLibrary library = RecordedLibrary.of(release);
        for (NvmlCall call : NvmlCall.values()) {
            for (String name : call.names()) {
                assertThat(library.functions().getOrDefault(name, call.shape().name()))
                        .as(name)
                        .isEqualTo(call.shape().name());
            }
        }
    }

    @Test
    void theNewestDriverHasAllFunctions() throws IOException {
        RecordedLibrary library = RecordedLibrary.of("13.3");
        // Some functions were recorded separately, from the header of CUDA 13.2.
        library.functions().putAll(RecordedLibrary.of("13.2-additions").functions());
        assertThat(NvmlCall.values())
                .allMatch(call -> library.functions().containsKey(call.names().getFirst()));
    }

    @Test
    void theStandInHasTheStructuresOfTheHeader(@TempDir Path folder) throws IOException {
        assertThat(FakeNvml.ofRelease(RecordedLibrary.of("13.2-additions"), folder)
                        .library())
                .exists();
    }

    /** The older structure counts what the driver keeps for itself as used. */
    @ParameterizedTest
    @CsvSource({"11.4, 3497", "13.3, 2996"})
    void valuesOfADriverAreRead(String release, int usedMiB, @TempDir Path folder) throws IOException {
        Gpu gpu = FakeNvml.ofRelease(RecordedLibrary.of(release), folder)
                .show(FakeNode.dataCentre(1))
                .open(GpuSurroundings.unknown())
                .sample()
                .gpus()
                .getFirst();
        GpuReading reading = gpu.reading();
        assertThat(gpu.condition()).isEqualTo(GpuCondition.WORKING);
        assertThat(gpu.inventory().identity().busId()).isEqualTo("00000000:10:00.0");
        assertThat(gpu.inventory().pcie().now().toLimit()).isEqualTo("5.0 x 16");
        assertThat(gpu.inventory().mig().enabled()).isFalse();
        assertThat(reading.memoryTotalMiB()).isEqualTo(81_559);
        assertThat(reading.memoryUsedMiB()).isEqualTo(usedMiB);
        assertThat(reading.utilizationPercent()).isEqualTo(90);
        assertThat(reading.temperatureCelsius()).isEqualTo(50);
        assertThat(reading.value(GpuMetric.SLOWDOWN_TEMPERATURE)).isEqualTo(92);
        assertThat(reading.value(GpuMetric.REMAPPED_ROWS_UNCORRECTED)).isEqualTo(2);
        assertThat(reading.throttleReasons()).isEqualTo(Set.of(ThrottleReason.POWER_CAP));
        assertThat(reading.processes())
                .extracting(GpuProcess::pid, GpuProcess::type, GpuProcess::memoryMiB)
                .containsExactly(tuple(4_000L, GpuProcess.Type.COMPUTE, 2_048));
    }
}
