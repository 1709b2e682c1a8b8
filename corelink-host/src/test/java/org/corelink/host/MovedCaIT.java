package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The node with the CA gets a new address, and the joined nodes still receive new keys. */
@NeedsRoot
class MovedCaIT {
    private static final Set<String> BOTH = Set.of("alpha", "beta");

    @TempDir
    private Path folder;

    @Test
    void runningNodeStaysInTheClusterWhenTheCaMovesAndTheKeysAreRotated() throws Exception {
        try (AdministratorAccount _ = AdministratorAccount.create();
                LanOfNodes lan = new LanOfNodes();
                ServedNode alpha = new ServedNode("alpha", lan.add("alpha", 0), folder);
                ServedNode beta = new ServedNode("beta", lan.add("beta", 1), folder)) {
            seal(alpha, beta);
            assertThat(caServer(beta)).startsWith(alpha.address() + ":");
            String moved = lan.replaceAddress("alpha", 0, 7);
            assertThat(alpha.run(0, "", "--rotate-keys")).contains("Completed   epoch 2", "All nodes have the new key");
            assertThat(caServer(beta)).isEqualTo(moved + ":47103");
            eventually(() -> assertThat(beta.log()).contains("Found the CA node alpha at its new address " + moved));
            awaitKeysOf(alpha, beta);
            beta.await("both nodes", online -> online.equals(BOTH));
        }
    }

    @Test
    void nodeThatWasOffFindsTheMovedCaThoughItCannotReadTheGossipOfTheOthers() throws Exception {
        try (AdministratorAccount _ = AdministratorAccount.create();
                LanOfNodes lan = new LanOfNodes();
                ServedNode alpha = new ServedNode("alpha", lan.add("alpha", 0), folder);
                ServedNode beta = new ServedNode("beta", lan.add("beta", 1), folder)) {
            seal(alpha, beta);
            beta.stop();
            String moved = lan.replaceAddress("alpha", 0, 7);
            assertThat(alpha.run(0, "", "--rotate-keys"))
                    .contains("Completed   epoch 2", "some nodes don't have the new key", "beta is offline");
            beta.serve();
            beta.await("both nodes", online -> online.equals(BOTH));
            assertThat(caServer(beta)).isEqualTo(moved + ":47103");
            awaitKeysOf(alpha, beta);
        }
    }

    private static void seal(ServedNode alpha, ServedNode beta) throws Exception {
        alpha.run(0, "", "--seal", "--gossip", "sealed");
        PastedLine.join(alpha, beta);
        alpha.serve();
        beta.serve();
        beta.await("both nodes", online -> online.equals(BOTH));
    }

    /** The last step of a rotation reaches the other nodes after the command has ended. */
    private static void awaitKeysOf(ServedNode first, ServedNode other) throws Exception {
        String keys = read(first, "gossip-keys");
        eventually(() -> assertThat(read(other, "gossip-keys")).as(other.log()).isEqualTo(keys));
    }

    private static String caServer(ServedNode node) throws IOException {
        return read(node, "ca-server").strip();
    }

    private static String read(ServedNode node, String file) throws IOException {
        return Files.readString(
                node.folder().resolve("nodes").resolve(node.name()).resolve(file));
    }
}
