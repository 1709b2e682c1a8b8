package org.corelink.node.launcher;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.node.launcher.Ancestry.Origin;
import org.corelink.node.launcher.Launcher.Evidence;
import org.corelink.node.launcher.Launcher.Kind;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.ProcessTable;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.owner.Pods;
import org.jspecify.annotations.Nullable;

/**
 * The job that a GPU process belongs to. The strongest evidence decides: {@code corelink run}, Slurm, a pod, the process tree. The first
 * three don't apply to what a user starts in a shell or Jupyter server inside them.
 *
 * @param number see {@link RunNumber}; null if the environment of the process can't be read
 * @param name the user's script; empty if unknown
 * @param notebook whose current name replaces {@code name}
 * @param isComplete whether everything could be read. Reads time out on an overloaded node
 */
public record JobIdentity(
        Launcher launcher, @Nullable Long number, String name, Optional<Notebook> notebook, boolean isComplete) {
    /** The value of {@code CORELINK_RUN}: the process ID and start time of the command. */
    private static final Pattern RUN = Pattern.compile("([0-9]{1,18})\\.([0-9]{1,18})");

    private record Root(ProcessRole info, Evidence evidence) {}

    /** Empty if the process has exited. */
    public static Optional<JobIdentity> of(LinuxProcess process) {
        return ProcessRole.read(process).map(Ancestry::of).map(JobIdentity::of);
    }

    private static JobIdentity of(Ancestry ancestry) {
        List<ProcessRole> chain = ancestry.chain();
        LauncherTree tree = LauncherTree.of(chain);
        Optional<String> pod = ancestry.origin() == Origin.CONTAINER_RUNTIME
                ? Pods.idIn(ancestry.worker().source().cgroups().paths())
                : Optional.empty();
        Root root = runCommand(ancestry)
                .or(() -> slurm(ancestry))
                .or(() -> pod.filter(_ -> tree.kind() != Kind.RAY_WORKER)
                        .map(_ -> new Root(chain.getLast(), Evidence.POD)))
                .orElse(new Root(chain.get(tree.index()), Evidence.PROCESS_TREE));
        List<ProcessRole> below = chain.stream()
                .takeWhile(each -> !each.process().equals(root.info.process()))
                .toList();
        Kind kind = tree.kind() == Kind.RAY_WORKER && root.evidence != Evidence.PROCESS_TREE ? Kind.RAY : tree.kind();
        List<RunningProcess> helpers =
                below.stream().skip(1).map(ProcessRole::process).toList().reversed();
        String restarts = ancestry.worker().variable("TORCHELASTIC_RESTART_COUNT");
        Launcher launcher = new Launcher(
                root.info.process(),
                root.evidence,
                kind,
                helpers,
                restarts.matches("[0-9]{1,4}") ? Integer.parseInt(restarts) : 0,
                ancestry.worker().variable("CORELINK_RUN"));
        String group = root.evidence == Evidence.POD ? pod.orElseThrow() : group(root.info, kind);
        ProcessRole named = kind == Kind.SERVER
                ? chain.get(tree.index())
                : below.stream().filter(each -> !each.isAnonymous()).findFirst().orElse(root.info);
        return new JobIdentity(
                launcher,
                RunNumber.of(ancestry.worker(), root.info, group),
                named.isKernel() ? notebookArgument(chain).orElse(named.program()) : name(named),
                Notebook.of(named),
                ancestry.origin() != Origin.UNREADABLE
                        && !ancestry.worker().environment().isEmpty());
    }

    /** The command of {@code corelink run}. A daemon that it started is no longer its descendant, but has inherited the variable. */
    private static Optional<Root> runCommand(Ancestry ancestry) {
        ProcessRole worker = ancestry.worker();
        return ancestry.chain().stream()
                .map(each -> RUN.matcher(each.variable("CORELINK_RUN")))
                .filter(Matcher::matches)
                .findFirst()
                .map(run -> new RunningProcess(
                        Long.parseLong(run.group(1)), worker.process().uid(), Long.parseLong(run.group(2))))
                .filter(command -> ancestry.origin() == Origin.INIT
                        || ancestry.chain().stream()
                                .anyMatch(each -> each.process().equals(command)))
                .flatMap(command -> ProcessRole.read(
                                LinuxProcess.of(worker.source().proc(), command.pid()))
                        .filter(info -> info.process().equals(command) && !info.hostsJobs()))
                .map(info -> new Root(info, Evidence.CORELINK_RUN));
    }

    /** The batch script if it runs on this node, otherwise the task. */
    private static Optional<Root> slurm(Ancestry ancestry) {
        if (ancestry.origin() != Origin.SLURM) {
            return Optional.empty();
        }
        ProcessRole top = ancestry.chain().getLast();
        String job = top.variable("SLURM_JOB_ID");
        if (job.isEmpty()) {
            return Optional.of(new Root(top, Evidence.SLURM_TASK));
        }
        if (top.variable("SLURM_STEP_ID").isEmpty()) {
            return Optional.of(new Root(top, Evidence.SLURM_BATCH));
        }
        return Optional.of(new ProcessTable(top.source().proc())
                .recent().stream()
                        .filter(each -> each.name().equals("slurm_script"))
                        .flatMap(each -> ProcessRole.read(each).stream())
                        .filter(script ->
                                script.process().uid() == top.process().uid()
                                        && script.variable("SLURM_JOB_ID").equals(job)
                                        && Ancestry.of(script).chain().size() == 1)
                        .findFirst()
                        .map(script -> new Root(script, Evidence.SLURM_BATCH))
                        .orElse(new Root(top, Evidence.SLURM_TASK)));
    }

    /** What the job's processes on this node have in common. */
    private static String group(ProcessRole launcher, Kind kind) {
        String rayJob = launcher.variable("RAY_JOB_ID");
        return kind == Kind.RAY_WORKER && !rayJob.matches("f*")
                ? launcher.source().parent().map(LinuxProcess::pid).orElse(0L) + " " + rayJob
                : Long.toString(launcher.process().pid());
    }

    /** Ray appends the method that an actor is running. */
    private static String name(ProcessRole process) {
        String program = process.program();
        return program.startsWith("ray::") ? program.split("\\.", 2)[0] : program;
    }

    private static Optional<String> notebookArgument(List<ProcessRole> chain) {
        return chain.stream()
                .filter(each -> LauncherTree.NOTEBOOK_RUNNERS.contains(each.program()))
                .flatMap(runner -> Notebook.input(runner.arguments()).stream())
                .findFirst();
    }

    /** The name of the job now; null if it has none. */
    public @Nullable String currentName() {
        String current = notebook.map(Notebook::name).orElse(name);
        return current.isEmpty() ? null : current;
    }
}
