package org.corelink.node.gpu.source;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.node.gpu.GpuSample;
import org.corelink.node.gpu.PcieLink;

/**
 * Finds GPUs with fewer PCIe lanes or NVLinks than they should have, and sets {@link GpuMetric#EXPECTED_LANES} and
 * {@link GpuMetric#EXPECTED_NVLINKS}. A GPU's own maximum proves nothing: cloud GPUs run at x8, and most cards have no NVLink bridge. So
 * each is compared with the GPUs of the same type in this node. Not thread-safe.
 */
public final class LinkComparison implements GpuSource {
    private static final int LOADED_PERCENT = 50;
    private static final Pattern ON_BOARD = Pattern.compile("SXM|HBM3|\\b(?:H200|G?B[23]00)$");

    private final GpuSource source;

    /** The most active NVLinks that each GPU has had, by UUID. */
    private final Map<String, Integer> mostNvLinks = new HashMap<>();

    public LinkComparison(GpuSource source) {
        this.source = source;
    }

    @Override
    public GpuSample sample() {
        GpuSample sample = source.sample();
        return sample.with(sample.gpus().stream()
                .map(gpu -> gpu.condition().isWorking() ? compare(gpu, sample.gpus()) : gpu)
                .toList());
    }

    private Gpu compare(Gpu gpu, List<Gpu> all) {
        List<Gpu> equal = all.stream()
                .filter(other ->
                        other.model().equals(gpu.model()) && other.condition().isWorking())
                .toList();
        int lanes = expectedLanes(gpu, equal);
        Gpu checked = lanes(gpu) > 0 && lanes > lanes(gpu) ? gpu.with(GpuMetric.EXPECTED_LANES, lanes) : gpu;
        int links = hasNvLinks(gpu)
                ? expectedNvLinks(
                        gpu, equal.stream().filter(LinkComparison::hasNvLinks).toList())
                : 0;
        return links > gpu.inventory().activeNvLinks() ? checked.with(GpuMetric.EXPECTED_NVLINKS, links) : checked;
    }

    private static int expectedLanes(Gpu gpu, List<Gpu> equal) {
        // Some GPUs narrow their link to save power, so an idle one is only compared with other idle ones.
        List<Integer> widths = equal.stream()
                .filter(other -> isLoaded(gpu) || !isLoaded(other))
                .map(LinkComparison::lanes)
                .toList();
        PcieLink.PcieLinks links = gpu.inventory().pcie();
        // Without the slot's width, the GPU may simply be in a narrow slot. Only a majority makes that unlikely.
        int usual = links.slot().isKnown() ? Collections.max(widths) : ofMajority(widths);
        return Math.min(usual, links.bottleneck().lanes());
    }

    private int expectedNvLinks(Gpu gpu, List<Gpu> equal) {
        int own = gpu.inventory().activeNvLinks();
        String uuid = gpu.inventory().identity().uuid();
        int before = uuid == null ? own : mostNvLinks.merge(uuid, own, Math::max);
        // Bridges join pairs of cards, so a card can be left without one. GPUs on a shared board can't.
        boolean mayLackBridge = own == 0 && !ON_BOARD.matcher(gpu.model()).find();
        return Math.max(
                before,
                mayLackBridge
                        ? 0
                        : ofMajority(equal.stream()
                                .map(other -> other.inventory().activeNvLinks())
                                .toList()));
    }

    /** The highest value that more than half of the GPUs reach. */
    private static int ofMajority(List<Integer> values) {
        return values.stream().sorted().toList().get((values.size() - 1) / 2);
    }

    /** MIG turns NVLink off. */
    private static boolean hasNvLinks(Gpu gpu) {
        return gpu.inventory().nvLinks() != null
                && !gpu.inventory().mig().isEnabled()
                && !gpu.reading().isAsleep();
    }

    private static int lanes(Gpu gpu) {
        return gpu.inventory().pcie().now().lanes();
    }

    private static boolean isLoaded(Gpu gpu) {
        Integer percent = gpu.reading().utilizationPercent();
        return percent != null && percent >= LOADED_PERCENT;
    }
}
