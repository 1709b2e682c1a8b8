package org.corelink.feature.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.corelink.feature.maintenance.HostUse.Kind;
import org.corelink.feature.maintenance.UseHistory.Entry;
import org.corelink.shared.JsonFields;
import org.corelink.shared.JsonObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UseHistoryTest {
    private static final Instant START = Instant.parse("2026-12-20T03:00:00Z");
    private static final HostUse SESSION = new HostUse(Kind.SESSION, "anna's login session 7 (sshd)");
    private static final HostUse LOAD = new HostUse(Kind.CPU, "CPU load (1.0 cores)");
    private static final UseHistory HISTORY = UseHistory.startingAt(START)
            .with(List.of(SESSION, LOAD), START.plusSeconds(10))
            .with(List.of(LOAD), START.plusSeconds(20))
            .with(List.of(), START.plusSeconds(30));

    @Test
    void latestUseOfEachKindIsKept() {
        assertThat(HISTORY.last())
                .containsExactlyInAnyOrder(
                        new Entry(SESSION, START.plusSeconds(10)), new Entry(LOAD, START.plusSeconds(20)));
    }

    @ParameterizedTest
    @CsvSource({"90, 0", "91, 91", "29, 29"})
    void suspendOrClockChangeRestartsThePeriod(int next, int since) {
        assertThat(HISTORY.with(List.of(), START.plusSeconds(next)).since()).isEqualTo(START.plusSeconds(since));
    }

    @Test
    void commandReadsWhatTheServerWrites() {
        String json = JsonFields.toText(HISTORY::write);
        assertThat(UseHistory.read(JsonObject.read(json))).contains(HISTORY);
        assertThat(UseHistory.read(JsonObject.read("{}"))).isEmpty();
        assertThat(UseHistory.read(JsonObject.read(json.replace("\"cpu\"", "\"printer\"")))
                        .orElseThrow()
                        .last())
                .anyMatch(entry -> entry.use().kind() == Kind.UNKNOWN);
    }
}
