package org.corelink.node.gpu.nvml;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.corelink.node.gpu.FreeGpu;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuInventory.GpuIdentity;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuProcess.Owner;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.gpu.source.GpuSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnlistedProcessesTest {
    @TempDir
    Path root;

    private Gpu gpu(int usedMiB) {
        GpuInventory known = GpuInventory.of(0, "L4", PcieLink.UNKNOWN);
        GpuInventory inventory = new GpuInventory(
                0,
                known.model(),
                new GpuIdentity("00000000:41:00.0", null, null, null, null, null),
                null,
                known.powerLimits(),
                known.pcie(),
                known.mig(),
                null,
                null);
        return new Gpu(
                inventory,
                new GpuReading(Map.of(GpuMetric.MEMORY_USED, usedMiB, GpuMetric.MEMORY_TOTAL, 24_000), null, List.of()),
                GpuCondition.WORKING);
    }

    private Gpu sampled(int usedMiB) {
        GpuSource source = () -> GpuSample.of(List.of(gpu(usedMiB)));
        return new UnlistedProcesses(source, root, pid -> Owner.ofProgram("anna", "train.py", null))
                .sample()
                .gpus()
                .getFirst();
    }

    private void process(long pid, String... devices) throws IOException {
        Path files = Files.createDirectories(root.resolve("proc/" + pid + "/fd"));
        for (String device : devices) {
            Files.createSymbolicLink(files.resolve(device), Path.of("/dev", device));
        }
    }

    @Test
    void processThatTheDriverDoesNotListIsFoundByItsOpenDevices() throws IOException {
        Path information = root.resolve("proc/driver/nvidia/gpus/0000:41:00.0/information");
        Files.createDirectories(information.getParent());
        Files.writeString(information, "Model: \t\t NVIDIA L4\nDevice Minor: \t 3\n");
        process(7, "nvidia3", "nvidia-uvm");
        process(8, "nvidia3", "nvidiactl");
        process(9, "nvidia2", "nvidia-uvm");
        Gpu gpu = sampled(12_000);
        assertThat(gpu.reading().processes()).extracting(GpuProcess::pid).containsExactly(7L);
        assertThat(gpu.reading().value(GpuMetric.UNLISTED_PROCESSES)).isEqualTo(1);
        assertThat(FreeGpu.isFree(gpu)).isFalse();
        assertThat(sampled(400)).as("the driver itself needs some memory").isEqualTo(gpu(400));
    }

    @Test
    void memoryWithoutAnyProcessStaysAsItIs() {
        assertThat(sampled(12_000)).isEqualTo(gpu(12_000));
    }
}
