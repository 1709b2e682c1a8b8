package org.corelink.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.corelink.testing.NeedsRoot;
import org.corelink.testing.Prerequisites;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The findings of testssl.sh on TLS, and of wapiti on the pages of a stranger and a viewer. */
@NeedsRoot
@Prerequisites("scanners")
class ScannersIT extends ScannedConsole {
    /**
     * testssl.sh says so of every answer that is compressed. The one secret that stands in pages is never twice the same
     * (FormTokenTest).
     */
    private static final String BREACH = "BREACH";

    @Test
    void testsslFindsNothingInTls() throws Exception {
        Path report = folder.resolve("testssl.json");
        List<String> command = new ArrayList<>(List.of("testssl", "--quiet", "--color", "0", "--ip", "127.0.0.1"));
        // All that tells of weaknesses: not which of a hundred old clients could connect.
        command.addAll(List.of("--protocols", "--std", "--pfs", "--server-defaults", "--server-preference"));
        command.addAll(List.of("--headers", "--vulnerable", "--jsonfile", report.toString(), root()));
        String said = Shell.end(command).output();
        List<String> found = new ArrayList<>();
        int checks = 0;
        for (JsonNode finding : JSON.readTree(Files.readString(report))) {
            checks++;
            boolean serious = Set.of("MEDIUM", "HIGH", "CRITICAL")
                    .contains(finding.path("severity").asString());
            String id = finding.path("id").asString();
            // The certificate is one of this test's own; AuthorityTest and NodeProfileTest check the real certificates.
            if (serious
                    && !id.startsWith("cert_")
                    && !Set.of("DNS_CAArecord", BREACH).contains(id)) {
                found.add(id + ": " + finding.path("finding").asString());
            }
        }
        assertThat(checks).as(said).isGreaterThan(80);
        assertThat(said).contains("Testing vulnerabilities");
        assertThat(found).isEmpty();
    }

    @Test
    void wapitiFindsNothingAsAStranger() throws Exception {
        assertThat(wapiti("", "POST " + root() + "j_security_check")).isEmpty();
    }

    @Test
    void wapitiFindsNothingInASessionOfAViewer() throws Exception {
        assertThat(wapiti("Cookie: " + viewer.cookie(), "GET " + root() + node()))
                .isEmpty();
        assertThat(statusOf(viewer, "live/snapshot")).as("at the end").isEqualTo(200);
    }
}
