package org.corelink.server.config;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.corelink.shared.text.AddressRange;
import org.corelink.shared.tls.SiteCertificate.PemFiles;

/** The options for the way of browsers to the console. */
public record BrowserAccess(
        @ConsoleOption(
                name = "--path",
                value = "PATH",
                standard = "/",
                description = "URL path to serve CoreLink under, such as /corelink (default: ${DEFAULT-VALUE}).")
        ConsolePath path,

        @ConsoleOption(
                name = "--trusted-proxy",
                value = "ADDRESS",
                description = "IP address or range of a reverse proxy whose X-Forwarded headers are trusted; may be"
                        + " repeated.",
                variable = "CORELINK_TRUSTED_PROXIES")
        List<AddressRange> proxies,

        @ConsoleOption(
                name = "--public-name",
                value = "NAME",
                description = "Host name that a reverse proxy serves CoreLink under, such as gpu.example.org; may be"
                        + " repeated.",
                variable = "CORELINK_PUBLIC_NAMES")
        List<String> publicNames,

        @ConsoleOption(
                name = "--hsts",
                value = "DAYS",
                description =
                        "Days for which browsers use only HTTPS for this host name (HSTS; default: off). This affects"
                                + " all ports, so other services on the node need HTTPS too.")
        Optional<Duration> hsts,

        SiteFiles site) {
    private static final int HTTPS = 443;

    /** Checks that a certificate has its key. */
    public BrowserAccess {
        proxies = List.copyOf(proxies);
        publicNames =
                publicNames.stream().map(name -> name.toLowerCase(Locale.ROOT)).toList();
        site.files();
    }

    /** The certificate that browsers get; empty for that of the node. */
    public Optional<PemFiles> certificate() {
        return site.files();
    }

    /** An address of the console, ending with a slash. */
    public String address(String host, int port) {
        return "https://" + host + (port == HTTPS ? "" : ":" + port) + path.text() + "/";
    }
}
