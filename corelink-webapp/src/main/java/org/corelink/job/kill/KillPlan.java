package org.corelink.job.kill;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.NodeView;
import org.corelink.gossip.NodeId;
import org.corelink.job.cluster.Job;
import org.corelink.job.kill.KillRule.Verdict;
import org.corelink.job.local.RunRequest;
import org.corelink.job.queue.HostPrograms;
import org.corelink.job.slurm.SlurmNode;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuProcess.Owner;
import org.corelink.node.gpu.source.ProcOwners;
import org.corelink.node.launcher.Launcher;
import org.corelink.node.linux.AppArmor;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.ProcessTable;
import org.corelink.node.linux.ProcessTree;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.owner.ProcessContainer;
import org.corelink.shared.Impure;
import org.corelink.shared.PrintableText;
import org.jspecify.annotations.Nullable;

/**
 * The processes of this node that killing a job signals, or why it can't be killed here. The confirmation and the request both use it.
 *
 * <p>{@link KillRule} decides about each GPU process. Their launchers and children are included only if they have the same account and
 * container as one of them, so the same proof of ownership covers them.
 *
 * @param processes launchers first, because they would restart their workers; empty if there is an obstacle
 * @param obstacle null if the job can be killed
 * @param workers those of the processes that use a GPU
 * @param spared the processes of the job that the user may not signal
 * @param bounds tells which of the processes that start later belong to the job
 */
@Impure
record KillPlan(
        List<RunningProcess> processes,
        @Nullable Obstacle obstacle,
        List<RunningProcess> workers,
        List<RunningProcess> spared,
        Bounds bounds) {
    private static final int SHORT_ID = 12;

    /**
     * @param roots what they start belongs to the job: its {@code corelink run}, or else its launchers, if the user may signal that account
     * @param excluded what they start doesn't: the GPU processes of other jobs, and interactive shells
     */
    @Impure
    record Bounds(List<RunningProcess> roots, Set<Long> excluded) {
        static final Bounds NONE = new Bounds(List.of(), Set.of());

        String run() {
            return roots.isEmpty() ? "" : RunRequest.run(roots.getFirst());
        }

        Set<Long> shared() {
            return withAncestors(excluded);
        }
    }

    enum Obstacle {
        SLURM,
        ELSEWHERE,
        NOT_ROOT,
        NO_PROCESS,
        FORBIDDEN,
        GUESSED,
        APP_ARMOR
    }

    static KillPlan blocked(Obstacle obstacle) {
        return new KillPlan(List.of(), obstacle, List.of(), List.of(), Bounds.NONE);
    }

    /** Whether it has Docker's client but not its container, which CoreLink only knows once that is on a GPU. */
    boolean missesContainer() {
        List<LinuxProcess> all = Stream.concat(processes.stream(), spared.stream())
                .map(process -> LinuxProcess.of(process.pid()))
                .toList();
        return all.stream().anyMatch(process -> process.name().equals("docker"))
                && all.stream().allMatch(process -> ProcessContainer.of(process).isEmpty());
    }

    /** What the signals leave running, and how to stop it, with a leading space; empty for nothing. */
    String describeSpared() {
        return spared.stream()
                .map(process -> ProcessContainer.of(LinuxProcess.of(process.pid()))
                        .map(container -> "If its container goes on and is yours, stop it with: " + container.program()
                                + " kill " + PrintableText.cut(container.id(), SHORT_ID))
                        .orElse("Process " + process.pid()
                                + " belongs to another account, so ask an admin to stop it."))
                .distinct()
                .map(text -> " " + text)
                .collect(Collectors.joining());
    }

    /**
     * Plans to kill a job.
     *
     * @param included other jobs that end with it
     * @param running all jobs that aren't over
     * @param commands the {@code corelink run} that became the job, or else the launchers of one without known GPU processes
     * @param rule judges the owner of a GPU process for the user who asks
     */
    static KillPlan of(
            Job job,
            List<Job> included,
            List<Job> running,
            NodeView self,
            List<RunningProcess> commands,
            Function<Owner, Verdict> rule) {
        boolean hasOutlivedSlurm =
                job.parts().stream().allMatch(part -> SlurmNode.hasOutlivedSlurm(part.record(), self));
        if (!job.jobId().isEmpty() && !hasOutlivedSlurm) {
            return blocked(Obstacle.SLURM);
        }
        if (commands.isEmpty()
                && job.gpus().stream().noneMatch(gpu -> gpu.key().node().equals(self.id()))) {
            return blocked(Obstacle.ELSEWHERE);
        }
        Set<Long> onGpus = Stream.concat(Stream.of(job), included.stream())
                .flatMap(each -> workerPids(each, self.id()).stream())
                .collect(Collectors.toSet());
        Set<Long> foreign = running.stream()
                .filter(other -> !other.id().equals(job.id()))
                .flatMap(other -> workerPids(other, self.id()).stream())
                .filter(pid -> !onGpus.contains(pid))
                .collect(Collectors.toSet());
        ProcOwners accounts = new ProcOwners(LinuxProcess.PROC);
        List<Owner> owners = Stream.concat(
                        commands.stream()
                                .flatMap(command -> ofRun(command, foreign))
                                .map(process -> accounts.owner(process.pid()))
                                .filter(owner -> owner.running() != null),
                        owners(self, onGpus).stream())
                .toList();
        Map<Verdict, List<Owner>> verdicts = owners.stream().collect(Collectors.groupingBy(rule));
        List<RunningProcess> allowed = processes(verdicts.getOrDefault(Verdict.ALLOWED, List.of()).stream());
        List<RunningProcess> spared = processes(owners.stream().filter(owner -> !allowed.contains(owner.running())));
        if (allowed.isEmpty()) {
            return new KillPlan(
                    List.of(),
                    spared.isEmpty()
                            ? Obstacle.NO_PROCESS
                            : verdicts.containsKey(Verdict.FORBIDDEN) ? Obstacle.FORBIDDEN : Obstacle.GUESSED,
                    List.of(),
                    spared,
                    Bounds.NONE);
        }
        List<RunningProcess> allowedCommands = commands.stream()
                .filter(command -> allowed.stream().anyMatch(process -> process.uid() == command.uid()))
                .toList();
        return new KillPlan(
                tree(job.pids(self.id()), allowed, foreign),
                null,
                allowed.stream()
                        .filter(process -> onGpus.contains(process.pid()))
                        .toList(),
                spared,
                new Bounds(allowedCommands, foreign));
    }

    /** The same plan, except that what a user types later in one of its interactive shells is left alone. */
    KillPlan withoutTypedCommands() {
        Set<Long> excluded = new LinkedHashSet<>(bounds.excluded);
        interactiveShells().forEach(shell -> excluded.add(shell.pid()));
        return new KillPlan(processes, obstacle, workers, spared, new Bounds(bounds.roots, excluded));
    }

    List<RunningProcess> interactiveShells() {
        return processes.stream()
                .filter(process -> Launcher.isInteractiveShell(LinuxProcess.of(process.pid())))
                .toList();
    }

    /** Read them before the signal. */
    Set<String> trainingScripts() {
        return TrainingScript.ofJob(
                processes.stream().map(SignalOrder::source).toList(),
                workers.stream().map(SignalOrder::source).toList());
    }

    /** The job's processes now: those of {@code known} that are left, and what the job has started since. */
    List<RunningProcess> rescan(List<RunningProcess> known) {
        Stream<RunningProcess> started = bounds.roots.stream()
                .flatMap(root -> ofRun(root, bounds.excluded))
                .filter(process -> !spared.contains(process));
        List<RunningProcess> left = Stream.concat(known.stream().filter(RunningProcess::isThere), started)
                .toList();
        return tree(List.of(), left, bounds.excluded);
    }

    private static List<RunningProcess> processes(Stream<Owner> owners) {
        return owners.map(owner -> Objects.requireNonNull(owner.running()))
                .distinct()
                .toList();
    }

    /** The command, and what it has left running in the background. */
    private static Stream<RunningProcess> ofRun(RunningProcess command, Set<Long> foreign) {
        Set<Long> spared = ProcessTree.scan().below(foreign, Set.of());
        foreign.forEach(pid -> spared.addAll(ancestors(pid)));
        Stream<RunningProcess> started = ProcessTable.OF_HOST.scan().stream()
                .filter(process -> !spared.contains(process.pid()))
                .flatMap(process -> RunningProcess.find(process.pid()).stream())
                .filter(process -> process.uid() == command.uid() && process.start() >= command.start())
                .filter(process -> HostPrograms.isStartedBy(command, LinuxProcess.of(process.pid())));
        return Stream.concat(Stream.of(command).filter(RunningProcess::isThere), started);
    }

    /** The same plan if the server can send these signals. */
    KillPlan byServer(boolean isRoot) {
        if (obstacle == null
                && processes.stream().anyMatch(process -> AppArmor.OF_HOST.blocksSignalsTo(process.pid()))) {
            return blocked(Obstacle.APP_ARMOR);
        }
        return obstacle == null && !isRoot ? blocked(Obstacle.NOT_ROOT) : this;
    }

    static Set<Long> workerPids(Job job, NodeId node) {
        return job.gpus().stream()
                .filter(gpu -> gpu.key().node().equals(node))
                .flatMap(gpu -> gpu.processes().stream())
                .collect(Collectors.toSet());
    }

    static Stream<GpuProcess> gpuProcesses(NodeView self) {
        return self.state().gpus().stream()
                .flatMap(gpu -> Stream.ofNullable(gpu.reading().processes()))
                .flatMap(List::stream);
    }

    /** The owners of those processes that still exist. */
    private static List<Owner> owners(NodeView self, Set<Long> pids) {
        return gpuProcesses(self)
                .filter(process -> pids.contains(process.pid()))
                .map(GpuProcess::owner)
                .filter(owner -> owner.running() != null && owner.running().isThere())
                .toList();
    }

    /**
     * The workers with their launchers and children.
     *
     * @param launchers may be outdated, so each must still be an ancestor of a worker
     * @param foreign GPU processes of other jobs. They are spared, and so are the launchers that they share with this job
     */
    static List<RunningProcess> tree(List<Long> launchers, List<RunningProcess> workers, Set<Long> foreign) {
        Set<Long> shared = withAncestors(foreign);
        Set<Long> above = workers.stream()
                .flatMap(worker -> ancestors(worker.pid()).stream())
                .collect(Collectors.toSet());
        Set<Identity> allowed = workers.stream().map(Identity::of).collect(Collectors.toSet());
        Set<RunningProcess> found = new LinkedHashSet<>();
        launchers.stream()
                .filter(pid -> above.contains(pid) && !shared.contains(pid))
                .flatMap(pid -> RunningProcess.find(pid).stream())
                .filter(process -> allowed.contains(Identity.of(process)))
                .forEach(found::add);
        found.addAll(workers);
        List<Long> roots = found.stream()
                .map(RunningProcess::pid)
                .filter(pid -> !shared.contains(pid))
                .toList();
        List<RunningProcess> children = ProcessTree.scan().below(roots, Set.of()).stream()
                .flatMap(child -> RunningProcess.find(child).stream())
                .filter(child -> allowed.contains(Identity.of(child)))
                .toList();
        found.addAll(children);
        return List.copyOf(found);
    }

    private static Set<Long> withAncestors(Set<Long> pids) {
        Set<Long> all = new LinkedHashSet<>(pids);
        pids.forEach(pid -> all.addAll(ancestors(pid)));
        return all;
    }

    static List<Long> ancestors(long pid) {
        return LinuxProcess.of(pid)
                .withAncestors()
                .skip(1)
                .map(LinuxProcess::pid)
                .toList();
    }

    @Impure
    private record Identity(long uid, Optional<String> container) {
        static Identity of(RunningProcess process) {
            return new Identity(
                    process.uid(),
                    ProcessContainer.of(LinuxProcess.of(process.pid())).map(ProcessContainer::id));
        }
    }
}
