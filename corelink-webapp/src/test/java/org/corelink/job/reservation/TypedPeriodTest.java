package org.corelink.job.reservation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneRules;
import java.util.List;
import java.util.Objects;
import org.corelink.shared.text.TypedEnd;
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
        tomorrow 9-17                 | 2026-12-22T09:00 | 2026-12-22T17:00
        tomorrow 2-4pm                | 2026-12-22T14:00 | 2026-12-22T16:00
        3 to 4:30 PM                  | 2026-12-21T15:00 | 2026-12-21T16:30
        3-4pm                         | 2026-12-21T15:00 | 2026-12-21T16:00
        tomorrow 9-5pm                | 2026-12-22T09:00 | 2026-12-22T17:00
        tomorrow 12-2pm               | 2026-12-22T12:00 | 2026-12-22T14:00
        tomorrow 11-12pm              | 2026-12-22T11:00 | 2026-12-22T12:00
        10-6am                        | 2026-12-21T22:00 | 2026-12-22T06:00
        tomorrow 2:00-4pm             | 2026-12-22T02:00 | 2026-12-22T16:00
        in 1h for 2h                  | 2026-12-21T15:00 | 2026-12-21T17:00
        in 30 min until 18:00         | 2026-12-21T14:30 | 2026-12-21T18:00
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
        in 2 h                        | 2026-12-21T16:00
        overnight                     | 2026-12-22T08:00
        """)
    void endAloneBeginsNow(String text, String end) {
        TypedPeriod period = TypedPeriod.read(text, NOW, ZONE);
        assertThat(period.start()).isNull();
        assertThat(local(period.end().from(NOW))).isEqualTo(end);
    }

    @Test
    void dayOfAMonthIsNoHour() {
        TypedPeriod period = TypedPeriod.read("Jan 5 to 6pm", Instant.parse("2027-01-02T13:00:00Z"), ZONE);
        assertThat(local(Objects.requireNonNull(period.start()))).isEqualTo("2027-01-05T18:00");
    }

    @Test
    void farStartIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> TypedPeriod.read("5.1. 9:00 - 5.1. 17:00", NOW, ZONE))
                .withMessageContaining("more than 7 days");
    }

    /** Reads the pair as options and as one text, which must agree. */
    private static Duration length(String from, String until, Instant now) {
        List<TypedPeriod> periods = List.of(
                TypedPeriod.read(from, TypedEnd.UNTIL, until, now, ZONE),
                TypedPeriod.read(from + " to " + until, now, ZONE),
                TypedPeriod.read(from + " - " + until, now, ZONE));
        assertThat(periods).containsOnly(periods.getFirst());
        Instant start = Objects.requireNonNull(periods.getFirst().start());
        return Duration.between(start, periods.getFirst().end().from(start));
    }

    /** Berlin's clocks change in the nights after 27 March and 30 October 2027. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        2026-12-21T13:00:00Z | tomorrow 9:00   | tomorrow 18:00          | 9
        2026-12-21T22:59:00Z | tomorrow 9:00   | tomorrow 18:00          | 9
        2026-12-21T23:01:00Z | tomorrow 9:00   | tomorrow 18:00          | 9
        2026-12-31T13:00:00Z | morgen 9 Uhr    | morgen 18 Uhr           | 9
        2026-12-21T13:00:00Z | tomorrow        | tomorrow evening        | 13
        2026-12-21T13:00:00Z | tonight         | tomorrow                | 11
        2026-12-21T13:00:00Z | tomorrow 22:00  | day after tomorrow 6:00 | 8
        2026-12-21T13:00:00Z | tomorrow 22:00  | 6:00                    | 8
        2026-12-21T13:00:00Z | tomorrow 22:00  | midnight                | 2
        2026-12-21T13:00:00Z | tomorrow 22:00  | tomorrow midnight       | 2
        2026-12-21T13:00:00Z | 9:00            | tomorrow 18:00          | 9
        2026-12-21T13:00:00Z | Monday 9:00     | Monday 18:00            | 9
        2026-12-21T13:00:00Z | next Friday 9:00 | next Friday 18:00      | 9
        2026-12-21T13:00:00Z | Saturday 18:00  | Tuesday 6:00            | 60
        2027-03-27T13:00:00Z | tomorrow 9:00   | tomorrow 18:00          | 9
        2027-03-27T13:00:00Z | tonight         | tomorrow 8:00           | 9
        2027-03-27T13:00:00Z | tomorrow 1:00   | tomorrow 6:00           | 4
        2027-10-30T13:00:00Z | tonight         | tomorrow 8:00           | 11
        2027-10-30T13:00:00Z | tomorrow 1:00   | 6:00                    | 6
        """)
    void wordsForDaysCountFromToday(Instant now, String from, String until, int hours) {
        assertThat(length(from, until, now)).isEqualTo(Duration.ofHours(hours));
    }

    @Test
    void everyPairOfWordsHasTheDaysBetweenThemOrIsRefused() {
        List<List<String>> days = List.of(
                List.of("today", "heute", "aujourd'hui", "21.12."),
                List.of("tomorrow", "morgen", "demain", "22 Dec"),
                List.of("day after tomorrow", "übermorgen", "après-demain", "23.12."));
        for (int first = 0; first < days.size(); first++) {
            for (int last = 0; last < days.size(); last++) {
                for (String from : days.get(first)) {
                    for (String until : days.get(last)) {
                        checkPair(
                                from + " 16:00",
                                until + " 18:00",
                                Duration.ofDays(last - first).plusHours(2));
                    }
                }
            }
        }
    }

    private static void checkPair(String from, String until, Duration expected) {
        if (expected.isPositive()) {
            assertThat(length(from, until, NOW)).as("%s to %s", from, until).isEqualTo(expected);
            return;
        }
        assertThatIllegalArgumentException()
                .isThrownBy(() -> TypedPeriod.read(from, TypedEnd.UNTIL, until, NOW, ZONE))
                .withMessageContaining("isn't after the start");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> TypedPeriod.read(from + " to " + until, NOW, ZONE))
                .withMessageContaining("isn't after the start");
    }

    @ParameterizedTest
    @CsvSource({"tomorrow 18:00, 9", "8h, 8", "1-12, 36", "2 days, 48"})
    void forTakesADurationOrADay(String end, int hours) {
        TypedPeriod period = TypedPeriod.read("tomorrow 9:00", TypedEnd.FOR, end, NOW, ZONE);
        assertThat(period.end().minutes(Objects.requireNonNull(period.start()))).isEqualTo(60 * hours);
    }
}
