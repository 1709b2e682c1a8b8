package org.corelink.job.command;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.corelink.job.JobRecord;
import org.corelink.job.RunPeriod;
import org.corelink.node.NodeState;
import org.corelink.node.reservation.Plan;
import org.corelink.node.reservation.PlanReading;
import org.corelink.ui.terminal.CommandException;
import org.jspecify.annotations.Nullable;

/**
 * Compares the new time limit of a running job with other users' reservations of its GPUs. A limit can't be raised into a firm one. Any other
 * overlap gets a warning, so a job can always be shortened.
 *
 * @param limit null for none
 */
record LimitCheck(String id, JobRecord job, @Nullable Duration limit, Instant now) {
    /** Returns the warning, if there is one. */
    Optional<String> against(NodeState node) throws CommandException {
        String user = job.labels().user();
        Duration timeLeft =
                limit == null ? null : Duration.between(now, job.begin().plus(limit));
        RunPeriod period = RunPeriod.of(user, now, timeLeft);
        List<Plan> plans = PlanReading.of(node).plans();
        Optional<Plan> firm = period.firstConflict(Plan.firm(plans), job.givenGpus());
        if (firm.isPresent() && isRaised()) {
            throw new CommandException(
                    CommandException.FAILED,
                    id + " would run into another user's firm reservation, so its limit wasn't changed."
                            + advice(firm.get()));
        }
        boolean isReservedNow = node.host().reservations().reservations().stream()
                .anyMatch(each -> !each.job() && !each.user().equals(user) && each.hasAny(job.givenGpus()));
        if (isReservedNow || period.firstConflict(plans, job.givenGpus()).isPresent()) {
            return Optional.of("Warning: " + id
                    + " may run during another user's reservation of its GPUs. To see it: corelink jobs reserved");
        }
        return Optional.empty();
    }

    private boolean isRaised() {
        Duration old = job.labels().options().timeLimit();
        return old != null && (limit == null || limit.compareTo(old) > 0);
    }

    private String advice(Plan firm) {
        return RunPeriod.longestLimit(job.begin(), firm.start())
                .filter(longest -> longest.compareTo(job.labels().options().timeLimit()) > 0)
                .map(longest -> " For the longest limit that fits: corelink edit " + id + " --time "
                        + RunPeriod.option(longest))
                .orElse(" To see whose it is: corelink jobs reserved");
    }
}
