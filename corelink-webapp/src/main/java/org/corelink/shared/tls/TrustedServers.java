package org.corelink.shared.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.corelink.shared.Impure;
import org.corelink.shared.RegularFile;
import org.corelink.shared.Sha256;

/** The certificate authorities that this host trusts: those of the system, which may include one of the site, or else Java's. */
@Impure
public final class TrustedServers {
    /** Debian, Red Hat, SUSE. */
    private static final List<Path> BUNDLES = List.of(
            Path.of("/etc/ssl/certs/ca-certificates.crt"),
            Path.of("/etc/pki/tls/certs/ca-bundle.crt"),
            Path.of("/etc/ssl/ca-bundle.pem"));

    private TrustedServers() {}

    /** Trust in the authorities of this host. */
    public static SSLContext ofThisHost() throws IOException {
        Optional<Path> bundle = BUNDLES.stream().filter(Files::isReadable).findFirst();
        try {
            return bundle.isPresent() ? of(bundle.get()) : SSLContext.getDefault();
        } catch (GeneralSecurityException e) {
            throw new IOException("TLS is not available", e);
        }
    }

    /** Trust in the authorities of a PEM file. */
    public static SSLContext of(Path bundle) throws IOException {
        try (InputStream in = new ByteArrayInputStream(RegularFile.read(bundle, CaTrust.PemCertificate.MAX_BYTES))) {
            return of(managers(CertificateFactory.getInstance("X.509").generateCertificates(in)));
        } catch (GeneralSecurityException e) {
            throw new IOException(bundle + " has no usable certificates", e);
        }
    }

    static SSLContext of(TrustManager... managers) throws GeneralSecurityException {
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, managers, null);
        return tls;
    }

    static TrustManager[] managers(Collection<? extends Certificate> authorities)
            throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        int number = 0;
        for (Certificate each : authorities) {
            store.setCertificateEntry(Integer.toString(number), each);
            number++;
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        return trust.getTrustManagers();
    }

    /** Trust in the authority with this fingerprint, which servers send with their certificate. */
    public static SSLContext ofFingerprint(String sha256) throws IOException {
        try {
            return of(new PinnedAuthority(HexFormat.of().parseHex(sha256.replace(":", ""))));
        } catch (GeneralSecurityException e) {
            throw new IOException("TLS is not available", e);
        }
    }

    /** Trust in the authority in {@code pem}, which may come from anyone; empty unless it's a certificate with this fingerprint. */
    public static Optional<SSLContext> ofDownload(byte[] pem, String sha256) throws IOException {
        try {
            X509Certificate ca = CaTrust.PemCertificate.parse(pem);
            return HexFormat.of().formatHex(Sha256.of(ca.getEncoded())).equalsIgnoreCase(sha256.replace(":", ""))
                    ? Optional.of(of(managers(List.of(ca))))
                    : Optional.empty();
        } catch (GeneralSecurityException _) {
            return Optional.empty();
        }
    }

    /** The server's chain has no certificate with the expected fingerprint. */
    public static final class UnknownFingerprintException extends CertificateException {
        private static final long serialVersionUID = 1L;

        UnknownFingerprintException() {
            super("the CA fingerprint doesn't match");
        }
    }

    private static final class PinnedAuthority extends ServerTrust {
        private final byte[] sha256;

        PinnedAuthority(byte[] sha256) {
            this.sha256 = sha256;
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            try {
                for (X509Certificate each : chain) {
                    if (MessageDigest.isEqual(sha256, Sha256.of(each.getEncoded()))) {
                        ((X509TrustManager) managers(List.of(each))[0]).checkServerTrusted(chain, authType);
                        return;
                    }
                }
            } catch (CertificateException e) {
                throw e;
            } catch (IOException | GeneralSecurityException e) {
                throw new CertificateException(e);
            }
            throw new UnknownFingerprintException();
        }
    }
}
