package org.corelink.cluster.history;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.history.EventLog.ClusterEvent;
import org.corelink.cluster.history.EventLog.EventDetails;
import org.corelink.gossip.GossipCounters;
import org.corelink.gossip.MembershipEvent;
import org.corelink.gossip.NodeId;
import org.corelink.node.Detail;
import org.corelink.shared.Impure;

/**
 * Holds the newest {@link EventLog}. Gossip reports members as it happens; GPUs, clocks and rejected datagrams are
 * looked at once a second. Any thread may read; readers never wait.
 */
@Impure
public final class EventRecorder {
    private static final System.Logger LOG = System.getLogger(EventRecorder.class.getName());

    private final Clock clock;
    private final Supplier<ClusterView> views;
    private final Supplier<GossipCounters> counters;
    private final AtomicReference<EventLog> log;

    /** Of the one thread that looks. */
    private ProblemEvents problems;

    private RejectionEvents rejections = RejectionEvents.NONE;

    /**
     * A watch that continues the log of the runs before.
     *
     * @param stored the newest events of the runs before, by number
     * @param clock gives the events their times
     * @param views the newest view
     * @param counters of gossip, as of now
     */
    public EventRecorder(
            List<ClusterEvent> stored, Clock clock, Supplier<ClusterView> views, Supplier<GossipCounters> counters) {
        this.clock = clock;
        this.log = new AtomicReference<>(EventLog.continuing(stored, clock.instant()));
        problems = ProblemEvents.continuing(stored);
        this.views = views;
        this.counters = counters;
    }

    /** The problems of each node that the runs before reported, and that are not over. For the start of the console. */
    public Map<NodeId, List<Problem>> openProblems() {
        return problems.byNode();
    }

    public EventLog log() {
        return log.get();
    }

    /** Gossip reports changes of members. Any thread; returns at once. */
    public void onMembership(List<MembershipEvent> events) {
        add(events.stream().map(MembershipEvents::of).toList());
    }

    /** An administrator removes a node that is down, stale or has left. */
    public void onRemoval(NodeId node, String name) {
        add(List.of(EventDetails.of(EventKind.REMOVED, node, name, List.of(), new Detail.RemovedByAdmin())));
    }

    /** Adds events of the past, such as those of simulated nodes, before the first look. They are not stored. */
    public void include(List<ClusterEvent> earlier) {
        problems = ProblemEvents.continuing(
                log.updateAndGet(current -> current.including(earlier)).events());
    }

    /** Detects changes that no component reports. Called about once a second, always by the same thread. */
    public void look(long nowNanos) {
        try {
            List<EventDetails> news = new ArrayList<>();
            ClusterView view = views.get();
            problems = problems.after(view, clock.instant(), news);
            view.self()
                    .ifPresent(self ->
                            rejections = rejections.after(self, counters.get().rejected(), nowNanos, news));
            add(news);
        } catch (RuntimeException e) {
            // A scheduled task that throws is never run again.
            LOG.log(System.Logger.Level.ERROR, "Checking for new events failed. Retrying in a second.", e);
        }
    }

    /** Adds what a component reports now. Any thread. */
    public void add(List<EventDetails> news) {
        if (!news.isEmpty()) {
            log.updateAndGet(current -> current.with(news, clock.instant()));
        }
    }

    /** Converts events of gossip. */
    static final class MembershipEvents {
        private MembershipEvents() {}

        static EventDetails of(MembershipEvent event) {
            return EventDetails.of(kindOf(event), event.node(), event.name(), event.reason());
        }

        private static EventKind kindOf(MembershipEvent event) {
            return switch (event) {
                case MembershipEvent.Joined _ -> EventKind.JOINED;
                case MembershipEvent.Verified _ -> EventKind.VERIFIED;
                case MembershipEvent.Restarted _ -> EventKind.RESTARTED;
                case MembershipEvent.Suspected _ -> EventKind.SUSPECT;
                case MembershipEvent.WentDown _ -> EventKind.DOWN;
                case MembershipEvent.WentStale _ -> EventKind.STALE;
                case MembershipEvent.Returned _ -> EventKind.RETURNED;
                case MembershipEvent.Left _ -> EventKind.LEFT;
                case MembershipEvent.Removed _ -> EventKind.REMOVED;
                case MembershipEvent.Renamed _ -> EventKind.RENAMED;
                case MembershipEvent.NameConflict _ -> EventKind.NAME_CONFLICT;
                case MembershipEvent.Refuted _ -> EventKind.REFUTED;
                case MembershipEvent.ConditionMet _ -> EventKind.LIMITED;
                case MembershipEvent.ConditionOver _ -> EventKind.UNLIMITED;
                case MembershipEvent.KeyRotated _ -> EventKind.KEY_ROTATED;
            };
        }
    }
}
