package org.corelink.node.gpu.smi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.groups.Tuple.tuple;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.ThrottleReason;
import org.corelink.node.gpu.source.GpuSurroundings;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Output in the formats of nvidia-smi 470.256 and 580.159, one paragraph for each call. Version 470.256 rejects unsupported columns, and
 * each error message names only one of them.
 */
class RecordedNvidiaSmiTest {
    private static final Path RECORDED = Path.of("src/test/resources/recorded/nvidia-smi");

    @ParameterizedTest
    @CsvSource({
        "470, Tesla V100-SXM2-16GB, 97,  12288, 16160, 64, 288, 1530, 3.0 x 16, 4001, 12286",
        "580, H100 80GB HBM3,       100, 21491, 81559, 61, 698, 1365, 5.0 x 16, 906,  21482"
    })
    void valuesOfACardAreRead(
            String version,
            String model,
            int load,
            int used,
            int total,
            int celsius,
            int watts,
            int clock,
            String link,
            long pid,
            int memory,
            @TempDir Path folder)
            throws IOException {
        GpuSample sample = source(version, folder).sample();
        assertThat(sample.problem()).isNull();
        Gpu gpu = sample.gpus().getFirst();
        GpuReading reading = gpu.reading();
        assertThat(gpu.model()).isEqualTo(model);
        assertThat(gpu.inventory().identity().driver()).startsWith(version);
        assertThat(gpu.inventory().pcie().now().toLimit()).isEqualTo(link);
        assertThat(reading.utilizationPercent()).isEqualTo(load);
        assertThat(reading.memoryUsedMiB()).isEqualTo(used);
        assertThat(reading.memoryTotalMiB()).isEqualTo(total);
        assertThat(reading.temperatureCelsius()).isEqualTo(celsius);
        assertThat(reading.powerWatts()).isEqualTo(watts);
        assertThat(reading.value(GpuMetric.SM_CLOCK)).isEqualTo(clock);
        assertThat(reading.throttleReasons()).isEqualTo(Set.of(ThrottleReason.POWER_CAP));
        assertThat(reading.processes())
                .extracting(GpuProcess::pid, GpuProcess::memoryMiB)
                .containsExactly(tuple(pid, memory));
    }

    /** Each call of this program prints the next paragraph. */
    private static NvidiaSmiGpuSource source(String version, Path folder) throws IOException {
        Path program = Files.writeString(folder.resolve("nvidia-smi"), """
            #!/bin/sh
            echo >>'%1$s/calls'
            awk -v RS= -v call="$(wc -l <'%1$s/calls')" 'NR == call' '%2$s'
            """.formatted(
                        folder, RECORDED.resolve(version).toAbsolutePath()));
        assertThat(program.toFile().setExecutable(true)).isTrue();
        return new NvidiaSmiGpuSource(new NvidiaSmiProcess(program, Duration.ofSeconds(60)), GpuSurroundings.unknown());
    }
}
