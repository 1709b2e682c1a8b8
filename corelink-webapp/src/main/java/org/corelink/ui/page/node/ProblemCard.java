package org.corelink.ui.page.node;

import java.time.Instant;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.health.NextStep;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.health.ProblemKind;
import org.jspecify.annotations.Nullable;

/**
 * Problems with the same next step: of several GPUs, or a lost GPU and the error that the driver has reported about it.
 *
 * @param lines a line for each, the worst first
 */
public record ProblemCard(List<ProblemLine> lines) {
    public ProblemCard {
        lines = List.copyOf(lines);
    }

    /** The problems of a node, the worst first. */
    public static List<ProblemCard> of(NodeView node, List<GpuSheet> gpus, ZoneId zone) {
        return of(node.problems().stream(), gpus, zone);
    }

    /** The same with remarks, which come last. */
    static List<ProblemCard> withRemarks(NodeView node, List<GpuSheet> gpus, ZoneId zone) {
        return of(node.log().current(), gpus, zone);
    }

    public static List<ProblemCard> of(Stream<Problem> problems, List<GpuSheet> gpus, ZoneId zone) {
        Map<NextStep, List<ProblemLine>> cards = problems.map(problem -> ProblemLine.of(problem, gpus, zone))
                .collect(Collectors.groupingBy(
                        line -> line.problem().hostStep(), LinkedHashMap::new, Collectors.toList()));
        return cards.values().stream().map(ProblemCard::new).toList();
    }

    private Problem first() {
        return lines.getFirst().problem();
    }

    /** Class for the style sheet: {@code bad}, {@code warn} or {@code old}. */
    public String level() {
        return first().level().styleClass();
    }

    /** The GPUs with the problem; none if it is of the whole node. */
    public List<Integer> gpus() {
        return lines.stream()
                .map(line -> line.problem().gpu())
                .filter(Objects::nonNull)
                .distinct()
                .sorted()
                .toList();
    }

    /** Since when the first of them has it; null if unknown. */
    @Nullable
    public Instant start() {
        return lines.stream()
                .map(line -> line.problem().since())
                .filter(Objects::nonNull)
                .min(Comparator.naturalOrder())
                .orElse(null);
    }

    public ProblemKind kind() {
        return first().kind();
    }

    /** The evidence and the likely causes. What several GPUs have in common is said once. */
    public List<String> causes() {
        Map<String, List<ProblemLine>> equal = lines.stream()
                .collect(Collectors.groupingBy(ProblemLine::details, LinkedHashMap::new, Collectors.toList()));
        return equal.values().stream()
                .map(same -> new ProblemCard(same).cause())
                .filter(cause -> !cause.isEmpty())
                .toList();
    }

    private String cause() {
        return first().describe().forGpus(gpus()).cause();
    }

    /** What to do, without a final period. */
    public String nextStep() {
        return first().nextStep(gpus());
    }

    /** The command for that; empty if there is none. */
    public String command() {
        return first().command(gpus());
    }
}
