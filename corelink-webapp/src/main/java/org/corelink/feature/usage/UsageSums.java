package org.corelink.feature.usage;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.feature.usage.UsageReport.UsageLine;
import org.corelink.gossip.NodeId;
import org.corelink.history.readings.StoredReadings.GpuEnergy;
import org.corelink.node.label.Label;
import org.jspecify.annotations.Nullable;

/**
 * The sums of each group in a period. A year is the sum of its months, because the lines of a large cluster would not fit into the memory.
 *
 * @param worked GPU-hours of each group
 * @param used energy and cost of each group
 * @param hosts on which each group has worked
 * @param days GPU-hours of each group by day
 * @param labels names of the labels that nodes had
 * @param marks days that nodes have published
 * @param first the first day with GPU-hours; null if there are none
 * @param isEnergyComplete whether the energy of all hours is known
 */
record UsageSums(
        List<UsageLine> worked,
        List<UsageLine> used,
        Map<String, Set<Host>> hosts,
        Map<String, Map<LocalDate, Double>> days,
        Set<String> labels,
        Map<NodeId, MarkedDays> marks,
        @Nullable LocalDate first,
        boolean isEnergyComplete) {
    static final UsageSums NONE =
            new UsageSums(List.of(), List.of(), Map.of(), Map.of(), Set.of(), Map.of(), null, true);

    /** A node, and its name at that time. */
    record Host(NodeId node, String name) {}

    /**
     * Adds up the lines of a period.
     *
     * @param daily the same hours by day
     * @param energy of all nodes
     * @param stored energy of each GPU, as far as this console has readings
     */
    static UsageSums of(
            UsageGroups groups,
            PeriodHours hours,
            List<UserHours> daily,
            EnergyShares energy,
            List<GpuEnergy> stored,
            EnergyCosts costs) {
        Stream<UsageLine> ofUsers = groups.isOf(UsageGroups.GPU)
                ? byGpu(energy.lines(), stored, costs, groups)
                : energy.lines().stream()
                        .map(line -> UsageLine.ofEnergy(groups.of(line), line.energy(), costs.of(line)));
        Stream<UsageLine> others = energy.others().stream()
                .map(gpu -> UsageLine.ofEnergy(
                        groups.isOf(UsageGroups.USER) ? UsageGroups.OTHER : groups.of(gpu),
                        gpu.kilowattHours(),
                        costs.of(gpu)));
        return new UsageSums(
                UsageLine.sums(hours.hours().stream().map(line -> UsageLine.ofHours(groups.of(line), line))),
                UsageLine.sums(Stream.concat(ofUsers, others)),
                hours.hours().stream()
                        .collect(Collectors.groupingBy(
                                groups::of,
                                Collectors.mapping(
                                        line -> new Host(line.node(), line.host()), Collectors.toUnmodifiableSet()))),
                groups.isOf(UsageGroups.GPU) ? Map.of() : byDay(daily, groups),
                hours.hours().stream()
                        .flatMap(line -> line.labels().stream())
                        .map(Label::name)
                        .collect(Collectors.toSet()),
                hours.marks(),
                Stream.concat(
                                hours.hours().stream().map(UserHours::day),
                                hours.marks().values().stream().map(MarkedDays::first))
                        .min(Comparator.naturalOrder())
                        .orElse(null),
                energy.isComplete());
    }

    private static Map<String, Map<LocalDate, Double>> byDay(List<UserHours> lines, UsageGroups groups) {
        return lines.stream()
                .collect(Collectors.groupingBy(
                        groups::of, Collectors.toUnmodifiableMap(UserHours::day, UserHours::hours, Double::sum)));
    }

    /** Divides the energy of each node in the same way as its stored readings. */
    private static Stream<UsageLine> byGpu(
            List<UserHours> lines, List<GpuEnergy> stored, EnergyCosts costs, UsageGroups groups) {
        Map<NodeId, List<GpuEnergy>> gpus = stored.stream().collect(Collectors.groupingBy(GpuEnergy::node));
        return lines.stream()
                .collect(Collectors.toMap(
                        UserHours::node,
                        line -> UsageLine.ofEnergy(UsageGroups.OTHER, line.energy(), costs.of(line)),
                        UsageLine::plus))
                .entrySet()
                .stream()
                .flatMap(node -> {
                    List<GpuEnergy> own = gpus.getOrDefault(node.getKey(), List.of());
                    double sum =
                            own.stream().mapToDouble(GpuEnergy::kilowattHours).sum();
                    return sum == 0
                            ? Stream.of(node.getValue())
                            : own.stream().map(gpu -> part(groups.of(gpu), node.getValue(), gpu.kilowattHours() / sum));
                });
    }

    private static UsageLine part(String group, UsageLine node, double share) {
        return UsageLine.ofEnergy(
                group, share * node.kilowattHours(), node.cost().times(share));
    }

    /** The sums of this period and of the next one. */
    UsageSums then(UsageSums later) {
        return new UsageSums(
                UsageLine.sums(Stream.concat(worked.stream(), later.worked.stream())),
                UsageLine.sums(Stream.concat(used.stream(), later.used.stream())),
                merged(hosts, later.hosts, UsageSums::union),
                merged(days, later.days, (one, other) -> merged(one, other, Double::sum)),
                union(labels, later.labels),
                merged(marks, later.marks, MarkedDays::then),
                first == null ? later.first : first,
                isEnergyComplete && later.isEnergyComplete);
    }

    private static <T> Set<T> union(Set<T> one, Set<T> other) {
        Set<T> both = new HashSet<>(one);
        both.addAll(other);
        return both;
    }

    private static <K, V> Map<K, V> merged(Map<K, V> one, Map<K, V> other, BinaryOperator<V> join) {
        Map<K, V> both = new HashMap<>(one);
        other.forEach((key, value) -> both.merge(key, value, join));
        return both;
    }
}
