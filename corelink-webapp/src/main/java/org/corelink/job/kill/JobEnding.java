package org.corelink.job.kill;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.corelink.job.RunPeriod;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.RunningProcess;
import org.corelink.shared.Impure;

/**
 * Follows a killed job until its last process has exited, and sends the signals that {@link EndingRule} decides on. When a user's own command
 * sends the signals, {@code lib/job-signal} does the same.
 */
@Impure
final class JobEnding {
    private static final Duration TURN = Duration.ofMillis(500);
    private static final Duration POLL = Duration.ofMillis(100);

    @FunctionalInterface
    interface Sender {
        void send(List<RunningProcess> processes) throws InterruptedException;
    }

    private final KillPlan plan;
    private final SignalOrder order;
    private final EndingRule rule;
    private final long deadline = System.nanoTime() + RunPeriod.GRACE.toNanos();

    /** Call it just before the first processes get their signal. */
    JobEnding(KillPlan plan, SignalOrder order) {
        this.plan = plan;
        this.order = order;
        rule = new EndingRule(LinuxProcess.PROC, order, plan.trainingScripts());
    }

    /**
     * Returns when the job is over. Call it once the first processes have their signal.
     *
     * @param onGpus the IDs of the processes that the driver lists
     */
    void follow(Supplier<Set<Long>> onGpus, Sender sender) throws InterruptedException {
        List<RunningProcess> members = plan.rescan(plan.processes());
        while (!members.isEmpty()) {
            boolean hasTime = System.nanoTime() - deadline < 0;
            sender.send(rule.due(members, onGpus.get(), hasTime));
            awaitTurn(hasTime);
            members = plan.rescan(members);
        }
    }

    private void awaitTurn(boolean hasTime) throws InterruptedException {
        if (!rule.isSaving()) {
            Thread.sleep(hasTime ? TURN : TURN.multipliedBy(4));
        }
        for (long left = TURN.dividedBy(POLL); rule.isSaving() && left > 0 && hasTraining(); left--) {
            Thread.sleep(POLL);
        }
    }

    private boolean hasTraining() {
        return order.trainings().stream().anyMatch(RunningProcess::isThere);
    }
}
