package org.corelink.feature.alert;

import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.corelink.cluster.health.NodeConditions;
import org.corelink.shared.Impure;
import org.corelink.shared.StartException;
import org.corelink.shared.tls.CaTrust.PemCertificate;
import org.corelink.shared.tls.SiteCertificate;
import org.corelink.shared.tls.SiteCertificate.PemFiles;
import org.jspecify.annotations.Nullable;

/**
 * The end of the certificates of this console, and an address that browsers accept.
 *
 * @param end the earliest one to publish; null for none
 * @param address of the console, with a name of its certificate
 */
@Impure
public record OwnCertificate(@Nullable Instant end, String address) {
    private static final System.Logger LOG = System.getLogger(OwnCertificate.class.getName());

    /** Short-lived certificates are renewed when a half or a third of their lifetime is left. */
    private static final int LAST_PART = 4;

    private static final String WILDCARD = "*.";

    /**
     * Reads the certificates.
     *
     * @param own of this host, in PEM
     * @param site that of an administrator, which browsers get
     * @param node its name
     * @param address of the console
     */
    public static OwnCertificate read(Path own, Optional<PemFiles> site, String node, String address, Instant now) {
        List<X509Certificate> certificates = Stream.of(read(own), site.flatMap(OwnCertificate::read))
                .flatMap(Optional::stream)
                .toList();
        Optional<Instant> end = certificates.stream()
                .filter(each -> isPublished(
                        each.getNotBefore().toInstant(), each.getNotAfter().toInstant(), now))
                .map(each -> each.getNotAfter().toInstant())
                .min(Comparator.naturalOrder());
        return new OwnCertificate(
                end.orElse(null),
                certificates.isEmpty() || node.equals("localhost")
                        ? address
                        : withName(address, node, certificates.getLast()));
    }

    /** The file can begin with the key, or with the certificate of a CA. */
    private static Optional<X509Certificate> read(PemFiles files) {
        try {
            return Optional.of(SiteCertificate.read(files).chain().getFirst());
        } catch (StartException e) {
            LOG.log(System.Logger.Level.DEBUG, "Can't read the site certificate", e);
            return Optional.empty();
        }
    }

    private static Optional<X509Certificate> read(Path file) {
        try {
            return Optional.of(PemCertificate.read(file));
        } catch (IOException | CertificateException e) {
            LOG.log(System.Logger.Level.DEBUG, "Can't read the node certificate", e);
            return Optional.empty();
        }
    }

    /**
     * Whether the end is not near, or the certificate should have been renewed. All consoles, and the rules for Prometheus, warn when a
     * published end is near, but only the node knows for how long the certificate is valid.
     */
    static boolean isPublished(Instant begin, Instant end, Instant now) {
        Duration left = Duration.between(now, end);
        Duration lastPart = Duration.between(begin, end).dividedBy(LAST_PART);
        return left.compareTo(NodeConditions.CERTIFICATE_NEAR) >= 0 || left.compareTo(lastPart) < 0;
    }

    private static String withName(String address, String node, X509Certificate certificate) {
        String name = name(node, SiteCertificate.namesOf(certificate), SiteCertificate.addressesOf(certificate));
        return address.replaceFirst("(?<=//)(\\[[^]/]*+]|[^:/]*+)", Matcher.quoteReplacement(name));
    }

    /** The name in the certificate that is most similar to the name of the node, or else an IP address. */
    static String name(String node, Collection<String> dns, Collection<String> ips) {
        String own = node.toLowerCase(Locale.ROOT);
        Stream<Predicate<String>> order = Stream.of(
                own::equals, each -> each.startsWith(own + "."), each -> own.startsWith(each + "."), _ -> true);
        List<String> names = dns.stream()
                .map(each -> each.toLowerCase(Locale.ROOT))
                .map(each -> each.startsWith(WILDCARD) ? inDomain(own, each.substring(2)) : each)
                .filter(each -> !each.equals("localhost"))
                // Every node certificate has this name, but it only resolves with mDNS.
                .filter(each ->
                        ips.isEmpty() || each.equals(own) || !each.equals(own.replaceFirst("\\..*", "") + ".local"))
                .toList();
        return order.flatMap(wanted -> names.stream().filter(wanted))
                .findFirst()
                .or(() -> ips.stream()
                        .filter(each -> !each.startsWith("127.") && !each.matches("[0:]+1"))
                        .map(each -> each.contains(":") ? "[" + each + "]" : each)
                        .findFirst())
                .orElse(node);
    }

    private static String inDomain(String node, String domain) {
        return node.endsWith("." + domain) ? node : node.replaceFirst("\\..*", "") + "." + domain;
    }
}
