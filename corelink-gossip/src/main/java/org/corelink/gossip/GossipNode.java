package org.corelink.gossip;

import java.io.IOException;
import java.net.Inet4Address;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.corelink.gossip.format.Codec;
import org.corelink.gossip.format.Message.Direct;
import org.corelink.gossip.format.Message.Note;
import org.corelink.gossip.format.OpenFormat;
import org.corelink.gossip.net.Channels;
import org.corelink.gossip.net.Channels.Channel;
import org.corelink.gossip.net.GossipAgent;
import org.corelink.gossip.net.GossipThread;
import org.corelink.gossip.net.ModeChange;
import org.corelink.gossip.net.UdpTransport;
import org.corelink.gossip.protocol.Membership;
import org.corelink.gossip.protocol.Moment;
import org.corelink.shared.Impure;

/** One running member of a cluster. Owns its sockets and one thread until closed. */
@Impure
public final class GossipNode implements AutoCloseable {
    /** The limit of {@link #sendTo}. */
    public static final int MAX_DIRECT_BYTES = Direct.MAX_BYTES;

    private final GossipListener listener;

    // What the next run starts with. Written while holding the lock of this object.
    private volatile GossipConfig config;
    private Publication published;

    private volatile Run run;
    private boolean isSuspended;
    private boolean isClosed;

    /** The time between a start or resume, and the next suspend or close. */
    private record Run(Identity identity, GossipAgent agent, GossipThread thread) {}

    private GossipNode(GossipConfig config, Publication published, GossipListener listener, Run run) {
        this.config = config;
        this.published = published;
        this.listener = listener;
        this.run = run;
    }

    /**
     * Opens the sockets and starts the thread; the first heartbeat goes out at once.
     *
     * <p>A missing multicast route or interface is no error: the node keeps trying, and {@link #view()} and
     * {@link #counters()} tell.
     *
     * @param identity who it is in this run; the incarnation has to be stored before, so that it never goes back
     * @param publication what the node publishes until the first {@link #publish}
     * @throws IOException if a port is taken or the address cannot be bound
     * @throws IllegalArgumentException as {@link #publish}
     */
    public static GossipNode start(
            GossipConfig config, Identity identity, Publication publication, GossipListener listener)
            throws IOException {
        check(config, publication);
        return new GossipNode(config, publication, listener, startRun(config, identity, publication, listener));
    }

    private static Run startRun(
            GossipConfig config, Identity identity, Publication publication, GossipListener listener)
            throws IOException {
        Moment now = now();
        UdpTransport transport = UdpTransport.open(config, now.nanos());
        List<Channel> channels = new ArrayList<>();
        for (Format format : config.mode().formats()) {
            channels.add(channel(format, identity, config, publication, now));
        }
        GossipAgent agent =
                new GossipAgent(identity.id(), config, new Channels(channels), transport, GossipNode::now, listener);
        GossipThread thread =
                new GossipThread("corelink-gossip-" + config.name(), !config.listening(), agent, transport);
        thread.start();
        return new Run(identity, agent, thread);
    }

    private static Channel channel(
            Format format, Identity identity, GossipConfig config, Publication publication, Moment now) {
        Identity known = config.listening() ? identity : identity.notWatching();
        Membership membership = new Membership(format, known, config, publication, random(format), now);
        return new Channel(format, Codec.of(format, known, config), membership);
    }

    private static Moment now() {
        return new Moment(System.nanoTime(), System.currentTimeMillis());
    }

    /** Challenges must not be guessed; in the open format there are none. */
    private static RandomGenerator random(Format format) {
        return format == Format.SEALED ? new SecureRandom() : new SplittableRandom();
    }

    private static void check(GossipConfig config, Publication publication) {
        if (config.mode() != Mode.SEALED) {
            OpenFormat.check(config.name(), publication.open());
        }
    }

    /**
     * Replaces the published data from the next regular heartbeat on: for readings that change all the time. A changed
     * inventory is sent at once.
     *
     * @throws IllegalArgumentException if the open payload, of a node that speaks the open format, is longer than
     *     {@link Payload#MAX_BYTES}, is not one JSON object within the limits of the format, has a field that belongs
     *     to the library ({@code type}, {@code node_id}, {@code timestamp}, {@code seq}, {@code epoch}, {@code id},
     *     {@code inc}, {@code boot}, {@code hears}), or is too long beside an unusually long name
     */
    public void publish(Publication publication) {
        synchronized (this) {
            check(config, publication);
            published = publication;
            run.agent().publish(publication, false);
        }
    }

    /**
     * Replaces the published data and sends it at once if it is different, but not within a second of the last
     * heartbeat: for urgent changes. Calls for every reading would cause a heartbeat every second instead of every five
     * seconds, at five times the cost for all nodes.
     *
     * @throws IllegalArgumentException as {@link #publish}
     */
    public void publishNow(Publication publication) {
        synchronized (this) {
            check(config, publication);
            published = publication;
            run.agent().publish(publication, true);
            run.thread().wake();
        }
    }

    /**
     * Sends a short text to all members at once, in a datagram of its own of some 200 bytes: for rare news that must not wait for a
     * heartbeat, such as the last words of a failing host. It can get lost. Does nothing in the open format, and nodes of earlier
     * releases reject it. See {@link GossipListener#onNote}.
     *
     * @throws IllegalArgumentException if it is empty or longer than {@value Note#MAX_BYTES} bytes
     */
    public void send(Payload text) {
        if (text.length() == 0 || text.length() > Note.MAX_BYTES) {
            throw new IllegalArgumentException(
                    "a note must be 1 to " + Note.MAX_BYTES + " bytes, not " + text.length());
        }
        run.agent().send(text);
        run.thread().wake();
    }

    /**
     * Sends data to one live member in a single datagram, which can get lost. Does nothing in the open format. Nodes of earlier releases
     * reject it, so only send to those whose payload shows that they understand it. See {@link GossipListener#onDirect}.
     *
     * @throws IllegalArgumentException if it is empty or longer than {@value #MAX_DIRECT_BYTES} bytes
     */
    public void sendTo(NodeId member, Payload data) {
        if (data.length() == 0 || data.length() > MAX_DIRECT_BYTES) {
            throw new IllegalArgumentException(
                    "a direct message must be 1 to " + MAX_DIRECT_BYTES + " bytes, not " + data.length());
        }
        run.agent().sendTo(member, data);
        run.thread().wake();
    }

    /**
     * Replaces the keys of the sealed format. After a change of the current key, all nodes receive a notice, and use
     * the new key or fetch it.
     *
     * @throws IllegalArgumentException if it is the ring of another cluster
     */
    public void use(Keyring keyring) {
        synchronized (this) {
            run.agent().use(keyring);
            config = config.withMode(config.mode(), Optional.of(keyring));
            run.thread().wake();
        }
    }

    /**
     * Changes the formats, or the cluster, while the node runs. The members of a format that both modes have stay, and notice nothing.
     * Those of a dropped format are removed, and see this node stop unless they know it by another format.
     *
     * @param keyring the keys of any cluster; not used in {@link Mode#OPEN}
     * @param publication what the node publishes from now on, with the payloads that the new mode needs
     * @throws IllegalArgumentException if the mode needs keys and has none, or as {@link #publish}
     */
    public synchronized void useMode(Mode mode, Optional<Keyring> keyring, Publication publication) {
        GossipConfig next = config.withMode(mode, keyring.filter(_ -> mode != Mode.OPEN));
        check(next, publication);
        config = next;
        published = publication;
        KeyPair keys = run.identity().keys();
        // With a boot number of its own, a format that returns isn't mistaken for the one that left.
        long boot = new SecureRandom().nextLong(1, Identity.MAX_BOOT + 1);
        ModeChange.ChannelFactory factory = (format, incarnation) ->
                channel(format, Identity.of(keys, incarnation, boot), next, publication, now());
        run.agent().use(new ModeChange(mode, next.keyring(), factory), publication);
        run.thread().wake();
    }

    /**
     * Reads waiting heartbeats at once instead of in the next turn: for an application whose view is being watched.
     * Each call costs a turn. Any thread.
     */
    public void read() {
        run.thread().wake();
    }

    /**
     * Replaces the configured peers, as {@link GossipConfig#withPeers}: for example after the address of a name has changed.
     *
     * @throws IllegalArgumentException if there are more than {@value GossipConfig#DEFAULT_MAX_MEMBERS}
     */
    public void usePeers(List<Inet4Address> peers) {
        synchronized (this) {
            GossipConfig.checkPeers(peers);
            run.agent().use(peers);
            config = config.withPeers(peers);
            run.thread().wake();
        }
    }

    /**
     * The live members on the subnets of this node whose multicasts do not arrive, sorted by id. They are reached by
     * unicast. Usually none; all, on a network without multicast.
     */
    public SortedSet<NodeId> missedMulticast() {
        return run.agent().missed();
    }

    /** The sources whose datagrams were rejected in the last five minutes, the newest first, at most 64. */
    public List<RejectedSource> rejectedSources() {
        return run.agent().rejectedSources();
    }

    /** The newest view. */
    public MembershipView view() {
        return run.agent().view();
    }

    /** The counters as of the last duty cycle. */
    public GossipCounters counters() {
        return run.agent().counters();
    }

    /** The sockets as of the last duty cycle. */
    public GossipStatus status() {
        return run.agent().status();
    }

    /**
     * The interfaces that are not used only because their address is public, such as {@code eth0 (198.51.100.7)}: name them
     * by {@link GossipConfig#withInterfaces} if they lead to the LAN.
     */
    public List<String> publicInterfaces() {
        return run.agent().publicInterfaces();
    }

    /**
     * Leaves the cluster until {@link #resume}, for a host that is about to sleep. Members of all releases see a normal stop. Returns
     * within two seconds.
     *
     * @param last the state that the members keep meanwhile
     * @throws IllegalArgumentException as {@link #publish}
     */
    public void suspend(Publication last) {
        check(config, last);
        run.thread().close(last);
        synchronized (this) {
            isSuspended = true;
        }
    }

    /**
     * Joins the cluster again after {@link #suspend}, with the newest publication, keys and peers. As after a restart, the view and the
     * counters start empty. Does nothing if the node is not suspended, or closed.
     *
     * @param identity of the new run, as in {@link #start}
     * @throws IOException as {@link #start}; the node stays suspended then
     */
    public synchronized void resume(Identity identity) throws IOException {
        if (isSuspended && !isClosed) {
            run = startRun(config, identity, published, listener);
            isSuspended = false;
        }
    }

    /** Sends leave messages, ends the thread and closes the sockets; returns when all is done, within two seconds. Idempotent. */
    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
        }
        run.thread().close();
    }
}
