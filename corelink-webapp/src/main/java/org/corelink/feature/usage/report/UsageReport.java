package org.corelink.feature.usage.report;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.Row;
import org.corelink.feature.usage.hours.MissingDays;
import org.corelink.feature.usage.hours.UsagePeriod;
import org.corelink.gossip.NodeId;
import org.corelink.node.gpu.FreeGpu;
import org.jspecify.annotations.Nullable;

/**
 * What people, nodes, models or teams use now, and have used in a period.
 *
 * @param group how the lines are grouped
 * @param groups all ways to group them
 * @param lines the most GPU-hours first
 * @param total of the cluster
 * @param missing days that nodes have not published yet
 * @param since the first day with GPU-hours; null if the period is complete
 * @param loading number of nodes whose users have not all arrived yet
 * @param isEnergyComplete whether the energy of all hours is known
 * @param days the hours of each line by day
 */
public record UsageReport(
        String group,
        List<String> groups,
        List<UsageLine> lines,
        UsageLine total,
        List<MissingDays> missing,
        @Nullable LocalDate since,
        int loading,
        boolean isEnergyComplete,
        UsageDays days) {
    private static final Comparator<UsageLine> ORDER = Comparator.comparingDouble(UsageLine::hours)
            .thenComparingDouble(UsageLine::kilowattHours)
            .thenComparingInt(UsageLine::gpus)
            .reversed()
            .thenComparing(UsageLine::name);

    public UsageReport {
        groups = List.copyOf(groups);
        lines = List.copyOf(lines);
        missing = List.copyOf(missing);
    }

    /**
     * A line of the report.
     *
     * @param name of the group; empty for what belongs to none
     * @param gpus in use now
     * @param idleGpus GPUs whose memory is held and which do not work now
     * @param idleHours part of {@code hours} in which the GPU was hardly used
     * @param cost of the energy, as far as a price is known
     * @param isIncomplete whether days of one of its nodes are missing
     */
    public record UsageLine(
            String name,
            int gpus,
            int idleGpus,
            double hours,
            double idleHours,
            double kilowattHours,
            Cost cost,
            boolean isIncomplete) {
        static UsageLine ofEnergy(String group, double kilowattHours, Cost cost) {
            return new UsageLine(group, 0, 0, 0, 0, kilowattHours, cost, false);
        }

        /** A line for each name. */
        static List<UsageLine> sums(Stream<UsageLine> parts) {
            return parts
                    .collect(Collectors.toMap(UsageLine::name, Function.identity(), UsageLine::plus))
                    .values()
                    .stream()
                    .sorted(ORDER)
                    .toList();
        }

        UsageLine plus(UsageLine other) {
            return new UsageLine(
                    name,
                    gpus + other.gpus,
                    idleGpus + other.idleGpus,
                    hours + other.hours,
                    idleHours + other.idleHours,
                    kilowattHours + other.kilowattHours,
                    cost.plus(other.cost),
                    isIncomplete || other.isIncomplete);
        }
    }

    /**
     * The report of a period.
     *
     * @param group of the sums, one of {@link UsageGroups#names}
     * @param loading nodes that are publishing their users
     */
    static UsageReport of(
            ClusterView view,
            UsagePeriod period,
            String group,
            PeriodSums sums,
            List<MissingDays> missing,
            Set<NodeId> loading) {
        UsageGroups groups = new UsageGroups(group, view.byId(), Map.of());
        Set<String> incomplete = missing.stream().map(MissingDays::host).collect(Collectors.toSet());
        List<UsageLine> worked = sums.worked(host -> incomplete.contains(host.name()) || loading.contains(host.node()));
        List<UsageLine> used = sums.used();
        Stream<List<UsageLine>> parts =
                Stream.of(now(view, groups::of), groups.isOf(UsageGroups.GPU) ? List.of() : worked, used);
        LocalDate first = sums.first();
        return new UsageReport(
                group,
                UsageGroups.names(view, sums.labels()),
                UsageLine.sums(parts.flatMap(List::stream)),
                total(view, worked, used),
                missing,
                first == null || period.isRecent() || !first.isAfter(period.first()) ? null : first,
                loading.size(),
                sums.isEnergyComplete(),
                sums.days());
    }

    /** The totals and remarks, with other drawings. */
    public UsageReport withoutLines(UsageDays drawings) {
        return new UsageReport(group, groups, List.of(), total, missing, since, loading, isEnergyComplete, drawings);
    }

    /** A GPU with several users counts once. */
    private static UsageLine total(ClusterView view, List<UsageLine> worked, List<UsageLine> used) {
        return Stream.of(now(view, _ -> List.of(UsageGroups.OTHER)), worked, used)
                .flatMap(List::stream)
                .reduce(UsageLine.ofEnergy(UsageGroups.OTHER, 0, Cost.NONE), UsageLine::plus);
    }

    private static List<UsageLine> now(ClusterView view, Function<Row, List<String>> groups) {
        return Row.of(view).stream()
                .filter(Row::isCurrent)
                .flatMap(row -> groups.apply(row).stream().map(group -> ofRow(group, row)))
                .filter(line -> line.gpus() > 0)
                .toList();
    }

    private static UsageLine ofRow(String group, Row row) {
        boolean isIdle = row.isIdle();
        Integer percent = row.reading().utilizationPercent();
        boolean isUsed = isIdle
                || !row.users().isEmpty()
                || (percent != null && percent >= FreeGpu.BUSY_PERCENT && !row.isFree());
        return new UsageLine(group, isUsed ? 1 : 0, isIdle ? 1 : 0, 0, 0, 0, Cost.NONE, false);
    }
}
