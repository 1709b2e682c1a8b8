package org.corelink.server.config;

import java.nio.file.Path;
import java.util.Optional;
import org.corelink.shared.tls.SiteCertificate.PemFiles;

/** The options for a certificate that browsers trust already. */
public record SiteFiles(
        @ConsoleOption(
                name = "--certificate",
                value = "FILE",
                description = "PEM file with your own TLS certificate and its chain, for browsers (default: the node's"
                        + " certificate).",
                variable = "CORELINK_SITE_CERTIFICATE")
        Optional<Path> certificate,

        @ConsoleOption(
                name = "--private-key",
                value = "FILE",
                description = "PEM file with the private key for --certificate.",
                variable = SiteFiles.KEY)
        Optional<Path> privateKey) {
    private static final String KEY = "CORELINK_SITE_KEY";

    /** Makes the paths absolute. */
    public SiteFiles {
        certificate = certificate.map(Path::toAbsolutePath);
        privateKey = privateKey.map(Path::toAbsolutePath);
    }

    /**
     * Both files; empty for the certificate of the node.
     *
     * @throws IllegalArgumentException if the certificate has no key
     */
    public Optional<PemFiles> files() {
        return certificate.map(file ->
                new PemFiles(file, privateKey.orElseThrow(() -> new IllegalArgumentException(KEY + " is not set."))));
    }
}
