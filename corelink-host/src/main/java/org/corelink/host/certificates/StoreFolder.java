package org.corelink.host.certificates;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.shared.Impure;
import org.corelink.shared.RegularFile;
import org.corelink.shared.files.FileErrors;

/** The data folder of a CoreLink user, with the lock for all writers. Any thread and process. */
@Impure
final class StoreFolder {
    /** For the threads of a JVM. A file lock only excludes other processes. */
    private static final ReentrantLock LOCK = new ReentrantLock();

    private final Path path;
    private final GuardedFiles files;

    StoreFolder(Path path, GuardedFiles files) {
        this.path = path.toAbsolutePath();
        this.files = files;
    }

    /** Work under the lock. */
    interface LockedWork<T> {
        T run() throws StoreException, IOException, GeneralSecurityException;
    }

    Path resolve(String name) {
        return path.resolve(name);
    }

    /** Writes a new directory with these files (name to text), for the owner of the data folder. */
    void publish(Path directory, Map<String, String> content) throws IOException {
        files.publish(directory, content);
    }

    /** Creates the folder above those of the nodes, for the owner of the data folder. */
    void createNodes() throws IOException {
        files.createFolder(nodes());
    }

    /** The folder above those of the nodes. */
    Path nodes() {
        return path.resolve("nodes");
    }

    /** Waits for the lock, and runs {@code work}. Creates the data folder if it does not exist. */
    <T> T locked(LockedWork<T> work) throws StoreException {
        LOCK.lock();
        try {
            files.createFolder(path);
            if (CaFolder.hasOnlyLegacyCa(resolve("ca"))) {
                files.makePrivate(path);
            }
            files.requirePrivate(path);
            try (FileChannel channel = FileChannel.open(
                            RegularFile.require(files.createEmpty(path.resolve(".lock"))), StandardOpenOption.WRITE);
                    FileLock _ = channel.lock()) {
                return work.run();
            }
        } catch (IOException e) {
            String next = e instanceof AccessDeniedException
                    ? "Run the command with sudo, fix the permissions, or choose another directory with --data DIR."
                    : "Free up disk space, fix the permissions, or choose another directory with --data DIR.";
            throw StoreException.unusable(path, "a write failed (" + FileErrors.describe(e) + ")", next, e);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the certificate of this node cannot be encoded", e);
        } finally {
            LOCK.unlock();
        }
    }
}
