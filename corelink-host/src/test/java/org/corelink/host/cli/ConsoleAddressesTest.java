package org.corelink.host.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.corelink.host.certificates.CaCertificate;
import org.corelink.host.certificates.CertificateAuthority;
import org.corelink.host.certificates.CertificateNames;
import org.corelink.host.certificates.HostNames;
import org.corelink.host.certificates.HostNames.Attachment;
import org.corelink.host.certificates.KeyedCertificate;
import org.corelink.host.certificates.NameConstraints;
import org.corelink.host.certificates.NodeCertificate;
import org.corelink.server.config.BrowserAccess;
import org.corelink.server.config.ConsoleSettings;
import org.corelink.server.config.Variables;
import org.corelink.shared.tls.SiteCertificate;
import org.junit.jupiter.api.Test;

class ConsoleAddressesTest {
    private static final HostNames WS2 = new HostNames(
            "ws2",
            "ws2.lab.internal",
            null,
            List.of(
                    new Attachment(InetAddress.ofLiteral("fd00::4"), 64),
                    new Attachment(InetAddress.ofLiteral("10.1.2.4"), 24)));

    private final KeyedCertificate ca =
            new CertificateAuthority(new SecureRandom()).create("ws1", NameConstraints.around(WS2), Instant.EPOCH);

    private RecordingTerminal print(Optional<SiteCertificate> site) {
        CaCertificate known = new CaCertificate(Path.of("ca.crt"), ca.certificate());
        NodeCertificate certificate = new NodeCertificate(
                Path.of("node.crt"),
                Path.of("node.key"),
                Path.of("current"),
                known,
                false,
                null,
                List.of("ws2"),
                List.of(),
                null);
        RecordingTerminal terminal = new RecordingTerminal();
        BrowserAccess access =
                ConsoleSettings.fromEnvironment(new Variables(Map.of())).access();
        new ConsoleAddresses(terminal, access, site).print(WS2, 8_443, certificate, Instant.EPOCH);
        return terminal;
    }

    /** The CA of another host cannot certify a plain name. */
    @Test
    void firstAddressIsOneThatTheCertificateCovers() {
        RecordingTerminal terminal = print(Optional.empty());
        assertThat(terminal.results)
                .filteredOn(line -> line.contains("https://"))
                .containsExactly(
                        "  https://ws2.lab.internal:8443/", "  https://10.1.2.4:8443/",
                        "  https://[fd00:0:0:0:0:0:0:4]:8443/", "  https://localhost:8443/");
        assertThat(terminal.allProblems()).contains("doesn't cover ws2");
    }

    @Test
    void certificateOfASiteCanBeForAnAddressOnly() {
        KeyedCertificate issued = new CertificateAuthority(new SecureRandom())
                .issue(
                        ca,
                        new CertificateNames("site", List.of(), List.of(InetAddress.ofLiteral("10.1.2.4"))),
                        Instant.EPOCH);
        SiteCertificate site = new SiteCertificate(issued.key(), issued.chain());
        assertThat(print(Optional.of(site)).allProblems()).contains("It's only used for: 10.1.2.4");
    }
}
