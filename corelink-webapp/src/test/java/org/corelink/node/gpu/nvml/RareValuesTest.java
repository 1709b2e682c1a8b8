package org.corelink.node.gpu.nvml;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RareValuesTest {
    private final List<Long> read = new ArrayList<>();
    private final RareValues<Integer> values = new RareValues<>(3, device -> {
        read.add(device);
        return read.size();
    });

    private List<Long> sample() {
        read.clear();
        for (long device = 1; device <= 3; device++) {
            assertThat(values.of(device)).isPositive();
        }
        return List.copyOf(read);
    }

    @Test
    void eachSampleReadsADeviceAfterTheFirstHasReadAll() {
        assertThat(sample()).containsExactly(1L, 2L, 3L);
        assertThat(List.of(sample(), sample(), sample(), sample()))
                .containsExactly(List.of(1L), List.of(2L), List.of(3L), List.of(1L));
        values.forget();
        assertThat(sample()).containsExactly(1L, 2L, 3L);
    }
}
