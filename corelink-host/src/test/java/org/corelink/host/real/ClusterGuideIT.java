package org.corelink.host.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.host.real.RealHost.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.corelink.host.release.DocumentedCommands;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows "Set up a cluster" in the manual on three fresh hosts, as a user with sudo and a browser. */
@RealPrograms("smtp")
class ClusterGuideIT {
    private static final String PAGE = "cluster.md";
    private static final String USER = "admin";

    @Test
    void threeEncryptedNodesWithEmailAlerts(@TempDir Path directory) throws IOException {
        try (RealLan lan = new RealLan(directory);
                Browser browser = new Browser()) {
            RealHost ws1 = lan.boot("ws1");
            RealHost ws2 = lan.boot("ws2");
            RealHost ws3 = lan.boot("ws3");
            startNodes(browser, List.of(ws1, ws2, ws3));
            turnOnEncryption(browser, ws1, List.of(ws2, ws3));
            trustTheCa(browser, ws1, ws2);
            addEmail(browser, ws1);
            triggerAnAlert(ws1, ws3);
        }
    }

    /** The text of a numbered step is indented like its commands. */
    private static List<String> commands(String heading) throws IOException {
        return DocumentedCommands.under(PAGE, heading).stream()
                .filter(line -> line.matches("(sudo|echo) .*"))
                .toList();
    }

    private static void startNodes(Browser browser, List<RealHost> hosts) throws IOException {
        String install = DocumentedCommands.from("install.md", "sudo tee").replace("target/", "");
        for (RealHost host : hosts) {
            host.write("/etc/sudoers.d/test", USER + " ALL=(ALL) NOPASSWD: ALL\n");
            host.write("/home/" + USER + "/corelink.deb", Files.readAllBytes(DebianPackage.file()));
            host.runAs(USER, install);
        }
        RealHost ws1 = hosts.getFirst();
        await(() -> assertThat(ws1.runAs(USER, "sudo corelink nodes")).contains("3 nodes: 3 online"));
        assertThat(ws1.runAs(USER, "sudo corelink get-ca")).contains("SHA-256");
        String token = ws1.runAs(USER, "sudo corelink login 2>&1 | grep -o -m 1 '/login#[0-9a-f]*'");
        browser.open(ws1, token);
        browser.click("#use-link button");
        browser.awaitText("main", "ws1", "ws2", "ws3");
    }

    private static void turnOnEncryption(Browser browser, RealHost ws1, List<RealHost> others) throws IOException {
        browser.open(ws1, "/manager/nodes");
        browser.awaitText("#invite button", "Turn on encryption");
        browser.click("#invite button");
        browser.awaitText("#installation", "systemd service");
        browser.click("#installation [value=service]");
        browser.awaitText("#join-service", "| sudo corelink --join");
        String command = browser.texts("#join-service").getFirst();
        for (RealHost host : others) {
            assertThat(host.runAs(USER, command)).contains("Joined ws1's cluster as " + host.name() + ".");
        }
        browser.awaitText("#encryption-title", "Encryption is on for 3 of 3 nodes");
        browser.screenshot("guide-encryption");
        browser.awaitText("#finish button", "Finish for all nodes");
        browser.click("#finish button");
        browser.awaitText("#encryption-title", "Cluster traffic is encrypted");
    }

    private static void trustTheCa(Browser browser, RealHost ws1, RealHost ws2) throws IOException {
        browser.open(ws1, "/manager/html");
        browser.awaitText("main", "Install the certificate");
        await(() -> ws1.runAs(USER, """
            curl --silent --insecure --output ca.pem https://localhost/ca.pem
            curl --silent --show-error --fail --cacert ca.pem --resolve ws2:443:%s https://ws2/healthz
            """.formatted(ws2.address())));
    }

    private static void addEmail(Browser browser, RealHost ws1) throws IOException {
        ws1.install("smtp");
        ws1.startService("smtp", "/usr/bin/python3 -u -m aiosmtpd --nosetuid --listen 127.0.0.1:2525");
        await(() -> ws1.run(": </dev/tcp/127.0.0.1/2525"));
        browser.open(ws1, "/notifications");
        browser.type("#new-channel [name=target]", "ops@lab.example");
        browser.type("#new-channel [name=server]", "127.0.0.1:2525");
        browser.awaitText("#new-channel button[type=submit]", "Add and test");
        browser.click("#new-channel button[type=submit]");
        awaitEmail(ws1, "[CoreLink] Test notification");
    }

    private static void triggerAnAlert(RealHost ws1, RealHost ws3) throws IOException {
        List<String> commands = commands("## Trigger an alert");
        ws3.runAs(USER, String.join("\n", commands.subList(0, 2)));
        awaitEmail(ws1, "[CoreLink] ws3: Offline");
        ws3.runAs(USER, commands.get(2));
        awaitEmail(ws1, "[CoreLink] Resolved: ws3: Back online");
    }

    private static void awaitEmail(RealHost server, String subject) throws IOException {
        assertThat(BootedHost.SOURCES.resolve("src/site/markdown").resolve(PAGE))
                .content()
                .contains(subject);
        await(Duration.ofMinutes(4), () -> assertThat(server.journal("smtp")).contains("Subject: " + subject));
    }
}
