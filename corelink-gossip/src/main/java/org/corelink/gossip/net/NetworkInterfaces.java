package org.corelink.gossip.net;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Enumeration;
import java.util.List;
import java.util.Optional;
import org.corelink.gossip.GossipConfig;
import org.corelink.gossip.net.Link.Subnet;
import org.corelink.shared.RegularFile;
import org.jspecify.annotations.Nullable;

/**
 * Selects the interfaces that a node uses.
 *
 * <ul>
 *   <li>Bound to a 127/8 address: {@code lo} alone, for the kernel lets such an address out nowhere else.
 *   <li>Interfaces named: those that exist, are up and have an IPv4 address.
 *   <li>Bound to another address: the interface that owns it.
 *   <li>Otherwise: all that are up with a carrier, have a private IPv4 address (RFC 1918), and lead to a LAN: no
 *       tunnel, no bridge or virtual cable of containers and virtual machines. The interface of the default route comes
 *       first, so that other nodes show its address.
 *   <li>{@code lo} in addition if configured, and instead if there is no other: a single host without a network
 *       works too.
 * </ul>
 */
public final class NetworkInterfaces {
    private static final Path DEVICES = Path.of("/sys/class/net");

    private NetworkInterfaces() {}

    static List<Nic> scan() throws SocketException {
        NetworkTopology topology = NetworkTopology.ofThisHost();
        List<Nic> nics = new ArrayList<>();
        Enumeration<NetworkInterface> found = NetworkInterface.getNetworkInterfaces();
        while (found.hasMoreElements()) {
            nics.add(nic(found.nextElement(), topology));
        }
        nics.sort(Comparator.comparing(nic -> !topology.isPrimary(nic.name())));
        return nics;
    }

    /** Whether a cable is plugged in, as far as the kernel knows. */
    static boolean hasCarrier(Link link) {
        try {
            byte[] carrier = RegularFile.head(DEVICES.resolve(link.nic()).resolve("carrier"), 1);
            return !new String(carrier, US_ASCII).equals("0");
        } catch (NoSuchFileException e) {
            return !Files.isDirectory(DEVICES); // The interface is gone, or this system has no such files.
        } catch (IOException e) {
            return false; // The interface is down.
        }
    }

    private static Nic nic(NetworkInterface found, NetworkTopology topology) throws SocketException {
        List<Subnet> subnets = new ArrayList<>();
        for (InterfaceAddress bound : found.getInterfaceAddresses()) {
            if (bound.getAddress() instanceof Inet4Address address) {
                subnets.add(new Subnet(address, bound.getNetworkPrefixLength()));
            }
        }
        if (subnets.isEmpty()) { // Of no use, so that its kind does not matter: on a host of containers, most are such.
            return new Nic(found.getName(), found.getIndex(), false, Nic.Kind.BROADCAST, subnets);
        }
        return new Nic(found.getName(), found.getIndex(), found.isUp(), kind(found, topology), subnets);
    }

    private static Nic.Kind kind(NetworkInterface found, NetworkTopology topology) throws SocketException {
        if (found.isLoopback()) {
            return Nic.Kind.LOOPBACK;
        }
        if (found.isPointToPoint()) {
            return Nic.Kind.POINT_TO_POINT;
        }
        return topology.isVirtual(found.getName()) ? Nic.Kind.VIRTUAL : Nic.Kind.BROADCAST;
    }

    /** The links that {@code config} asks for among {@code nics}, in their order; {@code lo} last. */
    static List<Link> choose(List<Nic> nics, GossipConfig config) {
        List<Link> chosen = new ArrayList<>();
        List<Link> loopback = new ArrayList<>();
        boolean onlyLoopback = config.bindAddress().isLoopbackAddress();
        for (Nic nic : nics) {
            if (!nic.usable() || nic.subnets().isEmpty()) {
                continue;
            }
            if (!onlyLoopback && isChosen(nic, config)) {
                chosen.add(link(nic, config));
            } else if (nic.kind() == Nic.Kind.LOOPBACK) {
                loopback.add(link(nic, config));
            }
        }
        if (config.loopback() || chosen.isEmpty()) {
            chosen.addAll(loopback);
        }
        return chosen;
    }

    private static boolean isChosen(Nic nic, GossipConfig config) {
        if (!config.interfaces().isEmpty()) {
            return config.interfaces().contains(nic.name());
        }
        if (!config.bindAddress().isAnyLocalAddress()) {
            return hasAddress(nic, config.bindAddress());
        }
        return nic.kind() == Nic.Kind.BROADCAST && privateAddress(nic) != null;
    }

    /** The interfaces that are not used only because their address is public, such as {@code eth0 (198.51.100.7)}. */
    static List<String> unusedPublic(List<Nic> nics, GossipConfig config) {
        return !config.interfaces().isEmpty() || !config.bindAddress().isAnyLocalAddress()
                ? List.of()
                : nics.stream()
                        .filter(nic -> nic.usable() && nic.kind() == Nic.Kind.BROADCAST && privateAddress(nic) == null)
                        .map(nic -> link(nic, config).toString())
                        .toList();
    }

    /**
     * The public interfaces of a host that uses no interface to a LAN, such as {@code eth0 (198.51.100.7)}: one of them can
     * lead to the other nodes.
     */
    public static List<String> insteadOfLan(GossipConfig config) throws SocketException {
        List<Nic> nics = scan();
        return choose(nics, config).stream().allMatch(Link::isLoopback) ? unusedPublic(nics, config) : List.of();
    }

    /** The interface on the subnet of {@code address}, if a node with this configuration uses none there. */
    public static Optional<String> unusedLeadingTo(InetAddress address, GossipConfig config) throws SocketException {
        return unusedLeadingTo(address, scan(), config);
    }

    static Optional<String> unusedLeadingTo(InetAddress address, List<Nic> nics, GossipConfig config) {
        return address.isLoopbackAddress() || Link.leadingTo(address, choose(nics, config)) != null
                ? Optional.empty()
                : nics.stream()
                        .filter(nic ->
                                nic.usable() && nic.subnets().stream().anyMatch(subnet -> subnet.contains(address)))
                        .map(Nic::name)
                        .findFirst();
    }

    /** Orders the names of interfaces: that of the default route first, virtual bridges last. */
    public static Comparator<String> byUse() {
        NetworkTopology topology = NetworkTopology.ofThisHost();
        return Comparator.comparing((String name) -> !topology.isPrimary(name)).thenComparing(topology::isVirtual);
    }

    private static boolean hasAddress(Nic nic, Inet4Address address) {
        for (Subnet subnet : nic.subnets()) {
            if (subnet.address().equals(address)) {
                return true;
            }
        }
        return false;
    }

    /** Whether an interface only leads to this host's containers and VMs, or into a tunnel. */
    public static boolean isVirtual(String name) {
        return NetworkTopology.ofThisHost().isVirtual(name);
    }

    /** Whether an interface is a bridge that only leads to this host's containers and VMs. */
    public static boolean isGuestBridge(String name) {
        return NetworkTopology.ofThisHost().isGuestBridge(name);
    }

    /** The same for another host, of whose interface only the name is known. */
    public static boolean isNamedLikeGuestBridge(String name) {
        return NetworkTopology.GUEST_BRIDGE_NAME.matcher(name).lookingAt();
    }

    private static Link link(Nic nic, GossipConfig config) {
        Inet4Address source = config.bindAddress();
        if (source.isAnyLocalAddress()) {
            Inet4Address privateAddress = privateAddress(nic);
            source = privateAddress == null ? nic.subnets().getFirst().address() : privateAddress;
        }
        return new Link(nic.name(), nic.index(), source, nic.subnets());
    }

    private static @Nullable Inet4Address privateAddress(Nic nic) {
        for (Subnet subnet : nic.subnets()) {
            if (subnet.address().isSiteLocalAddress()) {
                return subnet.address();
            }
        }
        return null;
    }

    /**
     * A network interface of this host.
     *
     * @param name such as {@code eth0}
     * @param index the kernel's number of it; another one if it was taken out and put back
     * @param usable up, and with a carrier
     * @param kind what it leads to
     * @param subnets its IPv4 addresses
     */
    record Nic(String name, int index, boolean usable, Kind kind, List<Subnet> subnets) {
        /** What an interface leads to. */
        enum Kind {
            LOOPBACK,
            /** A tunnel: no LAN. */
            POINT_TO_POINT,
            /** Containers or virtual machines on this host. */
            VIRTUAL,
            BROADCAST
        }
    }
}
