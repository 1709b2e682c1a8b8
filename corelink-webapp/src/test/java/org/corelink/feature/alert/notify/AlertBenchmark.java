package org.corelink.feature.alert.notify;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;

/**
 * Prints the CPU time of a second in which a console looks for alerts: 254 nodes with 8 GPUs, all with new readings each time, and one
 * reported alert.
 */
final class AlertBenchmark {
    private static final int NODES = 254;
    private static final int VIEWS = 20;
    private static final int LOOKS = 500;
    private static final int SECONDS = 2;
    private static final String OPEN = "0000007b open 508320\n";

    private AlertBenchmark() {}

    /** Runs five times; the first ones include the work of the compiler. */
    public static void main(String[] arguments) {
        List<ClusterView> views =
                IntStream.range(0, VIEWS).mapToObj(AlertBenchmark::view).toList();
        for (int run = 0; run < 5; run++) {
            AlertDispatcher dispatcher = new AlertDispatcher(RecordFile.parse(OPEN));
            long begin = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            for (int look = 0; look < LOOKS; look++) {
                dispatcher.look(views.get(look % VIEWS), null, AlertSettings.DEFAULT, at(look * SECONDS));
            }
            double millis = (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - begin) / 1e6;
            System.out.printf("%.2f ms per second%n", millis / LOOKS / SECONDS);
        }
    }

    private static Moment at(int seconds) {
        Duration time = Duration.ofSeconds(seconds);
        return new Moment(Instant.parse("2026-12-20T12:00:00Z").plus(time), time.toNanos());
    }

    private static ClusterView view(int seed) {
        List<NodeView> nodes = new ArrayList<>();
        for (int node = 0; node < NODES; node++) {
            Integer[] utilization = new Integer[8];
            for (int gpu = 0; gpu < utilization.length; gpu++) {
                utilization[gpu] = 50 + (node + gpu + seed) % 50;
            }
            nodes.add(Views.node("gpu-node-%03d".formatted(node), utilization));
        }
        return Views.view(1, nodes.toArray(NodeView[]::new));
    }
}
