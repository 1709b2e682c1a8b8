package org.corelink.job;

import java.util.List;
import java.util.Objects;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What a job has used while it had GPU processes. Null is unknown, as for a job that exited between two samples.
 *
 * @param seconds for how long it was measured
 * @param utilizationPercent the mean of its GPUs
 * @param energyWattHours of its GPUs. Jobs that share a GPU get equal parts
 * @param throttledSeconds in which heat or a hardware slowdown lowered the clocks of at least one of its GPUs
 */
public record JobSummary(
        long seconds,
        @Nullable Double utilizationPercent,
        @Nullable Long peakGpuMemoryMiB,
        @Nullable Long peakRamMiB,
        @Nullable Double energyWattHours,
        @Nullable Long throttledSeconds) {
    public static final JobSummary UNKNOWN = new JobSummary(0, null, null, null, null, null);

    /** The summary after more time, in which the job used this. */
    public JobSummary then(JobSummary next) {
        return new JobSummary(
                seconds + next.seconds,
                mean(next),
                merge(peakGpuMemoryMiB, next.peakGpuMemoryMiB, Math::max),
                merge(peakRamMiB, next.peakRamMiB, Math::max),
                merge(energyWattHours, next.energyWattHours, Double::sum),
                merge(throttledSeconds, next.throttledSeconds, Long::sum));
    }

    /** The total of a job's nodes. It is unknown if one node's part is. */
    public static JobSummary total(List<JobSummary> nodes) {
        Double utilization = total(nodes, JobSummary::utilizationPercent, Double::sum);
        return nodes.size() == 1
                ? nodes.getFirst()
                : new JobSummary(
                        nodes.stream().mapToLong(JobSummary::seconds).max().orElse(0),
                        utilization == null ? null : (Double) (utilization / nodes.size()),
                        total(nodes, JobSummary::peakGpuMemoryMiB, Long::sum),
                        total(nodes, JobSummary::peakRamMiB, Long::sum),
                        total(nodes, JobSummary::energyWattHours, Double::sum),
                        total(nodes, JobSummary::throttledSeconds, Math::max));
    }

    private static <T> @Nullable T total(
            List<JobSummary> nodes, Function<JobSummary, @Nullable T> value, BinaryOperator<T> combine) {
        return nodes.stream().map(value).anyMatch(Objects::isNull)
                ? null
                : nodes.stream().map(value).reduce(combine).orElse(null);
    }

    private @Nullable Double mean(JobSummary next) {
        return merge(
                utilizationPercent,
                next.utilizationPercent,
                (first, second) -> (first * seconds + second * next.seconds) / Math.max(1, seconds + next.seconds));
    }

    private static <T> @Nullable T merge(@Nullable T first, @Nullable T second, BinaryOperator<T> combine) {
        return first == null ? second : second == null ? first : combine.apply(first, second);
    }
}
