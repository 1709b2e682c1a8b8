package org.corelink.server.gossip;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.corelink.gossip.Keyring;
import org.corelink.gossip.Mode;
import org.corelink.server.config.ServerConfig;
import org.corelink.shared.PrivateFile;
import org.corelink.shared.StartException;
import org.corelink.shared.files.FileErrors;
import org.corelink.shared.files.SettingsFile.SettingsException;
import org.corelink.shared.files.WatchedFile;
import org.corelink.shared.files.WatchedFile.Content;
import org.corelink.shared.files.WatchedFile.WhileInvalid;

/**
 * The files with this node's mode, the cluster keys and the order. While one is missing or invalid, its previous content applies, so a
 * damaged file never lowers the mode. Not thread-safe.
 */
final class EncryptionFiles {
    private static final System.Logger LOG = System.getLogger(EncryptionFiles.class.getName());

    private final ServerConfig config;
    private final Path orderPath;
    private final WatchedFile<Mode> modeFile;
    private final WatchedFile<Boolean> keyFile;
    private final WatchedFile<Optional<EncryptionOrder>> orderFile;

    private Mode storedMode;
    private Optional<Keyring> keys;
    private Optional<EncryptionOrder> order = Optional.empty();
    private boolean isOrderUnsaved;

    /**
     * Loads the keys that the configured mode needs.
     *
     * @throws StartException if they can't be used
     */
    EncryptionFiles(ServerConfig config) throws StartException {
        this.config = config;
        storedMode = config.mode();
        keys = StoredKeyring.of(config);
        orderPath = config.data().resolve(EncryptionOrder.FILE);
        modeFile = new WatchedFile<>(
                StoredMode.beside(config.keyring()),
                WhileInvalid.PREVIOUS,
                storedMode,
                path -> Content.valid(StoredMode.read(path)));
        keyFile = new WatchedFile<>(config.keyring(), WhileInvalid.PREVIOUS, false, this::readKeys);
        orderFile = new WatchedFile<>(
                orderPath, WhileInvalid.PREVIOUS, Optional.empty(), path -> Content.valid(EncryptionOrder.read(path)));
    }

    /** The mode that no file and no order changes. */
    Optional<Mode> fixedMode() {
        return config.settings().gossip().mode().isPresent() || StoredKeyring.isForSimulation(config.keyring())
                ? Optional.of(config.mode())
                : Optional.empty();
    }

    /** Reads the files. The mode comes first, because commands write it last. */
    EncryptionSettings read() {
        List<String> problems = new ArrayList<>();
        if (fixedMode().isEmpty()) {
            storedMode = modeFile.readBlocking().orElse(storedMode);
            describe(StoredMode.beside(config.keyring()), modeFile, problems);
        }
        if (storedMode == Mode.OPEN) {
            keys = Optional.empty();
        } else {
            var _ = keyFile.readBlocking();
            describe(config.keyring(), keyFile, problems);
        }
        if (keys.isEmpty()) {
            return new EncryptionSettings(Mode.OPEN, keys, Optional.empty(), problems);
        }
        readOrder(keys.get().cluster());
        describe(orderPath, orderFile, problems);
        Mode mode = fixedMode()
                .or(() -> order.map(found -> found.applyTo(storedMode)))
                .orElse(storedMode);
        return new EncryptionSettings(mode, keys, order, problems);
    }

    private static void describe(Path path, WatchedFile<?> file, List<String> problems) {
        file.problems().forEach(problem -> problems.add("Can't use " + path + ": " + problem + "."));
    }

    private Content<Boolean> readKeys(Path path) throws SettingsException {
        Keyring found = StoredKeyring.read(path, storedMode);
        boolean isOtherCluster =
                keys.filter(used -> used.cluster() != found.cluster()).isPresent();
        if (isOtherCluster && !Files.exists(StoredMode.issuerBeside(path))) {
            throw new SettingsException(
                    "it has the keys of another cluster, which this node hasn't joined. To use them, restart CoreLink");
        }
        keys = Optional.of(found);
        return Content.valid(true);
    }

    private void readOrder(long cluster) {
        order = order.filter(known -> known.cluster() == cluster);
        Optional<EncryptionOrder> stored = orderFile
                .readBlocking()
                .flatMap(found -> found)
                .filter(found -> found.cluster() == cluster
                        && found.number() >= order.map(EncryptionOrder::number).orElse(0L));
        if (stored.isPresent()) {
            order = stored;
        } else {
            order.ifPresent(this::follow);
        }
    }

    /** Follows another node's order from the next {@link #read} on, which also tries again if it can't be stored. */
    void follow(EncryptionOrder received) {
        order = Optional.of(received);
        try {
            save(received);
        } catch (IOException e) {
            if (!isOrderUnsaved) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "Can''t write {0} ({1}). After a restart, this node may accept unencrypted traffic until it"
                                + " sees another encrypted node.",
                        orderPath,
                        FileErrors.reason(e));
            }
            isOrderUnsaved = true;
        }
    }

    /** Stores an order, which applies from the next {@link #read} on. */
    void save(EncryptionOrder next) throws IOException {
        PrivateFile.replace(orderPath, next.text().getBytes(StandardCharsets.US_ASCII));
        isOrderUnsaved = false;
    }
}
