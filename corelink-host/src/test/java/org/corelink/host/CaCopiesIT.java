package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.corelink.host.release.Artifacts;
import org.corelink.host.release.Shell;
import org.corelink.shared.PrivateFile;
import org.corelink.shared.tls.TrustedCa;
import org.corelink.testing.NeedsPrograms;
import org.corelink.testing.NeedsRoot;
import org.corelink.testing.Prerequisites;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Copies and fingerprints of the CA certificate that users saved at any time keep working, with real TLS clients. */
@NeedsRoot
@NeedsPrograms("gcc")
@Timeout(1_200)
@Prerequisites({"e696ff59", "firefox"})
class CaCopiesIT {
    private static final int CLIENTS = 5;

    @TempDir
    private Path folder;

    private TrainingLab lab;

    @BeforeEach
    void createLab() throws Exception {
        lab = new TrainingLab(folder);
    }

    @AfterEach
    void closeLab() throws Exception {
        lab.close();
    }

    @Test
    void oneImportLasts() throws Exception {
        ServedNode ca = lab.serve("ai").getFirst();
        ServedNode late = lab.add("ws2");
        late.serve();
        Path unrelated = saveCa(late);
        List<Path> copies = new ArrayList<>(List.of(saveCa(ca)));
        try (TrainingLab.Invitation invitation = lab.invite(ca, 20)) {
            invitation.paste(lab.add("4090"), 0);
            // More versions than fit into a handshake, some from before and some from after ws2's join.
            for (int i = 0; i < 9; i++) {
                invitation.paste(i == 2 ? late : lab.add("n" + i), 0);
                copies.add(saveCa(ca));
            }
        }
        eventually(() -> assertThat(lab.get(late, "/ca.pem?sha256=" + fingerprint(copies.getLast())))
                .contains("BEGIN CERTIFICATE"));

        assertThat(open(copies.getFirst(), ca, late, "ai", late.address(), "ws2.local"))
                .allMatch(line -> line.endsWith(" ok"));
        assertThat(open(copies.getLast(), ca, late, "ai", late.address(), "ws2"))
                .allMatch(line -> line.endsWith(" ok"));
        assertThat(open(unrelated, ca, late, late.address(), "ws2"))
                .noneMatch(line -> line.endsWith(" ok"))
                .filteredOn(line -> line.startsWith("chromium"))
                .as("without the CA, Chromium lets the user proceed")
                .allMatch(line -> line.endsWith("ERR_CERT_AUTHORITY_INVALID"));
        assertThat(lab.status(late)).contains("\"url\":\"https://" + late.address());
        assertThat(late.run(0, "", "login")).contains(late.address()).doesNotContain("//ws2");

        ServedNode otherSite = lab.add("other");
        otherSite.serve("--gossip-port", "47200");
        assertSitesWork(otherSite, late, copies);
        writeSites(otherSite, late, List.of(unrelated));
        eventually(() -> assertThat(otherSite.api("sites")).contains("the CA fingerprint doesn't match"));

        ServedNode old = lab.add("old");
        old.install(Artifacts.applicationOf("e696ff59"));
        old.serve("--gossip-port", "47200");
        assertSitesWork(old, late, copies.subList(0, 6));
    }

    @Test
    void upgradedNodeRepairsItsCertificateAtACaOfAnEarlierRelease() throws Exception {
        ServedNode ca = lab.add("ws1");
        ServedNode node = lab.add("ws2");
        List.of(ca, node).forEach(each -> each.install(Artifacts.applicationOf("e696ff59")));
        ca.serve();
        Path first = saveCa(ca);
        lab.paste(ca, List.of(node));
        node.install(AssembledImage.FOLDER);
        node.serve();

        eventually(() -> assertThat(curl(first, node, node.address())).endsWith("\n0"));
        assertThat(curl(saveCa(ca), node, "ws2")).endsWith("\n0");

        ca.install(AssembledImage.FOLDER);
        ca.restart();
        eventually(() -> assertThat(lab.get(node, "/ca.pem?sha256=" + fingerprint(first)))
                .contains("BEGIN CERTIFICATE"));
        Files.delete(TrainingLab.keyFolder(node).resolve("short-name.pem"));
        eventually(() -> assertThat(TrainingLab.keyFolder(node).resolve("short-name.pem"))
                .exists());

        node.install(Artifacts.applicationOf("e696ff59"));
        node.restart();
        eventually(() -> assertThat(curl(saveCa(ca), node, "ws2"))
                .as("after a downgrade")
                .endsWith("\n0"));
    }

    /** A directory in place of a file stops the join at that file, as a kill would. */
    @Test
    void interruptedJoinCanBeRepeated() throws Exception {
        ServedNode ca = lab.add("ws1");
        List<String> files = List.of("gossip-mode", "ca-server", "short-name.pem", "current");
        try (TrainingLab.Invitation invitation = lab.invite(ca, files.size())) {
            for (String file : files) {
                ServedNode node = lab.add("n" + files.indexOf(file));
                Path keys = TrainingLab.keyFolder(node);
                Path obstacle = Files.createDirectories(keys.resolve(file).resolve("obstacle"));
                invitation.paste(node, 1);
                assertThat(keys.resolve("gossip-keys")).as(file).exists();
                Files.delete(obstacle);
                Files.delete(keys.resolve(file));

                assertThat(invitation.paste(node, 0)).contains("Joined ws1's cluster");
                assertThat(keys.resolve("gossip-mode")).hasContent("mixed");
                assertThat(keys.resolve("joining")).doesNotExist();
            }
        }
    }

    private Path saveCa(ServedNode node) throws IOException {
        return Files.write(
                Files.createTempFile(folder, "ca", ".pem"),
                Files.readAllBytes(node.folder().resolve("ca/ca.crt")));
    }

    private static String fingerprint(Path copy) throws Exception {
        return TrustedCa.of(copy).fingerprint();
    }

    private static String curl(Path copy, ServedNode node, String host) throws Exception {
        return Shell.run(
                "curl",
                "-fsS",
                "--noproxy",
                "*",
                "--cacert",
                copy.toString(),
                "--connect-to",
                "::" + node.address() + ":",
                "https://" + host + ":8443/healthz");
    }

    /** The clients run in a node's network, so they can't reach anything else. */
    private List<String> open(Path copy, ServedNode ca, ServedNode node, String... hosts) throws Exception {
        Path names = Files.writeString(
                folder.resolve("hosts"),
                "127.0.0.1 localhost\n" + ca.address() + " ai\n" + node.address() + " ws2 ws2.local\n");
        List<String> command = new ArrayList<>(LanOfNodes.on(ca.name()));
        command.addAll(List.of(
                "unshare",
                "--mount",
                "sh",
                "-c",
                "mount --bind $0 /etc/hosts && exec env -i PATH=/usr/bin \"$@\"",
                names.toString()));
        command.addAll(List.of("python3", "src/test/resources/tls_clients.py", copy.toString()));
        Stream.of(hosts).forEach(host -> command.add("https://" + host + ":8443/"));
        List<String> lines = Shell.run(command).lines().toList();
        assertThat(lines).hasSize(CLIENTS * hosts.length + 1).endsWith("0");
        return lines.subList(0, lines.size() - 1);
    }

    private static void writeSites(ServedNode viewer, ServedNode site, List<Path> copies) throws Exception {
        String token = Files.readString(site.folder().resolve("data/" + site.name() + "/api-tokens"))
                .strip();
        StringBuilder lines = new StringBuilder();
        for (Path copy : copies) {
            lines.append("copy%d https://%s:8443 ca=%s token=%s\n"
                    .formatted(copies.indexOf(copy), site.address(), fingerprint(copy), token));
        }
        PrivateFile.replace(
                viewer.folder().resolve("data/" + viewer.name() + "/sites"),
                lines.toString().getBytes(StandardCharsets.UTF_8));
    }

    private static void assertSitesWork(ServedNode viewer, ServedNode site, List<Path> copies) throws Exception {
        writeSites(viewer, site, copies);
        eventually(() -> assertThat(
                        new ObjectMapper().readTree(viewer.api("sites")).path("sites"))
                .filteredOn(each -> each.path("name").asText().startsWith("copy"))
                .hasSameSizeAs(copies)
                .allMatch(each -> each.has("nodeCount")));
    }
}
