package org.corelink.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.corelink.server.ConsoleSnapshot;
import org.corelink.server.MadeUpAccounts;
import org.corelink.server.Neighbour;
import org.corelink.server.TestAccount;
import org.corelink.server.TestKeys;
import org.corelink.server.TestNetwork;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Consoles of a sealed cluster on a LAN, with 16 GPUs each, and a console with a different key. */
@NeedsRoot
class SealedNeighboursIT {
    private static final int GPUS = 16;
    private static final JsonMapper JSON = new JsonMapper();

    @TempDir
    Path folder;

    @Test
    void onlyNodesWithTheKeySeeGpusAndProcesses() throws Exception {
        try (TestAccount account = MadeUpAccounts.add("corelink-seal");
                TestNetwork network = TestNetwork.create();
                Neighbour alpha = sealed("alpha", 1, network, account);
                Neighbour beta = sealed("beta", 1, network, account);
                Neighbour stranger = sealed("stranger", 2, network, account)) {
            alpha.start();
            beta.start();
            stranger.start();
            alpha.await("beta", seen -> seen.gpus("beta") == GPUS);
            ConsoleSnapshot ofBeta = beta.await("alpha", seen -> seen.gpus("alpha") == GPUS);
            beta.await(
                    "the inventory", seen -> seen.gpuCell("alpha", 15, "model").equals("A100-SXM4-40GB"));
            tellsEverything(node(beta, ofBeta.ids("alpha").iterator().next()));
            ConsoleSnapshot ofStranger =
                    stranger.await("nobody else", seen -> events(stranger).contains("encrypted with a different key"));
            assertThat(ofStranger.nodes()).containsExactly("stranger");
            assertThat(alpha.sees().nodes()).containsExactlyInAnyOrder("alpha", "beta");
            assertThat(alpha.asks("").body()).contains("beta").doesNotContain("note unauthenticated");
            assertThat(alpha.asks("api/v1/rows.csv?q=encrypted&cols=node").body())
                    .contains(",alpha,", ",beta,");
        }
    }

    @Test
    void mixedNodeSeesAllAndMarksUnverifiedNodes() throws Exception {
        try (TestAccount account = MadeUpAccounts.add("corelink-mixed");
                TestNetwork network = TestNetwork.create();
                Neighbour both = sealed("both", 1, network, account);
                Neighbour closed = sealed("closed", 1, network, account);
                Neighbour open = new Neighbour("open", network.addHost("open"), folder, account)) {
            open.host().plugIn();
            both.set("CORELINK_GOSSIP_MODE", "mixed");
            both.start();
            closed.start();
            open.start();
            both.await("who is sealed", seen -> seen.nodeCell("closed", "state").equals("online"));
            both.await("who is open", seen -> seen.nodeCell("open", "state").equals("online, unverified"));
            open.await("who speaks both", seen -> seen.gpus("both") == GPUS);
            closed.await("the same", seen -> seen.gpus("both") == GPUS);
            assertThat(closed.sees().nodes()).containsExactlyInAnyOrder("both", "closed");
            assertThat(open.sees().nodes()).containsExactlyInAnyOrder("both", "open");
        }
    }

    private static void tellsEverything(JsonNode alpha) {
        assertThat(alpha.at("/gpus")).hasSize(GPUS);
        assertThat(uuids(alpha)).hasSize(GPUS);
        JsonNode last = alpha.at("/gpus/15");
        assertThat(last.at("/memoryUsedBytes").asLong()).isEqualTo(38_015L << 20);
        assertThat(last.at("/powerWatts").asInt()).isEqualTo(315);
        assertThat(last.at("/processes/0/pid").asLong())
                .isEqualTo(ProcessHandle.current().pid());
        assertThat(last.at("/processes/0/user").asString()).isEqualTo(System.getProperty("user.name"));
        assertThat(alpha.at("/system/kernel").asString()).isNotEmpty();
    }

    private static Set<String> uuids(JsonNode node) {
        return node.at("/gpus")
                .valueStream()
                .map(gpu -> gpu.at("/uuid").asString())
                .collect(Collectors.toSet());
    }

    private static JsonNode node(Neighbour asked, String id) throws Exception {
        HttpResponse<String> answer = asked.asks("api/v1/nodes/" + id);
        assertThat(answer.statusCode()).isEqualTo(200);
        return JSON.readTree(answer.body());
    }

    private static String events(Neighbour asked) {
        try {
            return asked.asks("api/v1/events").body();
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(asked.name() + " does not answer", e);
        }
    }

    private Neighbour sealed(String name, int key, TestNetwork network, TestAccount account) throws IOException {
        Neighbour neighbour = Neighbour.sealed(name, network, folder, account);
        neighbour.say("machine", tables());
        neighbour.set(
                "CORELINK_GOSSIP_KEYS", TestKeys.in(folder.resolve(name), key).toString());
        return neighbour;
    }

    /** On each GPU works this very process. */
    private static String tables() {
        return IntStream.range(0, GPUS)
                .mapToObj(SealedNeighboursIT::gpu)
                .collect(Collectors.joining("", "count " + GPUS + "\n", ""));
    }

    private static String gpu(int index) {
        String uuid = "GPU-8f9a1c%02x-3b7e-4d21-9c55-0a1b2c3d4e5f".formatted(index);
        return """
            %1$d.index %1$d
            %1$d.pci.bus_id 00000000:%2$02X:00.0
            %1$d.name NVIDIA A100-SXM4-40GB
            %1$d.serial 132292100%1$04d
            %1$d.uuid %3$s
            %1$d.vbios_version 92.00.45.00.03
            %1$d.driver_version 550.54.15
            %1$d.memory.total 40960
            %1$d.memory.used %4$d
            %1$d.utilization.gpu %5$d
            %1$d.temperature.gpu %6$d
            %1$d.power.draw %7$d
            process.%1$d.gpu_uuid %3$s
            process.%1$d.pid %8$d
            process.%1$d.used_memory %9$d
            process.%1$d.process_name java
            """.formatted(
                        index,
                        1 + index,
                        uuid,
                        38_000 + index,
                        80 + index,
                        50 + index,
                        300 + index,
                        ProcessHandle.current().pid(),
                        37_000 + index);
    }
}
