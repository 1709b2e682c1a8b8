package org.corelink.feature.drift;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Quantity;
import org.corelink.gossip.MemberState;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.PcieLink;
import org.corelink.node.gpu.host.GpuVendor;
import org.jspecify.annotations.Nullable;

/** Compares settings and versions, which are usually the same on all nodes, or on all cards of a model. */
final class UsualValues {
    /** With fewer, no value is the usual one. */
    private static final int LEAST = 3;

    private UsualValues() {}

    /**
     * A value that is compared with others.
     *
     * @param model of the card, or the vendor of a driver; empty if all nodes are compared
     * @param gpu index of the card; null for the whole node
     */
    private record Sample(
            Trait trait,
            String model,
            NodeView node,
            @Nullable Integer gpu,
            String value) {
        private List<Object> group() {
            return List.of(trait, model);
        }
    }

    /** The values that differ from the usual value, which more than half of all nodes or cards have. */
    static Stream<Difference> differences(ClusterView view) {
        Map<List<Object>, List<Sample>> groups = view.nodes().stream()
                .filter(node -> node.membership() == MemberState.ONLINE)
                .flatMap(UsualValues::samples)
                .collect(Collectors.groupingBy(Sample::group));
        return groups.values().stream().flatMap(UsualValues::differences);
    }

    private static Stream<Sample> samples(NodeView node) {
        List<Sample> samples = new ArrayList<>();
        List<Gpu> gpus = node.state().gpus();
        gpus.stream().findFirst().ifPresent(gpu -> {
            String driver = gpu.inventory().identity().driver();
            if (driver != null) {
                samples.add(new Sample(Trait.DRIVER, GpuVendor.of(gpu.model()).name(), node, null, driver));
            }
        });
        add(samples, Trait.KERNEL, node, null, node.state().host().system().kernel());
        int mbit = node.state().linkMbit();
        add(
                samples,
                Trait.LINK,
                node,
                null,
                mbit == 0 ? null : Quantity.link(mbit, 0).text());
        for (Gpu gpu : gpus) {
            PcieLink pcie = gpu.inventory().pcie().bottleneck();
            Integer watts = gpu.reading().value(GpuMetric.POWER_LIMIT);
            add(samples, Trait.VBIOS, node, gpu, gpu.inventory().identity().vbios());
            add(samples, Trait.POWER_LIMIT, node, gpu, watts == null ? null : Quantity.watts(watts));
            add(samples, Trait.PCIE, node, gpu, pcie.isKnown() ? pcie.toLimit() : null);
        }
        return samples.stream();
    }

    private static void add(
            List<Sample> samples, Trait trait, NodeView node, @Nullable Gpu gpu, @Nullable String value) {
        if (value != null) {
            String model = gpu == null ? "" : gpu.model();
            samples.add(new Sample(trait, model, node, gpu == null ? null : (Integer) gpu.index(), value));
        }
    }

    private static Stream<Difference> differences(List<Sample> group) {
        Map<String, Long> counts = group.stream().collect(Collectors.groupingBy(Sample::value, Collectors.counting()));
        Map.Entry<String, Long> usual =
                counts.entrySet().stream().max(Map.Entry.comparingByValue()).orElseThrow();
        if (counts.size() == 1 || usual.getValue() < LEAST || 2 * usual.getValue() <= group.size()) {
            return Stream.empty();
        }
        Map<List<Object>, List<Sample>> places = group.stream()
                .filter(sample -> !sample.value().equals(usual.getKey()))
                .collect(Collectors.groupingBy(
                        sample -> List.of(sample.node().id(), sample.value()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        return places.values().stream().map(same -> difference(same, usual));
    }

    /** Cards of a node with the same value are one difference. */
    private static Difference difference(List<Sample> same, Map.Entry<String, Long> usual) {
        Sample first = same.getFirst();
        return new Difference(
                first.trait(),
                first.node().id(),
                first.node().name(),
                same.stream()
                        .map(Sample::gpu)
                        .filter(Objects::nonNull)
                        .sorted(Comparator.naturalOrder())
                        .toList(),
                first.value(),
                usual.getKey(),
                usual.getValue().intValue(),
                false);
    }
}
