package org.corelink.node.gpu.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.corelink.cluster.health.Observation;
import org.corelink.cluster.health.ProblemLog;
import org.corelink.gossip.MemberState;
import org.corelink.node.Detail;
import org.corelink.node.HostReading;
import org.corelink.node.NodeState;
import org.corelink.node.ReadingAges;
import org.corelink.node.gpu.FakeNode;
import org.corelink.node.gpu.FakeSysfs;
import org.corelink.node.gpu.FixedGpus;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.nvml.FakeNvml;
import org.corelink.node.gpu.source.GpuSurroundings;
import org.corelink.node.gpu.source.SysfsPcie;
import org.corelink.node.system.SystemReading;
import org.corelink.testing.NeedsPrograms;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A host with three GPUs gives some of them to virtual machines, and another node watches its problems. */
@NeedsPrograms("gcc")
class PassthroughTest {
    private static final List<String> SLOTS = List.of("0000:10:00.0", "0000:18:00.0", "0000:20:00.0");

    @TempDir
    private Path folder;

    private FakeSysfs pci;
    private FakeNvml nvml;
    private HostGpus host;
    private GpuSample sample;
    private ProblemLog log = ProblemLog.NONE;

    @BeforeEach
    void start() throws IOException {
        pci = new FakeSysfs(folder.resolve("sys"));
        for (String slot : SLOTS) {
            pci.add(slot, "16.0 GT/s PCIe", "16")
                    .device(slot, "0x10de", "0x030200")
                    .bind(slot, "nvidia");
        }
        nvml = FakeNvml.in(folder);
        list(0, 1, 2);
        restart();
        assertThat(problems()).isEmpty();
    }

    private void restart() {
        GpuSurroundings surroundings =
                GpuSurroundings.of(new SysfsPcie(pci.devices(), "nvidia"), _ -> GpuProcess.Owner.UNKNOWN);
        host = new HostGpus(List.of(GpuVendor.NVIDIA.gpus(nvml.open(surroundings), pci.devices())));
    }

    /** The driver lists these cards, numbered from 0. The last card has had memory errors for a long time. */
    private void list(int... cards) throws IOException {
        FakeNode all = FakeNode.dataCentre(SLOTS.size()).set(2, "ecc.volatile.uncorrected", 5);
        FakeNode node = new FakeNode().set("count", cards.length);
        for (int index = 0; index < cards.length; index++) {
            for (String key : all.keys(cards[index])) {
                node.set(index, key, all.value(cards[index], key));
            }
        }
        nvml.show(cards.length == 0 ? node.set("init", "!9") : node);
    }

    private void rebind(int card, String driver) throws IOException {
        pci.unbind(SLOTS.get(card)).bind(SLOTS.get(card), driver);
    }

    private void fallOffTheBus(int card) throws IOException {
        pci.unbind(SLOTS.get(card));
        Files.delete(pci.devices().resolve(SLOTS.get(card)));
    }

    private List<String> problems() {
        sample = host.sample();
        NodeState state = NodeState.starting("")
                .with(sample.gpus(), sample.problem())
                .withHost(HostReading.of(List.of(), "", SystemReading.UNKNOWN, sample.origin(), ReadingAges.UNKNOWN));
        log = log.after(new Observation("a", MemberState.ONLINE, null, false, state, Instant.EPOCH));
        return log.problems().stream()
                .map(problem -> problem.text() + " " + problem.detail())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"vfio-pci", "pci-stub", "pciback", "xen-pciback", "nvgrace_gpu_vfio_pci"})
    void gpusGoAndComeBackWithoutAProblem(String driver) throws IOException {
        pci.unbind(SLOTS.getFirst());
        list(1, 2);
        assertThat(problems()).as("between two drivers").isEmpty();
        pci.bind(SLOTS.getFirst(), driver);
        assertThat(problems()).isEmpty();
        assertThat(sample.gpus()).extracting(Gpu::index).containsExactly(0, 1);
        restart();
        assertThat(problems()).as("after a restart").isEmpty();

        rebind(1, driver);
        rebind(2, driver);
        list();
        assertThat(problems()).as("all are gone").isEmpty();
        assertThat(sample.gpus()).isEmpty();
        restart();
        assertThat(problems()).as("all are gone at the start").isEmpty();

        for (int card = 0; card < SLOTS.size(); card++) {
            rebind(card, "nvidia");
        }
        list(0, 1, 2);
        assertThat(problems()).isEmpty();
        assertThat(sample.gpus()).hasSize(3);

        fallOffTheBus(2);
        list(0, 1);
        assertThat(problems())
                .as("a real loss afterward")
                .containsExactly("GPU 2 missing " + new Detail.GpuMissing(""));
    }

    @Test
    void passthroughDoesNotHideALostGpu() throws IOException {
        rebind(0, "vfio-pci");
        fallOffTheBus(2);
        list(1);
        assertThat(problems())
                .singleElement()
                .asString()
                .startsWith("GPU missing")
                .contains("H100 80GB HBM3");
        rebind(1, "vfio-pci");
        list();
        assertThat(problems()).as("the other two are in VMs").isNotEmpty();
    }

    @Test
    void unloadedDriverIsStillAProblem() throws IOException {
        rebind(0, "vfio-pci");
        pci.unbind(SLOTS.get(1)).unbind(SLOTS.get(2));
        list();
        assertThat(problems())
                .singleElement()
                .asString()
                .startsWith("GPU driver not responding")
                .contains("NVML: Driver Not Loaded");
    }

    @Test
    void integratedGpuDoesNotReplaceARadeonThatAVmHas() throws IOException {
        String slot = "0000:30:00.0";
        pci.add(slot, "16.0 GT/s PCIe", "16").device(slot, "0x1002", "0x030000").bind(slot, "vfio-pci");
        String other = "0000:31:00.0";
        pci.add(other, "16.0 GT/s PCIe", "16")
                .device(other, "0x1002", "0x030000")
                .bind(other, "amdgpu");
        Gpu integrated = FixedGpus.card(1).withModel("AMD Radeon Graphics").with(GpuMetric.HOST_MEMORY_USED, 0);
        host = new HostGpus(List.of(GpuVendor.AMD.gpus(() -> GpuSample.of(List.of(integrated)), pci.devices())));
        assertThat(problems()).isEmpty();
        assertThat(sample.gpus()).isEmpty();
    }
}
