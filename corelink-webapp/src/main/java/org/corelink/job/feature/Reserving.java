package org.corelink.job.feature;

import jakarta.servlet.http.HttpServlet;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.corelink.auth.Permission;
import org.corelink.auth.access.AuditLog;
import org.corelink.cluster.ClusterState.FoundProblem;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.simulation.Demo;
import org.corelink.cluster.simulation.SimulatedNodes;
import org.corelink.gossip.NodeId;
import org.corelink.job.QueueEngine;
import org.corelink.job.QueueOrder;
import org.corelink.job.cluster.JobPart;
import org.corelink.job.cluster.JobTracker;
import org.corelink.job.command.JobIdCommands;
import org.corelink.job.local.JobRecorder;
import org.corelink.job.queue.GpuRequest;
import org.corelink.job.queue.PendingReboot;
import org.corelink.job.queue.QueueEffect.Outcome;
import org.corelink.job.queue.QueueEffect.Reply;
import org.corelink.job.queue.QueueReading;
import org.corelink.job.reservation.ReservationCommands;
import org.corelink.job.reservation.ReservationControl;
import org.corelink.job.reservation.ReservationControl.Result;
import org.corelink.job.reservation.ReservationResources;
import org.corelink.job.reservation.ReservationService;
import org.corelink.job.reservation.ReservationService.Accounts;
import org.corelink.job.reservation.ReservationServlet;
import org.corelink.job.reservation.SimulatedPlans;
import org.corelink.job.run.JobOutput;
import org.corelink.job.run.Placement;
import org.corelink.job.run.QueueServer;
import org.corelink.job.run.RunService;
import org.corelink.job.run.RunnerUnit;
import org.corelink.job.run.SlurmGate;
import org.corelink.job.run.SlurmService;
import org.corelink.job.run.SweepIds;
import org.corelink.job.slurm.GpuDevices;
import org.corelink.job.slurm.SlurmListing;
import org.corelink.job.slurm.SlurmLookup;
import org.corelink.job.slurm.SlurmNode;
import org.corelink.node.AllocationWatch;
import org.corelink.node.HostReading;
import org.corelink.node.NodeMetric;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.reservation.PlanReading;
import org.corelink.node.reservation.ReservationReading;
import org.corelink.node.slurm.SlurmJobs;
import org.corelink.shared.Impure;
import org.corelink.shared.files.FolderWatch;
import org.corelink.shared.text.CommandStyle;
import org.corelink.ui.Feature;
import org.corelink.ui.api.Route;
import org.corelink.ui.context.Console;
import org.corelink.ui.context.ConsoleFacts;
import org.corelink.ui.terminal.LocalCommand;
import org.corelink.ui.terminal.LocalReply;

/** Reserves GPUs: for people on pages, for programs by the API, and for {@code corelink --run}. */
@Impure
public final class Reserving implements Feature {
    private static final String TURNED_OFF =
            "Reservations are turned off on this node because CoreLink runs with --people no. Use another node.";

    private final Console console;

    private final QueueEngine engine;
    private final SlurmJobs slurm = SlurmJobs.ofHost();
    private final AllocationWatch jobs;

    /** Empty if this node publishes nothing about its users. */
    private final Optional<ReservationService> service;

    private final QueueOrder order;
    private final Optional<QueueServer> queue;
    private final List<LocalCommand> runCommands;
    private final Optional<JobRecorder> recorder;

    // Guarded by this.
    private Optional<SimulatedPlans> simulated = Optional.empty();

    /**
     * Reserves no GPU yet.
     *
     * @param recorder empty if this node publishes nothing about its users
     * @param unit starts the processes that run detached jobs
     * @param publish makes this node publish what has changed; returns at once
     * @param sampleGpus makes it read its GPUs; returns at once
     */
    public Reserving(
            Console console,
            Path data,
            Optional<JobRecorder> recorder,
            QueueEngine engine,
            QueueOrder order,
            boolean takesTurnsInSlurm,
            Accounts accounts,
            RunnerUnit unit,
            Runnable publish,
            Runnable sampleGpus) {
        this.console = console;
        this.engine = engine;
        this.recorder = recorder;
        if (engine == QueueEngine.SLURM) {
            slurm.expectDaemon();
        }
        // No scheduler has the demo's GPUs.
        jobs = console.run(
                isDemo()
                        ? new AllocationWatch(List.of(), this::gpus, publish)
                        : AllocationWatch.start(slurm, this::gpus, publish));
        recorder.ifPresent(own -> own.useSlurm(slurm::unconfirmed));
        SlurmListing listing = console.run(new SlurmListing(engine, SlurmJobs.ofHost()::cluster));
        console.add(SlurmListing.class, listing);

        service = recorder.isPresent()
                ? Optional.of(new ReservationService(
                        console.get(NodeId.class),
                        data,
                        jobs,
                        accounts,
                        console.get(AuditLog.class),
                        console::view,
                        console.get(ConsoleFacts.class)::mode,
                        (node, booking) -> simulated().flatMap(plans -> plans.apply(node, booking)),
                        publish))
                : Optional.empty();
        this.order = order;
        service.ifPresent(running -> console.get(FolderWatch.class)
                .repeat("the check for a pending reboot", FolderWatch.ROUND, running::readRestart));
        queue = service.map(running -> console.run(new QueueServer(
                running.book(),
                order,
                recorder.orElseThrow(),
                console.get(AuditLog.class),
                new QueueServer.Node(data, console::view, publish, sampleGpus, jobs::renew),
                unit)));
        runCommands = queue.map(runs -> new RunService(
                                runs,
                                recorder.orElseThrow(),
                                accounts,
                                new SlurmService(
                                        listing,
                                        jobs,
                                        recorder.orElseThrow(),
                                        runs.messages(),
                                        new SlurmGate(runs, jobs, slurm, recorder.orElseThrow()),
                                        takesTurnsInSlurm),
                                new SweepIds((since, filter) -> findJobs(since, filter, listing)))
                        .commands((user, text) ->
                                console.get(JobTracker.class).onNotes(user, text, console.view(), Instant.now())))
                .orElse(List.of());
        queue.ifPresent(runs -> console.add(JobOutput.class, runs.output()));
        queue.ifPresent(QueueServer::start);
    }

    /** A rerun, which searches all records, can be of a job that never started in Slurm. Its command has just asked for Slurm's list. */
    private List<JobPart> findJobs(Instant since, Predicate<JobPart> filter, SlurmListing listing) {
        JobTracker tracker = console.get(JobTracker.class);
        if (!listing.isEngine() || !since.equals(Instant.MIN)) {
            return tracker.records(since, filter);
        }
        SlurmLookup.Reader root = new SlurmLookup.Reader(null, true, null);
        return SlurmLookup.since(Instant.now().minus(Duration.ofMinutes(1)), listing, tracker, console.view(), root)
                .recordsAndRows(since, filter);
    }

    private boolean isDemo() {
        return console.find(Demo.class).orElse(Demo.NONE) != Demo.NONE;
    }

    /** Cancels those of these jobs that are still queued. */
    public Reply cancel(Collection<Long> numbers) {
        return queue.map(runs -> runs.cancel(numbers)).orElse(new Reply(0, Outcome.DONE, List.of()));
    }

    /** Simulated nodes start after the features. */
    private synchronized Optional<SimulatedPlans> simulated() {
        if (simulated.isEmpty()) {
            simulated = console.find(SimulatedNodes.class).map(nodes -> SimulatedPlans.of(nodes, Instant.now()));
        }
        return simulated;
    }

    private List<Gpu> gpus() {
        return console.view().self().map(node -> node.state().gpus()).orElse(List.of());
    }

    private ReservationControl control() {
        return service.<ReservationControl>map(running -> running).orElse((_, _, _) -> new Result(false, TURNED_OFF));
    }

    @Override
    public List<Route> routes() {
        return new ReservationResources(control()).routes();
    }

    @Override
    public List<LocalCommand> localCommands() {
        // Commands can only connect from now on.
        queue.ifPresent(runs -> runs.openAfter(RunService.RETURN));
        Stream<LocalCommand> reserving = service.map(running -> Stream.concat(
                        runCommands.stream(), new ReservationCommands(running.desk()).commands().stream()))
                .orElseGet(() -> ReservationCommands.refusing(TURNED_OFF).stream());
        JobTracker tracker = console.get(JobTracker.class);
        Placement placement = new Placement(
                console::view,
                filter -> tracker.records(Instant.now().minusSeconds(60), filter),
                tracker::pauses,
                tracker::onSentElsewhere,
                engine);
        LocalCommand queueEngine = LocalCommand.forAnyone("queue-engine", _ -> LocalReply.ok(engine.name()));
        return Stream.of(
                        reserving,
                        placement.commands().stream(),
                        Stream.of(
                                queueEngine,
                                LocalCommand.forViewers("gpu-devices", _ -> GpuDevices.describe(console.view()))),
                        new JobIdCommands(tracker, recorder).all().stream())
                .flatMap(commands -> commands)
                .toList();
    }

    @Override
    public Map<String, HttpServlet> servlets() {
        return Map.of(
                ReservationServlet.PATH,
                new ReservationServlet(
                        control(), console.get(Permission.class), console::view, console.get(CommandStyle.class)));
    }

    @Override
    public HostReading published(HostReading host) {
        return withReservations(slurmName()
                .map(name -> host.with(SlurmNode.SECTION, new SlurmNode(name, engine, slurm.closure())))
                .orElse(host));
    }

    /** With {@code queue = slurm}, a node also counts as Slurm's while slurmd is stopped. */
    private Optional<String> slurmName() {
        return slurm.nodeName()
                .filter(_ -> !isDemo())
                .or(() -> Optional.of("").filter(_ -> engine == QueueEngine.SLURM))
                .map(name -> name.isEmpty() ? console.get(ConsoleFacts.class).node() : name)
                .map(name -> SlurmNode.isName(name) ? name : "localhost");
    }

    private HostReading withReservations(HostReading host) {
        if (service.isEmpty()) {
            // The names do not leave this node, but the GPUs of jobs must not count as free.
            return host.with(new ReservationReading(jobs.allocations(), null, List.of()));
        }
        ReservationService running = service.get();
        List<GpuRequest> line = queue.orElseThrow().snapshot().line().get();
        QueueReading reading = QueueReading.of(line, order);
        return reading.addTo(running.book().isRestartPending() ? host.with(PendingReboot.SECTION, true) : host)
                .with(running.reading())
                .with(PlanReading.SECTION, running.plans(reading))
                .with(host.system().with(Map.of(NodeMetric.WAITING, (double) line.size())));
    }

    @Override
    public Stream<FoundProblem> problems() {
        Instant now = Instant.now();
        return console.view().nodes().stream().flatMap(node -> SlurmNode.problem(node, now).stream());
    }

    @Override
    public boolean needsNewestReadings() {
        return queue.map(QueueServer::snapshot)
                .filter(runs -> runs.waiting() > 0 && !runs.holdsAllGpus())
                .isPresent();
    }

    @Override
    public void onNodes(List<NodeView> changed) {
        service.ifPresent(running -> running.onNodes(changed));
        queue.filter(_ -> changed.stream().anyMatch(NodeView::self)).ifPresent(QueueServer::onSample);
    }

    @Override
    public void look(ClusterView view, Moment now) {
        service.ifPresent(running -> {
            queue.orElseThrow().updatePauses(console.get(JobTracker.class), view, now);
            running.look();
            var _ = simulated();
        });
    }
}
