package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;
import org.corelink.gossip.GroupKey;
import org.corelink.gossip.Keyring;
import org.corelink.gossip.format.KeyringText;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Joined nodes receive new keys and certificates while their consoles run. */
@NeedsRoot
class KeyRotationIT {
    private static final Set<String> ALL = Set.of("alpha", "beta", "gamma");

    @TempDir
    private Path folder;

    @Test
    void anotherKeyReachesAllNodesWithNobodyOutOfSightAndOneThatWasOffFetchesIt() throws Exception {
        try (AdministratorAccount _ = AdministratorAccount.create();
                LanOfNodes lan = new LanOfNodes();
                ServedNode alpha = new ServedNode("alpha", lan.add("alpha", 0), folder);
                ServedNode beta = new ServedNode("beta", lan.add("beta", 1), folder);
                ServedNode gamma = new ServedNode("gamma", lan.add("gamma", 2), folder)) {
            List<ServedNode> nodes = List.of(alpha, beta, gamma);
            seal(nodes);
            GroupKey before = ring(alpha).current();
            try (Sight sight = new Sight(List.of(alpha, beta))) {
                gamma.stop();
                assertThat(alpha.run(0, "", "--rotate-keys"))
                        .contains("Completed   epoch 2", "gamma is offline", "when CoreLink starts there")
                        .doesNotContain("beta");
                sight.wasNeverLost();
            }
            awaitRingOf(alpha, beta);
            assertThat(ring(alpha).keys()).hasSize(1).doesNotContain(before);
            assertThat(ring(gamma).current()).isEqualTo(before);
            gamma.serve();
            awaitAll(nodes);
            awaitRingOf(alpha, gamma);
            newCertificateIsTaken(beta);
            agentAnswersWhereNoConsoleRuns(alpha, beta);
        }
    }

    private static void newCertificateIsTaken(ServedNode beta) throws Exception {
        X509Certificate before = certificate(beta);
        assertThat(beta.run(0, "", "--regen-cert"))
                .contains("New certificate", "picks up the new certificate within seconds");
        assertThat(certificate(beta)).isNotEqualTo(before);
        assertThat(certificate(beta).getIssuerX500Principal()).isEqualTo(before.getIssuerX500Principal());
        beta.await("all nodes", online -> online.equals(ALL));
    }

    private static void agentAnswersWhereNoConsoleRuns(ServedNode alpha, ServedNode beta) throws Exception {
        alpha.stop();
        X509Certificate before = certificate(beta);
        assertThat(beta.run(4, "", "--regen-cert"))
                .contains("isn't responding", "keeps its current certificate and keys");
        assertThat(certificate(beta)).isEqualTo(before);
        Process agent = alpha.start("", "--agent");
        try (BufferedReader said = agent.inputReader()) {
            assertThat(said.lines()
                            .filter(line -> line.contains("Press Ctrl-C to stop"))
                            .findFirst())
                    .contains("Serving key and certificate renewals on port 47103. Press Ctrl-C to stop.");
            assertThat(beta.run(0, "", "--regen-cert")).contains("New certificate");
            agent.destroy();
            assertThat(agent.waitFor()).isZero();
        } finally {
            agent.destroyForcibly();
        }
        assertThat(certificate(beta)).isNotEqualTo(before);
    }

    private static void seal(List<ServedNode> nodes) throws Exception {
        ServedNode first = nodes.getFirst();
        first.run(0, "", "--seal", "--gossip", "sealed");
        for (ServedNode node : nodes) {
            if (node != first) {
                PastedLine.join(first, node);
            }
            node.serve();
        }
        awaitAll(nodes);
    }

    private static void awaitAll(List<ServedNode> nodes) throws InterruptedException {
        for (ServedNode node : nodes) {
            node.await("all nodes", online -> online.equals(ALL));
        }
    }

    /** The last step of a rotation, which nobody has to wait for. */
    private static void awaitRingOf(ServedNode first, ServedNode other) throws Exception {
        other.await("the ring of " + first.name(), _ -> text(other).equals(text(first)));
    }

    private static String text(ServedNode node) {
        try {
            return Files.readString(node(node).resolve("gossip-keys"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Keyring ring(ServedNode node) {
        return KeyringText.parse(text(node));
    }

    private static X509Certificate certificate(ServedNode node) throws Exception {
        try (var in = Files.newInputStream(node(node).resolve("current/node.crt"))) {
            return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
        }
    }

    private static Path node(ServedNode node) {
        return node.folder().resolve("nodes").resolve(node.name());
    }
}
