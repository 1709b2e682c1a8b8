package org.corelink.shared.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.corelink.shared.Impure;
import org.corelink.shared.RegularFile;

/** TLS contexts for clients: with a single trusted CA, or without verification. */
@Impure
public final class CaTrust {
    private CaTrust() {}

    /**
     * A context that trusts the first certificate in a PEM file.
     *
     * @throws IOException if the file cannot be read
     * @throws GeneralSecurityException if it is no certificate, or this Java runtime has no TLS
     */
    public static SSLContext in(Path pem) throws IOException, GeneralSecurityException {
        return TrustedServers.of(TrustedServers.managers(List.of(PemCertificate.read(pem))));
    }

    /**
     * A context that accepts every certificate: only for connections whose peer is verified by different means.
     *
     * @throws GeneralSecurityException if this Java runtime has no TLS
     */
    public static SSLContext any() throws GeneralSecurityException {
        return TrustedServers.of(new Anybody());
    }

    /** Of this type, so that Java does not compare the host name either. */
    private static final class Anybody extends X509ExtendedTrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }

    /** Certificates in PEM files. */
    public static final class PemCertificate {
        /** More than a bundle of all public CAs. */
        static final int MAX_BYTES = 4 << 20;

        private PemCertificate() {}

        /** The first certificate in a file. */
        public static X509Certificate read(Path pem) throws IOException, CertificateException {
            return parse(RegularFile.read(pem, MAX_BYTES));
        }

        /** The first certificate in the content of a file. */
        public static X509Certificate parse(byte[] pem) throws CertificateException {
            return (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(pem));
        }
    }
}
