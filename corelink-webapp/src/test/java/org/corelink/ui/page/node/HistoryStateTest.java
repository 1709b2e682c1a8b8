package org.corelink.ui.page.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class HistoryStateTest {
    private static final Instant NOW = Instant.parse("2026-01-02T12:00:00Z");

    private static boolean isRestarted(int storedMinutes, int consoleMinutes) {
        return HistoryState.isRestarted(
                NOW.minus(Duration.ofMinutes(storedMinutes)), NOW.minus(Duration.ofMinutes(consoleMinutes)), NOW);
    }

    @Test
    void lastHourComesFromTheDiskOnlyAfterARestart() {
        assertThat(isRestarted(600, 5)).isTrue();
        assertThat(isRestarted(600, 61)).as("the memory has the whole hour").isFalse();
        assertThat(isRestarted(4, 5)).as("the first start").isFalse();
    }
}
