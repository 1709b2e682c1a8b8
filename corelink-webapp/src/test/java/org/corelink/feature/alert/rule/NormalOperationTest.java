package org.corelink.feature.alert.rule;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.cluster.health.Level;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.gossip.MemberState;
import org.corelink.node.HostReading;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.system.SystemReading;
import org.junit.jupiter.api.Test;

/** A month of a cluster in which all is well: jobs, errors of programs, lost datagrams, restarts, updates of CoreLink and of the driver. */
class NormalOperationTest {
    private static final Instant BEGIN = Instant.parse("2026-12-01T00:00:00Z");
    private static final int NODES = 24;
    private static final long MONTH = Duration.ofDays(30).toSeconds();

    /** Longer than most rules wait. */
    private static final long WATCHED = Duration.ofMinutes(11).toSeconds();

    private static final int STEP = 10;

    /** None of them is red. */
    private static final Set<ProblemKind> EXPECTED = Set.of(ProblemKind.SUSPECT, ProblemKind.DRIVER_REPLACED);

    private final SplittableRandom random = new SplittableRandom(20_261_221);
    private final Queue<Change> changes = new PriorityQueue<>();
    private final List<NodeView> nodes = new ArrayList<>();
    private final AlertEvaluator evaluator = new AlertEvaluator(new AlertRecords());
    private final Set<String> found = new TreeSet<>();
    private ClusterView view = ClusterView.EMPTY;
    private long time;

    /** Until then, the cluster is observed without a break. */
    private long watched;

    private int boots;

    private record Change(long time, Runnable action) implements Comparable<Change> {
        @Override
        public int compareTo(Change other) {
            return Long.compare(time, other.time);
        }
    }

    private void after(long seconds, Runnable action) {
        changes.add(new Change(time + seconds, action));
    }

    @Test
    void monthOfNormalOperationRaisesNoAlertAndMarksNothingRed() {
        IntStream.range(0, NODES).forEach(node -> {
            nodes.add(Views.node("ws%02d".formatted(node), 0, 50));
            boot(node);
            after(random.nextInt(86_400), () -> job(node));
            after(random.nextInt(7 * 86_400), () -> restart(node, random.nextBoolean()));
        });
        while (time < MONTH) {
            time = time < watched ? time + STEP : changes.element().time();
            while (changes.element().time() <= time) {
                changes.remove().action().run();
            }
            look();
        }
        assertThat(found).isEmpty();
        assertThat(EXPECTED).noneMatch(kind -> kind.level() == Level.BAD);
        assertThat(boots).isGreaterThan(2 * NODES);
    }

    private void look() {
        Moment now =
                new Moment(BEGIN.plusSeconds(time), Duration.ofSeconds(time).toNanos());
        view = Views.withOthers(view, nodes, now.time());
        view.nodes().stream()
                .flatMap(node -> node.problems().stream())
                .filter(problem -> !EXPECTED.contains(problem.kind()))
                .forEach(problem -> found.add("problem: " + problem.text()));
        evaluator.look(view, now, BuiltInRules.ALL).stream()
                .filter(alert -> alert.isActive() && !alert.subject().rule().equals(BuiltInRules.HELD))
                .forEach(alert -> found.add("alert: " + alert.line()));
    }

    /** A program runs for some hours; some end with an error of their own. */
    private void job(int node) {
        load(node, 97, false);
        after(random.nextInt(600, 30_000), () -> {
            load(node, 0, random.nextInt(4) == 0);
            after(random.nextInt(40_000, 170_000), () -> job(node));
        });
    }

    private void load(int node, int percent, boolean hasError) {
        NodeView before = nodes.get(node);
        if (before.membership() != MemberState.ONLINE || before.state().gpuProblem() != null) {
            return;
        }
        List<Gpu> gpus = before.state().gpus().stream()
                .map(gpu ->
                        gpu.with(GpuMetric.UTILIZATION, percent).with(GpuMetric.TEMPERATURE, 35 + percent * 45 / 100))
                .map(gpu -> hasError ? gpu.with(GpuMetric.XID, random.nextBoolean() ? 13 : 31) : gpu)
                .toList();
        nodes.set(node, Views.with(before, gpus, null));
    }

    /** An upgrade of the driver comes half an hour before the restart. */
    private void restart(int node, boolean hasNewDriver) {
        watched = time + WATCHED;
        if (hasNewDriver) {
            NodeView before = nodes.get(node);
            nodes.set(node, Views.with(before, before.state().gpus(), GpuSample.DRIVER_REPLACED));
            after(1_800, () -> restart(node, false));
            return;
        }
        nodes.set(node, Views.with(nodes.get(node), MemberState.LEFT, "stopped normally"));
        after(random.nextInt(20, 400), () -> {
            nodes.set(node, Views.saying(Views.with(nodes.get(node), MemberState.ONLINE, ""), NodeState.starting("1")));
            after(STEP, () -> boot(node));
        });
        after(random.nextInt(5 * 86_400, 9 * 86_400), () -> restart(node, random.nextBoolean()));
    }

    /** The node has read its GPUs after a boot. Some seconds later, its heartbeats are lost for a moment. */
    private void boot(int node) {
        watched = time + WATCHED;
        boots++;
        NodeView fresh = Views.node("ws%02d".formatted(node), 0, 0);
        SystemReading system = new SystemReading(Map.of(), "6.8.0", "boot-" + boots, List.of());
        nodes.set(node, Views.telling(fresh, HostReading.UNKNOWN.with(system)));
        after(60, () -> nodes.set(node, Views.with(nodes.get(node), MemberState.SUSPECT, "")));
        after(70, () -> nodes.set(node, Views.with(nodes.get(node), MemberState.ONLINE, "")));
    }
}
