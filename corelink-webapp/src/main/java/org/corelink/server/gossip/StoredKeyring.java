package org.corelink.server.gossip;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import org.corelink.gossip.Keyring;
import org.corelink.gossip.Mode;
import org.corelink.gossip.format.KeyringText;
import org.corelink.server.config.ServerConfig;
import org.corelink.shared.RegularFile;
import org.corelink.shared.StartException;
import org.corelink.shared.files.ErrorText;
import org.corelink.shared.files.FileErrors;
import org.corelink.shared.files.SecretFile;
import org.corelink.shared.files.SettingsFile.SettingsException;

/** The keys of a sealed cluster, kept in a file that all its nodes have. */
public final class StoredKeyring {
    private static final String FILE = "gossip-keys";

    /** Name of the file with the temporary keys of {@code --simulate}. */
    public static final String SIMULATION_FILE = "simulation-keys";

    private StoredKeyring() {}

    static boolean isForSimulation(Path file) {
        return file.endsWith(SIMULATION_FILE);
    }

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
        try {
            return config.mode() == Mode.OPEN ? Optional.empty() : Optional.of(read(config.keyring(), config.mode()));
        } catch (SettingsException e) {
            throw new StartException(config.keyring() + ": " + e.getMessage() + ".", e);
        }
    }

    /** Reads the keys. The message of the exception doesn't name the file. */
    static Keyring read(Path file, Mode mode) throws SettingsException {
        try {
            SecretFile.requirePrivate(file);
            if (Files.size(file) > KeyringText.MAX_LENGTH) {
                throw new IllegalArgumentException("longer than " + KeyringText.MAX_LENGTH + " bytes");
            }
            ByteBuffer content = ByteBuffer.wrap(RegularFile.read(file, KeyringText.MAX_LENGTH));
            return KeyringText.parse(
                    StandardCharsets.UTF_8.newDecoder().decode(content).toString());
        } catch (NoSuchFileException _) {
            throw new SettingsException("the cluster key file is missing, and " + GossipModes.label(mode)
                    + " mode requires it. To create keys, run corelink encrypt. To join an encrypted cluster,"
                    + " run corelink invite on one of its nodes and corelink join here. To run without keys,"
                    + " use --gossip unencrypted");
        } catch (SettingsException e) {
            throw e;
        } catch (CharacterCodingException | IllegalArgumentException e) {
            throw new SettingsException("it doesn't contain valid cluster keys (" + ErrorText.of(e)
                    + "). Restore it from a backup, or move it away and rejoin with corelink invite on another"
                    + " node and corelink join here");
        } catch (IOException e) {
            throw new SettingsException("the cluster keys can't be read: " + FileErrors.reason(e));
        }
    }
}
