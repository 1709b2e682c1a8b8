package org.corelink.host.certificates;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Optional;
import org.corelink.gossip.Keyring;
import org.corelink.gossip.format.KeyringText;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.shared.Impure;
import org.corelink.shared.Sha256;

/**
 * Which keys each joined node has received last, and when. A file for each node, beside its certificates, has a part of the
 * hash of the keys; the modification time of the file is that of the last request. Under the lock of the store.
 */
@Impure
final class KeyDeliveries {
    private static final String SUFFIX = ".keys";
    private static final int HASH_CHARS = 16;

    private final Path folder;
    private final GuardedFiles files;

    KeyDeliveries(Path folder, GuardedFiles files) {
        this.folder = folder;
        this.files = files;
    }

    /**
     * Records that a node has received keys.
     *
     * @return whether its last request had a different response
     */
    boolean record(String node, Keyring keyring, Instant now)
            throws StoreException, IOException, GeneralSecurityException {
        boolean isNew = !has(node, keyring);
        if (isNew) {
            files.createFolder(folder);
            files.replace(file(node), hash(keyring) + "\n");
        }
        Files.setLastModifiedTime(file(node), FileTime.from(now));
        return isNew;
    }

    boolean has(String node, Keyring keyring) throws StoreException, GeneralSecurityException {
        return Files.exists(file(node)) && files.readPublic(file(node)).strip().equals(hash(keyring));
    }

    /** The time of the last request of a node; empty if there was none. */
    Optional<Instant> lastRequest(String node) throws IOException {
        return Files.exists(file(node))
                ? Optional.of(Files.getLastModifiedTime(file(node)).toInstant())
                : Optional.empty();
    }

    void delete(String node) throws IOException {
        Files.deleteIfExists(file(node));
    }

    private static String hash(Keyring keyring) {
        return Sha256.hex(KeyringText.format(keyring)).substring(0, HASH_CHARS);
    }

    private Path file(String node) {
        return folder.resolve(CertificateStore.fileName(node) + SUFFIX);
    }
}
