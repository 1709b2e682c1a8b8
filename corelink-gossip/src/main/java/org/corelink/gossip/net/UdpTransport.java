package org.corelink.gossip.net;

import static java.lang.System.Logger.Level.DEBUG;
import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.corelink.gossip.GossipConfig;
import org.corelink.gossip.GossipStatus;
import org.corelink.gossip.net.AddressSockets.Binding;
import org.corelink.gossip.net.NetworkInterfaces.Nic;
import org.corelink.gossip.net.Transport.Datagram;
import org.corelink.gossip.net.Transport.Lane;
import org.corelink.gossip.net.Transport.Sending;
import org.jspecify.annotations.Nullable;

/**
 * IPv4 UDP with multicast, TTL 1: datagrams never leave the LAN.
 *
 * <p>A listening node has two sockets for the group, two on each own address (for beats, and for all other unicast),
 * and a socket for each successor on the ring. A node that only announces itself has a single socket on each own
 * address.
 */
public final class UdpTransport implements Transport {
    /**
     * Time between two looks at all interfaces. Only an additional interface has to wait this long: a failed send or an
     * unplugged cable causes a look at once.
     */
    public static final Duration RESCAN = Duration.ofSeconds(15);

    /**
     * The same while the host has no LAN; also the time between two looks at the cables in use, and after a failed
     * send. A missing cable must be detected before the silence of other nodes counts as evidence.
     */
    public static final Duration RESCAN_SOON = Duration.ofMillis(400);

    /**
     * Time between two looks at the number of datagrams that the kernel has dropped. Only users need it, and reading it
     * is expensive for an idle node.
     */
    public static final Duration RECOUNT = Duration.ofSeconds(30);

    private static final System.Logger LOG = System.getLogger(UdpTransport.class.getName());

    private final GossipConfig config;
    private final InetSocketAddress group;
    private final InetSocketAddress call;
    private final Selector selector;
    private final RepeatedErrors errors = new RepeatedErrors();
    private final AddressSockets direct;
    private final AddressSockets beats;
    private final Routes routes = new Routes();
    private final RefusalSockets refusals;
    private final Consumer<SelectionKey> onReady;
    private final Sender sender;
    private final Receivers receivers = new Receivers(errors);
    private final KernelDrops drops = new KernelDrops();
    private @Nullable GroupSocket groupSocket;
    private @Nullable GroupSocket callSocket;
    private List<Link> links = List.of();
    private List<String> interfaces = List.of();
    private volatile List<String> publicInterfaces = List.of();
    private GossipStatus status = new GossipStatus(List.of(), 0, KernelDrops.UNKNOWN);
    private long nextScanNanos;
    private boolean heard;
    private long nextCableNanos;
    private long nextCountNanos;
    private boolean hasWarnedOfBuffer;

    private UdpTransport(GossipConfig config, Selector selector) {
        this.config = config;
        this.selector = selector;
        group = new InetSocketAddress(Inet4Address.ofLiteral(GossipConfig.GROUP), config.port());
        call = new InetSocketAddress(group.getAddress(), config.port() + 1);
        // Not shared: a second node that wants the same address fails to start.
        direct = new AddressSockets(config.port() + 1, false, this::wakeFor, errors);
        beats = new AddressSockets(config.port(), true, AddressSockets.Preparation.NONE, errors);
        refusals = new RefusalSockets(config.port(), routes, selector, errors);
        onReady = refusals::onReady;
        sender = new Sender(direct, config.listening() ? beats : direct, errors);
    }

    /**
     * Opens the sockets. That the network is missing is no error: {@link #refresh} goes on looking for it.
     *
     * @param nowNanos monotonic time, as for {@link #refresh}
     * @throws IOException if a port is taken or the address cannot be bound
     */
    public static UdpTransport open(GossipConfig config, long nowNanos) throws IOException {
        UdpTransport transport = new UdpTransport(config, Selector.open());
        try {
            transport.start(nowNanos);
            return transport;
        } catch (IOException e) {
            transport.close();
            throw e;
        }
    }

    private void start(long nowNanos) throws IOException {
        List<Link> found = chooseLinks();
        direct.open(found);
        if (config.listening()) {
            beats.open(found);
            groupSocket = GroupSocket.open(group, AddressSockets.Preparation.NONE, errors);
            callSocket = GroupSocket.open(call, this::wakeFor, errors);
        }
        use(found);
        planScan(nowNanos);
        nextCountNanos = nowNanos + RECOUNT.toNanos();
        LOG.log(DEBUG, "Cluster traffic on {0} uses {1}", config.name(), found);
    }

    private List<Link> chooseLinks() throws SocketException {
        List<Nic> nics = NetworkInterfaces.scan();
        publicInterfaces = NetworkInterfaces.unusedPublic(nics, config);
        return NetworkInterfaces.choose(nics, config);
    }

    /** A stock kernel's limit is enough for a small cluster, so this waits for the first dropped packet. */
    private void warnOfSmallBuffer() {
        int bytes = status.receiveBufferBytes();
        if (!hasWarnedOfBuffer && status.kernelDrops() > 0 && bytes > 0 && bytes < Binding.ENOUGH_BUFFER_BYTES) {
            hasWarnedOfBuffer = true;
            LOG.log(
                    WARNING,
                    "The kernel has dropped cluster traffic, because it limits receive buffers to {0} KiB. Run this,"
                            + " and restart CoreLink: echo net.core.rmem_max={1,number,#} | sudo tee"
                            + " /etc/sysctl.d/60-corelink.conf && sudo sysctl --system",
                    bytes / 1024,
                    Binding.WANTED_BUFFER_BYTES);
        }
    }

    private void use(List<Link> chosen) {
        links = chosen;
        routes.adapt(chosen);
        // With --interface lo, as for simulated nodes, no other interface is missing.
        boolean alone = !config.bindAddress().isLoopbackAddress()
                && chosen.stream()
                        .allMatch(link ->
                                link.isLoopback() && !config.interfaces().contains(link.nic()));
        interfaces = alone ? List.of() : chosen.stream().map(Link::toString).toList();
        direct.adapt(chosen);
        sender.adapt(chosen);
        refusals.adapt();
        receivers.clear();
        receivers.add(direct.channels(), Lane.DIRECT);
        if (groupSocket != null && callSocket != null) {
            beats.adapt(chosen);
            groupSocket.adapt(chosen);
            callSocket.adapt(chosen);
            receivers.add(beats.channels(), Lane.BEAT);
            receivers.add(List.of(groupSocket.channel()), Lane.GROUP);
            receivers.add(List.of(callSocket.channel()), Lane.CALL);
        }
        observe();
    }

    private void wakeFor(DatagramChannel channel) throws IOException {
        channel.register(selector, SelectionKey.OP_READ);
    }

    /** Announcers do not ask for drops: hundreds of them would read a table of hundreds of lines each. */
    private void observe() {
        long dropped = config.listening() ? drops.count(receivers.channels()) : KernelDrops.UNKNOWN;
        status = new GossipStatus(interfaces, receivers.smallestBufferBytes(), dropped);
    }

    @Override
    public void refresh(long nowNanos) {
        receivers.startTurn();
        boolean fixed = config.bindAddress().isLoopbackAddress() && !links.isEmpty();
        if (!fixed && (nowNanos - nextScanNanos >= 0 || hasNetworkChanged(nowNanos))) {
            // lo never changes, and 254 simulated nodes would read it every five seconds.
            rescan();
            planScan(nowNanos);
        }
        if (config.listening() && nowNanos - nextCountNanos >= 0) {
            nextCountNanos = nowNanos + RECOUNT.toNanos();
            observe();
            warnOfSmallBuffer();
        }
    }

    /**
     * Whether a cable was unplugged, or a send has failed as after a change of the address. Members would otherwise report
     * this node as down, or it them, before the next scan.
     */
    private boolean hasNetworkChanged(long nowNanos) {
        if (!config.listening() || nowNanos - nextCableNanos < 0) {
            return false;
        }
        nextCableNanos = nowNanos + RESCAN_SOON.toNanos();
        boolean quiet =
                !heard; // What arrives proves that the cable is plugged in, for much less than reading its state.
        heard = false;
        return errors.takeNew() || (quiet && !links.stream().allMatch(NetworkInterfaces::hasCarrier));
    }

    private void planScan(long nowNanos) {
        nextScanNanos = nowNanos + (interfaces.isEmpty() ? RESCAN_SOON : RESCAN).toNanos();
    }

    private void rescan() {
        String action = "list the network interfaces";
        try {
            List<Link> chosen = chooseLinks();
            if (!chosen.equals(links)) {
                LOG.log(INFO, "Cluster traffic on {0} moved from {1} to {2}.", config.name(), links, chosen);
                use(chosen);
            } else if (errors.isAny()) {
                use(chosen); // What failed is tried again.
            }
            errors.succeeded(action);
        } catch (SocketException e) {
            errors.failed(action, e); // An interface may vanish under the look; the links in use stay.
        }
    }

    @Override
    public @Nullable Datagram poll() {
        Datagram datagram = receivers.poll();
        heard = heard || (datagram != null && !isOwn(datagram.from()));
        return datagram;
    }

    private boolean isOwn(InetAddress address) {
        for (Link link : links) {
            if (link.has(address)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public @Nullable InetAddress pollRefusal() {
        return refusals.poll();
    }

    @Override
    public Sending multicast(byte[] datagram) {
        return multicast(datagram, group);
    }

    @Override
    public Sending call(byte[] datagram) {
        return multicast(datagram, call);
    }

    private Sending multicast(byte[] datagram, InetSocketAddress to) {
        if (links.isEmpty()) {
            return Sending.FAILED;
        }
        Sending sending = sender.multicast(datagram, links.getFirst(), to);
        for (Link link : links.subList(1, links.size())) {
            sending = sending.and(sender.multicast(datagram, link, to));
        }
        return sending;
    }

    @Override
    public Sending unicast(byte[] datagram, InetAddress to) {
        return send(datagram, to, config.port() + 1);
    }

    @Override
    public Sending beat(byte[] datagram, InetAddress to) {
        Sending sending = refusals.send(datagram, to);
        return sending != null ? sending : send(datagram, to, config.port());
    }

    private Sending send(byte[] datagram, InetAddress to, int port) {
        Link link = routes.to(to);
        return link == null ? Sending.FAILED : sender.unicast(datagram, link, new InetSocketAddress(to, port));
    }

    @Override
    public void watchRefusals(Set<InetAddress> addresses) {
        refusals.watch(addresses);
    }

    @Override
    public boolean isLocal(InetAddress address) {
        return routes.isLocal(address);
    }

    @Override
    public boolean isRouted(InetAddress address) {
        return Routes.isSingleHost(address);
    }

    @Override
    public List<String> publicInterfaces() {
        return publicInterfaces;
    }

    @Override
    public GossipStatus status() {
        return status;
    }

    @Override
    public void await(long nanos) {
        try {
            if (nanos <= 0) {
                selector.selectNow(onReady);
            } else {
                // Rounded up: to wake a little late costs nothing, to wake early costs a second wake-up.
                selector.select(onReady, Math.ceilDiv(nanos, 1_000_000L));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void wakeup() {
        selector.wakeup();
    }

    @Override
    public void close() {
        refusals.close();
        direct.close();
        beats.close();
        if (groupSocket != null) {
            groupSocket.close();
        }
        if (callSocket != null) {
            callSocket.close();
        }
        errors.close(selector); // Last: it releases the registered sockets.
    }
}
