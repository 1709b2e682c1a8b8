package org.corelink.feature.usage.report;

import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.corelink.feature.usage.hours.MarkedDays;
import org.corelink.feature.usage.hours.UsagePeriod;
import org.corelink.feature.usage.report.UsageReport.UsageLine;
import org.corelink.feature.usage.report.UsageSums.Host;
import org.corelink.gossip.NodeId;
import org.corelink.shared.files.LimitException;
import org.jspecify.annotations.Nullable;

/** Adds up the months of a period for one grouping, holding only one month at a time. Not thread-safe. */
public final class PeriodSums {
    /** Users, nodes, GPUs or label values in a report. */
    public static final int MAX_ROWS = 50_000;

    /** Rows times their days or weeks: enough for {@link #MAX_ROWS} in a year. */
    static final int MAX_CELLS = 3_200_000;

    private final String grouping;
    private final LocalDate firstDay;
    private final int dayCount;
    private final int step;

    /** The last column that can have hours. */
    private final int lastColumn;

    private final Map<String, GroupSum> sums = new HashMap<>();
    private final Map<Host, Integer> hosts = new HashMap<>();
    private final Set<String> labels = new HashSet<>();
    private final Map<NodeId, MarkedDays> marks = new HashMap<>();
    private @Nullable LocalDate first;
    private boolean isEnergyComplete = true;

    /** Columns before the first month with hours take no memory. Negative until then. */
    private int skipped = -1;

    /** @param lastDay the last day that can have hours */
    PeriodSums(UsagePeriod period, LocalDate lastDay, String grouping) {
        this.grouping = grouping;
        firstDay = period.isRecent() ? period.first().plusDays(1) : period.first();
        dayCount = (int) ChronoUnit.DAYS.between(firstDay, period.last()) + 1;
        step = UsageDays.step(dayCount);
        lastColumn = (int) (Math.min(dayCount - 1, ChronoUnit.DAYS.between(firstDay, lastDay)) / step);
    }

    static LimitException tooManyRows() {
        return LimitException.tooLarge(
                "This report exceeds the limit of %,d rows. Choose a shorter period or another grouping,"
                        + " or download api/v1/people.csv",
                MAX_ROWS);
    }

    /**
     * Adds the next month.
     *
     * @throws LimitException if the report gets too large
     */
    void add(UsageSums month) {
        int[] hostNumbers = month.hosts().stream()
                .mapToInt(host -> hosts.computeIfAbsent(host, _ -> hosts.size()))
                .toArray();
        labels.addAll(month.labels());
        month.marks().forEach((node, days) -> marks.merge(node, days, MarkedDays::then));
        check(Math.max(hosts.size(), marks.size()), HoursTable.MAX_SOURCES, "nodes");
        first = first == null ? month.first() : first;
        isEnergyComplete &= month.isEnergyComplete();
        int offset = (int) ChronoUnit.DAYS.between(firstDay, month.start());
        month.forEach(grouping, part -> {
            GroupSum sum = sums.computeIfAbsent(part.name(), GroupSum::new);
            if (sums.size() - (sums.containsKey(UsageGroups.OTHER) ? 1 : 0) > MAX_ROWS) {
                throw tooManyRows();
            }
            sum.add(part, hostNumbers);
            addDays(sum, part, offset);
        });
    }

    private void addDays(GroupSum sum, GroupSum month, int offset) {
        if (month.columnCount() == 0) {
            return;
        }
        skipped = skipped < 0 ? Math.max(0, offset) / step : skipped;
        int width = lastColumn - skipped + 1;
        check((long) sums.size() * width, MAX_CELLS, "rows times weeks");
        for (int day = Math.min(month.columnCount(), dayCount - offset) - 1; day >= Math.max(0, -offset); day--) {
            sum.addToColumn((offset + day) / step - skipped, width, month.columns()[day]);
        }
    }

    private static void check(long count, int limit, String what) {
        if (count > limit) {
            throw LimitException.tooLarge(
                    "This report exceeds the limit of %,d %s. Choose a shorter period, or download api/v1/people.csv",
                    limit, what);
        }
    }

    /** The GPU-hours of each group. */
    List<UsageLine> worked(Predicate<Host> isIncomplete) {
        BitSet incomplete = new BitSet();
        hosts.forEach((host, number) -> incomplete.set(number, isIncomplete.test(host)));
        return UsageLine.sums(sums.values().stream().filter(GroupSum::hasHours).map(sum -> sum.worked(incomplete)));
    }

    /** The energy and cost of each group. */
    List<UsageLine> used() {
        return UsageLine.sums(sums.values().stream().filter(GroupSum::hasEnergy).map(GroupSum::used));
    }

    UsageDays days() {
        Map<String, double[]> columns = new HashMap<>();
        double most = 0;
        for (GroupSum sum : sums.values()) {
            if (sum.columnCount() > 0) {
                columns.put(sum.name(), sum.columns());
                for (double hours : sum.columns()) {
                    most = Math.max(most, hours);
                }
            }
        }
        return new UsageDays(firstDay, step, Math.ceilDiv(dayCount, step), skipped, columns, columns.size(), most);
    }

    /** Names of the labels that nodes had. */
    Set<String> labels() {
        return labels;
    }

    /** The days that nodes have published. */
    Map<NodeId, MarkedDays> marks() {
        return marks;
    }

    /** The first day with GPU-hours; null if there are none. */
    @Nullable
    LocalDate first() {
        return first;
    }

    boolean isEnergyComplete() {
        return isEnergyComplete;
    }
}
