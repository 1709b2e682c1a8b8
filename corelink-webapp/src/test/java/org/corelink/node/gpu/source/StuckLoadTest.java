package org.corelink.node.gpu.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.corelink.node.gpu.FixedGpus;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuInventory.MigPartition;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuReading;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class StuckLoadTest {
    private final FixedGpus driver = FixedGpus.idle(1);
    private long nanos;
    private final StuckLoad source = new StuckLoad(driver, () -> nanos);

    private static Gpu fullLoad(GpuProcess.Type... types) {
        Gpu gpu = FixedGpus.card(0).with(GpuMetric.UTILIZATION, 100).with(GpuMetric.MEMORY_UTILIZATION, 1);
        List<GpuProcess> processes = Arrays.stream(types)
                .map(type -> new GpuProcess(7, type, 300, GpuProcess.Owner.UNKNOWN))
                .toList();
        return gpu.with(new GpuReading(gpu.reading().values(), null, processes));
    }

    private @Nullable Integer secondsAfter(int seconds, Gpu gpu) {
        nanos += Duration.ofSeconds(seconds).toNanos();
        driver.set(List.of(gpu));
        return source.sample().gpus().getFirst().reading().value(GpuMetric.STUCK_SECONDS);
    }

    @Test
    void loadMustLastAMinuteWithoutABreak() {
        assertThat(secondsAfter(0, fullLoad())).isNull();
        assertThat(secondsAfter(59, fullLoad())).isNull();
        assertThat(secondsAfter(1, fullLoad())).isEqualTo(60);
        assertThat(secondsAfter(120, fullLoad(GpuProcess.Type.GRAPHICS)))
                .as("with a desktop")
                .isEqualTo(180);
        assertThat(secondsAfter(1, fullLoad().with(GpuMetric.UTILIZATION, 80))).isNull();
        assertThat(secondsAfter(1, fullLoad())).isNull();
    }

    static Stream<Gpu> possiblyWorking() {
        GpuInventory whole = fullLoad().inventory();
        GpuInventory mig = new GpuInventory(
                0,
                whole.model(),
                whole.identity(),
                null,
                whole.powerLimits(),
                whole.pcie(),
                new MigPartition(true, List.of()),
                null,
                null);
        return Stream.of(
                fullLoad(GpuProcess.Type.COMPUTE),
                fullLoad(GpuProcess.Type.GRAPHICS, GpuProcess.Type.COMPUTE_AND_GRAPHICS),
                fullLoad(GpuProcess.Type.GRAPHICS).with(GpuMetric.POWER, 300),
                fullLoad().with(GpuMetric.MEMORY_UTILIZATION, 30),
                fullLoad().with(GpuMetric.MEMORY_USED, 12_000),
                fullLoad().withoutProcesses(),
                new Gpu(mig, fullLoad().reading(), GpuCondition.WORKING));
    }

    @ParameterizedTest
    @MethodSource("possiblyWorking")
    void gpuThatMayBeWorkingIsNeverStuck(Gpu gpu) {
        secondsAfter(0, gpu);
        assertThat(secondsAfter(3_600, gpu)).isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "4026531836, 6.8.0-45-generic, true",
        "4026532999, 6.8.0-45-generic, false",
        "4026531836, 6.6.87.2-microsoft-standard-WSL2, false"
    })
    void containersAndWslHideProcesses(long namespace, String kernel, boolean seesAll, @TempDir Path proc)
            throws IOException {
        Files.createSymbolicLink(
                Files.createDirectories(proc.resolve("self/ns")).resolve("pid"), Path.of("pid:[" + namespace + "]"));
        Files.writeString(Files.createDirectories(proc.resolve("sys/kernel")).resolve("osrelease"), kernel);
        assertThat(StuckLoad.seesAllProcesses(proc)).isEqualTo(seesAll);
    }
}
