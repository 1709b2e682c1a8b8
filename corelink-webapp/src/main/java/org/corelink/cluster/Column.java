package org.corelink.cluster;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.corelink.cluster.Meaning.Amount;
import org.corelink.cluster.Meaning.Words;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.Unit;
import org.jspecify.annotations.Nullable;

/**
 * A column of the table of GPUs: its cells, and what it means to searching and sorting. Most show one {@link GpuMetric}. A
 * metric that is not shown in a column below gets one of its own.
 */
public final class Column implements Comparable<Column> {
    public static final Column NODE =
            ofNode("node", Shown.ALWAYS, Words.of(row -> row.node().name()), NodeCells::name);

    /** How current its values are, in words. */
    public static final Column STATE = ofNode("state", Shown.DEFAULT, NodeCells.STATES, NodeCells::state);

    public static final Column GPU = ofGpu(
            "gpu",
            Shown.DEFAULT,
            count(row -> row.gpu() == null ? null : row.gpu().index()),
            gpu -> Cell.of(Integer.toString(gpu.index())));

    /** Model of the GPU, or why there is none. */
    public static final Column MODEL = new Column(
            "model",
            Shown.DEFAULT,
            false,
            Words.of(row -> model(row, UnaryOperator.identity())),
            row -> Cell.of(model(row, WireText::gpuProblem)));

    /** Share of time in which the GPU worked. */
    public static final Column UTILIZATION = ofMetrics(
            "util",
            Shown.DEFAULT,
            amount(GpuMetric.UTILIZATION),
            reading -> Quantity.percent(reading.utilizationPercent()),
            GpuMetric.UTILIZATION);

    /** Memory in use, of all. */
    public static final Column MEMORY = ofMetrics(
            "mem",
            Shown.DEFAULT,
            amount(GpuMetric.MEMORY_USED).shareOf(value(GpuMetric.MEMORY_TOTAL)),
            Quantity::memory,
            GpuMetric.MEMORY_USED,
            GpuMetric.MEMORY_TOTAL,
            GpuMetric.HOST_MEMORY_USED);

    public static final Column TEMPERATURE = ofMetric(GpuMetric.TEMPERATURE, Shown.DEFAULT);

    /** Power draw, of the limit. */
    public static final Column POWER = ofMetrics(
            "power",
            Shown.DEFAULT,
            amount(GpuMetric.POWER).shareOf(value(GpuMetric.POWER_LIMIT)),
            reading -> Quantity.power(reading.powerWatts(), reading.powerLimitWatts()),
            GpuMetric.POWER,
            GpuMetric.POWER_LIMIT);

    public static final Column FAN = ofMetric(GpuMetric.FAN, Shown.DEFAULT);

    /** Clocks of the multiprocessors, by which it sorts, and of the memory. */
    public static final Column CLOCK = ofMetrics(
            "clock",
            Shown.DEFAULT,
            amount(GpuMetric.SM_CLOCK),
            GpuCells::clocks,
            GpuMetric.SM_CLOCK,
            GpuMetric.MEMORY_CLOCK);

    /** The PCIe link now, and the lower of what card and slot support. */
    public static final Column PCIE = ofGpu(
            "pcie",
            Shown.DEFAULT,
            new Words(onGpu(GpuCells::pcieWords), List.of(), onGpu(GpuCells::pcieRank)),
            GpuCells::pcie);

    /** Network link, negotiated and best. */
    public static final Column NIC = ofNode(
            "nic",
            Shown.DEFAULT,
            Amount.of(Unit.SPEED, row -> known(row.node().state().linkMbit()))
                    .shareOf(row -> known(row.node().state().linkMaxMbit())),
            node -> NodeCells.link(node.state()));

    /** Local clock minus NTP time. */
    public static final Column DRIFT = ofNode(
            "drift",
            Shown.DEFAULT,
            Amount.of(Unit.OFFSET, row -> row.node().state().clockDriftSeconds()),
            node -> NodeCells.drift(node.state()));

    /** CoreLink's own traffic. */
    public static final Column IO = ofNode(
            "io",
            Shown.DEFAULT,
            Amount.of(Unit.RATE, row -> row.node().state().corelinkKbps()),
            node -> NodeCells.traffic(node.state()));

    /** Time since the last heartbeat. It changes all the time, so that pages count it themselves and its cell is empty. */
    public static final Column SEEN = ofNode(
            "seen",
            Shown.DEFAULT,
            new Amount(Unit.DURATION, (row, now) -> (now - row.node().heardNanos()) / 1e9, null),
            _ -> Cell.NONE);

    public static final Column UPTIME = ofNode(
            "up",
            Shown.DEFAULT,
            Amount.of(Unit.DURATION, row -> number(row.node().state().uptimeSeconds())),
            node -> Quantity.duration(node.state().uptimeSeconds()));

    public static final Column DRIVER = ofNode(
            "driver",
            Shown.DEFAULT,
            Words.of(row -> NodeCells.driverVersion(row.node().state())),
            node -> NodeCells.driver(node.state()));

    /** Why the row needs attention. */
    public static final Column TROUBLE = new Column(
            "trouble",
            Shown.OPTIONAL,
            false,
            new Words(
                    row -> row.problem().stream()
                            .map(problem -> problem.kind().state())
                            .toList(),
                    ProblemKind.STATES,
                    row -> (double) row.severity()),
            Column::alert);

    /** The names of all problems of the GPU and of its node as a whole. */
    public static final Column PROBLEM = new Column(
            "problem",
            Shown.OPTIONAL,
            false,
            new Words(Column::problems, ProblemKind.KEYS, null),
            row -> Cell.of(String.join(", ", problems(row))));

    /** Number of free GPUs of the node. */
    public static final Column FREE =
            ofNode("free", Shown.OPTIONAL, count(row -> NodeCells.free(row.node())), node -> NodeCells.freeGpus(node));

    /** Number of jobs in the node's queue. */
    public static final Column QUEUED = ofNode(
            "queued",
            Shown.OPTIONAL,
            Amount.of(Unit.NUMBER, row -> NodeCells.queueLength(row.node())),
            NodeCells::queue);

    public static final Column USER = new Column(
            "user",
            Shown.OPTIONAL,
            false,
            new Words(row -> row.reading().processes() == null ? null : row.users(), List.of(), null),
            GpuCells::users);

    public static final Column RESERVED = new Column(
            "reserved",
            Shown.OPTIONAL,
            false,
            new Words(row -> row.holders().isEmpty() ? null : row.holders(), List.of(), null),
            GpuCells::reserved);

    /** The users and programs on the GPU: all processes of a run have the same. */
    public static final Column RUN = new Column(
            "run",
            Shown.OPTIONAL,
            false,
            new Words(row -> row.reading().processes() == null ? null : row.runs(), List.of(), null),
            GpuCells::programs);

    /** For how long the oldest process runs on the GPU. */
    public static final Column SINCE = new Column(
            "since",
            Shown.OPTIONAL,
            false,
            Amount.of(Unit.DURATION, row -> number(row.runningSeconds())),
            GpuCells::since);

    public static final Column MEMORY_FREE = ofMetrics(
            "memfree",
            Shown.OPTIONAL,
            Amount.of(Unit.MEMORY, row -> number(row.reading().memoryFreeMiB())).shareOf(value(GpuMetric.MEMORY_TOTAL)),
            reading -> Quantity.part(reading.memoryFreeMiB(), reading.memoryTotalMiB()),
            GpuMetric.MEMORY_USED,
            GpuMetric.MEMORY_TOTAL,
            GpuMetric.HOST_MEMORY_USED);

    public static final Column MEMORY_TOTAL = ofMetric(GpuMetric.MEMORY_TOTAL, Shown.OPTIONAL);

    public static final Column POWER_LIMIT = ofMetric(GpuMetric.POWER_LIMIT, Shown.OPTIONAL);

    /** 0 is the fastest, 15 the slowest. */
    public static final Column PERFORMANCE_STATE =
            ofGpu("pstate", Shown.OPTIONAL, amount(GpuMetric.PERFORMANCE_STATE), GpuCells::performanceState);

    /** Why the GPU is slower than it could be. */
    public static final Column THROTTLE = ofGpu(
            "throttle",
            Shown.OPTIONAL,
            new Words(onGpu(GpuCells::throttleWords), List.of(), null, onGpu(GpuCells::throttleLabels)),
            GpuCells::throttle);

    /** Uncorrected memory errors. */
    public static final Column ERRORS =
            ofGpu("ecc", Shown.OPTIONAL, amount(GpuMetric.UNCORRECTED_ERRORS), GpuCells::errors);

    public static final Column PROCESSES = ofGpu(
            "procs",
            Shown.OPTIONAL,
            count(row -> row.reading().processes() == null
                    ? null
                    : row.reading().processes().size()),
            GpuCells::processes);

    public static final Column CPU = ofNode(
            "cpu",
            Shown.OPTIONAL,
            Amount.of(Unit.PERCENT, row -> row.node().state().host().system().cpuPercent()),
            node -> NodeCells.cpu(node.state()));

    /** Main memory in use, of all. */
    public static final Column RAM = ofNode(
            "ram",
            Shown.OPTIONAL,
            Amount.of(Unit.MEMORY, row -> NodeCells.usedMiB(row.node().state()))
                    .shareOf(row -> NodeCells.totalMiB(row.node().state())),
            node -> NodeCells.ram(node.state()));

    /** All network traffic of the node in both directions, including InfiniBand. */
    public static final Column NETWORK = ofThroughput("net", NodeCells::networkThroughput);

    /** Reads and writes of all physical disks of the node. */
    public static final Column DISK_IO = ofThroughput("diskio", NodeCells::diskThroughput);

    /** Address from which the last heartbeat came. */
    public static final Column ADDRESS = ofNode(
            "addr",
            Shown.OPTIONAL,
            Words.of(row -> row.node().address()),
            node -> node.address().isEmpty() ? Cell.UNKNOWN : Cell.of(node.address()));

    public static final Column VERSION =
            ofNode("version", Shown.OPTIONAL, Words.of(row -> version(row.node())), node -> Cell.of(version(node)));

    /** Labels that administrators have given the node; null if it has none. */
    public static final Column LABEL = ofNode(
            "label",
            Shown.OPTIONAL,
            new Words(row -> NodeCells.labelWords(row.node().state()), List.of(), null),
            node -> NodeCells.labels(node.state()));

    /** Metrics that are shown in the column of a related metric. */
    private static final Set<GpuMetric> WITHIN_OTHERS = EnumSet.of(
            GpuMetric.MEMORY_USED,
            GpuMetric.POWER,
            GpuMetric.SM_CLOCK,
            GpuMetric.MEMORY_CLOCK,
            GpuMetric.PERFORMANCE_STATE,
            GpuMetric.CORRECTED_ERRORS,
            GpuMetric.UNCORRECTED_ERRORS);

    private static final List<Column> ALL = withOtherMetrics(
            NODE,
            STATE,
            GPU,
            MODEL,
            UTILIZATION,
            MEMORY,
            TEMPERATURE,
            POWER,
            FAN,
            CLOCK,
            PCIE,
            NIC,
            DRIFT,
            IO,
            SEEN,
            UPTIME,
            DRIVER,
            TROUBLE,
            MEMORY_FREE,
            MEMORY_TOTAL,
            POWER_LIMIT,
            PERFORMANCE_STATE,
            THROTTLE,
            ERRORS,
            PROCESSES,
            CPU,
            RAM,
            ADDRESS,
            VERSION,
            LABEL,
            FREE,
            USER,
            SINCE,
            RESERVED,
            RUN,
            PROBLEM,
            NETWORK,
            DISK_IO,
            QUEUED);
    private static final Map<String, Column> BY_KEY =
            ALL.stream().collect(Collectors.toUnmodifiableMap(Column::key, Function.identity()));

    private final String key;
    private final Shown shown;
    private final boolean perNode;
    private final Meaning meaning;
    private final Function<Row, Cell> cell;

    /** The only input of its cell; empty if there is other input. */
    private final List<GpuMetric> metrics;

    private Column(String key, Shown shown, boolean perNode, Meaning meaning, Function<Row, Cell> cell) {
        this(key, shown, perNode, meaning, cell, List.of());
    }

    private Column(
            String key,
            Shown shown,
            boolean perNode,
            Meaning meaning,
            Function<Row, Cell> cell,
            List<GpuMetric> metrics) {
        this.key = key;
        this.shown = shown;
        this.perNode = perNode;
        this.meaning = meaning;
        this.cell = cell;
        this.metrics = metrics;
    }

    public enum Shown {
        ALWAYS,
        /** Unless it is removed. */
        DEFAULT,
        /** When it is chosen. */
        OPTIONAL
    }

    private static List<Column> withOtherMetrics(Column... columns) {
        List<Column> all = new ArrayList<>(List.of(columns));
        Set<String> keys = all.stream().map(Column::key).collect(Collectors.toSet());
        Arrays.stream(GpuMetric.values())
                .filter(metric -> !WITHIN_OTHERS.contains(metric) && !keys.contains(metric.key()))
                .forEach(metric -> all.add(ofMetric(metric, Shown.OPTIONAL)));
        return List.copyOf(all);
    }

    private static Column ofNode(String key, Shown shown, Meaning meaning, Function<NodeView, Cell> cell) {
        return new Column(key, shown, true, meaning, row -> cell.apply(row.node()));
    }

    private static Column ofGpu(String key, Shown shown, Meaning meaning, Function<Gpu, Cell> cell) {
        return new Column(key, shown, false, meaning, row -> row.gpu() == null ? Cell.NONE : cell.apply(row.gpu()));
    }

    private static Column ofMetric(GpuMetric metric, Shown shown) {
        return ofMetrics(metric.key(), shown, amount(metric), reading -> Quantity.of(metric, reading), metric);
    }

    private static Column ofMetrics(
            String key, Shown shown, Meaning meaning, Function<GpuReading, Cell> cell, GpuMetric... metrics) {
        return new Column(
                key,
                shown,
                false,
                meaning,
                row -> row.gpu() == null ? Cell.NONE : cell.apply(row.reading()),
                List.of(metrics));
    }

    private static Column ofThroughput(String key, Function<NodeView, @Nullable Double> kilobytesPerSecond) {
        return ofNode(
                key, Shown.OPTIONAL, Amount.of(Unit.THROUGHPUT, row -> kilobytesPerSecond.apply(row.node())), node -> {
                    Double rate = kilobytesPerSecond.apply(node);
                    return rate == null ? Cell.UNKNOWN : Cell.of(Quantity.rate(rate));
                });
    }

    public static List<Column> all() {
        return ALL;
    }

    public static Optional<Column> ofKey(String key) {
        return Optional.ofNullable(BY_KEY.get(key));
    }

    /** Its short name in pages, messages, queries and URLs. */
    public String key() {
        return key;
    }

    /** Whether all rows of a node have the same cell. */
    public boolean perNode() {
        return perNode;
    }

    public Shown shown() {
        return shown;
    }

    public Meaning meaning() {
        return meaning;
    }

    public Cell cell(Row row) {
        return cell.apply(row);
    }

    /** Whether two states of a row have the same cell. Comparing metrics first is cheaper than formatting them. */
    public boolean isSame(Row before, Row after) {
        return hasSameMetrics(before, after) || cell(before).equals(cell(after));
    }

    private boolean hasSameMetrics(Row before, Row after) {
        return !metrics.isEmpty()
                && before.gpu() != null
                && after.gpu() != null
                && metrics.stream()
                        .allMatch(metric -> Objects.equals(
                                before.reading().value(metric), after.reading().value(metric)));
    }

    /** Orders rows by this column; unknown values come last in both directions. */
    public Comparator<Row> order(boolean ascending) {
        if (meaning instanceof Words words && words.order() == null) {
            Comparator<String> byText = String.CASE_INSENSITIVE_ORDER;
            return Comparator.comparing(words::main, Comparator.nullsLast(ascending ? byText : byText.reversed()));
        }
        Comparator<Double> byNumber = ascending ? Comparator.naturalOrder() : Comparator.reverseOrder();
        return Comparator.comparing(meaning::rank, Comparator.nullsLast(byNumber));
    }

    /** Columns are ordered as in the table. */
    @Override
    public int compareTo(Column other) {
        return Integer.compare(ALL.indexOf(this), ALL.indexOf(other));
    }

    @Override
    public String toString() {
        return key;
    }

    private static Amount amount(GpuMetric metric) {
        return Amount.of(metric.unit(), value(metric));
    }

    private static Function<Row, @Nullable Double> value(GpuMetric metric) {
        return row -> number(row.reading().value(metric));
    }

    private static Amount count(Function<Row, @Nullable Integer> count) {
        return Amount.of(Unit.NUMBER, row -> number(count.apply(row)));
    }

    private static <T> Function<Row, @Nullable T> onGpu(Function<Gpu, @Nullable T> value) {
        return row -> row.gpu() == null ? null : value.apply(row.gpu());
    }

    private static Cell alert(Row row) {
        return row.problem()
                .map(problem ->
                        Cell.of(row.node().titleOf(problem)).withHint(row.node().inWords(problem)))
                .orElse(Cell.of(""));
    }

    private static List<String> problems(Row row) {
        return row.problems().map(Problem::key).distinct().toList();
    }

    private static String model(Row row, UnaryOperator<String> problemText) {
        Gpu gpu = row.gpu();
        if (gpu != null) {
            return gpu.model();
        }
        String problem = row.node().state().gpuProblem();
        GpuSample.Origin source = row.node().state().host().gpuSource();
        if (GpuSample.NO_DEVICE.equals(problem) && source.detachedGpus() > 0) {
            return "no GPU: " + source.reason();
        }
        return problem == null ? "no GPU" : "no GPU: " + problemText.apply(problem);
    }

    private static String version(NodeView node) {
        NodeState state = node.state();
        return state.version().isEmpty() ? "0.01.x" : state.version();
    }

    static @Nullable Double number(@Nullable Number value) {
        return value == null ? null : (Double) value.doubleValue();
    }

    /** 0 stands for unknown. */
    private static @Nullable Double known(int value) {
        return value == 0 ? null : (Double) (double) value;
    }
}
