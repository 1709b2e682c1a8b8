package org.corelink.server.gossip;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import org.corelink.gossip.Mode;
import org.corelink.shared.RegularFile;
import org.corelink.shared.StartException;
import org.corelink.shared.files.FileErrors;
import org.corelink.shared.files.SettingsFile.SettingsException;

/**
 * The default gossip mode of this node, stored as a word in a file beside the cluster's keys. An option overrides it.
 */
public final class StoredMode {
    private static final String FILE = "gossip-mode";
    private static final int MAX_BYTES = 64;

    /** Names the node whose CA has issued this node's certificate, if this node has joined a cluster. */
    private static final Path ISSUER = Path.of("current", "issuer");

    private static final System.Logger LOG = System.getLogger(StoredMode.class.getName());

    private StoredMode() {}

    /** Where it is looked for. */
    public static Path beside(Path keyring) {
        return keyring.resolveSibling(FILE);
    }

    /**
     * The mode that is kept beside a file of keys. Without that file, a node that has keys is {@link Mode#SEALED}, and any other node
     * is {@link Mode#OPEN}.
     *
     * @throws StartException if the file has no valid mode, or the keys of a node that has joined a cluster are missing; the
     *     message names the next step
     */
    public static Mode of(Path keyring) throws StartException {
        Path file = beside(keyring);
        try {
            return read(file);
        } catch (NoSuchFileException e) {
            return withoutFile(keyring, e);
        } catch (SettingsException _) {
            throw unclear(file);
        } catch (IOException e) {
            throw new StartException(
                    "Can't read the gossip mode: " + FileErrors.describe(e)
                            + (e instanceof AccessDeniedException ? ". Run the command again with sudo." : ""),
                    e);
        }
    }

    /** The mode in this file. The message of a {@link SettingsException} doesn't name the file. */
    static Mode read(Path file) throws IOException {
        Optional<Mode> mode = Files.size(file) > MAX_BYTES
                ? Optional.empty()
                : Mode.named(new String(RegularFile.read(file, MAX_BYTES), StandardCharsets.ISO_8859_1).strip());
        return mode.orElseThrow(() -> new SettingsException(
                "it doesn't contain a valid mode. To rewrite it, delete it and run corelink encrypt --gossip MODE"));
    }

    /** The file that names the CA node. It only exists on a node that has joined a cluster. */
    static Path issuerBeside(Path keyring) {
        return keyring.resolveSibling(ISSUER);
    }

    private static Mode withoutFile(Path keyring, NoSuchFileException cause) throws StartException {
        if (Files.exists(keyring)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} is missing. Cluster traffic is encrypted, because this node has cluster keys. To also accept"
                            + " unencrypted traffic, run: corelink encrypt --gossip mixed",
                    beside(keyring));
            return Mode.SEALED;
        }
        if (Files.exists(issuerBeside(keyring))) {
            throw new StartException(
                    "This node joined an encrypted cluster, but its key file " + keyring
                            + " is missing. Restore it from a backup. To rejoin instead, run corelink invite on the"
                            + " node with the CA and corelink join here. To leave the cluster, use --gossip"
                            + " unencrypted.",
                    cause);
        }
        return Mode.OPEN;
    }

    private static StartException unclear(Path file) {
        return new StartException(file
                + " doesn't contain a valid mode (encrypted, unencrypted or mixed). To rewrite it, run"
                + " corelink encrypt --gossip encrypted, or use --gossip mixed if some nodes are still"
                + " unencrypted.");
    }
}
