package org.corelink.cluster.health;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.corelink.cluster.health.Condition.GpuCheck;
import org.corelink.node.Detail;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.CudaObstacle;
import org.corelink.node.gpu.FreeGpu;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuCondition.State;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.ThrottleReason;
import org.corelink.node.gpu.source.StuckLoad;
import org.corelink.node.usage.ServedModel;
import org.jspecify.annotations.Nullable;

/** The conditions of GPUs in the table of problems. Each gives the details of the problem, or null. */
public final class GpuConditions {
    /** From so many degrees below the slow-down temperature on, a GPU is hot. */
    private static final int MARGIN_CELSIUS = 3;

    /** Limit where the driver reports no slow-down temperature: cards slow down at 87 to 93 °C. */
    private static final int HOT_CELSIUS = 85;

    /** A GPU that is this far below the temperature that counts as hot is cool. */
    private static final int COOL_MARGIN_CELSIUS = 15;

    private static final Set<ThrottleReason> HEAT =
            EnumSet.of(ThrottleReason.SOFTWARE_THERMAL, ThrottleReason.HARDWARE_THERMAL);

    /** Not the power limit: a card reaches it under full load. */
    private static final Set<ThrottleReason> HELD_BACK =
            EnumSet.of(ThrottleReason.HARDWARE_SLOWDOWN, ThrottleReason.POWER_BRAKE);

    private static final int HELD_MEMORY_PERCENT = 10;
    private static final int PERCENT = 100;

    private GpuConditions() {}

    /** From this temperature on, a GPU is hot. */
    public static int hotCelsius(GpuReading reading) {
        Integer slowdown = reading.value(GpuMetric.SLOWDOWN_TEMPERATURE);
        return slowdown == null ? HOT_CELSIUS : slowdown - MARGIN_CELSIUS;
    }

    /**
     * Whether a GPU is broken: it reports an error, or it has no readings and its node reports a GPU problem. Nodes of
     * 0.01.x publish neither readings nor a reason for a broken GPU.
     */
    public static boolean isBroken(NodeState state, Gpu gpu) {
        return !gpu.condition().isWorking()
                || (state.hasGpuTrouble()
                        && !gpu.reading().hasMainMetrics()
                        && !gpu.condition().isUnknownDevice()
                        && !gpu.condition().equals(GpuCondition.MIG_DENIED));
    }

    /** Whether no GPU of a node works, so that the driver is the likely cause. */
    static boolean areAllBroken(NodeState state) {
        if (!state.hasGpuTrouble()) {
            return false;
        }
        long broken = state.gpus().stream().filter(gpu -> isBroken(state, gpu)).count();
        return broken == state.gpus().size() && broken != 1;
    }

    static @Nullable Detail lost(NodeState state, Gpu gpu) {
        return gpu.condition().state() == State.LOST && !areAllBroken(state) ? Detail.NONE : null;
    }

    static @Nullable Detail failed(NodeState state, Gpu gpu) {
        boolean isDriverReplaced = GpuSample.DRIVER_REPLACED.equals(state.gpuProblem());
        if (gpu.condition().state() == State.LOST
                || (isDriverReplaced && gpu.condition().state() != State.ERROR)
                || !isBroken(state, gpu)
                || memoryWorn(state, gpu) != null
                || areAllBroken(state)) {
            return null;
        }
        return new Detail.GpuFault(
                gpu.condition().state() == State.ERROR
                        ? Objects.requireNonNullElse(gpu.condition().reason(), "")
                        : "");
    }

    static @Nullable Detail memoryWorn(NodeState state, Gpu gpu) {
        return GpuCondition.REMAPPING_FAILED.equals(gpu.condition().reason()) ? Detail.NONE : null;
    }

    static @Nullable Detail memoryPending(NodeState state, Gpu gpu) {
        return GpuCondition.REMAPPING_PENDING.equals(gpu.condition().reason()) ? Detail.NONE : null;
    }

    /** The driver's advice, by its number. For a GPU that does not work, it is the next step of that problem. */
    static GpuCheck advice(Detail.Recovery.Action action, Integer... numbers) {
        return (state, gpu) -> {
            Integer advice = gpu.reading().value(GpuMetric.RECOVERY_ACTION);
            return advice != null && List.of(numbers).contains(advice) && !isBroken(state, gpu)
                    ? new Detail.Recovery(action)
                    : null;
        };
    }

    /** What the driver advises for a GPU that fails. */
    static Optional<NextStep> advisedStep(NodeState state, @Nullable Integer index) {
        return state.gpus().stream()
                .filter(gpu -> index != null && gpu.index() == index)
                .findFirst()
                .map(gpu -> gpu.reading().value(GpuMetric.RECOVERY_ACTION))
                .flatMap(advice -> switch (advice) {
                    case 1, 4 -> Optional.of(ProblemKind.RESET_ADVISED.step());
                    case 2 -> Optional.of(ProblemKind.RESTART_ADVISED.step());
                    default -> Optional.empty();
                });
    }

    static @Nullable Detail stuck(NodeState state, Gpu gpu) {
        // The utilization arrives with every heartbeat, so it ends the problem before an outdated count of minutes
        // does.
        return gpu.reading().value(GpuMetric.STUCK_SECONDS) != null && StuckLoad.isFull(gpu.reading())
                ? Detail.NONE
                : null;
    }

    static GpuCheck obstacle(CudaObstacle obstacle) {
        return (state, gpu) ->
                CudaObstacle.of(gpu).filter(obstacle::equals).isPresent() && !isBroken(state, gpu) ? Detail.NONE : null;
    }

    static @Nullable Detail pcieNarrow(NodeState state, Gpu gpu) {
        int lanes = gpu.inventory().pcie().now().lanes();
        return lanes == 0 ? null : narrow(lanes, gpu.reading().value(GpuMetric.EXPECTED_LANES));
    }

    static @Nullable Detail nvLinksDown(NodeState state, Gpu gpu) {
        Integer expected = gpu.reading().value(GpuMetric.EXPECTED_NVLINKS);
        return expected == null || gpu.inventory().nvLinks() == null
                ? null
                : narrow(gpu.inventory().activeNvLinks(), expected);
    }

    private static @Nullable Detail narrow(int count, @Nullable Integer expected) {
        return expected != null && count < expected ? new Detail.NarrowLink(count, expected) : null;
    }

    static @Nullable Detail migDenied(NodeState state, Gpu gpu) {
        return gpu.condition().equals(GpuCondition.MIG_DENIED) ? Detail.NONE : null;
    }

    static @Nullable Detail hasHiddenPrograms(NodeState state, Gpu gpu) {
        Integer count = gpu.reading().value(GpuMetric.UNLISTED_PROCESSES);
        return count == null ? null : new Detail.UnlistedProcesses(count);
    }

    /** A program holds memory and does not compute. A model server needs its memory until the next request. */
    static @Nullable Detail held(NodeState state, Gpu gpu) {
        if (!FreeGpu.isIdle(gpu)) {
            return null;
        }
        GpuReading reading = gpu.reading();
        Long used = FreeGpu.memoryBeyondDesktop(reading);
        Integer total = reading.memoryTotalMiB();
        boolean isHeld = used != null
                && total != null
                && used * PERCENT > (long) total * HELD_MEMORY_PERCENT
                && ServedModel.on(state, gpu.index()).noneMatch(ServedModel::isUsedToday);
        return isHeld ? Detail.NONE : null;
    }

    static @Nullable Detail throttledByHeat(NodeState state, Gpu gpu) {
        if (isBroken(state, gpu) || !isAny(gpu.reading(), HEAT) || isFalseHeatFlag(gpu.reading())) {
            return null;
        }
        return new Detail.Temperature(gpu.reading().temperatureCelsius(), true);
    }

    /**
     * Laptop GPUs set the software flag while they are idle and cool. Under load it counts at any core temperature, because hot memory sets
     * it too.
     */
    private static boolean isFalseHeatFlag(GpuReading reading) {
        Integer celsius = reading.temperatureCelsius();
        Integer utilization = reading.utilizationPercent();
        return !isAny(reading, Set.of(ThrottleReason.HARDWARE_THERMAL))
                && utilization != null
                && utilization < FreeGpu.BUSY_PERCENT
                && celsius != null
                && celsius < hotCelsius(reading) - COOL_MARGIN_CELSIUS;
    }

    static @Nullable Detail hot(NodeState state, Gpu gpu) {
        Integer celsius = gpu.reading().temperatureCelsius();
        return celsius != null
                        && celsius >= hotCelsius(gpu.reading())
                        && !isAny(gpu.reading(), HEAT)
                        && !isBroken(state, gpu)
                ? new Detail.Temperature(celsius, false)
                : null;
    }

    static @Nullable Detail throttled(NodeState state, Gpu gpu) {
        boolean isOther = isBroken(state, gpu)
                || !isAny(gpu.reading(), HELD_BACK)
                || throttledByHeat(state, gpu) != null
                || hot(state, gpu) != null;
        return isOther ? null : new Detail.Throttling(reasons(gpu.reading()));
    }

    private static List<ThrottleReason> reasons(GpuReading reading) {
        return Objects.requireNonNull(reading.throttleReasons()).stream()
                .filter(HELD_BACK::contains)
                .sorted()
                .toList();
    }

    private static boolean isAny(GpuReading reading, Set<ThrottleReason> reasons) {
        Set<ThrottleReason> present = reading.throttleReasons();
        return present != null && !Collections.disjoint(present, reasons);
    }
}
