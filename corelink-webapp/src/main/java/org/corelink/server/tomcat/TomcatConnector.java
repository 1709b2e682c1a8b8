package org.corelink.server.tomcat;

import java.io.IOException;
import java.net.InetAddress;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.catalina.connector.Connector;
import org.apache.coyote.http11.Http11NioProtocol;
import org.apache.tomcat.util.net.SSLContext;
import org.apache.tomcat.util.net.SSLHostConfig;
import org.apache.tomcat.util.net.SSLHostConfigCertificate;
import org.corelink.feature.admin.ConnectorControl;
import org.corelink.server.config.ServerConfig;
import org.corelink.server.tomcat.TlsConnector.TlsFiles;
import org.corelink.shared.StartException;

/** The running connector, as the manager sees it. */
public final class TomcatConnector implements ConnectorControl {
    /** Tomcat gives keys from PEM files this name, unless they are named otherwise. */
    static final String ALIAS = "tomcat";

    private final Connector connector;
    private final ServerConfig config;
    private final NodeTls nodeTls;
    private final Optional<SiteTls> site;

    /** {@code site} has the certificate of the site, if there is one. */
    public TomcatConnector(Connector connector, ServerConfig config, NodeTls nodeTls, Optional<SiteTls> site) {
        this.nodeTls = nodeTls;
        this.connector = connector;
        this.config = config;
        this.site = site;
    }

    private Http11NioProtocol protocol() {
        return (Http11NioProtocol) connector.getProtocolHandler();
    }

    /** Whether it listens on an address that no other machine can reach. */
    public boolean isLoopbackOnly() {
        InetAddress address = protocol().getAddress();
        return address != null && address.isLoopbackAddress();
    }

    /** The settings for clients that ask for no name of the site's certificate. */
    private SSLHostConfig tls() {
        return Arrays.stream(protocol().findSslHostConfigs())
                .filter(each -> each.getHostName().equals(protocol().getDefaultSSLHostConfigName()))
                .findFirst()
                .orElseThrow();
    }

    @Override
    public String name() {
        return "https-" + connector.getLocalPort();
    }

    @Override
    public List<X509Certificate> certificates() {
        SSLHostConfigCertificate certificate =
                tls().getCertificates().stream().findFirst().orElseThrow();
        SSLContext context = certificate.getSslContext();
        X509Certificate[] chain = context.getCertificateChain(
                Optional.ofNullable(certificate.getCertificateKeyAlias()).orElse(ALIAS));
        return Stream.concat(
                        Arrays.stream(chain == null ? new X509Certificate[0] : chain)
                                .filter(each -> !isEarlierCaVersion(each)),
                        Stream.concat(
                                site.stream().flatMap(each -> each.chain().stream()),
                                nodeTls.shortNameCertificate().stream()))
                .toList();
    }

    private boolean isEarlierCaVersion(X509Certificate certificate) {
        return caVersions().indexOf(certificate) > 0;
    }

    public List<X509Certificate> caVersions() {
        return nodeTls.caVersions();
    }

    @Override
    public List<String> protocols() {
        return Arrays.stream(tls().getEnabledProtocols()).sorted().toList();
    }

    @Override
    public List<String> ciphers() {
        return List.of(tls().getEnabledCiphers());
    }

    @Override
    public long connections() {
        return protocol().getConnectionCount();
    }

    @Override
    public void reloadTls() throws IOException {
        try {
            TlsFiles files = TlsFiles.of(config);
            if (!nodeTls.extend(files)) {
                TlsConnector.reload(connector, files, config.settings().minimumTls());
            }
            if (site.isPresent()) {
                site.get().reload();
            }
        } catch (IllegalArgumentException | StartException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
