package org.corelink.feature.alert.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.feature.alert.notify.Channel;
import org.corelink.feature.alert.notify.Report;
import org.corelink.feature.alert.report.DueReports.Due;
import org.corelink.feature.alert.rule.AlertRecords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DueReportsTest {
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
    private static final Instant BEGIN = Instant.parse("2026-11-12T10:00:00Z");
    private static final List<Report> REPORTS = List.of(new Report(
            new Channel(
                    Channel.Type.MAIL, List.of("head@lab.example", "boss@lab.example"), Map.of("smtp", "localhost")),
            null,
            false));

    /** A console, which sends while it is the chosen one. */
    private static final class Sender {
        final AlertRecords records = new AlertRecords();
        DueReports reports = new DueReports(records);

        List<Due> look(String time, ZoneId zone) {
            return reports.look(REPORTS, zone, moment(time));
        }

        List<YearMonth> send(String time) {
            List<Due> due = look(time, BERLIN);
            due.forEach(mail -> reports.onSent(mail, moment(time)));
            return due.stream().map(Due::month).toList();
        }

        void hear(Sender other, String time) {
            records.merge(other.records.toPublish(moment(time)), moment(time).nanos());
        }

        void restart() {
            AlertRecords stored = new AlertRecords();
            stored.restore(records.all());
            reports = new DueReports(stored);
        }
    }

    private static Moment moment(String time) {
        Instant instant = Instant.parse(time);
        return new Moment(instant, Duration.between(BEGIN, instant).toNanos());
    }

    private static Sender sender() {
        Sender sender = new Sender();
        assertThat(sender.send(BEGIN.toString())).isEmpty();
        return sender;
    }

    @Test
    void eachRecipientGetsAMonthOnceOnTheFirstMorning() {
        Sender sender = sender();
        YearMonth november = YearMonth.of(2026, 11);
        assertThat(sender.send("2026-12-01T06:59:00Z")).isEmpty();
        assertThat(sender.send("2026-12-01T07:00:00Z")).containsExactly(november, november);
        assertThat(sender.send("2026-12-01T07:00:02Z")).isEmpty();
        assertThat(sender.send("2026-12-05T07:00:00Z")).isEmpty();
        assertThat(sender.send("2027-01-01T07:00:00Z")).containsOnly(YearMonth.of(2026, 12));
    }

    @Test
    void aConsoleThatWasOffSendsUpToAWeekLater() {
        assertThat(sender().send("2026-12-08T07:00:00Z")).hasSize(2);
        assertThat(sender().send("2026-12-08T07:01:00Z")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "Asia/Tokyo, 2026-12-01T00:59:00Z, 2026-12-01T01:00:00Z",
        "Pacific/Auckland, 2026-12-01T00:59:00Z, 2026-12-01T01:00:00Z",
        "America/New_York, 2026-12-01T12:59:00Z, 2026-12-01T13:00:00Z",
        "UTC, 2026-12-01T07:59:00Z, 2026-12-01T08:00:00Z"
    })
    void theMonthIsOverInUtcAndTheMorningHasBegun(ZoneId zone, String early, String due) {
        Sender sender = sender();
        assertThat(sender.look(early, zone)).isEmpty();
        assertThat(sender.look(due, zone)).hasSize(2);
    }

    @Test
    void aMailThatFailedIsRepeatedAlone() {
        Sender sender = sender();
        List<Due> due = sender.look("2026-12-01T07:00:00Z", BERLIN);
        sender.reports.onSent(due.getFirst(), moment("2026-12-01T07:00:05Z"));
        assertThat(sender.look("2026-12-01T07:29:00Z", BERLIN)).isEmpty();
        assertThat(sender.look("2026-12-01T07:31:00Z", BERLIN)).containsExactly(due.getLast());
    }

    @Test
    void anotherConsoleDoesNotRepeatAMail() {
        Sender first = sender();
        Sender second = new Sender();
        first.send("2026-12-01T07:00:00Z");
        // The second console was off for days, and is the sender now.
        second.hear(first, "2026-12-04T07:00:00Z");
        assertThat(second.send("2026-12-04T07:00:10Z")).isEmpty();
        assertThat(second.send("2027-01-01T07:00:00Z")).hasSize(2);
        first.hear(second, "2027-01-01T07:00:02Z");
        first.restart();
        assertThat(first.send("2027-01-01T07:00:04Z")).isEmpty();
    }

    @Test
    void aNewReportBeginsWithItsOwnMonth() {
        Sender sender = new Sender();
        assertThat(Stream.of("2026-12-03T10:00:00Z", "2026-12-03T10:00:02Z", "2026-12-31T23:30:00Z")
                        .flatMap(time -> sender.send(time).stream()))
                .isEmpty();
        assertThat(sender.send("2027-01-01T09:00:00Z")).containsOnly(YearMonth.of(2026, 12));
    }
}
