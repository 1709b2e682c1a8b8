package org.corelink.feature.event;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import org.corelink.cluster.health.ProblemKind;
import org.corelink.cluster.history.EventKind;
import org.corelink.cluster.history.EventLog.ClusterEvent;
import org.corelink.cluster.history.EventLog.EventDetails;
import org.corelink.cluster.history.ProblemEvents;
import org.corelink.gossip.NodeId;
import org.corelink.node.Detail;
import org.jspecify.annotations.Nullable;

/** Joins the events of a problem from its start to its end, and changes of many nodes at the same time. */
public final class Incidents {
    private static final String DOWN = EventKind.DOWN.problem();

    /** After these events, a node is there or was meant to go. Gossip also removes nodes that stay down. */
    private static final Set<EventKind> ENDS_OF_DOWN =
            EnumSet.of(EventKind.RETURNED, EventKind.RESTARTED, EventKind.JOINED, EventKind.LEFT);

    private static final Set<EventKind> CHANGES =
            EnumSet.of(EventKind.JOINED, EventKind.LEFT, EventKind.RESTARTED, EventKind.REMOVED, EventKind.RENAMED);

    /** The last minute of a node that was lost, and how its boot has ended. */
    private static final Set<String> CAUSES_OF_DOWN = Set.of(ProblemKind.LAST_MINUTE.key(), ProblemKind.REBOOT.key());

    /** A node that returns reports its reboot within this time. */
    private static final Duration RETURN = Duration.ofMinutes(10);

    /** Heat and errors that occur again at the same node within this time, as with the next program, are one incident. */
    private static final Duration AGAIN = Duration.ofHours(1);

    /** Nodes that join or leave within this time of each other are one line. */
    private static final Duration TOGETHER = Duration.ofMinutes(1);

    private Incidents() {}

    /**
     * A problem of a node or of one of its GPUs.
     *
     * @param detail tells errors of the same kind apart, such as two XIDs
     */
    private record Place(
            String problem, NodeId node, @Nullable Integer gpu, Detail detail) {
        Place(String problem, NodeId node, @Nullable Integer gpu) {
            this(problem, node, gpu, Detail.NONE);
        }
    }

    /** An incident while its events are read. */
    private static final class Course {
        private final ClusterEvent first;
        private final Set<Integer> gpus = new TreeSet<>();
        private final Set<Place> open = new HashSet<>();

        /** The event that explains the cause best. */
        private ClusterEvent cause;

        private @Nullable ClusterEvent last;

        private Course(ClusterEvent first) {
            this.first = first;
            cause = first;
        }

        private boolean goesOn(ClusterEvent next, Duration gap) {
            return !open.isEmpty() || isWithin(gap, last == null ? cause : last, next);
        }

        private Incident incident() {
            boolean isOver = last != null && open.isEmpty();
            ClusterEvent event = isOver ? cause : first;
            return new Incident(event.with(List.copyOf(gpus)), 1, occurred(first), isOver ? end(last) : null);
        }

        /** A reboot ends some problems without a delay. */
        private Instant end(ClusterEvent event) {
            return occurred(event).isBefore(first.time()) ? event.time() : occurred(event);
        }

        private static Instant occurred(ClusterEvent event) {
            return event.time().minus(event.news().delay());
        }
    }

    /** All incidents while the events are read. */
    private static final class Courses {
        private final List<Course> all = new ArrayList<>();
        private final Map<Place, Course> open = new HashMap<>();
        private final Map<Place, Course> newest = new HashMap<>();

        private void add(ClusterEvent event) {
            EventDetails news = event.news();
            if (ENDS_OF_DOWN.contains(news.kind())) {
                end(event, List.of(new Place(DOWN, news.node(), null)));
            } else if (news.kind().isEnd()) {
                end(event, places(news));
            } else if (!news.problem().isEmpty() && news.kind() != EventKind.SUSPECT && !explainsLoss(event)) {
                begin(event);
            }
        }

        private boolean explainsLoss(ClusterEvent event) {
            Course loss = newest.get(new Place(DOWN, event.news().node(), null));
            if (loss == null || !CAUSES_OF_DOWN.contains(event.news().problem()) || !loss.goesOn(event, RETURN)) {
                return false;
            }
            loss.cause = event;
            return true;
        }

        private void begin(ClusterEvent event) {
            List<Place> places = places(event.news());
            if (open.keySet().containsAll(places)) {
                return;
            }
            removeErrorsOf(event);
            boolean isMoment = ProblemEvents.isMoment(event.news());
            Course course = course(event, isMoment);
            course.gpus.addAll(event.news().gpus());
            if (isMoment) {
                course.cause = event;
                return;
            }
            places.stream()
                    .filter(place -> open.putIfAbsent(place, course) == null)
                    .forEach(course.open::add);
        }

        /** The errors that a failure names are part of it. */
        private void removeErrorsOf(ClusterEvent failure) {
            EventDetails news = failure.news();
            List<Course> errors = newest.values().stream()
                    .filter(course -> course.first.news().node().equals(news.node())
                            && news.includes(course.first.news())
                            && news.gpus().containsAll(course.gpus)
                            && isWithin(AGAIN, course.cause, failure))
                    .toList();
            newest.values().removeAll(errors);
            all.removeAll(errors);
        }

        /** The incident that the event continues, or a new one. */
        private Course course(ClusterEvent event, boolean isMoment) {
            EventDetails news = event.news();
            Place whole = new Place(news.problem(), news.node(), null, isMoment ? news.detail() : Detail.NONE);
            Course before = newest.get(whole);
            if (before != null && (isMoment || news.kind() == EventKind.GPU_HOT) && before.goesOn(event, AGAIN)) {
                return before;
            }
            Course course = new Course(event);
            all.add(course);
            newest.put(whole, course);
            return course;
        }

        private void end(ClusterEvent event, List<Place> places) {
            for (Place place : places) {
                Course course = open.remove(place);
                if (course != null) {
                    course.open.remove(place);
                    course.last = event;
                }
            }
        }
    }

    /** All problems, the newest first. A console that starts reports a lost GPU again, which is the same problem. */
    public static List<Incident> problems(Collection<ClusterEvent> events) {
        Courses courses = new Courses();
        events.forEach(courses::add);
        return courses.all.reversed().stream()
                .map(Course::incident)
                .sorted(Comparator.comparing(Incident::start).reversed())
                .toList();
    }

    private static List<Place> places(EventDetails news) {
        return news.gpus().isEmpty()
                ? List.of(new Place(news.problem(), news.node(), null))
                : news.gpus().stream()
                        .map(gpu -> new Place(news.problem(), news.node(), gpu))
                        .toList();
    }

    /** Nodes that came, went or began again, the newest first. Many at the same time are one change. */
    public static List<Incident> changes(Collection<ClusterEvent> events) {
        SequencedMap<ClusterEvent, List<ClusterEvent>> groups = new LinkedHashMap<>();
        Map<EventKind, ClusterEvent> current = new HashMap<>();
        for (ClusterEvent event : events) {
            EventKind kind = event.news().kind();
            if (CHANGES.contains(kind)) {
                ClusterEvent first = current.get(kind);
                ClusterEvent group =
                        first != null && isWithin(TOGETHER, groups.get(first).getLast(), event) ? first : event;
                current.put(kind, group);
                groups.computeIfAbsent(group, _ -> new ArrayList<>()).add(event);
            }
        }
        return groups.sequencedEntrySet().reversed().stream()
                .map(group -> change(group.getKey(), group.getValue()))
                .toList();
    }

    private static boolean isWithin(Duration time, ClusterEvent before, ClusterEvent event) {
        return Duration.between(before.time(), event.time()).compareTo(time) <= 0;
    }

    private static Incident change(ClusterEvent first, List<ClusterEvent> all) {
        long nodes = all.stream().map(event -> event.news().node()).distinct().count();
        return new Incident(first, (int) nodes, first.time(), all.getLast().time());
    }
}
