package org.corelink.node.gpu.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.corelink.node.gpu.FakeSysfs;
import org.corelink.node.gpu.FixedGpus;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.GpuSample.Origin;
import org.corelink.node.gpu.PcieLink;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostGpusTest {
    private static final GpuSample NO_DRIVER = GpuSample.none("nvidia-smi is not installed")
            .from(new Origin("none", "nvidia-smi is not installed", "nvidia-smi is not installed"));

    private final FixedGpus nvidia = FixedGpus.none("");
    private final FixedGpus amd = FixedGpus.none(GpuSample.NO_DEVICE);
    private OptionalInt nvidiaOnBus = OptionalInt.of(0);
    private int looks;

    private final HostGpus host = new HostGpus(List.of(
            new VendorGpus(
                    nvidia,
                    () -> {
                        looks++;
                        return nvidiaOnBus;
                    },
                    () -> new PciGpus.Bindings(0, 0, 0)),
            new VendorGpus(amd, () -> OptionalInt.of(1), () -> new PciGpus.Bindings(0, 0, 0))));

    private static Gpu radeon(int index) {
        return new Gpu(
                index,
                "AMD Radeon RX 7900 XTX",
                new PcieLink(4, 16),
                new GpuReading(0, 512, 24_560, 35, 22, 315, 0, 210, 405));
    }

    private static Gpu integrated(int index) {
        return radeon(index).withModel("AMD Radeon Graphics").with(GpuMetric.HOST_MEMORY_USED, 0);
    }

    private List<String> gpus() {
        return host.sample().gpus().stream()
                .map(gpu -> gpu.index() + " " + gpu.model())
                .toList();
    }

    @Test
    void hostWithoutGpusNeedsNoDriver() {
        nvidia.set(NO_DRIVER);
        GpuSample sample = host.sample();
        assertThat(sample.gpus()).isEmpty();
        assertThat(sample.problem()).isEqualTo(GpuSample.NO_DEVICE);
        assertThat(sample.origin()).isEqualTo(NO_DRIVER.origin());
    }

    @Test
    void gpuWithoutDriverIsAProblem() {
        nvidia.set(NO_DRIVER);
        nvidiaOnBus = OptionalInt.of(1);
        assertThat(host.sample()).isEqualTo(NO_DRIVER);
    }

    @Test
    void updatedDriverIsAProblemEvenIfTheBusShowsNoGpu() {
        nvidia.set(GpuSample.none(GpuSample.DRIVER_REPLACED));
        assertThat(host.sample().problem()).isEqualTo(GpuSample.DRIVER_REPLACED);
    }

    @Test
    void hostWithoutPciBusIsUnknown() {
        nvidia.set(NO_DRIVER);
        nvidiaOnBus = OptionalInt.empty();
        assertThat(host.sample()).isEqualTo(NO_DRIVER);
    }

    @Test
    void listedGpusNeedNoLookAtTheBus() {
        nvidia.set(List.of(FixedGpus.card(0)));
        assertThat(host.sample().problem()).isNull();
        assertThat(gpus()).containsExactly("0 GeForce RTX 4090");
        assertThat(looks).isZero();
    }

    @Test
    void gpuThatWasListedIsMissed() {
        nvidia.set(List.of(FixedGpus.card(0)));
        host.sample();
        nvidia.set(NO_DRIVER);
        assertThat(host.sample()).isEqualTo(NO_DRIVER);
    }

    @Test
    void gpuThatIsAddedIsFoundAtTheNextLook() {
        nvidia.set(NO_DRIVER);
        host.sample();
        nvidiaOnBus = OptionalInt.of(1);
        for (int i = 1; i < VendorGpus.SAMPLES_BETWEEN_LOOKS; i++) {
            assertThat(host.sample().problem()).isEqualTo(GpuSample.NO_DEVICE);
        }
        assertThat(host.sample()).isEqualTo(NO_DRIVER);
        assertThat(looks).isEqualTo(2);
    }

    @Test
    void hostOfAmdNeedsNoDriverOfNvidia() {
        nvidia.set(NO_DRIVER);
        amd.set(List.of(radeon(0)));
        assertThat(host.sample().problem()).isNull();
        assertThat(gpus()).containsExactly("0 AMD Radeon RX 7900 XTX");
    }

    @Test
    void gpusOfBothVendorsHaveNumbersOfTheirOwn() {
        nvidia.set(
                new GpuSample(List.of(FixedGpus.card(0), FixedGpus.card(1)), null, new Origin("NVML", "loaded", null)));
        amd.set(new GpuSample(List.of(radeon(0), radeon(1)), null, new Origin("amdgpu", "lists GPUs", null)));
        assertThat(gpus())
                .containsExactly(
                        "0 GeForce RTX 4090",
                        "1 GeForce RTX 4090",
                        "2 AMD Radeon RX 7900 XTX",
                        "3 AMD Radeon RX 7900 XTX");
        assertThat(host.sample().origin()).isEqualTo(new Origin("NVML, amdgpu", "loaded; lists GPUs", null));
        nvidia.set(List.of(FixedGpus.card(0)));
        assertThat(gpus()).as("one is lost").contains("2 AMD Radeon RX 7900 XTX");
    }

    @Test
    void numbersAreTheSameBeforeTheDriverOfNvidiaIsLoaded() {
        nvidia.set(NO_DRIVER);
        nvidiaOnBus = OptionalInt.of(2);
        amd.set(List.of(radeon(0)));
        assertThat(gpus()).containsExactly("2 AMD Radeon RX 7900 XTX");
        assertThat(host.sample().problem()).isEqualTo("nvidia-smi is not installed");
    }

    @Test
    void problemNamesTheNumberOnThisHost() {
        nvidia.set(List.of(FixedGpus.card(0)));
        Gpu broken = new Gpu(radeon(0).inventory(), GpuReading.UNKNOWN, GpuCondition.of(false, List.of()));
        amd.set(GpuSample.of(List.of(broken)));
        assertThat(host.sample().problem()).isEqualTo("GPU 1: the driver gives no readings");
    }

    @Test
    void gpuOfTheProcessorCountsOnlyAlone() {
        nvidia.set(NO_DRIVER);
        amd.set(List.of(integrated(0)));
        assertThat(gpus()).containsExactly("0 AMD Radeon Graphics");
        amd.set(List.of(radeon(0), integrated(1)));
        assertThat(gpus()).containsExactly("0 AMD Radeon RX 7900 XTX");
        amd.set(List.of(integrated(0)));
        nvidia.set(List.of(FixedGpus.card(0)));
        assertThat(gpus()).containsExactly("0 GeForce RTX 4090");
        assertThat(host.sample().problem()).isNull();
    }

    @Test
    void busHasGpusWithAnyDriver(@TempDir Path folder) throws IOException {
        assertThat(GpuVendor.NVIDIA.count(folder.resolve("nowhere"))).isEmpty();
        FakeSysfs pci = new FakeSysfs(folder);
        assertThat(GpuVendor.NVIDIA.count(pci.devices())).hasValue(0);
        pci.add("0000:01:00.0", "16.0 GT/s PCIe", "16").device("0000:01:00.0", "0x10de", "0x030200");
        pci.add("0000:01:00.1", "16.0 GT/s PCIe", "16").device("0000:01:00.1", "0x10de", "0x040300");
        pci.add("0000:02:00.0", "16.0 GT/s PCIe", "16").device("0000:02:00.0", "0x1002", "0x120000");
        assertThat(GpuVendor.NVIDIA.count(pci.devices()))
                .as("without its audio device")
                .hasValue(1);
        assertThat(GpuVendor.AMD.count(pci.devices())).as("an accelerator").hasValue(1);
    }

    @Test
    void modelTellsTheVendor() {
        assertThat(GpuVendor.fullName("H100 80GB HBM3")).isEqualTo("NVIDIA H100 80GB HBM3");
        assertThat(GpuVendor.fullName("AMD Radeon RX 9070")).isEqualTo("AMD Radeon RX 9070");
        assertThat(GpuVendor.of("AMD Radeon RX 9070")).isEqualTo(GpuVendor.AMD);
        assertThat(GpuVendor.of("L4")).isEqualTo(GpuVendor.NVIDIA);
    }

    @Test
    void programsSeeOnlyTheirGpus() {
        List<Gpu> both = List.of(FixedGpus.card(0), FixedGpus.card(1), radeon(2), radeon(3));
        assertThat(GpuVendor.environment(both.subList(1, 2), both.subList(0, 2)))
                .isEqualTo(Map.of("CUDA_VISIBLE_DEVICES", "1", "CUDA_DEVICE_ORDER", "PCI_BUS_ID"));
        assertThat(GpuVendor.environment(both.subList(0, 2), both))
                .containsEntry("CUDA_VISIBLE_DEVICES", "0,1")
                .containsEntry("HIP_VISIBLE_DEVICES", "-1");
        assertThat(GpuVendor.environment(both.subList(3, 4), both))
                .containsEntry("CUDA_VISIBLE_DEVICES", "")
                .containsEntry("HIP_VISIBLE_DEVICES", "1");
        assertThat(GpuVendor.environment(both.subList(2, 4), both.subList(2, 4)))
                .isEqualTo(Map.of("HIP_VISIBLE_DEVICES", "0,1"));
    }

    /** {@code nvidia-smi} does not list GPU 1 any more, or still counts it. */
    @Test
    void numbersAreThoseOfTheDriverAfterALoss() {
        assertThat(GpuVendor.environment(List.of(FixedGpus.card(2)), List.of(FixedGpus.card(0), FixedGpus.card(2))))
                .containsEntry("CUDA_VISIBLE_DEVICES", "2");
    }

    @Test
    void containersNeedAnOption() {
        List<Gpu> all = List.of(FixedGpus.card(0), FixedGpus.card(1));
        assertThat(GpuVendor.dockerOptions(all.subList(1, 2), all)).isEqualTo("--gpus device=1");
        assertThat(GpuVendor.dockerOptions(all, all)).isEqualTo("--gpus '\"device=0,1\"'");
    }
}
