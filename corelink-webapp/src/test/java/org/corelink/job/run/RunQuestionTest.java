package org.corelink.job.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import org.corelink.job.JobOptions;
import org.corelink.shared.text.PeriodEnd;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RunQuestionTest {
    private static RunQuestion read(String text) throws IOException {
        return RunQuestion.read(new ByteArrayInputStream(text.replace('|', '\0').getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void questionHasAllThatTheUserTyped() throws IOException {
        assertThat(read("corelink-run-2|4711|2|memory>=40|8h|yes|99999999999|+0200|Übung\033.py|"))
                .isEqualTo(new RunQuestion(
                        4_711,
                        2,
                        "memory>=40",
                        new PeriodEnd.After(Duration.ofHours(8)),
                        "8 h",
                        true,
                        false,
                        Duration.ofMillis(999_999_999_990L),
                        Duration.ZERO,
                        "Übung?.py",
                        ZoneOffset.ofHours(2).getRules(),
                        RunQuestion.Submission.NONE,
                        null,
                        JobOptions.NONE));
    }

    /** It has waited since before an update of this host. */
    @Test
    void commandsOfFormerReleasesKeepTheirPlace() throws IOException {
        RunQuestion question = read("corelink-run-1|4711|2|||no|60|-0330||");
        assertThat(question)
                .isEqualTo(new RunQuestion(
                        4_711,
                        2,
                        "",
                        null,
                        "",
                        false,
                        false,
                        null,
                        Duration.ofMinutes(1),
                        "",
                        ZoneOffset.of("-0330").getRules(),
                        RunQuestion.Submission.NONE,
                        null,
                        JobOptions.NONE));
        assertThat(question.since(Duration.ofMinutes(10))).isEqualTo(Duration.ofMinutes(9));
    }

    /** The command has lost its connection, and cannot know why. */
    @Test
    void questionForAFormerConsoleIsRefused() {
        assertThatThrownBy(() -> read("corelink-run-1|04711|2|||no|60|-0330||"))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("asks again");
    }

    /** The clock of the user goes forward in an hour. */
    @Test
    void timesAreThoseOfTheClockOfTheUser() throws IOException {
        long change = Instant.now().getEpochSecond() + 3_600;
        RunQuestion question = read("corelink-run-1|1|1||tomorrow 18:00|yes|0|+0000 " + change + "+0100|x|");
        assertThat(question.end())
                .isEqualTo(
                        new PeriodEnd.At(OffsetDateTime.ofInstant(Instant.ofEpochSecond(change - 3_600), ZoneOffset.UTC)
                                .plusDays(1)
                                .truncatedTo(ChronoUnit.DAYS)
                                .plusHours(17)
                                .toInstant()));
    }

    /** A web page can make the browser of a user send requests to this port. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "POST / HTTP/1.1\r\n\r\ncorelink-run-1|1|1|||yes|0|+0000|x|",
                "corelink-run-1|1|1|||yes|0|+0000|x",
                "corelink-run-1|-1|1|||yes|0|+0000|x|",
                "corelink-run-1|1|0|||yes|0|+0000|x|",
                "corelink-run-2|1|1000|||yes|0|+0000|x|",
                "corelink-run-1|1|1|||yes|0|Berlin|x|",
                ""
            })
    void otherSendersAreRejected(String text) {
        assertThatThrownBy(() -> read(text)).isInstanceOf(IOException.class);
    }

    @Test
    void invalidTimesAndSearchesAreExplained() throws IOException {
        assertThatThrownBy(() -> read("corelink-run-1|1|1||90 days|yes|0|+0000|x|"))
                .hasMessage("GPUs can be reserved for up to 7 days, not 90 days");
        RunQuestion question = read("corelink-run-1|1|1|utl>5||yes|0|+0000|x|");
        assertThatThrownBy(question::query).hasMessageContaining("Unknown column \"utl\"");
    }
}
