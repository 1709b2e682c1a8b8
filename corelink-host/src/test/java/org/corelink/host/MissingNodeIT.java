package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Consoles explain why a node is missing or unhealthy. */
@NeedsRoot
class MissingNodeIT {
    private static final Set<String> BOTH = Set.of("alpha", "beta");

    @TempDir
    private Path folder;

    @Test
    void openAndSealedNodeExplainEachOther() throws Exception {
        try (AdministratorAccount _ = AdministratorAccount.create();
                LanOfNodes lan = new LanOfNodes();
                ServedNode alpha = new ServedNode("alpha", lan.add("alpha", 0), folder);
                ServedNode beta = new ServedNode("beta", lan.add("beta", 1), folder)) {
            beta.run(0, "", "--seal", "--gossip", "sealed");
            alpha.serve();
            beta.serve();
            awaitText(alpha, beta.address() + " is in an encrypted cluster that this node hasn't joined");
            awaitText(beta, alpha.address() + " is unencrypted, but this cluster is encrypted");
            assertThat(alpha.run(0, "", "--check", beta.address(), "--port", "8443"))
                    .contains("CoreLink is responding", "Receiving encrypted heartbeats");
        }
    }

    @Test
    void peersFindEachOtherWithoutMulticast() throws Exception {
        try (AdministratorAccount _ = AdministratorAccount.create();
                LanOfNodes lan = new LanOfNodes();
                ServedNode alpha = new ServedNode("alpha", lan.add("alpha", 0), folder);
                ServedNode beta = new ServedNode("beta", lan.add("beta", 1), folder)) {
            drop("alpha", "--destination", "224.0.0.0/4");
            drop("beta", "--destination", "224.0.0.0/4");
            alpha.serve();
            beta.serve("--peer", alpha.address());
            alpha.await("both nodes", online -> online.equals(BOTH));
            beta.await("both nodes", online -> online.equals(BOTH));
            assertThat(alpha.run(0, "", "--check", beta.address(), "--port", "8443"))
                    .contains("No heartbeats on", "--peer");
        }
    }

    @Test
    void linkThatWorksInOneDirectionIsReported() throws Exception {
        try (AdministratorAccount _ = AdministratorAccount.create();
                LanOfNodes lan = new LanOfNodes();
                ServedNode alpha = new ServedNode("alpha", lan.add("alpha", 0), folder);
                ServedNode beta = new ServedNode("beta", lan.add("beta", 1), folder)) {
            alpha.serve();
            beta.serve();
            alpha.await("both nodes", online -> online.equals(BOTH));
            drop("alpha", "--source", beta.address(), "--destination", "224.0.0.0/4");
            awaitText(beta, "\"one-way\"");
            assertThat(beta.manage("gossip?matrix"))
                    .contains("alpha doesn't receive heartbeats from beta, but beta receives them from alpha");
        }
    }

    @Test
    void copiedIdentityIsReportedByOtherConsoles() throws Exception {
        try (AdministratorAccount _ = AdministratorAccount.create();
                LanOfNodes lan = new LanOfNodes();
                ServedNode alpha = new ServedNode("alpha", lan.add("alpha", 0), folder);
                ServedNode beta = new ServedNode("beta", lan.add("beta", 1), folder);
                ServedNode clone = new ServedNode("clone", lan.add("clone", 2), folder)) {
            alpha.serve();
            beta.serve();
            alpha.await("both nodes", online -> online.equals(BOTH));
            copyIdentity(beta, clone);
            clone.serve();
            awaitText(() -> alpha.run(0, "", "--nodes", "--port", "8443"), "conflict");
        }
    }

    private static void drop(String node, String... packets) throws Exception {
        List<String> command = new ArrayList<>(LanOfNodes.on(node));
        command.addAll(List.of("iptables", "--append", "INPUT", "--jump", "DROP"));
        command.addAll(List.of(packets));
        assertThat(new ProcessBuilder(command).inheritIO().start().waitFor()).isZero();
    }

    private static void copyIdentity(ServedNode from, ServedNode to) throws IOException {
        Path data = to.folder().resolve("data").resolve(to.name());
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(from.folder().resolve("data").resolve(from.name()), "gossip-identity*")) {
            for (Path file : files) {
                Files.copy(file, data.resolve(file.getFileName()));
            }
        }
    }

    private static void awaitText(ServedNode node, String text) throws Exception {
        awaitText(node::cluster, text);
    }

    private static void awaitText(Callable<String> source, String text) throws Exception {
        eventually(() -> assertThat(source.call()).contains(text));
    }
}
