package org.corelink.feature.model;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.corelink.feature.model.ModelHost.Location;
import org.corelink.gossip.net.NetworkInterfaces;
import org.corelink.node.usage.ServedModel.Reach;
import org.corelink.shared.Impure;

/**
 * Turns the bind address of a server into the host of its URL. That is an IP address, because a node name may not resolve anywhere
 * else. Only a TLS server gets a name, from its certificate.
 *
 * @param addresses of this node, those of the cluster's interfaces first
 * @param resolver the IP addresses of a name
 */
@Impure
record OwnAddresses(List<Address> addresses, Function<String, List<InetAddress>> resolver) {
    private static final InetAddress LOCALHOST = InetAddress.ofLiteral("127.0.0.1");

    OwnAddresses {
        addresses = List.copyOf(addresses);
    }

    /** An IP address, and its interface. A bridge to containers or VMs leads to no other node. */
    record Address(InetAddress ip, String device, boolean isGuestBridge) {
        boolean isInternal() {
            return ip.isLoopbackAddress() || isGuestBridge;
        }
    }

    Location locate(InetAddress bound, List<String> certificateNames) {
        if (!bound.isAnyLocalAddress()) {
            boolean isInternal = bound.isLoopbackAddress()
                    || addresses.stream().anyMatch(own -> own.ip.equals(bound) && own.isInternal());
            return new Location(isInternal ? Reach.NODE : Reach.ONE_ADDRESS, host(List.of(bound), certificateNames));
        }
        List<InetAddress> external = addresses.stream()
                .filter(own -> !own.isInternal() && !own.ip.isLinkLocalAddress())
                .map(Address::ip)
                .filter(ip -> ip instanceof Inet4Address || !(bound instanceof Inet4Address))
                .sorted(Comparator.comparing(ip -> !(ip instanceof Inet4Address)))
                .toList();
        return new Location(Reach.NETWORK, host(external.isEmpty() ? List.of(LOCALHOST) : external, certificateNames));
    }

    /** A name in the certificate that leads to one of the IP addresses, or else the first of these. */
    private String host(List<InetAddress> reachable, List<String> certificateNames) {
        for (String name : certificateNames) {
            Optional<InetAddress> match = name.contains("*")
                    ? Optional.empty()
                    : resolver.apply(name).stream().filter(reachable::contains).findFirst();
            if (match.isPresent()) {
                return name.contains(":") ? inUrl(match.get()) : name;
            }
        }
        return reachable.getFirst().equals(LOCALHOST) ? "localhost" : inUrl(reachable.getFirst());
    }

    /** {@code "10.0.0.5"}, {@code "[::1]"}. */
    static String inUrl(InetAddress address) {
        String text = address.getHostAddress().split("%", -1)[0];
        return address instanceof Inet4Address
                ? text
                : "[" + text.replaceFirst("(?:^|:)0(?::0){1,7}(?::|$)", "::") + "]";
    }

    /** Asks the kernel and the resolver. */
    static final class Reader {
        private static final System.Logger LOG = System.getLogger(OwnAddresses.class.getName());

        private Reader() {}

        static OwnAddresses read(List<String> clusterInterfaces) {
            List<Address> addresses = new ArrayList<>();
            try {
                for (NetworkInterface device : Collections.list(NetworkInterface.getNetworkInterfaces())) {
                    boolean isGuestBridge = NetworkInterfaces.isGuestBridge(device.getName());
                    if (device.isUp() || isGuestBridge) {
                        device.inetAddresses()
                                .forEach(ip -> addresses.add(new Address(ip, device.getName(), isGuestBridge)));
                    }
                }
            } catch (SocketException e) {
                LOG.log(System.Logger.Level.DEBUG, "Can't list the network interfaces", e);
            }
            // Java lists the newest interface and the newest address first.
            Collections.reverse(addresses);
            addresses.sort(Comparator.comparing(own -> !clusterInterfaces.contains(own.device())));
            return new OwnAddresses(addresses, Reader::resolve);
        }

        private static List<InetAddress> resolve(String name) {
            try {
                return List.of(InetAddress.getAllByName(name));
            } catch (UnknownHostException e) {
                return List.of();
            }
        }
    }
}
