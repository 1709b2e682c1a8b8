package org.corelink.job.run;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.corelink.job.RunPeriod;
import org.corelink.job.WaitReason;
import org.corelink.node.reservation.Plan;
import org.corelink.node.reservation.Reservation;
import org.corelink.ui.terminal.TerminalTime;
import org.jspecify.annotations.Nullable;

/**
 * Tells a job's owner about the future reservations of other users on this node. A text is empty if there is nothing to tell.
 *
 * @param showsNames whether the reader may see other users
 */
record ReservationNotes(List<Plan> plans, TerminalTime time, boolean showsNames) {
    /** For a job that has started on these GPUs, or that can get one of them. It never waits for the reservation. */
    String warning(String user, @Nullable Duration limit, List<Integer> gpus) {
        List<Plan> ordinary = plans.stream().filter(plan -> !plan.isFirm()).toList();
        return RunPeriod.of(user, time.now(), limit)
                .firstConflict(ordinary, gpus)
                .map(plan -> "Warning: This job may run into a reservation. " + describe(plan)
                        + RunPeriod.fittingLimit(time.now(), plan.start())
                                .map(fitting -> " A job with --time " + fitting + " would end before that.")
                                .orElse(""))
                .orElse("");
    }

    /** For a job that is refused instead of queued. */
    String refusal(String user, @Nullable Duration limit, List<Integer> gpus) {
        return RunPeriod.of(user, time.now(), limit)
                .firstConflict(Plan.firm(plans), gpus)
                .map(plan -> describe(plan) + " This job would run into that firm reservation."
                        + WaitReason.of(plan).describeFit(time.now()))
                .orElse("");
    }

    /** {@code edit} is the command that changes the job, or all that wait with it. */
    String waiting(@Nullable WaitReason reason, @Nullable Duration limit, String edit) {
        return Optional.ofNullable(reason)
                .filter(WaitReason::isFirmReservation)
                .map(firm -> firm.withUser(name(firm.user())).describe() + " " + firm.describePeriod(time::format)
                        + (limit == null ? " A job without --time counts as 12 hours." : "")
                        + firm.advice(edit, time.now()))
                .orElse("");
    }

    private String describe(Plan plan) {
        return Reservation.names(plan.gpus()) + (plan.gpus().size() == 1 ? " is" : " are") + " reserved for "
                + name(plan.user()) + " from " + time.format(plan.start()) + " until " + time.format(plan.end()) + ".";
    }

    private String name(String user) {
        return showsNames ? user : "another user";
    }
}
