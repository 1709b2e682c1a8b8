package org.corelink.host.enrolment;

import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.Optional;
import javax.net.ssl.X509TrustManager;
import org.corelink.host.certificates.CaCertificate.CaHash;
import org.corelink.host.certificates.CertificateValidation;
import org.corelink.shared.Impure;
import org.corelink.shared.tls.ServerTrust;

/** The rules by which a node accepts the certificate at the other end. The TLS library calls them in the handshake. */
@Impure
final class TrustManagers {
    private TrustManagers() {}

    /** For a joining node: accepts only the CA whose key has the hash from the invitation. */
    static final class PinnedTrust extends ServerTrust {
        private final CaHash expected;
        private final InstantSource clock;

        PinnedTrust(CaHash expected, InstantSource clock) {
            this.expected = expected;
            this.clock = clock;
        }

        static final class WrongCaException extends CertificateException {
            private static final long serialVersionUID = 1L;

            WrongCaException(String message) {
                super(message);
            }
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            X509Certificate ca = chain[chain.length - 1];
            if (!expected.matches(ca)) {
                throw new WrongCaException("its CA hash is " + CaHash.of(ca));
            }
            if (chain.length != 2) {
                throw new CertificateException("its chain has " + chain.length + " certificates instead of 2");
            }
            try {
                CertificateValidation.validate(chain[0], ca, clock.instant());
            } catch (GeneralSecurityException e) {
                throw new CertificateException(e.getMessage(), e);
            }
        }
    }

    /**
     * For a joined node: accepts only the node with the CA. Every joined node has a certificate of this CA, so the name in the
     * certificate decides: the CA never issues its own node's name to a joined node. The node's address may change.
     */
    static final class IssuerTrust extends ServerTrust {
        private final X509Certificate ca;
        private final String issuer;
        private final InstantSource clock;

        IssuerTrust(X509Certificate ca, String issuer, InstantSource clock) {
            this.ca = ca;
            this.issuer = issuer;
            this.clock = clock;
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            try {
                CertificateValidation.validate(chain, ca, clock.instant());
            } catch (GeneralSecurityException e) {
                throw new CertificateException("its certificate is invalid: " + e.getMessage(), e);
            }
            Optional<String> name = CertificateValidation.nodeName(chain[0]);
            if (!name.equals(Optional.of(issuer))) {
                throw new CertificateException(
                        name.map(other -> "its certificate belongs to " + other).orElse("its certificate has no name"));
            }
        }
    }

    /**
     * For the node with the CA: completes the handshake with every client that proves possession of its key.
     * {@link RenewalService} then decides whether the certificate is valid, before it sends anything. So a rejected
     * client receives the reason as text, not as a TLS alert.
     */
    static final class AnyClient implements X509TrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) {
            // The library has verified the client's signature by the key of chain[0].
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            throw new CertificateException("a server opens no connections");
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
