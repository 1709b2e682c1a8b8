package org.corelink.cluster;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.SequencedMap;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.corelink.cluster.health.GpuConditions;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.gossip.MemberState;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuReading;

/**
 * The figures of the whole cluster. Only online nodes count. If some working GPUs do not report a value, the sum is marked as a lower
 * bound; without any value it is {@link Cell#UNKNOWN}.
 */
public final class Summary {
    private static final String AT_LEAST = "≥ ";
    private static final int KILO = 1_000;
    private static final double SMALLEST_PERCENT = 0.01;

    private Summary() {}

    /** The figures that pages show live, by key: {@code gpus} completes {@code free}. */
    public static SequencedMap<String, String> of(ClusterView view) {
        Total power = new Total(GpuMetric.POWER);
        Total used = new Total(GpuMetric.MEMORY_USED);
        Total memory = new Total(GpuMetric.MEMORY_TOTAL);
        long gpus = 0;

        for (NodeView node : online(view).toList()) {
            gpus += node.state().gpus().size();

            for (Gpu gpu : node.state().gpus()) {
                if (!GpuConditions.isBroken(node.state(), gpu)) {
                    power.add(gpu.reading());
                    used.add(gpu.reading());
                    memory.add(gpu.reading());
                }
            }
        }
        // A broken driver doesn't list its GPUs.
        boolean hasUnlistedGpus = online(view)
                .flatMap(node -> node.problems().stream())
                .anyMatch(problem -> problem.kind() == ProblemKind.DRIVER_FAILS);
        SequencedMap<String, String> figures = new LinkedHashMap<>();
        figures.put("free", Quantity.count(freeGpus(view)));
        figures.put("gpus", (hasUnlistedGpus ? AT_LEAST : "") + Quantity.count(gpus));
        figures.put("memory", inWords(used, memory));
        figures.put("power", power.inWords(Quantity::watts));
        figures.put("online", online(view).count() + " / " + view.nodes().size());
        return figures;
    }

    public static long freeGpus(ClusterView view) {
        return online(view).mapToLong(NodeView::freeGpus).sum();
    }

    /** What follows the number of nodes with alerts. */
    public static String attentionText(int nodes) {
        return nodes == 1 ? "needs attention" : "need attention";
    }

    private static Stream<NodeView> online(ClusterView view) {
        return view.nodes().stream().filter(node -> node.membership() == MemberState.ONLINE);
    }

    private static String inWords(Total used, Total memory) {
        String part = used.inWords(mib -> Quantity.amountOf(mib, memory.sum));
        // If both values of a GPU are missing, the figure has a single mark.
        return part + " / "
                + (used.isPartial() && memory.isPartial()
                        ? Quantity.amount(memory.sum)
                        : memory.inWords(Quantity::amount));
    }

    /** The sum of a metric over the working GPUs. */
    private static final class Total {
        private final GpuMetric metric;
        private long sum;
        private int known;
        private int unknown;

        Total(GpuMetric metric) {
            this.metric = metric;
        }

        void add(GpuReading reading) {
            Integer value = reading.value(metric);
            if (value == null) {
                unknown++;
            } else {
                known++;
                sum += value;
            }
        }

        boolean isPartial() {
            return known > 0 && unknown > 0;
        }

        String inWords(LongFunction<String> words) {
            return unknown == 0 ? words.apply(sum) : known == 0 ? Cell.UNKNOWN.text() : AT_LEAST + words.apply(sum);
        }
    }

    /** CoreLink's own traffic, and its share of the slowest link: all of it can pass there, because it is multicast. */
    public static String traffic(ClusterView view) {
        List<NodeState> online = online(view).map(NodeView::state).toList();
        double kbps = online.stream().mapToDouble(NodeState::corelinkKbps).sum();
        OptionalInt slowest = online.stream()
                .mapToInt(NodeState::linkMbit)
                .filter(mbit -> mbit > 0)
                .min();
        if (slowest.isEmpty()) {
            return Quantity.kilobits(kbps);
        }
        double percent = 100 * kbps / (slowest.getAsInt() * (double) KILO);
        String share = percent < SMALLEST_PERCENT ? "< 0.01%" : String.format(Locale.ROOT, "%.2f%%", percent);
        return Quantity.kilobits(kbps) + ", " + share + " of "
                + Quantity.link(slowest.getAsInt(), 0).text();
    }

    /** What CoreLink uses of the node that serves the console. */
    public static String cost(ClusterView view) {
        return view.self()
                .map(node -> node.state().host())
                .map(host -> Quantity.cost(host.system()))
                .orElse(Cell.UNKNOWN.text());
    }
}
