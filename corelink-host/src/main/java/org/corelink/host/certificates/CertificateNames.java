package org.corelink.host.certificates;

import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;

/**
 * The names and addresses in a node's certificate.
 *
 * @param commonName name of the node
 * @param dnsNames subject alternative names, in lower case
 * @param addresses subject alternative addresses
 */
public record CertificateNames(String commonName, List<String> dnsNames, List<InetAddress> addresses) {
    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;

    public CertificateNames {
        dnsNames = List.copyOf(dnsNames);
        addresses = List.copyOf(addresses);
    }

    /** All names and addresses of {@code host} that {@code constraints} permit. */
    public static CertificateNames of(HostNames host, NameConstraints constraints) {
        return new CertificateNames(
                host.name(),
                host.dnsNames().stream()
                        .filter(HostNames::isCertifiable)
                        .filter(constraints::permits)
                        .toList(),
                host.addresses().stream().filter(constraints::permits).toList());
    }

    /** The names that every version of the CA certificate permits. A single other name would invalidate a whole certificate. */
    public CertificateNames withoutShortNames(X509Certificate ca) {
        List<String> shortNames = NameConstraints.of(ca).shortNames();
        return new CertificateNames(
                commonName,
                dnsNames.stream().filter(name -> !shortNames.contains(name)).toList(),
                addresses);
    }

    CertificateNames withCommonName(String name) {
        return new CertificateNames(name, dnsNames, addresses);
    }

    /** The names and addresses of {@code host} that are not included, as sorted text. */
    public List<String> missing(HostNames host) {
        Set<String> has = names();
        return new CertificateNames(host.name(), host.dnsNames(), host.addresses())
                .names().stream().filter(name -> !has.contains(name)).sorted().toList();
    }

    /** The extension with subject alternative names. */
    GeneralNames toExtension() {
        return new GeneralNames(Stream.concat(
                        dnsNames.stream().map(name -> new GeneralName(GeneralName.dNSName, name)),
                        addresses.stream().map(InetAddress::getAddress).map(NameConstraints::address))
                .toArray(GeneralName[]::new));
    }

    Set<String> names() {
        return Stream.concat(dnsNames.stream(), addresses.stream().map(InetAddress::getHostAddress))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** The DNS names and addresses in a certificate, as text. */
    static Set<String> namesOf(X509Certificate certificate) {
        Set<String> names = new HashSet<>();
        try {
            Collection<List<?>> alternatives = certificate.getSubjectAlternativeNames();
            for (List<?> alternative : alternatives == null ? List.<List<?>>of() : alternatives) {
                String value = String.valueOf(alternative.get(1));
                if (alternative.getFirst() instanceof Integer type) {
                    switch (type) {
                        case DNS_NAME -> names.add(value);
                        case IP_ADDRESS ->
                            names.add(InetAddress.ofLiteral(value).getHostAddress());
                        default -> {}
                    }
                }
            }
        } catch (GeneralSecurityException e) {
            // The names count as missing, so a new certificate is issued.
            return Set.of();
        }
        return names;
    }
}
