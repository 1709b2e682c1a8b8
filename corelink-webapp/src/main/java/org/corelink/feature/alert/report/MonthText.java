package org.corelink.feature.alert.report;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.feature.alert.notify.Notification;
import org.corelink.feature.alert.notify.Notification.Source;
import org.corelink.feature.alert.notify.Report;
import org.corelink.feature.alert.notify.Secrets;
import org.corelink.feature.usage.hours.MissingDays;
import org.corelink.feature.usage.report.Cost;
import org.corelink.feature.usage.report.UsageLines;
import org.corelink.feature.usage.report.UsageLines.Line;
import org.corelink.feature.usage.report.UsageReport.UsageLine;

/**
 * The mail about the usage of a month. Mail programs show it in any font, so nothing is in columns.
 *
 * @param report whose mail it is
 * @param before the month before
 */
record MonthText(Report report, MonthUsage month, MonthUsage before) {
    private static final int MOST_GROUPS = 20;
    private static final int MOST_PEOPLE = 100;
    private static final int MOST_MISSING = 4;

    /** A group with a higher change had hardly begun. */
    private static final int HIGHEST_CHANGE = 999;

    private static final UsageLine NOTHING = new UsageLine("", 0, 0, 0, 0, 0, Cost.NONE, false);

    Notification message(Source source) {
        String title = "GPU usage in " + month.name() + " " + month.month().getYear()
                + (report.label() == null ? "" : ", " + subject());
        String page = "usage?period=" + month.month() + "&by=" + group();
        return Notification.personal(title, text() + "\n\nFull report:", page, source);
    }

    /** The parts, with an empty line between them. */
    String text() {
        return Stream.of(
                        report.label() == null
                                ? Stream.concat(
                                        Stream.of(figures(
                                                "Cluster",
                                                month.report().total(),
                                                before.report().total())),
                                        groups())
                                : Stream.of(labelled(report.label().value())),
                        report.hasPeople() ? people().stream() : Stream.<String>empty(),
                        Stream.of(remarks()))
                .flatMap(Function.identity())
                .collect(Collectors.joining("\n\n"));
    }

    private String labelled(String value) {
        UsageLine now = groups(month).getOrDefault(value, NOTHING);
        UsageLine then = groups(before).getOrDefault(value, NOTHING);
        return now.equals(NOTHING) && then.equals(NOTHING)
                ? "No GPU-hours were recorded on nodes with the label " + subject() + "."
                : figures(report.subject(), now, then);
    }

    /** If no node had a label with this name, it may be a mistyped option, whose value may be secret. */
    private String subject() {
        return groups(month).isEmpty() && groups(before).isEmpty() ? Secrets.hidden(group()) : report.subject();
    }

    private String group() {
        return report.label() == null ? month.report().group() : report.label().name();
    }

    /** The groups of a month; none if no node had this label. */
    private Map<String, UsageLine> groups(MonthUsage usage) {
        return usage.report().group().equals(group()) ? usage.groups() : Map.of();
    }

    private Stream<String> groups() {
        Map<String, UsageLine> now = groups(month);
        Map<String, UsageLine> then = groups(before);
        return limited(
                now,
                then,
                MOST_GROUPS,
                name -> figures(
                        name.isEmpty() ? other() : name,
                        now.getOrDefault(name, NOTHING),
                        then.getOrDefault(name, NOTHING)));
    }

    private String other() {
        return month.report().group().equals(MonthUsage.NODE) ? "Removed nodes" : "Other nodes";
    }

    /** The part with people; empty if none are known. */
    private Optional<String> people() {
        Map<String, UsageLine> now = month.people();
        Map<String, UsageLine> then = before.people();
        return limited(
                        now,
                        then,
                        MOST_PEOPLE,
                        name -> person(name, now.getOrDefault(name, NOTHING), then.getOrDefault(name, NOTHING)))
                .reduce((one, next) -> one + "\n" + next)
                .map(lines -> "GPU-hours by user\n" + lines);
    }

    private String person(String name, UsageLine now, UsageLine then) {
        Line present = text(now);
        Line former = text(then);
        return name + ": " + compared(present.hours(), former.hours(), change(now.hours(), then.hours())) + ", idle "
                + compared(present.share(), former.share(), "");
    }

    /** The names of both months in words, and how many are left out. */
    private static Stream<String> limited(
            Map<String, UsageLine> now, Map<String, UsageLine> then, int most, Function<String, String> words) {
        Set<String> names = new LinkedHashSet<>(now.keySet());
        names.addAll(then.keySet());
        int more = names.size() - most;
        return Stream.concat(
                names.stream().limit(most).map(words), more > 0 ? Stream.of("and " + more + " more") : Stream.empty());
    }

    private String figures(String name, UsageLine now, UsageLine then) {
        Line present = text(now);
        Line former = text(then);
        boolean hasCost =
                !now.cost().amounts().isEmpty() || !then.cost().amounts().isEmpty();
        return Stream.of(
                        name,
                        "GPU-hours: " + compared(present.hours(), former.hours(), change(now.hours(), then.hours())),
                        "Allocated but idle: " + compared(present.share(), former.share(), ""),
                        "Energy: "
                                + compared(
                                        present.energy(),
                                        former.energy(),
                                        change(now.kilowattHours(), then.kilowattHours())),
                        hasCost
                                ? "Electricity cost: "
                                        + compared(present.cost(), former.cost(), change(now.cost(), then.cost()))
                                : "")
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining("\n"));
    }

    private String compared(String now, String then, String change) {
        return before.isKnown() ? now + " (" + before.name() + ": " + then + change + ")" : now;
    }

    /** {@code ", +12%"}; empty if a part of the two months is unknown. */
    private String change(double now, double then) {
        long percent = then > 0 ? Math.round(100 * (now / then - 1)) : Long.MAX_VALUE;
        return !before.isWhole() || !month.isWhole() || now == 0 || percent > HIGHEST_CHANGE
                ? ""
                : String.format(Locale.ROOT, ", %+d%%", percent);
    }

    private String change(Cost now, Cost then) {
        return now.amounts().size() == 1
                        && now.amounts().keySet().equals(then.amounts().keySet())
                ? change(
                        now.amounts().firstEntry().getValue(),
                        then.amounts().firstEntry().getValue())
                : "";
    }

    /** The figures as the page <i>Usage</i> shows them. */
    private static Line text(UsageLine line) {
        return new UsageLines(MonthUsage.NODE, true).total(line);
    }

    private String remarks() {
        return Stream.of(
                        remarks(month).stream(),
                        before.isKnown()
                                ? remarks(before).stream()
                                : Stream.of("There is no data for " + before.name() + " to compare with."),
                        Stream.of("A GPU counts as idle while a process holds its memory and utilization is below 5%."
                                + " Days end at midnight UTC."))
                .flatMap(Function.identity())
                .collect(Collectors.joining("\n"));
    }

    private static List<String> remarks(MonthUsage usage) {
        List<MissingDays> missing = usage.report().missing();
        int more = missing.size() - MOST_MISSING;
        String days = missing.stream().limit(MOST_MISSING).map(MonthText::words).collect(Collectors.joining(", "));
        return Stream.of(
                        missing.isEmpty()
                                ? ""
                                : "* " + usage.name()
                                        + " is incomplete. These nodes and days haven't been reported yet: " + days
                                        + (more > 0 ? " and " + more + " more" : "") + ".",
                        usage.report().since() == null
                                ? ""
                                : "Data for " + usage.name() + " starts on "
                                        + usage.report().since() + ".",
                        usage.report().isEnergyComplete()
                                ? ""
                                : "Energy data is missing for part of " + usage.name() + ".",
                        usage.report().loading() == 0
                                ? ""
                                : "* " + usage.name() + " is incomplete. Data from "
                                        + usage.report().loading()
                                        + (usage.report().loading() == 1 ? " node" : " nodes") + " is still loading.")
                .filter(line -> !line.isEmpty())
                .toList();
    }

    private static String words(MissingDays days) {
        return days.host() + " " + days.first() + (days.first().equals(days.last()) ? "" : " to " + days.last());
    }
}
