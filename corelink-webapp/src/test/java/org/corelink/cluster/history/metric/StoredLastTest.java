package org.corelink.cluster.history.metric;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.cluster.simulation.SimulatedPast;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredLastTest {
    /** The GPU 3 of the fifth simulated node has been lost since 03:04 in the night before. */
    private static final Instant START = Instant.parse("2026-12-21T09:00:00Z");

    private static final Gpu LOST = new Gpu(
            GpuInventory.of(3, "H100", PcieLink.UNKNOWN), GpuReading.UNKNOWN, GpuCondition.ofFault(GpuCondition.LOST));

    @TempDir
    Path folder;

    @Test
    void lastReadingIsFromTheMinutesBeforeTheFault() {
        NodeView node = Views.with(Views.node("sim"), List.of(LOST), null);
        SimulatedPast past = new SimulatedPast(Map.of(node.id(), 5), START.getEpochSecond());
        StoredReadings stored = new StoredReadings(new ReadingFiles(folder), past);
        assertThat(StoredLast.of(stored, node, LOST, START)).hasValueSatisfying(last -> {
            assertThat(last.time())
                    .isBetween(Instant.parse("2026-12-21T03:00:00Z"), Instant.parse("2026-12-21T03:12:00Z"));
            assertThat(last.gpu().reading().temperatureCelsius()).isPositive();
        });
        assertThat(StoredLast.of(stored, Views.node("other"), LOST, START)).isEmpty();
    }
}
