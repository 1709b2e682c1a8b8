package org.corelink.server.tomcat;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.catalina.connector.Connector;
import org.corelink.server.config.MinimumTls;
import org.corelink.server.config.ServerConfig;
import org.corelink.shared.StartException;
import org.corelink.shared.tls.SiteCertificate;
import org.corelink.shared.tls.SiteCertificate.PemFiles;

/**
 * Sends the certificate of the site to browsers that ask for one of its names. All other connections, such as those of the
 * terminal commands, get the certificate of this node. Takes renewed files.
 */
public final class SiteTls {
    private final Connector connector;
    private final PemFiles files;
    private final MinimumTls leastTls;
    private volatile SiteCertificate used;

    private SiteTls(Connector connector, PemFiles files, MinimumTls leastTls) throws StartException {
        this.connector = connector;
        this.files = files;
        this.leastTls = leastTls;
        used = SiteCertificate.read(files);
        TlsConnector.add(connector, used, leastTls);
    }

    /**
     * Adds the certificate of the site to the connector; empty without one.
     *
     * @throws StartException if its files cannot be used
     */
    public static Optional<SiteTls> of(Connector connector, ServerConfig config) throws StartException {
        Optional<PemFiles> files = config.settings().access().certificate();
        return files.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new SiteTls(connector, files.get(), config.settings().minimumTls()));
    }

    public Set<String> names() {
        return used.names();
    }

    List<X509Certificate> chain() {
        return used.chain();
    }

    /** Uses the present files for new connections; the former certificate stays in use if they are invalid. */
    void reload() throws StartException {
        SiteCertificate newer = SiteCertificate.read(files);
        TlsConnector.add(connector, newer, leastTls);
        used = newer;
    }
}
