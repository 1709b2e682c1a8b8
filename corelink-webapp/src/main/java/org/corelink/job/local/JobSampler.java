package org.corelink.job.local;

import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import org.corelink.job.JobRecord;
import org.corelink.job.JobSummary;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.ThrottleReason;
import org.corelink.node.usage.JobLoad;
import org.jspecify.annotations.Nullable;

/** Measures a job from its node's latest sample. */
public final class JobSampler {
    private static final double SECONDS_PER_HOUR = 3_600;

    /** The power limit is no such reason, because most GPUs run at it under full load. */
    private static final Set<ThrottleReason> SLOWDOWNS = Set.of(
            ThrottleReason.HARDWARE_SLOWDOWN,
            ThrottleReason.SOFTWARE_THERMAL,
            ThrottleReason.HARDWARE_THERMAL,
            ThrottleReason.POWER_BRAKE);

    private JobSampler() {}

    /**
     * What the job has used in this many seconds, if the sample holds for all of them.
     *
     * @param jobsOnGpu how many jobs have processes on the GPU with an index
     */
    public static JobSummary measure(NodeState node, JobRecord job, IntUnaryOperator jobsOnGpu, long seconds) {
        Set<Long> pids = job.gpus().stream().flatMap(gpu -> gpu.pids().stream()).collect(Collectors.toSet());
        if (pids.isEmpty() || seconds <= 0) {
            return JobSummary.UNKNOWN;
        }
        List<Gpu> gpus = node.gpus().stream()
                .filter(gpu -> job.gpus().stream().anyMatch(use -> use.index() == gpu.index() && use.left() == null))
                .toList();
        Double utilization = sum(gpus, gpu -> gpu.reading().utilizationPercent());
        Double wattHours = sum(gpus, gpu -> {
            Integer watts = gpu.reading().powerWatts();
            return watts == null
                    ? null
                    : watts * seconds / SECONDS_PER_HOUR / Math.max(1, jobsOnGpu.applyAsInt(gpu.index()));
        });
        Double gpuMemory = sum(
                gpus.stream()
                        .flatMap(gpu -> gpu.reading().jobs())
                        .filter(process -> pids.contains(process.pid()))
                        .toList(),
                GpuProcess::memoryMiB);
        Double ram = sum(
                JobLoad.of(node).stream()
                        .filter(load -> pids.contains(load.worker()))
                        .toList(),
                JobLoad::memoryMiB);
        Double throttled = sum(gpus, gpu -> {
            Set<ThrottleReason> reasons = gpu.reading().throttleReasons();
            return reasons == null ? null : (Integer) (Collections.disjoint(reasons, SLOWDOWNS) ? 0 : 1);
        });
        return new JobSummary(
                seconds,
                utilization == null ? null : (Double) (utilization / gpus.size()),
                whole(gpuMemory),
                whole(ram),
                wattHours,
                throttled == null ? null : (Long) (throttled > 0 ? seconds : 0));
    }

    /** Null unless all values are known. */
    private static <T> @Nullable Double sum(List<T> items, Function<T, @Nullable Number> value) {
        List<Number> known = items.stream().map(value).filter(Objects::nonNull).toList();
        return known.isEmpty() || known.size() < items.size()
                ? null
                : (Double) known.stream().mapToDouble(Number::doubleValue).sum();
    }

    private static @Nullable Long whole(@Nullable Double value) {
        return value == null ? null : (Long) Math.round(value);
    }
}
