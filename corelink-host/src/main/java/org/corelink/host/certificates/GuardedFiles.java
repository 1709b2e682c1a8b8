package org.corelink.host.certificates;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.shared.Impure;
import org.corelink.shared.OthersMay;
import org.corelink.shared.PrivateFile;
import org.corelink.shared.RegularFile;
import org.corelink.shared.files.FileErrors;
import org.corelink.shared.files.SecretFile;
import org.corelink.shared.text.ShellWord;
import org.jspecify.annotations.Nullable;

/**
 * Private files and folders: replaced completely or not at all, and only read if no other user can have changed them.
 *
 * <p>Not safe for several threads or processes: {@link StoreFolder} has a lock.
 */
@Impure
final class GuardedFiles {
    /** Far more than keys and certificates need. */
    private static final int MAX_BYTES = 64 * 1024;

    private final @Nullable UserPrincipal owner;

    /** {@code owner} becomes the owner of new files; null = the user of this process. */
    GuardedFiles(@Nullable UserPrincipal owner) {
        this.owner = owner;
    }

    /** Creates the folder with permissions 0700, and its parents, unless it exists. */
    void createFolder(Path folder) throws IOException {
        if (Files.isDirectory(folder)) {
            return;
        }
        Path parent = folder.getParent();
        if (parent != null) {
            createFolder(parent);
        }
        try {
            Files.createDirectory(
                    folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } catch (FileAlreadyExistsException e) {
            if (!Files.isDirectory(folder)) {
                throw e;
            }
            // Another process has created it at the same time, and sets the owner.
            return;
        }
        setOwner(folder);
    }

    /** Creates an empty file with permissions 0600, unless it exists. */
    Path createEmpty(Path file) throws IOException {
        try {
            Files.createFile(file, PrivateFile.OWNER_ONLY);
        } catch (FileAlreadyExistsException e) {
            return file;
        }
        setOwner(file);
        return file;
    }

    /**
     * Writes {@code files} (name to text) as the new folder {@code target}. A reader finds all files or none.
     *
     * @param target must not exist, or must be an empty folder
     */
    void publish(Path target, Map<String, String> files) throws IOException {
        Path unfinished = target.resolveSibling(".new-" + target.getFileName());
        deleteTree(unfinished);
        createFolder(unfinished);
        for (Map.Entry<String, String> file : files.entrySet()) {
            replace(unfinished.resolve(file.getKey()), file.getValue());
        }
        PrivateFile.move(unfinished, target, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Replaces a file atomically, with permissions 0600. */
    void replace(Path file, String text) throws IOException {
        PrivateFile.replace(file, text.getBytes(StandardCharsets.US_ASCII));
        setOwner(file);
    }

    /** Replaces a file unless it has this text already. */
    void update(Path file, String text) throws IOException {
        if (!Files.exists(file)
                || !new String(RegularFile.head(file, text.length() + 1), StandardCharsets.ISO_8859_1).equals(text)) {
            replace(file, text);
        }
    }

    /** Lets {@code link} point to its sibling {@code name}; atomic. */
    void relink(Path link, String name) throws IOException {
        Path unfinished = link.resolveSibling(".new-" + link.getFileName());
        Files.deleteIfExists(unfinished);
        Files.createSymbolicLink(unfinished, Path.of(name));
        setOwner(unfinished);
        PrivateFile.move(unfinished, link, StandardCopyOption.ATOMIC_MOVE);
    }

    void setOwnerOfAll(Path top) throws IOException {
        if (owner == null) {
            return;
        }
        List<Path> all;
        try (Stream<Path> walk = Files.walk(top)) {
            all = walk.toList();
        }
        for (Path path : all) {
            setOwner(path);
        }
    }

    /** Only root can change an owner, and only root has {@code owner} set to another user. */
    private void setOwner(Path path) throws IOException {
        if (owner != null && !Files.getOwner(path, LinkOption.NOFOLLOW_LINKS).equals(owner)) {
            Files.setAttribute(path, "posix:owner", owner, LinkOption.NOFOLLOW_LINKS);
        }
    }

    /** Rejects files that this user cannot read and write, because the console could not store its state. */
    void requireUsable(Path folder, List<String> names) throws StoreException {
        for (String name : names) {
            Path file = folder.resolve(name);
            if (Files.exists(file) && !(Files.isReadable(file) && Files.isWritable(file))) {
                throw StoreException.unusable(
                        file,
                        "it's owned by another user, probably because CoreLink was started with sudo",
                        "To fix this, run: sudo chown -R " + System.getProperty("user.name") + " "
                                + ShellWord.of(folder),
                        null);
            }
        }
    }

    /** Deletes a file or folder if it exists; does not follow links. */
    void deleteTree(Path top) throws IOException {
        if (!Files.exists(top, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        List<Path> all;
        try (Stream<Path> walk = Files.walk(top)) {
            all = walk.sorted(Comparator.reverseOrder()).toList();
        }
        for (Path path : all) {
            Files.delete(path);
        }
    }

    /** The text of a file that only its owner can change. */
    String readPublic(Path file) throws StoreException {
        return read(file, OthersMay.READ, "chmod go-w " + ShellWord.of(file));
    }

    /** The text of a file that only its owner can read and change. */
    String readSecret(Path file) throws StoreException {
        return read(
                file,
                OthersMay.DO_NOTHING,
                "chmod 600 " + ShellWord.of(file) + " (only if you're sure nobody else has copied it)");
    }

    /** Rejects a folder that other users can open, or that belongs to another user. */
    void requirePrivate(Path folder) throws StoreException {
        PosixFileAttributes attributes = attributes(folder);
        if (!attributes.isDirectory()) {
            throw StoreException.unusable(folder, "it isn't a directory", "Move it aside.", null);
        }
        require(folder, attributes, OthersMay.DO_NOTHING, "chmod 700 " + ShellWord.of(folder));
    }

    /** Closes a directory that was created with the user's umask. One that anyone could have changed stays as it is, and is refused. */
    void makePrivate(Path directory) throws IOException {
        if (!SecretFile.isWritableForAll(directory)) {
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
        }
    }

    private String read(Path file, OthersMay others, String fix) throws StoreException {
        PosixFileAttributes attributes = attributes(file);
        if (!attributes.isRegularFile()) {
            throw StoreException.unusable(file, "it isn't a regular file", "Move it aside.", null);
        }
        require(file, attributes, others, fix);
        if (attributes.size() > MAX_BYTES) {
            throw StoreException.unusable(file, "it's too large to be a key or certificate", "Move it aside.", null);
        }
        try {
            // Latin-1 decodes all bytes. The caller checks the format.
            return new String(RegularFile.read(file, MAX_BYTES), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    private void require(Path file, PosixFileAttributes found, OthersMay others, String fix) throws StoreException {
        try {
            UserPrincipal self = Files.getOwner(Path.of("/proc/self"));
            UserPrincipal root = Files.getOwner(Path.of("/proc"));
            if (!found.owner().equals(self)
                    && !found.owner().equals(root)
                    && !found.owner().equals(owner)) {
                throw StoreException.unusable(
                        file,
                        "it's owned by " + found.owner().getName() + ", who could change it at any time",
                        "Move it aside, or change its owner: chown " + self.getName() + " " + ShellWord.of(file),
                        null);
            }
        } catch (IOException e) {
            throw unreadable(file, e);
        }
        if (others.isExceededBy(found.permissions())) {
            String why = "its permissions " + PosixFilePermissions.toString(found.permissions()) + " are too open";
            throw StoreException.unusable(file, why, "To fix this, run: " + fix, null);
        }
    }

    private static PosixFileAttributes attributes(Path file) throws StoreException {
        try {
            return Files.readAttributes(file, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    private static StoreException unreadable(Path file, IOException e) {
        return StoreException.unusable(
                file, FileErrors.reason(e), "Check that it exists and is owned by the user who runs CoreLink.", e);
    }
}
