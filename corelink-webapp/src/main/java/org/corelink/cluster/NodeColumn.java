package org.corelink.cluster;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.health.Level;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.NodeId;
import org.corelink.node.gpu.Availability;
import org.corelink.node.gpu.Availability.Reason;
import org.corelink.node.gpu.FreeGpu;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.GpuSample;
import org.jspecify.annotations.Nullable;

/**
 * A column of the list of nodes, which has a row for each node. Its key is that of the {@link Column} with the same subject.
 *
 * @param key in messages and addresses
 * @param cell what it shows
 * @param rank sorts nodes ascending
 */
public record NodeColumn(String key, Function<NodeView, Cell> cell, Function<NodeView, Rank> rank) {
    /** Marks a GPU that does not work. */
    public static final String BROKEN = "✕";

    /** Ends the temperature of a hot GPU. */
    public static final String HOT = "°";

    /** Marks a reserved GPU that nobody uses. */
    public static final String RESERVED = GpuCells.FLAG;

    /** Marks a GPU that is allocated but idle. */
    public static final String HELD = "held";

    private static final Set<Reason> KEPT = Set.of(Reason.JOB, Reason.RESERVED);

    private static final String MAINTENANCE = "maint";
    private static final String UNKNOWN = "?";
    private static final String OUTDATED = "–";
    private static final int MOST_NAMES = 2;
    private static final Cell NOTHING = Cell.of("");
    private static final Pattern SERIES = Pattern.compile("^(?:GeForce|Tesla|Quadro) | HBM[0-9]e?$| Generation$");

    private static final NodeColumn TROUBLE =
            new NodeColumn("trouble", NodeColumn::problems, node -> Rank.of(-node.severity()));

    private static final NodeColumn FREE =
            new NodeColumn("free", NodeColumn::free, node -> Rank.of(NodeCells.free(node)));

    /** Only sorts. */
    private static final NodeColumn USUAL = new NodeColumn("free", NodeColumn::free, node -> Rank.of(usual(node)));

    public static final List<NodeColumn> ALL = List.of(
            new NodeColumn("node", NodeCells::name, node -> Rank.of(node.name())),
            TROUBLE,
            new NodeColumn(
                    "model", NodeColumn::models, node -> Rank.of(models(node).text())),
            new NodeColumn("util", node -> Cell.of(tiles(node)), node -> Rank.of(load(node))),
            FREE,
            new NodeColumn("queued", NodeCells::queue, node -> Rank.of(NodeCells.queueLength(node))),
            new NodeColumn(
                    "user", NodeColumn::users, node -> Rank.of(users(node).text())),
            new NodeColumn("temp", NodeColumn::temperature, node -> Rank.of(highest(node))),
            new NodeColumn("power", NodeColumn::power, node -> Rank.of(watts(node))));

    /** The place of a node in a column: the numbers from the lowest on, unknown ones first, and texts by their letters. */
    public record Rank(double number, String text) implements Comparable<Rank> {
        private static final Comparator<Rank> ORDER =
                Comparator.comparingDouble(Rank::number).thenComparing(Rank::text);

        /** Of a number; null is unknown. */
        static Rank of(@Nullable Number number) {
            return new Rank(number == null ? Double.NEGATIVE_INFINITY : number.doubleValue(), "");
        }

        static Rank of(String text) {
            return new Rank(0, text);
        }

        @Override
        public int compareTo(Rank other) {
            return ORDER.compare(this, other);
        }
    }

    /** Sorts these nodes by the column. Ranks each node once, because some ranks take long. */
    public Comparator<NodeView> order(Collection<NodeView> nodes) {
        Map<NodeId, Rank> ranks = new HashMap<>();
        nodes.forEach(node -> ranks.put(node.id(), rank.apply(node)));
        return Comparator.comparing(node -> ranks.get(node.id()));
    }

    /** Sorts these nodes: those that need attention first. */
    public static Comparator<NodeView> worstFirst(Collection<NodeView> nodes) {
        return TROUBLE.order(nodes).thenComparing(NodeView.ORDER);
    }

    /**
     * Sorts these nodes for a search for free GPUs: healthy nodes first, then those with the most free GPUs. GPUs that
     * differ from their equals count less.
     */
    public static Comparator<NodeView> mostFreeFirst(Collection<NodeView> nodes) {
        return TROUBLE.order(nodes)
                .reversed()
                .thenComparing(USUAL.order(nodes).reversed())
                .thenComparing(FREE.order(nodes).reversed())
                .thenComparing(NodeView.ORDER);
    }

    /** {@code "GPU 3 lost +2"}: the title of the worst problem, and how many more there are. The hint describes all. */
    private static Cell problems(NodeView node) {
        List<Problem> problems = node.problems();
        if (problems.isEmpty()) {
            boolean isDrained = node.state().gpus().stream()
                    .anyMatch(gpu -> node.availability(gpu).has(Reason.MAINTENANCE));
            return Cell.of(
                    node.hasLeft() ? node.status().title() + node.sinceInWords() : isDrained ? "In maintenance" : "");
        }
        String more = problems.size() > 1 ? " +" + (problems.size() - 1) : "";
        String all = problems.stream().map(node::inWords).collect(Collectors.joining("; "));
        return Cell.of(node.titleOf(problems.getFirst()) + more).withHint(all + reason(node));
    }

    private static String reason(NodeView node) {
        Optional<String> reason = node.membership() == MemberState.ONLINE
                ? Optional.ofNullable(node.state().gpuProblem()).map(WireText::gpuProblem)
                : Optional.of(node.reason());
        return reason.filter(text -> !text.isEmpty()).map(text -> " – " + text).orElse("");
    }

    /** {@code "8 × H200"}, without the words of a model that distinguish no cards. */
    private static Cell models(NodeView node) {
        Map<String, Long> models = node.state().gpus().stream()
                .collect(Collectors.groupingBy(Gpu::model, TreeMap::new, Collectors.counting()));
        if (models.isEmpty()) {
            return GpuSample.NO_DEVICE.equals(node.state().gpuProblem()) ? Cell.of("no GPU") : NOTHING;
        }
        return Cell.of(models.entrySet().stream()
                .map(model -> model.getValue() + " × "
                        + SERIES.matcher(model.getKey()).replaceAll(""))
                .collect(Collectors.joining(", ")));
    }

    /** A word for each GPU: its load in percent, {@code free}, {@code held}, its temperature if it is hot, or a mark. */
    public static String tiles(NodeView node) {
        return Row.of(node)
                .filter(row -> row.gpu() != null)
                .map(NodeColumn::tile)
                .collect(Collectors.joining(" "));
    }

    private static String tile(Row row) {
        Gpu gpu = Objects.requireNonNull(row.gpu());
        if (!row.node().isAlive()) {
            return OUTDATED;
        }
        Problem problem = row.problem().orElse(null);
        Integer celsius = gpu.reading().temperatureCelsius();
        if (problem != null && problem.level() == Level.BAD) {
            return BROKEN;
        }
        if (problem != null && problem.kind().state().equals("hot") && celsius != null) {
            return celsius + HOT;
        }
        Availability availability = row.node().availability(gpu);
        if (availability.isFree()) {
            return "free";
        }
        if (!row.isStarting()
                && (row.isKept() || availability.reason().filter(KEPT::contains).isPresent())) {
            return RESERVED;
        }
        if (availability.reason().filter(Reason.MAINTENANCE::equals).isPresent()) {
            return MAINTENANCE;
        }
        if (row.isCurrent() && availability.state() == Availability.State.UNKNOWN) {
            return UNKNOWN;
        }
        Integer percent = gpu.reading().utilizationPercent();
        boolean isUnusedByItsJob = row.isStarting() && percent != null && percent < FreeGpu.BUSY_PERCENT;
        return row.isIdle() || isUnusedByItsJob
                ? HELD
                : Objects.requireNonNullElse(percent, UNKNOWN).toString();
    }

    private static @Nullable Double load(NodeView node) {
        List<Integer> known = values(node, GpuReading::utilizationPercent);
        return known.isEmpty()
                ? null
                : (Double) known.stream().mapToInt(Integer::intValue).average().orElse(0);
    }

    private static long usual(NodeView node) {
        Set<Integer> different = different(node);
        return node.state().gpus().stream()
                .filter(gpu -> !different.contains(gpu.index()) && node.isFree(gpu))
                .count();
    }

    /** Indexes of the GPUs that differ from their equals. */
    public static Set<Integer> different(NodeView node) {
        return node.log()
                .current()
                .filter(problem -> problem.kind() == ProblemKind.CARD_DIFFERS)
                .map(Problem::gpu)
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
    }

    private static Cell free(NodeView node) {
        Cell free = NodeCells.freeGpus(node);
        return free.equals(Cell.NONE) ? NOTHING : free;
    }

    /** Who uses its GPUs: {@code "anna, ben +2"}. The hint has all. */
    private static Cell users(NodeView node) {
        return users(Row.of(node));
    }

    /** The same for some GPUs of a node. */
    public static Cell users(Stream<Row> some) {
        List<Row> rows = some.filter(row -> row.gpu() != null).toList();
        TreeSet<String> users = new TreeSet<>();
        rows.forEach(row -> users.addAll(row.users()));
        boolean unknown =
                !rows.isEmpty() && rows.stream().allMatch(row -> row.reading().processes() == null);
        return users.isEmpty()
                ? (unknown ? GpuCells.UNKNOWN_USER : NOTHING)
                : Cell.of(some(users)).withHint(String.join(", ", users));
    }

    private static String some(TreeSet<String> names) {
        String first = names.stream().limit(MOST_NAMES).collect(Collectors.joining(", "));
        return names.size() > MOST_NAMES ? first + " +" + (names.size() - MOST_NAMES) : first;
    }

    private static Cell temperature(NodeView node) {
        Integer highest = highest(node);
        return highest == null ? NOTHING : Quantity.whole(highest, "°C");
    }

    private static @Nullable Integer highest(NodeView node) {
        return values(node, GpuReading::temperatureCelsius).stream()
                .max(Comparator.naturalOrder())
                .orElse(null);
    }

    private static Cell power(NodeView node) {
        Integer watts = watts(node);
        return watts == null ? NOTHING : Cell.of(Quantity.watts(watts));
    }

    private static @Nullable Integer watts(NodeView node) {
        List<Integer> known = values(node, GpuReading::powerWatts);
        return known.isEmpty()
                ? null
                : (Integer) known.stream().mapToInt(Integer::intValue).sum();
    }

    /** The known values of its GPUs; none if they are outdated. */
    private static List<Integer> values(NodeView node, Function<GpuReading, @Nullable Integer> value) {
        if (!node.isAlive()) {
            return List.of();
        }
        Stream<@Nullable Integer> values = node.state().gpus().stream().map(gpu -> value.apply(gpu.reading()));
        return values.filter(Objects::nonNull).toList();
    }
}
