package org.corelink.job.kill;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.corelink.node.launcher.ProgramName;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.ProcStat;
import org.corelink.node.linux.RunningProcess;
import org.corelink.shared.Impure;

/**
 * The order in which a job's processes get SIGTERM, so that a training can save its checkpoint and nothing new starts. {@link EndingRule}
 * decides on the later signals. {@code lib/job-limit} has the same rule for a time limit without the server, and {@code EndingTableIT} tests both.
 *
 * <ol>
 *   <li>The GPU processes come first. Those that handle the signal are the trainings. If no GPU process is known, as after a driver update,
 *       all programs that handle the signal come first, except their data loaders.
 *   <li>So do the scripts and programs above them, which would otherwise start the next training. Only the {@linkplain #isLauncher launchers}
 *       above a training are held back.
 *   <li>Everything else comes later, because a training needs its data loaders and the {@code tee} that reads its output.
 * </ol>
 *
 * @param first they get the signal immediately
 * @param trainings those of them that the later ones wait for
 */
@Impure
record SignalOrder(List<RunningProcess> first, List<RunningProcess> trainings, List<RunningProcess> later) {
    static final int SIGTERM = 15;

    private static final Pattern SHELL = Pattern.compile("-?(?:ba|da|z|k|t?c|fi)?sh");

    static SignalOrder of(KillPlan plan, boolean isForced) {
        boolean isGuess = plan.workers().isEmpty();
        List<RunningProcess> workers = isGuess ? programsWithHandler(plan) : plan.workers();
        List<RunningProcess> trainings = workers.stream()
                .filter(worker ->
                        isGuess ? !isWrapper(source(worker)) : source(worker).handles(SIGTERM))
                .toList();
        if (isForced || (isGuess && trainings.isEmpty())) {
            return new SignalOrder(plan.processes(), List.of(), List.of());
        }
        Set<Long> early = new HashSet<>();
        workers.forEach(worker -> source(worker).withAncestors().forEach(process -> early.add(process.pid())));
        trainings.forEach(training -> early.removeAll(launchersAbove(source(training))));
        plan.workers().forEach(worker -> early.add(worker.pid()));
        return new SignalOrder(
                plan.processes().stream()
                        .filter(process -> early.contains(process.pid()))
                        .toList(),
                trainings,
                plan.processes().stream()
                        .filter(process -> !early.contains(process.pid()))
                        .toList());
    }

    private static List<RunningProcess> programsWithHandler(KillPlan plan) {
        return plan.processes().stream()
                .filter(process -> hasOwnHandler(source(process)) && !isDataLoader(source(process)))
                .toList();
    }

    private static Set<Long> launchersAbove(LinuxProcess training) {
        Set<Long> launchers = new HashSet<>();
        List<LinuxProcess> chain = training.withAncestors().toList();
        for (int i = 1; i < chain.size(); i++) {
            LinuxProcess child = chain.get(i - 1);
            if (isLauncher(chain.get(i), child, launchers.contains(child.pid()))) {
                launchers.add(chain.get(i).pid());
            }
        }
        return launchers;
    }

    /** Whether a signal to this process would cost the training below it its checkpoint. */
    private static boolean isLauncher(LinuxProcess process, LinuxProcess child, boolean isChildLauncher) {
        String program = program(process);
        // make passes the signal on to its children.
        if (HeldPrograms.LAUNCHERS.contains(program) || (isChildLauncher && program.equals("make"))) {
            return true;
        }
        // If it exits, its terminal's programs get SIGHUP, and the workers of torch.multiprocessing get SIGINT.
        boolean ownsTerminal = process.stat().filter(ProcStat::ownsTerminal).isPresent();
        return (ownsTerminal || isMultiprocessing(child)) && !hasOwnHandler(process);
    }

    private static boolean hasOwnHandler(LinuxProcess process) {
        return process.handles(SIGTERM) && !isShell(process) && !HeldPrograms.LAUNCHERS.contains(program(process));
    }

    static boolean isShell(LinuxProcess process) {
        return SHELL.matcher(program(process)).matches();
    }

    /** Whether it only runs other programs. */
    static boolean isWrapper(LinuxProcess process) {
        List<LinuxProcess> children = process.children();
        return !children.isEmpty() && children.stream().noneMatch(SignalOrder::isCopyOfParent);
    }

    private static boolean isDataLoader(LinuxProcess process) {
        return process.withAncestors()
                .takeWhile(SignalOrder::isCopyOfParent)
                .map(LinuxProcess::parent)
                .flatMap(Optional::stream)
                .anyMatch(SignalOrder::hasOwnHandler);
    }

    static boolean isCopyOfParent(LinuxProcess process) {
        return process.stat().filter(ProcStat::isFork).isPresent() || isMultiprocessing(process);
    }

    static boolean isMultiprocessing(LinuxProcess process) {
        return process.arguments().stream().anyMatch(argument -> argument.contains("from multiprocessing."));
    }

    private static String program(LinuxProcess process) {
        return Objects.requireNonNullElse(ProgramName.of(process.arguments()), "");
    }

    static LinuxProcess source(RunningProcess process) {
        return LinuxProcess.of(process.pid());
    }
}
