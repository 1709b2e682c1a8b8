package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes on one LAN, each with the commands that a person gives there. */
@NeedsRoot
class SealedClusterIT {
    private static final Set<String> ALL = Set.of("alpha", "beta", "gamma");

    @TempDir
    private Path folder;

    @Test
    void nodesGoFromOpenToMixedToSealedInSightOfEachOtherAndOneIsEvicted() throws Exception {
        try (AdministratorAccount _ = AdministratorAccount.create();
                LanOfNodes lan = new LanOfNodes();
                ServedNode alpha = new ServedNode("alpha", lan.add("alpha", 0), folder);
                ServedNode beta = new ServedNode("beta", lan.add("beta", 1), folder);
                ServedNode gamma = new ServedNode("gamma", lan.add("gamma", 2), folder)) {
            List<ServedNode> nodes = List.of(alpha, beta, gamma);
            for (ServedNode node : nodes) {
                node.serve();
            }
            awaitAll(nodes);
            assertThat(alpha.manage("evict?node=beta"))
                    .startsWith("FAIL - Nodes can't be evicted from an unencrypted cluster");
            try (Sight sight = new Sight(nodes)) {
                assertThat(alpha.run(0, "", "--seal")).contains("New keys", "mixed");
                sight.during(alpha, alpha::restart);
                for (ServedNode node : List.of(beta, gamma)) {
                    PastedLine.join(alpha, node);
                    sight.during(node, node::restart);
                }
                for (ServedNode node : nodes) {
                    assertThat(node.run(0, "", "--seal", "--gossip", "sealed")).contains("Traffic    encrypted");
                    sight.during(node, node::restart);
                }
                sight.wasNeverLost();
            }
            assertThat(nodes).allSatisfy(node -> assertThat(node.unverified()).isZero());
            caKeyIsOnAlphaAlone(nodes);
            evict(alpha, beta, gamma);
            evictByTheManager(alpha, beta);
        }
    }

    @Test
    void invitationEndsWithZeroByASignalAndNobodyListensAnyMore() throws Exception {
        try (LanOfNodes lan = new LanOfNodes();
                ServedNode alpha = new ServedNode("alpha", lan.add("alpha", 0), folder)) {
            Process invitation = alpha.start("", "--invite", "--invite-port", "47993");
            Matcher line = PastedLine.pasted(invitation.inputReader());
            assertThat(line.group("address")).isEqualTo(alpha.address() + ":47993");
            invitation.destroy();
            assertThat(invitation.waitFor()).isZero();
            assertThat(alpha.run(
                            4, line.group("token"), "--join", line.group("address"), "--ca-hash", line.group("hash")))
                    .contains("Can't reach an invitation");
        }
    }

    private static void awaitAll(List<ServedNode> nodes) throws InterruptedException {
        for (ServedNode node : nodes) {
            node.await("all nodes", online -> online.equals(ALL));
        }
    }

    private static void caKeyIsOnAlphaAlone(List<ServedNode> nodes) throws IOException {
        String secret = Files.readString(nodes.getFirst().folder().resolve("ca/ca.key"))
                .lines()
                .toList()
                .get(1);
        for (ServedNode node : nodes.subList(1, nodes.size())) {
            try (Stream<Path> files = Files.walk(node.folder())) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    assertThat(Files.readString(file, StandardCharsets.ISO_8859_1))
                            .doesNotContain(secret);
                }
            }
        }
    }

    private static void evict(ServedNode alpha, ServedNode beta, ServedNode gamma) throws Exception {
        assertThat(alpha.run(0, "", "--evict", "gamma")).contains("Evicted gamma", "epoch 2", "beta");
        // No console is started anew, and nobody is invited again.
        for (ServedNode staying : List.of(alpha, beta)) {
            staying.await("two nodes", online -> online.equals(Set.of("alpha", "beta")));
        }
        gamma.await("itself alone", online -> online.equals(Set.of("gamma")));
    }

    /** As an administrator does it in the console, with the password of an account of that node. */
    private static void evictByTheManager(ServedNode alpha, ServedNode beta) throws Exception {
        assertThat(beta.manage("evict?node=alpha")).startsWith("FAIL - ").contains("Run the command on alpha");
        assertThat(alpha.manage("evict?node=gamma"))
                .isEqualTo("FAIL - gamma hasn't joined this cluster. Nodes that have joined: beta\n");
        assertThat(alpha.manage("gossip")).contains("Keys: [current 2, previous -, next -]");
        assertThat(alpha.manage("evict?node=beta"))
                .isEqualTo("OK - Evicted [beta] and rotated the cluster keys to epoch [3]\n");
        for (ServedNode apart : List.of(alpha, beta)) {
            apart.await("itself alone", online -> online.equals(Set.of(apart.name())));
        }
    }
}
