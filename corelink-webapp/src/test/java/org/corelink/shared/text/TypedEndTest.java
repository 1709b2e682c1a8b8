package org.corelink.shared.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.zone.ZoneRules;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TypedEndTest {
    private static final ZoneRules BERLIN = ZoneId.of("Europe/Berlin").getRules();

    /** A Monday. */
    private static final Instant NOW = Instant.parse("2026-12-21T13:30:20Z");

    private static LocalDateTime end(String text, Instant now) {
        Instant end = TypedEnd.EITHER
                .read(text, now, BERLIN, TypedEnd.Limit.RESERVATION)
                .from(now);
        return LocalDateTime.ofInstant(end, BERLIN.getOffset(end)).withSecond(0);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        18:00                    | 2026-12-21T18:00
        until 18:00 today        | 2026-12-21T18:00
        today 18:00              | 2026-12-21T18:00
        Today, 18:00             | 2026-12-21T18:00
        today at 18              | 2026-12-21T18:00
        today at 6               | 2026-12-21T18:00
        tonight at 8             | 2026-12-21T20:00
        tonight 1 am             | 2026-12-22T01:00
        heute Nacht um 2         | 2026-12-22T02:00
        8 Uhr abends             | 2026-12-21T20:00
        overnight                | 2026-12-22T08:00
        till 18:00               | 2026-12-21T18:00
        by 18:00                 | 2026-12-21T18:00
        6pm                      | 2026-12-21T18:00
        6 p.m.                   | 2026-12-21T18:00
        6:30 PM                  | 2026-12-21T18:30
        6.30pm                   | 2026-12-21T18:30
        12 am                    | 2026-12-22T00:00
        12 pm                    | 2026-12-22T12:00
        15pm                     | 2026-12-21T15:00
        18.00                    | 2026-12-21T18:00
        18.30                    | 2026-12-21T18:30
        18:00:00                 | 2026-12-21T18:00
        18:00 h                  | 2026-12-21T18:00
        18 Uhr                   | 2026-12-21T18:00
        18:30 Uhr                | 2026-12-21T18:30
        18 Uhr 30                | 2026-12-21T18:30
        18h30                    | 2026-12-21T18:30
        18 h 30                  | 2026-12-21T18:30
        bis 18h                  | 2026-12-21T18:00
        jusqu'à 18h              | 2026-12-21T18:00
        until 18                 | 2026-12-21T18:00
        bis 18 Uhr               | 2026-12-21T18:00
        um 18 Uhr                | 2026-12-21T18:00
        1800                     | 2026-12-21T18:00
        0900                     | 2026-12-22T09:00
        9:00                     | 2026-12-22T09:00
        8:00                     | 2026-12-22T08:00
        08:00                    | 2026-12-22T08:00
        9 o'clock                | 2026-12-22T09:00
        24:00                    | 2026-12-22T00:00
        0:00                     | 2026-12-22T00:00
        01:30                    | 2026-12-22T01:30
        3 Uhr nachts             | 2026-12-22T03:00
        midnight                 | 2026-12-22T00:00
        Mitternacht              | 2026-12-22T00:00
        noon                     | 2026-12-22T12:00
        tonight                  | 2026-12-21T22:00
        this evening             | 2026-12-21T22:00
        heute Abend              | 2026-12-21T22:00
        ce soir                  | 2026-12-21T22:00
        today                    | 2026-12-21T18:00
        heute 17:00              | 2026-12-21T17:00
        aujourd'hui 17h          | 2026-12-21T17:00
        end of day               | 2026-12-21T18:00
        EOD                      | 2026-12-21T18:00
        tomorrow                 | 2026-12-22T09:00
        tomorrow 9:00            | 2026-12-22T09:00
        tomorrow 9               | 2026-12-22T09:00
        tomorrow 9am             | 2026-12-22T09:00
        9am tomorrow             | 2026-12-22T09:00
        9 tomorrow               | 2026-12-22T09:00
        tomorrow at 12:15        | 2026-12-22T12:15
        tomorrow noon            | 2026-12-22T12:00
        tomorrow morning         | 2026-12-22T09:00
        tomorrow evening         | 2026-12-22T22:00
        tomorow 9:00             | 2026-12-22T09:00
        until tomorrow, 10:30    | 2026-12-22T10:30
        morgen                   | 2026-12-22T09:00
        bis morgen               | 2026-12-22T09:00
        morgen früh              | 2026-12-22T09:00
        morgen 14 Uhr            | 2026-12-22T14:00
        morgen früh um 8         | 2026-12-22T08:00
        bis morgen um 14:00 Uhr  | 2026-12-22T14:00
        übermorgen               | 2026-12-23T09:00
        day after tomorrow 10:00 | 2026-12-23T10:00
        demain                   | 2026-12-22T09:00
        demain 14h               | 2026-12-22T14:00
        demain à 9h30            | 2026-12-22T09:30
        demain matin             | 2026-12-22T09:00
        après-demain             | 2026-12-23T09:00
        Friday                   | 2026-12-25T18:00
        on Friday                | 2026-12-25T18:00
        this Friday              | 2026-12-25T18:00
        next Friday              | 2026-12-25T18:00
        next Monday 9:00         | 2026-12-28T09:00
        fri 12:00                | 2026-12-25T12:00
        Fri. 12:00               | 2026-12-25T12:00
        12:00 Friday             | 2026-12-25T12:00
        Friday 6 pm              | 2026-12-25T18:00
        Friday 18h               | 2026-12-25T18:00
        Friday noon              | 2026-12-25T12:00
        Friday evening           | 2026-12-25T22:00
        Freitag                  | 2026-12-25T18:00
        Freitagabend             | 2026-12-25T22:00
        Fr 12:00                 | 2026-12-25T12:00
        Fr. 12 Uhr               | 2026-12-25T12:00
        bis Freitag 12 Uhr       | 2026-12-25T12:00
        vendredi 12h             | 2026-12-25T12:00
        ven. 12:00               | 2026-12-25T12:00
        thurs                    | 2026-12-24T18:00
        Do 9:00                  | 2026-12-24T09:00
        monday                   | 2026-12-21T18:00
        monday 9:00              | 2026-12-28T09:00
        24 Dec                   | 2026-12-24T18:00
        24th                     | 2026-12-24T18:00
        the 24th                 | 2026-12-24T18:00
        24.                      | 2026-12-24T18:00
        bis zum 24.              | 2026-12-24T18:00
        24.12.                   | 2026-12-24T18:00
        24.12                    | 2026-12-24T18:00
        24. 12. 2026             | 2026-12-24T18:00
        24.12 18h                | 2026-12-24T18:00
        24.12. 9:00              | 2026-12-24T09:00
        24.12. 9 Uhr             | 2026-12-24T09:00
        24.12.2026               | 2026-12-24T18:00
        24.12.26 12:00           | 2026-12-24T12:00
        24/12                    | 2026-12-24T18:00
        12/24                    | 2026-12-24T18:00
        24/12/2026 10:00         | 2026-12-24T10:00
        12/24/2026               | 2026-12-24T18:00
        24-12-2026               | 2026-12-24T18:00
        24. December 12:00       | 2026-12-24T12:00
        24th of December         | 2026-12-24T18:00
        24. Dez. 12:00           | 2026-12-24T12:00
        24 Dezember              | 2026-12-24T18:00
        24 décembre 12h          | 2026-12-24T12:00
        le 24 déc                | 2026-12-24T18:00
        Dec 24, 12:00            | 2026-12-24T12:00
        December 24th 6 pm       | 2026-12-24T18:00
        Thu 24 Dec 12:00         | 2026-12-24T12:00
        Thursday, December 24    | 2026-12-24T18:00
        2026-12-24               | 2026-12-24T18:00
        2026-12-24 12:00         | 2026-12-24T12:00
        2026-12-24T12:00         | 2026-12-24T12:00
        2026-12-24T12:00Z        | 2026-12-24T13:00
        2026-12-24T12:00:00+01:00| 2026-12-24T12:00
        2026-12-24 12:00 UTC     | 2026-12-24T13:00
        2026/12/24               | 2026-12-24T18:00
        2h                       | 2026-12-21T16:30
        1,5h                     | 2026-12-21T16:00
        0,5 h                    | 2026-12-21T15:00
        .5h                      | 2026-12-21T15:00
        2h30                     | 2026-12-21T17:00
        1:30 h                   | 2026-12-21T16:00
        18h                      | 2026-12-22T08:30
        for 90 min               | 2026-12-21T16:00
        for 9h30                 | 2026-12-22T00:00
        in 2 hours               | 2026-12-21T16:30
        2 hours from now         | 2026-12-21T16:30
        for the next 2 hours     | 2026-12-21T16:30
        +2h                      | 2026-12-21T16:30
        1 hour 30                | 2026-12-21T16:00
        anderthalb Stunden       | 2026-12-21T16:00
        half an hour             | 2026-12-21T15:00
        2 Stunden                | 2026-12-21T16:30
        3 jours                  | 2026-12-24T14:30
        1 day                    | 2026-12-22T14:30
        a week                   | 2026-12-28T14:30
        7 days                   | 2026-12-28T14:30
        """, delimiter = '|')
    void textsOfPeopleAreUnderstood(String text, String end) {
        assertThat(end(text, NOW)).isEqualTo(end);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        Friday        | 2026-12-25T18:00
        Friday 9:00   | 2027-01-01T09:00
        Friday 12:00  | 2026-12-25T12:00
        fri 9am       | 2027-01-01T09:00
        today         | 2026-12-25T18:00
        8:00          | 2026-12-26T08:00
        """, delimiter = '|')
    void aWeekdayCanBeTodayOrInAWeek(String text, String end) {
        assertThat(end(text, Instant.parse("2026-12-25T09:00:00Z"))).isEqualTo(end);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        2026-03-28T12:00 | tomorrow 9:00 | 20
        2026-03-28T12:00 | at 2:30          | 14.5
        2026-03-28T12:00 | 1 day         | 24
        2026-10-24T12:00 | tomorrow 9:00 | 22
        2026-10-24T12:00 | at 2:30          | 14.5
        """, delimiter = '|')
    void theClocksMayChangeBefore(LocalDateTime now, String text, double hours) {
        Instant start = now.atZone(ZoneId.of("Europe/Berlin")).toInstant();
        assertThat(TypedEnd.EITHER
                        .read(text, start, BERLIN, TypedEnd.Limit.RESERVATION)
                        .from(start))
                .isEqualTo(start.plusSeconds(Math.round(hours * 3_600)));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        23.12        | Mon 21 Dec 23:12 or Wed 23 Dec 18:00
        1:30         | Tue 22 Dec 01:30 or 1 h 30 min
        until 8      | Mon 21 Dec 20:00 or Tue 22 Dec 08:00
        in 10        | 10 h or 10 min
        9h30         | Tue 22 Dec 09:30 or 9 h 30 min
        12h30        | Tue 22 Dec 12:30 or 12 h 30 min
        15am         | Mon 21 Dec 15:00 or Tue 22 Dec 03:00
        18           | Mon 21 Dec 18:00 or 18 h or 18 min
        2            | Tue 22 Dec 02:00 or Tue 22 Dec 14:00 or 2 h or 2 min
        1.5          | 1 h 30 min or 1 min 30 s
        """, delimiter = '|')
    void textWithSeveralMeaningsIsAnsweredWithThese(String text, String meanings) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> TypedEnd.EITHER.read(text, NOW, BERLIN, TypedEnd.Limit.RESERVATION))
                .withMessage("\"" + text + "\" is ambiguous. Use " + meanings);
        for (String meaning : meanings.split(" or ", -1)) {
            assertThat(TypedEnd.EITHER
                            .read(meaning, NOW, BERLIN, TypedEnd.Limit.RESERVATION)
                            .text(NOW, BERLIN))
                    .isEqualTo(meaning);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "soon",
                "25:00",
                "18:77",
                "30 Feb",
                "31.2.",
                "ma 3",
                "-2h",
                "2026-13-01",
                "tomorrow 9:00 maybe",
                "1.500h",
                "30am",
                "Friday Monday",
                "2 lightyears",
                "never",
                "ever",
                "0h"
            })
    void anythingElseIsRefusedWithTheValidForms(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> TypedEnd.EITHER.read(text, NOW, BERLIN, TypedEnd.Limit.RESERVATION))
                .withMessage("\"" + text + "\" isn't a time. " + TypedEnd.FORMS);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        today 9:00        | "today 9:00" is in the past
        2026-12-20        | "2026-12-20" is in the past
        90 days           | GPUs can be reserved for up to 7 days, not 90 days
        kommenden Montag  | GPUs can be reserved for up to 7 days, not until Mon 28 Dec 18:00
        Fri 24.12.        | GPUs can be reserved for up to 7 days, not until Fri 24 Dec 2027 18:00
        99999 weeks       | GPUs can be reserved for up to 7 days
        1 Jan             | GPUs can be reserved for up to 7 days, not until Fri 1 Jan 18:00
        """, delimiter = '|', quoteCharacter = '`')
    void endsThatAreOverOrTooFarAreNamed(String text, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> TypedEnd.EITHER.read(text, NOW, BERLIN, TypedEnd.Limit.RESERVATION))
                .withMessageStartingWith(message);
    }

    @Test
    void minutesAreNeverTooFew() {
        Instant now = ZonedDateTime.parse("2026-12-21T10:00:59.500+01:00").toInstant();
        int minutes = TypedEnd.EITHER
                .read("8:00", now, BERLIN, TypedEnd.Limit.RESERVATION)
                .minutes(now);
        assertThat(now.plus(Duration.ofMinutes(minutes))).isAfterOrEqualTo("2026-12-22T07:00:00Z");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        FOR    | 02:00:00    | 2 h
        FOR    | 9:30:00     | 9 h 30 min
        FOR    | 18:00:00    | 18 h
        FOR    | 48:00:00    | 2 d
        FOR    | 1-12:00:00  | 1 d 12 h
        FOR    | 1-12        | 1 d 12 h
        FOR    | 2-0:30      | 2 d 30 min
        FOR    | 13h30       | 13 h 30 min
        FOR    | 18:00       | Mon 21 Dec 18:00
        FOR    | until 18    | Mon 21 Dec 18:00
        UNTIL  | 18          | Mon 21 Dec 18:00
        UNTIL  | 02:00:00    | Tue 22 Dec 02:00
        EITHER | 02:00:00    | Tue 22 Dec 02:00
        EITHER | 1-02:00:00  | 1 d 2 h
        EITHER | for 2:00:00 | 2 h
        """)
    void optionDecidesBetweenADurationAndATime(TypedEnd option, String text, String meaning) {
        assertThat(option.read(text, NOW, BERLIN, TypedEnd.Limit.RESERVATION).text(NOW, BERLIN))
                .isEqualTo(meaning);
        // A queued command sends this text again after a restart.
        assertThat(TypedEnd.FOR
                        .read(meaning, NOW, BERLIN, TypedEnd.Limit.RESERVATION)
                        .text(NOW, BERLIN))
                .isEqualTo(meaning);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        FOR   | 30:00      | Use 1 d 6 h or 30 min
        FOR   | 2:00       | 02:00 or 2 h
        FOR   | 30         | Use 1 d 6 h or 30 min
        UNTIL | 6          | 18:00 or Tue 22 Dec 06:00
        FOR   | 8-00:00:00 | up to 7 days
        FOR   | 00:00:00   | isn't a time
        """)
    void unclearValueOfAnOptionIsRefused(TypedEnd option, String text, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> option.read(text, NOW, BERLIN, TypedEnd.Limit.RESERVATION))
                .withMessageContaining(message);
    }
}
