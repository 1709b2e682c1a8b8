package org.corelink.node.gpu.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuInventory.GpuIdentity;
import org.corelink.node.gpu.GpuInventory.MigPartition;
import org.corelink.node.gpu.GpuInventory.PowerLimits;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink.PcieLinks;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeviceNodesTest {
    @TempDir
    private Path root;

    private static Gpu gpu(int index, String busId) {
        GpuIdentity identity = new GpuIdentity(busId, null, null, null, null, null);
        GpuInventory inventory = new GpuInventory(
                index, "GPU", identity, null, PowerLimits.UNKNOWN, PcieLinks.UNKNOWN, MigPartition.UNKNOWN, null, null);
        return new Gpu(inventory, GpuReading.UNKNOWN, GpuCondition.WORKING);
    }

    /** The GPU of the board, such as that of a BMC, is {@code card0}. */
    @Test
    void filesAreFoundByThePlaceOfTheGpu() throws IOException {
        Path nvidia = Files.createDirectories(root.resolve("proc/driver/nvidia/gpus/10000:c1:00.0"));
        Files.writeString(nvidia.resolve("information"), "Model: L4\nDevice Minor: \t 11\n");
        Path amd = root.resolve("sys/bus/pci/devices/0000:03:00.0/drm");
        Files.createDirectories(amd.resolve("card1"));
        Files.createDirectories(amd.resolve("renderD128"));
        assertThat(new DeviceNodes(root).byFile(List.of(gpu(0, "00010000:C1:00.0"), gpu(1, "00000000:03:00.0"))))
                .hasSize(3)
                .hasEntrySatisfying(
                        "/dev/nvidia11", gpu -> assertThat(gpu.index()).isZero())
                .hasEntrySatisfying(
                        "/dev/dri/card1", gpu -> assertThat(gpu.index()).isEqualTo(1))
                .hasEntrySatisfying(
                        "/dev/dri/renderD128", gpu -> assertThat(gpu.index()).isEqualTo(1));
    }
}
