package org.corelink.feature.alert.report;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import org.corelink.feature.alert.notify.Deliveries;
import org.corelink.feature.alert.notify.Notification.Source;
import org.corelink.feature.alert.notify.Report;
import org.corelink.feature.alert.notify.Response;
import org.corelink.feature.usage.report.UsageReports;
import org.corelink.shared.Impure;

/** Writes the mail about a month, and sends it. Any thread. */
@Impure
public record ReportSender(UsageReports usage, Deliveries deliveries) {
    /** Sends a month to all recipients of a report. Blocks until the mail server has answered. */
    public Response send(Report report, YearMonth month, Source source, Duration limit) {
        return deliveries.call(
                report.channel(),
                "GPU usage in " + month,
                limit,
                client -> client.send(report.channel(), text(report, month).message(source)));
    }

    private MonthText text(Report report, YearMonth month) throws IOException {
        Instant now = Instant.now();
        return new MonthText(
                report,
                MonthUsage.of(usage, month, report, now),
                MonthUsage.of(usage, month.minusMonths(1), report, now));
    }

    /** The last whole month. */
    public static YearMonth lastMonth() {
        return YearMonth.now(ZoneOffset.UTC).minusMonths(1);
    }
}
