package org.corelink.cluster.history;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.cluster.history.EventLog.ClusterEvent;
import org.corelink.cluster.history.EventLog.EventDetails;
import org.corelink.gossip.NodeId;
import org.corelink.node.Detail;
import org.corelink.node.gpu.Gpu;
import org.jspecify.annotations.Nullable;

/**
 * Reports problems that have lasted long enough, and their ends.
 *
 * @param open the reported problems that are not over, by what they are about
 */
public record ProblemEvents(Map<Subject, Problem> open) {
    /** No console shows what happened in a moment for longer than this. */
    private static final Duration KNOWN = Duration.ofDays(1);

    /** Nothing was reported yet. */
    static final ProblemEvents NONE = new ProblemEvents(Map.of());

    public ProblemEvents {
        open = Map.copyOf(open);
    }

    /**
     * What a problem is about.
     *
     * @param gpu index of the GPU; null for the whole node
     * @param moment when it happened; null for a state
     */
    record Subject(
            NodeId node,
            String key,
            @Nullable Integer gpu,
            @Nullable Instant moment) {
        static Subject of(NodeView node, Problem problem) {
            return new Subject(node.id(), problem.key(), problem.gpu(), isMoment(problem) ? problem.since() : null);
        }
    }

    /** The state of a console that starts: the problems of these events that are not over. */
    static ProblemEvents continuing(List<ClusterEvent> stored) {
        Map<Subject, Problem> open = new HashMap<>();
        for (ClusterEvent event : stored) {
            EventDetails news = event.news();
            if (news.kind() == EventKind.LEFT) {
                open.entrySet()
                        .removeIf(entry -> entry.getKey().node().equals(news.node())
                                && entry.getValue().endsWithRestart());
            }
            if (news.kind().isEnd() && news.detail() instanceof Detail.Text && news.kind() != EventKind.PROBLEM_OVER) {
                open.keySet().removeIf(subject -> isEndedByFormerRelease(subject, news));
                continue;
            }
            ProblemKind kind = news.problemKind().orElse(null);
            if (kind == null || kind.delays().event() == null) {
                continue;
            }

            open.entrySet()
                    .removeIf(error -> error.getKey().node().equals(news.node())
                            && error.getKey().gpu() != null
                            && news.gpus().contains(error.getKey().gpu())
                            && news.errors().contains(error.getValue().detail()));
            for (Integer gpu : subjects(news)) {
                Problem problem = news.toProblem(gpu, event.time()).orElseThrow();
                Subject subject =
                        new Subject(news.node(), news.problem(), gpu, isMoment(problem) ? event.time() : null);
                if (news.kind().isEnd()) {
                    open.remove(subject);
                } else {
                    open.putIfAbsent(subject, problem);
                }
            }
        }
        return new ProblemEvents(open);
    }

    /** CoreLink 0.02.0 does not name the problem that has ended. */
    private static boolean isEndedByFormerRelease(Subject subject, EventDetails news) {
        return subject.node().equals(news.node())
                && EventKind.endOf(subject.key()) == news.kind()
                && (subject.gpu() == null || news.gpus().contains(subject.gpu()));
    }

    /** Whether it happened in a moment, so that no event ends it. */
    public static boolean isMoment(EventDetails news) {
        return news.problemKind().filter(kind -> kind.delays().pause() != null).isPresent();
    }

    /** The GPUs of an event; null for the whole node, as when the driver fails. */
    private static List<@Nullable Integer> subjects(EventDetails news) {
        return news.isPerGpu() ? new ArrayList<>(news.gpus()) : Collections.singletonList(null);
    }

    /** The open problems of each node. */
    Map<NodeId, List<Problem>> byNode() {
        return open.entrySet().stream()
                .collect(Collectors.groupingBy(
                        entry -> entry.getKey().node(), Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }

    /** The state after this view; new events are added to {@code news}. A console that has just started sees some nodes later. */
    ProblemEvents after(ClusterView view, Instant now, List<EventDetails> news) {
        Map<Subject, Problem> next = new HashMap<>();
        for (NodeView node : view.nodes()) {
            if (node.log().isEmpty()) {
                continue;
            }
            List<Problem> begun = new ArrayList<>();
            node.log().current().filter(problem -> isEvent(node, problem, now)).forEach(problem -> {
                Subject subject = Subject.of(node, problem);
                if (next.putIfAbsent(subject, problem) == null && !open.containsKey(subject)) {
                    begun.add(problem);
                }
            });
            add(node, begun, false, news);
        }
        Map<NodeId, NodeView> nodes = view.byId();
        Map<NodeId, List<Problem>> ended = new HashMap<>();
        open.forEach((subject, problem) -> {
            NodeView node = nodes.get(subject.node());
            if (next.containsKey(subject)) {
                return;
            }
            if (subject.moment() != null) {
                // A console that has just started finds it again later.
                if (now.isBefore(subject.moment().plus(KNOWN))) {
                    next.put(subject, problem);
                }
            } else if (node == null || node.log().isOpen(problem, now)) {
                next.put(subject, problem);
            } else {
                ended.computeIfAbsent(subject.node(), _ -> new ArrayList<>()).add(problem);
            }
        });
        ended.forEach((node, problems) -> add(Objects.requireNonNull(nodes.get(node)), problems, true, news));
        return new ProblemEvents(next);
    }

    private static boolean isMoment(Problem problem) {
        return problem.kind().delays().pause() != null;
    }

    /** Whether it has lasted long enough, or is reported already: after a restart, its time can begin anew. */
    private boolean isEvent(NodeView node, Problem problem, Instant now) {
        Instant since = problem.since();
        Duration delay = problem.kind().delays().event();
        return delay != null
                && (since == null || !now.isBefore(since.plus(delay)) || open.containsKey(Subject.of(node, problem)));
    }

    /** GPUs with the same problem share an event. */
    private static void add(NodeView node, List<Problem> problems, boolean isEnd, List<EventDetails> news) {
        SequencedMap<List<Object>, List<Problem>> groups = new LinkedHashMap<>();
        problems.forEach(problem -> groups.computeIfAbsent(
                        List.of(
                                problem.key(),
                                problem.gpu() == null,
                                isEnd ? List.of() : List.of(problem.detail(), problem.errors())),
                        _ -> new ArrayList<>())
                .add(problem));
        groups.values().forEach(group -> news.add(event(node, group, isEnd)));
    }

    private static EventDetails event(NodeView node, List<Problem> group, boolean isEnd) {
        Problem first = group.getFirst();
        List<Integer> gpus = first.gpu() != null
                ? group.stream()
                        .map(Problem::gpu)
                        .filter(Objects::nonNull)
                        .sorted()
                        .toList()
                : first.kind().isOccupying()
                        ? node.state().gpus().stream().map(Gpu::index).toList()
                        : List.of();
        return new EventDetails(
                isEnd ? EventKind.endOf(first.key()) : EventKind.startOf(first.key()),
                node.id(),
                node.name(),
                gpus,
                1,
                first.key(),
                first.detail(),
                first.errors());
    }
}
