package org.corelink.feature.drift;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.corelink.cluster.ClusterState.FoundProblem;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.gossip.NodeId;
import org.corelink.node.NodeState;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuCondition;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuProcess;
import org.corelink.node.gpu.GpuReading;
import org.corelink.node.gpu.PcieLink;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DifferencesTest {
    private static final int CLUSTERS = 1_000;
    private static final int LIMIT_WATTS = 350;
    private static final PcieLink WIDE = new PcieLink(4, 16);

    /** A card in a simulated cluster. */
    private record Place(NodeId node, int gpu) {}

    /** The fault of a card. */
    private enum Fault {
        NONE,
        IDLE_HOT,
        IDLE_POWER,
        LOAD_HOT,
        NARROW_SLOT
    }

    /** A cluster of equal cards in different rooms, housings and slots, with idle cards and programs of different power. */
    private static final class Cluster {
        private final SplittableRandom random;
        private final List<NodeView> nodes = new ArrayList<>();
        private final Map<Place, Map<GpuMetric, List<Integer>>> courses = new HashMap<>();

        Cluster(int seed, Fault fault) {
            random = new SplittableRandom(seed);
            int size = random.nextInt(4, 13);
            int gpus = random.nextInt(1, 9);
            int culprit = random.nextInt(size);
            // So that the card has equals in its condition.
            boolean isAllIdle = fault == Fault.IDLE_HOT || fault == Fault.IDLE_POWER;
            for (int node = 0; node < size; node++) {
                double room = 3 * random.nextGaussian();
                List<Gpu> cards = new ArrayList<>();
                for (int gpu = 0; gpu < gpus; gpu++) {
                    boolean isIdle =
                            fault == Fault.LOAD_HOT ? gpu > 0 : (isAllIdle && gpu == 0) || random.nextBoolean();
                    cards.add(card(
                            new Place(new NodeId("ws" + node), gpu),
                            isIdle,
                            room + gpu,
                            node == culprit && gpu == 0 ? fault : Fault.NONE));
                }
                nodes.add(Views.saying(
                        Views.node("ws" + node, 1),
                        new NodeState("1", false, cards, null, 10_000, 10_000, null, 1, 90_000L)));
            }
        }

        private Gpu card(Place place, boolean isIdle, double warmth, Fault fault) {
            double watts = isIdle ? 20 + 4 * random.nextGaussian() : random.nextDouble(0.75, 1) * LIMIT_WATTS;
            double celsius = 32 + warmth + 2 * random.nextGaussian() + watts * 40 / LIMIT_WATTS;
            watts += fault == Fault.IDLE_POWER ? random.nextDouble(45, 90) : 0;
            celsius += fault == Fault.IDLE_HOT || fault == Fault.LOAD_HOT ? random.nextDouble(30, 45) : 0;
            courses.put(
                    place,
                    Map.of(
                            GpuMetric.UTILIZATION, course(isIdle ? 0 : 98, 1),
                            GpuMetric.TEMPERATURE, course(celsius, 1),
                            GpuMetric.POWER, course(watts, isIdle ? 1 : 10)));
            GpuProcess process = new GpuProcess(
                    7, GpuProcess.Type.COMPUTE, 1_024, GpuProcess.Owner.ofProgram("anna", "train.py", 1L));
            Map<GpuMetric, Integer> values = Map.of(
                    GpuMetric.UTILIZATION,
                    isIdle ? 0 : 98,
                    GpuMetric.POWER_LIMIT,
                    LIMIT_WATTS,
                    GpuMetric.MEMORY_USED,
                    isIdle ? 0 : 1_024,
                    GpuMetric.MEMORY_TOTAL,
                    24_564);
            PcieLink pcie = fault == Fault.NARROW_SLOT ? new PcieLink(4, 4) : WIDE;
            return new Gpu(
                    GpuInventory.of(place.gpu(), "RTX 4090", pcie),
                    new GpuReading(values, null, isIdle ? List.of() : List.of(process)),
                    GpuCondition.WORKING);
        }

        private List<Integer> course(double mean, double noise) {
            return IntStream.range(0, EqualCards.STEPS)
                    .mapToObj(_ -> (int) Math.round(Math.max(0, mean + noise * random.nextGaussian())))
                    .toList();
        }

        ClusterView view() {
            return Views.view(1, nodes.toArray(NodeView[]::new));
        }

        List<Integer> recent(NodeId node, int gpu, GpuMetric metric, int count) {
            List<Integer> all = courses.get(new Place(node, gpu)).get(metric);
            return all.subList(all.size() - count, all.size());
        }
    }

    private static Differences of(Path data, Cluster cluster) {
        Differences differences = new Differences(data, cluster::recent);
        differences.look(cluster.view(), new Moment(Instant.EPOCH, 1));
        return differences;
    }

    @Test
    void onePlantedFaultIsFoundInEachClusterAndHardlyAnythingElse(@TempDir Path data) {
        int others = 0;
        for (int seed = 0; seed < CLUSTERS; seed++) {
            Fault fault = Fault.values()[1 + seed % (Fault.values().length - 1)];
            Cluster cluster = new Cluster(seed, fault);
            List<Difference> found = of(data, cluster).differences();
            Trait trait = switch (fault) {
                case IDLE_HOT -> Trait.IDLE_TEMPERATURE;
                case IDLE_POWER -> Trait.IDLE_POWER;
                case LOAD_HOT -> Trait.LOAD_TEMPERATURE;
                case NARROW_SLOT, NONE -> Trait.PCIE;
            };
            assertThat(found).as("%s in cluster %d", fault, seed).anyMatch(each -> each.trait() == trait);
            others += found.size() - 1;
        }
        assertThat(others).isLessThanOrEqualTo(10);
    }

    /** Four free cards, and a fifth one between two with a program. */
    @Test
    void anIdleCardIsWarmedByLoadedOnes() {
        List<NodeView> nodes = IntStream.range(0, 4)
                .mapToObj(node -> Views.with(Views.node("ws" + node, 1), List.of(card(0, 0)), null))
                .collect(Collectors.toCollection(ArrayList::new));
        nodes.add(Views.with(Views.node("ws9", 1), List.of(card(0, 98), card(1, 0), card(2, 98)), null));
        ClusterView view = Views.view(1, nodes.toArray(NodeView[]::new));
        assertThat(EqualCards.differences(view, beside(49))).isEmpty();
        assertThat(EqualCards.differences(view, beside(65))).hasSize(1);
    }

    /** The fifth card has this temperature, all other free ones 30 °C. */
    private static Differences.Course beside(int celsius) {
        return (node, gpu, metric, count) -> {
            boolean isLoaded = gpu != 1 && node.value().equals("ws9");
            int value = switch (metric) {
                case UTILIZATION -> isLoaded ? 98 : 0;
                case TEMPERATURE -> isLoaded ? 70 : gpu == 1 ? celsius : 30;
                default -> isLoaded ? 300 : 20;
            };
            return Collections.nCopies(count, value);
        };
    }

    private static Gpu card(int index, int percent) {
        return new Gpu(
                GpuInventory.of(index, "RTX 4090", WIDE),
                new GpuReading(
                        Map.of(
                                GpuMetric.UTILIZATION,
                                percent,
                                GpuMetric.POWER_LIMIT,
                                LIMIT_WATTS,
                                GpuMetric.MEMORY_USED,
                                0,
                                GpuMetric.MEMORY_TOTAL,
                                24_564),
                        null,
                        List.of()),
                GpuCondition.WORKING);
    }

    @Test
    void aRemarkNamesTheUsualValueUntilSomebodyAcceptsIt(@TempDir Path data) {
        Cluster cluster = new Cluster(4, Fault.IDLE_HOT);
        Differences comparison = of(data, cluster);
        FoundProblem remark = comparison.problems().findFirst().orElseThrow();
        assertThat(remark.problem().text()).matches("GPU 0 runs hotter than its peers \\(\\d+ °C\\)");
        assertThat(remark.problem().describe().cause()).containsPattern("\\d+ other GPUs .* \\d+ °C when idle");
        Difference difference = comparison.differences().getFirst();
        assertThat(comparison.accept(difference.key(), true)).isTrue();
        assertThat(comparison.problems()).isEmpty();
        Differences next = of(data, cluster);
        assertThat(next.problems()).as("after a restart").isEmpty();
        next.accept(difference.key(), false);
        assertThat(of(data, cluster).problems()).isNotEmpty();
    }

    @Test
    void cardsOfANodeWithTheSameSettingAreOneDifference() {
        NodeView usual = node("ws1", WIDE);
        ClusterView view = Views.view(1, usual, node("ws2", WIDE), node("ws3", new PcieLink(3, 8)));
        assertThat(UsualValues.differences(view)).singleElement().satisfies(difference -> {
            assertThat(difference.gpus()).containsExactly(0, 1);
            assertThat(difference.value()).isEqualTo("3.0 x 8");
            assertThat(difference.usual()).isEqualTo("4.0 x 16");
            assertThat(difference.others()).isEqualTo(4);
        });
        assertThat(UsualValues.differences(Views.view(1, usual, node("ws2", new PcieLink(3, 8)))))
                .as("two against two")
                .isEmpty();
    }

    private static NodeView node(String name, PcieLink pcie) {
        List<Gpu> gpus = IntStream.range(0, 2)
                .mapToObj(gpu -> new Gpu(GpuInventory.of(gpu, "A100", pcie), GpuReading.UNKNOWN, GpuCondition.WORKING))
                .toList();
        return Views.with(Views.node(name, 1), gpus, null);
    }
}
