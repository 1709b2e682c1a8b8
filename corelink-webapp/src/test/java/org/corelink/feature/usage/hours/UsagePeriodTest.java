package org.corelink.feature.usage.hours;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UsagePeriodTest {
    private static final Instant NOW = Instant.parse("2026-01-20T12:00:00Z");

    private static UsagePeriod named(String name) {
        return UsagePeriod.parse(Optional.of(name), Optional.empty(), Optional.empty(), NOW);
    }

    @ParameterizedTest
    @CsvSource({
        "day, 2026-01-19T12:00:00Z, 2026-01-20T12:00:00Z",
        "week, 2026-01-13T12:00:00Z, 2026-01-20T12:00:00Z",
        "month, 2026-01-01T00:00:00Z, 2026-01-20T12:00:00Z",
        "last-month, 2025-12-01T00:00:00Z, 2026-01-01T00:00:00Z",
        "year, 2026-01-01T00:00:00Z, 2026-01-20T12:00:00Z",
        "2025-02, 2025-02-01T00:00:00Z, 2025-03-01T00:00:00Z",
        "2024, 2024-01-01T00:00:00Z, 2025-01-01T00:00:00Z",
    })
    void namesStandForTimes(String name, Instant from, Instant to) {
        assertThat(named(name)).isEqualTo(new UsagePeriod(name, from, to));
    }

    @ParameterizedTest
    @CsvSource({"2026-13", "<b>", "''", "27"})
    void anUnknownNameStandsForAWeek(String name) {
        assertThat(named(name)).isEqualTo(named("week"));
    }

    @Test
    void timesReplaceTheName() {
        UsagePeriod period =
                UsagePeriod.parse(Optional.of("month"), Optional.of("-1d"), Optional.of("2026-01-10T00:00Z"), NOW);
        assertThat(period.name()).isEmpty();
        assertThat(period.first()).hasToString("2026-01-09");
        assertThat(period.last()).hasToString("2026-01-09");
        assertThatThrownBy(() -> UsagePeriod.parse(Optional.empty(), Optional.of("yesterday"), Optional.empty(), NOW))
                .hasMessageStartingWith("from must be a time");
    }
}
