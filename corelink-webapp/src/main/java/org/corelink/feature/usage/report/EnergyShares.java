package org.corelink.feature.usage.report;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.corelink.cluster.history.metric.StoredReadings.GpuEnergy;
import org.corelink.feature.usage.report.HoursTable.Block;
import org.corelink.gossip.NodeId;
import org.corelink.node.usage.EnergyDays;

/**
 * The energy of people. Nodes publish it with the hours. For earlier days, and for nodes that do not, the energy of a node in the stored
 * readings is divided by the hours of the same day in which its GPUs worked, were idle, or had no user.
 *
 * @param blocks lines of users, and of GPUs without a user. Those with an unknown energy don't count
 * @param others energy of nodes without hours on that day, whose users are unknown
 * @param isComplete whether the energy of all hours is known
 */
record EnergyShares(List<Block> blocks, List<GpuEnergy> others, boolean isComplete) {
    private record NodeDay(NodeId node, LocalDate day) {
        private static NodeDay of(Block block) {
            return new NodeDay(block.node(), block.day());
        }

        // The generated methods are slow without the server compiler.
        @Override
        public boolean equals(Object other) {
            return other instanceof NodeDay that && node.equals(that.node) && day.equals(that.day);
        }

        @Override
        public int hashCode() {
            return 31 * node.hashCode() + day.hashCode();
        }
    }

    /**
     * Divides the energy of a period.
     *
     * @param loading nodes that are still publishing their users, who bring their energy with them
     * @param stored energy by day, as far as this console has readings
     * @param measured for how many hours of a day it has them
     */
    static EnergyShares of(
            HoursTable hours, Set<NodeId> loading, List<GpuEnergy> stored, ToDoubleFunction<LocalDate> measured) {
        Set<NodeDay> published = HashSet.newHashSet(hours.unused().size());
        hours.unused().forEach(block -> published.add(NodeDay.of(block)));
        List<Block> blocks = new ArrayList<>(hours.unused());
        List<Block> unpublished = new ArrayList<>();
        hours.blocks().forEach(block -> (published.contains(NodeDay.of(block)) ? blocks : unpublished).add(block));
        Map<NodeDay, List<Block>> users = unpublished.stream().collect(Collectors.groupingBy(NodeDay::of));
        List<GpuEnergy> others = new ArrayList<>();
        Map<NodeDay, List<GpuEnergy>> measuredDays =
                stored.stream().collect(Collectors.groupingBy(gpu -> new NodeDay(gpu.node(), gpu.day())));
        measuredDays.forEach((key, gpus) -> {
            if (published.contains(key) || loading.contains(key.node())) {
                return;
            }
            if (users.containsKey(key)) {
                blocks.addAll(divided(users.get(key), gpus, measured.applyAsDouble(key.day())));
            } else {
                others.addAll(gpus);
            }
        });
        return new EnergyShares(blocks, others, measuredDays.keySet().containsAll(users.keySet()));
    }

    private static List<Block> divided(List<Block> users, List<GpuEnergy> gpus, double measuredHours) {
        double energy = gpus.stream().mapToDouble(GpuEnergy::kilowattHours).sum();
        long cards = gpus.stream().map(GpuEnergy::gpu).distinct().count();
        double used = users.stream()
                .flatMapToDouble(block -> Arrays.stream(block.hours()))
                .sum();
        double unused = EnergyDays.IDLE_SHARE * Math.max(0, cards * measuredHours - used);
        double all = unused
                + users.stream()
                        .flatMapToDouble(block -> Arrays.stream(weights(block)))
                        .sum();
        List<Block> blocks = new ArrayList<>();
        for (Block block : users) {
            double[] weights = weights(block);
            Arrays.setAll(weights, i -> energy * weights[i] / all);
            blocks.add(block.withEnergy(weights));
        }
        blocks.add(users.getFirst().ofNobody(energy * unused / all));
        return blocks;
    }

    /** For each user, the hours in which the GPUs worked, and a tenth of those in which they were idle. */
    private static double[] weights(Block block) {
        double[] weights = new double[block.users().length];
        Arrays.setAll(weights, i -> block.hours()[i] - block.idle()[i] * (1 - EnergyDays.IDLE_SHARE));
        return weights;
    }
}
