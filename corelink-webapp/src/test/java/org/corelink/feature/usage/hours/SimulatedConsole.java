package org.corelink.feature.usage.hours;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.cluster.history.metric.StoredReadings;
import org.corelink.feature.usage.SimulatedJobs;
import org.corelink.feature.usage.SimulatedJobs.Job;
import org.corelink.feature.usage.SimulatedJobs.Pause;
import org.corelink.feature.usage.report.EnergyPrices;
import org.corelink.feature.usage.report.UsageReport;
import org.corelink.feature.usage.report.UsageReports;
import org.corelink.job.cluster.JobTracker;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.label.Label;
import org.corelink.node.usage.EnergyDays;
import org.corelink.node.usage.HoursReading;
import org.corelink.node.usage.UserDays;

/** A console and its host in virtual time. Seconds count from the begin of the simulation. */
public final class SimulatedConsole {
    /** Power of a GPU with a program, and without one. */
    public static final int BUSY_WATTS = 500;

    public static final int IDLE_WATTS = 50;

    private static final Set<Integer> BUSY = Set.of(0, 1, 2, 3);

    private final String name;
    private final int gpus;
    private final Path data;
    private final long start;
    private final SimulatedJobs jobs;
    private final List<Pause> hostOff;
    private final List<Pause> off;

    /** By how much the clock of the host is wrong at a second. */
    private final LongUnaryOperator clockError;

    private List<Gpu> current = List.of();

    /** When the next program starts or ends. */
    private long change;

    private long now;
    private long boot;
    private boolean isRunning;
    private String text = "";
    private UsageCount count;
    private PublishedHours published;
    private GpuHours hours;
    private EnergyPrices prices;

    /** Nodes of which this console has heard, by name. */
    private final Map<String, NodeView> others = new TreeMap<>();

    private List<Label> labels = List.of();

    public SimulatedConsole(
            String name,
            int gpus,
            Path data,
            Instant start,
            SimulatedJobs jobs,
            List<Pause> hostOff,
            List<Pause> off,
            LongUnaryOperator clockError) {
        this.name = name;
        this.gpus = gpus;
        this.data = data;
        this.start = start.getEpochSecond();
        this.jobs = jobs;
        this.hostOff = hostOff;
        this.off = off;
        this.clockError = clockError;
        if (off.stream().noneMatch(pause -> pause.isAt(0))) {
            startConsole();
        }
    }

    private HostTime time() {
        return new HostTime(start + now + clockError.applyAsLong(now), Long.toHexString(boot), now - boot + 600);
    }

    private void startConsole() {
        count = new UsageCount(UsageText.read(text, time()), time());
        published = new PublishedHours(() -> Instant.ofEpochSecond(time().epochSeconds()));
        hours = new GpuHours(data, true, published, this::view, this::days);
        prices = new EnergyPrices(
                data,
                (_, value) -> value,
                this::view,
                Optional.empty(),
                () -> Instant.ofEpochSecond(time().epochSeconds()));
        isRunning = true;
    }

    private ClusterView view() {
        return Views.view(
                1,
                Stream.concat(Stream.of(Views.self(node())), others.values().stream())
                        .toArray(NodeView[]::new));
    }

    private NodeView node() {
        NodeView node = Views.node(name, 1);
        NodeState labelled = Views.labelled(node.state(), labels);
        return Views.saying(node, labelled.with(new HoursReading(null, null, hours.formerLabels())));
    }

    /** Gives this node the label with the price of energy. */
    public void setPrice(String price) {
        labels = List.of(new Label(Label.ENERGY_PRICE, price));
    }

    /** What this node publishes in turns. */
    PublishedDays days() {
        long epochSeconds = count.time(time()).epochSeconds();
        return new PublishedDays(count.log().days(epochSeconds), count.log().energy(epochSeconds));
    }

    public boolean isRunning() {
        return isRunning;
    }

    /** A minute passes. */
    public void pass(long second) {
        now = second;
        if (hostOff.stream().anyMatch(pause -> pause.isAt(second))) {
            boot = second + 60;
        }
        boolean isOff = off.stream().anyMatch(pause -> pause.isAt(second));
        if (isOff && isRunning) {
            hours.save();
            text = UsageText.write(count.log(), count.counted());
            isRunning = false;
        } else if (!isOff && !isRunning) {
            startConsole();
        }
        if (isRunning) {
            Map<Integer, Double> watts = gpus().stream()
                    .collect(Collectors.toMap(
                            Gpu::index, gpu -> gpu.reading().values().get(GpuMetric.POWER) / 1.0));
            count.add(new GpuShares(gpus(), BUSY, watts), time());
        }
    }

    private List<Gpu> gpus() {
        if (now >= change) {
            current = gpusNow();
            change = jobs.nextChange(now);
        }
        return current;
    }

    private List<Gpu> gpusNow() {
        Map<Integer, List<Job>> running =
                jobs.jobs().stream().filter(job -> job.runsAt(now)).collect(Collectors.groupingBy(Job::gpu));
        return IntStream.range(0, gpus)
                .mapToObj(gpu -> gpu(gpu, running.getOrDefault(gpu, List.of())))
                .toList();
    }

    private Gpu gpu(int index, List<Job> running) {
        List<GpuProcess> processes = new ArrayList<>();
        for (Job job : running) {
            long started = Math.max(0, (job.begin() - boot + 600) / 60);
            processes.add(new GpuProcess(
                    7, GpuProcess.Type.COMPUTE, null, GpuProcess.Owner.ofProgram(job.user(), "train.py", started)));
        }
        return new Gpu(
                GpuInventory.of(index, "H100", PcieLink.UNKNOWN),
                new GpuReading(
                        Map.of(GpuMetric.UTILIZATION, 97, GpuMetric.POWER, running.isEmpty() ? IDLE_WATTS : BUSY_WATTS),
                        null,
                        processes),
                GpuCondition.WORKING);
    }

    /** Receives the heartbeats with all turns of another node. */
    public void receive(SimulatedConsole other) {
        NodeView node = other.node();
        others.put(other.name, node);
        PublishedDays all = other.days();
        for (int turn = 0; turn < Math.max(all.users().size(), all.energy().size()); turn++) {
            UserDays user = all.users().get(turn % all.users().size());
            EnergyDays energy = all.energy().get(turn % all.energy().size());
            published.add(
                    node.id(),
                    other.name,
                    node.state().with(new HoursReading(user, energy, other.hours.formerLabels())));
        }
    }

    /** Stores what has come. */
    public void look() {
        hours.look();
        prices.look();
    }

    /** The report that the page shows. */
    public UsageReport report(UsagePeriod period, String group) throws IOException {
        return new UsageReports(prices, this::view, hours, new JobTracker(), () -> new StoredReadings(data))
                .of(period, group);
    }

    @Override
    public String toString() {
        return name;
    }
}
