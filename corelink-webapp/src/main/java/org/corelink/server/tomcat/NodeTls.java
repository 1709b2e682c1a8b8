package org.corelink.server.tomcat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.catalina.connector.Connector;
import org.corelink.server.config.ServerConfig;
import org.corelink.server.tomcat.TlsConnector.TlsFiles;
import org.corelink.shared.StartException;
import org.corelink.shared.files.ErrorText;
import org.corelink.shared.tls.CaHistory;
import org.corelink.shared.tls.CaTrust.PemCertificate;
import org.corelink.shared.tls.SiteCertificate;
import org.corelink.shared.tls.SiteCertificate.PemFiles;

/**
 * Keeps earlier copies and fingerprints of the CA certificate working. The node's default certificate has only names that every copy
 * permits. Clients that ask for a joined node's short name get a second one. Both are sent with earlier versions of the CA certificate,
 * because clients look for a saved fingerprint in the chain.
 */
public final class NodeTls {
    private static final System.Logger LOG = System.getLogger(NodeTls.class.getName());

    /** Java clients reject chains of more than 10 certificates or 32 kB. They can download the other versions. */
    private static final int MAX_CHAIN_LENGTH = 8;

    private static final int MAX_CHAIN_BYTES = 24 * 1024;
    private static final int DNS_NAME = 2;

    private final Connector connector;
    private final ServerConfig config;
    private final Set<String> shortNames = ConcurrentHashMap.newKeySet();
    private volatile List<X509Certificate> caVersions = List.of();
    private volatile Optional<X509Certificate> shortNameCertificate = Optional.empty();

    public NodeTls(Connector connector, ServerConfig config) {
        this.connector = connector;
        this.config = config;
    }

    /** A file in the node's directory, which is above that of the current certificate. */
    static Path nodeFile(ServerConfig config, String name) {
        return config.certificate().getParent().resolveSibling(name);
    }

    public Set<String> shortNames() {
        return Set.copyOf(shortNames);
    }

    Optional<X509Certificate> shortNameCertificate() {
        return shortNameCertificate;
    }

    /** All known versions of the CA certificate, starting with the present one. */
    List<X509Certificate> caVersions() {
        return caVersions;
    }

    /**
     * Serves the node's certificates with the CA's history.
     *
     * @return false if there is nothing to add, or after a logged error. The plain certificate must be served then
     */
    public boolean extend(TlsFiles files) {
        Path shortNameFile = nodeFile(config, SiteCertificate.SHORT_NAME_FILE);
        CaHistory history = new CaHistory(nodeFile(config, CaHistory.FILE));
        try {
            X509Certificate ca = PemCertificate.read(config.caCertificate());
            caVersions = Stream.concat(Stream.of(ca), history.versionsOf(ca).stream())
                    .distinct()
                    .toList();
            if (caVersions.size() == 1 && shortNames.isEmpty() && !Files.exists(shortNameFile)) {
                return false;
            }
            SiteCertificate standard = SiteCertificate.read(new PemFiles(files.certificate(), files.privateKey()));
            // First, because the default certificate may be about to lose the short name.
            serveShortNames(
                    standard,
                    Files.exists(shortNameFile)
                            ? SiteCertificate.read(new PemFiles(shortNameFile, shortNameFile))
                            : standard);
            serve(TlsConnector.defaultName(connector), standard, new X509CertSelector());
            return true;
        } catch (IOException | CertificateException | StartException | IllegalArgumentException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "This node''s short name and earlier CA fingerprints may not work. Check {0} and {1}: {2}",
                    shortNameFile,
                    history.file(),
                    ErrorText.of(e));
            return false;
        }
    }

    private void serveShortNames(SiteCertificate standard, SiteCertificate second)
            throws IOException, CertificateException {
        // The second certificate can be left over from a cluster that this node has left.
        boolean isSameCa = second.chain()
                .getLast()
                .getPublicKey()
                .equals(standard.chain().getLast().getPublicKey());
        second.names().stream()
                .filter(name -> isSameCa && !name.contains(".") && !standard.covers(name))
                .forEach(shortNames::add);
        shortNameCertificate = Optional.of(second.chain().getFirst())
                .filter(_ -> isSameCa && !standard.names().containsAll(second.names()));
        for (String name : shortNames) {
            X509CertSelector permitting = new X509CertSelector();
            permitting.addPathToName(DNS_NAME, name);
            serve(name, isSameCa && !standard.covers(name) ? second : standard, permitting);
        }
    }

    /** Serves a certificate with the unexpired CA versions that match and fit: the present one, and then the oldest. */
    private void serve(String name, SiteCertificate certificate, X509CertSelector selector)
            throws CertificateException {
        selector.setCertificateValid(Date.from(Instant.now()));
        List<X509Certificate> chain =
                new ArrayList<>(List.of(certificate.chain().getFirst(), caVersions.getFirst()));
        int bytes = caVersions.getFirst().getEncoded().length;
        for (X509Certificate version : caVersions) {
            int length = version.getEncoded().length;
            if (chain.size() < MAX_CHAIN_LENGTH
                    && bytes + length <= MAX_CHAIN_BYTES
                    && !chain.contains(version)
                    && selector.match(version)) {
                chain.add(version);
                bytes += length;
            }
        }
        TlsConnector.add(
                connector,
                name,
                new SiteCertificate(certificate.key(), chain),
                config.settings().minimumTls());
    }
}
