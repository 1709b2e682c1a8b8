package org.corelink.job.queue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.corelink.node.gpu.DesktopUse;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuTopology.Path;
import org.corelink.node.gpu.host.GpuVendor;

/**
 * Picks the best set among the GPUs that are available now. It never waits for a better one.
 *
 * @param all the GPUs of the node
 * @param isPreferred GPUs to take first, such as those that the user has reserved
 * @param isAvoided GPUs to take last, such as those that somebody else will need
 * @param severity how much a GPU needs attention
 */
public record GpuSelection(
        List<Gpu> all, Predicate<Gpu> isPreferred, Predicate<Gpu> isAvoided, ToIntFunction<Gpu> severity) {
    /** Every subset of this many GPUs is compared. */
    private static final int MAX_COMPARED = 16;

    /** A card up to this size, with at most half the memory of the node's largest GPU, is meant for the display. */
    private static final int SMALL_MIB = 12 * 1_024;

    public GpuSelection(List<Gpu> all, Predicate<Gpu> isPreferred, ToIntFunction<Gpu> severity) {
        this(all, isPreferred, _ -> false, severity);
    }

    /** A set, and its costs with the most important one first. */
    private record Candidate(List<Gpu> gpus, List<Integer> costs) {
        private static final Comparator<Candidate> BEST_FIRST = Comparator.comparing(
                candidate ->
                        candidate.costs.stream().mapToInt(Integer::intValue).toArray(),
                Arrays::compare);
    }

    /** Empty if too few of them can be used together. */
    public Optional<List<Gpu>> pick(List<Gpu> available, int count) {
        return GpuVendor.together(available).stream()
                .filter(group -> group.size() >= count)
                .map(group -> best(group, count))
                .min(Candidate.BEST_FIRST)
                .map(Candidate::gpus);
    }

    private Candidate best(List<Gpu> group, int count) {
        List<Gpu> sorted = group.stream()
                .sorted(Comparator.comparing(isPreferred.negate()::test)
                        .thenComparing(this::isSmall)
                        .thenComparing(isAvoided::test)
                        .thenComparingInt(severity))
                .toList();
        // MIG instances have no links, and a process can use only one of them.
        if (count > MAX_COMPARED || group.getFirst().isPart()) {
            return new Comparison(sorted.subList(0, count)).rate((1L << Math.min(count, MAX_COMPARED)) - 1, true);
        }
        Comparison comparison =
                new Comparison(sorted.stream().limit(MAX_COMPARED).toList());
        return IntStream.range(0, 1 << comparison.gpus.size())
                .filter(set -> Integer.bitCount(set) == count)
                .mapToObj(set -> comparison.rate(set, false))
                .min(Candidate.BEST_FIRST)
                .orElseThrow();
    }

    private static int memory(Gpu gpu) {
        return Objects.requireNonNullElse(gpu.reading().memoryTotalMiB(), 0);
    }

    private boolean isSmall(Gpu gpu) {
        int mib = memory(gpu);
        return !gpu.isPart() && mib > 0 && mib <= SMALL_MIB && all.stream().anyMatch(other -> memory(other) >= 2 * mib);
    }

    private static boolean drivesDisplay(Gpu gpu) {
        return DesktopUse.isPresent(gpu.reading());
    }

    /** Rates sets of some GPUs, which are given as bit masks. */
    private final class Comparison {
        private final List<Gpu> gpus;

        /** Looked up once, because there can be thousands of sets. */
        private final List<Traits> traits;

        private record Traits(boolean isPreferred, boolean isSmall, boolean isAvoided, int severity) {}

        Comparison(List<Gpu> gpus) {
            this.gpus = gpus;
            traits = gpus.stream()
                    .map(gpu -> new Traits(
                            isPreferred.test(gpu), isSmall(gpu), isAvoided.test(gpu), severity.applyAsInt(gpu)))
                    .toList();
        }

        Candidate rate(long set, boolean takesAll) {
            List<Gpu> chosen = new ArrayList<>();
            List<Gpu> left = new ArrayList<>();
            List<Traits> own = new ArrayList<>();
            for (int i = 0; i < gpus.size(); i++) {
                if (takesAll || (set >> i & 1) == 1) {
                    chosen.add(gpus.get(i));
                    own.add(traits.get(i));
                } else {
                    left.add(gpus.get(i));
                }
            }
            chosen.sort(Comparator.comparingInt(Gpu::index));
            int[] inside = distances(chosen, chosen).toArray();
            int[] cut = distances(chosen, left).toArray();
            return new Candidate(
                    chosen,
                    List.of(
                            chosen.getFirst().isPart() ? 1 : 0,
                            (int) own.stream()
                                    .filter(each -> !each.isPreferred())
                                    .count(),
                            (int) own.stream().filter(Traits::isSmall).count(),
                            (int) own.stream().filter(Traits::isAvoided).count(),
                            (int) chosen.stream().map(Gpu::model).distinct().count(),
                            own.stream().mapToInt(Traits::severity).sum(),
                            // The slowest path limits the job.
                            Arrays.stream(inside).max().orElse(0),
                            Arrays.stream(inside).sum(),
                            // The GPUs that are left should stay well connected for the next job.
                            count(cut, Path.NVLINK),
                            (int) chosen.stream()
                                    .filter(GpuSelection::drivesDisplay)
                                    .count(),
                            count(cut, Path.PCIE_SWITCH),
                            count(cut, Path.SAME_SOCKET),
                            -chosen.stream().mapToInt(GpuSelection::memory).sum() / 1_024,
                            chosen.stream().mapToInt(Gpu::index).sum()));
        }
    }

    private static IntStream distances(List<Gpu> from, List<Gpu> to) {
        return from.stream()
                .flatMapToInt(one -> to.stream()
                        .filter(other -> other.index() != one.index())
                        .mapToInt(other ->
                                one.inventory().topology().to(other.index()).distance()));
    }

    private static int count(int[] distances, Path path) {
        return (int)
                Arrays.stream(distances).filter(each -> each == path.distance()).count();
    }
}
