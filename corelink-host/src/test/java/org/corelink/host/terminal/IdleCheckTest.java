package org.corelink.host.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.corelink.feature.maintenance.CurrentUse;
import org.corelink.feature.maintenance.HostUse;
import org.corelink.feature.maintenance.HostUse.Kind;
import org.corelink.feature.maintenance.UseHistory;
import org.corelink.feature.maintenance.WakeOnLanSetting;
import org.corelink.node.exec.ChildProcess;
import org.corelink.shared.JsonObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IdleCheckTest {
    private static final Instant NOW = Instant.parse("2026-12-20T12:00:00Z");
    private static final IdleCheck CHECK = new IdleCheck(
            Duration.ofHours(2),
            new CurrentUse(Path.of("nowhere"), ChildProcess::run),
            new WakeOnLanSetting(Path.of("nowhere"), ChildProcess::run),
            Optional.empty());
    private static final HostUse JOB = new HostUse(Kind.JOB, "Slurm job 12");

    private static Instant ago(int minutes) {
        return NOW.minus(Duration.ofMinutes(minutes));
    }

    @ParameterizedTest
    @CsvSource({
        "600, 0, 121, ''",
        "600, 0, 119, it was used in the last 2 h: Slurm job 12",
        "600, 0, 120, it was used in the last 2 h: Slurm job 12",
        "119, 0, 121, the server has been watching sessions and load for less than 2 h",
        "600, 2, 121, the server has stopped checking sessions and load (see its log)"
    })
    void serverMustHaveSeenNoUseForTheWholeTime(int since, int checked, int used, String expected) {
        UseHistory history = new UseHistory(ago(since), ago(checked), List.of(new UseHistory.Entry(JOB, ago(used))));
        assertThat(String.join("; ", CHECK.hostUse(List.of(), Optional.of(history), List.of(), NOW)))
                .isEqualTo(expected);
    }

    @Test
    void eachKindOfUseIsNamedOnce() {
        UseHistory history = new UseHistory(
                ago(600),
                NOW,
                List.of(
                        new UseHistory.Entry(JOB, NOW),
                        new UseHistory.Entry(new HostUse(Kind.UNKNOWN, "processes can't be read"), ago(5))));
        List<HostUse> traces = List.of(new HostUse(Kind.SESSION, "a login or logout"));
        assertThat(CHECK.hostUse(List.of(JOB, JOB), Optional.of(history), traces, NOW))
                .containsExactly(
                        "it is in use: Slurm job 12",
                        "CoreLink can't tell whether it was used in the last 2 h: processes can't be read",
                        "it was used in the last 2 h: a login or logout");
    }

    @Test
    void serverOfAnEarlierReleaseCannotVouchForTheHost() {
        assertThat(CHECK.hostUse(List.of(), Optional.empty(), List.of(), NOW))
                .singleElement()
                .asString()
                .contains("too old");
    }

    @ParameterizedTest
    @CsvSource({"121, 600, true", "119, 600, false", "121, 119, false"})
    void nodeIsIdleIfItRanUnusedForTheWholeTime(int unusedMinutes, int uptimeMinutes, boolean isIdle) {
        Optional<Instant> used = Optional.of(NOW.minus(Duration.ofMinutes(unusedMinutes)));
        assertThat(CHECK.gpus(used, Duration.ofMinutes(uptimeMinutes), NOW).isEmpty())
                .isEqualTo(isIdle);
    }

    @Test
    void nodeMustHaveBeenWokenOnce() {
        assertThat(IdleCheck.neverWoken(new WakeList(List.of(), false, Optional.empty(), Optional.empty(), List.of()))
                        .orElse(""))
                .contains("never been tested", "corelink wake");
        assertThat(IdleCheck.neverWoken(new WakeList(List.of(), true, Optional.empty(), Optional.empty(), List.of())))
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
