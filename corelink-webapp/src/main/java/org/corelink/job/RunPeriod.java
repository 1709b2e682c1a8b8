package org.corelink.job;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.corelink.node.reservation.Plan;
import org.jspecify.annotations.Nullable;

/**
 * The time in which a job may use its GPUs: its limit and the two minutes to save its work, or twelve hours without a limit. The job runs into
 * another user's future reservation if that overlaps this period. The queue, the choice of a node and all warnings use this one rule.
 */
public record RunPeriod(String user, Instant start, Instant end) {
    /** How long a job has after its SIGTERM, as {@code GRACE_SECONDS} in {@code lib/job-limit}. */
    public static final Duration GRACE = Duration.ofMinutes(2);

    private static final Duration WITHOUT_LIMIT = Duration.ofHours(12);

    /** An advised limit still fits if the job starts this much later. */
    private static final Duration ADVICE_MARGIN = Duration.ofMinutes(5);

    /** {@code limit} is how much longer the job may run, or null without a limit. */
    public static RunPeriod of(String user, Instant start, @Nullable Duration limit) {
        return new RunPeriod(user, start, limit == null ? start.plus(WITHOUT_LIMIT) : latestEnd(start, limit));
    }

    public static Instant latestEnd(Instant start, Duration limit) {
        return start.plus(limit).plus(GRACE);
    }

    public boolean runsInto(Plan plan) {
        return plan.start().isBefore(end)
                && plan.end().isAfter(start)
                && !plan.user().equals(user);
    }

    /** The earliest of the reservations that the job runs into on these GPUs. */
    public Optional<Plan> firstConflict(List<Plan> plans, List<Integer> gpus) {
        return plans.stream()
                .filter(plan -> runsInto(plan) && plan.gpus().stream().anyMatch(gpus::contains))
                .min(Comparator.comparing(Plan::start));
    }

    /** The earliest firm reservation that keeps the job off this GPU. */
    public Optional<Plan> blocker(List<Plan> plans, int gpu) {
        return plans.isEmpty() ? Optional.empty() : firstConflict(Plan.firm(plans), List.of(gpu));
    }

    /** A value for {@code --time} with which a job that starts soon ends before the deadline; empty if too little time is left. */
    public static Optional<String> fittingLimit(Instant now, Instant deadline) {
        return longestLimit(now.plus(ADVICE_MARGIN), deadline).map(limit -> {
            // Lists repeat the advice, and shouldn't change every minute for hours.
            int step = limit.toHours() == 0 ? 1 : 10;
            return option(limit.minusMinutes(limit.toMinutes() % step));
        });
    }

    /** The longest limit, in whole minutes, with which a job with this start ends before the deadline; empty if none does. */
    public static Optional<Duration> longestLimit(Instant start, Instant deadline) {
        long minutes = Duration.between(start, deadline).minus(GRACE).toMinutes();
        return minutes > 0 ? Optional.of(Duration.ofMinutes(minutes)) : Optional.empty();
    }

    /** Whole minutes as one word for {@code --time}, such as {@code 1h30m}. */
    public static String option(Duration limit) {
        String hours = limit.toHours() == 0 ? "" : limit.toHours() + "h";
        return limit.toMinutesPart() == 0 ? hours : hours + limit.toMinutesPart() + "m";
    }
}
