package org.corelink.job.reservation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneRules;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TypedPeriodTest {
    /** A Monday in Berlin. */
    private static final Instant NOW = Instant.parse("2026-12-21T13:00:00Z");

    private static final ZoneRules ZONE = ZoneId.of("Europe/Berlin").getRules();

    private static String local(Instant time) {
        return LocalDateTime.ofInstant(time, ZoneOffset.ofHours(1)).toString();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        20:00-8:00                    | 2026-12-21T20:00 | 2026-12-22T08:00
        20:00-08:00                   | 2026-12-21T20:00 | 2026-12-22T08:00
        from 20:00 until 8:00         | 2026-12-21T20:00 | 2026-12-22T08:00
        von 20:00 bis 8:00            | 2026-12-21T20:00 | 2026-12-22T08:00
        20:00 – 8:00                  | 2026-12-21T20:00 | 2026-12-22T08:00
        Friday 18:00 to Monday 9:00   | 2026-12-25T18:00 | 2026-12-28T09:00
        tonight 20:00 for 12 h        | 2026-12-21T20:00 | 2026-12-22T08:00
        24.12. 9:00 - 24.12. 17:00    | 2026-12-24T09:00 | 2026-12-24T17:00
        tomorrow 9:00-17:00           | 2026-12-22T09:00 | 2026-12-22T17:00
        """)
    void startAndEndAreRead(String text, String start, String end) {
        TypedPeriod period = TypedPeriod.read(text, NOW, ZONE);
        assertThat(local(Objects.requireNonNull(period.start()))).isEqualTo(start);
        assertThat(local(period.end().from(period.start()))).isEqualTo(end);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        18:00                         | 2026-12-21T18:00
        2026-12-24                    | 2026-12-24T18:00
        2026-12-24T18:00+01:00        | 2026-12-24T18:00
        2026-12-24T18:00-05:00        | 2026-12-25T00:00
        2 h                           | 2026-12-21T16:00
        overnight                     | 2026-12-22T08:00
        """)
    void endAloneBeginsNow(String text, String end) {
        TypedPeriod period = TypedPeriod.read(text, NOW, ZONE);
        assertThat(period.start()).isNull();
        assertThat(local(period.end().from(NOW))).isEqualTo(end);
    }

    @Test
    void farStartIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> TypedPeriod.read("5.1. 9:00 - 5.1. 17:00", NOW, ZONE))
                .withMessageContaining("more than 7 days");
    }
}
