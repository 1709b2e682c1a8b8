package org.corelink.feature.drift;

import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.feature.drift.Differences.Course;
import org.corelink.gossip.MemberState;
import org.corelink.node.gpu.Availability;
import org.corelink.node.gpu.Availability.Reason;
import org.corelink.node.gpu.FreeGpu;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuMetric;
import org.jspecify.annotations.Nullable;

/**
 * Compares cards of the same model and power limit that have been idle, or fully loaded, for ten minutes. Most faults of cooling have no
 * limit of their own: 79 °C is normal under load, and too much for an idle card.
 */
final class EqualCards {
    /** Ten minutes of the history. */
    static final int STEPS = 60;

    private static final int IDLE_PERCENT = 5;
    private static final int LOAD_PERCENT = 95;

    /** From so many equal cards on, one can stand out. */
    private static final int LEAST = 4;

    private static final int MORE_CELSIUS = 15;

    /** Two loaded cards warm an idle one between them by up to 20 °C. */
    private static final int MORE_CELSIUS_BETWEEN_LOAD = 25;

    private static final int MORE_WATTS = 30;

    /** A card without power has about this temperature. */
    private static final int ROOM_CELSIUS = 25;

    /** So many median deviations from the median, a value is no accident among a few dozen cards. */
    private static final double DEVIATIONS = 4;

    private EqualCards() {}

    /**
     * A card that has been in the same condition for ten minutes.
     *
     * @param celsius temperature that it has had at least
     * @param watts power that it has needed at least
     */
    private record Card(NodeView node, Gpu gpu, boolean isIdle, int celsius, int watts) {
        private List<Object> group() {
            return List.of(
                    gpu.model(), Objects.requireNonNullElse(gpu.reading().value(GpuMetric.POWER_LIMIT), 0), isIdle);
        }

        private int moreCelsius() {
            long loaded = node.state().gpus().stream()
                    .filter(other -> Math.abs(other.index() - gpu.index()) == 1)
                    .map(other -> other.reading().utilizationPercent())
                    .filter(percent -> percent != null && percent >= IDLE_PERCENT)
                    .count();
            return isIdle && loaded == 2 ? MORE_CELSIUS_BETWEEN_LOAD : MORE_CELSIUS;
        }

        /** The temperature that it would have with that power: programs need different power at full load. */
        private double celsiusAt(int otherWatts) {
            return isIdle || watts == 0 || otherWatts == 0
                    ? celsius
                    : ROOM_CELSIUS + (double) (celsius - ROOM_CELSIUS) * otherWatts / watts;
        }
    }

    /** Cards that are much hotter than their equals, or need much more power while they are idle. */
    static Stream<Difference> differences(ClusterView view, Course course) {
        List<Card> cards = new ArrayList<>();
        for (NodeView node : view.nodes()) {
            if (node.membership() == MemberState.ONLINE) {
                node.state().gpus().forEach(gpu -> add(cards, node, gpu, course));
            }
        }
        return cards.stream().collect(Collectors.groupingBy(Card::group)).values().stream()
                .filter(equal -> equal.size() >= LEAST)
                .flatMap(EqualCards::compare);
    }

    /** Only a card that is far from the least value can be far from the median, so most cards need no comparison with all others. */
    private static Stream<Difference> compare(List<Card> equal) {
        int celsius = equal.stream().mapToInt(Card::celsius).min().orElseThrow();
        int watts = equal.stream().mapToInt(Card::watts).min().orElseThrow();
        return equal.stream()
                .filter(card -> card.celsius() - celsius >= MORE_CELSIUS || card.watts() - watts >= MORE_WATTS)
                .flatMap(card -> compare(card, equal));
    }

    private static void add(List<Card> cards, NodeView node, Gpu gpu, Course course) {
        List<@Nullable Integer> load = course.recent(node.id(), gpu.index(), GpuMetric.UTILIZATION, STEPS);
        IntSummaryStatistics percent = load.stream()
                .filter(Objects::nonNull)
                .mapToInt(Integer::intValue)
                .summaryStatistics();
        boolean isIdle = FreeGpu.availability(gpu, Availability.FREE)
                        .without(Reason.MAINTENANCE)
                        .isFree()
                && percent.getMax() < IDLE_PERCENT;
        if (percent.getCount() < STEPS || (!isIdle && percent.getAverage() <= LOAD_PERCENT)) {
            return;
        }
        Integer celsius = least(course.recent(node.id(), gpu.index(), GpuMetric.TEMPERATURE, STEPS));
        Integer watts = least(course.recent(node.id(), gpu.index(), GpuMetric.POWER, STEPS));
        if (celsius != null) {
            cards.add(new Card(node, gpu, isIdle, celsius, watts == null ? 0 : watts));
        }
    }

    private static @Nullable Integer least(List<@Nullable Integer> values) {
        return values.stream().filter(Objects::nonNull).min(Integer::compare).orElse(null);
    }

    private static Stream<Difference> compare(Card card, List<Card> equal) {
        List<Card> others = equal.stream().filter(other -> !other.equals(card)).toList();
        if (card.isIdle() && isFar(card, others, Card::watts, MORE_WATTS)) {
            return Stream.of(difference(Trait.IDLE_POWER, card, card.watts(), others, Card::watts, " W"));
        }
        return isFar(card, others, Card::celsius, card.moreCelsius())
                        && isFar(card, others, other -> other.celsiusAt(card.watts()), card.moreCelsius())
                ? Stream.of(difference(
                        card.isIdle() ? Trait.IDLE_TEMPERATURE : Trait.LOAD_TEMPERATURE,
                        card,
                        card.celsius(),
                        others,
                        Card::celsius,
                        " °C"))
                : Stream.empty();
    }

    private static boolean isFar(Card card, List<Card> others, ToDoubleFunction<Card> value, int least) {
        double median = median(others.stream().mapToDouble(value));
        double deviation = median(others.stream().mapToDouble(value).map(each -> Math.abs(each - median)));
        return value.applyAsDouble(card) - median >= Math.max(least, DEVIATIONS * deviation);
    }

    private static double median(DoubleStream values) {
        double[] sorted = values.sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    private static Difference difference(
            Trait trait, Card card, int value, List<Card> others, ToDoubleFunction<Card> values, String unit) {
        long usual = Math.round(median(others.stream().mapToDouble(values)));
        return new Difference(
                trait,
                card.node().id(),
                card.node().name(),
                List.of(card.gpu().index()),
                value + unit,
                usual + unit,
                others.size(),
                false);
    }
}
