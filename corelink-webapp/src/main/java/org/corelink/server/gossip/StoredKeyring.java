package org.corelink.server.gossip;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import org.corelink.files.FileErrors;
import org.corelink.files.SecretFile;
import org.corelink.files.SettingsFile.SettingsException;
import org.corelink.gossip.Keyring;
import org.corelink.gossip.Mode;
import org.corelink.gossip.format.KeyringText;
import org.corelink.server.ServerConfig;
import org.corelink.shared.RegularFile;
import org.corelink.shared.StartException;

/** The keys of a sealed cluster, kept in a file that all its nodes have. */
public final class StoredKeyring {
    private static final String FILE = "gossip-keys";

    private StoredKeyring() {}

    /** Where it is looked for unless another place is named. */
    public static Path in(Path data) {
        return data.resolve(FILE);
    }

    /**
     * The keys that the mode needs; empty for {@link Mode#OPEN}, which needs none.
     *
     * @throws StartException if the file is missing, is no key ring, or others may use it; the message says what to do
     */
    public static Optional<Keyring> of(ServerConfig config) throws StartException {
        return config.mode() == Mode.OPEN ? Optional.empty() : Optional.of(read(config.keyring(), config.mode()));
    }

    private static Keyring read(Path file, Mode mode) throws StartException {
        try {
            SecretFile.requirePrivate(file);
            if (Files.size(file) > KeyringText.MAX_LENGTH) {
                throw new IllegalArgumentException("longer than " + KeyringText.MAX_LENGTH + " bytes");
            }
            ByteBuffer content = ByteBuffer.wrap(RegularFile.read(file, KeyringText.MAX_LENGTH));
            return KeyringText.parse(
                    StandardCharsets.UTF_8.newDecoder().decode(content).toString());
        } catch (NoSuchFileException e) {
            throw new StartException(
                    file + ": there is no file with the cluster's keys, which gossip in mode " + mode.word()
                            + " needs. Make them: corelink --seal; or join a cluster that has some: corelink --invite"
                            + " on one of its nodes, and --join here. Without keys: --gossip open.",
                    e);
        } catch (SettingsException e) {
            throw new StartException(file + ": " + e.getMessage() + ".", e);
        } catch (CharacterCodingException | IllegalArgumentException e) {
            throw new StartException(
                    file + ": it holds no keys of a cluster (" + e.getMessage()
                            + "). Restore it from a backup, or move it away and join again: corelink --invite on"
                            + " another node of the cluster, and --join here.",
                    e);
        } catch (IOException e) {
            throw new StartException("The cluster's keys cannot be read: " + FileErrors.describe(e), e);
        }
    }
}
