package org.corelink.feature.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import org.corelink.cluster.health.ProblemWords;
import org.corelink.cluster.simulation.SimulatedNight;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NightOrDayTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
        2026-12-21T09:00 | 2026-12-21T08:10 | Today
        2026-12-21T09:00 | 2026-12-21T07:59 | Last night, 18:00 – 08:00
        2026-12-21T09:00 | 2026-12-20T18:00 | Last night, 18:00 – 08:00
        2026-12-21T09:00 | 2026-12-20T17:59 | Yesterday
        2026-12-21T09:00 | 2026-12-20T03:00 | Night of Saturday, December 19
        2026-12-21T09:00 | 2026-12-19T12:00 | Saturday, December 19
        2026-12-21T03:00 | 2026-12-20T22:00 | Last night, since 18:00
        2026-12-21T03:00 | 2026-12-20T12:00 | Yesterday
        2026-12-21T22:00 | 2026-12-21T19:00 | Tonight, since 18:00
        2026-12-21T22:00 | 2026-12-21T12:00 | Today
        2026-12-21T22:00 | 2026-12-21T03:00 | Last night, 18:00 – 08:00
        """, delimiter = '|')
    void periodIsNamedAsPeopleSayIt(String now, String time, String words) {
        ZonedDateTime local = ZonedDateTime.parse(now + "+01:00[Europe/Berlin]");
        ZonedDateTime then = ZonedDateTime.parse(time + "+01:00[Europe/Berlin]");
        assertThat(NightOrDay.of(then.toInstant(), local.getZone()).inWords(local))
                .isEqualTo(words);
    }

    @ParameterizedTest
    @CsvSource({
        "2026-12-21T00:00, 2026-12-20T22:00, true",
        "2026-12-21T00:00, 2026-12-20T03:00, true",
        "2026-12-21T05:59, 2026-12-19T18:00, true",
        "2026-12-21T06:00, 2026-12-20T03:00, false",
        "2026-12-21T03:00, 2026-12-19T12:00, false",
        "2026-12-21T03:00, 2026-12-19T03:00, false"
    })
    void lastNightMeansTwoNightsBeforeDawn(String now, String time, boolean isFound) {
        ZonedDateTime then = ZonedDateTime.parse(time + "Z");
        String words = NightOrDay.of(then.toInstant(), then.getZone()).searchWords(ZonedDateTime.parse(now + "Z"));
        assertThat(ProblemWords.areIn(words, "last night")).isEqualTo(isFound);
    }

    /** Also if the nodes have started half an hour ago. */
    @Test
    void faultsOfSimulatedNodesWereLastNightAtEachTimeOfTheDay() {
        ZonedDateTime midnight = ZonedDateTime.parse("2026-12-31T00:00Z");
        for (int minute = 0; minute < 24 * 60; minute++) {
            ZonedDateTime start = midnight.plusMinutes(minute);
            long fault =
                    new SimulatedNight(start.toEpochSecond()).of(1).getFirst().start();
            NightOrDay night = NightOrDay.of(Instant.ofEpochSecond(fault), start.getZone());
            assertThat(List.of(night.searchWords(start), night.searchWords(start.plusMinutes(30))))
                    .as("%s", start)
                    .allMatch(words -> ProblemWords.areIn(words, "last night"));
        }
    }
}
