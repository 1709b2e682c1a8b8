package org.corelink.cluster.simulation;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuProcess.Owner;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.usage.ExitReason;
import org.corelink.node.usage.FailedProcess;

/**
 * A training on half of the GPUs of three simulated nodes. It stands still when the console starts, because its process on one GPU has
 * failed, and starts anew each four hours.
 */
public final class SimulatedRun {
    private static final Set<Integer> NODES = Set.of(1, 2, 4);
    private static final int FIRST_GPU = 4;
    private static final int FIRST_PID = 61_000;
    private static final String USER = "anna";
    private static final String PROGRAM = "pretrain.py";

    /** The node and GPU whose process fails. */
    private static final int CULPRIT_NODE = 4;

    private static final int CULPRIT_GPU = 5;

    private static final long LENGTH = TimeUnit.HOURS.toSeconds(4);

    /** How long it has been running when the simulation begins, an hour before the console starts. */
    private static final long BEFORE = TimeUnit.MINUTES.toSeconds(28);

    private static final long STALLED = TimeUnit.MINUTES.toSeconds(80);
    private static final double WORKING_POWER = 0.85;
    private static final double WAITING_POWER = 0.25;

    private static final Set<String> WITH_PAST = Stream.concat(NODES.stream(), Stream.of(SimulatedSweep.NODE))
            .map(SimulatedNodes::name)
            .collect(Collectors.toUnmodifiableSet());

    private SimulatedRun() {}

    /** The GPU with the run, if it has a part of it. */
    static Gpu on(int node, Gpu gpu, long seconds, long uptimeSeconds) {
        if (!NODES.contains(node) || gpu.index() < FIRST_GPU || gpu.reading().processes() == null) {
            return gpu;
        }
        long running = running(seconds);
        boolean isStalled = running >= STALLED;
        if (isStalled && node == CULPRIT_NODE && gpu.index() == CULPRIT_GPU) {
            return reading(gpu, 0, 0, List.of()).withFree(true);
        }
        Owner owner = Owner.ofProgram(USER, PROGRAM, TimeUnit.SECONDS.toMinutes(uptimeSeconds - running));
        return reading(
                        gpu,
                        isStalled ? 100 : 96 + (int) ((seconds + gpu.index()) % 4),
                        isStalled ? WAITING_POWER : WORKING_POWER + (seconds / 10 + gpu.index()) % 7 * 0.01,
                        List.of(process(gpu, FIRST_PID + gpu.index(), owner)))
                .with(GpuMetric.MEMORY_UTILIZATION, isStalled ? 1 : 62)
                .withFree(false);
    }

    /** The same for the history, so many seconds before the console started. */
    static SimulatedPast.PastGpu past(int node, SimulatedPast.PastGpu gpu, long secondsAgo) {
        long running = BEFORE + TimeUnit.HOURS.toSeconds(1) - secondsAgo;
        if (!NODES.contains(node) || gpu.index() < FIRST_GPU || running < 0) {
            return gpu;
        }
        SimulatedCard card = SimulatedNode.card(node);
        boolean isStalled = running >= STALLED;
        boolean isGone = isStalled && node == CULPRIT_NODE && gpu.index() == CULPRIT_GPU;
        double power = isGone ? 0.1 : isStalled ? WAITING_POWER : WORKING_POWER + Math.floorMod(running / 60, 7) * 0.01;
        return new SimulatedPast.PastGpu(
                gpu.index(),
                isGone ? 0 : isStalled ? 100 : 97,
                isGone ? card.memoryMiB / 100 : card.memoryMiB * 4 / 5,
                (int) SimulatedGpu.celsius(power, 0),
                (int) (card.powerLimitWatts * power),
                gpu.smMhz(),
                gpu.fanPercent());
    }

    private static long running(long seconds) {
        return Math.floorMod(seconds + BEFORE, LENGTH);
    }

    /** Why the run stands still, as the node of the failed process reports it. */
    static List<FailedProcess> failures(int node, long seconds, long uptimeSeconds) {
        long running = running(seconds);
        return node == CULPRIT_NODE && running >= STALLED
                ? List.of(new FailedProcess(
                        List.of(CULPRIT_GPU), USER, PROGRAM, uptimeSeconds - running + STALLED, new ExitReason.Code(1)))
                : List.of();
    }

    /** A process that holds most of the memory of the GPU. */
    static GpuProcess process(Gpu gpu, int pid, Owner owner) {
        Integer memory = gpu.reading().memoryTotalMiB();
        return new GpuProcess(pid, GpuProcess.Type.COMPUTE, memory == null ? null : (Integer) (memory * 4 / 5), owner);
    }

    static Gpu reading(Gpu gpu, int percent, double power, List<GpuProcess> processes) {
        Map<GpuMetric, Integer> values = new EnumMap<>(gpu.reading().values());
        int memory = values.getOrDefault(GpuMetric.MEMORY_TOTAL, 0);
        int limit = values.getOrDefault(GpuMetric.POWER_LIMIT, 0);
        values.put(GpuMetric.UTILIZATION, percent);
        values.put(GpuMetric.POWER, (int) Math.round(limit * Math.max(power, 0.1)));
        values.put(GpuMetric.TEMPERATURE, (int) Math.round(SimulatedGpu.celsius(power, 0)));
        values.put(GpuMetric.MEMORY_USED, processes.isEmpty() ? memory / 100 : memory * 4 / 5);
        return new Gpu(gpu.inventory(), new GpuReading(values, Set.of(), processes), gpu.condition());
    }

    /** Whether {@link #before} has states for the node with this name. */
    public static boolean hasPast(String host) {
        return WITH_PAST.contains(host);
    }

    /**
     * The states of a node in the hour before the console started, one for each {@code step}; none if it is no simulated node with a run.
     *
     * @param host name of the node
     */
    public static List<NodeState> before(String host, Duration step) {
        return IntStream.concat(NODES.stream().mapToInt(Integer::intValue), IntStream.of(SimulatedSweep.NODE))
                .filter(number -> SimulatedNodes.name(number).equals(host))
                .boxed()
                .flatMap(SimulatedNodes::firstHour)
                .filter(node -> node.seconds() % step.toSeconds() == 0)
                .map(node -> node.state("", 0))
                .toList();
    }
}
