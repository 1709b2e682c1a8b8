package org.corelink.host.certificates;

import java.math.BigInteger;
import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.util.Arrays;
import org.corelink.shared.text.AddressRange;

/**
 * The names and addresses that a CA can certify (RFC 5280, 4.2.1.10). Browsers with this CA reject its certificates for
 * any other name.
 *
 * @param dnsNames permitted names in lower case; each includes its subdomains
 * @param networks permitted addresses
 * @param shortNames names of nodes, such as {@code ws2}. Their subdomains are excluded, because a node can be called {@code dev} or
 *     {@code com}
 */
public record NameConstraints(List<String> dnsNames, List<AddressRange> networks, List<String> shortNames) {
    /** Total length of the short names. The CA certificate has each twice, and must fit into the messages between nodes. */
    private static final int MAX_SHORT_NAME_CHARS = 6_000;

    /** Names without public name servers: RFC 6762, RFC 8375, and ICANN's reservation of {@code internal}. */
    private static final List<String> PRIVATE_NAMES = List.of("localhost", "local", "internal", "lan", "home.arpa");

    /** Private, shared, link-local and loopback ranges: RFC 1918, 6598, 3927, 1122, 4193, 4291. */
    private static final List<AddressRange> PRIVATE_NETWORKS = List.of(
            AddressRange.read("10.0.0.0/8"),
            AddressRange.read("172.16.0.0/12"),
            AddressRange.read("192.168.0.0/16"),
            AddressRange.read("100.64.0.0/10"),
            AddressRange.read("169.254.0.0/16"),
            AddressRange.read("127.0.0.0/8"),
            AddressRange.read("fc00::/7"),
            AddressRange.read("fe80::/10"),
            AddressRange.read("::1/128"));

    /**
     * Of a CA that CoreLink 0.01.x created: it can certify all names. It remains in use, because browsers trust it, and
     * its certificate cannot be changed. Each name is a subdomain of the empty name.
     */
    static final NameConstraints NONE =
            new NameConstraints(List.of(""), List.of(AddressRange.read("0.0.0.0/0"), AddressRange.read("::/0")));

    public NameConstraints {
        dnsNames = List.copyOf(dnsNames);
        networks = List.copyOf(networks);
        shortNames = List.copyOf(shortNames);
    }

    public NameConstraints(List<String> dnsNames, List<AddressRange> networks) {
        this(dnsNames, networks, List.of());
    }

    /**
     * These constraints with the first label of a node's name. They are unchanged if that is permitted already, isn't a DNS name, would
     * exclude a permitted domain, or doesn't fit.
     */
    public NameConstraints withShortNameOf(String node) {
        String name = node.toLowerCase(Locale.ROOT).split("\\.", 2)[0];
        int length =
                name.length() + shortNames.stream().mapToInt(String::length).sum();
        if (permits(name)
                || !HostNames.isCertifiable(name)
                || dnsNames.stream().anyMatch(domain -> domain.endsWith("." + name))
                || length > MAX_SHORT_NAME_CHARS) {
            return this;
        }
        return new NameConstraints(
                dnsNames,
                networks,
                Stream.concat(shortNames.stream(), Stream.of(name)).toList());
    }

    /**
     * The names and addresses for a new CA on {@code host}: private names and addresses, the host's own names and domain,
     * the domains of other named nodes, and the attached networks, for a LAN with public addresses.
     */
    public static NameConstraints around(HostNames host) {
        Set<String> names = new LinkedHashSet<>(PRIVATE_NAMES);
        if (host.domain() != null && HostNames.isCertifiable(host.domain())) {
            names.add(host.domain());
        }
        NameConstraints narrow = new NameConstraints(List.copyOf(names), PRIVATE_NETWORKS);
        Map<Boolean, List<String>> byDot = Stream.concat(host.ownDnsNames().stream(), host.otherNodes().stream())
                .filter(name -> HostNames.isCertifiable(name) && !narrow.permits(name))
                .collect(Collectors.partitioningBy(name -> name.contains(".")));
        names.addAll(byDot.get(true));
        List<AddressRange> networks = new ArrayList<>(PRIVATE_NETWORKS);
        host.networks().stream()
                .filter(network -> !narrow.permits(network.first()))
                .forEach(networks::add);
        NameConstraints constraints = new NameConstraints(List.copyOf(names), networks);
        for (String name : byDot.get(false)) {
            constraints = constraints.withShortNameOf(name);
        }
        return constraints;
    }

    /** The short names that a certificate has. */
    List<String> shortNamesIn(X509Certificate certificate) {
        return shortNames.stream()
                .filter(CertificateNames.namesOf(certificate)::contains)
                .toList();
    }

    /**
     * The name constraints of a CA; {@link #NONE} if its certificate has none.
     *
     * @throws IllegalArgumentException if they are invalid
     */
    public static NameConstraints of(X509Certificate ca) {
        byte[] extension = ca.getExtensionValue(Extension.nameConstraints.getId());
        if (extension == null) {
            return NONE;
        }
        byte[] content = ASN1OctetString.getInstance(extension).getOctets();
        List<String> dnsNames = new ArrayList<>();
        List<AddressRange> networks = new ArrayList<>();
        var parsed = org.bouncycastle.asn1.x509.NameConstraints.getInstance(content);
        for (GeneralSubtree subtree : parsed.getPermittedSubtrees()) {
            GeneralName name = subtree.getBase();
            if (name.getTagNo() == GeneralName.dNSName) {
                dnsNames.add(name.getName().toString());
            } else if (name.getTagNo() == GeneralName.iPAddress) {
                networks.add(range(ASN1OctetString.getInstance(name.getName()).getOctets()));
            }
        }
        Set<String> excluded = Stream.ofNullable(parsed.getExcludedSubtrees())
                .flatMap(Stream::of)
                .map(subtree -> subtree.getBase().getName().toString())
                .collect(Collectors.toSet());
        Map<Boolean, List<String>> byExclusion =
                dnsNames.stream().collect(Collectors.partitioningBy(name -> excluded.contains("." + name)));
        return new NameConstraints(byExclusion.get(false), networks, byExclusion.get(true));
    }

    /** The extension for the certificate of a CA. */
    org.bouncycastle.asn1.x509.NameConstraints toExtension() {
        GeneralSubtree[] permitted = Stream.concat(
                        Stream.concat(dnsNames.stream(), shortNames.stream())
                                .map(name -> new GeneralName(GeneralName.dNSName, name)),
                        networks.stream().map(NameConstraints::bytes).map(NameConstraints::address))
                .map(GeneralSubtree::new)
                .toArray(GeneralSubtree[]::new);
        // A leading dot matches only subdomains.
        GeneralSubtree[] excluded = shortNames.stream()
                .map(name -> new GeneralSubtree(new GeneralName(GeneralName.dNSName, "." + name)))
                .toArray(GeneralSubtree[]::new);
        return new org.bouncycastle.asn1.x509.NameConstraints(permitted, excluded.length == 0 ? null : excluded);
    }

    /** First address and mask: 8 or 32 bytes. */
    static byte[] bytes(AddressRange range) {
        return Arrays.concatenate(range.first().getAddress(), range.mask());
    }

    /** Reads the result of {@link #bytes}. */
    static AddressRange range(byte[] both) {
        if (both.length != 8 && both.length != 32) {
            throw new IllegalArgumentException("a range of addresses has 8 or 32 bytes, not " + both.length);
        }
        int length = both.length / 2;
        return AddressRange.around(
                AddressRange.plain(Arrays.copyOf(both, length)), new BigInteger(1, both, length, length).bitCount());
    }

    /** An address, or a range of addresses, in ASN.1. */
    static GeneralName address(byte[] bytes) {
        return new GeneralName(GeneralName.iPAddress, new DEROctetString(bytes));
    }

    /** Whether a certificate with this name in lower case would be valid. */
    public boolean permits(String dnsName) {
        return shortNames.contains(dnsName)
                || dnsNames.stream()
                        .anyMatch(permitted ->
                                permitted.isEmpty() || dnsName.equals(permitted) || dnsName.endsWith("." + permitted));
    }

    /** Whether a certificate with this address would be valid. */
    public boolean permits(InetAddress address) {
        return networks.stream().anyMatch(network -> network.contains(address));
    }
}
