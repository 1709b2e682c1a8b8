package org.corelink.host.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.corelink.exec.ChildProcess;
import org.corelink.feature.sleep.PersonUse;
import org.corelink.shared.JsonObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IdleCheckTest {
    private static final Instant NOW = Instant.parse("2026-12-20T12:00:00Z");
    private static final IdleCheck CHECK =
            new IdleCheck(Duration.ofHours(2), new PersonUse(Path.of("nowhere"), ChildProcess::run));

    @ParameterizedTest
    @CsvSource({"121, 600, true", "119, 600, false", "121, 119, false"})
    void nodeIsIdleIfItRanUnusedForTheWholeTime(int unusedMinutes, int uptimeMinutes, boolean isIdle) {
        Optional<Instant> used = Optional.of(NOW.minus(Duration.ofMinutes(unusedMinutes)));
        assertThat(CHECK.gpus(used, Duration.ofMinutes(uptimeMinutes), NOW).isEmpty())
                .isEqualTo(isIdle);
    }

    @Test
    void nodeMustHaveBeenWokenOnce() {
        assertThat(IdleCheck.neverWoken(new WakeList(List.of(), false, Optional.empty(), List.of()))
                        .orElse(""))
                .contains("never woken", "corelink --wake");
        assertThat(IdleCheck.neverWoken(new WakeList(List.of(), true, Optional.empty(), List.of())))
                .isEmpty();
    }

    @Test
    void unknownUseIsUse() {
        assertThat(CHECK.gpus(Optional.empty(), Duration.ofDays(1), NOW).orElse(""))
                .contains("their use is unknown");
    }

    @ParameterizedTest
    @CsvSource({"a, 2026-12-21T08:00:00Z, false", "a, 2026-12-22T08:00:00Z, true", "b, 2026-12-20T13:00:00Z, true"})
    void reservationWithinADayKeepsTheNodeOn(String node, String from, boolean isIdle) {
        JsonObject reservations = JsonObject.read(
                "{\"planned\":[{\"id\":\"%s\",\"user\":\"anna\",\"from\":\"%s\"}]}".formatted(node, from));
        assertThat(IdleCheck.plan(reservations, "a", NOW).isEmpty()).isEqualTo(isIdle);
    }
}
