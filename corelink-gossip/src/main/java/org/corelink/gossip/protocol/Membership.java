package org.corelink.gossip.protocol;

import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.corelink.gossip.Condition;
import org.corelink.gossip.Format;
import org.corelink.gossip.GossipConfig;
import org.corelink.gossip.Identity;
import org.corelink.gossip.Member;
import org.corelink.gossip.MembershipEvent;
import org.corelink.gossip.NodeId;
import org.corelink.gossip.Payload;
import org.corelink.gossip.Publication;
import org.corelink.gossip.RejectReason;
import org.corelink.gossip.format.Message;
import org.corelink.gossip.format.Message.Ack;
import org.corelink.gossip.format.Message.Beat;
import org.corelink.gossip.format.Message.BucketDigest;
import org.corelink.gossip.format.Message.Claim;
import org.corelink.gossip.format.Message.DigestRequest;
import org.corelink.gossip.format.Message.DigestResponse;
import org.corelink.gossip.format.Message.Direct;
import org.corelink.gossip.format.Message.Heartbeat;
import org.corelink.gossip.format.Message.Hello;
import org.corelink.gossip.format.Message.HelloAck;
import org.corelink.gossip.format.Message.Inventory;
import org.corelink.gossip.format.Message.InventoryRequest;
import org.corelink.gossip.format.Message.KeyNotice;
import org.corelink.gossip.format.Message.Leave;
import org.corelink.gossip.format.Message.Note;
import org.corelink.gossip.format.Message.Probe;
import org.corelink.gossip.format.Message.ProbeRequest;
import org.corelink.gossip.format.Message.Pull;
import org.corelink.gossip.format.Message.Update;
import org.corelink.gossip.format.Origin;
import org.corelink.gossip.protocol.Reception.Verdict;
import org.corelink.gossip.protocol.Step.Outbound;

/**
 * The protocol of a node in a single format: messages and time go in, events and messages come out.
 *
 * <p>Every few seconds a node multicasts a <b>heartbeat</b> with its state. A <b>greeting</b> sends the state to a new node.
 * <b>Beats</b> show a few watchers every 400 ms that a node is alive; a watcher that misses them sends <b>probes</b>.
 * <b>Digests</b> repair what multicast has lost.
 *
 * <p><b>Answers.</b> A 0.01.x node multicasts its requests and expects the whole state, so an answer can be longer than its
 * request. Requests with a forged source do limited harm: only addresses of the local subnets are answered (the caller
 * checks that), each at most once a second ({@link RejectReason#RATE_LIMITED} otherwise) and all together at most
 * {@value GossipConfig#DEFAULT_MAX_MEMBERS} times a second, by one datagram of at most 1,400 B, always to the group's own
 * unicast port.
 *
 * <p>Not thread-safe. Its memory is bounded by {@link GossipConfig#maxMembers()}.
 */
public final class Membership {
    private final LocalNode local;
    private final MemberTable table;
    private final Conditions conditions;
    private final Reachability reachability;
    private final SelfReports reports;
    private final Inventories inventories;
    private final Announcer announcer;
    private final FirstContact contact;
    private final FailureDetector detector;
    private final ReceivedClaims claims;
    private final AntiEntropy antiEntropy;

    /**
     * A node that has sent and received nothing yet; its first {@link #tick} sends its first heartbeat.
     *
     * @param random decides every random delay and choice, and the challenges of the sealed format: secure there
     * @param now the sequence of an open node starts at the wall clock in seconds. It grows by at most one a second, so it
     *     never overtakes the clock, and a 0.01.x node, which knows sequences only, considers every later run newer
     */
    public Membership(
            Format format,
            Identity identity,
            GossipConfig config,
            Publication publication,
            RandomGenerator random,
            Moment now) {
        this.local = new LocalNode(format, identity, config, random, now.nanos());
        this.table = new MemberTable(local);
        this.conditions = new Conditions(local);
        this.reachability = new Reachability(local, table, conditions);
        this.reports = new SelfReports(local, table);
        this.inventories = new Inventories(local, publication.inventory(), now.nanos());
        this.announcer = new Announcer(local, table, inventories, publication, now);
        this.contact = new FirstContact(local, table, reports, announcer, inventories, reachability);
        LocalHealth health = new LocalHealth(now.nanos());
        this.claims = new ReceivedClaims(local, table, announcer, health);
        this.detector = new FailureDetector(local, table, claims, health, contact);
        this.antiEntropy = new AntiEntropy(local, table, announcer);
    }

    /** Sends {@code publication} with the next regular heartbeat; a changed inventory at once. */
    public void publish(Publication publication, long nanos) {
        announcer.publish(publication, nanos);
    }

    /** Sends {@code publication} at once, or {@link Timing#HEARTBEAT_GAP} after the last heartbeat, unless it was sent. */
    public void publishNow(Publication publication, long nanos) {
        announcer.publishNow(publication, nanos);
    }

    /**
     * Handles one message.
     *
     * @param multicast whether it came by multicast
     * @param from its source, an address of the local subnets
     */
    public Reception on(Message message, boolean multicast, InetAddress from, Moment now) {
        Origin origin = message.origin();
        if (origin.node().equals(local.id())) {
            return Reception.of(onOwnId(origin, multicast, from, now.nanos()));
        }
        if (!local.config().listening()) {
            return onAnnouncer(message, from, now);
        }
        Reception reception = dispatch(message, from, now);
        if (reception.verdict() instanceof Verdict.Accepted) {
            long awakeNanos = local.awakeNanos(now.nanos());
            conditions.heard(multicast, awakeNanos);
            if (!multicast && (message instanceof Ack || message instanceof Beat)) {
                conditions.answered(awakeNanos);
            }
            reachability.heard(origin.node(), from, multicast, awakeNanos);
        }
        return reception;
    }

    private Verdict onOwnId(Origin origin, boolean multicast, InetAddress from, long nanos) {
        if (origin.isSameRun(origin())) {
            if (!multicast) {
                reachability.ownHeard(from);
            }
            return Verdict.OWN_ECHO;
        }
        long incarnation = origin.incarnation().orElse(0);
        // Datagrams of an earlier run may still be on their way when this one starts.
        boolean straggler = incarnation < local.incarnation()
                && !Timing.isDue(local.startNanos() + Timing.STRAGGLER.toNanos(), nanos);
        if (!straggler) {
            conditions.copyHeard(incarnation > local.incarnation(), local.awakeNanos(nanos));
        }
        return new Verdict.Rejected(RejectReason.OWN_ID);
    }

    /** A node that only announces itself has no members, and answers questions about itself. */
    private Reception onAnnouncer(Message message, InetAddress from, Moment now) {
        return switch (message) {
            case DigestRequest request -> antiEntropy.onDigestRequest(request, from, now);
            case Probe probe -> detector.onProbe(probe, from);
            case InventoryRequest _ -> onInventoryRequest(from, now);
            case Hello hello -> contact.answer(hello, from, now);
            default -> Reception.rejected(RejectReason.NOT_FOR_US);
        };
    }

    /** Messages with a state are accepted from all nodes, the others only from members. */
    private Reception dispatch(Message message, InetAddress from, Moment now) {
        return switch (message) {
            case Heartbeat heartbeat -> contact.onHeartbeat(heartbeat, from, now);
            case DigestResponse response -> contact.onDigestResponse(response, from, now);
            case Hello hello -> contact.onHello(hello, from, now);
            case HelloAck ack -> onHelloAck(ack, from, now);
            case DigestRequest request -> antiEntropy.onDigestRequest(request, from, now);
            default -> onSign(message, from, now);
        };
    }

    private Reception onHelloAck(HelloAck ack, InetAddress from, Moment now) {
        boolean known = table.knows(ack.origin());
        Reception reception = contact.onHelloAck(ack, from, now);
        return known || conditions.isMulticastHeard()
                ? reception
                : reception.and(antiEntropy.introduce(ack.origin().node()));
    }

    private Reception onSign(Message message, InetAddress from, Moment now) {
        List<MembershipEvent> events = new ArrayList<>();
        if (!reports.applySign(message.origin(), from, now.nanos(), events)) {
            return contact.onStranger(message.origin(), from, now);
        }
        Reception reception = onMember(message, from, now).after(events);
        return reception.and(claims.informOfDeath(message.origin(), from, now));
    }

    private Reception onMember(Message message, InetAddress from, Moment now) {
        return switch (message) {
            case Beat beat -> detector.onBeat(beat, now);
            case Probe probe -> detector.onProbe(probe, from);
            case ProbeRequest request -> detector.onProbeRequest(request, from, now);
            case Ack ack -> detector.onAck(ack, now);
            case Claim claim -> claims.onClaim(claim, from, now);
            case Leave leave -> onLeave(leave, now);
            case BucketDigest digest -> antiEntropy.onBucketDigest(digest, from);
            case Pull pull -> antiEntropy.onPull(pull, from);
            case Update _, Note _, Direct _ -> Reception.of(Verdict.ACCEPTED); // The caller uses their content.
            case Inventory inventory -> onInventory(inventory);
            case InventoryRequest _ -> onInventoryRequest(from, now);
            case KeyNotice notice ->
                Reception.of(Verdict.ACCEPTED).after(onRotation(notice).events());
            case Heartbeat _, DigestRequest _, DigestResponse _, Hello _, HelloAck _ ->
                throw new AssertionError("has a state: " + message);
        };
    }

    private Reception onLeave(Leave leave, Moment now) {
        List<MembershipEvent> events = new ArrayList<>();
        reports.applyLeave(leave.origin(), now.nanos(), events);
        return Reception.of(Verdict.ACCEPTED).after(events);
    }

    private Reception onInventory(Inventory inventory) {
        List<MembershipEvent> events = new ArrayList<>();
        return reports.apply(inventory, events)
                ? Reception.of(Verdict.ACCEPTED).after(events)
                : Reception.rejected(RejectReason.NOT_NEWER);
    }

    private Reception onInventoryRequest(InetAddress from, Moment now) {
        inventories.onRequest(from, now.nanos());
        return Reception.of(Verdict.ACCEPTED);
    }

    /** A node uses a different key. */
    public Step onRotation(KeyNotice notice) {
        NodeId node = notice.origin().node();
        return new Step(List.of(new MembershipEvent.KeyRotated(node, table.nameOf(node), notice.epoch())), List.of());
    }

    /** A datagram of this cluster has arrived that is sealed with a key which this node does not have. */
    public void onUnknownEpoch(Moment now) {
        conditions.unknownKeyHeard(local.awakeNanos(now.nanos()));
    }

    /**
     * Handles a heartbeat or an inventory that another member has forwarded. It can be old: it proves that a node exists,
     * which is then greeted, but never that it is alive.
     *
     * @param address the address from which the other member received it, on a local subnet
     */
    public Reception onRelayed(Message message, InetAddress address, Moment now) {
        if (message.origin().node().equals(local.id())) {
            return Reception.of(Verdict.OWN_ECHO);
        }
        boolean known = contact.onRelayed(message, address, now);
        return known && message instanceof Inventory inventory
                ? onInventory(inventory)
                : Reception.of(Verdict.ACCEPTED);
    }

    /** A datagram in the short sealed form has arrived whose sender is unknown: a probe requests the long form. */
    public Step onUnknownSender(InetAddress from, Moment now) {
        return contact.probeUnknown(from, now);
    }

    /** The kernel at {@code address} reports that its port is closed. */
    public Step onRefusal(InetAddress address, Moment now) {
        Step step = detector.onRefusal(address, now);
        return new Step(step.events(), reachability.withCopies(step.outbound(), local.awakeNanos(now.nanos())));
    }

    /**
     * A message has arrived in this format whose sender is a member in the sealed format. It is ignored here, but proves
     * that this format is received.
     *
     * @param multicast whether it came by multicast
     */
    public void overhear(boolean multicast, Moment now) {
        conditions.heard(multicast, local.awakeNanos(now.nanos()));
    }

    /**
     * A member of this format has sent to this node in a less trusted format: it does not know this node by this format
     * yet. It is greeted. If its address is new, a probe there requests its id in this format.
     */
    public Step reintroduce(NodeId id, InetAddress from, Moment now) {
        MemberRecord known = table.get(id);
        if (known == null) {
            return Step.NOTHING;
        }
        if (!known.address().equals(from)) {
            return contact.probeUnknown(from, now);
        }
        contact.greet(known, now.nanos());
        return Step.NOTHING;
    }

    /**
     * Removes a member that a more trusted format knows.
     *
     * @return the member; empty if there is none
     */
    public Optional<Member> forget(NodeId id) {
        return table.forget(id);
    }

    /** Does everything that is due. Call it no later than {@link #nextDueNanos}, after the waiting messages. */
    public Step tick(Moment now) {
        long nanos = now.nanos();
        long awakeNanos = local.awakeNanos(nanos);
        List<MembershipEvent> events = new ArrayList<>();
        table.expire(nanos, events);
        if (conditions.refresh(awakeNanos)) {
            announcer.sendWithin(Duration.ZERO, nanos);
        }
        List<Outbound> outbound = new ArrayList<>(announcer.due(now));
        if (local.config().listening()) {
            outbound.addAll(contact.due(nanos));
            Step detected = detector.turn(nanos, conditions);
            events.addAll(detected.events());
            outbound.addAll(detected.outbound());
            outbound.addAll(antiEntropy.due(nanos));
            outbound.addAll(reachability.due(nanos));
        }
        return new Step(events, reachability.withCopies(outbound, awakeNanos));
    }

    /**
     * The monotonic time at which {@link #tick} has something urgent to do, at the latest {@code regularNanos}. For a node
     * that only announces itself, everything is urgent.
     */
    public long nextDueNanos(long nowNanos, long regularNanos) {
        return local.config().listening()
                ? inventories.answerNanos(detector.nextNanos(contact.nextNanos(nowNanos, regularNanos)))
                : announcer.nextNanos(regularNanos);
    }

    /** Sends a last state. The beat after it makes the members read it now, because they ignore heartbeats once this node has left. */
    public List<Outbound> farewell(Publication publication, Moment now) {
        List<Outbound> outbound = List.of(
                new Outbound.Multicast(announcer.farewell(publication, now)),
                new Outbound.Multicast(new Beat(origin())));
        return reachability.withCopies(outbound, local.awakeNanos(now.nanos()));
    }

    public List<Outbound> leave(long nanos) {
        Leave leave = new Leave(origin());
        List<Outbound> outbound = new ArrayList<>(List.of(new Outbound.Multicast(leave)));
        detector.neighbours().forEach(known -> outbound.add(new Outbound.Unicast(leave, known.address())));
        return reachability.withCopies(outbound, local.awakeNanos(nanos));
    }

    public void disconnected() {
        conditions.networkChanged(true);
    }

    /** The network has returned or changed. Beats correct nodes that show this one as down before its next heartbeat. */
    public void reconnected(long nanos) {
        conditions.networkChanged(false);
        detector.announce(nanos);
        announcer.sendWithin(Timing.REUNION_SPREAD, nanos);
    }

    public void keysChanged() {
        conditions.keysChanged();
    }

    public List<Outbound> keyNotice(int epoch, long nanos) {
        return reachability.withCopies(
                List.of(new Outbound.Multicast(new KeyNotice(origin(), epoch))), local.awakeNanos(nanos));
    }

    /** Sends a short text of the application now. */
    public List<Outbound> note(Payload text, long nanos) {
        return reachability.withCopies(
                List.of(new Outbound.Multicast(new Note(origin(), text))), local.awakeNanos(nanos));
    }

    /** Sends data of the application to a live member now. */
    public List<Outbound> direct(NodeId to, Payload data) {
        MemberRecord member = table.get(to);
        return member == null || !member.isAlive()
                ? List.of()
                : List.of(new Outbound.Unicast(new Direct(origin(), data), member.speaksFrom()));
    }

    /** Replaces the addresses of nodes that multicast may not reach. */
    public void use(Collection<? extends InetAddress> peers) {
        reachability.use(peers);
    }

    public boolean hasPeers() {
        return reachability.hasPeers();
    }

    /** The live members whose multicasts do not arrive, sorted by id. */
    public SortedSet<NodeId> missed(Predicate<InetAddress> isLocal, long nanos) {
        return reachability.missed(isLocal, local.awakeNanos(nanos));
    }

    /** Addresses that receive beats of this node: a closed port there is evidence. */
    public Set<InetAddress> beatTargets() {
        return detector.beatTargets();
    }

    /** A number that grows with every change of {@link #beatTargets()}. */
    public long beatTargetsRevision() {
        return detector.beatTargetsRevision();
    }

    public Origin origin() {
        return local.origin();
    }

    public boolean hasMember(NodeId id) {
        return table.get(id) != null;
    }

    /** A number that changes with {@link #members()}. */
    public long revision() {
        return table.revision();
    }

    /** All members without this node, sorted by id. */
    public List<Member> members() {
        return table.members();
    }

    /** The conditions that limit the view of this node. */
    public Set<Condition> conditions() {
        return conditions.current();
    }
}
