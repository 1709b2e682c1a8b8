package org.corelink.feature.drift;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterState.FoundProblem;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.health.GpuConditions;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.gossip.NodeId;
import org.corelink.node.Detail;
import org.corelink.node.gpu.Availability;
import org.corelink.node.gpu.Availability.Reason;
import org.corelink.node.gpu.FreeGpu;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink.PcieLinks;
import org.corelink.node.gpu.ThrottleReason;

/**
 * Finds GPUs whose clock or PCIe generation stays far below that of other GPUs of their type in the cluster. Idle GPUs lower both, so only
 * those under load are compared. One thread updates it once a minute, and any thread may ask.
 */
final class SlowGpus {
    /** Another node's PCIe generation can arrive two minutes after its load. */
    static final int MIN_SLOW_SAMPLES = 4;

    /** A finding outlasts a pause of its job, such as for a checkpoint. */
    static final int MAX_IDLE_SAMPLES = 3;

    private static final int LOAD_PERCENT = 80;
    private static final double SLOW_CLOCK_SHARE = 0.6;

    /** A quarter of the speed. One generation less is a common setting for risers. */
    private static final int SLOW_GENERATIONS = 2;

    private static final double AT_LIMIT_SHARE = 0.9;

    /** Stuck GPUs often report a power cap, although they draw far less. */
    private static final double FALSE_CAP_SHARE = 0.5;

    private Map<Key, Streak> streaks = Map.of();
    private volatile List<FoundProblem> problems = List.of();

    private record Key(NodeId node, int gpu, ProblemKind kind) {}

    /** A value that has been too low in so many samples under load, of which the last was {@code idleSamples} ago. */
    private record Streak(String host, int value, int expected, int slowSamples, int idleSamples) {}

    private record LoadedGpu(NodeView node, Gpu gpu) {}

    Stream<FoundProblem> problems() {
        return problems.stream();
    }

    void update(ClusterView view) {
        Map<Key, Streak> next = new HashMap<>();
        streaks.forEach((key, old) -> {
            if (old.idleSamples < MAX_IDLE_SAMPLES) {
                next.put(key, new Streak(old.host, old.value, old.expected, old.slowSamples, old.idleSamples + 1));
            }
        });
        view.nodes().stream()
                .filter(node -> node.isAlive() && !node.state().simulated())
                .flatMap(node ->
                        node.state().gpus().stream().filter(SlowGpus::isLoaded).map(gpu -> new LoadedGpu(node, gpu)))
                .collect(Collectors.groupingBy(each -> each.gpu.model()))
                .values()
                .forEach(equal -> compare(equal, next));
        streaks = next;
        problems = next.entrySet().stream()
                .filter(each -> each.getValue().slowSamples >= MIN_SLOW_SAMPLES)
                .map(each -> problem(each.getKey(), each.getValue()))
                .toList();
    }

    /** A GPU that was slower than its equals stays suspect when they finish their jobs, as they will before it does. */
    private void compare(List<LoadedGpu> equal, Map<Key, Streak> next) {
        int bestClock = equal.stream().mapToInt(each -> clock(each.gpu)).max().orElseThrow();
        int bestGeneration =
                equal.stream().mapToInt(each -> generation(each.gpu)).max().orElseThrow();
        for (LoadedGpu each : equal) {
            Gpu gpu = each.gpu;
            Key clockKey = new Key(each.node.id(), gpu.index(), ProblemKind.CLOCK_SLOW);
            int mhz = Math.max(bestClock, expectedBefore(clockKey));
            next.remove(clockKey);
            if (clock(gpu) > 0 && clock(gpu) < SLOW_CLOCK_SHARE * mhz && !hasReasonToBeSlow(gpu.reading())) {
                next.put(clockKey, extend(clockKey, each.node, clock(gpu), mhz));
            }
            Key linkKey = new Key(each.node.id(), gpu.index(), ProblemKind.PCIE_SLOW);
            PcieLinks links = gpu.inventory().pcie();
            int possible = links.bottleneck().with(links.slot()).generation();
            int expected = Math.min(possible, Math.max(bestGeneration, expectedBefore(linkKey)));
            next.remove(linkKey);
            if (generation(gpu) > 0 && generation(gpu) <= expected - SLOW_GENERATIONS) {
                next.put(linkKey, extend(linkKey, each.node, generation(gpu), expected));
            }
        }
    }

    private int expectedBefore(Key key) {
        Streak before = streaks.get(key);
        return before == null || before.slowSamples < MIN_SLOW_SAMPLES ? 0 : before.expected;
    }

    private Streak extend(Key key, NodeView node, int value, int expected) {
        Streak before = streaks.get(key);
        return new Streak(node.name(), value, expected, before == null ? 1 : before.slowSamples + 1, 0);
    }

    /** A desktop can show a high utilization at idle clocks. */
    private static boolean isLoaded(Gpu gpu) {
        Integer percent = gpu.reading().utilizationPercent();
        if (percent == null || percent < LOAD_PERCENT || !gpu.condition().isWorking()) {
            return false;
        }
        Availability use = FreeGpu.availability(gpu, Availability.FREE);
        return use.has(Reason.PROCESS) || use.has(Reason.UNLISTED_LOAD);
    }

    /** A power limit or an admin's clock setting is intended. Heat and hardware slowdowns have their own alerts. */
    private static boolean hasReasonToBeSlow(GpuReading reading) {
        Set<ThrottleReason> reasons = Objects.requireNonNullElse(reading.throttleReasons(), Set.of());
        Integer watts = reading.powerWatts();
        Integer limit = reading.powerLimitWatts();
        boolean isCapReported = reasons.contains(ThrottleReason.POWER_CAP);
        double cappedShare = isCapReported ? FALSE_CAP_SHARE : AT_LIMIT_SHARE;
        boolean isCapped = (watts == null || limit == null) ? isCapReported : watts >= cappedShare * limit;
        Integer celsius = reading.temperatureCelsius();
        return isCapped
                || (celsius != null && celsius >= GpuConditions.hotCelsius(reading))
                || reasons.stream()
                        .anyMatch(reason -> reason != ThrottleReason.POWER_CAP && reason != ThrottleReason.IDLE);
    }

    private static int clock(Gpu gpu) {
        return Objects.requireNonNullElse(gpu.reading().smClockMhz(), 0);
    }

    private static int generation(Gpu gpu) {
        return gpu.inventory().pcie().now().generation();
    }

    private static FoundProblem problem(Key key, Streak streak) {
        Detail detail = key.kind == ProblemKind.CLOCK_SLOW
                ? new Detail.SlowClock(streak.value, streak.expected)
                : new Detail.SlowPcie(streak.value, streak.expected);
        return new FoundProblem(key.node, new Problem(key.kind, key.gpu, null, detail, streak.host));
    }
}
