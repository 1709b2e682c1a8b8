package org.corelink.cluster.history;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.corelink.cluster.health.DetailText;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.cluster.health.ProblemText;
import org.corelink.gossip.NodeId;
import org.corelink.node.Detail;
import org.corelink.node.LegacyText;
import org.jspecify.annotations.Nullable;

/**
 * The newest events, at most {@value #CAPACITY}: older ones are removed. Immutable.
 *
 * @param start number before the first event since the start
 * @param last number of the newest event, also of one that was removed; {@code start} before the first
 * @param events by number, the newest last
 * @param counts events since the start, by kind
 */
public record EventLog(long start, long last, List<ClusterEvent> events, Map<EventKind, Long> counts) {
    /** Most events that are kept: about two megabytes. Each start of a console adds up to two for each of 254 nodes. */
    public static final int CAPACITY = 4_000;

    /** A log without events, for tests and pages without a log. */
    public static final EventLog EMPTY = new EventLog(0, 0, List.of(), Map.of());

    public EventLog {
        events = List.copyOf(events);
        counts = Map.copyOf(counts);
    }

    /**
     * The log of a console that starts now. It continues the numbers of the runs before, so that a program that asks for
     * the events after the last known one misses none and gets none twice. The time in milliseconds is the least
     * first number: it is right as well if the stored events are lost, and the stored events if the clock was set back.
     *
     * @param stored the newest events of the runs before, by number
     */
    static EventLog continuing(List<ClusterEvent> stored, Instant now) {
        long last = stored.isEmpty() ? 0 : stored.getLast().number();
        long start = Math.max(now.toEpochMilli(), last);
        return new EventLog(
                start, start, stored.subList(Math.max(0, stored.size() - CAPACITY), stored.size()), Map.of());
    }

    /** Number of events since the start. */
    public long count() {
        return last - start;
    }

    /** The events with a greater number than this one, the oldest first. */
    public List<ClusterEvent> after(long number) {
        return events.stream().filter(event -> event.number() > number).toList();
    }

    /**
     * The same with events from before the start, which have their numbers already. Events of earlier runs about the same hosts
     * get the ids of these events, because simulated nodes have others after each start.
     */
    public EventLog including(List<ClusterEvent> earlier) {
        Map<String, NodeId> ids = new HashMap<>();
        earlier.forEach(event -> ids.put(event.news().host(), event.news().node()));
        List<ClusterEvent> all = Stream.concat(events.stream().map(event -> event.withIdOf(ids)), earlier.stream())
                .sorted(Comparator.comparingLong(ClusterEvent::number))
                .toList();
        return new EventLog(start, last, all.subList(Math.max(0, all.size() - CAPACITY), all.size()), counts);
    }

    /** The same with what has happened since, in this order. */
    public EventLog with(List<EventDetails> news, Instant now) {
        if (news.isEmpty()) {
            return this;
        }
        List<ClusterEvent> next = new ArrayList<>(events);
        Map<EventKind, Long> sums = new EnumMap<>(EventKind.class);
        sums.putAll(counts);
        long number = last;
        for (EventDetails one : news) {
            number++;
            sums.merge(one.kind(), 1L, Long::sum);
            next.add(new ClusterEvent(number, now, one));
        }
        return new EventLog(start, number, next.subList(Math.max(0, next.size() - CAPACITY), next.size()), sums);
    }

    /**
     * One entry of the {@link EventLog}.
     *
     * @param number its place; greater than that of all events before, also of those before a restart
     * @param time when this node learned of it, by its own wall clock
     * @param news what has happened
     */
    public record ClusterEvent(long number, Instant time, EventDetails news) {
        /** The same event about these GPUs. */
        public ClusterEvent with(List<Integer> gpus) {
            EventDetails all = new EventDetails(
                    news.kind(),
                    news.node(),
                    news.host(),
                    gpus,
                    news.count(),
                    news.problem(),
                    news.detail(),
                    news.errors());
            return new ClusterEvent(number, time, all);
        }

        private ClusterEvent withIdOf(Map<String, NodeId> ids) {
            NodeId id = ids.getOrDefault(news.host(), news.node());
            return new ClusterEvent(number, time, news.withNode(id, news.host()));
        }
    }

    /**
     * Something that has happened, before it has its place in the {@link EventLog}.
     *
     * @param kind what kind of thing
     * @param node whom it is about; of what came over the network from nobody in particular, this node
     * @param host name of that node
     * @param gpus the GPUs that it is about, by the driver's numbers, sorted; empty if it is not about GPUs
     * @param count how often it has happened; 1 unless equal ones are counted together
     * @param problem key of the problem that begins or ends; empty for none
     * @param detail its facts
     * @param errors the XID and ECC errors that led to a GPU failure
     */
    public record EventDetails(
            EventKind kind,
            NodeId node,
            String host,
            List<Integer> gpus,
            long count,
            String problem,
            Detail detail,
            List<Detail> errors) {

        public EventDetails {
            gpus = List.copyOf(gpus);
            errors = List.copyOf(errors);
        }

        /** An event as earlier releases store it, with only a text. */
        public EventDetails(
                EventKind kind,
                NodeId node,
                String host,
                List<Integer> gpus,
                long count,
                String storedText,
                String problem) {
            this(
                    kind,
                    node,
                    host,
                    gpus,
                    count,
                    problem,
                    LegacyText.readEvent(topic(kind, problem), storedText, gpus.size(), kind.isEnd()));
        }

        /** The same for a kind that has only one problem. */
        public EventDetails(
                EventKind kind, NodeId node, String host, List<Integer> gpus, long count, String storedText) {
            this(kind, node, host, gpus, count, storedText, kind.problem());
        }

        private EventDetails(
                EventKind kind,
                NodeId node,
                String host,
                List<Integer> gpus,
                long count,
                String problem,
                LegacyText.Facts facts) {
            this(kind, node, host, gpus, count, problem, facts.detail(), facts.errors());
        }

        /** A single event of a kind that has at most one problem. */
        public static EventDetails of(EventKind kind, NodeId node, String host, List<Integer> gpus, Detail detail) {
            return new EventDetails(kind, node, host, gpus, 1, kind.problem(), detail, List.of());
        }

        /** An event of a whole node, with a reason that is only shown. */
        static EventDetails of(EventKind kind, NodeId node, String host, String reason) {
            return of(kind, node, host, List.of(), new Detail.Text(reason));
        }

        private static String topic(EventKind kind, String problem) {
            return problem.isEmpty() ? kind.word() : problem;
        }

        public EventDetails withNode(NodeId id, String name) {
            return new EventDetails(kind, id, name, gpus, count, problem, detail, errors);
        }

        /** How long a problem must last, or be gone, before it gets this event. */
        public Duration delay() {
            return problemKind()
                    .map(ProblemKind::delays)
                    .filter(delays -> delays.event() != null)
                    .map(delays -> kind.isEnd() ? delays.end() : delays.event())
                    .orElse(Duration.ZERO);
        }

        /** The kind of the problem that begins or ends; empty for none. */
        public Optional<ProblemKind> problemKind() {
            return kind == EventKind.STALE ? Optional.of(ProblemKind.STALE) : ProblemKind.of(problem, detail);
        }

        /** Whether each of its GPUs has the problem. A problem of the driver lists all GPUs, but is one of the node. */
        public boolean isPerGpu() {
            return !gpus.isEmpty()
                    && !(detail instanceof Detail.DriverFault)
                    && !problem.equals(ProblemKind.DRIVER_REPLACED.key());
        }

        /** Its problem at one of its GPUs, or with null at the node; empty if it's about no problem. */
        Optional<Problem> toProblem(@Nullable Integer gpu, @Nullable Instant since) {
            return problemKind().map(known -> new Problem(known, gpu, since, detail, host).withErrors(errors));
        }

        /** The text of its problem; empty if it's about no problem. */
        public Optional<ProblemText> describe() {
            return toProblem(null, null).map(known -> known.describe().forGpus(isPerGpu() ? gpus : List.of()));
        }

        /** What happened, naming the GPUs, without a final period. It's in the past tense if the event resolves a problem. */
        public String reason() {
            return describe()
                    .map(text -> kind.isEnd() ? text.resolved() : text.summary())
                    .orElseGet(() -> DetailText.event(detail, host, gpus));
        }

        /** Whether it's a GPU failure that this error led to. */
        public boolean includes(EventDetails error) {
            return errors.contains(error.detail());
        }

        /** The text that earlier releases store for it. */
        public String storedText() {
            return LegacyText.writeEvent(
                    topic(kind, problem),
                    new LegacyText.Facts(detail, errors),
                    isPerGpu() && !problem.isEmpty() ? gpus : List.of(),
                    kind.isEnd());
        }
    }
}
