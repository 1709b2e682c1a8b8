package org.corelink.job.kill;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.RunningProcess;
import org.corelink.shared.Impure;

/**
 * The order in which a job's processes get SIGTERM, so that a training can save its checkpoint. For that, it needs its data loaders, and the
 * {@code tee} that reads its output.
 *
 * @param first the GPU processes, and the scripts and launchers that would otherwise start the next ones
 * @param awaited the GPU processes
 * @param later they get the signal when those have exited, or after {@link #MAX_DELAY}
 */
@Impure
record SignalOrder(List<RunningProcess> first, List<RunningProcess> awaited, List<RunningProcess> later) {
    static final Duration MAX_DELAY = Duration.ofMinutes(1);

    private static final int SIGTERM = 15;

    static SignalOrder of(KillPlan plan, boolean isForced) {
        if (isForced || plan.workers().isEmpty()) {
            return new SignalOrder(plan.processes(), List.of(), List.of());
        }
        Set<Long> early = new HashSet<>();
        Set<Long> harmful = new HashSet<>();
        for (RunningProcess worker : plan.workers()) {
            LinuxProcess process = LinuxProcess.of(worker.pid());
            List<Long> launchers = KillPlan.ancestors(worker.pid());
            early.addAll(launchers);
            if (process.handles(SIGTERM)) {
                launchers.stream()
                        .filter(pid -> passesSignalOn(LinuxProcess.of(pid)))
                        .forEach(harmful::add);
                // The workers of torch.multiprocessing get SIGINT when their parent exits.
                launchers.stream()
                        .limit(process.arguments().contains("--multiprocessing-fork") ? 1 : 0)
                        .forEach(harmful::add);
            }
        }
        early.removeAll(harmful);
        List<RunningProcess> first = plan.processes().stream()
                .filter(process ->
                        early.contains(process.pid()) || plan.workers().contains(process))
                .toList();
        return new SignalOrder(
                first,
                plan.workers(),
                plan.processes().stream()
                        .filter(process -> !first.contains(process))
                        .toList());
    }

    /** torchrun and {@code timeout} send it to whole process groups, which have the data loaders. A shell would run its next command if it got none. */
    private static boolean passesSignalOn(LinuxProcess launcher) {
        return launcher.handles(SIGTERM)
                && launcher.arguments().stream()
                        .limit(1)
                        .noneMatch(program -> program.matches("(?:.*[/-])?(?:ba|da|z|k|t?c|fi)?sh"));
    }
}
