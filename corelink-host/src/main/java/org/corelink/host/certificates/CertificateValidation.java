package org.corelink.host.certificates;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bouncycastle.asn1.x500.RDN;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x500.style.IETFUtils;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.corelink.host.certificates.CertificateAuthority.Validity;
import org.corelink.host.certificates.RequestRules.RejectedException;
import org.corelink.shared.files.ErrorText;

/** Validates certificates from the network. */
public final class CertificateValidation {
    /** id-kp-clientAuth of RFC 5280. */
    private static final String CLIENT = "1.3.6.1.5.5.7.3.2";

    /** The next step for a node that must join again. */
    static final String JOIN_AGAIN =
            " To rejoin, run 'corelink setup' with the names of the CA node and the rejected node. Without the"
                    + " service, run 'corelink invite' on the CA node, and paste its join command.";

    /** The next step if the CA node doesn't come back. */
    public static final String IF_CA_IS_LOST = " If the CA is lost, restore its backup, or run 'corelink setup"
            + " --new-ca' with the names of all nodes.";

    private CertificateValidation() {}

    /** The name of the node in a certificate; empty if there is none, or several. */
    public static Optional<String> nodeName(X509Certificate certificate) {
        try {
            RDN[] names = new JcaX509CertificateHolder(certificate).getSubject().getRDNs(BCStyle.CN);
            return names.length == 1
                    ? Optional.of(IETFUtils.valueToString(names[0].getFirst().getValue()))
                    : Optional.empty();
        } catch (GeneralSecurityException | RuntimeException e) {
            // Bouncy Castle's decoders throw unchecked exceptions for damaged structures.
            return Optional.empty();
        }
    }

    /**
     * Checks the certificate of a TLS client, after the handshake has proven that the client has its key.
     *
     * @return the name of the node
     * @throws RejectedException if {@code ca} has not issued it for a node, or it expired too long ago
     */
    public static String checkNode(X509Certificate presented, X509Certificate ca, Instant now)
            throws RejectedException {
        if (!isSignedBy(presented, ca)) {
            throw new RejectedException("The node's certificate wasn't issued by this CA." + JOIN_AGAIN);
        }
        if (presented.getBasicConstraints() >= 0) {
            throw new RejectedException("The certificate is a CA certificate, not a node certificate.");
        }
        Instant end = presented.getNotAfter().toInstant();
        if (now.isAfter(end.plus(Validity.GRACE))) {
            throw new RejectedException("The node's certificate expired at " + end + ", more than "
                    + Validity.GRACE.toDays() + " days ago." + JOIN_AGAIN);
        }
        try {
            List<String> purposes = presented.getExtendedKeyUsage();
            if (purposes == null || !purposes.contains(CLIENT)) {
                throw new RejectedException("The certificate isn't valid for client authentication.");
            }
            validate(presented, ca, now.isAfter(end) ? end : now);
        } catch (GeneralSecurityException e) {
            throw new RejectedException("The certificate is invalid (" + ErrorText.of(e) + ").", e);
        }
        return nodeName(presented).orElseThrow(() -> new RejectedException("The certificate has no node name."));
    }

    public static boolean isSignedBy(X509Certificate presented, X509Certificate ca) {
        try {
            presented.verify(ca.getPublicKey());
            return presented.getIssuerX500Principal().equals(ca.getSubjectX500Principal());
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /**
     * Reads the response to a certificate request. The content is not trusted.
     *
     * @param ca the CA that this node trusts
     * @param keys the key of this node
     * @param requested the requested names
     * @throws RejectedException unless it is a certificate of that CA for this key and these names
     */
    public static KeyedCertificate readIssued(
            byte[] pem, X509Certificate ca, KeyPair keys, CertificateNames requested, Instant now)
            throws RejectedException {
        try {
            List<X509Certificate> chain = Pem.certificates(new String(pem, StandardCharsets.ISO_8859_1));
            if (chain.size() != 2 || !(chain.getLast().equals(ca) || isRenewal(ca, chain.getLast()))) {
                throw new RejectedException("The received certificate wasn't issued by the expected CA.");
            }
            X509Certificate certificate = chain.getFirst();
            if (!certificate.getPublicKey().equals(keys.getPublic())) {
                throw new RejectedException("The received certificate is for a different key.");
            }
            if (certificate.getBasicConstraints() >= 0) {
                throw new RejectedException("The received certificate is a CA certificate.");
            }
            if (!CertificateNames.namesOf(certificate).equals(requested.names())) {
                throw new RejectedException("The received certificate doesn't have the requested names and addresses.");
            }
            validate(certificate, chain.getLast(), now);
            return new KeyedCertificate(keys.getPrivate(), chain);
        } catch (GeneralSecurityException e) {
            throw new RejectedException("The received certificate is invalid (" + ErrorText.of(e) + ").", e);
        }
    }

    /** Whether {@code next} is a different certificate of the same CA, for the same key. */
    static boolean isRenewal(X509Certificate ca, X509Certificate next) {
        if (next.equals(ca)
                || !next.getPublicKey().equals(ca.getPublicKey())
                || !next.getSubjectX500Principal().equals(ca.getSubjectX500Principal())) {
            return false;
        }
        try {
            next.verify(ca.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /** Whether {@code next} is a certificate of the same CA that was issued after more nodes had joined. */
    public static boolean hasMoreShortNames(X509Certificate ca, X509Certificate next) {
        return isRenewal(ca, next)
                && NameConstraints.of(next).shortNames().size()
                        > NameConstraints.of(ca).shortNames().size();
    }

    /**
     * Validates the first certificate of a chain. If the CA was renewed in the meantime, its new certificate is the last in
     * the chain.
     *
     * @throws GeneralSecurityException if it is not valid at that time
     */
    public static void validate(X509Certificate[] chain, X509Certificate ca, Instant now)
            throws GeneralSecurityException {
        X509Certificate last = chain[chain.length - 1];
        validate(chain[0], isRenewal(ca, last) ? last : ca, now);
    }

    /**
     * Validates a certificate of {@code ca} (RFC 5280, with name constraints).
     *
     * @throws GeneralSecurityException if it is not valid at that time
     */
    public static void validate(X509Certificate certificate, X509Certificate ca, Instant now)
            throws GeneralSecurityException {
        // The JDK ignores name constraints of a trust anchor. So the anchor is only the key, and the CA is part of the
        // path.
        TrustAnchor anchor = new TrustAnchor(ca.getSubjectX500Principal(), ca.getPublicKey(), null);
        PKIXParameters parameters = new PKIXParameters(Set.of(anchor));
        parameters.setRevocationEnabled(false);
        parameters.setDate(Date.from(now));
        CertPathValidator.getInstance("PKIX")
                .validate(
                        CertificateFactory.getInstance("X.509").generateCertPath(List.of(certificate, ca)), parameters);
    }
}
