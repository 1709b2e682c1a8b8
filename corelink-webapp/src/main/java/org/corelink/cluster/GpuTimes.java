package org.corelink.cluster;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.corelink.node.JobTitle;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.reservation.Plan;
import org.corelink.node.reservation.PlanReading;
import org.corelink.node.reservation.Reservation;
import org.corelink.shared.text.TypedDuration;
import org.jspecify.annotations.Nullable;

/**
 * Since when and until when a GPU is taken. It only has times that are known, so nothing here predicts when the GPU will be free: a job
 * can end before its limit, and a queued job can follow it.
 *
 * @param runtime of the oldest job
 * @param idle for how long it has been allocated but idle
 * @param timeLeft until the last time limit; null unless every job on the GPU has one
 */
public record GpuTimes(
        @Nullable Duration runtime,
        @Nullable Duration idle,
        @Nullable Duration timeLeft) {
    private static final GpuTimes NONE = new GpuTimes(null, null, null);

    public static GpuTimes of(Row row) {
        Gpu gpu = row.gpu();
        if (gpu == null || !row.isCurrent()) {
            return NONE;
        }
        List<JobTitle> jobs = row.node().state().jobsOn(gpu.index()).toList();
        // The start of a process is only known to the minute, and a job can have started long before it.
        Stream<Duration> runtimes = jobs.isEmpty()
                ? Stream.ofNullable(row.runningSeconds()).map(Duration::ofSeconds)
                : jobs.stream().map(JobTitle::runtime);
        Integer idleSeconds = row.reading().value(GpuMetric.IDLE_SECONDS);
        boolean hasLimits = jobs.stream().allMatch(job -> job.timeLeft() != null);
        return new GpuTimes(
                longest(runtimes),
                idleSeconds != null && row.isIdle() ? Duration.ofSeconds(idleSeconds) : null,
                hasLimits ? longest(jobs.stream().map(job -> Objects.requireNonNull(job.timeLeft()))) : null);
    }

    private static @Nullable Duration longest(Stream<Duration> times) {
        return times.max(Comparator.naturalOrder()).orElse(null);
    }

    /** {@code "12m"}, {@code "idle for 5m"}, {@code "48m left"}: those that are known, for a terminal's narrow column. */
    public List<String> describe(Function<Duration, String> format) {
        return describe(format, time -> time, time -> time + " left");
    }

    private List<String> describe(
            Function<Duration, String> format, UnaryOperator<String> asRuntime, UnaryOperator<String> asLimit) {
        List<String> parts = new ArrayList<>();
        if (runtime != null) {
            parts.add(asRuntime.apply(format.apply(runtime)));
        }
        if (idle != null) {
            parts.add("idle for " + format.apply(idle));
        }
        if (timeLeft != null) {
            parts.add(asLimit.apply(format.apply(timeLeft)));
        }
        return parts;
    }

    /** The times of a row with those of its current and next reservation, for pages. */
    static Cell cell(Row row) {
        if (row.gpu() == null || !row.isCurrent()) {
            return Cell.of("");
        }
        GpuTimes times = of(row);
        List<String> parts =
                times.describe(GpuTimes::format, time -> "running for " + time, time -> "limit in " + time);
        row.reservations().stream()
                .filter(each -> each.end() != null && (!each.job() || times.timeLeft == null))
                .map(GpuTimes::describeEnd)
                .distinct()
                .forEach(parts::add);
        Optional<Plan> next = nextPlan(row);
        next.ifPresent(plan ->
                parts.add("reserved for " + plan.user() + " from " + Quantity.time(plan.start()) + plan.firmSuffix()));
        if (row.isFree() && NodeCells.hasQueue(row.node())) {
            parts.add("a queued job may take it");
        }
        return Cell.of(String.join(", ", parts))
                .withHint(next.map(GpuTimes::describePlan).orElse(""));
    }

    private static String describeEnd(Reservation reservation) {
        return (reservation.job() ? "allocated until " : "reserved until ")
                + Quantity.time(Objects.requireNonNull(reservation.end()));
    }

    /** The first reservation of the GPU that has yet to start. */
    public static Optional<Plan> nextPlan(Row row) {
        Gpu gpu = row.gpu();
        if (gpu == null) {
            return Optional.empty();
        }
        return PlanReading.of(row.node().state()).plans().stream()
                .filter(plan -> plan.gpus().contains(gpu.index()))
                .min(Comparator.comparing(Plan::start));
    }

    private static String describePlan(Plan plan) {
        return "Reserved for " + plan.user() + " from " + Quantity.time(plan.start()) + " until "
                + Quantity.time(plan.end()) + plan.firmSuffix();
    }

    private static String format(Duration time) {
        Duration rounded = time.truncatedTo(time.toDays() > 0 ? ChronoUnit.HOURS : ChronoUnit.MINUTES);
        return rounded.isZero() ? "< 1 min" : TypedDuration.text(rounded);
    }
}
