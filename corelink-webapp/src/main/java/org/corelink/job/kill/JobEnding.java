package org.corelink.job.kill;

import static org.corelink.job.kill.SignalOrder.source;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.ProcStat;
import org.corelink.node.linux.RunningProcess;
import org.corelink.shared.Impure;

/**
 * Follows a killed job until its last process has exited, and sees that each of its programs gets SIGTERM once. When a user's own command
 * sends the signals, {@code lib/job-signal} does the same.
 *
 * <ol>
 *   <li>While a training saves, the {@linkplain SignalOrder#later later processes} and whatever the training starts are held back. That ends
 *       when all trainings have exited, when they only wait for idle children, or after {@link #GRACE}.
 *   <li>A {@linkplain HeldPrograms#COPIERS copier} is held back for {@link #GRACE}.
 *   <li>A launcher then gets the signal immediately, before it can start anything.
 *   <li>Any other program gets it after a second, also one that has started after the kill. So {@code tee} can write the last lines, and a
 *       handler can run short commands.
 * </ol>
 */
@Impure
final class JobEnding {
    static final Duration GRACE = Duration.ofMinutes(2);

    private static final Duration TURN = Duration.ofMillis(500);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final int DELAY_TURNS = 2;
    private static final int STUCK_TURNS = 6;
    private static final Pattern WAITS_FOR_CHILD = Pattern.compile("do_wait|pipe_read");

    /** A process after its latest {@code exec}. */
    private record Program(RunningProcess process, OptionalLong stackAddress) {}

    @FunctionalInterface
    interface Sender {
        void send(List<RunningProcess> processes) throws InterruptedException;
    }

    private final KillPlan plan;
    private final SignalOrder order;
    private final long deadline = System.nanoTime() + GRACE.toNanos();
    private final Set<Program> signaled = new HashSet<>();
    private final Map<Program, Integer> dueTurns = new HashMap<>();
    private boolean isSaving = true;
    private long helperTicks;
    private int idleTurns;

    JobEnding(KillPlan plan, SignalOrder order) {
        this.plan = plan;
        this.order = order;
        order.first().forEach(process -> signaled.add(programOf(process)));
    }

    /** Returns when the job is over. Call it once the first processes have their signal. */
    void follow(Sender sender) throws InterruptedException {
        List<RunningProcess> members = plan.rescan(plan.processes());
        while (!members.isEmpty()) {
            boolean hasTime = System.nanoTime() - deadline < 0;
            isSaving = isSaving && hasTime && hasTraining() && !isStuck(members);
            sender.send(due(members, hasTime));
            awaitTurn(hasTime);
            members = plan.rescan(members);
        }
    }

    private void awaitTurn(boolean hasTime) throws InterruptedException {
        if (!isSaving) {
            Thread.sleep(hasTime ? TURN : TURN.multipliedBy(4));
        }
        for (long left = TURN.dividedBy(POLL); isSaving && left > 0 && hasTraining(); left--) {
            Thread.sleep(POLL);
        }
    }

    private List<RunningProcess> due(List<RunningProcess> members, boolean hasTime) {
        List<RunningProcess> due = new ArrayList<>();
        for (RunningProcess process : members) {
            Program program = programOf(process);
            // It may have inherited that, and install its handler later.
            boolean ignoresSignal = source(process).status().ignores(SignalOrder.SIGTERM);
            if (signaled.contains(program) || ignoresSignal || (hasTime && isHeld(process))) {
                continue;
            }
            boolean isLauncher = order.later().contains(process)
                    && !source(process).children().isEmpty();
            if (isLauncher || dueTurns.merge(program, 1, Integer::sum) > DELAY_TURNS) {
                signaled.add(program);
                due.add(process);
            }
        }
        return due;
    }

    private boolean isHeld(RunningProcess process) {
        if (isSaving && (order.later().contains(process) || isPartOfTraining(process))) {
            return true;
        }
        return source(process).withAncestors().map(SignalOrder::program).anyMatch(HeldPrograms.COPIERS::contains);
    }

    private boolean hasTraining() {
        return order.trainings().stream().anyMatch(RunningProcess::isThere);
    }

    private boolean isPartOfTraining(RunningProcess process) {
        return source(process)
                .withAncestors()
                .flatMap(ancestor -> ancestor.identity().stream())
                .anyMatch(order.trainings()::contains);
    }

    /** Whether the trainings have waited for three seconds for children that do nothing and haven't got the signal. */
    private boolean isStuck(List<RunningProcess> members) {
        List<RunningProcess> parts =
                members.stream().filter(this::isPartOfTraining).toList();
        long ticks = parts.stream()
                .flatMap(process -> source(process).stat().stream())
                .mapToLong(ProcStat::ticks)
                .sum();
        idleTurns = ticks == helperTicks && parts.stream().allMatch(this::isWaiting) ? idleTurns + 1 : 0;
        helperTicks = ticks;
        return idleTurns >= STUCK_TURNS;
    }

    private boolean isWaiting(RunningProcess process) {
        LinuxProcess source = source(process);
        if (order.trainings().contains(process)) {
            return WAITS_FOR_CHILD.matcher(source.waitChannel()).find();
        }
        return order.later().contains(process)
                && source.stat().filter(ProcStat::isBlocked).isEmpty();
    }

    private static Program programOf(RunningProcess process) {
        return new Program(
                process, source(process).stat().map(ProcStat::stackAddress).orElse(OptionalLong.empty()));
    }
}
