package org.corelink.cluster.health;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.corelink.cluster.health.Condition.Finding;
import org.corelink.gossip.MemberState;
import org.corelink.node.Detail;
import org.corelink.node.NodeMetric;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.usage.ServedModel;
import org.jspecify.annotations.Nullable;

/** The conditions of nodes in the table of problems. Each gives the details of the problem, or null. */
public final class NodeConditions {

    private static final int LEAST_FREE_PERCENT = 5;
    private static final int PERCENT = 100;

    /** More than this, and log files of two nodes no longer show the order of events. */
    private static final double CLOCK_SECONDS = 1;

    /** The published end of a certificate is near when less than this is left. */
    public static final Duration CERTIFICATE_NEAR = Duration.ofDays(14);

    /** A finer offset would change the problem with every heartbeat. */
    private static final double TENTHS = 10;

    private NodeConditions() {}

    static @Nullable Detail down(Observation node) {
        return node.membership() == MemberState.DOWN ? Detail.NONE : null;
    }

    static @Nullable Detail stale(Observation node) {
        return node.membership() == MemberState.STALE ? Detail.NONE : null;
    }

    static @Nullable Detail suspect(Observation node) {
        return node.membership() == MemberState.SUSPECT ? Detail.NONE : null;
    }

    /** No GPU works, and nobody has replaced the driver. */
    static @Nullable Detail driverFails(Observation node) {
        return GpuConditions.areAllBroken(node.state()) && driverReplaced(node) == null
                ? new Detail.DriverFault(message(node.state()))
                : null;
    }

    static @Nullable Detail driverReplaced(Observation node) {
        return GpuSample.DRIVER_REPLACED.equals(node.state().gpuProblem()) ? Detail.NONE : null;
    }

    /** GPUs that the node had before and does not list any more, or that it reports as missing itself. */
    static List<Finding> missingGpus(Observation node) {
        NodeState state = node.state();
        if (!node.isReadable() || GpuConditions.areAllBroken(state) || driverReplaced(node) != null) {
            return List.of();
        }
        Set<Integer> missing = new TreeSet<>(node.memory().gpus());
        state.gpus().forEach(gpu -> missing.remove(gpu.index()));
        if (!missing.isEmpty()) {
            return missing.stream()
                    .map(gpu -> new Finding(gpu, new Detail.GpuMissing("")))
                    .toList();
        }
        boolean isReported =
                state.hasGpuTrouble() && state.gpus().stream().noneMatch(gpu -> GpuConditions.isBroken(state, gpu));
        return isReported ? List.of(new Finding(null, new Detail.GpuMissing(message(state)))) : List.of();
    }

    private static String message(NodeState state) {
        return Objects.requireNonNullElse(state.gpuProblem(), "");
    }

    static @Nullable Detail identityCopied(Observation node) {
        return node.state().host().gossip().idCopied() ? Detail.NONE : null;
    }

    static @Nullable Detail nameTaken(Observation node) {
        return node.nameTaken() && !node.state().host().gossip().idCopied() ? Detail.NONE : null;
    }

    static @Nullable Detail diskFull(Observation node) {
        Detail found = MachineConditions.diskFull(node);
        if (found != null) {
            return found;
        }
        Double total = node.state().value(NodeMetric.DISK_TOTAL);
        Double free = node.state().value(NodeMetric.DISK_FREE);
        return total != null && free != null && free * PERCENT < total * LEAST_FREE_PERCENT
                ? new Detail.DiskSpace("", (int) (free * PERCENT / total))
                : null;
    }

    /** The model with the largest part on the CPU. */
    static @Nullable Detail modelOnCpu(Observation node) {
        return ServedModel.of(node.state()).stream()
                .filter(model -> Objects.requireNonNullElse(model.placement().cpuPercent(), 0) > 0)
                .max(Comparator.comparing(model -> model.placement().cpuPercent()))
                .map(model -> new Detail.CpuOffload(
                        model.name(), Objects.requireNonNull(model.placement().cpuPercent())))
                .orElse(null);
    }

    static @Nullable Detail certificateExpires(Observation node) {
        Instant end = node.state().host().alerts().certificateEnd();
        if (end == null
                || node.now() == null
                || node.now().plus(CERTIFICATE_NEAR).isBefore(end)) {
            return null;
        }
        return new Detail.Certificate(
                end.isBefore(node.now())
                        ? -1
                        : Duration.between(node.now(), end).toDays());
    }

    static @Nullable Detail clockOff(Observation node) {
        Double drift = node.state().value(NodeMetric.DRIFT);
        return drift != null && Math.abs(drift) > CLOCK_SECONDS
                ? new Detail.ClockOffset(Math.signum(drift) * Math.round(Math.abs(drift) * TENTHS) / TENTHS)
                : null;
    }
}
