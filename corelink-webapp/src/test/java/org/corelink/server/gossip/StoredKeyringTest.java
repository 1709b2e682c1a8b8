package org.corelink.server.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.assertj.core.api.ThrowableAssertAlternative;
import org.corelink.cluster.simulation.SimulatedLab;
import org.corelink.gossip.GroupKey;
import org.corelink.gossip.Keyring;
import org.corelink.gossip.Mode;
import org.corelink.gossip.Payload;
import org.corelink.gossip.format.KeyringText;
import org.corelink.server.config.ConsoleSettings;
import org.corelink.server.config.ServerConfig;
import org.corelink.server.config.Variables;
import org.corelink.shared.StartException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoredKeyringTest {
    private static final Keyring RING = Keyring.of(0xC0FFEE, new GroupKey(7, Payload.of(new byte[32])));

    @TempDir
    Path folder;

    private ServerConfig config(Mode mode) {
        return config(folder, mode);
    }

    /** Settings of a console that keeps everything, its keys too, in that folder. */
    static ServerConfig config(Path folder, Mode mode) {
        return new ServerConfig(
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
                ConsoleSettings.fromEnvironment(new Variables(Map.of())));
    }

    private void keep(String text, String permissions) throws IOException {
        Path file = Files.writeString(StoredKeyring.in(folder), text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
    }

    @Test
    void keysAreReadWhereTheModeNeedsThem() throws Exception {
        keep(KeyringText.format(RING), "rw-------");
        assertThat(StoredKeyring.of(config(Mode.SEALED))).contains(RING);
        assertThat(StoredKeyring.of(config(Mode.MIXED))).contains(RING);
        assertThat(StoredKeyring.of(config(Mode.OPEN))).isEmpty();
    }

    @Test
    void missingKeysAreSaidWithTheWayOut() {
        refused(StoredKeyring.in(folder).toString(), "--gossip unencrypted");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rw-r-----", "rw----r--", "rw--w----"})
    void keysThatOthersMayUseAreRefused(String permissions) throws IOException {
        keep(KeyringText.format(RING), permissions);
        refused("chmod 600 " + StoredKeyring.in(folder));
    }

    @Test
    void invalidKeyringIsRefusedWithoutItsContent() throws IOException {
        keep("cluster = 00c0ffee00c0ffee\ncurrent = 7 hunter2\n", "rw-------");
        refused("current must be an epoch and a 32-byte key").withMessageNotContaining("hunter2");
        keep("x".repeat(KeyringText.MAX_LENGTH + 1), "rw-------");
        refused("longer than 4096");
        Files.write(StoredKeyring.in(folder), new byte[] {(byte) 0xFF});
        refused("doesn't contain valid cluster keys");
    }

    private ThrowableAssertAlternative<StartException> refused(String... words) {
        return assertThatExceptionOfType(StartException.class)
                .isThrownBy(() -> StoredKeyring.of(config(Mode.SEALED)))
                .withMessageContainingAll(words);
    }
}
