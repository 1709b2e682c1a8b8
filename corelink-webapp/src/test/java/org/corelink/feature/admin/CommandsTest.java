package org.corelink.feature.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.corelink.cluster.Views.missing;
import static org.corelink.cluster.Views.node;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.corelink.auth.access.Role;
import org.corelink.cluster.HeartbeatMatrix;
import org.corelink.feature.admin.ClusterControl.MemberEntry;
import org.corelink.feature.admin.Eviction.WithoutKeys;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.Mode;
import org.corelink.gossip.NodeId;
import org.corelink.ui.manager.AdminCommand;
import org.corelink.ui.manager.AdminCommand.Caller;
import org.corelink.ui.manager.Commands;
import org.corelink.ui.manager.ContainerRole;
import org.junit.jupiter.api.Test;

class CommandsTest {
    private static final Caller CALLER = new Caller("anna", ZoneOffset.UTC, "https://gpu-1.lan");

    private final FixedServer server = new FixedServer();
    private final Commands commands = ConsoleCommands.of(server.console(), List.of());

    private String text(String name, String... parameters) {
        Map<String, List<String>> given = new LinkedHashMap<>();
        Arrays.stream(parameters)
                .map(parameter -> parameter.split("=", 2))
                .forEach(parts -> given.put(parts[0], List.of(parts[1])));
        return commands.run(commands.find(name).orElseThrow(), given, CALLER).text();
    }

    @Test
    void nodesAreListedALineEachWithADashForWhatIsUnknown() {
        assertThat(text("list")).isEqualTo("""
            OK - Listed 2 nodes
            here\tonline\t-\t7\t-\t00000000000000aa
            old box\tdown\t10.1.2.3\t-\t61\told box
            """);
        server.members.removeLast();
        assertThat(text("list")).startsWith("OK - Listed 1 node\n");
    }

    @Test
    void onlyOneNodeThatIsGoneCanBeRemoved() {
        assertThat(text("remove", "node=here")).startsWith("FAIL - [here] is online, so it can't be removed.");
        assertThat(text("remove", "node=nobody")).startsWith("FAIL - No node has the name or ID [nobody].");
        assertThat(text("remove", "node=old box")).isEqualTo("OK - Removed [old box] from this node's list\n");
        assertThat(text("list")).doesNotContain("old box");
        server.members.add(dead("1", 61));
        server.members.add(dead("2", 59));
        assertThat(text("remove", "node=twin"))
                .startsWith("FAIL - Several nodes are named [twin].")
                .contains("1, 2");
        assertThat(text("remove", "node=2")).startsWith("FAIL - [2] was seen within the last minute");
        assertThat(text("remove", "node=1")).startsWith("OK - ");
    }

    @Test
    void reinstalledNodeOnlyLosesItsFormerEntry() {
        MemberEntry successor = new MemberEntry(
                "twin",
                new NodeId("2"),
                MemberState.ONLINE,
                Optional.empty(),
                OptionalLong.empty(),
                Optional.of(Duration.ZERO));
        server.members.add(successor);
        server.members.add(dead("1", 61));

        assertThat(text("remove", "node=twin")).startsWith("OK - ");
        assertThat(server.members).contains(successor).doesNotContain(dead("1", 61));
        assertThat(text("remove", "node=twin")).startsWith("FAIL - [twin] is online");
    }

    private static MemberEntry dead(String id, int seconds) {
        return new MemberEntry(
                "twin",
                new NodeId(id),
                MemberState.DOWN,
                Optional.of("10.1.2.4"),
                OptionalLong.empty(),
                Optional.of(Duration.ofSeconds(seconds)));
    }

    @Test
    void labelIsSetRemovedOrExplained() {
        assertThat(text("label", "name=rack", "value=r3")).startsWith("OK - Set label [rack] to [r3]");
        assertThat(text("label", "name=rack")).startsWith("OK - Removed label [rack]");
        assertThat(server.done).containsExactly("rack=r3", "rack=none");
        assertThat(text("label", "name=Rack", "value=r3"))
                .startsWith("FAIL - The label wasn't changed: \"Rack\" isn't a valid label name");
        assertThat(text("label", "name=rack", "value=full"))
                .startsWith("FAIL - Can't update the labels file: No space left on device");
    }

    @Test
    void gossipTellsAllCountersAndWhatIsUnknown() {
        assertThat(text("gossip"))
                .startsWith("OK - Cluster traffic on this node\nMode: [open]\n")
                .contains("Interfaces: [eth0 (10.1.2.1)]\n", "Dropped by the kernel: [-]\n", "Rejected ", "Accepted ");
    }

    @Test
    void gossipExplainsMissingNodes() {
        assertThat(text("gossip")).contains("Missing node: 10.1.2.9 is an open node.\n");
    }

    @Test
    void matrixShowsWhoReceivesWhoseHeartbeats() {
        server.heartbeats = HeartbeatMatrix.of(
                List.of(missing(node("a")), missing(node("b"), "a"), missing(node("c")), node("old")));
        assertThat(text("gossip", "matrix=no")).isEqualTo(text("gossip"));
        assertThat(text("gossip", "matrix=")).isEqualTo("""
            OK - Heartbeats of 4 nodes
            Rows are receivers and columns are senders, in the same order:
            . received, X missing, - the node itself, ? not reported
            -...\ta
            X-..\tb
            ..-.\tc
            ???-\told
            b doesn't receive heartbeats from a, but a receives them from b. Check the cable, switch port and firewall.
            """);
    }

    @Test
    void gossipTellsWhichKeysThereAreAndNoneOfThem() {
        assertThat(text("gossip")).contains("Keys: [none: cluster traffic is unencrypted]\n");
        server.mode = Mode.SEALED;
        assertThat(text("gossip")).contains("Keys: [current 7, previous -, next -]\n");
    }

    @Test
    void nobodyIsPutOutOfAnOpenCluster() {
        assertThat(text("evict", "node=beta"))
                .startsWith("FAIL - Nodes can't be evicted from an unencrypted cluster")
                .contains("corelink encrypt");
        assertThat(server.done).isEmpty();
    }

    @Test
    void evictionNamesTheNodesWithAndWithoutNewKeys() {
        server.mode = Mode.SEALED;
        assertThat(text("evict", "node=beta")).isEqualTo("""
            OK - Evicted [beta] and rotated the cluster keys to epoch [8]
            These nodes have the new keys: gamma
            """);
        assertThat(server.done).containsExactly("evict beta");
        server.missing = List.of(new WithoutKeys("delta", "delta is off."));
        assertThat(text("evict", "node=beta")).isEqualTo("""
            OK - Evicted [beta] and rotated the cluster keys to epoch [8]; not yet fetched by [delta]
            These nodes have the new keys: gamma
            delta is off.
            """);
        server.mode = Mode.MIXED;
        assertThat(text("evict", "node=beta")).contains("as unverified", "corelink encrypt --gossip encrypted");
    }

    @Test
    void evictionThatIsRefusedSaysWhy() {
        server.mode = Mode.SEALED;
        assertThat(text("evict", "node=no-such-machine"))
                .isEqualTo("FAIL - No node no-such-machine was let in from here.\n");
        assertThat(text("evict")).startsWith("FAIL - Parameter [node]");
    }

    @Test
    void sessionsAreListedByUserWithoutWhatOpensThem() {
        assertThat(text("sessions")).isEqualTo("""
            OK - Listed 3 sessions
            cccccccccccccccc\tanna\tviewer\tfe80::1%eth0\t20\t20
            aaaaaaaaaaaaaaaa\tanna\tadmin\t-\t60\t60
            bbbbbbbbbbbbbbbb\tbert\tviewer\t10.1.2.9\t30\t30
            """);
    }

    @Test
    void sessionsEndByUserOrById() {
        assertThat(text("expire", "id=bbbbbbbbbbbbbbbb")).isEqualTo("OK - Signed out 1 session\n");
        assertThat(text("expire", "user=anna")).isEqualTo("OK - Signed out 2 sessions\n");
        assertThat(server.sessions).isEmpty();
        assertThat(text("expire", "user=anna")).startsWith("FAIL - No matching session");
    }

    @Test
    void sessionsEndThatNobodyHasUsedForThatLong() {
        assertThat(text("expire", "idle=61")).startsWith("FAIL - No matching session");
        assertThat(text("expire", "idle=30")).isEqualTo("OK - Signed out 2 sessions\n");
        assertThat(text("sessions")).contains("fe80::1%eth0").doesNotContain("bert");
        assertThat(text("expire", "idle=0")).isEqualTo("OK - Signed out 1 session\n");
    }

    @Test
    void expireWantsOneOfItsParametersAndEndsNothingOtherwise() {
        String one = "FAIL - Specify [user], [id] or [idle]";
        assertThat(text("expire")).startsWith(one);
        assertThat(text("expire", "user=", "id=")).startsWith(one);
        assertThat(text("expire", "user=anna", "id=aaaaaaaaaaaaaaaa")).startsWith(one);
        assertThat(text("expire", "user=anna", "idle=0")).startsWith(one);
        for (String wrong : List.of("-1", "481", "1h", "1.5", "9999999999")) {
            assertThat(text("expire", "idle=" + wrong)).isEqualTo("FAIL - [idle] must be between 0 and 480 minutes\n");
        }
        assertThat(text("expire", "id=aaaa")).startsWith("FAIL - No matching session");
        assertThat(server.sessions).hasSize(3);
    }

    @Test
    void levelOfALoggerIsToldChangedAndReset() {
        assertThat(text("loglevel", "logger=org.corelink.gossip"))
                .isEqualTo("OK - Logger [org.corelink.gossip] is set to level [INFO]\n");
        assertThat(server.done).isEmpty();
        text("loglevel", "logger=org.corelink.gossip", "level=debug");
        text("loglevel", "logger=org.corelink.gossip", "level=RESET");
        assertThat(server.done)
                .containsExactly("org.corelink.gossip to DEBUG", "org.corelink.gossip to that of its parent");
    }

    @Test
    void levelOrLoggerThatCannotBeIsRefusedWithWords() {
        assertThat(text("loglevel", "logger=org.corelink", "level=loud"))
                .startsWith("FAIL - [LOUD] is not a log level. Valid levels: ALL, TRACE,");
        assertThat(text("loglevel", "logger=a..b", "level=INFO"))
                .startsWith("FAIL - [a..b] is not a valid logger name");
        assertThat(server.done).isEmpty();
        server.levelsAreFull = true;
        assertThat(text("loglevel", "logger=a", "level=INFO")).startsWith("FAIL - Too many loggers");
    }

    @Test
    void certificateIsReloadedOrTheOldOneStaysAndTheReasonIsTold() {
        assertThat(text("sslReload")).isEqualTo("OK - Reloaded the certificate and key\n");
        server.unusableFiles = Optional.of("no key");
        assertThat(text("sslReload"))
                .startsWith("FAIL - The new certificate files are invalid, so the old certificate is still in use")
                .contains("no key");
        assertThat(server.done).containsExactly("reload");
    }

    @Test
    void answersOfManyLinesBeginWithTheLineThatTellsWhetherItWorked() {
        assertThat(text("vminfo")).isEqualTo("OK - VM info\na node\n");
        assertThat(text("threaddump")).isEqualTo("OK - JVM thread dump\na thread\n");
        assertThat(text("serverinfo")).isEqualTo("OK - Server info\ncoreLinkVersion: [0.02.0 <beta>]\n");
        assertThat(text("sslConnectorCiphers")).contains("Protocol: [TLSv1.3]\n  TLS_AES_256_GCM_SHA384\n");
        assertThat(text("sslConnectorCerts")).startsWith("OK - Connector / Certificate Chain information\nhttps-443\n");
    }

    @Test
    void parameterThatIsUnknownDoubleMissingOrTooLongIsRefused() {
        assertThat(text("list", "x=1")).startsWith("FAIL - Unknown parameter [x] for [list]");
        assertThat(text("loglevel")).startsWith("FAIL - Parameter [logger]").contains("loglevel?logger=[&level=]");
        assertThat(text("expire", "user=" + "x".repeat(201))).contains("at most 200 characters");
        AdminCommand expire = commands.find("expire").orElseThrow();
        assertThat(commands.run(expire, Map.of("user", List.of("anna", "bert")), CALLER)
                        .text())
                .startsWith("FAIL - Parameter [user] can only be given once");
    }

    @Test
    void nothingThatACallerChoosesLooksLikeALineOfTheAnswer() {
        assertThat(text("list", "x\nOK - done=1").lines()).hasSize(1);
        assertThat(text("loglevel", "logger=a\r\nOK - b").lines()).hasSize(1);
    }

    @Test
    void onlyWhatChangesNothingIsForOperatorsOrGoesWithoutAPassword() {
        assertThat(commands.all().stream()
                        .filter(command -> command.effect().isPasswordNeeded())
                        .map(AdminCommand::name))
                .containsExactlyInAnyOrder(
                        "evict", "expire", "label", "loglevel", "remove", "sslReload", "createToken", "revokeToken");
        assertThat(commands.all().stream()
                        .filter(command -> command.effect().role() != Role.ADMIN)
                        .map(AdminCommand::name))
                .containsExactly("resample");
    }

    @Test
    void rolesOfTheContainerComeWithTheRoleOfAnAdministratorAlone() {
        assertThat(ContainerRole.grantedTo(Set.of(Role.values())))
                .containsExactly("manager-gui", "manager-script", "manager-status");
        assertThat(ContainerRole.grantedTo(Set.of(Role.VIEWER, Role.OPERATOR))).isEmpty();
    }

    @Test
    void documentationHasTheTableOfTheCommandsAsTheyAre() throws Exception {
        String page = Files.readString(Path.of("../src/site/markdown/manager.md"));
        StringBuilder table = new StringBuilder("| command | role | password | what it does |\n|---|---|---|---|\n");
        for (AdminCommand command : commands.all()) {
            table.append("| `%s` | %s | %s | %s |\n"
                    .formatted(
                            command.usage(),
                            command.effect().role().roleName(),
                            command.effect().isPasswordNeeded() ? "yes" : "no",
                            command.summary()));
        }
        assertThat(page).contains(table);
    }
}
