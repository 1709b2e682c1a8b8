package org.corelink.cluster.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import org.corelink.cluster.simulation.SimulatedNight.FaultKind;
import org.corelink.gossip.NodeId;

/**
 * Readings of simulated nodes from before their start: programs that ran for some hours, fewer of them at night. Nothing is
 * stored, because the same time always has the same readings.
 *
 * @param numbers of the nodes
 * @param end when they were started, UTC seconds
 */
public record SimulatedPast(Map<NodeId, Integer> numbers, long end) {
    public static final SimulatedPast NONE = new SimulatedPast(Map.of(), Long.MIN_VALUE);

    private static final long SEED = 78;
    private static final long SECONDS_PER_HOUR = 3_600;
    private static final long SECONDS_PER_DAY = 24 * SECONDS_PER_HOUR;
    private static final long LONGEST = 366 * SECONDS_PER_DAY;
    private static final int SHORTEST_HOURS = 2;
    private static final int MORE_HOURS = 7;
    private static final int MORNING_HOUR = 7;

    /** At night, so many GPUs have no program that would have one by day. */
    private static final double FREE_AT_NIGHT = 0.4;

    private static final double NOISE = 0.04;
    private static final double FREE_MEMORY = 0.002;

    public SimulatedPast {
        numbers = Map.copyOf(numbers);
    }

    /** Readings of a node. */
    public record PastNode(NodeId id, int cpuPercent, int memoryPercent, List<PastGpu> gpus) {
        public PastNode {
            gpus = List.copyOf(gpus);
        }
    }

    /** Readings of a GPU; the fan is -1 if it has none. */
    public record PastGpu(
            int index, int utilizationPercent, int memoryMiB, int celsius, int watts, int smMhz, int fanPercent) {}

    /** The UUID of a GPU. */
    public String card(int number, int gpu) {
        return Objects.requireNonNull(SimulatedInventory.identity(SimulatedNode.card(number), number, gpu)
                .uuid());
    }

    /** All nodes at that time; none after their start. */
    public List<PastNode> at(long seconds) {
        return numbers.keySet().stream().flatMap(id -> at(id, seconds).stream()).toList();
    }

    /** A node at that time; empty after its start, and if it is not simulated. */
    public Optional<PastNode> at(NodeId id, long seconds) {
        Integer number = numbers.get(id);
        if (number == null || seconds >= end || seconds < end - LONGEST) {
            return Optional.empty();
        }
        SimulatedNight night = new SimulatedNight(end);
        if (night.has(FaultKind.NODE_DOWN, number, SimulatedNight.NO_GPU, seconds)) {
            return Optional.empty();
        }
        List<PastGpu> gpus = new ArrayList<>();
        double sum = 0;
        for (int gpu = 0; gpu < SimulatedNode.gpuCount(number); gpu++) {
            if (night.has(FaultKind.GPU_LOST, number, gpu, seconds)) {
                continue;
            }
            boolean isHot = night.has(FaultKind.GPU_HOT, number, gpu, seconds);
            double load = isHot ? 1 : load(number, gpu, seconds);
            PastGpu usual = gpu(SimulatedNode.card(number), gpu, load, SimulatedNode.extraHeat(number));
            gpus.add(isHot ? usual : SimulatedRun.past(number, usual, end - seconds));
            sum += load / SimulatedNode.GPUS;
        }
        return Optional.of(new PastNode(id, percent(0.03 + 0.35 * sum), percent(0.08 + 0.5 * sum), gpus));
    }

    private static double load(int number, int gpu, long seconds) {
        int place = SimulatedNode.GPUS * number + gpu;
        long length = SECONDS_PER_HOUR * (SHORTEST_HOURS + place % MORE_HOURS);
        // So that programs of different GPUs start at different times.
        long offset = SECONDS_PER_HOUR * place / MORE_HOURS;
        long run = Math.floorDiv(seconds + offset, length);
        SplittableRandom random = random(place, run);
        boolean isNight = Math.floorMod(run * length - offset, SECONDS_PER_DAY) < MORNING_HOUR * SECONDS_PER_HOUR;
        double load = SimulatedJob.random(random).load();
        return load == 0 || (isNight && random.nextDouble() < FREE_AT_NIGHT)
                ? 0
                : Math.clamp(load + random(place, seconds).nextDouble(-NOISE, NOISE), 0, 1);
    }

    private static SplittableRandom random(int place, long number) {
        return new SplittableRandom(SEED ^ ((long) place << 40) ^ number);
    }

    private static PastGpu gpu(SimulatedCard card, int index, double load, double extraHeat) {
        double celsius = SimulatedGpu.celsius(load, extraHeat);
        return new PastGpu(
                index,
                percent(load),
                (int) (card.memoryMiB * (load == 0 ? FREE_MEMORY : SimulatedJob.memory(load))),
                (int) Math.round(celsius),
                (int) Math.round(SimulatedGpu.watts(card, load)),
                SimulatedGpu.smMhz(card, load),
                card.ownFan ? SimulatedGpu.fanPercent(celsius) : -1);
    }

    private static int percent(double share) {
        return (int) Math.round(100 * share);
    }
}
