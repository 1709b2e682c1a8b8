package org.corelink.node.gpu.nvml;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.corelink.node.gpu.FakeNode;
import org.corelink.node.gpu.FakeSysfs;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.source.GpuSource;
import org.corelink.node.gpu.source.GpuSurroundings;
import org.corelink.testing.NeedsPrograms;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A laptop with an idle GPU, on which only the display server has a few MiB. */
@NeedsPrograms("gcc")
class SleepingGpusTest {
    private static final String SLOT = "0000:01:00.0";
    private static final String DEVICE = "sys/bus/pci/devices/" + SLOT;

    @TempDir
    private Path root;

    private final FakeNode node = FakeNode.geForce().set(0, "util.gpu", 0).remove(0, "process.1");
    private FakeNvml nvml;
    private GpuSource source;
    private long nanos;
    private int queries;
    private boolean isOpen;

    @BeforeEach
    void create() throws IOException {
        new FakeSysfs(root.resolve("sys")).add(SLOT, "16.0 GT/s PCIe", "8").bind(SLOT, "nvidia");
        write(DEVICE + "/device", "0x28e0");
        write(DEVICE + "/power/control", "auto");
        write(DEVICE + "/power/runtime_status", "active");
        write("sys/module/nvidia_uvm/refcnt", "0");
        write("proc/driver/nvidia/gpus/" + SLOT + "/power", "Runtime D3 status:          Enabled (fine-grained)");
        nvml = FakeNvml.in(root).show(node);
        GpuSource driver = nvml.open(GpuSurroundings.unknown());
        GpuSource counted = new GpuSource() {
            @Override
            public GpuSample sample() {
                queries++;
                isOpen = true;
                return driver.sample();
            }

            @Override
            public void release() {
                isOpen = false;
                driver.release();
            }
        };
        source = new SleepingGpus(counted, root, () -> nanos);
    }

    private void write(String file, String text) throws IOException {
        Path path = root.resolve(file);
        if (!Files.isDirectory(path.getParent())) {
            Files.createDirectories(path.getParent());
        }
        Files.writeString(path, text + "\n");
    }

    private Gpu after(int seconds) {
        nanos += Duration.ofSeconds(seconds).toNanos();
        GpuSample sample = source.sample();
        assertThat(sample.problem()).isNull();
        return sample.gpus().getFirst();
    }

    @Test
    void gpuThatSleepsAtTheStartIsListedWithoutAQuery() throws IOException {
        write(DEVICE + "/power/runtime_status", "suspended");
        write("usr/share/misc/pci.ids", """
            1002  AMD
            \t28e0  Another vendor's device
            10de  NVIDIA Corporation
            # A comment
            \t28e0  AD107M [GeForce RTX 4060 Max-Q / Mobile]
            10df  Emulex\
            """);
        Gpu gpu = after(0);
        assertThat(gpu.model()).isEqualTo("GeForce RTX 4060 Max-Q / Mobile");
        assertThat(gpu.inventory().identity().busId()).isEqualTo("00000000:01:00.0");
        assertThat(gpu.reading().values()).isEqualTo(Map.of(GpuMetric.UTILIZATION, 0, GpuMetric.ASLEEP, 1));
        assertThat(after(3_600)).isEqualTo(gpu);
        assertThat(queries).isZero();

        write(DEVICE + "/power/runtime_status", "active");
        assertThat(after(1).model()).isEqualTo("GeForce RTX 4090");
    }

    @Test
    void idleGpuIsLeftAloneUntilItFallsAsleep() throws IOException {
        after(0);
        assertThat(isOpen).isFalse();
        after(29);
        write(DEVICE + "/power/runtime_status", "suspended");
        Gpu gpu = after(600);
        assertThat(queries).isOne();
        assertThat(gpu.model()).isEqualTo("GeForce RTX 4090");
        assertThat(gpu.reading().values())
                .containsOnlyKeys(
                        GpuMetric.UTILIZATION, GpuMetric.ASLEEP, GpuMetric.MEMORY_USED, GpuMetric.MEMORY_TOTAL);
    }

    @Test
    void gpuThatStaysAwakeIsQueriedAgain() throws IOException {
        after(0);
        nvml.show(node.set(0, "temperature", 55));
        assertThat(after(30).reading().temperatureCelsius()).isEqualTo(55);
    }

    @Test
    void newJobEndsThePauseImmediately() throws IOException {
        after(0);
        nvml.show(node.set(0, "process.1", "2202 C 1048576"));
        write("sys/module/nvidia_uvm/refcnt", "2");
        assertThat(after(1).reading().processes()).hasSize(2);
        after(1);
        assertThat(queries).isEqualTo(3);
        assertThat(isOpen).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"on, Enabled (fine-grained)", "auto, Not supported", "auto, Disabled by default", "auto, ?"})
    void gpuThatCannotSleepKeepsTheFullSampleRate(String control, String status) throws IOException {
        write(DEVICE + "/power/control", control);
        write("proc/driver/nvidia/gpus/" + SLOT + "/power", "Runtime D3 status:          " + status);
        after(0);
        after(1);
        assertThat(queries).isEqualTo(2);
        assertThat(isOpen).isTrue();
    }

    @Test
    void sleepDoesNotHideAFault() throws IOException {
        nvml.show(node.set(0, "handle", "!15"));
        source.sample();
        write(DEVICE + "/power/runtime_status", "suspended");
        assertThat(source.sample().problem()).isEqualTo("GPU 0: GPU is lost");
    }
}
