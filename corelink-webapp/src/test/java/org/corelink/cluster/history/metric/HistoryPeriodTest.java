package org.corelink.cluster.history.metric;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HistoryPeriodTest {
    private static final Instant TO = Instant.parse("2026-12-20T03:12:34Z");

    @ParameterizedTest
    @CsvSource({
        "PT1H, 500, 60, false",
        "P1D, 2000, 60, false",
        "P7D, 2000, 360, false",
        "P7D, 10, 75600, false",
        "P8D, 2000, 3600, true",
        "P365D, 2000, 18000, true",
        "P365D, 10, 3942000, true",
    })
    void hasAtMostSoManyStepsOfWholeMinutesOrHours(Duration length, int points, long step, boolean isHourly) {
        HistoryPeriod period = HistoryPeriod.of(TO.minus(length), TO, points);
        assertThat(period.step()).isEqualTo(step);
        assertThat(period.isHourly()).isEqualTo(isHourly);
        assertThat(period.count()).isLessThanOrEqualTo(points);
        assertThat(period.contains(TO.minus(length).getEpochSecond())).isTrue();
        assertThat(period.last()).isBeforeOrEqualTo(TO).isAfter(TO.minusSeconds(step + 1));
    }

    @Test
    void isReadFromAnAddress() {
        Instant midnight = Instant.parse("2026-12-18T00:00:00Z");
        assertThat(HistoryPeriod.parse(Optional.empty(), Optional.empty(), 500, TO))
                .isEqualTo(HistoryPeriod.of(TO.minus(Duration.ofDays(1)), TO, 500));
        assertThat(HistoryPeriod.parse(Optional.of("-12h"), Optional.of("2026-12-18T01:00+01:00"), 500, TO))
                .isEqualTo(HistoryPeriod.of(midnight.minus(Duration.ofHours(12)), midnight, 500));
        assertThat(HistoryPeriod.parse(Optional.of("2026-12-18T00:00:00Z"), Optional.empty(), 500, TO))
                .isEqualTo(HistoryPeriod.of(midnight, TO, 500));
    }

    @Test
    void endsAfterItsStart() {
        assertThatIllegalArgumentException().isThrownBy(() -> HistoryPeriod.of(TO, TO, 100));
    }
}
