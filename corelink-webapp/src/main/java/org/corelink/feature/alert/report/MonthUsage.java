package org.corelink.feature.alert.report;

import java.io.IOException;
import java.time.Instant;
import java.time.YearMonth;
import java.time.format.TextStyle;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.corelink.feature.alert.notify.Report;
import org.corelink.feature.usage.hours.UsagePeriod;
import org.corelink.feature.usage.report.UsageReport;
import org.corelink.feature.usage.report.UsageReport.UsageLine;
import org.corelink.feature.usage.report.UsageReports;

/**
 * What a cluster has used in a month, as the page <i>Usage</i> shows it.
 *
 * @param report by the values of a label, or by nodes
 * @param users the GPU-hours of each; none if the email doesn't list them
 */
record MonthUsage(YearMonth month, UsageReport report, List<UsageLine> users) {
    static final String TEAM = "team";
    static final String NODE = "node";

    MonthUsage {
        users = List.copyOf(users);
    }

    /** The usage for an email: by the email's label or by team, and by node if there is no such label. */
    static MonthUsage of(UsageReports reports, YearMonth month, Report email, Instant now) throws IOException {
        String group = email.label() == null ? TEAM : email.label().name();
        UsagePeriod period = UsagePeriod.parse(Optional.of(month.toString()), Optional.empty(), Optional.empty(), now);
        return new MonthUsage(
                month,
                reports.of(period, group, NODE),
                email.hasPeople() ? reports.people(month, email.label()) : List.of());
    }

    /** The name of the month: {@code "November"}. */
    String name() {
        return month.getMonth().getDisplayName(TextStyle.FULL, Locale.ENGLISH);
    }

    /** Whether GPU-hours of the month are known. */
    boolean isKnown() {
        return report.total().hours() > 0;
    }

    /** Whether all of its days are known, so that a change means something. */
    boolean isWhole() {
        return report.since() == null && report.isEnergyComplete();
    }

    /** The sums of all groups that have used something, the most GPU-hours first. */
    SequencedMap<String, UsageLine> groups() {
        return byName(report.lines().stream()
                .filter(line -> line.hours() > 0 || line.kilowattHours() > 0)
                .toList());
    }

    /** The GPU-hours of people on the nodes that the email is about; the most first. */
    SequencedMap<String, UsageLine> people() {
        return byName(users.stream()
                .sorted(Comparator.comparingDouble(UsageLine::hours).reversed().thenComparing(UsageLine::name))
                .toList());
    }

    private static SequencedMap<String, UsageLine> byName(List<UsageLine> lines) {
        return lines.stream()
                .collect(Collectors.toMap(UsageLine::name, Function.identity(), (one, _) -> one, LinkedHashMap::new));
    }
}
