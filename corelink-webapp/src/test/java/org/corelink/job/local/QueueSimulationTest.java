package org.corelink.job.local;

import static org.assertj.core.api.Assertions.assertThat;

import org.corelink.testing.Seeds;
import org.junit.jupiter.api.Test;

/** With {@code -Dcorelink.seed=N}, it prints that seed's trace. */
class QueueSimulationTest {
    @Test
    void guaranteesHoldUnderFaults() {
        boolean isTraced = Long.getLong("corelink.seed") != null;
        Seeds.check(
                QueueSimulationTest.class,
                0,
                120,
                seed -> new QueueSimulation(seed, isTraced ? line -> System.out.println(line.get()) : _ -> {}).run());
    }

    @Test
    void seedRepeatsExactlyAndReachesTheHardCases() {
        assertThat(trace())
                .isEqualTo(trace())
                .contains(
                        "NOT_STORED",
                        "CONFLICT",
                        "MIG-1",
                        "misses its response",
                        "the power is cut",
                        "verdict=LATER",
                        "its runner was killed",
                        "presence=DISCONNECTED",
                        "stays lost",
                        "firm reservation");
    }

    private static String trace() {
        StringBuilder text = new StringBuilder();
        for (int seed = 0; seed < 8; seed++) {
            new QueueSimulation(seed, line -> text.append(line.get()).append('\n')).run();
        }
        return text.toString();
    }
}
