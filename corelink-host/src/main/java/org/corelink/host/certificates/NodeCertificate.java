package org.corelink.host.certificates;

import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.corelink.host.certificates.CertificateAuthority.Validity;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.jspecify.annotations.Nullable;

/**
 * The certificate of this node, for its TLS server.
 *
 * @param chain PEM file with the certificates of the node and the CA
 * @param privateKey PEM file, PKCS #8
 * @param current link to the folder of both files, which changes with each new certificate
 * @param ca the CA
 * @param caIsNew whether the CA was created just now, so that no browser has it yet
 * @param reason why the certificate was issued just now; null if it existed before
 * @param uncovered names and addresses of the node that are not in the certificate
 * @param shortNames those of the uncovered names that have their own certificate, which earlier copies of the CA certificate reject
 * @param reminder a task for the user; null if there is none
 */
public record NodeCertificate(
        Path chain,
        Path privateKey,
        Path current,
        CaCertificate ca,
        boolean caIsNew,
        @Nullable String reason,
        List<String> uncovered,
        List<String> shortNames,
        @Nullable String reminder) {
    public NodeCertificate {
        uncovered = List.copyOf(uncovered);
        shortNames = List.copyOf(shortNames);
    }

    /** The certificate of a node that has joined the CA of {@code issuer}, so that only {@code issuer} can renew it. */
    static NodeCertificate ofJoined(NodeFolder node, String issuer, HostNames host, Instant now)
            throws StoreException, IOException {
        KeyedCertificate pair = node.loadJoined();
        X509Certificate ca = pair.chain().getLast();
        Set<String> uncovered =
                new TreeSet<>(new CertificateNames(host.name(), host.dnsNames(), host.addresses()).names());
        uncovered.removeAll(CertificateNames.namesOf(pair.certificate()));
        return new NodeCertificate(
                node.certificate(),
                node.key(),
                node.current(),
                new CaCertificate(node.caCertificate(), ca),
                false,
                null,
                List.copyOf(uncovered),
                node.shortNameCertificate(ca)
                        .map(NameConstraints.of(ca)::shortNamesIn)
                        .orElse(List.of()),
                reminder(pair.certificate(), ca, issuer, now));
    }

    private static @Nullable String reminder(
            X509Certificate certificate, X509Certificate ca, String issuer, Instant now) {
        String renewal = " It renews automatically while CoreLink is running both here and on " + issuer
                + " (with a container, 'corelink agent'). To see why it hasn't, run 'corelink regen-cert'."
                + CertificateValidation.IF_CA_IS_LOST;
        Instant end = certificate.getNotAfter().toInstant();
        if (now.isAfter(end)) {
            return "This node's certificate expired at " + end + ", so browsers show a warning." + renewal;
        }
        if (Validity.isRenewalDue(certificate.getNotBefore().toInstant(), end, now)) {
            return "This node's certificate expires at " + end + "." + renewal;
        }
        Instant caEnd = ca.getNotAfter().toInstant();
        return now.isAfter(caEnd.minus(Validity.REMINDER))
                ? "The CA certificate expires at " + caEnd + "." + renewal
                : null;
    }
}
