package org.corelink.server.tomcat;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import org.apache.catalina.connector.Connector;
import org.apache.coyote.http11.Http11NioProtocol;
import org.apache.coyote.http2.Http2Protocol;
import org.apache.tomcat.util.net.SSLHostConfig;
import org.apache.tomcat.util.net.SSLHostConfigCertificate;
import org.corelink.server.config.MinimumTls;
import org.corelink.server.config.ServerConfig;
import org.corelink.shared.tls.SiteCertificate;

/** The one way in: HTTPS with TLS 1.3, 1.2 too where that is wanted, HTTP/1.1 for WebSockets and HTTP/2 for everything else. */
public final class TlsConnector {
    private static final String COMPRESSIBLE = "text/html,text/css,text/plain,text/xml,text/javascript,"
            + "application/javascript,application/json,application/problem+json,application/openmetrics-text,"
            + "image/svg+xml";
    private static final int MIN_COMPRESSED_BYTES = 256;
    private static final int MAX_POST_BYTES = 256 * 1024;
    private static final int MAX_PARAMETERS = 1_000;

    /** Browsers also send the cookies of all other programs on the host. */
    private static final int MAX_HEADER_BYTES = 32 * 1024;

    /** Of silence, in the middle of a request or of an answer: whoever is slower has gone. */
    private static final int STALLED_MILLIS = 10_000;

    /** Between two requests: a browser's spare connections need not be made anew for every click. */
    private static final int IDLE_MILLIS = 60_000;

    /**
     * What a reset stream adds to the overhead for which Tomcat closes an HTTP/2 connection. A request takes off 20, and so does its response.
     * With a cost between 20 and 40, a flood of cancelled requests still ends the connection, but curl 7.88 can reset each complete response.
     */
    private static final int RESET_OVERHEAD = 35;

    private TlsConnector() {}

    /** A connector that is not bound yet; it fails loudly when it cannot be. */
    public static Connector of(ServerConfig config, TlsFiles files) {
        Http11NioProtocol http11 = new RestingProtocol(
                config.settings().access().certificate().isPresent() ? new AddressTls() : new HttpsEndpoint());
        http11.setSSLEnabled(true);
        Http2Protocol http2 = new CancellableHttp2();
        http2.setReadTimeout(STALLED_MILLIS);
        http2.setWriteTimeout(STALLED_MILLIS);
        http2.setOverheadResetFactor(RESET_OVERHEAD);
        // Atmosphere's threads may still write to a response that has ended, so it must never serve another request.
        http2.setDiscardRequestsAndResponses(true);
        http11.setProcessorCache(0);
        http11.addUpgradeProtocol(http2);
        http11.setConnectionTimeout(STALLED_MILLIS);
        http11.setKeepAliveTimeout(IDLE_MILLIS);
        http11.setMaxHttpRequestHeaderSize(MAX_HEADER_BYTES);
        http11.setCompression("on");
        http11.setCompressibleMimeType(COMPRESSIBLE);
        // Half of the dashboard's scripts are below Tomcat's default of 2,048 bytes.
        http11.setCompressionMinSize(MIN_COMPRESSED_BYTES);
        http11.addSslHostConfig(tls(files, config.settings().minimumTls()));
        Connector connector = new Connector(http11);
        connector.setPort(config.port());
        connector.setScheme("https");
        connector.setSecure(true);
        connector.setThrowOnFailure(true);
        connector.setXpoweredBy(false);
        connector.setMaxPostSize(MAX_POST_BYTES);
        connector.setProperty("useVirtualThreads", "true");
        // HostNameValve checks the name. A reverse proxy often asks for another one in the handshake, or for none.
        connector.setProperty("strictSni", "false");
        connector.setMaxParameterCount(MAX_PARAMETERS);
        return connector;
    }

    /**
     * Uses other files for new connections; those that are open stay as they are.
     *
     * @throws IllegalArgumentException if the files cannot be used; the old ones stay in use then
     */
    static void reload(Connector connector, TlsFiles files, MinimumTls least) {
        ((Http11NioProtocol) connector.getProtocolHandler()).addSslHostConfig(tls(files, least), true);
    }

    /** Uses another certificate for clients that ask for one of its names. */
    static void add(Connector connector, SiteCertificate site, MinimumTls least) {
        site.servedNames().forEach(name -> add(connector, name, site, least));
    }

    /** The name for clients that ask for no name with its own certificate. */
    static String defaultName(Connector connector) {
        return ((Http11NioProtocol) connector.getProtocolHandler()).getDefaultSSLHostConfigName();
    }

    static void add(Connector connector, String name, SiteCertificate site, MinimumTls least) {
        SSLHostConfig tls = tls(least);
        tls.setHostName(name);
        SSLHostConfigCertificate certificate =
                new SSLHostConfigCertificate(tls, SSLHostConfigCertificate.Type.UNDEFINED);
        certificate.setCertificateKeystore(store(site, certificate.getCertificateKeystorePassword()));
        tls.addCertificate(certificate);
        ((Http11NioProtocol) connector.getProtocolHandler()).addSslHostConfig(tls, true);
    }

    /** In memory only, so that no other file has the key. */
    private static KeyStore store(SiteCertificate site, String password) {
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setKeyEntry(
                    TomcatConnector.ALIAS,
                    site.key(),
                    password.toCharArray(),
                    site.chain().toArray(X509Certificate[]::new));
            return store;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalArgumentException("can't use the certificate: " + e.getMessage(), e);
        }
    }

    private static SSLHostConfig tls(TlsFiles files, MinimumTls least) {
        SSLHostConfig tls = tls(least);
        SSLHostConfigCertificate certificate = new SSLHostConfigCertificate(tls, SSLHostConfigCertificate.Type.EC);
        certificate.setCertificateFile(files.certificate().toString());
        certificate.setCertificateKeyFile(files.privateKey().toString());
        tls.addCertificate(certificate);
        return tls;
    }

    private static SSLHostConfig tls(MinimumTls least) {
        SSLHostConfig tls = new SSLHostConfig();
        tls.setProtocols(least.protocols());
        tls.setCiphers(MinimumTls.SUITES);
        tls.setCipherSuites(MinimumTls.SUITES_OF_TLS_1_3);
        tls.setHonorCipherOrder(true);
        return tls;
    }

    /**
     * A certificate and its key, of one pair.
     *
     * @param certificate PEM file without links in its path
     * @param privateKey PEM file, likewise
     */
    public record TlsFiles(Path certificate, Path privateKey) {
        /** Renewals follow each other by hours. */
        private static final int TRIES = 3;

        /**
         * Resolves the links in the paths of {@code config}. If both files are in a folder behind a link, both come
         * from the same folder, even while the link changes.
         *
         * @throws IOException if a file is missing
         */
        public static TlsFiles of(ServerConfig config) throws IOException {
            boolean together =
                    config.certificate().getParent().equals(config.privateKey().getParent());
            for (int i = 0; i < TRIES; i++) {
                TlsFiles files = new TlsFiles(
                        config.certificate().toRealPath(), config.privateKey().toRealPath());
                if (!together
                        || files.certificate()
                                .getParent()
                                .equals(files.privateKey().getParent())) {
                    return files;
                }
            }
            throw new IOException("the certificate and key don't match");
        }
    }
}
