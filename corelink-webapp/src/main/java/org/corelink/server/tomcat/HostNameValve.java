package org.corelink.server.tomcat;

import jakarta.servlet.ServletException;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.corelink.shared.tls.CaTrust.PemCertificate;
import org.corelink.shared.tls.SiteCertificate;

/**
 * Rejects requests for a foreign host name, which protects against DNS rebinding. Allowed are the names in the
 * certificates, the node's own name, and those that an administrator has set for reverse proxies.
 */
public final class HostNameValve extends ValveBase {
    private static final System.Logger LOG = System.getLogger(HostNameValve.class.getName());
    private static final int MISDIRECTED = 421;

    /** Another site's script can read this, so it has none of the node's names. */
    private static final String EXPLANATION = """
        CoreLink isn't set up for the host name in this URL.
        Use the node's own name or its IP address instead.
        To allow this name (a DNS alias, a VPN name or a reverse proxy), start CoreLink with --public-name NAME.
        """;

    private final Path certificate;
    private final Supplier<Set<String>> others;
    private final RejectedRequests rejected = new RejectedRequests();
    private volatile ServedNames names;

    /**
     * Knows the other names at first.
     *
     * @param certificate PEM file; read for the first name that is not known, and again for each further one, as it may have
     *     been renewed
     * @param others further names in lower case: the node's own, and those of reverse proxies and of the site's certificate
     */
    public HostNameValve(Path certificate, Supplier<Set<String>> others) {
        super(true);
        this.certificate = certificate;
        this.others = others;
        names = new ServedNames(others.get());
    }

    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
        String host = request.getServerName();
        if (host == null || !isServed(host)) {
            rejected.log(
                    "CoreLink isn't set up for the host name \"" + host + "\"",
                    "If a reverse proxy or DNS alias uses this name, start CoreLink with --public-name");
            response.setStatus(MISDIRECTED);
            response.setContentType("text/plain;charset=UTF-8");
            response.getOutputStream().write(EXPLANATION.getBytes(StandardCharsets.UTF_8));
            return;
        }
        getNext().invoke(request, response);
    }

    private boolean isServed(String host) {
        if (names.include(host)) {
            return true;
        }
        try {
            names = read();
        } catch (IOException | CertificateException e) {
            LOG.log(System.Logger.Level.WARNING, "Can''t read the host names in the certificate: {0}", e.getMessage());
        }
        return names.include(host);
    }

    private ServedNames read() throws IOException, CertificateException {
        Set<String> read = new HashSet<>(others.get());
        read.addAll(SiteCertificate.namesOf(PemCertificate.read(certificate)));
        return new ServedNames(read);
    }

    /**
     * Under which names a server may be asked for.
     *
     * @param names DNS names in lower case; one that begins with {@code "*."} stands for all with one more label
     */
    record ServedNames(Set<String> names) {
        ServedNames {
            names = Set.copyOf(names);
        }

        /**
         * Whether a request for {@code host} may be meant for this server. An address always may: a page of another site cannot
         * make a browser take an address for its own name.
         *
         * @param host of the URL or the header, without the port
         */
        boolean include(String host) {
            String name = host.toLowerCase(Locale.ROOT);
            if (name.endsWith(".")) {
                name = name.substring(0, name.length() - 1);
            }
            return SiteCertificate.covers(names, name) || isAddress(host);
        }

        private static boolean isAddress(String host) {
            boolean bracketed = host.startsWith("[") && host.endsWith("]");
            try {
                InetAddress.ofLiteral(bracketed ? host.substring(1, host.length() - 1) : host);
                return true;
            } catch (IllegalArgumentException e) {
                return false;
            }
        }
    }
}
