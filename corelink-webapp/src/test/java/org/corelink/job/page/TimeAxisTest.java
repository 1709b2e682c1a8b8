package org.corelink.job.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeAxisTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        2026-12-21T12:00:20Z | 2026-12-21T12:03:10Z | UTC           | 12:01,12:02,12:03
        2026-12-21T07:41:00Z | 2026-12-21T09:09:00Z | UTC           | 08:00,08:30,09:00
        2026-12-21T07:41:00Z | 2026-12-21T11:09:00Z | Asia/Kolkata  | 14:00,15:00,16:00
        2026-12-21T19:00:00Z | 2026-12-22T07:00:00Z | Europe/Berlin | 21:00,Dec 22,03:00,06:00
        2026-10-24T21:30:00Z | 2026-10-25T08:30:00Z | Europe/Berlin | Oct 25,03:00,06:00,09:00
        2026-12-01T09:00:00Z | 2026-12-13T09:00:00Z | UTC           | Dec 4,Dec 7,Dec 10,Dec 13
        """)
    void ticksAreRoundTimesOnTheReadersClock(Instant start, Instant end, ZoneId zone, String texts) {
        assertThat(new TimeAxis(start, end).ticks(zone))
                .extracting(TimeAxis.Mark::text)
                .containsExactly(texts.split(",", -1));
    }

    @Test
    void textAtAnEdgeStaysInside() {
        TimeAxis axis = new TimeAxis(Instant.EPOCH, Instant.EPOCH.plusSeconds(240));

        assertThat(axis.ticks(ZoneOffset.UTC))
                .extracting(tick -> tick.place() + " " + tick.side())
                .containsExactly("0.0% start", "25.0% middle", "50.0% middle", "75.0% middle", "100.0% end");
    }
}
