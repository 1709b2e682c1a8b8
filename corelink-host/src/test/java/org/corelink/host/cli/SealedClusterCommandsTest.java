package org.corelink.host.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.corelink.cluster.history.SeenNodes;
import org.corelink.feature.admin.Eviction.RefusedEvictionException;
import org.corelink.gossip.GroupKey;
import org.corelink.gossip.Keyring;
import org.corelink.gossip.Mode;
import org.corelink.gossip.format.KeyringText;
import org.corelink.host.certificates.CertificateNames;
import org.corelink.host.certificates.CertificateStore;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.certificates.Enrolment;
import org.corelink.host.certificates.HostNames;
import org.corelink.host.certificates.KeyedCertificate;
import org.corelink.host.certificates.SigningRequest;
import org.corelink.host.enrolment.RenewalAgent;
import org.corelink.host.machine.RecordingRunner;
import org.corelink.testing.FreePorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * Output and effects of the commands for sealed clusters on a single node; {@code JoinIT} covers both sides of a join.
 */
class SealedClusterCommandsTest {
    private static final int FREE_PORT = FreePorts.pair();
    private static final String INVITE_PORT = Integer.toString(FreePorts.pair());
    private static final String HASH = "sha256:" + "0".repeat(64);

    private final RecordingTerminal terminal = new RecordingTerminal();
    private final RecordingStarter starter = new RecordingStarter();
    private Duration waited = Duration.ZERO;

    @TempDir
    private Path home;

    @Test
    void firstSealMakesKeysAndSaysWhatComesNext() throws Exception {
        assertThat(run("--seal")).isEqualTo(ExitCode.DONE);
        assertThat(KeyringText.parse(Files.readString(keys())).current().epoch())
                .isEqualTo(1);
        assertThat(terminal.allResults())
                .contains(
                        "New keys   " + keys(),
                        "mixed: ",
                        "within seconds",
                        "corelink invite",
                        "corelink encrypt --all");
    }

    @Test
    void sealAgainChangesNothingAndNoSecretIsSaid() throws Exception {
        run("--seal");
        String made = Files.readString(keys());
        terminal.results.clear();
        assertThat(run("--seal")).isEqualTo(ExitCode.DONE);
        assertThat(keys()).hasContent(made);
        assertThat(terminal.allResults())
                .contains("Keys       " + keys(), "mixed: ")
                .doesNotContain("New");
        String secret = made.lines()
                .filter(line -> line.startsWith("current"))
                .findFirst()
                .orElseThrow()
                .replaceAll(".* ", "");
        assertThat(terminal.allResults() + terminal.allProblems()).doesNotContain(secret);
    }

    @Test
    void consoleStartsInTheModeThatIsSealedAndAnOptionWins() {
        run("--serve", "--port", "8443");
        run("--seal");
        run("--serve", "--port", "8443");
        run("--seal", "--gossip", "sealed");
        run("--serve", "--port", "8443");
        run("--serve", "--port", "8443", "--gossip", "open");
        assertThat(starter.started)
                .extracting(config -> config.mode())
                .containsExactly(Mode.OPEN, Mode.MIXED, Mode.SEALED, Mode.OPEN);
        assertThat(starter.started)
                .allSatisfy(config -> assertThat(config.keyring()).isEqualTo(keys()));
    }

    @Test
    void allNodesAreOnlySwitchedOnceTheyHaveJoined() throws Exception {
        assertThat(run("encrypt", "--all")).isEqualTo(ExitCode.FAILED);
        assertThat(keys()).doesNotExist();
        run("encrypt");
        assertThat(run("encrypt", "--all")).isEqualTo(ExitCode.FAILED);
        assertThat(terminal.allProblems()).contains("CoreLink isn't running");
        letBetaIn();
        seenNodes("10.1.2.4 beta\n10.1.2.5 gamma\n");
        assertThat(run("encrypt", "--all")).isEqualTo(ExitCode.FAILED);
        assertThat(terminal.allProblems()).contains("drop out of the cluster: gamma.");
        assertThat(run("encrypt", "--all", "--gossip", "mixed")).isEqualTo(ExitCode.USAGE);
        assertThat(store().groupKeys(names()).require().mode()).isEqualTo(Mode.MIXED);

        assertThat(run("encrypt", "--all", "--force")).isEqualTo(ExitCode.DONE);
        assertThat(store().groupKeys(names()).require().mode()).isEqualTo(Mode.SEALED);
        assertThat(store().dataFolder(names()).resolve("encrypted-only"))
                .content()
                .endsWith(" on\n");
    }

    @Test
    void settingThatOverridesTheModeIsPointedOut() throws Exception {
        run("encrypt");
        Files.writeString(home.resolve(".corelink/corelink.conf"), "gossip = mixed\n");
        assertThat(run("encrypt", "--gossip", "encrypted")).isEqualTo(ExitCode.DONE);
        assertThat(terminal.allProblems()).contains("corelink.conf, line 1 sets gossip = mixed");
    }

    @Test
    void secondCaNamesItsNodesAndOnlyJoinsWithMerge() throws Exception {
        run("encrypt");
        letBetaIn();
        String before = Files.readString(keys());
        terminal.typed = "0".repeat(32);
        assertThat(run("join", "127.0.0.1:1", "--ca-hash", HASH)).isEqualTo(ExitCode.FAILED);
        assertThat(terminal.allProblems()).contains("its own encrypted cluster", "move too: beta.", "--merge");
        assertThat(run("join", "127.0.0.1:1", "--ca-hash", HASH, "--merge")).isEqualTo(ExitCode.NOT_RUNNING);
        assertThat(keys()).hasContent(before);
    }

    @Test
    void damagedKeysAreRefusedInWordsAndNothingIsMadeAnew() throws Exception {
        run("--seal");
        Files.writeString(keys(), "half");
        assertThat(run("--seal")).isEqualTo(ExitCode.FAILED);
        assertThat(terminal.allProblems())
                .contains(keys().toString(), "truncated or corrupt", "rejoin with './corelink invite'");
        assertThat(keys()).hasContent("half");
    }

    @Test
    void invitationWithoutATokenIsAUsageError() {
        for (String typed : new String[] {"", "0123", "sha256:" + "0".repeat(64)}) {
            terminal.typed = typed;
            assertThat(run("--join", "127.0.0.1:1", "--ca-hash", HASH)).isEqualTo(ExitCode.USAGE);
        }
        assertThat(terminal.allProblems()).contains("Invalid token", "corelink invite");
        assertThat(terminal.questions).containsOnly("Token:");
        assertThat(home).isEmptyDirectory();
    }

    @Test
    void invitationThatIsNotThereIsNotRunning() {
        terminal.typed = "0".repeat(32);
        assertThat(run("--join", "127.0.0.1:1", "--ca-hash", HASH)).isEqualTo(ExitCode.NOT_RUNNING);
        assertThat(terminal.allProblems())
                .contains("Can't reach an invitation at 127.0.0.1:1")
                .doesNotContain(terminal.typed);
        assertThat(keys()).doesNotExist();
    }

    @Test
    void invitationPrintsOneLineWithoutTheTokenAmongTheArguments() {
        assertThat(run("--invite", "--ttl", "1s", "--invite-port", INVITE_PORT)).isEqualTo(ExitCode.FAILED);
        assertThat(terminal.results)
                .filteredOn(line -> line.contains("--join"))
                .singleElement()
                .asString()
                .matches("  echo [0-9a-f]{32} \\| corelink --join 10\\.1\\.2\\.3:" + INVITE_PORT
                        + " --ca-hash sha256:[0-9a-f]{64}");
        assertThat(terminal.allProblems()).contains("expired before any node joined", "corelink invite");
        assertThat(keys()).as("the first invitation seals").isRegularFile();
    }

    /** A joining node looks for the CA on the default port. */
    @Test
    void invitationNamesTheOtherPortOfTheRunningCa() {
        run("--serve", "--port", "8443", "--ca-port", "47995");
        run("--invite", "--ttl", "1s", "--invite-port", INVITE_PORT);
        assertThat(terminal.allResults())
                .containsPattern("--ca-hash sha256:[0-9a-f]{64} --ca-server 10\\.1\\.2\\.3:47995");
        run("--invite", "--ttl", "1s", "--invite-port", INVITE_PORT, "--ca-port", "47996");
        assertThat(terminal.allResults()).contains("--ca-server 10.1.2.3:47996");
    }

    @Test
    void nodeThatSpeaksTheOpenFormatByChoiceInvitesNobody() {
        run("--seal", "--gossip", "open");
        assertThat(run("--invite")).isEqualTo(ExitCode.FAILED);
        assertThat(terminal.allProblems()).contains("corelink encrypt --gossip mixed");
    }

    @Test
    void onlyANodeThatWasLetInCanBeEvicted() throws Exception {
        assertThat(run("--evict", "beta")).isEqualTo(ExitCode.FAILED);
        assertThat(terminal.allProblems()).contains("corelink encrypt");
        run("--seal");
        String before = Files.readString(keys());
        assertThat(run("--evict", "beta")).isEqualTo(ExitCode.FAILED);
        assertThat(terminal.allProblems()).contains("beta hasn't joined this cluster", "none");
        assertThat(keys()).hasContent(before);
    }

    @Test
    void keyOfAClusterOfOneIsRotatedAtOnce() throws Exception {
        run("--seal");
        Keyring before = KeyringText.parse(Files.readString(keys()));
        assertThat(run("--rotate-keys")).isEqualTo(ExitCode.DONE);
        Keyring after = KeyringText.parse(Files.readString(keys()));
        assertThat(after.keys()).hasSize(1).doesNotContain(before.current());
        assertThat(after.current().epoch()).isEqualTo(2);
        assertThat(terminal.allResults())
                .containsSubsequence("Distributed epoch 2", "In use      epoch 2", "Completed   epoch 2");
    }

    @Test
    void noKeyIsRotatedThatTheNodesOfTheClusterCouldNotFetch() throws Exception {
        run("--seal");
        letBetaIn();
        String before = Files.readString(keys());
        assertThat(run("--rotate-keys", "--ca-port", "1")).isEqualTo(ExitCode.NOT_RUNNING);
        assertThat(terminal.allProblems()).contains("isn't responding at 127.0.0.1:1", "corelink agent");
        assertThat(keys()).hasContent(before);
    }

    @Test
    void rotationGoesOnAsSoonAsAllNodesHaveFetchedTheKeys() throws Exception {
        run("--seal");
        X509Certificate beta = letBetaIn();
        assertThat(rotate(() -> fetchKeys(beta))).isEqualTo(ExitCode.DONE);
        assertThat(terminal.allResults())
                .containsSubsequence(
                        "Distributed epoch 2",
                        "In use      epoch 2",
                        "Completed   epoch 2",
                        "All nodes have the new key");
        // For each of the two steps: one look before beta has the keys, and the time in which its console uses them.
        assertThat(waited).isEqualTo(Duration.ofSeconds(2 * (2 + 10)));
    }

    @Test
    void rotationIsCompletedWithoutANodeThatIsOffAndNamesIt() throws Exception {
        run("--seal");
        letBetaIn();
        seenNodes("10.1.2.5 gamma\n");
        assertThat(rotate(() -> {})).isEqualTo(ExitCode.DONE);
        assertThat(present().keys()).hasSize(1);
        assertThat(present().current().epoch()).isEqualTo(2);
        assertThat(terminal.allResults()).contains("Rotation complete, but some nodes don't have the new key");
        assertThat(terminal.allProblems()).contains("beta is offline (no request yet)", "when CoreLink starts there");
    }

    @Test
    void rotationStopsBeforeItExcludesARunningNodeAndContinuesLater() throws Exception {
        run("--seal");
        X509Certificate beta = letBetaIn();
        GroupKey before = present().current();
        // The node was renamed, or gossip cannot read its name.
        seenNodes("10.1.2.4\n");
        assertThat(rotate(() -> {})).isEqualTo(ExitCode.INCOMPLETE);
        assertThat(terminal.allResults()).doesNotContain("Rotation complete");
        assertThat(terminal.allProblems())
                .contains("rotation stopped", "It isn't in use yet", "beta is online", "corelink regen-cert");
        Keyring stopped = present();
        assertThat(stopped.current()).isEqualTo(before);
        assertThat(rotate(() -> {})).as("again").isEqualTo(ExitCode.INCOMPLETE);
        assertThat(present()).isEqualTo(stopped);
        assertThat(rotate(() -> fetchKeys(beta))).isEqualTo(ExitCode.DONE);
        assertThat(present().keys()).containsExactly(stopped.next().orElseThrow());
    }

    @Test
    void previousKeyStaysValidForARunningNodeThatHasStoppedToFetch() throws Exception {
        run("--seal");
        X509Certificate beta = letBetaIn();
        seenNodes("10.1.2.4 beta\n");
        GroupKey before = present().current();
        assertThat(rotate(() -> {
                    if (present().next().isPresent()) {
                        fetchKeys(beta);
                    }
                }))
                .isEqualTo(ExitCode.INCOMPLETE);
        assertThat(present().previous()).contains(before);
        assertThat(terminal.allProblems())
                .contains("The previous key is still valid", "last request 2026-11-23T07:00:00Z");
    }

    @Test
    void rotationStopsIfItIsUnknownWhichNodesRun() throws Exception {
        run("--seal");
        letBetaIn();
        assertThat(rotate(() -> {})).isEqualTo(ExitCode.INCOMPLETE);
        assertThat(present().next()).isPresent();
        assertThat(terminal.allProblems()).contains("Can't tell whether it's online", "Start it here");
    }

    @Test
    void nobodyIsAnsweredAsLongAsNobodyHasJoined() throws Exception {
        run("--seal");
        try (RenewalAgent agent = agent()) {
            agent.renew();
            assertThat(agent.isServing()).isFalse();
            letBetaIn();
            agent.renew();
            assertThat(agent.isServing()).isTrue();
        }
    }

    @Test
    void nodeThatHasJoinedNoneIsToldThatItNeedsNoServer() {
        assertThat(run("--regen-cert", "--ca-server", "10.1.2.9")).isEqualTo(ExitCode.USAGE);
        assertThat(terminal.allProblems()).contains("only applies to nodes that have joined");
        assertThat(run("--regen-cert")).isEqualTo(ExitCode.DONE);
    }

    @Test
    void statusWarnsOnAJoinedNodeThatReceivesNoKeys() throws Exception {
        run("--status");
        assertThat(terminal.allProblems()).doesNotContain("hasn't received keys");
        CertificateStore gamma = host().store(home.resolve("gamma"));
        gamma.ensure(names());
        KeyPair keys = gamma.enrolment(names()).newKeys();
        CertificateNames alpha =
                new CertificateNames("alpha", List.of("alpha.local"), List.of(InetAddress.ofLiteral("10.1.2.3")));
        List<X509Certificate> chain = gamma.enrolment(names()).issue(new SigningRequest(alpha, keys.getPublic()));
        store().enrolment(names()).adopt("gamma", new KeyedCertificate(keys.getPrivate(), chain));
        run("--status");
        assertThat(terminal.allProblems())
                .contains("hasn't received keys from the CA node gamma", "corelink regen-cert");
        store().enrolment(names()).recordCaResponse("10.1.2.9:47103");
        terminal.problems.clear();
        run("--status");
        assertThat(terminal.allProblems()).doesNotContain("hasn't received keys");
    }

    @Test
    void consoleThatIsServedEvictsByTheSameFilesAndSaysTheSame() throws Exception {
        run("--seal");
        run("--serve", "--port", "8443");
        String before = Files.readString(keys());
        assertThatThrownBy(() -> starter.evictions.getFirst().evict("beta"))
                .isInstanceOf(RefusedEvictionException.class)
                .hasMessageContaining("beta hasn't joined this cluster");
        assertThat(keys()).hasContent(before);
    }

    @Test
    void consoleWithKeysOfItsOwnLeavesThemAlone() throws Exception {
        run("--seal");
        run("--serve", "--port", "8443", "--gossip", "sealed", "--gossip-keys", keys().toString());
        assertThatThrownBy(() -> starter.evictions.getFirst().evict("beta"))
                .isInstanceOf(RefusedEvictionException.class)
                .hasMessageContaining("--gossip-keys", "corelink evict beta");
    }

    /** What happens during each wait of a rotation. */
    private interface Meanwhile {
        void run() throws StoreException;
    }

    private ExitCode rotate(Meanwhile meanwhile) throws Exception {
        RotateKeysCommand command = new RotateKeysCommand(time -> {
            waited = waited.plus(time);
            try {
                meanwhile.run();
            } catch (StoreException e) {
                throw new AssertionError(e);
            }
        });
        new CommandLine(command).parseArgs("--ca-port", Integer.toString(FREE_PORT));
        FixedHost host = host();
        try (RenewalAgent agent = agent()) {
            agent.renew();
            return command.run(new CommandContext(
                    terminal, host, starter, new RecordingRunner(), Settings.read(host), command.global));
        }
    }

    private Keyring present() throws StoreException {
        return store().groupKeys(names()).require().keyring();
    }

    private void fetchKeys(X509Certificate node) throws StoreException {
        store().joinedNodes(names()).recordDelivery(node, present());
    }

    /** The console of this node runs, and receives the gossip of these nodes. */
    private void seenNodes(String lines) throws Exception {
        Path file = store().dataFolder(names()).resolve(SeenNodes.FILE);
        Files.writeString(file, lines);
        Files.setLastModifiedTime(file, FileTime.from(host().clock().instant()));
    }

    private X509Certificate letBetaIn() throws Exception {
        store().ensure(names());
        Enrolment enrolment = store().enrolment(names());
        CertificateNames beta =
                new CertificateNames("beta", List.of("beta.local"), List.of(InetAddress.ofLiteral("10.1.2.4")));
        return enrolment
                .issue(new SigningRequest(beta, enrolment.newKeys().getPublic()))
                .getFirst();
    }

    private CertificateStore store() {
        return host().store(home.resolve(".corelink"));
    }

    private HostNames names() {
        return host().names(new GlobalOptions());
    }

    private FixedHost host() {
        return new FixedHost(home, true, Optional.of(home));
    }

    private Path keys() {
        return home.resolve(".corelink/nodes/alpha/gossip-keys");
    }

    private ExitCode run(String... arguments) {
        return new CommandLineInterface(terminal, host(), starter, new RecordingRunner()).run(arguments);
    }

    private RenewalAgent agent() throws IOException {
        FixedHost host = host();
        return new RenewalAgent(store(), names(), host::attachments, host.clock(), FREE_PORT);
    }
}
