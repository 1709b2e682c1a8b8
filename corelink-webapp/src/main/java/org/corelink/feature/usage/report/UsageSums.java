package org.corelink.feature.usage.report;

import java.math.BigInteger;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.history.metric.StoredReadings.GpuEnergy;
import org.corelink.feature.usage.hours.MarkedDays;
import org.corelink.feature.usage.hours.PublishedHours;
import org.corelink.feature.usage.hours.UserHours;
import org.corelink.feature.usage.report.HoursTable.Block;
import org.corelink.gossip.NodeId;
import org.corelink.node.label.Label;
import org.corelink.shared.files.LimitException;
import org.jspecify.annotations.Nullable;

/**
 * The sums of at most a month for all groupings. A year is the sum of its months, because the lines of a large cluster would not fit into
 * memory.
 *
 * @param start the first day of the period, which is the first column of each sum
 * @param hosts that the sums refer to by number
 * @param nodes whose current state has affected the sums
 * @param labels names of the labels that nodes had
 * @param marks days that nodes have published
 * @param first the first day with GPU-hours; null if there are none
 * @param isEnergyComplete whether the energy of all hours is known
 * @param lineCount how many lines and readings were added up
 * @param groupings the encoded sums of each grouping. Users are missing if there are too many
 */
record UsageSums(
        LocalDate start,
        List<Host> hosts,
        List<NodeId> nodes,
        Set<String> labels,
        Map<NodeId, MarkedDays> marks,
        @Nullable LocalDate first,
        boolean isEnergyComplete,
        int lineCount,
        Map<String, byte[]> groupings) {
    static final int MAX_LABEL_NAMES = 100;

    /** A node, and its name at that time. */
    record Host(NodeId node, String name) {}

    /**
     * Adds up the lines of a period.
     *
     * @param daily the hours of a recent period by day
     * @param stored energy of each GPU, as far as this console has readings
     * @param wanted the groupings to compute; empty for all
     */
    static UsageSums of(
            Map<NodeId, NodeView> view,
            HoursTable table,
            Supplier<Stream<UserHours>> daily,
            EnergyShares energy,
            List<GpuEnergy> stored,
            EnergyCosts costs,
            Set<String> wanted) {
        Map<NodeId, List<Label>> lastLabels = new HashMap<>();
        BitSet worked = new BitSet();
        for (Block block : table.blocks()) {
            lastLabels.put(block.node(), table.sources().get(block.source()).labels());
            worked.set(block.source());
        }
        Set<String> labels = names(
                worked.stream().mapToObj(source -> table.sources().get(source).labels()));
        Set<NodeId> nodes = new HashSet<>();
        table.sources().forEach(source -> nodes.add(source.node()));
        stored.forEach(gpu -> nodes.add(gpu.node()));
        Map<String, byte[]> groupings = new HashMap<>();
        for (String name : wanted.isEmpty() ? groupings(view, table, nodes) : wanted) {
            if (table.hasAllUsers() || !name.equals(UsageGroups.USER)) {
                GroupAdder adder = new GroupAdder(new UsageGroups(name, view, lastLabels), table, costs);
                adder.addHours();
                daily.get().forEach(adder::addDay);
                adder.addEnergy(energy, stored);
                groupings.put(name, encode(adder.sums()));
            }
        }
        return new UsageSums(
                costs.period().first(),
                table.sources().stream()
                        .map(source -> new Host(source.node(), source.host()))
                        .toList(),
                nodes.stream().sorted().toList(),
                labels,
                table.marks(),
                table.first(),
                energy.isComplete(),
                table.lineCount() + stored.size(),
                groupings);
    }

    private static Set<String> names(Stream<List<Label>> labels) {
        Set<String> names = new TreeSet<>();
        labels.flatMap(List::stream).forEach(label -> names.add(label.name()));
        return names;
    }

    private static Set<String> groupings(Map<NodeId, NodeView> view, HoursTable table, Set<NodeId> nodes) {
        Set<String> names = names(Stream.concat(
                table.sources().stream().map(HoursTable.Source::labels),
                nodes.stream()
                        .filter(view::containsKey)
                        .map(id -> PublishedHours.labels(view.get(id).state()))));
        if (names.size() > MAX_LABEL_NAMES) {
            throw LimitException.tooLarge(
                    "The nodes exceed the report limit of %d different label names per month."
                            + " Choose a shorter period, or download api/v1/people.csv",
                    MAX_LABEL_NAMES);
        }
        names.addAll(List.of(
                UsageGroups.USER, UsageGroups.NODE, UsageGroups.MODEL, UsageGroups.GPU, UsageGroups.UNUSED_LABEL));
        return names;
    }

    private static byte[] encode(Collection<GroupSum> sums) {
        SumsWriter out = new SumsWriter();
        sums.forEach(sum -> sum.write(out));
        return out.toBytes(0);
    }

    /**
     * Passes each sum of a grouping to a consumer.
     *
     * @throws LimitException if there are too many users
     */
    void forEach(String grouping, Consumer<GroupSum> consumer) {
        if (grouping.equals(UsageGroups.USER) && !groupings.containsKey(grouping)) {
            throw PeriodSums.tooManyRows();
        }
        SumsReader in = new SumsReader(groupings.getOrDefault(grouping, groupings.get(UsageGroups.UNUSED_LABEL)));
        while (in.hasMore()) {
            consumer.accept(GroupSum.read(in));
        }
    }

    void write(SumsWriter out) {
        out.count(start.toEpochDay()).count(hosts.size());
        hosts.forEach(host -> out.text(host.node.value()).text(host.name));
        out.count(nodes.size());
        nodes.forEach(node -> out.text(node.value()));
        out.count(labels.size());
        labels.forEach(out::text);
        out.count(marks.size());
        marks.forEach((node, days) -> out.text(node.value())
                .text(days.host())
                .count(days.first().toEpochDay())
                .count(days.last().toEpochDay())
                .count(days.complete().longValueExact()));
        out.flag(first != null).count(first == null ? 0 : first.toEpochDay());
        out.flag(isEnergyComplete).count(lineCount).count(groupings.size());
        groupings.forEach((name, sums) -> out.text(name).bytes(sums));
    }

    static UsageSums read(SumsReader in) {
        Map<String, NodeId> known = new HashMap<>();
        Supplier<NodeId> node = () -> known.computeIfAbsent(in.text(), NodeId::new);
        LocalDate start = day(in);
        List<Host> hosts = list(in, () -> new Host(node.get(), in.text()));
        List<NodeId> nodes = list(in, node);
        Set<String> labels = Set.copyOf(list(in, in::text));
        Map<NodeId, MarkedDays> marks = new HashMap<>();
        for (int i = in.count(); i > 0; i--) {
            marks.put(node.get(), new MarkedDays(in.text(), day(in), day(in), BigInteger.valueOf(in.longCount())));
        }
        boolean hasFirst = in.flag();
        LocalDate first = day(in);
        boolean isEnergyComplete = in.flag();
        int lineCount = in.count();
        Map<String, byte[]> groupings = new HashMap<>();
        for (int i = in.count(); i > 0; i--) {
            groupings.put(in.text(), in.bytes());
        }
        return new UsageSums(
                start, hosts, nodes, labels, marks, hasFirst ? first : null, isEnergyComplete, lineCount, groupings);
    }

    private static LocalDate day(SumsReader in) {
        return LocalDate.ofEpochDay(in.longCount());
    }

    private static <T> List<T> list(SumsReader in, Supplier<T> item) {
        List<T> items = new ArrayList<>();
        for (int i = in.count(); i > 0; i--) {
            items.add(item.get());
        }
        return items;
    }
}
