package org.corelink.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.testing.Eventually.eventually;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.corelink.testing.NeedsPrograms;
import org.corelink.testing.NeedsRoot;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Running servers go from unencrypted to encrypted-only without a restart. */
@NeedsRoot
@NeedsPrograms("gcc")
@Timeout(1_200)
class LiveEncryptionIT {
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
    void threeNodesStayVisibleAndSignedInAndAFourthJoinsLater() throws Exception {
        List<ServedNode> nodes = lab.serve("ws1", "ws2", "ws3");
        ServedNode ws1 = nodes.get(0);
        ServedNode ws2 = nodes.get(1);
        lab.signIn(ws1);
        lab.signIn(ws2);
        assertThat(lab.showsUser(ws1, ws2)).isFalse();
        try (Sight sight = new Sight(nodes)) {
            lab.join(ws1, List.of(ws2));
            assertThat(ws1.run(1, "", "encrypt", "--all")).contains("haven't joined", "ws3");
            lab.join(ws1, List.of(nodes.get(2)));
            lab.turnOffUnencrypted(ws1, nodes);
            sight.wasNeverLost();
        }
        lab.assertUndisturbed(nodes);
        assertThat(lab.get(ws1, "/usage.xhtml"))
                .contains(AdministratorAccount.NAME)
                .doesNotContain("j_password");
        assertThat(lab.get(ws2, "/usage.xhtml"))
                .contains(AdministratorAccount.NAME)
                .doesNotContain("j_password");
        assertThat(lab.get(ws2, "/ca.pem"))
                .contains(Files.readString(TrainingLab.keyFolder(ws2).resolve("current/ca.crt"))
                        .strip());
        try (LanRecorder recorder = lab.record()) {
            eventually(() -> assertThat(recorder.packets()).hasSizeGreaterThan(6));
            assertThat(recorder.packets()).noneMatch(packet -> packet[0] == '{');
        }
        assertThat(ws1.manage("gossip")).doesNotContain("is unencrypted");

        ServedNode late = lab.add("ws4");
        late.serve();
        eventually(() -> assertThat(lab.status(ws1)).contains("Ignoring unencrypted traffic from " + late.address()));
        lab.join(ws1, List.of(late));
        assertThat(lab.status(late)).contains("\"encryption\":\"on\"");
    }

    @Test
    void twelveNodesOfWhichOneIsOfflineAndOneHasAnExplicitMode() throws Exception {
        List<ServedNode> nodes =
                lab.serve(IntStream.rangeClosed(1, 12).mapToObj(i -> "ws" + i).toArray(String[]::new));
        ServedNode ca = nodes.getFirst();
        lab.join(ca, nodes.subList(1, 12));
        lab.assertUndisturbed(nodes);

        ServedNode offline = nodes.get(10);
        ServedNode explicit = nodes.get(11);
        offline.stop();
        explicit.stop();
        explicit.serve("--gossip", "mixed");
        lab.turnOffUnencrypted(ca, nodes.subList(0, 10));
        eventually(() -> assertThat(lab.status(ca)).contains("ws12 was started with --gossip mixed"));
        assertThat(lab.status(explicit)).contains("\"encryption\":\"partial\"", "--gossip mixed");

        // Any node passes the order on.
        ca.stop();
        offline.serve();
        eventually(() -> assertThat(lab.status(offline)).contains("\"encryption\":\"on\""));
        nodes.get(1).await("all but the CA node", online -> online.size() == 11);
        eventually(() -> assertThat(TrainingLab.keyFolder(offline).resolve("gossip-mode"))
                .hasContent("sealed"));
    }

    @Test
    void secondCaIsNamedAndMergedWithItsNode() throws Exception {
        List<ServedNode> nodes = lab.serve("ws1", "ws2", "ws3");
        ServedNode ws1 = nodes.get(0);
        ServedNode ws2 = nodes.get(1);
        ws1.run(0, "", "encrypt");
        lab.join(ws2, List.of(nodes.get(2)));
        String formerKeys = Files.readString(TrainingLab.keyFolder(ws2).resolve("gossip-keys"));
        eventually(() -> assertThat(lab.status(ws1)).contains("separate encrypted cluster was found on ws2"));

        try (TrainingLab.Invitation invitation = lab.invite(ws1, 2)) {
            assertThat(invitation.paste(ws2, 1)).contains("its own encrypted cluster", "ws3", "--merge");
            String backup = ServedNode.find("certificate to (\\S+)", invitation.paste(ws2, 0, "--merge"))
                    .group(1);
            assertThat(Path.of(backup, "gossip-keys")).hasContent(formerKeys);
            assertThat(invitation.paste(nodes.get(2), 1)).contains("already in ws2's encrypted cluster");
            invitation.paste(nodes.get(2), 0, "--merge");
        }
        for (ServedNode node : nodes) {
            eventually(() -> assertThat(nodes).allMatch(other -> lab.showsUser(node, other)));
            eventually(() -> assertThat(lab.status(node)).contains("\"encryptionAdvice\":[]"));
        }
        lab.turnOffUnencrypted(ws1, nodes);
        ws2.await("all nodes", online -> online.size() == 3);
    }

    @Test
    void hostWithoutTheKeysCanNeitherSendNorReplayTheOrder() throws Exception {
        List<ServedNode> nodes = lab.serve("ws1", "ws2");
        ServedNode ws1 = nodes.get(0);
        ServedNode ws2 = nodes.get(1);
        lab.join(ws1, List.of(ws2));
        ServedNode stranger = lab.add("stranger");
        stranger.serve();
        assertThat(stranger.run(1, "", "encrypt", "--all", "--force")).contains("gossip-keys");

        // The cluster ID is in the clear header of encrypted packets.
        stranger.stop();
        stranger.run(0, "", "encrypt");
        Path forged = TrainingLab.keyFolder(stranger).resolve("gossip-keys");
        String cluster = ServedNode.find(
                        "(?m)^cluster .*",
                        Files.readString(TrainingLab.keyFolder(ws1).resolve("gossip-keys")))
                .group();
        Files.writeString(forged, Files.readString(forged).replaceAll("(?m)^cluster .*", cluster));
        stranger.run(0, "", "encrypt", "--all", "--force");
        stranger.serve("--gossip", "mixed");
        for (ServedNode node : nodes) {
            lab.awaitRejected(node, 20, "forged");
            assertThat(lab.status(node)).contains("\"encryption\":\"partial\"");
        }
        stranger.stop();

        ws2.stop();
        try (LanRecorder recorder = lab.record()) {
            // A new run starts with long headers, which a node can decrypt without having seen it before.
            ws1.stop();
            ws1.run(0, "", "encrypt", "--all", "--force");
            ws1.serve();
            // Every twelfth heartbeat has a long header again, and by then it carries the order.
            int before = recorder.packets().size();
            eventually(() ->
                    assertThat(recorder.packets().stream().skip(before + 4)).anyMatch(packet -> packet[1] == 'L'));
            ws1.stop();
            List<byte[]> order = recorder.packets();
            ws2.serve();
            recorder.send(order);
            lab.awaitRejected(ws2, 3, "unverified");
        }
        assertThat(lab.status(ws2)).contains("\"encryption\":\"partial\"");
        assertThat(ws2.folder().resolve("data/ws2/encrypted-only")).doesNotExist();
        ws1.serve();
        eventually(() -> assertThat(lab.status(ws2)).contains("\"encryption\":\"on\""));
    }
}
