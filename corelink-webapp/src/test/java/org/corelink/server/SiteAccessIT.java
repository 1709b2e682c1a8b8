package org.corelink.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.corelink.auth.access.TokenFile;
import org.corelink.shared.tls.SiteCertificate.PemFiles;
import org.corelink.testing.NeedsPrograms;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A console with the certificate of a site, and with tokens for scripts. */
@NeedsPrograms("openssl")
class SiteAccessIT {
    private static final String READER = "a".repeat(32);
    private static final String OPERATOR = "b".repeat(32);
    private static final String ADMIN = "c".repeat(32);

    @TempDir
    static Path folder;

    private static TestingConsole console;
    private static PemFiles site;
    private static int port;

    @BeforeAll
    static void start() throws Exception {
        site = links(TestCertificate.ofSite(Files.createDirectory(folder.resolve("1")), "DNS:gpu.example.org"));
        console = TestingConsole.builder(folder)
                .set(Map.of(
                        "CORELINK_SITE_CERTIFICATE",
                        site.certificate().toString(),
                        "CORELINK_SITE_KEY",
                        site.privateKey().toString()))
                .start();
        port = console.port();
        Path tokens = Files.writeString(
                console.data().resolve(TokenFile.NAME),
                READER + "\n" + OPERATOR + " operator refresh\n" + ADMIN + " admin night-job # cron\n");
        Files.setPosixFilePermissions(tokens, PosixFilePermissions.fromString("rw-------"));
    }

    @AfterAll
    static void end() {
        console.close();
    }

    /** Replaces the links to the files in sequence, as certbot does. */
    private static PemFiles links(PemFiles target) throws IOException {
        Path certificate = folder.resolve("fullchain.pem");
        Path key = folder.resolve("privkey.pem");
        for (Map.Entry<Path, Path> link : Map.of(certificate, target.certificate(), key, target.privateKey())
                .entrySet()) {
            Path next = Files.createSymbolicLink(folder.resolve("next"), link.getValue());
            Files.move(next, link.getKey(), StandardCopyOption.ATOMIC_MOVE);
        }
        return new PemFiles(certificate, key);
    }

    /** The issuer of the certificate for clients that ask for this name, and its serial number. */
    private static String served(String name) throws IOException {
        return Shell.run(
                "sh",
                "-c",
                "openssl s_client -connect localhost:" + port + " " + name
                        + " </dev/null 2>/dev/null | openssl x509 -noout -issuer -serial");
    }

    @Test
    void browsersGetTheCertificateOfTheSiteAndItsRenewalsWithoutARestart() throws Exception {
        String first = served("-servername gpu.example.org");
        assertThat(first).contains("Site CA");
        assertThat(served("-noservername")).contains("CoreLink test");
        assertThat(served("-servername ws1")).contains("CoreLink test");
        links(TestCertificate.ofSite(Files.createDirectory(folder.resolve("2")), "DNS:gpu.example.org"));
        eventually(() -> assertThat(served("-servername gpu.example.org"))
                .contains("Site CA")
                .isNotEqualTo(first));
    }

    private static HttpResponse<String> command(String token, String command) throws Exception {
        try (ConsoleClient client = new ConsoleClient(URI.create("https://localhost:" + port + "/"))) {
            return client.send(HttpRequest.newBuilder(client.uri("manager/text/" + command))
                    .header("Authorization", "Bearer " + token));
        }
    }

    @Test
    void commandsNeedATokenWithTheirRole() throws Exception {
        assertThat(command(ADMIN, "loglevel?logger=org.corelink.gossip").body()).startsWith("OK - ");
        assertThat(command(OPERATOR, "resample").body()).startsWith("OK - ");
        assertThat(command(OPERATOR, "list").statusCode()).isEqualTo(403);
        assertThat(command(READER, "list").statusCode()).isEqualTo(401);
        assertThat(command("d".repeat(32), "list").statusCode()).isEqualTo(401);
        eventually(() -> assertThat(Files.readString(console.data().resolve("audit.log")))
                .contains(
                        "manager address=127.0.0.1 user=\"token:night-job\" command=\"loglevel\"",
                        "manager address=127.0.0.1 user=\"token:refresh\" command=\"resample\"",
                        "denied address=127.0.0.1 user=\"token:refresh\""));
    }
}
