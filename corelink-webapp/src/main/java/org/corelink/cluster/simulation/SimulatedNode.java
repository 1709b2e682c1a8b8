package org.corelink.cluster.simulation;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.node.NodeMetric;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Gpu;
import org.jspecify.annotations.Nullable;

/**
 * A node of eight GPUs that does not exist. Of each eight neighbours in number some are in trouble, so that a
 * demonstration shows every state. The same seed and number give the same node and the same course.
 *
 * @param seed of the simulation
 * @param number of the node, from 1
 * @param seconds simulated time since the start
 * @param gpus as they are; also those that the driver does not see
 */
public record SimulatedNode(long seed, int number, long seconds, List<SimulatedGpu> gpus) {
    /** GPUs of each node. */
    public static final int GPUS = 8;

    private static final List<SimulatedCard> CARDS = List.of(SimulatedCard.values());

    /** Degrees that a blocked air inlet adds at full load. */
    private static final double HOT = 22;

    static final int LOST_GPU = 3;
    private static final int SLOW_SLOT = 5;

    /** An update of the driver has failed in a whole rack. */
    private static final String WITHOUT_DRIVER = "r5";

    private static final int[] LINKS_MBIT = {400_000, 10_000, 200_000, 100_000, 25_000};
    private static final long DAY = 86_400;

    /** What is wrong with a node. */
    private enum Trouble {
        NONE,
        NO_DRIVER,
        HOT,
        LOST_GPU,
        SLOW_LINK
    }

    public SimulatedNode {
        gpus = List.copyOf(gpus);
    }

    /** The node at the start. */
    public static SimulatedNode of(long seed, int number) {
        SplittableRandom random = random(seed, number, 0);
        SimulatedCard card = card(number);
        boolean narrow = trouble(number) == Trouble.SLOW_LINK;
        return new SimulatedNode(
                seed,
                number,
                0,
                IntStream.range(0, GPUS)
                        .mapToObj(i -> SimulatedGpu.random(
                                card,
                                SimulatedInventory.of(card, number, i, narrow && i == SLOW_SLOT ? 4 : 16),
                                random))
                        .toList());
    }

    public SimulatedNode next() {
        SplittableRandom random = random(seed, number, seconds + 1);
        double extraHeat = extraHeat(number);
        return new SimulatedNode(
                seed,
                number,
                seconds + 1,
                gpus.stream().map(gpu -> gpu.next(random, extraHeat)).toList());
    }

    /**
     * The simulated state.
     *
     * @param version CoreLink's version
     * @param corelinkKbps its own traffic, kbit/s
     */
    public NodeState state(String version, double corelinkKbps) {
        int linkMax = LINKS_MBIT[Math.floorMod(number, LINKS_MBIT.length)];
        int link = trouble(number) == Trouble.SLOW_LINK ? 1_000 : linkMax;
        SplittableRandom fixed = random(seed, number, -1);
        double drift = fixed.nextDouble(-0.004, 0.004);
        long before = fixed.nextLong(DAY, 200 * DAY);
        long uptime = seconds + (number == SimulatedNight.CRASHED ? SimulatedNight.LEAST_AGE : before);
        SimulatedHost random = SimulatedHost.of(fixed);
        SimulatedHost host = trouble(number) == Trouble.NO_DRIVER ? random.inRack(WITHOUT_DRIVER) : random;
        NodeState state = new NodeState(
                version,
                true,
                listed(uptime),
                problem(),
                link,
                linkMax,
                drift,
                corelinkKbps,
                uptime,
                SimulatedModels.addTo(
                        number,
                        host.reading(
                                SimulatedHost.link(link, linkMax),
                                load(),
                                seconds,
                                uptime,
                                corelinkKbps,
                                SimulatedInventory.origin(card(number), driverProblem())),
                        seconds));
        return SimulatedJobLoad.addTo(state)
                .with(state.host().system().with(host.machine(number)).with(Map.of(NodeMetric.WAITING, waiting())))
                .withUsage(SimulatedUsage.random(fixed))
                .withFailures(Stream.concat(
                                SimulatedRun.failures(number, seconds, uptime).stream(),
                                SimulatedSweep.failures(number, seconds, uptime).stream())
                        .toList());
    }

    /** Number of commands that wait for its GPUs. */
    private double waiting() {
        return number % 8 == 2 ? 2 : 0;
    }

    /** Mean of its GPUs. */
    private double load() {
        return gpus.stream().mapToDouble(SimulatedGpu::load).average().orElse(0);
    }

    private @Nullable String driverProblem() {
        return trouble(number) == Trouble.NO_DRIVER ? problem() : null;
    }

    private List<Gpu> listed(long uptimeSeconds) {
        Stream<SimulatedGpu> all = gpus.stream();
        return switch (trouble(number)) {
            case NO_DRIVER -> List.of();
            case LOST_GPU -> all.map(gpu -> withOneLost(gpu, uptimeSeconds)).toList();
            case NONE, HOT, SLOW_LINK ->
                all.map(gpu -> gpu.toGpu(uptimeSeconds))
                        .map(gpu -> SimulatedRun.on(number, gpu, seconds, uptimeSeconds))
                        .map(gpu -> SimulatedSweep.on(number, gpu, seconds, uptimeSeconds))
                        .map(gpu -> SimulatedIdle.on(number, gpu))
                        .map(gpu -> SimulatedModels.on(number, gpu, uptimeSeconds))
                        .toList();
        };
    }

    private @Nullable String problem() {
        return switch (trouble(number)) {
            case NO_DRIVER ->
                "nvidia-smi exited with code 9: NVIDIA-SMI has failed because it couldn't communicate with the NVIDIA"
                        + " driver.";
            case LOST_GPU -> "GPU " + LOST_GPU + ": GPU is lost";
            case NONE, HOT, SLOW_LINK -> null;
        };
    }

    private static Gpu withOneLost(SimulatedGpu gpu, long uptimeSeconds) {
        return gpu.inventory().index() == LOST_GPU ? gpu.toLostGpu() : gpu.toGpu(uptimeSeconds);
    }

    static SimulatedCard card(int number) {
        return CARDS.get(Math.floorMod(number - 1, CARDS.size()));
    }

    /** Degrees that bad cooling adds at full load. */
    static double extraHeat(int number) {
        return trouble(number) == Trouble.HOT ? HOT : 0;
    }

    /** Number of its GPUs that the driver lists. */
    static int gpuCount(int number) {
        return trouble(number) == Trouble.NO_DRIVER ? 0 : GPUS;
    }

    /** Whether its GPU {@value #LOST_GPU} is lost. */
    static boolean hasLostGpu(int number) {
        return trouble(number) == Trouble.LOST_GPU;
    }

    private static Trouble trouble(int number) {
        return switch (number % 8) {
            case 2 -> Trouble.HOT;
            case 3 -> number % 16 == 3 ? Trouble.NO_DRIVER : Trouble.NONE;
            case 5 -> Trouble.LOST_GPU;
            case 6 -> Trouble.SLOW_LINK;
            default -> Trouble.NONE;
        };
    }

    /** Depends only on the seed and the node's number, so a node behaves the same in clusters of any size. */
    private static SplittableRandom random(long seed, int number, long second) {
        return new SplittableRandom(seed ^ ((long) number << 40) ^ second);
    }
}
