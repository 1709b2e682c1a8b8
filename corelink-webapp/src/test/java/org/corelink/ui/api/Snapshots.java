package org.corelink.ui.api;

import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.MissingNodes;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.cluster.history.EventKind;
import org.corelink.cluster.history.EventLog;
import org.corelink.cluster.history.EventLog.EventDetails;
import org.corelink.cluster.history.MetricHistory.MetricSeries;
import org.corelink.cluster.history.MetricHistory.NodeHistory;
import org.corelink.cluster.history.TrackedMetric;
import org.corelink.cluster.history.metric.StoredReadings;
import org.corelink.feature.drift.SampleDifferences;
import org.corelink.feature.maintenance.SampleWake;
import org.corelink.feature.model.SampleModels;
import org.corelink.feature.site.SampleSites;
import org.corelink.feature.usage.PeopleResources;
import org.corelink.feature.usage.hours.GpuHours;
import org.corelink.feature.usage.hours.PublishedDays;
import org.corelink.feature.usage.hours.PublishedHours;
import org.corelink.feature.usage.report.EnergyPrices;
import org.corelink.feature.usage.report.UsageReports;
import org.corelink.gossip.GossipCounters;
import org.corelink.gossip.GossipStatus;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.NodeId;
import org.corelink.gossip.RejectReason;
import org.corelink.job.QueueEngine;
import org.corelink.job.cluster.JobTracker;
import org.corelink.job.list.JobListResource;
import org.corelink.job.list.JobResources;
import org.corelink.job.reservation.ReservationControl;
import org.corelink.job.reservation.ReservationControl.Result;
import org.corelink.job.reservation.ReservationResources;
import org.corelink.job.reservation.SamplePlan;
import org.corelink.job.slurm.SlurmListing;
import org.corelink.node.Detail;
import org.corelink.node.HostReading;
import org.corelink.node.NodeMetric;
import org.corelink.node.NodeState;
import org.corelink.node.ReadingAges;
import org.corelink.node.alert.AlertReading;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuInventory.ComputeMode;
import org.corelink.node.gpu.GpuInventory.GpuIdentity;
import org.corelink.node.gpu.GpuInventory.MigPartition;
import org.corelink.node.gpu.GpuInventory.NvLink;
import org.corelink.node.gpu.GpuInventory.PowerLimits;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.gpu.PcieLink.PcieLinks;
import org.corelink.node.gpu.ThrottleReason;
import org.corelink.node.label.Label;
import org.corelink.node.link.NetworkLink;
import org.corelink.node.link.NetworkLink.Duplex;
import org.corelink.node.machine.MachineReading;
import org.corelink.node.machine.MachineReading.Disk;
import org.corelink.node.machine.MachineReading.HangingMount;
import org.corelink.node.machine.MachineReading.Port;
import org.corelink.node.machine.PreviousBoot;
import org.corelink.node.machine.WakeReading;
import org.corelink.node.reservation.Reservation;
import org.corelink.node.reservation.ReservationReading;
import org.corelink.node.system.SystemReading;
import org.corelink.node.usage.JobLoad;
import org.corelink.node.usage.UserUsage;

/** The answers for programs, for tests. */
public final class Snapshots {
    /** The moment of all of them, nanoseconds. */
    public static final long NOW_NANOS = 12_345_678_901L;

    private static final Snapshot.Release RELEASE = new Snapshot.Release("0.02.0", "k3f9a0c1");
    /** Reserves nothing. */
    private static final ReservationControl NO_RESERVATIONS = (_, _, _) -> new Result(false, "Nothing was reserved.");

    /** Readings that were never stored. */
    static final StoredReadings NO_READINGS = new StoredReadings(Path.of("no-such-folder"));

    /** Usage by the newest view only. */
    private static final UsageReports USAGE = new UsageReports(
            new EnergyPrices(
                    Path.of("no-such-folder"),
                    (_, value) -> value,
                    () -> full().view(),
                    Optional.empty(),
                    InstantSource.fixed(Instant.EPOCH)),
            () -> full().view(),
            new GpuHours(
                    Path.of("no-such-folder"),
                    true,
                    new PublishedHours(InstantSource.fixed(Instant.EPOCH)),
                    () -> full().view(),
                    () -> PublishedDays.NONE),
            runs(),
            () -> NO_READINGS);

    private static JobTracker runs() {
        JobTracker runs = new JobTracker();
        runs.look(full().view(), new Moment(Instant.parse("2026-11-23T10:00:00Z"), NOW_NANOS));
        return runs;
    }

    private static final Instant TIME = Instant.parse("2026-11-23T10:00:00Z");

    private Snapshots() {}

    /** The API with the resources of all features. */
    public static Api api(
            Supplier<Snapshot> snapshots, Function<NodeId, NodeHistory> histories, StoredReadings stored) {
        return new Api(
                snapshots,
                Documents.ofThisBuild("0.02.0", ""),
                Stream.of(
                                new ReservationResources(NO_RESERVATIONS).routes(),
                                new HistoryResources(histories, stored).routes(),
                                new JobResources(runs()).routes(),
                                new JobListResource(runs(), new SlurmListing(QueueEngine.BUILTIN, () -> {
                                            throw new AssertionError("No node has Slurm.");
                                        }))
                                        .routes(),
                                new PeopleResources(USAGE).routes(),
                                List.of(SampleDifferences.route(), SampleSites.route(), SampleWake.route()),
                                SampleModels.routes())
                        .flatMap(List::stream)
                        .toList());
    }

    /** A snapshot of the view, in which nothing has happened. */
    public static Snapshot of(ClusterView view) {
        return of(view, EventLog.EMPTY);
    }

    /** A snapshot of the view and the log. */
    public static Snapshot of(ClusterView view, EventLog log) {
        return new Snapshot(
                RELEASE,
                view,
                log,
                counters(),
                new GossipStatus(List.of("eth0 (10.0.0.7)", "eth1 (10.1.0.7)"), 425_984, 3),
                new MissingNodes(List.of("10.0.0.9 is an open node.")),
                NOW_NANOS,
                TIME);
    }

    /** A snapshot in which everything is known that can be: every field, every label. */
    public static Snapshot full() {
        List<NodeView> nodes = List.of(self(), Views.node("3fa2", 97), down());
        Detail outlier = new Detail.Outlier(Detail.Outlier.Metric.IDLE_TEMPERATURE, "79 °C", "36 °C", 11);
        Problem remark = new Problem(
                ProblemKind.CARD_DIFFERS, 0, TIME, outlier, nodes.getFirst().name());
        Map<NodeId, NodeView> observed = Views.withOthers(ClusterView.EMPTY, nodes, TIME)
                .compared(Map.of(nodes.getFirst().id(), List.of(remark)), TIME)
                .byId();
        return of(
                Views.view(
                        7, nodes.stream().map(node -> observed.get(node.id())).toArray(NodeView[]::new)),
                log());
    }

    /** An hour in which everything is known of every node. */
    public static NodeHistory history(NodeId node) {
        return new NodeHistory(
                178, TIME, courses(TrackedMetric.OF_NODE), new TreeMap<>(Map.of(0, courses(TrackedMetric.OF_GPU))));
    }

    private static List<MetricSeries> courses(List<? extends TrackedMetric<?>> metrics) {
        return metrics.stream()
                .map(metric -> new MetricSeries(metric, Arrays.asList(0, null, 64)))
                .toList();
    }

    /** The node that answers; it tells all that a node can. */
    public static NodeView self() {
        NodeState state = new NodeState(
                        "0.02.0",
                        false,
                        List.of(gpu(), lost()),
                        "GPU is lost",
                        1_000,
                        10_000,
                        -0.0035,
                        1.2,
                        93_784L,
                        host())
                .with(new AlertReading(Instant.parse("2027-01-01T00:00:00Z"), null, List.of()));
        NodeView node = Views.heardAt(Views.saying(Views.named("ws1", Views.node("0001")), state), NOW_NANOS);
        return Views.self(Views.since(node, TIME));
    }

    /** A node that is down, with the last that it said. */
    public static NodeView down() {
        return Views.since(Views.with(Views.node("dead", 55, 66), MemberState.DOWN, "its port is closed"), TIME);
    }

    /** A log with an event of each kind. */
    public static EventLog log() {
        List<EventDetails> news = new ArrayList<>();
        for (EventKind kind : EventKind.values()) {
            List<Integer> gpus = kind == EventKind.GPU_LOST ? List.of(1, 2) : List.of();
            news.add(new EventDetails(kind, down().id(), "dead", gpus, 1, "because of " + kind.word()));
        }
        return EventLog.EMPTY.with(news, TIME);
    }

    /** Something that has happened to the node that is down. */
    public static EventDetails news(String reason) {
        return new EventDetails(EventKind.LIMITED, down().id(), "dead", List.of(), 1, reason);
    }

    private static GossipCounters counters() {
        GossipCounters zero = GossipCounters.ZERO;
        Map<RejectReason, Long> rejected = Stream.of(RejectReason.values())
                .collect(Collectors.toMap(Function.identity(), reason -> reason == RejectReason.FORGED ? 5L : 0L));
        return new GossipCounters(105, zero.accepted(), 10, rejected, 9_000, zero.sent(), 40, 4_000, 1, 2, 3, 4, 5, 0);
    }

    private static HostReading host() {
        return SamplePlan.addTo(HostReading.of(
                        List.of(new NetworkLink("eth0", 1_000, 10_000, Duplex.FULL)),
                        "chrony",
                        new SystemReading(
                                metrics(),
                                "6.1.0-18-amd64",
                                "4d5c",
                                List.of(new Label("gpu-class", "a\"b\\"), new Label("rack", "r3")),
                                new MachineReading(
                                                List.of(
                                                        new Disk("/", 100_000, 50_000),
                                                        new Disk("/dev/shm", 8_000, 7_000)),
                                                List.of(new HangingMount("/home", "nas:/home")),
                                                List.of(new Port("mlx5_0/1", 100_000, 200_000, 2)),
                                                List.of("libc6"),
                                                new PreviousBoot(PreviousBoot.End.SHUTDOWN, ""))
                                        .with(WakeReading.of("3cecef001122"))),
                        new GpuSample.Origin("NVML", "libnvidia-ml.so.1 is loaded", "the driver hung"),
                        ReadingAges.of(source -> 500L))
                .withUsage(List.of(new UserUsage("anna", 90, 480, 60)))
                .with(JobLoad.SECTION, List.of(new JobLoad(4700, 4711, 5, 3.9, 12, 2_048L, 120L, 0L, 7, null)))
                .with(new ReservationReading(
                        List.of(new Reservation(
                                List.of(0, 1),
                                "anna",
                                Instant.parse("2026-11-23T18:00:00Z"),
                                "thesis run",
                                Instant.parse("2026-11-23T07:30:00Z"),
                                false)),
                        null,
                        List.of())));
    }

    /** Every metric has a value. */
    private static Map<NodeMetric, Double> metrics() {
        Map<NodeMetric, Double> metrics =
                Stream.of(NodeMetric.values()).collect(Collectors.toMap(Function.identity(), _ -> 42.0));
        metrics.put(NodeMetric.CPU, 12.5);
        metrics.put(NodeMetric.MEMORY_TOTAL, 64_000.0);
        metrics.put(NodeMetric.MEMORY_AVAILABLE, 32_000.0);
        metrics.put(NodeMetric.DISK_TOTAL, 100_000.0);
        metrics.put(NodeMetric.DISK_FREE, 50_000.0);
        metrics.put(NodeMetric.DISK_OWN, 0.12);
        metrics.put(NodeMetric.PROCESS_CPU, 0.4);
        metrics.put(NodeMetric.PROCESS_MEMORY, 148.0);
        return metrics;
    }

    private static Gpu lost() {
        GpuInventory inventory = GpuInventory.of(1, "RTX A6000", PcieLink.UNKNOWN);
        return new Gpu(inventory, GpuReading.UNKNOWN, GpuCondition.ofFault("GPU is lost"));
    }

    /** A GPU whose driver gives everything. */
    private static Gpu gpu() {
        PcieLink link = new PcieLink(4, 16);
        GpuInventory inventory = new GpuInventory(
                0,
                "H100 80GB HBM3",
                new GpuIdentity("00000000:41:00.0", "GPU-8f9a", "1320", "96.00", "550.54", "12.4"),
                81_559,
                new PowerLimits(700, 200, 700),
                new PcieLinks(new PcieLink(1, 16), link, link, link),
                new MigPartition(true, List.of(new MigPartition.Instance(0, 1, 0, 16, 100, 10_000))),
                ComputeMode.EXCLUSIVE_PROCESS,
                List.of(new NvLink(0, true)));
        Map<GpuMetric, Integer> values =
                Stream.of(GpuMetric.values()).collect(Collectors.toMap(Function.identity(), metric -> 42));
        values.put(GpuMetric.PERFORMANCE_STATE, 2);
        GpuReading reading = new GpuReading(
                values,
                EnumSet.of(ThrottleReason.POWER_CAP),
                List.of(new GpuProcess(
                        4711,
                        GpuProcess.Type.COMPUTE_AND_GRAPHICS,
                        2_048,
                        new GpuProcess.Owner(
                                "anna", "train.py", "python train.py --key=secret", "0123456789ab", 1_500L))));
        return new Gpu(inventory, reading, GpuCondition.WORKING);
    }

    /** What JSON could leak; none of it may be in an answer. */
    public static Set<String> secrets() {
        return Set.of("python train", "--key", "secret");
    }
}
