package org.corelink.cluster.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.corelink.cluster.Views;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SimulatedLabTest {
    private static long inTrouble(SimulatedLab lab) {
        return lab.numbers().stream()
                .map(number -> SimulatedNode.of(1, number).state("0.02.1", 1.5))
                .filter(state -> Views.saying(Views.node("sim"), state).isInTrouble())
                .count();
    }

    @ParameterizedTest
    @ValueSource(ints = {24, 100, 254})
    void demonstrationIsMostlyHealthy(int size) {
        SimulatedLab lab = new SimulatedLab(size, false);
        assertThat(lab.numbers()).hasSize(size).doesNotHaveDuplicates();
        assertThat(inTrouble(lab)).isBetween(size / 24L, size / 7L);
        assertThat(inTrouble(new SimulatedLab(size, true))).isGreaterThan(size / 4);
    }
}
