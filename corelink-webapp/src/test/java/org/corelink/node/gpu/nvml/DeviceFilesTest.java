package org.corelink.node.gpu.nvml;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.corelink.node.gpu.FakeNode;
import org.corelink.node.gpu.source.GpuSurroundings;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.testing.NeedsPrograms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeviceFilesTest {
    @TempDir
    Path folder;

    private List<String> open() {
        return LinuxProcess.self()
                .openFiles()
                .filter(file -> file.startsWith(folder.resolve("dev")))
                .map(file -> file.getFileName().toString())
                .sorted()
                .toList();
    }

    private void device(String name) throws IOException {
        Files.createDirectories(folder.resolve("dev"));
        Files.createFile(folder.resolve("dev").resolve(name));
    }

    @Test
    void gpusAreOpenUntilTheyAreClosed() throws IOException {
        device("nvidia0");
        device("nvidia12");
        device("nvidiactl");
        try (DeviceFiles _ = new DeviceFiles(folder.resolve("dev"))) {
            assertThat(open()).containsExactly("nvidia0", "nvidia12");
        }
        assertThat(open()).isEmpty();
    }

    @Test
    @NeedsPrograms("gcc")
    void libraryIsOpenedAnewWithoutLeavingADeviceOpen() throws IOException {
        device("nvidia0");
        FakeNvml nvml = FakeNvml.in(folder.resolve("nvml")).show(FakeNode.dataCentre(1));
        NvmlGpuSource source = new NvmlGpuSource(
                NvmlLibrary.load(nvml.library()).orElseThrow(),
                GpuSurroundings.unknown(),
                PendingResets.inMemory(),
                folder.resolve("dev"),
                false);
        for (int i = 0; i < 2 * NvmlGpuSource.SAMPLES_PER_OPENING; i++) {
            assertThat(source.sample().gpus()).hasSize(1);
        }
        assertThat(open()).isEmpty();
    }
}
