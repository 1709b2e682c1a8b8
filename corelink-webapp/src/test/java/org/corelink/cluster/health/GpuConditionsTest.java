package org.corelink.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.FixedGpus;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.ThrottleReason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GpuConditionsTest {
    private static final NodeState NODE = NodeState.starting("").with(List.of(), null);

    @ParameterizedTest
    @CsvSource({
        "SOFTWARE_THERMAL, 0, 41, false",
        "SOFTWARE_THERMAL, 0, 84, true",
        "SOFTWARE_THERMAL, 98, 60, true",
        "HARDWARE_THERMAL, 0, 41, true"
    })
    void idleCoolGpuIsNotThrottledBySoftware(ThrottleReason flag, int percent, int celsius, boolean isThrottled) {
        Gpu gpu = FixedGpus.card(0).with(GpuMetric.UTILIZATION, percent).with(GpuMetric.TEMPERATURE, celsius);
        Gpu flagged = gpu.with(new GpuReading(gpu.reading().values(), Set.of(flag), null));
        assertThat(GpuConditions.throttledByHeat(NODE, flagged) != null).isEqualTo(isThrottled);
    }

    @Test
    void pageCacheInGpuMemoryIsNotHeldByAnybody() {
        Gpu used = FixedGpus.card(0).with(GpuMetric.MEMORY_USED, 20_000);
        Gpu grace = used.with(GpuMetric.NUMA_NODE, 1);
        GpuProcess job = new GpuProcess(7, GpuProcess.Type.COMPUTE, 19_000, GpuProcess.Owner.UNKNOWN);
        assertThat(GpuConditions.held(NODE, used)).isNotNull();
        assertThat(GpuConditions.held(NODE, grace)).isNull();
        assertThat(GpuConditions.held(
                        NODE, grace.with(new GpuReading(grace.reading().values(), null, List.of(job)))))
                .isNotNull();
    }
}
