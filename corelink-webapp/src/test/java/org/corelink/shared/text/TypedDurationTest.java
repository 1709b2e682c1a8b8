package org.corelink.shared.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import org.corelink.shared.files.LongWords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TypedDurationTest {
    @ParameterizedTest
    @CsvSource({
        "90s, PT1M30S",
        "10 min, PT10M",
        "1h30m, PT1H30M",
        "1h30, PT1H30M",
        "1w, P7D",
        "2 Days, P2D",
        "1 hour 5 secs, PT1H5S",
        "10\u00A0mins, PT10M",
        "1.5h, PT1H30M",
        "'1,5 hours', PT1H30M",
        "'1h, 30m', PT1H30M",
        "1 day and 2 hours, PT26H",
        "'1,5h', PT1H30M",
        "'0,5 h', PT30M",
        "'0,25 h', PT15M",
        "1.5 hrs, PT1H30M",
        "1½ h, PT1H30M",
        "½ h, PT30M",
        "1 1/2 hours, PT1H30M",
        "1:30 h, PT1H30M",
        "1:30 hours, PT1H30M",
        "2h 30, PT2H30M",
        "2h 30min, PT2H30M",
        "2 h 30 min, PT2H30M",
        "2hrs, PT2H",
        "2 Std, PT2H",
        "2 Std., PT2H",
        "2 Std. 30 Min., PT2H30M",
        "'1,5 Stunden', PT1H30M",
        "1 Stunde und 30 Minuten, PT1H30M",
        "eine Stunde, PT1H",
        "eine halbe Stunde, PT30M",
        "30 Sek., PT30S",
        "2 Tage, PT48H",
        "1 Woche, P7D",
        "2 heures, PT2H",
        "une heure, PT1H",
        "une demi-heure, PT30M",
        "1 heure et 30 minutes, PT1H30M",
        "10 mn, PT10M",
        "3 jours, PT72H",
        "3 j, PT72H",
        "2 semaines, P14D",
        "an hour, PT1H",
        "a day, PT24H",
        "one hour, PT1H",
        "two hours, PT2H",
        "half an hour, PT30M",
        "half a day, PT12H",
        "a week, P7D",
        "2wks, P14D",
        "24HRS, PT24H",
        "3d12h, PT84H",
        "3 days 12 hours, PT84H",
        "10 Minutes, PT10M",
        "10 min., PT10M",
        "48 h, PT48H"
    })
    void durationsHaveAUnit(String typed, Duration duration) {
        assertThat(TypedDuration.parse(typed)).contains(duration);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "10",
                "m",
                "10 x",
                "10m x",
                "-10m",
                "1.500h",
                "1h,",
                "and 1h",
                "10ms",
                "half",
                "an",
                "1 hour ago",
                "1,500 h",
                "2 months",
                "an two",
                "h1"
            })
    void anythingElseIsNone(String typed) {
        assertThat(TypedDuration.parse(typed)).isEmpty();
    }

    @Test
    void longWordsTakeLinearTime() {
        LongWords.requireLinearTime(TypedDuration::parse, "%s", "2 h %s", "1,5%s");
        LongWords.requireLinearTime(
                text -> TypedTime.read(text, Instant.EPOCH, ZoneOffset.UTC.getRules()), "%s", "Friday %s");
    }
}
