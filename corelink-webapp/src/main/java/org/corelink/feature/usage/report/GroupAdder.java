package org.corelink.feature.usage.report;

import java.time.LocalDate;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.corelink.cluster.history.metric.EnergyPrice;
import org.corelink.cluster.history.metric.StoredReadings.GpuEnergy;
import org.corelink.feature.usage.hours.UserHours;
import org.corelink.feature.usage.report.HoursTable.Block;
import org.corelink.gossip.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Adds up a table for one grouping. Sums that are exactly between two cents round either way, depending on the order of the additions.
 * So the order is fixed: that of the lines. Not thread-safe.
 */
final class GroupAdder {
    private final UsageGroups groups;
    private final HoursTable table;
    private final EnergyCosts costs;
    private final long firstDay;
    private final int dayCount;
    private final boolean isByUser;
    private final boolean isByGpu;
    private final Map<String, GroupSum> sums = new HashMap<>();

    /** By the number of the user or the source. */
    private final @Nullable GroupSum[] numbered;

    private final Map<NodeId, Map<Integer, GroupSum>> gpus = new HashMap<>();

    private @Nullable LocalDate pricedDay;
    private @Nullable EnergyPrice price;

    GroupAdder(UsageGroups groups, HoursTable table, EnergyCosts costs) {
        this.groups = groups;
        this.table = table;
        this.costs = costs;
        firstDay = costs.period().first().toEpochDay();
        dayCount = (int) (costs.period().last().toEpochDay() - firstDay) + 1;
        isByUser = groups.isOf(UsageGroups.USER);
        isByGpu = groups.isOf(UsageGroups.GPU);
        numbered = new GroupSum[(isByUser ? table.users() : table.sources()).size()];
    }

    /** The sums so far. Their columns are the days of the period, and their hosts are the sources of the table. */
    Collection<GroupSum> sums() {
        return sums.values();
    }

    private GroupSum sum(String name) {
        return sums.computeIfAbsent(name, GroupSum::new);
    }

    private GroupSum sum(Block block, int line) {
        int number = isByUser ? block.users()[line] : block.source();
        GroupSum sum = numbered[number];
        if (sum == null) {
            sum = sum(
                    isByUser
                            ? table.users().get(number)
                            : groups.of(table.sources().get(number)));
            numbered[number] = sum;
        }
        return sum;
    }

    private GroupSum sum(GpuEnergy gpu) {
        return gpus.computeIfAbsent(gpu.node(), _ -> new HashMap<>())
                .computeIfAbsent(isByGpu ? gpu.gpu() : 0, index -> sum(groups.of(gpu.node(), index)));
    }

    /** Adds the GPU-hours. The lines of a recent period have no days; {@link #addDay} adds those. */
    void addHours() {
        boolean hasDays = !isByGpu && !costs.period().isRecent();
        for (Block block : table.blocks()) {
            int day = (int) (block.day().toEpochDay() - firstDay);
            double[] hours = block.hours();
            double[] idle = block.idle();
            for (int line = 0; line < hours.length; line++) {
                GroupSum sum = sum(block, line);
                sum.addHours(block.source(), hours[line], idle[line]);
                if (hasDays) {
                    sum.addToColumn(day, dayCount, hours[line]);
                }
            }
        }
    }

    /** Adds a line to the drawing of its group only. */
    void addDay(UserHours line) {
        if (!isByGpu) {
            sum(groups.of(line)).addToColumn((int) (line.day().toEpochDay() - firstDay), dayCount, line.hours());
        }
    }

    /** @param stored energy of each GPU, as far as this console has readings */
    void addEnergy(EnergyShares energy, List<GpuEnergy> stored) {
        Map<NodeId, GroupSum> nodes = new HashMap<>();
        for (Block block : energy.blocks()) {
            GroupSum node = isByGpu ? nodes.computeIfAbsent(block.node(), _ -> new GroupSum("")) : null;
            EnergyPrice ofDay = priceOn(block.day());
            double[] kilowattHours = block.energy();
            for (int line = 0; line < kilowattHours.length; line++) {
                if (!Double.isNaN(kilowattHours[line])) {
                    GroupSum sum = node == null ? sum(block, line) : node;
                    add(sum, kilowattHours[line], ofDay);
                    if (ofDay == null && costs.spansPrices()) {
                        costs.of(table.line(block, line)).amounts().forEach(sum::addCost);
                    }
                }
            }
        }
        if (isByGpu) {
            divide(nodes, stored);
        }
        for (GpuEnergy gpu : energy.others()) {
            GroupSum sum = sum(gpu);
            add(sum, gpu.kilowattHours(), priceOn(gpu.day()));
            if (costs.spansPrices()) {
                costs.of(gpu).amounts().forEach(sum::addCost);
            }
        }
    }

    private static void add(GroupSum sum, double kilowattHours, @Nullable EnergyPrice price) {
        sum.addEnergy(kilowattHours);
        if (price != null) {
            sum.addCost(price.currency(), price.perKilowattHour() * kilowattHours);
        }
    }

    /** Null if there is no price, or more than one. */
    private @Nullable EnergyPrice priceOn(LocalDate day) {
        if (!day.equals(pricedDay)) {
            pricedDay = day;
            price = costs.spansPrices() ? null : costs.prices().on(day).orElse(null);
        }
        return price;
    }

    /** Divides the energy of each node in the same way as its stored readings. */
    private void divide(Map<NodeId, GroupSum> nodes, List<GpuEnergy> stored) {
        Map<NodeId, List<GpuEnergy>> measured = stored.stream().collect(Collectors.groupingBy(GpuEnergy::node));
        nodes.forEach((id, node) -> {
            List<GpuEnergy> own = measured.getOrDefault(id, List.of());
            double all = own.stream().mapToDouble(GpuEnergy::kilowattHours).sum();
            if (all == 0) {
                sum(UsageGroups.OTHER).addEnergy(node, 1);
            } else {
                own.forEach(gpu -> sum(gpu).addEnergy(node, gpu.kilowattHours() / all));
            }
        });
    }
}
