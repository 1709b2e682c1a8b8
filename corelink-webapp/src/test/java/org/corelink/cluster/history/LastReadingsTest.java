package org.corelink.cluster.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink;
import org.junit.jupiter.api.Test;

class LastReadingsTest {
    private static final Instant NOW = Instant.parse("2026-12-21T03:04:00Z");
    private static final NodeView NODE = Views.node("ws7");

    private final LastReadings last = new LastReadings();

    private static Gpu working(int celsius) {
        return new Gpu(
                GpuInventory.of(3, "H100", PcieLink.UNKNOWN),
                GpuReading.of(metric -> metric == GpuMetric.TEMPERATURE ? celsius : null),
                GpuCondition.WORKING);
    }

    private static final Gpu LOST = new Gpu(
            GpuInventory.of(3, "H100", PcieLink.UNKNOWN), GpuReading.UNKNOWN, GpuCondition.ofFault(GpuCondition.LOST));

    private void look(int seconds, Gpu... gpus) {
        ClusterView view = Views.view(seconds, Views.with(NODE, List.of(gpus), null));
        last.look(view, NOW.plusSeconds(seconds));
    }

    @Test
    void readingFromBeforeTheFaultIsKeptUntilTheGpuWorks() {
        look(0, working(82));
        look(1, working(83));
        assertThat(last.of(NODE.id(), 3, Optional::empty)).isEmpty();
        look(2, LOST);
        look(3, LOST);
        assertThat(last.of(NODE.id(), 3, Optional::empty)).hasValueSatisfying(reading -> {
            assertThat(reading.time()).isEqualTo(NOW.plusSeconds(2));
            assertThat(reading.gpu()).isEqualTo(working(83));
        });
        look(4, working(40));
        assertThat(last.of(NODE.id(), 3, Optional::empty)).isEmpty();
    }

    @Test
    void gpuThatIsNotListedAnyMoreIsLostToo() {
        look(0, working(83));
        look(1);
        assertThat(last.of(NODE.id(), 3, Optional::empty)).isPresent();
    }

    @Test
    void nodeThatWasRemovedIsForgotten() {
        look(0, working(83));
        look(1, LOST);
        last.look(ClusterView.EMPTY, NOW);
        assertThat(last.of(NODE.id(), 3, Optional::empty)).isEmpty();
    }
}
