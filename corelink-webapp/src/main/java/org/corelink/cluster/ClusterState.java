package org.corelink.cluster;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.cluster.KnownNodes.Moment;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.health.ProblemLog;
import org.corelink.gossip.Condition;
import org.corelink.gossip.Format;
import org.corelink.gossip.GossipListener;
import org.corelink.gossip.Member;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.MembershipEvent;
import org.corelink.gossip.MembershipView;
import org.corelink.gossip.Mode;
import org.corelink.gossip.NodeId;
import org.corelink.node.NodeState;
import org.corelink.shared.Impure;
import org.jspecify.annotations.Nullable;

/**
 * Holds the newest {@link ClusterView}: gossip and the sampler write, pages and push read. Any thread; readers never
 * wait. The view also has the nodes that gossip has removed, see {@link KnownNodes}.
 */
@Impure
public final class ClusterState implements GossipListener {
    private static final System.Logger LOG = System.getLogger(ClusterState.class.getName());

    /** Time for nodes to be heard again after a restart of the console: gossip removes silent nodes after the same time. */
    private static final Duration WAIT = Duration.ofMinutes(1);

    /** Time between two checks for nodes that have been gone for too long. */
    private static final Duration REVIEW = Duration.ofMinutes(1);

    private final NodeId self;
    private final String name;
    private volatile Mode mode;
    private final InstantSource clock;
    private final Function<Member, Optional<NodeState>> decoder;
    private final Consumer<List<NodeView>> onChange;

    private final AtomicReference<ClusterView> view = new AtomicReference<>(ClusterView.EMPTY);

    /** Held by the gossip thread during a change, and by other threads for less than a millisecond. */
    private final ReentrantLock lock = new ReentrantLock();

    // These fields are guarded by the lock.
    private final Map<NodeId, Member> members = new HashMap<>();
    private KnownNodes known = KnownNodes.NONE;

    /** Members from before this host slept that gossip has not found again yet. */
    private final Set<NodeId> awaited = new HashSet<>();

    private long resumeNanos;

    /** Used by the gossip thread only. */
    private final NodeStarts starts = new NodeStarts();

    /** Problems from before the restart, by node. */
    private volatile Map<NodeId, List<Problem>> past = Map.of();

    private long reviewNanos;

    /** Start of the time in which nodes from before the restart can be heard again; null if there are none. */
    private @Nullable Long waitNanos;

    private final AtomicInteger membershipChanges = new AtomicInteger();

    /**
     * A watch that knows nothing yet.
     *
     * @param self id of this node
     * @param name its name
     * @param mode which formats of gossip it speaks
     * @param clock returns when a node went down
     * @param decoder reads the payloads of other nodes; empty for those that it cannot read
     * @param onChange called after each change on the writer's thread, with the nodes that have new values; must return at once
     */
    public ClusterState(
            NodeId self,
            String name,
            Mode mode,
            InstantSource clock,
            Function<Member, Optional<NodeState>> decoder,
            Consumer<List<NodeView>> onChange) {
        this.self = self;
        this.name = name;
        this.mode = mode;
        this.clock = clock;
        this.decoder = decoder;
        this.onChange = onChange;
    }

    /** The newest view. */
    public ClusterView view() {
        return view.get();
    }

    /** This node has changed its mode. The view follows with each node's next state. */
    public void useMode(Mode next) {
        mode = next;
    }

    /** This node has looked at itself. */
    public void onSelf(NodeState state) {
        NodeView node = new NodeView(
                self,
                name,
                false,
                MemberState.ONLINE,
                "this node",
                true,
                false,
                "",
                System.nanoTime(),
                state,
                null,
                logOf(self),
                mode != Mode.OPEN);
        view.updateAndGet(current -> current.after(List.of(node), _ -> true, clock.instant()));
        onChange.accept(List.of(node));
    }

    private static String describe(MembershipEvent event) {
        return switch (event) {
            case MembershipEvent.Joined _ -> "Joined";
            case MembershipEvent.Left _ -> "Shut down";
            case MembershipEvent.Suspected _, MembershipEvent.WentStale _ -> "Unreachable";
            case MembershipEvent.WentDown _ -> "Offline";
            case MembershipEvent.Returned _ -> "Back online";
            case MembershipEvent.Refuted _ -> "False alarm";
            case MembershipEvent.Restarted _ -> "Restarted";
            case MembershipEvent.Removed _ -> "Removed";
            case MembershipEvent.Renamed _ -> "Renamed";
            case MembershipEvent.Verified _ -> "Identity verified";
            case MembershipEvent.NameConflict _ -> "Duplicate node name";
            case MembershipEvent.KeyRotated _ -> "Cluster key rotated";
            case MembershipEvent.ConditionMet _ -> "Warning";
            case MembershipEvent.ConditionOver _ -> "Resolved";
        };
    }

    @Override
    public void onChange(MembershipView newest, List<MembershipEvent> events) {
        for (MembershipEvent event : starts.without(events, System.nanoTime())) {
            // A single workstation is always alone.
            boolean isExpected = event instanceof MembershipEvent.ConditionMet met
                    && met.condition() == Condition.ALONE
                    && view().nodes().size() <= 1;
            LOG.log(
                    isExpected ? System.Logger.Level.DEBUG : System.Logger.Level.INFO,
                    "{0} ({1}) {2}: {3}",
                    event.name(),
                    event.node(),
                    describe(event),
                    event.reason());
        }
        lock.lock();
        try {
            List<NodeView> changed = changed(newest);
            if (!events.isEmpty()) {
                keep(newest(changed));
                changed.addAll(known.shown());
                membershipChanges.incrementAndGet();
            }
            show(changed, newest.conditions());
            onChange.accept(changed);
        } finally {
            lock.unlock();
        }
    }

    /**
     * Gossip starts with an empty member list after this host has slept. The former members stay in the view for a minute, so that their
     * problems and alerts continue.
     */
    public void onResume(long nowNanos) {
        lock.lock();
        try {
            awaited.addAll(members.keySet());
            resumeNanos = nowNanos;
        } finally {
            lock.unlock();
        }
    }

    private void dropAwaited() {
        Map<NodeId, NodeView> shown = view().byId();
        List<NodeView> silent = new ArrayList<>();
        for (NodeId id : awaited) {
            NodeView before = shown.get(id);
            Member member = members.get(id);
            if (member != null && before != null && before.isAlive()) {
                Member stale = member.inState(MemberState.STALE, "not seen since this node woke up");
                members.put(id, stale);
                silent.add(nodeOf(stale, before, before.state(), since(stale, before)));
            }
        }
        keep(newest(silent));
        members.keySet().removeAll(awaited);
        awaited.clear();
        replace(newest(silent));
    }

    /** Problems of nodes that are not known yet, which began before the nodes are seen. */
    public void expect(Map<NodeId, List<Problem>> problems) {
        past = Map.copyOf(problems);
    }

    /**
     * Adds what this console knew before it was restarted. Called while the console is created, so without {@code onChange}.
     *
     * @param problems of each node that were not over
     */
    public void restore(List<StoredNode> nodes, Map<NodeId, List<Problem>> problems) {
        lock.lock();
        try {
            expect(problems);
            Map<NodeId, KnownNode> before = new HashMap<>();
            for (StoredNode node : nodes) {
                Member member = node.member();
                if (!member.id().equals(self)) {
                    decoder.apply(member)
                            .map(state ->
                                    nodeOf(member, null, state, node.since().orElse(null)))
                            .ifPresent(shown -> before.put(member.id(), new KnownNode(member, shown, node.joined())));
                }
            }
            waitNanos = System.nanoTime();
            keep(new KnownNodes(Map.of(), before).after(List.of(), Map.of(), now()));
            show(known.shown(), Set.of());
        } finally {
            lock.unlock();
        }
    }

    /** Shows what a comparison of the nodes has found. */
    public void compare(Stream<FoundProblem> found) {
        Map<NodeId, List<Problem>> byNode = found.collect(Collectors.groupingBy(
                FoundProblem::node, Collectors.mapping(FoundProblem::problem, Collectors.toList())));
        ClusterView before = view();
        if (!view.updateAndGet(current -> current.compared(byNode, clock.instant()))
                .equals(before)) {
            onChange.accept(List.of());
        }
    }

    /** A problem that only a comparison of nodes shows. */
    public record FoundProblem(NodeId node, Problem problem) {}

    /** Removes nodes that have been gone for too long, and problems of the last hour. Called about once a second. */
    public void look(long nowNanos) {
        lock.lock();
        try {
            if (!awaited.isEmpty() && nowNanos - resumeNanos > WAIT.toNanos()) {
                dropAwaited();
            }
            Long waiting = waitNanos;
            if (waiting != null && nowNanos - waiting > WAIT.toNanos()) {
                waitNanos = null;
                replace(known.withoutWaiting(now()));
            } else if (nowNanos - reviewNanos > REVIEW.toNanos()) {
                reviewNanos = nowNanos;
                replace(newest(List.of()));
            }
        } finally {
            lock.unlock();
        }
    }

    /** Removes a node that gossip has removed already; returns false if there is no such node. */
    public boolean remove(NodeId id) {
        lock.lock();
        try {
            boolean found = known.shown().stream().anyMatch(node -> node.id().equals(id));
            if (found) {
                replace(known.without(id));
            }
            return found;
        } finally {
            lock.unlock();
        }
    }

    /** The nodes that gossip has removed and the view still has, by name. */
    public List<Member> gone() {
        lock.lock();
        try {
            return known.shown().stream()
                    .map(node -> known.gone().get(node.id()))
                    .filter(Objects::nonNull)
                    .map(KnownNode::member)
                    .toList();
        } finally {
            lock.unlock();
        }
    }

    /** Everything that the next run of this console needs. */
    public List<StoredNode> stored() {
        lock.lock();
        try {
            return newest(List.of()).stored();
        } finally {
            lock.unlock();
        }
    }

    /** Grows with each change of the members and of the nodes that are gone, but not with heartbeats. */
    public int membershipChanges() {
        return membershipChanges.get();
    }

    /** The known nodes of gossip and of the view, of which some have changed. */
    private KnownNodes newest(List<NodeView> changed) {
        Map<NodeId, NodeView> views = new HashMap<>(view().byId());
        changed.forEach(node -> views.put(node.id(), node));
        return known.after(List.copyOf(members.values()), views, now());
    }

    private Moment now() {
        return new Moment(clock.instant(), System.nanoTime());
    }

    private void keep(KnownNodes next) {
        if (!next.gone().equals(known.gone())) {
            membershipChanges.incrementAndGet();
        }
        known = next;
    }

    /** Shows other nodes that are gone than before, and looks again at problems that end with time. */
    private void replace(KnownNodes next) {
        keep(next);
        Stream<NodeView> remembered =
                view().nodes().stream().filter(node -> !node.log().isLasting());
        show(Stream.concat(remembered, next.shown().stream()).toList(), view().conditions());
        onChange.accept(List.of());
    }

    /** Shows these nodes that have changed, and removes those that are neither members nor gone. */
    private void show(List<NodeView> changed, Set<Condition> conditions) {
        Predicate<NodeView> isShown = node ->
                node.self() || members.containsKey(node.id()) || known.gone().containsKey(node.id());
        view.updateAndGet(current -> current.with(conditions).after(changed, isShown, clock.instant()));
    }

    /** The nodes that have sent something new, or are in another state. The others remain the same objects. */
    private List<NodeView> changed(MembershipView newest) {
        Map<NodeId, NodeView> shown = view().byId();
        List<NodeView> changed = new ArrayList<>();
        for (Member member : newest.members()) {
            awaited.remove(member.id());
            Member last = members.put(member.id(), member);
            if (!member.equals(last)) {
                nodeOf(member, last, shown.get(member.id())).ifPresent(changed::add);
            }
        }
        if (members.size() > newest.members().size() + awaited.size()) {
            Set<NodeId> kept = new HashSet<>(newest.nodes());
            kept.addAll(awaited);
            members.keySet().retainAll(kept);
        }
        return changed;
    }

    private Optional<NodeView> nodeOf(Member member, @Nullable Member last, @Nullable NodeView before) {
        if (before != null && isAwaitingInventory(member, before)) {
            return Optional.empty();
        }
        return before == null || last == null || hasNews(last, member)
                ? decoder.apply(member)
                        .map(state -> before == null ? state : state.after(before.state()))
                        .map(state -> nodeOf(member, before, state, since(member, before)))
                : Optional.of(nodeOf(member, before, before.state(), since(member, before)));
    }

    /** A node that has just turned on encryption keeps its name and GPUs until its inventory arrives, a moment later. */
    private static boolean isAwaitingInventory(Member member, NodeView before) {
        return member.format() == Format.SEALED
                && member.state() == MemberState.ONLINE
                && member.name().equals(member.id().value())
                && member.inventory().length() == 0
                && before.isAlive()
                && !before.encrypted();
    }

    /** An inventory comes apart from the heartbeats. */
    private static boolean hasNews(Member last, Member member) {
        return last.heardNanos() != member.heardNanos() || !last.inventory().equals(member.inventory());
    }

    private @Nullable Instant since(Member member, @Nullable NodeView before) {
        if (member.state() == MemberState.ONLINE || member.state() == MemberState.SUSPECT) {
            return null;
        }
        return before != null && before.membership() == member.state()
                ? before.since()
                : clock.instant().truncatedTo(ChronoUnit.SECONDS);
    }

    private NodeView nodeOf(Member member, @Nullable NodeView before, NodeState state, @Nullable Instant since) {
        return new NodeView(
                member.id(),
                member.name(),
                before != null && before.nameTaken(),
                member.state(),
                member.state() == MemberState.LEFT && state.host().gossip().suspending()
                        ? "suspended"
                        : member.reason(),
                false,
                mode == Mode.MIXED && member.format() == Format.OPEN,
                member.address().getHostAddress(),
                member.heardNanos(),
                state,
                since,
                before == null ? logOf(member.id()) : before.log(),
                member.format() != Format.OPEN);
    }

    /** The log of a node that this run has not seen yet. */
    private ProblemLog logOf(NodeId node) {
        return ProblemLog.continuing(past.getOrDefault(node, List.of()));
    }
}
