package org.corelink.node.gpu.nvml;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.corelink.node.gpu.CudaObstacle;
import org.corelink.node.gpu.FakeNode;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.source.GpuSource;
import org.corelink.node.gpu.source.GpuSurroundings;
import org.corelink.node.linux.ProcessTable;
import org.corelink.testing.NeedsPrograms;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Faults that the driver doesn't report, and that were there before CoreLink started. */
@NeedsPrograms("gcc")
class StartupFaultsTest {
    private static final String SLOT = "0000:18:00.0";

    @TempDir
    Path root;

    private void write(String name, String text) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private GpuSource driver(String model) throws IOException {
        return FakeNvml.in(root.resolve("lib"))
                .show(FakeNode.dataCentre(1).set(0, "name", model))
                .open(GpuSurroundings.unknown());
    }

    private Path device(String slot, String type, String driver) throws IOException {
        write("pci/" + slot + "/device", type + "\n");
        Path device = root.resolve("pci/" + slot);
        if (!driver.isEmpty()) {
            Files.createSymbolicLink(device.resolve("driver"), Path.of("../../drivers", driver));
        }
        return device;
    }

    @ParameterizedTest
    @CsvSource({
        "0x2330, nvidia, No, true",
        "0x2330, '', No, true",
        "0x2330, vfio-pci, No, false",
        "0x0a65, '', No, false",
        "0x2330, nvidia, Yes, false"
    })
    void aGpuOnTheBusThatTheDriverLacksIsMissing(String type, String driver, String excluded, boolean isMissing)
            throws IOException {
        List<Path> bus = List.of(device("0000:10:00.0", "0x2330", "nvidia"), device(SLOT, type, driver));
        write("proc/driver/nvidia/gpus/" + SLOT + "/information", "GPU Excluded:\t " + excluded + "\n");
        GpuSource source = new UninitializedGpus(driver("H100"), root, () -> bus);
        assertThat(source.sample().problem()).isNull();
        assertThat(String.valueOf(source.sample().problem())).matches(isMissing ? "GPU missing: .*18:00.0" : "null");
    }

    @ParameterizedTest
    @CsvSource({
        "A100-SXM4-80GB, true, bash, true",
        "A100-SXM4-80GB, true, nv-fabricmanage, false",
        "A100-SXM4-80GB, false, bash, false",
        "A100-PCIE-40GB, true, bash, false"
    })
    void gpusBehindSwitchesNeedFabricManager(String model, boolean hasSwitch, String process, boolean isUnusable)
            throws IOException {
        write("proc/1/stat", "1 (systemd) S 0 1 1 0 -1" + " 0".repeat(16) + "\n");
        write("proc/40/comm", process + "\n");
        write(hasSwitch ? "proc/driver/nvidia-nvswitch/devices/0000:c4:00.0/information" : "proc/driver/other", "");
        Gpu gpu = new FabricDaemonCheck(driver(model), ProcessTable.under(root))
                .sample()
                .gpus()
                .getFirst();
        assertThat(CudaObstacle.of(gpu).isPresent()).isEqualTo(isUnusable);
    }
}
