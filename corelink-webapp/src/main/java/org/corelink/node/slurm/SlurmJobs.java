package org.corelink.node.slurm;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.corelink.node.exec.ChildProcess;
import org.corelink.node.exec.ProgramRunner;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.source.DeviceNodes;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.ProcessTable;
import org.corelink.node.linux.RootProcesses;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.reservation.AllocationSource;
import org.corelink.node.reservation.Allocations;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.slurm.SlurmProcesses.LocalJob;
import org.corelink.shared.Impure;
import org.corelink.shared.files.FileErrors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the GPUs that Slurm has allocated on this node. The node shows which jobs are running, and the controller says which GPUs they hold.
 * Without the controller, a batch script's environment does. If neither does, all GPUs are unknown.
 *
 * <p>Device cgroups are no help: version 1 doesn't list what it denies, and version 2 uses a BPF program.
 */
@Impure
public final class SlurmJobs implements AllocationSource {
    private static final String NODE_DAEMON = "slurmd";

    /** An end that is closer than this could pass before the next read, while the job keeps running. */
    private static final Duration MIN_TIME_LEFT = Duration.ofSeconds(20);

    /** Enough for a queue of 50,000 jobs. */
    private static final int MAX_OUTPUT_BYTES = 32 << 20;

    private final Path root;
    private final Map<String, String> environment;
    private final ProgramRunner runner;
    private final InstantSource clock;
    private final RootProcesses daemons;
    private final SlurmProcesses processes;
    private ControllerCache controller = new ControllerCache();
    private volatile Optional<String> nodeName = Optional.empty();
    private volatile Closure closure = Closure.NONE;
    private volatile List<Reservation> holders = List.of();
    private volatile Set<String> unconfirmed = Set.of();
    private volatile boolean isDaemonExpected;

    /**
     * The jobs of the host with this root directory, which is {@code /} outside tests.
     *
     * @param environment of this process
     */
    public SlurmJobs(Path root, Map<String, String> environment, ProgramRunner runner, InstantSource clock) {
        this.root = root;
        this.environment = environment;
        this.runner = runner;
        this.clock = clock;
        this.daemons = new RootProcesses(ProcessTable.under(root), NODE_DAEMON + "|" + SlurmProcesses.STEP_DAEMON);
        this.processes = new SlurmProcesses(root);
    }

    public static SlurmJobs ofHost() {
        return new SlurmJobs(
                Path.of("/"),
                System.getenv(),
                (command, _) -> ChildProcess.start(command, MAX_OUTPUT_BYTES).await(),
                InstantSource.system());
    }

    /** From now on, the controller is also asked without slurmd. If it knows this node, the node is closed. */
    public void expectDaemon() {
        isDaemonExpected = true;
    }

    @Override
    public String scheduler() {
        return "Slurm";
    }

    @Override
    public Allocations read(List<Gpu> gpus, boolean skipCache) throws IOException, InterruptedException {
        List<LinuxProcess> running = daemons.scan(skipCache);
        Map<String, LocalJob> local = processes.jobs(running);
        LinuxProcess slurmd = nodeDaemon(running);
        // Allocations outlive a restart of slurmd.
        boolean isAbandoned = slurmd == null
                && (controller.jobs().isEmpty() || controller.failure().isPresent());
        if (isAbandoned) {
            removeExited(local);
        }
        boolean isUnused = isAbandoned && local.isEmpty();
        if (isUnused && (gpus.isEmpty() || !isDaemonExpected)) {
            controller = new ControllerCache();
            return withoutScheduler();
        }
        if (gpus.isEmpty()) {
            return new Allocations(true, List.of(), List.of(), List.of());
        }
        SlurmInstallation slurm = SlurmInstallation.find(root, environment, slurmd);
        controller.update(new SlurmCommands(slurm, runner), local, skipCache, clock.instant());
        boolean isCutOff = slurmd == null && controller.failure().isPresent();
        if (isCutOff && isUnused) {
            return withoutScheduler();
        }
        nodeName = isCutOff
                ? Optional.empty()
                : controller.node().or(() -> nodeName).or(() -> Optional.of(""));
        closure = findClosure(slurmd != null);
        unconfirmed = controller.failure().isPresent() ? findWithoutProcesses(local) : Set.of();
        return identify(new Findings(slurm, gpus), local, isCutOff);
    }

    private Set<String> findWithoutProcesses(Map<String, LocalJob> local) throws IOException {
        Map<String, LocalJob> running = new HashMap<>(local);
        removeExited(running);
        return controller.jobs().entrySet().stream()
                .filter(job -> !running.containsKey(job.getKey()))
                .map(job -> job.getValue().name())
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Without slurmd and the controller, only the jobs that still have processes count. */
    private Allocations identify(Findings findings, Map<String, LocalJob> local, boolean isCutOff) {
        controller.jobs().forEach((id, job) -> {
            if (!isCutOff || local.containsKey(id)) {
                findings.add(job);
            }
        });
        // Otherwise the known jobs hold all GPUs that are in use, which proves that the others hold none.
        if (controller.failure().isPresent() || controller.hasUnexplainedGpus()) {
            local.forEach((id, job) -> {
                if (!controller.jobs().containsKey(id)) {
                    findings.addFromEnvironment(id, job);
                }
            });
        }
        holders = List.copyOf(findings.held);
        return findings.result();
    }

    private void removeExited(Map<String, LocalJob> local) throws IOException {
        for (Map.Entry<String, LocalJob> job : Map.copyOf(local).entrySet()) {
            if (processes.hasExited(job.getValue())) {
                local.remove(job.getKey());
            }
        }
    }

    private Allocations withoutScheduler() {
        nodeName = Optional.empty();
        closure = Closure.NONE;
        holders = List.of();
        unconfirmed = Set.of();
        return Allocations.NO_SCHEDULER;
    }

    private Closure findClosure(boolean hasDaemon) {
        if (hasDaemon) {
            return controller.closure();
        }
        if (controller.failure().isPresent()) {
            return Closure.NONE;
        }
        return isDaemonExpected ? new Closure(Closure.SILENT, "slurmd isn't running") : controller.closure();
    }

    /** Why Slurm started no jobs here at the last read. Any thread. */
    public Closure closure() {
        return closure;
    }

    /** The allocations of the last read that don't count as jobs. See {@link SlurmRow#HOLDER}. Any thread. */
    public List<Reservation> holders() {
        return holders;
    }

    /** The jobs of the last read that have no process here, and only keep their GPUs because the controller can't be asked. Any thread. */
    public Set<String> unconfirmed() {
        return unconfirmed;
    }

    /** Slurm's name of this node at the last read, or the empty string if that is unknown; empty unless Slurm manages its GPUs. Any thread. */
    public Optional<String> nodeName() {
        return nodeName;
    }

    /** Also works on a node without slurmd. */
    public SlurmCluster cluster() throws IOException {
        return commands();
    }

    private SlurmCommands commands() throws IOException {
        return new SlurmCommands(SlurmInstallation.find(root, environment, nodeDaemon(daemons.scan(false))), runner);
    }

    /** Whether slurmd runs on this node. */
    public boolean hasNodeDaemon() throws IOException {
        return nodeDaemon(daemons.scan(true)) != null;
    }

    /** Whether the process is the batch script of a job. Slurm 26.05 has other IDs in the titles of its daemons, so this can't tell which. */
    public static boolean isBatchScript(LinuxProcess process) {
        return process.parent()
                .filter(parent -> parent.name().equals(SlurmProcesses.STEP_DAEMON))
                .flatMap(parent -> RunningProcess.find(parent.pid()))
                .filter(parent -> parent.uid() == 0)
                .isPresent();
    }

    /** Asks the controller for the names of all jobs on this node, with or without GPUs. Empty if slurmd isn't running. */
    public List<String> jobNames() throws IOException, InterruptedException {
        LinuxProcess slurmd = nodeDaemon(daemons.scan(true));
        return slurmd == null
                ? List.of()
                : new SlurmCommands(SlurmInstallation.find(root, environment, slurmd), runner).jobNames();
    }

    /** Asks the controller about one job; empty if it has forgotten the job. */
    public Optional<SlurmStatus> describe(String id) throws IOException, InterruptedException {
        return commands().describe(id);
    }

    private static @Nullable LinuxProcess nodeDaemon(List<LinuxProcess> running) {
        return running.stream()
                .filter(daemon -> daemon.name().equals(NODE_DAEMON))
                .findFirst()
                .orElse(null);
    }

    /** The result of one read. */
    private final class Findings {
        private final SlurmInstallation slurm;
        private final List<Integer> all;
        private final SortedMap<String, Gpu> byFile;
        private final Map<String, GresConf> gresByNode = new HashMap<>();
        private final List<Reservation> identified = new ArrayList<>();
        private final List<Reservation> held = new ArrayList<>();
        private final List<Reservation> unknown = new ArrayList<>();
        private final List<String> warnings = new ArrayList<>();

        Findings(SlurmInstallation slurm, List<Gpu> gpus) {
            this.slurm = slurm;
            this.all = gpus.stream().map(Gpu::index).toList();
            this.byFile = new DeviceNodes(root).byFile(gpus);
        }

        void add(SlurmJob job) {
            Set<Integer> numbers = job.gpus();
            if (numbers == null) {
                addUnknown(job.name(), "scontrol doesn't list its GPUs on node " + job.node());
            } else if (!numbers.isEmpty()) {
                try {
                    gres(job.node())
                            .indexes(numbers, byFile)
                            .ifPresentOrElse(
                                    indexes -> (job.isHolder() ? held : identified).add(reservation(job, indexes)),
                                    () -> addUnknown(
                                            job.name(), "gres.conf doesn't show which GPUs Slurm numbers " + numbers));
                } catch (IOException e) {
                    addUnknown(job.name(), e.getMessage());
                }
            }
        }

        private GresConf gres(String node) throws IOException {
            if (!gresByNode.containsKey(node)) {
                gresByNode.put(node, slurm.gres(node));
            }
            return gresByNode.get(node);
        }

        private Reservation reservation(SlurmJob job, Set<Integer> indexes) {
            Instant end = Optional.ofNullable(job.end())
                    .filter(clock.instant().plus(MIN_TIME_LEFT)::isBefore)
                    .orElse(null);
            return Reservation.ofSlurm(indexes, job.user(), end, job.name());
        }

        void addFromEnvironment(String id, LocalJob job) {
            String cause = controller.failure().orElse("scontrol doesn't show the job");
            try {
                processes
                        .fromEnvironment(id, job)
                        .ifPresentOrElse(
                                this::add,
                                () -> addUnknown(id, cause + ", and no batch script's environment lists them"));
            } catch (IOException e) {
                addUnknown(id, cause + ", and its environment can't be read: " + FileErrors.describe(e));
            }
        }

        private void addUnknown(String job, String cause) {
            String purpose = "Slurm job " + job + ": GPUs not identified";
            unknown.addAll(Reservation.unknown(
                    all, purpose.length() > Reservation.MAX_PURPOSE ? "Slurm job: GPUs not identified" : purpose));
            warnings.add("Can't identify the GPUs of Slurm job " + job + " (" + cause + "). No GPU on this node counts"
                    + " as free while it runs. See \"Slurm\" in the manual.");
        }

        Allocations result() {
            if (controller.hasUnexplainedGpus() && unknown.isEmpty()) {
                unknown.addAll(Reservation.unknown(all, "Slurm: GPUs held by an unlisted job"));
                warnings.add(
                        "Slurm has allocated more GPUs on this node than the jobs it lists hold, so no GPU counts as"
                            + " free. Likely cause: PrivateData=jobs hides other users' jobs. Run CoreLink as root.");
            }
            controller
                    .failure()
                    .ifPresent(cause -> warnings.add("Can't query the Slurm controller (" + cause
                            + "). Until it responds, only new batch jobs can be identified. See"
                            + " \"Slurm\" in the manual."));
            if (closure.isClosed()) {
                unknown.add(Reservation.closed(all, "Slurm: node is " + closure.state()));
            }
            return new Allocations(true, identified, unknown, warnings);
        }
    }
}
