package org.corelink.feature.alert.report;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.feature.alert.notify.Report;
import org.corelink.feature.alert.rule.AlertRecords;
import org.corelink.node.alert.AlertRecord;

/**
 * Decides which reports are due: each once, on the first day of the next month. All consoles share a record for each report, whose time is
 * the end of the last month that was sent. For one thread.
 */
public final class DueReports {
    private static final LocalTime MORNING = LocalTime.of(8, 0);

    /** Until when a month is sent that no console could send in time. */
    private static final Duration LATEST = Duration.ofDays(7);

    /** Days end at midnight UTC, and nodes publish the last one within this time. */
    private static final Duration COMPLETE = Duration.ofHours(1);

    /** A report that did not arrive is tried again after this time. */
    private static final long REPEAT = Duration.ofMinutes(30).toNanos();

    private final AlertRecords records;

    /** When each report was tried. */
    private final Map<Integer, Long> tried = new HashMap<>();

    /** @param records of all consoles */
    public DueReports(AlertRecords records) {
        this.records = records;
    }

    /**
     * A mail to send now.
     *
     * @param report to one recipient
     */
    public record Due(Report report, YearMonth month) {}

    /** The mails to send now, if this console sends. A new report begins with the month in which it was added. */
    public List<Due> look(List<Report> reports, ZoneId zone, Moment now) {
        tried.values().removeIf(since -> now.nanos() - since > REPEAT);
        YearMonth month = newest(now.time(), zone);
        boolean isLate = now.time().isAfter(begin(month, zone).plus(LATEST));
        List<Due> due = new ArrayList<>();
        for (Report report :
                reports.stream().flatMap(all -> all.single().stream()).toList()) {
            Optional<AlertRecord> last = records.of(report.key());
            if (last.isEmpty()) {
                onSent(new Due(report, month), now);
            } else if (!isLate
                    && last.get().time().isBefore(end(month))
                    && tried.putIfAbsent(report.key(), now.nanos()) == null) {
                due.add(new Due(report, month));
            }
        }
        return due;
    }

    /** A recipient has got the mail, or never gets it. */
    public void onSent(Due mail, Moment now) {
        // Consoles publish an open record for as long as they keep it.
        records.finish(mail.report().key(), true, new Moment(end(mail.month()), now.nanos()));
    }

    /** The last month whose reports are due. */
    private static YearMonth newest(Instant now, ZoneId zone) {
        YearMonth last = YearMonth.from(now.atZone(zone)).minusMonths(1);
        return now.isBefore(begin(last, zone)) ? last.minusMonths(1) : last;
    }

    /** When the reports of a month are due. */
    private static Instant begin(YearMonth month, ZoneId zone) {
        Instant morning =
                month.plusMonths(1).atDay(1).atTime(MORNING).atZone(zone).toInstant();
        Instant complete = end(month).plus(COMPLETE);
        return morning.isBefore(complete) ? complete : morning;
    }

    private static Instant end(YearMonth month) {
        return month.plusMonths(1).atDay(1).atStartOfDay(ZoneOffset.UTC).toInstant();
    }
}
