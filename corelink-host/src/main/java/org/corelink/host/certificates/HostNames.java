package org.corelink.host.certificates;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.corelink.shared.Sha256;
import org.corelink.shared.text.AddressRange;
import org.jspecify.annotations.Nullable;

/**
 * The names and addresses of a node.
 *
 * @param name the host name, or the name that the user has chosen
 * @param qualifiedName fully qualified host name; null if there is none
 * @param domain additional domain of this node, from the user; null = none
 * @param attached the addresses of the network interfaces
 * @param id identifies the host after a change of its name
 * @param otherNodes names of other nodes that a new CA can certify
 */
public record HostNames(
        String name,
        @Nullable String qualifiedName,
        @Nullable String domain,
        List<Attachment> attached,
        HostId id,
        List<String> otherNodes) {
    private static final Pattern LABELS =
            Pattern.compile("(?=.{1,253}$)[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?(\\.[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)*+");

    public HostNames {
        attached = List.copyOf(attached);
        otherNodes = List.copyOf(otherNodes);
    }

    /** A node without an id. */
    public HostNames(String name, @Nullable String qualifiedName, @Nullable String domain, List<Attachment> attached) {
        this(name, qualifiedName, domain, attached, HostId.UNKNOWN, List.of());
    }

    /**
     * An address of a network interface.
     *
     * @param address the address
     * @param prefixLength length of the network prefix in bits
     * @param isGuestBridge whether the interface only leads to this host's containers or VMs. Other hosts can have the same address
     */
    public record Attachment(InetAddress address, int prefixLength, boolean isGuestBridge) {
        /** Removes the name and the zone of the address, which are only valid on this host. */
        public Attachment {
            address = AddressRange.plain(address.getAddress());
        }

        public Attachment(InetAddress address, int prefixLength) {
            this(address, prefixLength, false);
        }

        /** Whether another address is in the same subnet. */
        public boolean isNeighbor(InetAddress other) {
            return AddressRange.around(address, prefixLength).contains(other);
        }
    }

    /** The same node with other addresses. */
    public HostNames attachedTo(List<Attachment> addresses) {
        return new HostNames(name, qualifiedName, domain, addresses, id, otherNodes);
    }

    /** The same node, with the {@code --domain} that its certificate was issued for, unless it has a domain. */
    public HostNames withDomainOf(X509Certificate certificate) {
        String prefix = name.toLowerCase(Locale.ROOT).split("\\.", 2)[0] + ".";
        return CertificateNames.namesOf(certificate).stream()
                .filter(each -> domain == null
                        && each.startsWith(prefix)
                        && isCertifiable(each)
                        && !dnsNames().contains(each))
                .findFirst()
                .map(each ->
                        new HostNames(name, qualifiedName, each.substring(prefix.length()), attached, id, otherNodes))
                .orElse(this);
    }

    public static boolean isDnsName(String name) {
        return LABELS.matcher(name.toLowerCase(Locale.ROOT)).matches();
    }

    /** Whether a name may be in a certificate. If its last label is a number, Firefox rejects the whole certificate. */
    static boolean isCertifiable(String name) {
        return isDnsName(name) && !name.substring(name.lastIndexOf('.') + 1).matches("[0-9]+");
    }

    /** The DNS names in lower case: those of this node, then {@code localhost}. */
    public List<String> dnsNames() {
        Set<String> names = new LinkedHashSet<>(ownDnsNames());
        names.add("localhost");
        return List.copyOf(names);
    }

    /** The DNS names in lower case under which other hosts can reach this node. */
    List<String> ownDnsNames() {
        String full = name.toLowerCase(Locale.ROOT);
        String first = full.contains(".") ? full.substring(0, full.indexOf('.')) : full;
        Set<String> names = new LinkedHashSet<>(List.of(full, first, first + ".local"));
        if (qualifiedName != null) {
            names.add(qualifiedName.toLowerCase(Locale.ROOT));
        }
        if (domain != null) {
            names.add(first + "." + domain.toLowerCase(Locale.ROOT));
        }
        return names.stream().filter(HostNames::isDnsName).toList();
    }

    /** Loopback addresses, then all addresses for remote browsers. IPv6 link-local addresses need a zone, so they are excluded. */
    public List<InetAddress> addresses() {
        Set<InetAddress> addresses = new LinkedHashSet<>();
        addresses.add(InetAddress.ofLiteral("127.0.0.1"));
        addresses.add(InetAddress.ofLiteral("::1"));
        reachable().forEach(attachment -> addresses.add(attachment.address()));
        return List.copyOf(addresses);
    }

    List<AddressRange> networks() {
        return reachable().stream()
                .map(attachment -> AddressRange.around(attachment.address(), attachment.prefixLength()))
                .distinct()
                .toList();
    }

    private List<Attachment> reachable() {
        return attached.stream()
                .filter(a -> !a.address().isLoopbackAddress())
                .filter(a ->
                        !(a.address() instanceof Inet6Address && a.address().isLinkLocalAddress()))
                .toList();
    }

    /**
     * Identifies a host, also after a change of its name.
     *
     * @param machineId derived from {@code /etc/machine-id}; empty if the host has none
     * @param cards addresses of the network cards; copies of a disk often have the same machine id
     */
    public record HostId(String machineId, Set<String> cards) {
        public static final HostId UNKNOWN = new HostId("", Set.of());

        private static final int BYTES = 8;

        public HostId {
            cards = Set.copyOf(cards);
        }

        /** A host with this machine id. It is hashed, because systemd requires that applications keep it confidential. */
        public static HostId of(String machineId, Set<String> cards) {
            if (!machineId.matches("[0-9a-f]{32}")) {
                return UNKNOWN;
            }
            return new HostId(Sha256.hex("corelink " + machineId).substring(0, 2 * BYTES), cards);
        }

        boolean isKnown() {
            return !machineId.isEmpty();
        }

        /** Whether the two hosts have no network card in common, so that one may be a copy of the other. */
        boolean hasOtherCardsThan(HostId other) {
            return !cards.isEmpty() && !other.cards.isEmpty() && Collections.disjoint(cards, other.cards);
        }
    }
}
