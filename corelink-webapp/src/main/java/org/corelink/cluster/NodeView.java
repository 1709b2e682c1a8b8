package org.corelink.cluster;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.corelink.cluster.health.Observation;
import org.corelink.cluster.health.Problem;
import org.corelink.cluster.health.ProblemLog;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.NodeId;
import org.corelink.node.NodeState;
import org.corelink.node.NodeStatus;
import org.corelink.node.gpu.Availability;
import org.corelink.node.gpu.Availability.Reason;
import org.corelink.node.gpu.Gpu;
import org.corelink.node.label.Maintenance;
import org.jspecify.annotations.Nullable;

/**
 * One node as the console shows it.
 *
 * @param id who
 * @param name what people call it; not unique
 * @param nameTaken whether another node of the view has that name too
 * @param membership how current the rest is
 * @param reason why it is in that state, in words; empty if there is nothing to explain
 * @param self whether it is the node that serves this console
 * @param unverified whether nobody vouches for it where others are vouched for: it speaks the open format in a cluster
 *     of both. In an open cluster this is so for all nodes, and not mentioned
 * @param address where it was last heard from, in text; empty for the node itself
 * @param heardNanos when it was last heard, in the time base of {@link System#nanoTime()}
 * @param state its values at that time
 * @param since when it went down, became stale or left, by the clock of this node; null while it is alive, or if unknown
 * @param log its problems, and since when they exist
 * @param encrypted whether its cluster traffic is encrypted
 */
public record NodeView(
        NodeId id,
        String name,
        boolean nameTaken,
        MemberState membership,
        String reason,
        boolean self,
        boolean unverified,
        String address,
        long heardNanos,
        NodeState state,
        @Nullable Instant since,
        ProblemLog log,
        boolean encrypted) {
    /** By name, and of one name by id, so that each node has its place. */
    public static final Comparator<NodeView> ORDER =
            Comparator.comparing(NodeView::name).thenComparing(NodeView::id);

    /** A node with unencrypted cluster traffic. */
    public NodeView(
            NodeId id,
            String name,
            boolean nameTaken,
            MemberState membership,
            String reason,
            boolean self,
            boolean unverified,
            String address,
            long heardNanos,
            NodeState state,
            @Nullable Instant since,
            ProblemLog log) {
        this(id, name, nameTaken, membership, reason, self, unverified, address, heardNanos, state, since, log, false);
    }

    /** A node that was not observed before, so that the start of its problems is unknown. */
    public NodeView(
            NodeId id,
            String name,
            boolean nameTaken,
            MemberState membership,
            String reason,
            boolean self,
            boolean unverified,
            String address,
            long heardNanos,
            NodeState state,
            @Nullable Instant since) {
        this(
                id,
                name,
                nameTaken,
                membership,
                reason,
                self,
                unverified,
                address,
                heardNanos,
                state,
                since,
                ProblemLog.NONE.after(new Observation(name, membership, since, nameTaken, state, null)));
    }

    /** The same node without a time at which its state began. */
    public NodeView(
            NodeId id,
            String name,
            boolean nameTaken,
            MemberState membership,
            String reason,
            boolean self,
            boolean unverified,
            String address,
            long heardNanos,
            NodeState state) {
        this(id, name, nameTaken, membership, reason, self, unverified, address, heardNanos, state, null);
    }

    /**
     * This node as the next view has it: its problems continue those of the view before.
     *
     * @param before null for a new node
     */
    NodeView after(@Nullable NodeView before, Instant now) {
        ProblemLog past = before == null ? log : before.log;
        boolean isSame = before != null
                && past.isLasting()
                && before.state.equals(state)
                && before.membership == membership
                && before.nameTaken == nameTaken
                && Objects.equals(before.since, since);
        NodeView next = with(isSame ? past : past.after(observation(now)));
        return before != null && before.heardNanos == heardNanos && next.equals(before) ? before : next;
    }

    /** This node with the problems that a comparison with other nodes has found. */
    NodeView compared(List<Problem> found, Instant now) {
        ProblemLog next = log.with(found);
        return next.equals(log) ? this : with(next.after(observation(now)));
    }

    private Observation observation(Instant now) {
        return new Observation(name, membership, since, nameTaken, state, now);
    }

    private NodeView with(ProblemLog next) {
        return next.equals(log)
                ? this
                : new NodeView(
                        id,
                        name,
                        nameTaken,
                        membership,
                        reason,
                        self,
                        unverified,
                        address,
                        heardNanos,
                        state,
                        since,
                        next,
                        encrypted);
    }

    /** Number of its free GPUs. */
    public long freeGpus() {
        return state.gpus().stream().filter(this::isFree).count();
    }

    /** What needs attention at this node and its GPUs, the worst first. A node that was stopped normally needs none. */
    public List<Problem> problems() {
        return log.problems();
    }

    /** Whether it or one of its GPUs needs attention. */
    public boolean isInTrouble() {
        return !problems().isEmpty();
    }

    /** How much it needs attention: 0 = not at all. */
    public int severity() {
        return isInTrouble() ? problems().getFirst().kind().severity() : 0;
    }

    /**
     * Whether a GPU of this node is free, busy or unknown, and why. This is the only place that decides it: pages, search, API, metrics,
     * {@code --run}, {@code --fits} and {@code --may-restart} all ask here.
     */
    public Availability availability(Gpu gpu) {
        Availability found = state.host().reservations().availability(gpu);
        for (Problem problem : problems()) {
            found = membership == MemberState.ONLINE && problem.isOccupying(gpu.index())
                    ? found.with(Reason.FAULT)
                    : found;
        }
        return membership == MemberState.ONLINE ? found : found.with(Reason.NODE_OFFLINE);
    }

    /** Its maintenance at this time; empty for none. */
    public Optional<Maintenance> maintenance(Instant time) {
        return Maintenance.of(state.host().system().labels(), time);
    }

    public boolean isFree(Gpu gpu) {
        return availability(gpu).isFree();
    }

    /** What happened: {@code "GPU 3 lost (XID 79)"}. For a node that is gone, also since when. */
    public String inWords(Problem problem) {
        return isAlive() ? problem.text() : problem.text() + sinceInWords();
    }

    /** The short title of a problem: {@code "GPU 3 lost"}, or {@code "Offline since 2026-12-20T03:12Z"}. */
    String titleOf(Problem problem) {
        return isAlive() ? problem.title() : problem.title() + sinceInWords();
    }

    /** {@code " since 2026-12-20T03:12Z"}, which pages show in the reader's time zone; empty if that is unknown. */
    String sinceInWords() {
        return since == null ? "" : " since " + Quantity.time(since);
    }

    /** Whether another host uses its identity. */
    public boolean isCopied() {
        return state.host().gossip().idCopied();
    }

    /** Whether CoreLink was stopped there normally. */
    public boolean hasLeft() {
        return membership == MemberState.LEFT;
    }

    /** Whether it is suspended, or was shut down and has been woken before. */
    public boolean isAsleep() {
        return status() == NodeStatus.SLEEPING;
    }

    /** Its state as people read it. */
    public NodeStatus status() {
        return NodeStatus.of(membership, state);
    }

    /** Whether it is online, or suspect and perhaps still alive. Its name and address are in use then. */
    public boolean isAlive() {
        return membership == MemberState.ONLINE || membership == MemberState.SUSPECT;
    }

    /** The same node in another state. */
    NodeView inState(MemberState next, String why, Instant begin) {
        return new NodeView(id, name, nameTaken, next, why, self, unverified, address, heardNanos, state, begin)
                .withEncrypted(encrypted);
    }

    /** The same node with or without a name conflict. */
    NodeView withNameTaken(boolean taken) {
        return taken == nameTaken
                ? this
                : new NodeView(id, name, taken, membership, reason, self, unverified, address, heardNanos, state, since)
                        .withEncrypted(encrypted);
    }

    /** The same node with encrypted or unencrypted cluster traffic. */
    public NodeView withEncrypted(boolean isEncrypted) {
        return new NodeView(
                id,
                name,
                nameTaken,
                membership,
                reason,
                self,
                unverified,
                address,
                heardNanos,
                state,
                since,
                log,
                isEncrypted);
    }
}
