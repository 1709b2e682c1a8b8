package org.corelink.job.kill;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.node.gpu.source.GpuOpeners;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.ProcStat;
import org.corelink.node.linux.RunningProcess;
import org.corelink.shared.Impure;

/**
 * Decides, turn by turn, which of a killed job's remaining programs get SIGTERM. A script that handles the signal decides what comes next,
 * and is only kept from training again. {@code lib/job-ending} has the same rule, and {@code EndingRuleTest} runs one table through both.
 *
 * <p>A <em>helper</em> is a process that the job had before the signal, or that a helper has started since.
 *
 * <ol>
 *   <li>While a training saves, all helpers and whatever the training starts are held back. That ends when all trainings have exited, when
 *       they only wait for idle children, or after the grace period.
 *   <li>Any other new program is left alone, unless it uses a GPU or is a killed training's script again. It then has a second.
 *   <li>A helper gets the signal once nothing {@linkplain #isNeeded needs} it: a launcher immediately, before it can start anything, and any
 *       other after a second.
 *   <li>No program gets it twice, or while it ignores it.
 * </ol>
 */
@Impure
final class EndingRule {
    private static final int DELAY_TURNS = 2;
    private static final int STUCK_TURNS = 6;

    /** A copy still has to empty its buffers after its last read. */
    private static final int COPY_TURNS = 10;

    /** More than a monitor or a logger writes in one turn. */
    private static final int COPY_BYTES = 65_536;

    private static final Pattern WAITS_FOR_CHILD = Pattern.compile("do_wait|pipe_read");

    private enum Role {
        SIGNALED,
        HELD,
        LEFT_ALONE,
        NEW_TRAINING,
        HELPER
    }

    /** A process after its latest {@code exec}. */
    private record Program(RunningProcess process, OptionalLong stackAddress) {}

    /**
     * What one turn has found.
     *
     * @param guarded the IDs of processes whose signal would reach a program below them that may be saving
     * @param delayed those above a shell with a trap, which may be about to start one
     */
    private record Turn(Set<Long> onGpus, boolean hasTime, boolean isBusy, Set<Long> guarded, Set<Long> delayed) {}

    private final Path proc;
    private final SignalOrder order;
    private final Set<String> scripts;
    private final Set<Long> helpers = new HashSet<>();
    private final Set<Program> signaled = new HashSet<>();

    /** They are no helpers, even under a launcher that is one, and after an {@code exec}. */
    private final Set<RunningProcess> signaledProcesses = new HashSet<>();

    /** Copies of itself that a training has made after the signal, as for writing a checkpoint in the background. */
    private final Set<Program> writers = new HashSet<>();

    /** The later stages of the job's pipelines. A program that a stage starts afterward may never read its input. */
    private final Set<Program> pipeReaders = new HashSet<>();

    private final Map<Program, Integer> unheldTurns = new HashMap<>();
    private final Map<Long, Integer> lastCopyTurns = new HashMap<>();
    private final Map<Long, Double> writtenBytes = new HashMap<>();
    private int turnCount;
    private boolean isSaving = true;
    private long waitingTicks = -1;
    private int idleTurns;

    /**
     * Call it just before the first processes get their signal.
     *
     * @param scripts those of the killed trainings, as {@link TrainingScript} names them
     */
    EndingRule(Path proc, SignalOrder order, Set<String> scripts) {
        this.proc = proc;
        this.order = order;
        this.scripts = scripts;
        order.later().forEach(process -> helpers.add(process.pid()));
        noteSignal(order.first());
    }

    /** Whether the helpers are held back for a training. */
    boolean isSaving() {
        return isSaving;
    }

    /**
     * The processes that get SIGTERM in this turn.
     *
     * @param onGpus the IDs of the processes that the driver lists
     * @param hasTime whether the grace period lasts
     */
    List<RunningProcess> due(List<RunningProcess> members, Set<Long> onGpus, boolean hasTime) {
        turnCount++;
        List<RunningProcess> oldestFirst = members.stream()
                .sorted(Comparator.comparingLong(RunningProcess::start).thenComparingLong(RunningProcess::pid))
                .toList();
        updateHelpers(oldestFirst);
        boolean hasTraining = order.trainings().stream().anyMatch(members::contains);
        isSaving = isSaving && hasTime && hasTraining && !isStuck(members);
        Map<RunningProcess, Role> roles = new LinkedHashMap<>();
        oldestFirst.forEach(process -> roles.put(process, roleOf(process, onGpus, hasTime)));
        Predicate<RunningProcess> maySave = process -> roles.get(process) == Role.LEFT_ALONE
                || (hasTime && order.first().contains(process));
        Turn turn = new Turn(
                onGpus,
                hasTime,
                roles.containsValue(Role.LEFT_ALONE),
                above(members.stream().filter(maySave)),
                above(members.stream().filter(process -> hasTrap(source(process)))));
        List<RunningProcess> due = oldestFirst.stream()
                .filter(process -> isDue(process, roles.getOrDefault(process, Role.HELD), turn))
                .toList();
        noteSignal(due);
        return due;
    }

    /** The children that they have by now weren't started in response to the signal. */
    private void noteSignal(List<RunningProcess> processes) {
        for (RunningProcess process : processes) {
            signaled.add(programOf(process));
            signaledProcesses.add(process);
            source(process).children().forEach(child -> helpers.add(child.pid()));
        }
    }

    private void updateHelpers(List<RunningProcess> oldestFirst) {
        Set<Long> known = Set.copyOf(helpers);
        helpers.clear();
        for (RunningProcess process : oldestFirst) {
            long parent = source(process).parent().map(LinuxProcess::pid).orElse(0L);
            if (!signaledProcesses.contains(process) && (known.contains(process.pid()) || helpers.contains(parent))) {
                helpers.add(process.pid());
                if (turnCount == 1 && source(process).readsOwnPipe()) {
                    pipeReaders.add(programOf(process));
                }
                if (movesData(source(process))) {
                    lastCopyTurns.put(process.pid(), turnCount);
                }
            }
        }
    }

    /** A shell reads its own script, and a data loader its data set. */
    private boolean movesData(LinuxProcess process) {
        if (SignalOrder.isShell(process) || SignalOrder.isCopyOfParent(process)) {
            return false;
        }
        double written = process.writtenAnywhere();
        Double before = writtenBytes.put(process.pid(), written);
        return (before != null && written - before >= COPY_BYTES) || process.isReadingFile();
    }

    private Role roleOf(RunningProcess process, Set<Long> onGpus, boolean hasTime) {
        if (signaled.contains(programOf(process))) {
            return Role.SIGNALED;
        }
        if (helpers.contains(process.pid())) {
            return isSaving || ignoresSignal(process) ? Role.HELD : Role.HELPER;
        }
        if (isSaving && isPartOfTraining(process)) {
            if (SignalOrder.isCopyOfParent(source(process))) {
                writers.add(programOf(process));
            }
            return Role.HELD;
        }
        // One that has inherited ignoring the signal may install its handler later.
        boolean isProtected = ignoresSignal(process) || (hasTime && writers.contains(programOf(process)));
        return isProtected || !trains(process, onGpus) ? Role.LEFT_ALONE : Role.NEW_TRAINING;
    }

    private boolean isDue(RunningProcess process, Role role, Turn turn) {
        Program program = programOf(process);
        if (role == Role.SIGNALED || role == Role.HELD || (role == Role.HELPER && isNeeded(process, turn))) {
            unheldTurns.remove(program);
            return false;
        }
        boolean hasWaited = unheldTurns.merge(program, 1, Integer::sum) > DELAY_TURNS;
        if (role != Role.HELPER) {
            return role == Role.NEW_TRAINING && hasWaited;
        }
        // It takes two turns to see that a process is copying.
        boolean isLauncher = turnCount > 1 && !source(process).children().isEmpty();
        return hasWaited || (isLauncher && !turn.delayed.contains(process.pid()));
    }

    /**
     * A helper is needed
     *
     * <ol>
     *   <li>while a program below it may be saving, because it would pass the signal on;
     *   <li>while it reads from a pipe, as {@code tee} does, because it exits by itself after the last line;
     *   <li>while it copies data, or a new program runs that may use it, such as an SSH tunnel.
     * </ol>
     *
     * The last two don't apply to one that trains. After the grace period, only new programs still need their launchers and their pipes.
     */
    private boolean isNeeded(RunningProcess process, Turn turn) {
        if (turn.guarded.contains(process.pid())) {
            return true;
        }
        if (trains(process, turn.onGpus)) {
            return false;
        }
        LinuxProcess source = source(process);
        boolean isChildless = source.children().isEmpty();
        if (isChildless && pipeReaders.contains(programOf(process))) {
            return turn.hasTime || turn.isBusy;
        }
        return turn.hasTime && (isCopying(source) || (isChildless && turn.isBusy));
    }

    private boolean isCopying(LinuxProcess process) {
        return process.withAncestors()
                .map(each -> lastCopyTurns.get(each.pid()))
                .anyMatch(last -> last != null && turnCount - last < COPY_TURNS);
    }

    private boolean trains(RunningProcess process, Set<Long> onGpus) {
        LinuxProcess source = source(process);
        return scripts.contains(TrainingScript.of(source))
                || onGpus.contains(process.pid())
                || GpuOpeners.computes(source);
    }

    private boolean ignoresSignal(RunningProcess process) {
        return source(process).status().ignores(SignalOrder.SIGTERM);
    }

    private static boolean hasTrap(LinuxProcess process) {
        return SignalOrder.isShell(process) && process.handles(SignalOrder.SIGTERM);
    }

    private Set<Long> above(Stream<RunningProcess> processes) {
        return processes
                .flatMap(process -> source(process).withAncestors().skip(1))
                .map(LinuxProcess::pid)
                .collect(Collectors.toSet());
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
        idleTurns = ticks == waitingTicks && parts.stream().allMatch(this::isWaiting) ? idleTurns + 1 : 0;
        waitingTicks = ticks;
        return idleTurns >= STUCK_TURNS;
    }

    private boolean isWaiting(RunningProcess process) {
        LinuxProcess source = source(process);
        if (order.trainings().contains(process)) {
            return WAITS_FOR_CHILD.matcher(source.waitChannel()).find();
        }
        return helpers.contains(process.pid())
                && source.stat().filter(ProcStat::isBlocked).isEmpty();
    }

    private Program programOf(RunningProcess process) {
        return new Program(
                process, source(process).stat().map(ProcStat::stackAddress).orElse(OptionalLong.empty()));
    }

    private LinuxProcess source(RunningProcess process) {
        return LinuxProcess.of(proc, process.pid());
    }
}
