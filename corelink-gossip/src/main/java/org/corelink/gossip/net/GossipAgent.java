package org.corelink.gossip.net;

import static java.lang.System.Logger.Level.DEBUG;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.corelink.gossip.Condition;
import org.corelink.gossip.Format;
import org.corelink.gossip.GossipConfig;
import org.corelink.gossip.GossipCounters;
import org.corelink.gossip.GossipListener;
import org.corelink.gossip.GossipStatus;
import org.corelink.gossip.Keyring;
import org.corelink.gossip.Member;
import org.corelink.gossip.MembershipEvent;
import org.corelink.gossip.MembershipView;
import org.corelink.gossip.NodeId;
import org.corelink.gossip.Payload;
import org.corelink.gossip.Publication;
import org.corelink.gossip.RejectedSource;
import org.corelink.gossip.format.Message.KeyNotice;
import org.corelink.gossip.net.Channels.Channel;
import org.corelink.gossip.protocol.Moment;
import org.corelink.gossip.protocol.Step;
import org.corelink.gossip.protocol.Step.Outbound;
import org.corelink.gossip.protocol.Timing;
import org.jspecify.annotations.Nullable;

/**
 * One node without a thread: its owner calls {@link #doWork} again and again.
 *
 * <p>Any thread may call {@link #publish}, {@link #use}, {@link #view}, {@link #counters} and {@link #status}; only the owner
 * calls the other methods.
 */
public final class GossipAgent {
    private static final System.Logger LOG = System.getLogger(GossipAgent.class.getName());

    private final GossipConfig config;
    private final Channels channels;
    private final Transport transport;
    private final Supplier<Moment> clock;
    private final GossipListener listener;
    private final Counters counters;
    private final Inbox inbox;
    private final Outbox outbox;
    private final KeyRotation keys;
    private final List<MembershipEvent> events = new ArrayList<>();
    private final AtomicReference<@Nullable Request> requested = new AtomicReference<>();
    private final AtomicReference<@Nullable List<Inet4Address>> requestedPeers = new AtomicReference<>();
    private final Queue<Payload> notes = new ConcurrentLinkedQueue<>();
    private final Queue<Map.Entry<NodeId, Payload>> directMessages = new ConcurrentLinkedQueue<>();
    private final Object modeLock = new Object();

    /** Guarded by {@link #modeLock}, which keeps requests for modes and keys in order. */
    private @Nullable ModeChange requestedMode;

    private long regularNanos;
    private long seenRevision;
    private long seenTargetsRevision;
    private volatile MembershipView view;
    private volatile GossipStatus status;
    private volatile SortedSet<NodeId> missed = Collections.emptySortedSet();
    private long nextMissedNanos;

    /** New data of the application, and whether to send it at once. */
    private record Request(Publication publication, boolean urgent) {}

    /**
     * An agent that has done nothing yet.
     *
     * @param self id of this node
     */
    public GossipAgent(
            NodeId self,
            GossipConfig config,
            Channels channels,
            Transport transport,
            Supplier<Moment> clock,
            GossipListener listener) {
        this.config = config;
        this.channels = channels;
        this.transport = transport;
        this.clock = clock;
        this.listener = listener;
        this.regularNanos = clock.get().nanos();
        this.nextMissedNanos = regularNanos;
        this.counters = new Counters(config.name());
        this.outbox = new Outbox(transport, counters);
        this.inbox =
                new Inbox(config.payloadCheck(), channels, transport, counters, this::perform, listener, regularNanos);
        this.keys = new KeyRotation(config.keyring());
        this.view = MembershipView.empty(self, config.name());
        this.status = transport.status();
    }

    /**
     * A turn: handles received datagrams, sends due datagrams, and reports changes.
     *
     * @return the monotonic time of the next turn, in nanoseconds, unless an urgent datagram arrives earlier
     */
    public long doWork() {
        Moment now = clock.get();
        transport.refresh(now.nanos());
        followInterfaces(now.nanos());
        takeRequests(now.nanos());
        boolean more = inbox.drain(now);
        handleRefusals(now);
        for (Channel channel : channels.all()) {
            followRotation(channel);
            perform(channel, channel.membership().tick(now));
        }
        followBeatTargets();
        if (Timing.isDue(nextMissedNanos, now.nanos())) {
            nextMissedNanos = now.nanos() + config.heartbeat().toNanos();
            missed = Collections.unmodifiableSortedSet(channels.missed(transport::isLocal, now.nanos()));
        }
        publishView();
        return more ? now.nanos() : nextTurnNanos(now.nanos());
    }

    private long nextTurnNanos(long nowNanos) {
        boolean isAlone = view.members().isEmpty() && view.conditions().contains(Condition.ALONE);
        long rhythmNanos = (isAlone ? Timing.RHYTHM_ALONE : Timing.RHYTHM).toNanos();
        if (Timing.isDue(regularNanos, nowNanos)) {
            long nextNanos = regularNanos + rhythmNanos;
            regularNanos = Timing.isDue(nextNanos, nowNanos) ? nowNanos + rhythmNanos : nextNanos;
        } else if (regularNanos - nowNanos > rhythmNanos) {
            // The first member has arrived.
            regularNanos -= Timing.RHYTHM_ALONE.minus(Timing.RHYTHM).toNanos();
        }
        long dueNanos = config.listening()
                ? regularNanos
                : nowNanos + config.heartbeat().toNanos();
        for (Channel channel : channels.all()) {
            dueNanos = channel.membership().nextDueNanos(nowNanos, dueNanos);
        }
        return inbox.nextNanos(dueNanos);
    }

    private void followInterfaces(long nanos) {
        List<String> before = status.interfaces();
        status = transport.status();
        List<String> interfaces = status.interfaces();
        if (!interfaces.equals(before)) {
            for (Channel channel : channels.all()) {
                if (interfaces.isEmpty()) {
                    channel.membership().disconnected();
                } else {
                    channel.membership().reconnected(nanos);
                }
            }
        }
    }

    private void takeRequests(long nanos) {
        Request request;
        synchronized (modeLock) {
            request = requested.getAndSet(null);
            ModeChange change = requestedMode;
            if (change != null) {
                requestedMode = null;
                change(change, nanos);
            }
        }
        if (request != null) {
            for (Channel channel : channels.all()) {
                if (request.urgent()) {
                    channel.membership().publishNow(request.publication(), nanos);
                } else {
                    channel.membership().publish(request.publication(), nanos);
                }
            }
        }
        for (Payload note = notes.poll(); note != null; note = notes.poll()) {
            sendNow(note, nanos);
        }
        for (var next = directMessages.poll(); next != null; next = directMessages.poll()) {
            sendNow(next.getKey(), next.getValue());
        }
        List<Inet4Address> peers = requestedPeers.getAndSet(null);
        if (peers != null) {
            channels.all().forEach(channel -> channel.membership().use(peers));
        }
        Keyring ring = keys.takeRequest();
        if (ring != null) {
            change(ring, nanos);
        }
    }

    private void sendNow(Payload note, long nanos) {
        Channel sealed = channels.of(Format.SEALED);
        if (sealed != null) {
            sealed.membership().note(note, nanos).forEach(outbound -> outbox.send(sealed, outbound));
        }
    }

    private void sendNow(NodeId member, Payload data) {
        Channel sealed = channels.of(Format.SEALED);
        if (sealed != null) {
            sealed.membership().direct(member, data).forEach(outbound -> outbox.send(sealed, outbound));
        }
    }

    private void change(Keyring ring, long nanos) {
        boolean rotated = keys.hold(ring);
        for (Channel channel : channels.all()) {
            channel.codec().use(ring);
            channel.membership().keysChanged();
            if (rotated && channel.format() == Format.SEALED) {
                channel.membership()
                        .keyNotice(ring.current().epoch(), nanos)
                        .forEach(outbound -> outbox.send(channel, outbound));
            }
        }
    }

    /** Keeps the channels that the new mode still has, with their members, so that these notice nothing. */
    private void change(ModeChange change, long nanos) {
        boolean isSameCluster = keys.isSameCluster(change.keyring());
        long incarnation = channels.highestIncarnation() + 1;
        List<Channel> next = new ArrayList<>();
        for (Format format : change.mode().formats()) {
            Channel kept = format == Format.OPEN || isSameCluster ? channels.of(format) : null;
            Channel channel = kept != null ? kept : change.factory().create(format, incarnation);
            if (kept == null && status.interfaces().isEmpty()) {
                channel.membership().disconnected();
            }
            next.add(channel);
        }
        channels.all().stream().filter(channel -> !next.contains(channel)).forEach(channel -> drop(channel, nanos));
        channels.replace(next);
        if (isSameCluster) {
            change.keyring().ifPresent(keys::request);
        } else {
            keys.reset(change.keyring());
            change.keyring().ifPresent(ring -> next.getFirst().codec().use(ring));
        }
        counters.forgetSources(nanos);
        // The sums of the channels' revisions can be the same by chance.
        seenRevision = -1;
        seenTargetsRevision = -1;
    }

    /** Nodes that only know this one by that format see a clean shutdown instead of a failure. */
    private void drop(Channel channel, long nanos) {
        for (int sent = 0; sent < GossipThread.GOODBYES; sent++) {
            channel.membership().leave(nanos).forEach(outbound -> outbox.send(channel, outbound));
        }
        String reason = channel.format() == Format.OPEN
                ? "it hasn't joined, and unencrypted traffic was turned off"
                : "this node no longer uses its cluster keys";
        for (Member member : channel.membership().members()) {
            events.add(new MembershipEvent.Removed(member.id(), member.name(), reason));
        }
    }

    private void followRotation(Channel channel) {
        Optional<KeyNotice> notice = channel.codec().rotation();
        if (notice.isPresent()) {
            perform(channel, channel.membership().onRotation(notice.get()));
        }
    }

    private void handleRefusals(Moment now) {
        InetAddress address = transport.pollRefusal();
        for (int count = 0; address != null && count < Inbox.BATCH; count++) {
            counters.refusal();
            for (Channel channel : channels.all()) {
                perform(channel, channel.membership().onRefusal(address, now));
            }
            address = transport.pollRefusal();
        }
    }

    private void perform(Channel channel, Step step) {
        counters.events(step.events());
        for (MembershipEvent happened : step.events()) {
            MembershipEvent event = channels.combined(happened, channel);
            if (event instanceof MembershipEvent.KeyRotated rotated) {
                if (keys.uses(rotated.epoch())) {
                    continue; // This node has made the same rotation.
                }
                keys.follow(rotated.epoch());
            }
            LOG.log(DEBUG, "{0}: {1}", config.name(), event);
            events.add(event);
        }
        for (Outbound outbound : step.outbound()) {
            outbox.send(channel, outbound);
        }
    }

    private void followBeatTargets() {
        long revision = channels.beatTargetsRevision();
        if (revision != seenTargetsRevision) {
            seenTargetsRevision = revision;
            transport.watchRefusals(channels.beatTargets());
        }
    }

    private void publishView() {
        Set<Condition> conditions = channels.conditions();
        if (counters.faults() > 0) {
            conditions.add(Condition.DEGRADED);
        }
        if (status.interfaces().isEmpty()) {
            conditions.add(Condition.NO_INTERFACE);
        }
        if (!conditions.equals(view.conditions())) {
            addConditionEvents(conditions);
        }
        long revision = channels.revision();
        if (revision == seenRevision && events.isEmpty()) {
            return;
        }
        seenRevision = revision;
        view = new MembershipView(view.revision() + 1, view.self(), view.name(), channels.members(), conditions);
        List<MembershipEvent> happened = List.copyOf(events);
        events.clear();
        try {
            listener.onChange(view, happened);
        } catch (RuntimeException e) {
            counters.fault("the event listener", e);
        }
    }

    private void addConditionEvents(Set<Condition> now) {
        Set<Condition> before = view.conditions();
        for (Condition condition : now) {
            if (!before.contains(condition)) {
                events.add(new MembershipEvent.ConditionMet(view.self(), view.name(), condition));
            }
        }
        // The order of a copied set differs between JVMs.
        for (Condition condition : Condition.values()) {
            if (before.contains(condition) && !now.contains(condition)) {
                events.add(new MembershipEvent.ConditionOver(view.self(), view.name(), condition));
            }
        }
    }

    /** Sends the state that members keep after this node has left. */
    void farewell(Publication publication) {
        Moment now = clock.get();
        for (Channel channel : channels.all()) {
            channel.membership().farewell(publication, now).forEach(outbound -> outbox.send(channel, outbound));
        }
    }

    public void leave() {
        long nanos = clock.get().nanos();
        for (Channel channel : channels.all()) {
            channel.membership().leave(nanos).forEach(outbound -> outbox.send(channel, outbound));
        }
    }

    /** Counts an error that the node survives. */
    void fault(String where, Throwable error) {
        counters.fault(where, error);
    }

    /** Sends {@code publication} from the next turn on; if urgent, with an early heartbeat. Any thread. */
    public void publish(Publication publication, boolean urgent) {
        requested.updateAndGet(waiting -> new Request(publication, urgent || (waiting != null && waiting.urgent())));
    }

    /** Sends a short text in the next turn. Any thread. */
    public void send(Payload note) {
        notes.add(note);
    }

    /** Sends a direct message in the next turn. Any thread. */
    public void sendTo(NodeId member, Payload data) {
        directMessages.add(Map.entry(member, data));
    }

    /**
     * Replaces the keys in the next turn. Any thread.
     *
     * @throws IllegalArgumentException if it is the ring of another cluster
     */
    public void use(Keyring ring) {
        synchronized (modeLock) {
            ModeChange waiting = requestedMode;
            if (waiting == null) {
                keys.request(ring);
            } else if (waiting.keyring()
                    .filter(held -> held.cluster() != ring.cluster())
                    .isPresent()) {
                throw new IllegalArgumentException("the keyring belongs to another cluster");
            } else {
                requestedMode = new ModeChange(waiting.mode(), Optional.of(ring), waiting.factory());
            }
        }
    }

    /** Changes the mode in the next turn, and sends {@code publication} from then on. Any thread. */
    public void use(ModeChange change, Publication publication) {
        synchronized (modeLock) {
            requestedMode = change;
            publish(publication, true);
        }
    }

    /** Replaces the configured peers in the next turn. Any thread. */
    public void use(List<Inet4Address> peers) {
        requestedPeers.set(List.copyOf(peers));
    }

    /** The live members whose multicasts do not arrive, as of the last seconds. Any thread. */
    public SortedSet<NodeId> missed() {
        return missed;
    }

    /** The sources whose datagrams were rejected recently, the newest first. Any thread. */
    public List<RejectedSource> rejectedSources() {
        return counters.rejectedSources(clock.get().nanos());
    }

    /** The newest view. Any thread. */
    public MembershipView view() {
        return view;
    }

    /** The present counters. Any thread. */
    public GossipCounters counters() {
        return counters.counters();
    }

    /** The interfaces that are not used only because their address is public. Any thread. */
    public List<String> publicInterfaces() {
        return transport.publicInterfaces();
    }

    /** The sockets and interfaces as of the last turn. Any thread. */
    public GossipStatus status() {
        return status;
    }
}
