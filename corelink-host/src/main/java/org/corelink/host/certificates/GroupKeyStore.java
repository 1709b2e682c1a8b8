package org.corelink.host.certificates;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.corelink.gossip.GroupKey;
import org.corelink.gossip.Keyring;
import org.corelink.gossip.Mode;
import org.corelink.gossip.Payload;
import org.corelink.gossip.format.KeyringText;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.server.gossip.EncryptionOrder;
import org.corelink.server.gossip.StoredKeyring;
import org.corelink.server.gossip.StoredMode;
import org.corelink.shared.Impure;
import org.corelink.shared.StartException;
import org.corelink.shared.files.FileErrors;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a sealed cluster and the mode of this node, in the folder of the node, which a container can read. The keys are
 * written before the mode, so a node in sealed mode always has keys, even after an interruption. Safe for any
 * number of threads and processes.
 */
@Impure
public final class GroupKeyStore {
    private static final int FIRST_EPOCH = 1;

    private static final String ADVICE =
            "Restore it from a backup, or move it aside and rejoin with 'corelink invite' on the CA node.";

    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final StoreFolder store;
    private final Path folder;
    private final Path orderFile;
    private final GuardedFiles files;
    private final SecureRandom random;

    /**
     * The keys in {@code folder}.
     *
     * @param data the node's data directory, where the server stores the order to turn off unencrypted traffic
     */
    GroupKeyStore(StoreFolder store, Path folder, Path data, GuardedFiles files, SecureRandom random) {
        orderFile = data.resolve(EncryptionOrder.FILE);
        this.store = store;
        this.folder = folder;
        this.files = files;
        this.random = random;
    }

    /**
     * The keys and the mode of a node.
     *
     * @param keyring the cluster and its keys
     * @param mode formats of gossip that the node uses unless an option sets others
     * @param file contains the keys
     * @param isNew whether the cluster was created just now
     */
    public record Sealing(Keyring keyring, Mode mode, Path file, boolean isNew) {}

    /** The file for the keys, which need not exist. */
    public Path file() {
        return StoredKeyring.in(folder);
    }

    /**
     * The keys and the mode; empty if this node has no keys.
     *
     * @throws StoreException if the files must not be used
     */
    public Optional<Sealing> load() throws StoreException {
        if (!Files.exists(file(), LinkOption.NOFOLLOW_LINKS)) {
            return Optional.empty();
        }
        Keyring keyring = readKeys();
        Mode stored = readMode();
        Mode mode = readOrder(keyring).map(order -> order.applyTo(stored)).orElse(stored);
        return Optional.of(new Sealing(keyring, mode, file(), false));
    }

    /**
     * The keys and the mode.
     *
     * @throws StoreException if this node has no keys, or the files must not be used
     */
    public Sealing require() throws StoreException {
        return load().orElseThrow(() -> StoreException.unusable(
                file(),
                "it doesn't exist",
                "Turn on encryption with 'corelink encrypt', or join an encrypted cluster with 'corelink join'.",
                null));
    }

    /**
     * New keys for a console with simulated nodes, which no other node has. Only sealed gossip carries users and programs, so
     * that a demonstration needs it.
     *
     * @return the file with the keys
     */
    public Path simulationKeys() throws StoreException {
        return store.locked(() -> {
            Path keys = folder.resolve(StoredKeyring.SIMULATION_FILE);
            store.createNodes();
            files.createFolder(folder);
            files.replace(keys, KeyringText.format(Keyring.of(random.nextLong(), newKey(FIRST_EPOCH, random))));
            return keys;
        });
    }

    /**
     * Creates keys if there are none, and sets the mode. A lower mode than encrypted withdraws the order to turn off unencrypted traffic
     * on this node.
     *
     * @param mode null = no change, or {@link Mode#MIXED} for a new cluster
     * @throws StoreException if existing files must not be used, or writing fails
     */
    public Sealing seal(@Nullable Mode mode) throws StoreException {
        return store.locked(() -> {
            Optional<Sealing> found = load();
            Keyring keyring = found.isPresent()
                    ? found.get().keyring()
                    : Keyring.of(random.nextLong(), newKey(FIRST_EPOCH, random));
            Mode next = mode != null ? mode : found.map(Sealing::mode).orElse(Mode.MIXED);
            Optional<EncryptionOrder> order = readOrder(keyring);
            if (order.isPresent() && next != Mode.SEALED) {
                files.replace(orderFile, order.get().withdrawn().text());
            }
            write(keyring, next);
            return new Sealing(keyring, next, file(), found.isEmpty());
        });
    }

    /**
     * Turns off unencrypted traffic here, and stores the order that the server passes on to all other nodes.
     *
     * @throws StoreException if this node has no keys, or writing fails
     */
    public Sealing orderEncryptedOnly(Instant now) throws StoreException {
        return store.locked(() -> {
            Keyring keyring = require().keyring();
            long previous = readOrder(keyring).map(EncryptionOrder::number).orElse(0L);
            files.replace(
                    orderFile,
                    EncryptionOrder.after(previous, keyring.cluster(), now).text());
            write(keyring, Mode.SEALED);
            return new Sealing(keyring, Mode.SEALED, file(), false);
        });
    }

    /**
     * Copies the effect of an order to the mode file, so that it survives a downgrade to a release that only reads that file.
     *
     * @throws StoreException if the files must not be used, or writing fails
     */
    public void saveOrderedMode() throws StoreException {
        if (Files.exists(orderFile) && Files.exists(file()) && readMode() == Mode.MIXED) {
            store.locked(() -> {
                Sealing found = require();
                files.update(StoredMode.beside(file()), found.mode().word() + "\n");
                return found;
            });
        }
    }

    /**
     * Stores the keys and the mode that this node received when it joined. A node that is set to encrypted stays so.
     *
     * @throws StoreException if this node has the keys of another cluster, or writing fails
     */
    public Sealing adopt(Keyring keyring, Mode mode) throws StoreException {
        return store.locked(() -> {
            requireSameCluster(keyring);
            return writeJoined(keyring, mode);
        });
    }

    /**
     * Like {@link #adopt}, but replaces the keys of another cluster. They are copied to a new directory first, with the mode and this
     * node's certificate.
     *
     * @return that directory
     * @throws StoreException if this node has no keys, or writing fails
     */
    public Path replaceCluster(Keyring keyring, Mode mode, Instant now) throws StoreException {
        return store.locked(() -> {
            Sealing former = require();
            Map<String, String> copies = new HashMap<>();
            copies.put(file().getFileName().toString(), KeyringText.format(former.keyring()));
            copies.put(
                    StoredMode.beside(file()).getFileName().toString(),
                    former.mode().word() + "\n");
            if (Files.isDirectory(folder.resolve("current"))) {
                try (DirectoryStream<Path> pair = Files.newDirectoryStream(folder.resolve("current"))) {
                    for (Path file : pair) {
                        copies.put(file.getFileName().toString(), files.readPublic(file));
                    }
                }
            }
            // Not in the node's folder, which a container can read and where each new certificate removes old
            // directories.
            Path backup = store.resolve("former-cluster-" + STAMP.format(now) + "-"
                    + HexFormat.of().toHexDigits(former.keyring().cluster()));
            store.publish(backup, copies);
            writeJoined(keyring, mode);
            return backup;
        });
    }

    /** Like {@link #replaceCluster}, with the keys of a new cluster. The mode stays. */
    Path startOver(Instant now) throws StoreException {
        return replaceCluster(
                Keyring.of(random.nextLong(), newKey(FIRST_EPOCH, random)),
                require().mode(),
                now);
    }

    private Sealing writeJoined(Keyring keyring, Mode received) throws StoreException, IOException {
        // An interrupted join can leave the cluster's keys without a mode.
        boolean isInterrupted = Files.exists(file())
                && !Files.exists(StoredMode.beside(file()))
                && readKeys().cluster() == keyring.cluster();
        Mode mode = !isInterrupted
                        && load().filter(found -> found.mode() == Mode.SEALED).isPresent()
                ? Mode.SEALED
                : received;
        write(keyring, mode);
        return new Sealing(keyring, mode, file(), false);
    }

    private void requireSameCluster(Keyring received) throws StoreException {
        Optional<Sealing> found = load();
        if (found.isPresent() && found.get().keyring().cluster() != received.cluster()) {
            throw StoreException.unusable(
                    file(),
                    "it contains another cluster's keys",
                    "To leave that cluster, get a new invitation and add --merge to its command.",
                    null);
        }
    }

    /**
     * Stores the present keys of the cluster, without a change of the mode.
     *
     * @return whether they differ from the previous keys
     * @throws StoreException if this node has no keys or those of another cluster, or writing fails
     */
    public boolean update(Keyring keyring) throws StoreException {
        return store.locked(() -> {
            Sealing found = require();
            requireSameCluster(keyring);
            boolean isNew = !found.keyring().equals(keyring);
            if (isNew) {
                write(keyring, found.mode());
            }
            return isNew;
        });
    }

    /**
     * The next step of a key rotation: see {@link #afterStep}.
     *
     * @throws StoreException if there are no keys, or the files must not be used
     */
    public Keyring rotate() throws StoreException {
        return store.locked(() -> {
            Sealing found = require();
            Keyring rotated = afterStep(found.keyring(), random);
            write(rotated, found.mode());
            return rotated;
        });
    }

    /** Replaces all keys after an eviction. Requires the lock of the store. */
    Keyring replaceAll() throws StoreException, IOException {
        Sealing found = require();
        Keyring renewed = afterEviction(found.keyring(), random);
        write(renewed, found.mode());
        return renewed;
    }

    /**
     * A keyring for the same cluster with a single new key, so that an evicted node has no valid key. Until the
     * remaining nodes have fetched it, they are missing in each other's lists. With a transition as in {@link
     * #afterStep}, the evicted node would remain for a minute.
     */
    static Keyring afterEviction(Keyring before, SecureRandom random) {
        int last = before.next().orElse(before.current()).epoch();
        return Keyring.of(before.cluster(), newKey((last + 1) % GroupKey.EPOCHS, random));
    }

    /**
     * The keyring after a step of a rotation. Step 1 distributes a new key, which is not used yet. Step 2 makes it the current
     * key. Step 3 removes the previous key.
     */
    static Keyring afterStep(Keyring ring, SecureRandom random) {
        if (ring.next().isPresent()) {
            return ring.rotated();
        }
        if (ring.previous().isPresent()) {
            return Keyring.of(ring.cluster(), ring.current());
        }
        GroupKey next = newKey((ring.current().epoch() + 1) % GroupKey.EPOCHS, random);
        return new Keyring(ring.cluster(), Optional.empty(), ring.current(), Optional.of(next));
    }

    private static GroupKey newKey(int epoch, SecureRandom random) {
        byte[] secret = new byte[GroupKey.SECRET_BYTES];
        random.nextBytes(secret);
        return new GroupKey(epoch, Payload.of(secret));
    }

    private void write(Keyring keyring, Mode mode) throws IOException {
        store.createNodes();
        files.createFolder(folder);
        files.replace(file(), KeyringText.format(keyring));
        files.replace(StoredMode.beside(file()), mode.word() + "\n");
    }

    private Keyring readKeys() throws StoreException {
        String text = files.readSecret(file());
        try {
            return KeyringText.parse(text);
        } catch (IllegalArgumentException e) {
            throw StoreException.unusable(file(), "it's truncated or corrupt (" + e.getMessage() + ")", ADVICE, e);
        }
    }

    private Optional<EncryptionOrder> readOrder(Keyring keyring) throws StoreException {
        try {
            return EncryptionOrder.read(orderFile).filter(order -> order.cluster() == keyring.cluster());
        } catch (IOException e) {
            throw new StoreException("Can't use " + orderFile + ": " + FileErrors.reason(e) + ".", e);
        }
    }

    private Mode readMode() throws StoreException {
        Path file = StoredMode.beside(file());
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            files.readPublic(file);
        }
        try {
            return StoredMode.of(file());
        } catch (StartException e) {
            throw new StoreException(String.valueOf(e.getMessage()), e);
        }
    }
}
