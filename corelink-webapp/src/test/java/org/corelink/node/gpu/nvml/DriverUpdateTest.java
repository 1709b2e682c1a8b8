package org.corelink.node.gpu.nvml;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.corelink.node.gpu.FixedGpus;
import org.corelink.node.gpu.FreeGpu;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.gpu.source.GpuSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DriverUpdateTest {
    private static final GpuSample GPU = GpuSample.of(List.of(new Gpu(0, "L4", PcieLink.UNKNOWN, GpuReading.UNKNOWN)));

    @TempDir
    private Path host;

    private DriverUpdate source;

    @BeforeEach
    void install() throws IOException {
        source = new DriverUpdate(() -> GPU, host.resolve("maps"), host.resolve("version"));
        Files.writeString(host.resolve("version"), "570.86.10\n");
        installLibrary("570.86.10");
        load("libnvidia-ml.so.570.86.10");
    }

    private void installLibrary(String version) throws IOException {
        Files.deleteIfExists(host.resolve("libnvidia-ml.so.1"));
        Path library = Files.createFile(host.resolve("libnvidia-ml.so." + version));
        Files.createSymbolicLink(host.resolve("libnvidia-ml.so.1"), library);
    }

    private void load(String name) throws IOException {
        Files.writeString(host.resolve("maps"), """
            7f0000000000-7f0000001000 r--p 00000000 fe:00 41 /usr/lib/libc.so.6
            7f0000002000-7f0000003000 r-xp 00000000 fe:00 42                 %s
            """.formatted(host.resolve(name)));
    }

    private String problemAfterAMinute() {
        String problem = null;
        for (int i = 0; i < 2 * DriverUpdate.SAMPLES_BETWEEN_LOOKS; i++) {
            problem = source.sample().problem();
        }
        return String.valueOf(problem);
    }

    @Test
    void updateWithoutARestartIsAProblem() throws IOException {
        assertThat(problemAfterAMinute()).isEqualTo("null");
        installLibrary("580.95.05");
        load("libnvidia-ml.so.570.86.10 (deleted)");
        assertThat(problemAfterAMinute()).isEqualTo(GpuSample.DRIVER_REPLACED);
        assertThat(source.sample().gpus()).extracting(FreeGpu::isFree).containsOnly(false);
    }

    @Test
    void theNextSampleShowsAnUpdate() throws IOException {
        assertThat(source.sample().problem()).isNull();
        Files.delete(host.resolve("libnvidia-ml.so.570.86.10"));
        installLibrary("580.95.05");
        load("libnvidia-ml.so.570.86.10 (deleted)");

        assertThat(source.sample().problem()).isEqualTo(GpuSample.DRIVER_REPLACED);
    }

    @Test
    void aLostGpuDoesNotHideIt() throws IOException {
        List<Gpu> gpus = List.of(
                FixedGpus.card(0),
                new Gpu(FixedGpus.card(1).inventory(), GpuReading.UNKNOWN, GpuCondition.ofFault(GpuCondition.LOST)));
        source = new DriverUpdate(() -> GpuSample.of(gpus), host.resolve("maps"), host.resolve("version"));
        assertThat(problemAfterAMinute()).startsWith("GPU 1: ");
        installLibrary("580.95.05");
        load("libnvidia-ml.so.570.86.10 (deleted)");
        assertThat(problemAfterAMinute()).isEqualTo(GpuSample.DRIVER_REPLACED);
    }

    @Test
    void sameVersionInstalledAgainIsNone() throws IOException {
        load("libnvidia-ml.so.570.86.10 (deleted)");
        assertThat(problemAfterAMinute()).isEqualTo("null");
    }

    @Test
    void replacedLibraryOfUnknownVersionIsAProblem() throws IOException {
        Files.delete(host.resolve("version"));
        load("libnvidia-ml.so.1 (deleted)");
        assertThat(problemAfterAMinute()).isEqualTo(GpuSample.DRIVER_REPLACED);
    }

    @Test
    void programThatWasStartedAfterTheUpdateSaysTheSame() {
        GpuSource late = () -> GpuSample.none(
                "nvidia-smi exited with code 18: Failed to initialize NVML: Driver/library version mismatch");
        assertThat(new DriverUpdate(late, host.resolve("maps"), host.resolve("version"))
                        .sample()
                        .problem())
                .isEqualTo(GpuSample.DRIVER_REPLACED);
    }
}
