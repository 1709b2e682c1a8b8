package org.corelink.node.gpu.nvml;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.corelink.node.gpu.FakeNode;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuTopology;
import org.corelink.node.gpu.GpuTopology.Path;
import org.corelink.node.gpu.source.GpuSurroundings;
import org.corelink.testing.NeedsPrograms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NeedsPrograms("gcc")
class NvmlTopologyTest {
    @TempDir
    private java.nio.file.Path directory;

    private final FakeNode node = FakeNode.dataCentre(4);

    private List<Gpu> read() throws IOException {
        return FakeNvml.in(directory)
                .show(node)
                .open(GpuSurroundings.unknown())
                .sample()
                .gpus();
    }

    private void link(int gpu, int link, boolean isActive, String remote) {
        node.set(gpu, "nvlink." + link, isActive ? 1 : 0).set(gpu, "nvlink." + link + ".remote", remote);
    }

    @Test
    void bridgesAndPcieLevelsAreRead() throws IOException {
        link(0, 0, true, node.value(1, "bus"));
        link(0, 1, false, node.value(2, "bus"));
        node.set(0, "ancestor.1", 50)
                .set(0, "ancestor.2", 40)
                .set(0, "ancestor.3", 50)
                .set(2, "ancestor.3", 10);
        List<Gpu> gpus = read();
        GpuTopology first = gpus.getFirst().inventory().topology();
        assertThat(List.of(first.to(1), first.to(2), first.to(3)))
                .containsExactly(Path.NVLINK, Path.SAME_SOCKET, Path.REMOTE);
        assertThat(gpus.get(2).inventory().topology().to(3)).isEqualTo(Path.PCIE_SWITCH);
    }

    @Test
    void sharedSwitchConnectsGpusButASharedNeighborDoesNot() throws IOException {
        link(0, 0, true, "FFFFFFFF:FF:FF.0");
        link(1, 0, true, "FFFFFFFF:FF:FF.0");
        link(0, 1, true, node.value(3, "bus"));
        link(2, 0, true, node.value(3, "bus"));
        GpuTopology first = read().getFirst().inventory().topology();
        assertThat(first.paths()).containsOnlyKeys(1, 3).containsEntry(1, Path.NVLINK);
    }

    @Test
    void errorIsNoFaultOfTheGpu() throws IOException {
        link(0, 0, true, "!999");
        node.set(0, "ancestor.1", "!999");
        Gpu gpu = read().getFirst();
        assertThat(gpu.inventory().topology()).isEqualTo(GpuTopology.UNKNOWN);
        assertThat(gpu.condition().isWorking()).isTrue();
    }
}
