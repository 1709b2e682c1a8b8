package org.corelink.cluster.health;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.health.Condition.Finding;
import org.corelink.node.Detail;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.gpu.GpuInventory;
import org.corelink.node.gpu.host.GpuVendor;
import org.corelink.node.machine.HostTrait;
import org.jspecify.annotations.Nullable;

/**
 * The problems of a node, and since when each of them exists. Immutable.
 *
 * @param problems what needs attention now, the worst first
 * @param notes remarks, which need none
 * @param past what was wrong, and can continue
 * @param memory what the next state is compared with
 */
public record ProblemLog(List<Problem> problems, List<Problem> notes, List<PastProblem> past, NodeMemory memory) {
    /** The node was not observed yet. */
    public static final ProblemLog NONE = new ProblemLog(List.of(), List.of(), List.of(), NodeMemory.NONE);

    /** Takes immutable copies. */
    public ProblemLog {
        problems = List.copyOf(problems);
        notes = List.copyOf(notes);
        past = List.copyOf(past);
    }

    /**
     * A problem that is not there now.
     *
     * @param end when it was gone; null if the node is not visible, so that nobody knows
     */
    public record PastProblem(Problem problem, @Nullable Instant end) {
        private static final Duration LONG = Duration.ofDays(1);

        boolean canContinue(@Nullable Instant now) {
            return end == null || now == null || !now.isAfter(end.plus(gap(end)));
        }

        private Duration gap(Instant last) {
            Instant start = problem.since();
            return problem.kind().delays().gap(start == null ? LONG : Duration.between(start, last));
        }
    }

    /** The log of a node whose problems were reported before this console started. */
    public static ProblemLog continuing(List<Problem> before) {
        Map<Boolean, List<Problem>> remembered = before.stream()
                .collect(Collectors.partitioningBy(problem -> problem.kind().isOccurrence()));
        return new ProblemLog(
                List.of(),
                List.of(),
                remembered.get(false).stream()
                        .map(problem -> new PastProblem(problem, null))
                        .toList(),
                NodeMemory.continuing(remembered.get(true)));
    }

    /** The same log with new results of a comparison between nodes. The next look shows them. */
    public ProblemLog with(List<Problem> compared) {
        return compared.equals(memory.compared()) ? this : new ProblemLog(problems, notes, past, memory.with(compared));
    }

    /** The problems after a look at the node. */
    public ProblemLog after(Observation node) {
        NodeMemory next = node.now() == null ? memory : memory.after(node, node.now());
        return after(node.with(next), next);
    }

    private ProblemLog after(Observation node, NodeMemory next) {
        List<Problem> found = new ArrayList<>();
        for (ProblemKind kind : ProblemKind.values()) {
            for (Finding finding : kind.condition().find(node)) {
                Problem plain = new Problem(kind, finding.gpu(), null, finding.detail(), node.node());
                Problem problem = kind == ProblemKind.GPU_FAILS
                        ? GpuConditions.advisedStep(node.state(), finding.gpu())
                                .map(plain::with)
                                .orElse(plain)
                        : plain;
                found.add(next.withBetterStep(problem)
                        .with(vendor(node, finding.gpu()), traits(node))
                        .since(start(problem, node)));
            }
            for (Problem known : kind.isFoundByLook() ? List.<Problem>of() : next.of(kind)) {
                Problem problem = known.with(vendor(node, known.gpu()), traits(node));
                found.add(problem.since() == null ? problem.since(start(problem, node)) : problem);
            }
        }
        if (found.isEmpty() && isEmpty() && past.isEmpty()) {
            return new ProblemLog(problems, notes, past, next);
        }
        List<Problem> joined = found.stream()
                .filter(problem -> !GpuFailures.isPartOfAny(problem, found))
                .map(problem -> withOutageStep(problem, found))
                .map(problem -> GpuFailures.withErrors(
                        problem, found, earlier(problem, node).orElse(null)))
                .toList();
        List<PastProblem> gone = past(joined, node);
        Predicate<Problem> isNote = problem -> problem.level() == Level.NOTE;
        return new ProblemLog(
                joined.stream().filter(isNote.negate()).toList(),
                joined.stream().filter(isNote).toList(),
                gone,
                next.withoutPartsOf(found));
    }

    /** If only CoreLink has stopped on an offline node, checking its power and network would be the wrong advice. */
    private static Problem withOutageStep(Problem problem, List<Problem> found) {
        return found.stream()
                .filter(other -> problem.kind() == ProblemKind.DOWN
                        && other.detail() instanceof Detail.Outage outage
                        && outage.comeback() == null
                        && OutageCause.of(outage) == OutageCause.STOPPED)
                .findFirst()
                .map(outage -> problem.with(outage.step()))
                .orElse(problem);
    }

    private static Set<HostTrait> traits(Observation node) {
        Set<HostTrait> traits = node.state().host().system().machine().traits();
        return traits.isEmpty() && node.state().simulated() ? Set.of(HostTrait.VERBS) : traits;
    }

    private static GpuVendor vendor(Observation node, @Nullable Integer gpu) {
        return GpuVendor.of(node.state().gpus().stream()
                .filter(each -> gpu == null || gpu == each.index())
                .findFirst()
                .map(Gpu::model)
                .orElse(GpuInventory.UNKNOWN_MODEL));
    }

    /** Whether there are no problems and no remarks now. */
    public boolean isEmpty() {
        return problems.isEmpty() && notes.isEmpty();
    }

    /** Whether it stays as it is while the state of the node is the same. */
    public boolean isLasting() {
        return memory.occurrences().isEmpty();
    }

    /** Whether a problem that was there can still continue. */
    public boolean isOpen(Problem problem, Instant now) {
        return past.stream().anyMatch(each -> each.problem().continues(problem) && each.canContinue(now));
    }

    /** Whether a problem cannot be checked now, because its GPU has no readings. */
    public boolean isHidden(String key, @Nullable Integer gpu) {
        return isHidden(current(), key, gpu);
    }

    private static boolean isHidden(Stream<Problem> found, String key, @Nullable Integer gpu) {
        return found.anyMatch(failure -> GpuFailures.hides(failure, key, gpu));
    }

    /** All problems and remarks, the worst first. */
    public Stream<Problem> current() {
        return Stream.concat(problems.stream(), notes.stream());
    }

    private @Nullable Instant start(Problem problem, Observation node) {
        if (!node.isOnline() && node.since() != null) {
            return node.since();
        }
        return earlier(problem, node).map(Problem::since).orElse(node.now());
    }

    /** The same problem when it was found last. */
    private Optional<Problem> earlier(Problem problem, Observation node) {
        return Stream.concat(
                        current(),
                        past.stream()
                                .filter(each -> each.canContinue(node.now()))
                                .map(PastProblem::problem))
                .filter(problem::continues)
                .findFirst();
    }

    private List<PastProblem> past(List<Problem> found, Observation node) {
        Instant end = node.isReadable() || node.hasLeft() ? node.now() : null;
        Function<Problem, PastProblem> ended = problem ->
                new PastProblem(problem, isHidden(found.stream(), problem.key(), problem.gpu()) ? null : end);
        return Stream.concat(
                        current().map(ended),
                        past.stream().map(each -> each.end() == null ? ended.apply(each.problem()) : each))
                .filter(each -> found.stream().noneMatch(each.problem()::continues))
                .filter(each -> each.canContinue(node.now()))
                .toList();
    }
}
