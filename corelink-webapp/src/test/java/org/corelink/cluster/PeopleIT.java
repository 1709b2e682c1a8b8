package org.corelink.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.MulticastSocket;
import java.net.NetworkInterface;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.corelink.gossip.GossipConfig;
import org.corelink.node.gpu.FakeNode;
import org.corelink.server.Neighbour;
import org.corelink.server.TestAccount;
import org.corelink.server.TestNetwork;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Who uses GPUs, on consoles with a process of a real account. */
@NeedsRoot
class PeopleIT {
    private static final JsonMapper JSON = new JsonMapper();

    @TempDir
    Path folder;

    @Test
    void eachConsoleOfASealedClusterFindsTheGpusOfItsUser() throws Exception {
        try (TestAccount anna = TestAccount.create("corelink-people");
                TestNetwork network = TestNetwork.create();
                Neighbour alpha = Neighbour.sealed("alpha", network, folder, anna);
                Neighbour beta = Neighbour.sealed("beta", network, folder, anna);
                Neighbour gamma = Neighbour.sealed("gamma", network, folder, anna)) {
            List<Neighbour> all = List.of(alpha, beta, gamma);
            for (Neighbour node : all) {
                node.start();
            }
            for (Neighbour node : all) {
                node.await("all nodes", seen -> seen.nodes().size() == all.size());
            }
            Process process = anna.start("sleep", "600");
            try {
                for (Neighbour node : all) {
                    node.say("machine", gpuWith(process));
                }
                for (Neighbour node : all) {
                    awaitOwnRows(node, all.size());
                }
                eventually(() -> {
                    JsonNode people = JSON.readTree(beta.asks("api/v1/people").body());
                    assertThat(people.at("/publishingNodeCount").asInt()).isEqualTo(all.size());
                    assertThat(people.at("/people/0/user").asString()).isEqualTo(anna.name());
                    assertThat(people.at("/people/0/gpuCount").asInt()).isEqualTo(all.size());
                });
                eventually(() -> assertThat(gamma.asks("usage").body())
                        .contains("q=user%3D%22" + anna.name() + "%22")
                        .doesNotContain("nodes share their user names"));
            } finally {
                process.destroyForcibly().waitFor();
            }
        }
    }

    private static void awaitOwnRows(Neighbour node, int rows) {
        eventually(() -> {
            JsonNode found = JSON.readTree(
                    node.asks("api/v1/rows.json?q=mine&cols=user,since").body());
            assertThat(found.at("/rows")).hasSize(rows);
            assertThat(found.at("/rows/0/since").asInt()).isBetween(0, 300);
        });
    }

    @Test
    void theDatagramsOfAnOpenClusterSayNothingAboutUsers() throws Exception {
        try (TestAccount anna = TestAccount.create("corelink-people");
                TestNetwork network = TestNetwork.create();
                Neighbour open = new Neighbour("open", network.addHost("open"), folder, anna)) {
            open.host().plugIn();
            Process process = anna.start("sleep", "600");
            try {
                open.say("machine", gpuWith(process));
                open.start();
                open.await("its GPU", seen -> seen.gpus("open") == 1);
                String said = datagrams(network);
                assertThat(said).contains("H100").contains("\"util\"");
                assertThat(said)
                        .doesNotContain(
                                anna.name(), "sleep", Long.toString(process.pid()), "procs", "\"who\"", "\"use\"");
                assertThat(open.asks("usage").body()).contains(anna.name());
            } finally {
                process.destroyForcibly().waitFor();
            }
        }
    }

    /** The datagrams that nodes send to all, as one text. */
    private static String datagrams(TestNetwork network) throws IOException {
        InetSocketAddress group = new InetSocketAddress(GossipConfig.GROUP, GossipConfig.DEFAULT_PORT);
        StringBuilder all = new StringBuilder();
        try (MulticastSocket socket = new MulticastSocket(group)) {
            socket.joinGroup(group, NetworkInterface.getByInetAddress(InetAddress.getByName(network.address())));
            // Heartbeats come every few seconds, and some lack the GPUs.
            for (int heartbeats = 0; heartbeats < 3 || all.indexOf("H100") < 0; heartbeats++) {
                DatagramPacket packet = new DatagramPacket(new byte[2_000], 2_000);
                socket.receive(packet);
                all.append(new String(packet.getData(), 0, packet.getLength(), StandardCharsets.UTF_8));
            }
        }
        return all.toString();
    }

    private static String gpuWith(Process process) {
        return FakeNode.dataCentre(1)
                .set(0, "process.0", process.pid() + " C 2147483648")
                .toTables();
    }
}
