package org.corelink.cluster;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.health.Problem;
import org.corelink.gossip.MemberState;
import org.corelink.node.JobTitle;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Availability;
import org.corelink.node.gpu.FreeGpu;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.owner.Pods;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.usage.ServedModel;
import org.jspecify.annotations.Nullable;

/**
 * One line of the table: a GPU with its node, or a node without GPUs.
 *
 * @param node the node
 * @param gpu the GPU, or null
 */
public record Row(NodeView node, @Nullable Gpu gpu) {
    /** Stands in a key for a GPU where there is none. */
    public static final String NO_GPU = "-";

    /** All rows of a view, by node and GPU index. */
    public static List<Row> of(ClusterView view) {
        return view.nodes().stream().flatMap(Row::of).toList();
    }

    /** The rows of a node: a row per GPU, or a single row without GPU. */
    public static Stream<Row> of(NodeView node) {
        return node.state().gpus().isEmpty()
                ? Stream.of(new Row(node, null))
                : node.state().gpus().stream().map(gpu -> new Row(node, gpu));
    }

    /** Identifies the row in the page: id of the node and index of the GPU, for example {@code "3fa2b1c4d5e6f708/0"}, or {@code "gpu-08/-"}. */
    public String key() {
        return node.id() + "/" + gpuKey();
    }

    /** Identifies the row within its node: the index of the GPU, or {@value #NO_GPU}. */
    public String gpuKey() {
        return gpu == null ? NO_GPU : Integer.toString(gpu.index());
    }

    /**
     * Whether the row shows the same cells as {@code before}. A fast check that does not build the cells: it compares
     * the GPU's readings and the parts of the node's state that affect its GPUs.
     */
    public boolean hasSameCellsAs(Row before) {
        return gpu != null
                && gpu.equals(before.gpu)
                && node.membership() == before.node.membership()
                && node.nameTaken() == before.node.nameTaken()
                && node.state().gpuProblem() == null
                && before.node.state().gpuProblem() == null
                && reservations().equals(before.reservations())
                && problem().equals(before.problem())
                && (hasSameNameSourcesAs(before.node.state()) || jobTitles().equals(before.jobTitles()))
                && Objects.equals(minutes(runningSeconds()), minutes(before.runningSeconds()));
    }

    /** Cheaper than comparing the names. Served models are in a section. */
    private boolean hasSameNameSourcesAs(NodeState other) {
        return node.state().jobTitles().equals(other.jobTitles())
                && node.state().host().sections().equals(other.host().sections());
    }

    public boolean isCurrent() {
        return node.membership() == MemberState.ONLINE;
    }

    /** The availability of the GPU; empty for a row without one. */
    public Optional<Availability> availability() {
        return Optional.ofNullable(gpu).map(node::availability);
    }

    /** Whether the row has a GPU in this state. */
    public boolean is(Availability.State state) {
        return gpu != null && node.availability(gpu).state() == state;
    }

    public boolean isFree() {
        return gpu != null && node.isFree(gpu);
    }

    /** Whether a program holds memory on the GPU and does not use it. A model server needs its memory as long as requests arrive. */
    public boolean isIdle() {
        return gpu != null
                && FreeGpu.isIdle(gpu)
                && ServedModel.on(node.state(), gpu.index()).noneMatch(ServedModel::isInUse);
    }

    /** The worst problem of the GPU, or of its node if that prevents its use. A row without GPU has the problems of its node. */
    public Optional<Problem> problem() {
        if (!node.isInTrouble()) {
            return Optional.empty();
        }
        return problems()
                .filter(problem -> gpu == null || problem.concerns(gpu.index()))
                .findFirst();
    }

    /** The problems of the GPU, of its node as a whole, and of GPUs that have no row because they are missing; the worst first. */
    public Stream<Problem> problems() {
        return node.problems().stream()
                .filter(problem -> gpu == null
                        || problem.gpu() == null
                        || problem.gpu() == gpu.index()
                        || node.state().gpus().stream().noneMatch(other -> other.index() == problem.gpu()));
    }

    /** How much it needs attention: 0 = not at all. */
    public int severity() {
        return problem().map(problem -> problem.kind().severity()).orElse(0);
    }

    /** The reservations of the GPU. Jobs and pods can share one. */
    public List<Reservation> reservations() {
        List<Reservation> all =
                gpu == null ? List.of() : node.state().host().reservations().on(gpu.index());
        return all.isEmpty()
                ? all
                : all.stream()
                        .filter(each -> each.scheduler() != Reservation.Scheduler.CLOSED)
                        .toList();
    }

    /** For whom the GPU is reserved, each once. */
    public List<String> holders() {
        return reservations().stream().map(Reservation::user).distinct().toList();
    }

    /** Whether the GPU is reserved or allocated, and has no known user. */
    public boolean isKept() {
        List<Reservation> reservations = reservations();
        return !reservations.isEmpty()
                && users().isEmpty()
                && reservations.stream().anyMatch(each -> !each.isUnidentified());
    }

    /** Who computes on the GPU, each once; empty if that is nobody, or unknown. */
    public List<String> users() {
        List<GpuProcess> processes = reading().processes();
        if (processes == null || processes.isEmpty()) {
            return List.of();
        }
        return reading()
                .jobs()
                .map(process -> process.owner().user())
                .filter(Objects::nonNull)
                .distinct()
                .sorted()
                .toList();
    }

    /** Whether each process of this user on the GPU could belong to somebody else. */
    boolean isGuessed(String user) {
        return reading()
                .jobs()
                .map(GpuProcess::owner)
                .filter(owner -> user.equals(owner.user()))
                .allMatch(GpuProcess.Owner::isGuess);
    }

    /** To whom the time of the GPU belongs: as {@link #users}, but the namespaces of pods. */
    public List<String> accounts() {
        return users().stream().map(Pods::account).distinct().toList();
    }

    /** Whether {@code corelink run} holds the GPU for a job that has no process on it yet. Somebody may have reserved it too. */
    public boolean isStarting() {
        List<Reservation> jobs =
                reservations().stream().filter(Reservation::job).toList();
        boolean areFromOwnQueue = jobs.stream().allMatch(job -> job.scheduler() == Reservation.Scheduler.CORELINK);
        return isKept() && !jobs.isEmpty() && areFromOwnQueue;
    }

    /** The users of the jobs that a scheduler has given this GPU to. */
    public List<String> jobOwners() {
        return reservations().stream()
                .filter(each -> each.job() && !each.isUnidentified())
                .map(Reservation::user)
                .distinct()
                .toList();
    }

    /** The programs that compute on the GPU, as scripts get them. */
    public String programText() {
        return names(node.state()::title).map(WireText::program).collect(Collectors.joining(", "));
    }

    /** The names of the jobs on the GPU, or of their programs. */
    public List<String> jobNames() {
        return isStarting()
                ? titles().map(JobTitle::name).toList()
                : names(node.state()::jobName).map(WireText::program).toList();
    }

    /** The same with their IDs. */
    public List<String> jobTitles() {
        List<JobTitle> sharing = titles().filter(JobTitle::isShared).toList();
        if (sharing.size() > 1) {
            return List.of(titles().count() + " jobs: "
                    + titles().map(JobTitle::text).sorted().collect(Collectors.joining(", ")));
        }
        NodeState state = node.state();
        return isStarting()
                ? titles().map(JobTitle::text).toList()
                : names(process -> Optional.ofNullable(state.jobName(process))
                                .map(WireText::program)
                                .map(name -> state.withJobId(name, process))
                                .orElse(null))
                        .toList();
    }

    private Stream<JobTitle> titles() {
        return gpu == null ? Stream.empty() : node.state().jobsOn(gpu.index());
    }

    private Stream<String> names(Function<GpuProcess, @Nullable String> name) {
        return reading().jobs().map(name).filter(Objects::nonNull).distinct().sorted();
    }

    /** {@code "anna train.py"}: the user and the program of each process that computes on the GPU, each once. */
    public List<String> runs() {
        return reading()
                .jobs()
                .map(GpuProcess::owner)
                .filter(owner -> owner.user() != null && owner.program() != null)
                .map(owner -> owner.user() + " " + owner.program())
                .distinct()
                .sorted()
                .toList();
    }

    /** For how long the oldest process has computed on the GPU; null if that is unknown, or there is none. */
    public @Nullable Long runningSeconds() {
        return reading()
                .jobs()
                .map(process -> node.state().runningSeconds(process))
                .filter(Objects::nonNull)
                .max(Comparator.naturalOrder())
                .orElse(null);
    }

    private static @Nullable Long minutes(@Nullable Long seconds) {
        return seconds == null ? null : (Long) (seconds / 60);
    }

    /** The newest sample of the GPU; all unknown where there is none. */
    public GpuReading reading() {
        return gpu == null ? GpuReading.UNKNOWN : gpu.reading();
    }
}
