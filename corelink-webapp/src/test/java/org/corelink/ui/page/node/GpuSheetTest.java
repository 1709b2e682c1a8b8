package org.corelink.ui.page.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.PcieLink;
import org.junit.jupiter.api.Test;

class GpuSheetTest {
    private static final NodeView NODE = Views.node("a", 50);

    @Test
    void unknownValuesAreLeftOut() {
        Gpu gpu = new Gpu(
                0, "H100", new PcieLink(4, 16), NODE.state().gpus().getFirst().reading());
        GpuSheet sheet = GpuSheet.of(gpu, NODE.state(), List.of());

        assertThat(GpuReadingFacts.more(gpu.reading())).anyMatch(Fact::unknown);
        assertThat(sheet.more()).isNotEmpty().noneMatch(Fact::unknown);
        assertThat(sheet.inventory()).noneMatch(Fact::unknown);
    }
}
