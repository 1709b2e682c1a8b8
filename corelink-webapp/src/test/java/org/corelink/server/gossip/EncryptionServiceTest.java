package org.corelink.server.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.corelink.cluster.ClusterView;
import org.corelink.cluster.NodeView;
import org.corelink.cluster.Views;
import org.corelink.cluster.simulation.SimulatedLab;
import org.corelink.gossip.GroupKey;
import org.corelink.gossip.Keyring;
import org.corelink.gossip.MemberState;
import org.corelink.gossip.Mode;
import org.corelink.gossip.Payload;
import org.corelink.gossip.format.KeyringText;
import org.corelink.node.HostReading;
import org.corelink.server.config.ConsoleSettings;
import org.corelink.server.config.ServerConfig;
import org.corelink.server.config.Variables;
import org.corelink.shared.StartException;
import org.corelink.ui.context.Encryption.EncryptionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The mode and keys in use while their files change and orders arrive. */
class EncryptionServiceTest {
    private static final long CLUSTER = 0xC0FFEE;
    private static final Keyring FIRST = ring(CLUSTER, 1);
    private static final Keyring SECOND = ring(CLUSTER, 2);
    private static final Logger LOG = Logger.getLogger("org.corelink");

    @TempDir
    private Path folder;

    private final List<EncryptionSettings> applied = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final Handler handler = new WarningHandler();
    private ClusterView view = ClusterView.EMPTY;
    private EncryptionService service;

    private final class WarningHandler extends Handler {
        @Override
        public void publish(LogRecord entry) {
            if (entry.getLevel().intValue() >= Level.WARNING.intValue()) {
                warnings.add(new SimpleFormatter().formatMessage(entry));
            }
        }

        @Override
        public void flush() {
            // Nothing is buffered.
        }

        @Override
        public void close() {
            // Nothing is open.
        }
    }

    private static Keyring ring(long cluster, int epoch) {
        byte[] secret = new byte[GroupKey.SECRET_BYTES];
        Arrays.fill(secret, (byte) epoch);
        return Keyring.of(cluster, new GroupKey(epoch, Payload.of(secret)));
    }

    @BeforeEach
    void startInMixedMode() throws Exception {
        LOG.addHandler(handler);
        LOG.setUseParentHandlers(false);
        writeKeys(KeyringText.format(FIRST));
        writeMode("mixed");
        start(Mode.MIXED, Map.of());
    }

    @AfterEach
    void restoreLog() {
        LOG.removeHandler(handler);
        LOG.setUseParentHandlers(true);
    }

    private void start(Mode mode, Map<String, String> options) throws StartException {
        ServerConfig config = new ServerConfig(
                "node",
                0,
                folder,
                folder,
                folder,
                folder,
                folder,
                mode,
                StoredKeyring.in(folder),
                SimulatedLab.NONE,
                ConsoleSettings.fromEnvironment(new Variables(options)));
        service = new EncryptionService(
                config, new EncryptionService.Sources(() -> view, List::of, Optional::empty, () -> {}));
        service.start((_, now) -> applied.add(now));
    }

    private void writeKeys(String text) throws IOException {
        Files.setPosixFilePermissions(
                Files.writeString(StoredKeyring.in(folder), text), PosixFilePermissions.fromString("rw-------"));
    }

    private void writeMode(String word) throws IOException {
        Files.writeString(folder.resolve("gossip-mode"), word + "\n");
    }

    private Mode reload() {
        service.reload();
        service.reload();
        return service.mode();
    }

    private static NodeView ordering(long cluster, long number, boolean isActive) {
        EncryptionSection section =
                new EncryptionSection(true, false, Optional.of(new EncryptionOrder(cluster, number, isActive)));
        return Views.telling(Views.node("other"), HostReading.UNKNOWN.with(EncryptionSection.SECTION, section))
                .withEncrypted(true);
    }

    private Mode see(NodeView node) {
        view = Views.view(1, node);
        return reload();
    }

    @Test
    void keysOnlyApplyOnceTheModeIsWritten() throws Exception {
        Files.delete(folder.resolve("gossip-mode"));
        start(Mode.OPEN, Map.of());
        assertThat(reload()).isEqualTo(Mode.OPEN);
        assertThatThrownBy(service::turnOffUnencrypted).isInstanceOf(EncryptionException.class);
        writeMode("mixed");
        assertThat(reload()).isEqualTo(Mode.MIXED);
        assertThat(applied)
                .singleElement()
                .satisfies(now -> assertThat(now.keys()).contains(FIRST));
        assertThat(warnings).isEmpty();
    }

    @Test
    void otherKeysAreAppliedOnce() throws Exception {
        writeKeys("# written again, with the same keys\n" + KeyringText.format(FIRST));
        reload();
        writeKeys(KeyringText.format(SECOND));
        reload();
        writeKeys(KeyringText.format(FIRST));
        reload();
        assertThat(applied).extracting(now -> now.keys().orElseThrow()).containsExactly(SECOND, FIRST);
        assertThat(warnings).isEmpty();
    }

    @Test
    void truncatedKeysAreIgnoredAndReportedOnce() throws Exception {
        String whole = KeyringText.format(SECOND);
        for (int length = 0; length < whole.stripTrailing().length() - 1; length += 7) {
            writeKeys(whole.substring(0, length));
            reload();
            assertThat(service.keys()).as("cut to %d", length).contains(FIRST);
        }
        warnings.clear();
        writeKeys("");
        reload();
        assertThat(warnings).hasSizeLessThanOrEqualTo(1).allMatch(line -> line.contains("previous settings stay"));
        assertThat(service.status().notes()).singleElement().asString().contains("gossip-keys", "valid cluster keys");
        writeKeys(whole);
        reload();
        assertThat(service.keys()).contains(SECOND);
        assertThat(service.status().notes()).isEmpty();
    }

    @Test
    void missingOrDamagedFilesNeverLowerTheMode() throws Exception {
        writeMode("sealed");
        assertThat(reload()).isEqualTo(Mode.SEALED);
        Files.delete(StoredKeyring.in(folder));
        Files.delete(folder.resolve("gossip-mode"));
        assertThat(reload()).isEqualTo(Mode.SEALED);
        assertThat(warnings).singleElement().asString().contains("is missing");
        writeMode("ope");
        assertThat(reload()).isEqualTo(Mode.SEALED);
        assertThat(service.keys()).contains(FIRST);
        writeMode("open");
        assertThat(reload()).isEqualTo(Mode.OPEN);
        assertThat(warnings.getLast()).contains("from encrypted to unencrypted");
    }

    @Test
    void keysThatOthersCanReadAreIgnored() throws Exception {
        writeKeys(KeyringText.format(SECOND));
        Files.setPosixFilePermissions(StoredKeyring.in(folder), PosixFilePermissions.fromString("rw-r--r--"));
        reload();
        assertThat(service.keys()).contains(FIRST);
        assertThat(warnings).singleElement().asString().contains("chmod 600");
    }

    @Test
    void anotherClustersKeysOnlyApplyAfterAJoin() throws Exception {
        Keyring other = ring(CLUSTER + 1, 1);
        writeKeys(KeyringText.format(other));
        reload();
        assertThat(service.keys()).contains(FIRST);
        assertThat(warnings).singleElement().asString().contains("another cluster");
        Files.writeString(Files.createDirectory(folder.resolve("current")).resolve("issuer"), "ws1\n");
        reload();
        assertThat(service.keys()).contains(other);
    }

    @Test
    void orderIsFollowedPassedOnAndAppliesBeforeTheNextStart() throws Exception {
        assertThat(see(ordering(CLUSTER, 5, true))).isEqualTo(Mode.SEALED);
        assertThat(service.published(HostReading.UNKNOWN).sections().get(EncryptionSection.SECTION))
                .contains(new EncryptionSection(true, false, Optional.of(new EncryptionOrder(CLUSTER, 5, true))));
        assertThat(see(ordering(CLUSTER, 6, false)))
                .as("no order lowers the mode")
                .isEqualTo(Mode.SEALED);
        view = ClusterView.EMPTY;
        start(Mode.MIXED, Map.of());
        assertThat(service.mode()).isEqualTo(Mode.SEALED);
    }

    @Test
    void orderNeedsALiveEncryptedNodeOfThisCluster() {
        assertThat(see(ordering(CLUSTER, 5, true).withEncrypted(false))).isEqualTo(Mode.MIXED);
        assertThat(see(ordering(CLUSTER + 1, 5, true))).isEqualTo(Mode.MIXED);
        assertThat(see(ordering(CLUSTER, 5, false))).isEqualTo(Mode.MIXED);
        assertThat(see(ordering(CLUSTER, Long.MAX_VALUE, true))).isEqualTo(Mode.MIXED);
        assertThat(see(Views.with(ordering(CLUSTER, 5, true), MemberState.DOWN, "")
                        .withEncrypted(true)))
                .isEqualTo(Mode.MIXED);
        assertThat(folder.resolve(EncryptionOrder.FILE)).doesNotExist();
    }

    @Test
    void nodeThatWasSwitchedBackOnlyFollowsALaterOrder() throws Exception {
        see(ordering(CLUSTER, 5, true));
        Files.writeString(folder.resolve(EncryptionOrder.FILE), new EncryptionOrder(CLUSTER, 5, false).text());
        assertThat(reload()).isEqualTo(Mode.MIXED);
        assertThat(see(ordering(CLUSTER, 6, true))).isEqualTo(Mode.SEALED);
    }

    @Test
    void newOrderComesAfterAllKnownOnesWhateverTheClockSays() throws Exception {
        long future = 99_000_000_000L;
        see(ordering(CLUSTER, future, false));
        service.turnOffUnencrypted();
        assertThat(service.mode()).isEqualTo(Mode.SEALED);
        assertThat(EncryptionOrder.read(folder.resolve(EncryptionOrder.FILE)))
                .contains(new EncryptionOrder(CLUSTER, future + 1, true));
    }

    @Test
    void orderThatCannotBeStoredIsRefusedHereButFollowedFromOthers() throws Exception {
        Files.createDirectories(folder.resolve(EncryptionOrder.FILE).resolve("obstacle"));
        assertThatThrownBy(service::turnOffUnencrypted).hasMessageContaining("Can't save");
        assertThat(service.mode()).isEqualTo(Mode.MIXED);
        assertThat(see(ordering(CLUSTER, 5, true))).isEqualTo(Mode.SEALED);
        assertThat(warnings).filteredOn(line -> line.startsWith("Can't write")).hasSize(1);
    }

    @Test
    void explicitModeIsNeitherLoweredNorRaised() throws Exception {
        start(Mode.SEALED, Map.of("CORELINK_GOSSIP_MODE", "sealed"));
        writeMode("open");
        assertThat(reload()).isEqualTo(Mode.SEALED);

        start(Mode.MIXED, Map.of("CORELINK_GOSSIP_MODE", "mixed"));
        view = Views.view(1, ordering(CLUSTER, 5, true), Views.self(Views.node("self")));
        assertThat(reload()).isEqualTo(Mode.MIXED);
        assertThat(service.status().advice())
                .singleElement()
                .asString()
                .contains("self was started with --gossip mixed");

        writeMode("mixed");
        view = ClusterView.EMPTY;
        start(Mode.MIXED, Map.of());
        assertThat(service.mode()).as("without the option").isEqualTo(Mode.SEALED);

        start(Mode.OPEN, Map.of("CORELINK_GOSSIP_MODE", "open"));
        assertThat(reload()).isEqualTo(Mode.OPEN);
        assertThat(service.status().notes()).singleElement().asString().contains("--gossip unencrypted");
    }
}
