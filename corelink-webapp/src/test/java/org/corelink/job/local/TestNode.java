package org.corelink.job.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.NodeId;
import org.corelink.gossip.Payload;
import org.corelink.job.Exit;
import org.corelink.job.JobLabels;
import org.corelink.job.JobRecord;
import org.corelink.job.QueueOrder;
import org.corelink.job.WorkerActivity;
import org.corelink.job.cluster.JobExchange;
import org.corelink.job.cluster.JobTracker;
import org.corelink.job.queue.FormerQueue;
import org.corelink.job.queue.GpuRequest;
import org.corelink.job.queue.Moment;
import org.corelink.job.queue.NodeQueue;
import org.corelink.job.queue.QueueClient;
import org.corelink.job.queue.QueueClient.Presence;
import org.corelink.job.queue.QueueEffect;
import org.corelink.job.queue.QueueEvent;
import org.corelink.node.HostReading;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.gpu.ThrottleReason;
import org.corelink.node.launcher.Launcher;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.machine.MachineReading;
import org.corelink.node.machine.PreviousBoot;
import org.corelink.node.owner.ProcessContainer;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.reservation.ReservationReading;
import org.corelink.node.reservation.Reservations;
import org.corelink.node.slurm.SlurmStatus;
import org.jspecify.annotations.Nullable;

/** A node with four GPUs, whose processes the test starts and ends. Its recorder, journal and exchange are real. */
final class TestNode implements JobHost {
    static final long LAUNCHER = 100;
    static final long UPTIME = 90_000;
    static final Instant START = Instant.parse("2026-12-21T01:00:00Z");

    final NodeId id;
    final Path data;
    final Map<Long, WorkerActivity> activities = new HashMap<>();
    final Map<Long, List<String>> commands = new HashMap<>();
    final Set<Long> suspended = new HashSet<>();
    final Set<Long> outOfMemory = new HashSet<>();
    final Map<String, RunningProcess> leases = new HashMap<>();
    final List<Reservation> allocations = new ArrayList<>();
    final Map<String, SlurmStatus> slurm = new HashMap<>();
    final Set<String> unconfirmed = new HashSet<>();
    private final String name;
    private final BiConsumer<NodeId, Payload> network;
    private final Map<Integer, GpuProcess> processes = new HashMap<>();
    private final Map<Integer, List<Integer>> loads = new HashMap<>();
    private final Map<Long, OptionalInt> statuses = new HashMap<>();

    private final Map<Long, RunningProcess> started = new HashMap<>();

    final List<Long> finished = new ArrayList<>();
    final List<QueueEffect> effects = new ArrayList<>();
    /** The test decides which job starts where. */
    NodeQueue queue;

    JobRecorder recorder;
    JobTracker tracker;
    JobExchange exchange;
    Launcher.Kind kind = Launcher.Kind.RANKS;
    Launcher.Evidence evidence = Launcher.Evidence.PROCESS_TREE;
    long launcher = LAUNCHER;
    long number = 7;
    int restarts;
    String program = "train.py";
    String run = "";
    Set<ThrottleReason> throttled = Set.of();

    @Nullable
    Exit containerExit;

    @Nullable
    PreviousBoot previousBoot;

    /** That of the next job, if it is detached. */
    @Nullable
    RunningProcess wrapper;

    boolean isOnline = true;
    boolean isDriverHung;
    boolean isShuttingDown;

    /** Whether it publishes only what releases without records do. */
    boolean isLegacy;

    /** How far its clock is ahead. */
    Duration clockError = Duration.ZERO;

    private int second;
    private long bootSecond = -UPTIME;
    private int servers;

    TestNode(String name, Path parent, BiConsumer<NodeId, Payload> network) throws IOException {
        this.name = name;
        this.network = network;
        id = new NodeId(name);
        data = Files.createDirectories(parent.resolve(name));
        startServer();
    }

    /** Without {@link #stopServer} before, this is a start after {@code kill -9}. */
    void startServer() {
        recorder =
                new JobRecorder(new JournalDirectory(data), this, () -> new Tick(now(), Duration.ofSeconds(uptime())));
        recorder.useSlurm(() -> unconfirmed);
        recorder.useQueue(() -> leases, number -> {
            finished.add(number);
            queue.on(new QueueEvent.Finished(number), moment());
        });
        queue = new NodeQueue(QueueOrder.FAIR, boot(), recorder.numbers(), recorder.records()::find);
        finish(queue.resume(
                new FormerQueue(recorder.takeRunJobs(), List.of(), recorder.records(), _ -> _ -> false), moment()));
        tracker = new JobTracker();
        tracker.replicas().useOwn(id, name, recorder.records());
        exchange = new JobExchange(++servers, Optional.of(recorder.records()), tracker.replicas(), network);
    }

    void stopServer() {
        recorder.close();
    }

    /** The host is off until this second. */
    void boot(int next, PreviousBoot.End previous) {
        second = next;
        bootSecond = next - 30L;
        previousBoot = new PreviousBoot(previous, "");
        processes.clear();
        leases.clear();
        isShuttingDown = false;
        startServer();
    }

    Instant now() {
        return START.plusSeconds(second).plus(clockError);
    }

    private long uptime() {
        return second - bootSecond;
    }

    /** It starts when the test first names it. */
    RunningProcess process(long pid) {
        return started.computeIfAbsent(pid, _ -> new RunningProcess(pid, 1_000, 100 * uptime()));
    }

    /** Calls {@code corelink run}, which has to wait. */
    RunRequest queue(long pid, String job) {
        RunRequest request = new RunRequest(
                process(pid),
                "anna",
                job,
                1,
                Duration.ofSeconds(uptime()),
                new JobRecord.JobCommand("python " + job + " --token secret", "/home/anna", ""),
                wrapper);
        apply(new QueueEvent.Submit(
                0,
                new GpuRequest(
                        QueueClient.command(request.process()),
                        "anna",
                        job,
                        1,
                        _ -> false,
                        null,
                        request.since(),
                        wrapper),
                JobLabels.of(wrapper == null ? JobLabels.Starter.RUN : JobLabels.Starter.DETACHED, "anna", job, "", 1),
                request.command(),
                null,
                true,
                null));
        return request;
    }

    /** Later workers belong to this job. */
    void grant(RunRequest request, int gpu) {
        launcher = request.process().pid();
        evidence = Launcher.Evidence.CORELINK_RUN;
        run = launcher + "." + request.process().start();
        leases.put(run, request.process());
        // The test's leases decide which GPUs are taken.
        queue.snapshot().leases().stream()
                .filter(lease -> lease.reservation().gpus().contains(gpu))
                .forEach(lease -> apply(new QueueEvent.Finished(numberOf(lease.process()))));
        apply(new QueueEvent.Sample(
                List.of(QueueSimulation.gpu(gpu)),
                Duration.ofDays(999),
                new Reservations(List.of()),
                List.of(),
                null,
                true));
        apply(new QueueEvent.Submit(
                0,
                new GpuRequest(
                        QueueClient.command(request.process()),
                        "anna",
                        request.name(),
                        1,
                        _ -> true,
                        null,
                        request.since(),
                        request.wrapper()),
                JobLabels.of(JobLabels.Starter.RUN, "anna", request.name(), "", 1),
                request.command(),
                null,
                true,
                null));
        apply(new QueueEvent.Claim(numberOf(request.process()), "", request.process(), request.wrapper(), false));
    }

    private long numberOf(RunningProcess process) {
        return recorder.runProcesses().entrySet().stream()
                .filter(each -> each.getValue().equals(process))
                .findFirst()
                .orElseThrow()
                .getKey();
    }

    private Moment moment() {
        return new Moment(now(), Duration.ofSeconds(uptime()));
    }

    void apply(QueueEvent event) {
        finish(queue.on(event, moment()));
    }

    /** The command of a queued job has exited. */
    void leave(long pid) {
        apply(new QueueEvent.Contact(QueueClient.command(process(pid)), Presence.GONE, ""));
    }

    private void finish(NodeQueue.Step step) {
        recorder.append(step.entries());
        effects.addAll(step.effects());
        for (QueueEffect effect : step.effects()) {
            if (effect instanceof QueueEffect.Publish(JournalEntry entry)) {
                recorder.publish(entry);
            }
        }
        if (!step.entries().isEmpty()) {
            apply(new QueueEvent.Written(step.number(), recorder.write()));
        }
    }

    void start(int gpu, long pid) {
        Launcher parent = new Launcher(process(launcher), evidence, kind, List.of(), restarts, run);
        GpuProcess.Owner owner =
                new GpuProcess.Owner("anna", program, null, null, uptime() / 60, process(pid), null, number, parent);
        processes.put(gpu, new GpuProcess(pid, GpuProcess.Type.COMPUTE, 1_024, owner));
        load(gpu, 98, 600);
    }

    void load(int gpu, int percent, int watts) {
        loads.put(gpu, List.of(percent, watts));
    }

    /** {@code status} is as {@code wait} returns it; negative if unknown. */
    void exit(long pid, int status) {
        exitStillListed(pid, status);
        processes.values().removeIf(process -> process.pid() == pid);
    }

    void exitStillListed(long pid, int status) {
        statuses.put(pid, status < 0 ? OptionalInt.empty() : OptionalInt.of(status));
        leases.values().remove(process(pid));
    }

    /** Its records in the order of their numbers. */
    List<JobRecord> records() {
        return recorder.records().select(_ -> true).stream()
                .sorted(Comparator.comparingLong(JobRecord::number))
                .toList();
    }

    /** Moves on to this second of the test, and returns the node as others see it. */
    NodeView at(int next) {
        second = next;
        NodeState sample = new NodeState(
                        "0.02.1",
                        false,
                        IntStream.range(0, 4).mapToObj(this::gpu).toList(),
                        null,
                        100_000,
                        100_000,
                        null,
                        1,
                        uptime())
                .with(new ReservationReading(allocations, null, List.of()));
        NodeState state = previousBoot == null
                ? sample
                : sample.with(sample.host()
                        .system()
                        .with(new MachineReading(List.of(), List.of(), List.of(), List.of(), previousBoot)));
        recorder.update(state);
        HostReading host = recorder.addTo(state.host());
        NodeView node = Views.saying(Views.node(name, 1), state.withHost(isLegacy ? host : exchange.addTo(host)));
        return isOnline ? node : Views.with(node, MemberState.DOWN, "its port is closed");
    }

    private Gpu gpu(int index) {
        GpuProcess process = processes.get(index);
        List<Integer> load = process == null ? List.of(0, 70) : loads.get(index);
        return new Gpu(
                GpuInventory.of(index, "H100", PcieLink.UNKNOWN),
                new GpuReading(
                        Map.of(
                                GpuMetric.UTILIZATION,
                                load.get(0),
                                GpuMetric.POWER,
                                load.get(1),
                                GpuMetric.POWER_LIMIT,
                                700),
                        throttled,
                        isDriverHung ? null : process == null ? List.of() : List.of(process)),
                GpuCondition.WORKING);
    }

    @Override
    public String boot() {
        return "boot" + bootSecond;
    }

    @Override
    public ProcessWatch watch(RunningProcess process) {
        boolean wasThere = isRunning(process);
        return new ProcessWatch() {
            @Override
            public Optional<Exit> poll(long uptimeSeconds) {
                return Optional.ofNullable(statuses.get(process.pid()))
                        .map(status -> Exit.of(
                                wasThere ? status : OptionalInt.empty(),
                                "",
                                outOfMemory.contains(process.pid()),
                                uptimeSeconds));
            }

            @Override
            public WorkerActivity activity(long uptimeSeconds) {
                return activities.getOrDefault(process.pid(), WorkerActivity.UNKNOWN);
            }

            @Override
            public boolean isSuspended() {
                return suspended.contains(process.pid());
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public boolean isRunning(RunningProcess process) {
        return !statuses.containsKey(process.pid());
    }

    @Override
    public String name(RunningProcess process) {
        return "tensorboard";
    }

    @Override
    public List<String> arguments(RunningProcess process) {
        return commands.getOrDefault(process.pid(), List.of());
    }

    @Override
    public String directory(RunningProcess process) {
        return "/home/anna";
    }

    @Override
    public Optional<ProcessContainer> container(RunningProcess process) {
        return Optional.ofNullable(containerExit).map(_ -> new ProcessContainer("a39b8ada62dd", "docker"));
    }

    @Override
    public CompletableFuture<Optional<SlurmStatus>> askSlurm(String job) {
        return CompletableFuture.completedFuture(Optional.ofNullable(slurm.get(job)));
    }

    @Override
    public CompletableFuture<Optional<Exit>> askEngine(ProcessContainer container) {
        return CompletableFuture.completedFuture(Optional.ofNullable(containerExit));
    }

    @Override
    public boolean mayBeShuttingDown() {
        return isShuttingDown;
    }

    @Override
    public void close() {}
}
