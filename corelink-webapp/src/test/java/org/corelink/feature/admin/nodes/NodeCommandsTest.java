package org.corelink.feature.admin.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.corelink.auth.access.AuditLog.AuditEvent;
import org.corelink.cluster.NodeView;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.Mode;
import org.corelink.gossip.NodeId;
import org.corelink.node.NodeState;
import org.corelink.ui.context.Encryption;
import org.corelink.ui.context.EncryptionStatus;
import org.corelink.ui.context.NodeEncryption;
import org.corelink.ui.context.NodeEncryption.State;
import org.corelink.ui.manager.AdminCommand;
import org.corelink.ui.manager.AdminCommand.Caller;
import org.corelink.ui.manager.AdminCommand.CommandResult;
import org.corelink.ui.manager.Commands;
import org.junit.jupiter.api.Test;

class NodeCommandsTest {
    private final List<AuditEvent> audit = new ArrayList<>();
    private final FakeCa ca = new FakeCa();
    private final FakeEncryption encryption = new FakeEncryption();
    private final Invitations invitations = new Invitations(() -> ca, audit::add);
    private final Commands commands = new Commands(new NodeCommands(invitations, encryption).all());

    @Test
    void everyCommandNeedsAnAdminWhoHasConfirmedTheirIdentity() {
        assertThat(commands.all()).map(AdminCommand::effect).containsOnly(AdminCommand.Effect.CHANGES);
    }

    @Test
    void adminsShareOneInvitationWhoseSecretIsOnlyInTheBody() {
        CommandResult created = run("anna", "invite", Map.of());
        assertThat(created.body()).isEqualTo("echo secret1 | corelink\n");
        assertThat(created.message() + created.audit()).contains("Created").doesNotContain("secret");
        assertThat(invitations.current().orElseThrow().viewers()).containsExactly("anna");
        assertThat(run("ben", "invite", Map.of()).body()).isEqualTo(created.body());
        assertThat(invitations.current().orElseThrow().viewers()).containsExactlyInAnyOrder("anna", "ben");
    }

    @Test
    void expiredOrRevokedInvitationIsReplacedAndNobodyElseSeesTheNewOne() {
        run("anna", "invite", Map.of());
        ca.created.getFirst().close();
        assertThat(run("anna", "uninvite", Map.of()).done()).isFalse();
        assertThat(run("ben", "invite", Map.of()).body()).contains("secret2");
        assertThat(invitations.current().orElseThrow().viewers()).containsExactly("ben");
        assertThat(run("anna", "uninvite", Map.of()).done()).isTrue();
        assertThat(ca.created).noneMatch(FakeInvitation::isOpen);
    }

    @Test
    void joinedNodeNamesTheCaNode() {
        encryption.caNode = Optional.of("ws1");
        assertThat(run("anna", "invite", Map.of()).firstLine())
                .startsWith("FAIL")
                .contains("on ws1", "'corelink invite' there");
        assertThat(ca.created).isEmpty();
    }

    @Test
    void nobodyIsCutOffWithoutBeingNamed() {
        encryption.nodes.add(node("ws2", State.NOT_JOINED, MemberState.ONLINE));
        String confirmed = new EncryptionPlan(encryption.status()).cutOffIds();
        encryption.nodes.add(node("ws2,ws3", State.OTHER_CLUSTER, MemberState.DOWN));
        for (String without : List.of("", "ws2", confirmed)) {
            assertThat(run("anna", "encrypt", Map.of("without", List.of(without)))
                            .firstLine())
                    .startsWith("FAIL")
                    .contains("ws2,ws3");
        }
        assertThat(encryption.isOrdered).isFalse();
        confirmed = new EncryptionPlan(encryption.status()).cutOffIds();
        assertThat(run("anna", "encrypt", Map.of("without", List.of(confirmed))).done())
                .isTrue();
        assertThat(encryption.isOrdered).isTrue();
    }

    @Test
    void finishingSaysWhoStaysBehindAndRevokesTheInvitation() {
        encryption.nodes.add(node("old", State.TOO_OLD, MemberState.ONLINE));
        encryption.nodes.add(node("off", State.JOINED, MemberState.LEFT));
        encryption.nodes.add(node("on", State.JOINED, MemberState.ONLINE));
        run("anna", "invite", Map.of());
        assertThat(run("anna", "encrypt", Map.of()).message())
                .isEqualTo("Turned off unencrypted traffic. Still using it: old. Switching when they return: off."
                        + " The invitation was revoked.");
        assertThat(invitations.current()).isEmpty();
    }

    @Test
    void floodOfRejectionsFillsNeitherThePageNorTheAuditLog() {
        JoinLog log = new JoinLog(audit::add, "anna");
        for (int i = 0; i < 200; i++) {
            log.onRejected("10.1.2." + i, "Wrong token.");
        }
        log.onJoined("ws2", "10.1.2.199");
        assertThat(log.failures()).hasSize(JoinLog.MAX_SHOWN - 1).noneMatch(text -> text.contains(".199"));
        assertThat(audit).hasSize(JoinLog.MAX_AUDITED_REJECTIONS + 1);
        assertThat(audit.getLast().what()).isEqualTo("node-joined");
    }

    private CommandResult run(String user, String command, Map<String, List<String>> parameters) {
        return commands.run(
                commands.find(command).orElseThrow(), parameters, new Caller(user, ZoneOffset.UTC, "https://ws1"));
    }

    private static NodeEncryption node(String name, State state, MemberState membership) {
        NodeState values = new NodeState("0.02.1", false, List.of(), null, 0, 0, null, 0, null);
        NodeView view =
                new NodeView(new NodeId("id of " + name), name, false, membership, "", false, false, "", 0, values);
        return new NodeEncryption(view, state, Optional.empty());
    }

    private static final class FakeEncryption implements Encryption {
        final List<NodeEncryption> nodes = new ArrayList<>();
        Optional<String> caNode = Optional.empty();
        boolean isOrdered;

        @Override
        public EncryptionStatus status() {
            return new EncryptionStatus(Mode.MIXED, Optional.empty(), isOrdered, caNode, nodes, List.of(), List.of());
        }

        @Override
        public void reload() {}

        @Override
        public void turnOffUnencrypted() {
            isOrdered = true;
        }
    }

    private static final class FakeCa implements ClusterCa {
        final List<FakeInvitation> created = new ArrayList<>();

        @Override
        public Optional<String> whyUnavailable() {
            return Optional.empty();
        }

        @Override
        public Installation installation() {
            return Installation.COMMAND;
        }

        @Override
        public OpenInvitation invite(int uses, Duration ttl, JoinListener listener) {
            created.add(new FakeInvitation("secret" + (created.size() + 1)));
            return created.getLast();
        }

        @Override
        public Evicted evict(String node) {
            throw new UnsupportedOperationException();
        }
    }

    private static final class FakeInvitation implements ClusterCa.OpenInvitation {
        private final String token;
        private boolean isOpen = true;

        FakeInvitation(String token) {
            this.token = token;
        }

        @Override
        public String command(Installation installation) {
            return "echo " + token + " | " + installation.program();
        }

        @Override
        public List<String> endpoints() {
            return List.of("10.1.2.3:47102");
        }

        @Override
        public Instant end() {
            return Instant.EPOCH;
        }

        @Override
        public boolean isOpen() {
            return isOpen;
        }

        @Override
        public void close() {
            isOpen = false;
        }
    }
}
